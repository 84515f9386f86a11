//! The tables of the protocol: every id names a text in `en.ftl`.

use MetricDefinition::{MeanTime, TimeToLast};
use faultline_kernel::tables::*;
use faultline_kernel::{Spread, SwarmMeasure, SwarmMetric};

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "rumour",
    version: 1,
    sources: &[
        "Alan Demers, Dan Greene, Carl Hauser, Wes Irish, John Larson, Scott Shenker, Howard \
         Sturgis, Dan Swinehart and Doug Terry, \"Epidemic algorithms for replicated database \
         maintenance\", 1987.",
        "Richard Karp, Christian Schindelhauer, Scott Shenker and Berthold Vöcking, \"Randomized \
         rumor spreading\", 2000.",
    ],
    ..ProtocolInfo::tables_of::<super::Rumour>(ROLES, note::ROWS, property::ROWS)
};

/// In the order of `State`.
const ROLES: &[RoleKind] = &[
    role("susceptible", RoleShape::Plain),
    role("infective", RoleShape::Filled),
    role("removed", RoleShape::Square),
];

table! { note: NoteKind {
    BEGINS = note("begins", &[], "Demers §1.4", Leadership),
    LEARNS = note("hears", &["from"], "Demers §1.4", Decision),
    KNEW = note("knew", &["from"], "Demers §1.4", Detail),
    ANSWERS_PULL = note("tells", &["to"], "Demers §1.4, pull", Detail),
    WAS_UNNECESSARY = note("was-useless", &["partner", "count"], "Demers §1.4, feedback", Plain),
    RESETS_COUNTER = note("counts-anew", &["partner"], "", Plain),
    LOSES_INTEREST = note("loses-interest", &["count"], "Demers §1.4, counter", Disturbance),
    LOSES_INTEREST_BY_COIN = note("coin-says-stop", &["k"], "Demers §1.4, coin", Disturbance),
    ROUNDS_ARE_OVER = note("has-spread-enough", &["count"], "Demers §1.4, blind", Disturbance),
    KEEPS_INTEREST = note("goes-on", &["count"], "Demers §1.4, counter", Disturbance),
    KNOWS_ALREADY = note("knows-already", &[], "Demers §1.4", Plain),
    FINDS_IT_ON_DISK = note("finds-it", &[], "Demers §1.4", Plain),
    IGNORES_DISK = note("forgets", &[], "Demers §1.4", Disturbance),
    RESIZES = note("resizes", &["before", "sites"], "", Plain),
} }

table! { property: PropertyKind {
    HAS_A_SOURCE = property("has-a-source", "Demers §1.4"),
    NEVER_FORGETS = property("never-forgets", "Demers §1.4"),
    INTEREST_ENDS = property("interest-ends", "Demers §1.4, counter"),
} }

/// The messages that carry the rumour.
const WITH_RUMOUR: &[u8] = &[INFO.message_kind("push"), INFO.message_kind("tell")];

/// The knob that is the unit of times in the metrics.
const ROUND: &str = knob_id::<super::Config>("round_ms");

/// What is counted of a run, beside what is counted for every protocol.
pub(super) const METRICS: &[Metric] = &[
    metric("residue", MetricDefinition::RoleShare(0)),
    metric("traffic", MetricDefinition::MessagesPerNode(WITH_RUMOUR)),
    metric("t_last", TimeToLast(note::BEGINS, note::LEARNS, ROUND, Audience::All)),
    metric("t_ave", MeanTime(note::BEGINS, note::LEARNS, ROUND, Audience::All)),
    // The paper's t_last and t_ave, which leave out the residue.
    metric("t_last_reached", TimeToLast(note::BEGINS, note::LEARNS, ROUND, Audience::Reached)),
    metric("t_ave_reached", MeanTime(note::BEGINS, note::LEARNS, ROUND, Audience::Reached)),
];

/// The same for a swarm. A site becomes infective when it hears the rumour, and only then.
pub(super) const SWARM_METRICS: &[SwarmMetric] = &[
    of_swarm("residue", SwarmMeasure::RoleShare(0)),
    of_swarm("traffic", SwarmMeasure::MessagesPerNode(WITH_RUMOUR)),
    of_swarm("t_last", SwarmMeasure::TimeToLast(1, ROUND, Audience::All)),
    of_swarm("t_ave", SwarmMeasure::MeanTime(1, ROUND, Audience::All)),
    of_swarm("t_last_reached", SwarmMeasure::TimeToLast(1, ROUND, Audience::Reached)),
    of_swarm("t_ave_reached", SwarmMeasure::MeanTime(1, ROUND, Audience::Reached)),
];

pub(super) const SPREAD: Spread = Spread {
    uninformed_role: 0,
    informed_notes: &[note::BEGINS, note::LEARNS, note::FINDS_IT_ON_DISK],
    resize_note: note::RESIZES,
    round: ROUND,
};

const fn of_swarm(id: &'static str, measure: SwarmMeasure) -> SwarmMetric {
    SwarmMetric { id, measure }
}
