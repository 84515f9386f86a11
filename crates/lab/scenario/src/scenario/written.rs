//! A scenario as files and links have it. The keys of its [`Staging`] stand among the others.

use crate::scenario::staging::{FormerPlace, Staging};
use crate::scenario::story::Step;
use crate::scenario::{Attachment, Branch, Expectation, Network, OpenView, RNG, Scenario, is_zero};
use faultline_kernel::{NodeId, Span, Time};
use faultline_picture::Moment;
use faultline_sim::{Counting, ScheduledInput, Workload};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Default, Serialize, Deserialize)]
#[serde(rename = "Scenario", deny_unknown_fields)]
pub(super) struct WrittenScenario {
    format: u32,
    #[serde(default = "rng")]
    rng: u32,
    protocol: String,
    version: u32,
    #[serde(rename = "scene", default, skip_serializing_if = "String::is_empty")]
    library_id: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    title: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    known_as: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    summary: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    view: Option<OpenView>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    focus: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    subject: Vec<NodeId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    premise: Vec<String>,
    seed: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    time: Option<faultline_sim::swarm::TimeModel>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    slice_us: Option<Span>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    open_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    golden_us: Option<Time>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    config: BTreeMap<String, u64>,
    #[serde(default)]
    network: Network,
    #[serde(rename = "load", default, skip_serializing_if = "Option::is_none")]
    workload: Option<Workload>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    disks: BTreeMap<String, Value>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    names: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    places: BTreeMap<String, [u16; 2]>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    moved_from: BTreeMap<String, FormerPlace>,
    #[serde(default, skip_serializing_if = "counts_events")]
    counting: Counting,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<ScheduledInput<Value>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    end: Option<Moment>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    branches: Vec<Branch>,
    #[serde(default, skip_serializing_if = "is_zero")]
    branch: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    moment: Option<Moment>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    check: Option<String>,
    #[serde(default, alias = "captions", skip_serializing_if = "Vec::is_empty")]
    steps: Vec<Step>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    expect: Vec<Expectation>,
    #[serde(default, skip_serializing_if = "is_zero")]
    engine: u32,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    program: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    script: String,
}

fn rng() -> u32 {
    RNG
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde wants a reference")]
fn counts_events(counting: &Counting) -> bool {
    *counting == Counting::Events
}

/// A `Self` with the fields that both forms share, and with these others.
macro_rules! converted {
    ($from:ident, $($other:ident),*) => {
        converted!($from; $($other),*;
            format, rng, protocol, version, library_id, title, summary, view, seed,
            time, slice_us, open_us, until_us, golden_us, config, network, workload,
            disks, counting, inputs, end, branches, branch, moment, check, steps, expect,
            engine, program)
    };
    ($from:ident; $($other:ident),*; $($shared:ident),*) => {
        Self { $($other,)* $($shared: $from.$shared,)* }
    };
}

impl From<WrittenScenario> for Scenario {
    fn from(written: WrittenScenario) -> Self {
        let staging = Staging {
            names: written.names,
            places: written.places,
            moved_from: written.moved_from,
            focus: written.focus.to_ascii_lowercase(),
            subject: written.subject,
            premise: written.premise,
            known_as: written.known_as,
            script: written.script,
            ..Staging::default()
        };
        let attachment = Attachment::default();
        converted!(written, staging, attachment)
    }
}

impl From<Scenario> for WrittenScenario {
    fn from(scenario: Scenario) -> Self {
        let Staging {
            names, places, moved_from, focus, subject, premise, known_as, script, ..
        } = scenario.staging;
        converted!(scenario, names, places, moved_from, focus, subject, premise, known_as, script)
    }
}
