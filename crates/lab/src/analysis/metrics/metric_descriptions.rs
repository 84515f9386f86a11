//! What there is to measure, in words.

use super::COMMON_METRICS;
use crate::base::metric_description::MetricDescription;
use crate::catalogue::protocol_catalogue;
use faultline_kernel::{Metric, MetricDefinition};

/// The metrics of a protocol.
#[must_use]
pub fn metrics(protocol: &str) -> Vec<MetricDescription> {
    let everywhere = COMMON_METRICS.iter();
    let everywhere = everywhere.map(|(id, unit, says, _)| MetricDescription {
        id,
        unit,
        says: (*says).to_owned(),
    });
    let own = protocol_catalogue::protocol(protocol).map_or(&[][..], |protocol| protocol.metrics);
    everywhere.chain(own.iter().map(|metric| describe(protocol, metric))).collect()
}

/// What the metrics of protocols are, by their ids. The others are described by what they count.
const EXPLANATIONS: [(&str, &str); 19] = [
    ("attacks", "attacks, by one general or by both"),
    ("ballots", "attempts of a node to lead: elections, or ballots of Paxos"),
    ("blocked_ms", "time in which participants could not learn the outcome, added up"),
    ("collisions", "fast rounds in which no value got enough votes"),
    ("entries", "entries to the critical section"),
    ("false_suspicions", "suspicions of nodes that run"),
    ("first_detection", "from a crash until a node suspects it, in periods"),
    ("hops", "nodes that are asked in a lookup, on average"),
    ("in_doubt_ms", "time between a participant's vote and the outcome, added up"),
    ("load", "messages that each node sends in a period"),
    ("messages_per_entry", "messages for each entry to the critical section"),
    ("plans", "plans that the first general made"),
    ("residue", "share of the nodes that have not heard of it in the end"),
    ("t_ave", "until a node hears of it, on average, in rounds"),
    ("t_last", "until the last node hears of it, in rounds"),
    ("time_to_leader_ms", "from the start until a node leads for the first time"),
    (
        "time_without_leader_ms",
        "time in which no leader reaches a majority, the first election included",
    ),
    ("traffic", "messages sent, divided by the number of nodes"),
    ("transactions", "transactions that the coordinator began"),
];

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
        MetricDefinition::TimeWithoutLeader(subkind) => {
            let roles: Vec<&str> = subkind.iter().map(|subkind| role(*subkind)).collect();
            let roles = roles.join(" or ");
            ("ms", format!("time in which no node is {roles} and reaches a majority"))
        }
        MetricDefinition::TimeBetween(begins, ends) => {
            ("ms", format!("time of all nodes from {} to {}", notes(begins), notes(ends)))
        }
        MetricDefinition::ClientLatency => (
            "ms",
            "mean time from a request to what the client wanted; if the request fails, to the next \
             one that is answered"
                .into(),
        ),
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
        MetricDefinition::TimeToLast(from, to, knob) => {
            let [from, to] = [note(&from), note(&to)];
            ("periods", format!("from the first {from} to the last {to}, in {knob}"))
        }
        MetricDefinition::MeanTime(from, to, knob) => {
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
    let explained = EXPLANATIONS.iter().find(|(id, _)| *id == metric.id);
    let says = explained.map_or(says, |(_, says)| (*says).to_owned());
    MetricDescription { id: metric.id, unit, says }
}
