//! Everything that `faultline list` prints: the protocols with their scenarios, knobs and
//! properties.

use faultline_analysis::metrics::metrics;
use faultline_kernel::{Knob, PropertyKind, ProtocolInfo, Unit};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_scenario::protocols;
use faultline_scenario::sources::library::rows;
use faultline_scenario::words::{say_parts, word};
use serde::Serialize;

/// A protocol.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ProtocolListing {
    /// Its id in links and files.
    pub id: &'static str,
    /// Rises when old scenarios would run differently.
    pub version: u32,
    /// Its title.
    pub title: String,
    /// What it does, in a sentence.
    pub about: String,
    /// The papers it follows.
    pub sources: &'static [&'static str],
    /// Its scenarios.
    pub scenarios: Vec<ScenarioListing>,
    /// Its knobs.
    pub knobs: Vec<KnobListing>,
    /// What a sweep can measure.
    pub metrics: Vec<MetricDescription>,
    /// How it can run as a swarm, if it can.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub swarm: Option<SwarmSupport>,
    /// What is checked.
    pub properties: Vec<PropertyListing>,
}

/// A protocol that can run as a swarm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct SwarmSupport {
    /// The values of the key `time` in a scenario that make it a swarm.
    pub time: [&'static str; 2],
    /// What a sweep can measure.
    pub metrics: Vec<MetricDescription>,
}

/// A scenario of the library.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ScenarioListing {
    /// Its id, such as `raft/figure-8-lost`.
    pub id: String,
    /// Its title.
    pub title: String,
    /// What it shows.
    pub summary: String,
}

/// A knob.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct KnobListing {
    /// Its key in a scenario.
    pub id: &'static str,
    /// Its name.
    pub name: String,
    /// Its unit: `count`, `ms` or `switch`.
    pub unit: &'static str,
    /// The smallest value allowed.
    pub min: u64,
    /// The value if a scenario does not set it.
    pub default: u64,
    /// The largest value allowed.
    pub max: u64,
    /// The largest value allowed in a swarm, if that is more.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_in_swarm: Option<u64>,
    /// The property that breaks with it, if the knob breaks a rule on purpose.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub breaks: Option<&'static str>,
}

/// A property.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct PropertyListing {
    /// Its id.
    pub id: &'static str,
    /// Its name.
    pub name: String,
    /// The statement that must hold.
    pub says: String,
    /// Where it is stated.
    pub source: &'static str,
}

/// Every protocol, in the order of the library.
#[must_use]
pub fn listing() -> Vec<ProtocolListing> {
    protocols().map(|(about, knobs)| protocol(about, knobs)).collect()
}

fn protocol(about: &'static ProtocolInfo, knobs: &'static [Knob]) -> ProtocolListing {
    let rows = rows().into_iter().filter(|row| row.protocol == about.id);
    let scenario = |row: faultline_scenario::LibraryRow| ScenarioListing {
        id: format!("{}/{}", row.protocol, row.id),
        title: row.title,
        summary: row.summary,
    };
    ProtocolListing {
        id: about.id,
        version: about.version,
        title: word(&[about.id, "title"]),
        about: say_parts(&[about.id, "about"], &[]),
        sources: about.sources,
        scenarios: rows.map(scenario).collect(),
        knobs: knobs.iter().map(|knob| knob_of(about.id, knob)).collect(),
        metrics: metrics(about.id),
        swarm: swarm(about.id),
        properties: about.properties.iter().map(|kind| property(about.id, kind)).collect(),
    }
}

/// How a protocol can run as a swarm, if it can.
fn swarm(protocol: &str) -> Option<SwarmSupport> {
    let metrics = faultline_analysis::swarm::metrics(protocol);
    (!metrics.is_empty()).then_some(SwarmSupport { time: ["cycles", "timed"], metrics })
}

fn knob_of(protocol: &str, knob: &'static Knob) -> KnobListing {
    KnobListing {
        id: knob.id,
        name: word(&[protocol, "knob", knob.id]),
        unit: match knob.unit {
            Unit::Count => "count",
            Unit::Millis => "ms",
            Unit::Switch => "switch",
        },
        min: knob.min,
        default: knob.default,
        max: knob.max,
        max_in_swarm: (knob.max_in_swarm > knob.max).then_some(knob.max_in_swarm),
        breaks: knob.breaks,
    }
}

fn property(protocol: &str, kind: &PropertyKind) -> PropertyListing {
    PropertyListing {
        id: kind.id,
        name: word(&[protocol, "property", kind.id]),
        says: word(&[protocol, "property", kind.id, "says"]),
        source: kind.source,
    }
}
