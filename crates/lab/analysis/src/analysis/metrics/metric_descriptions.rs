//! What there is to measure, in words.

use super::COMMON_METRICS;
use faultline_kernel::{Metric, MetricDefinition};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_scenario::base::spread_metrics::SpreadMetric;
use faultline_scenario::catalogue::protocol_catalogue;

/// The metrics of a protocol.
#[must_use]
pub fn metrics(protocol: &str) -> Vec<MetricDescription> {
    let everywhere = COMMON_METRICS.iter();
    let everywhere = everywhere.map(|(id, unit, says, _)| MetricDescription {
        id,
        unit,
        says: (*says).to_owned(),
    });
    let Ok(entry) = protocol_catalogue::protocol(protocol) else { return everywhere.collect() };
    let own = entry.metrics.iter().map(|metric| describe(protocol, metric));
    let of_spread = entry.spread.into_iter().flat_map(|_| SpreadMetric::descriptions());
    everywhere.chain(own).chain(of_spread).collect()
}

/// What the metrics of protocols are. A line begins with an id, which follows a protocol if it is
/// meant only for that one. The other metrics are described by what they count.
const EXPLANATIONS: &str = include_str!("explanations.txt");

fn explanation(protocol: &str, metric: &str) -> Option<&'static str> {
    let own_id = [protocol, "/", metric].concat();
    let mut explanations = EXPLANATIONS.lines().filter_map(|line| line.split_once(": "));
    Some(explanations.find(|(id, _)| *id == metric || *id == own_id)?.1)
}

fn describe(protocol: &str, metric: &Metric) -> MetricDescription {
    let about = protocol_catalogue::protocol(protocol).map(|protocol| protocol.about).ok();
    let note = |subkind: &u8| about.map_or("", |about| about.notes[usize::from(*subkind)].id);
    let notes = |subkind: &[u8]| subkind.iter().map(note).collect::<Vec<_>>().join(", ");
    let messages = |subkind: &[u8]| {
        let id = |subkind: &u8| about.map_or("", |about| about.messages[usize::from(*subkind)].id);
        let mut ids: Vec<&str> = subkind.iter().map(id).collect();
        ids.dedup();
        ids.join(", ")
    };
    let role = |subkind: u8| about.map_or("", |about| about.roles[usize::from(subkind)].id);
    let (unit, says) = match metric.measure {
        MetricDefinition::NoteCount(subkind) => ("count", format!("notes: {}", notes(subkind))),
        MetricDefinition::MeanArgument(subkind, place) => {
            let arg = about.map_or("", |about| about.notes[usize::from(subkind)].args[place]);
            ("count", format!("mean of {arg} in the notes: {}", note(&subkind)))
        }
        MetricDefinition::TimeToFirst(subkind) => {
            ("ms", format!("time of the first note of: {}", notes(subkind)))
        }
        MetricDefinition::TimeWithoutLeader(subkind, _) => {
            let roles: Vec<&str> = subkind.iter().map(|subkind| role(*subkind)).collect();
            let roles = roles.join(" or ");
            ("ms", format!("time in which no node is {roles} and reaches a quorum"))
        }
        MetricDefinition::TimeBetween(begins, ends) => {
            ("ms", format!("time of all nodes from {} to {}", notes(begins), notes(ends)))
        }
        MetricDefinition::ClientLatency => {
            ("ms", "mean wait of a request until it is served".into())
        }
        MetricDefinition::RoleShare(subkind) => {
            ("share", format!("nodes that are {} in the end", role(subkind)))
        }
        MetricDefinition::MessagesPerNode(subkind) => {
            ("count", format!("messages for each node: {}", messages(subkind)))
        }
        MetricDefinition::MessagesPerNote(subkind) => {
            ("count", format!("messages for each note of: {}", notes(subkind)))
        }
        MetricDefinition::MessagesPerPeriod(knob) => {
            ("count", format!("messages for each node and {knob}"))
        }
        MetricDefinition::TimeToLast(from, to, knob, _) => {
            let [from, to] = [note(&from), note(&to)];
            ("periods", format!("from the first {from} to the last {to}, in {knob}"))
        }
        MetricDefinition::MeanTime(from, to, knob, _) => {
            let [from, to] = [note(&from), note(&to)];
            ("periods", format!("from the first {from} to {to}, on average, in {knob}"))
        }
        MetricDefinition::DetectionTime(subkind, knob) => {
            ("periods", format!("from a crash to the first of: {}, in {knob}", notes(subkind)))
        }
        MetricDefinition::PeriodOfFirstLoss(subkind, knob) => {
            let messages = messages(subkind);
            (
                "periods",
                format!("in which {knob} after a crash one of these first fails: {messages}"),
            )
        }
        MetricDefinition::FalsePositives(subkind) => {
            ("count", format!("notes about a node that runs: {}", notes(subkind)))
        }
    };
    let unit = if metric.id.ends_with("_ms") { "ms" } else { unit };
    let says = explanation(protocol, metric.id).map_or(says, str::to_owned);
    MetricDescription { id: metric.id, unit, says }
}
