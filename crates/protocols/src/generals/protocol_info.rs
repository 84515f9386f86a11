//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PARADOX: &str = "Gray 1978, the generals paradox";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "generals",
    version: 2,
    sources: &[
        "Eralp A. Akkoyunlu, Kattamuri Ekanadham and Richard V. Huber, \"Some constraints and \
         tradeoffs in the design of network communications\", 1975.",
        "Jim Gray, \"Notes on data base operating systems\", 1978.",
    ],
    ..ProtocolInfo::tables_of::<super::Generals>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IN_CAMP = role("in-camp", RoleShape::Plain),
    UNSURE = role("unsure", RoleShape::Dashed),
    READY = role("ready", RoleShape::Plain),
    ATTACKS = role("attacks", RoleShape::Filled),
    STAYS = role("stays", RoleShape::Plain),
} }

table! { note: NoteKind {
    PLANS = note("plans", &["after"], PARADOX, Plain),
    LEARNS_PLAN = note("learns-plan", &["left"], PARADOX, Plain),
    IS_CONFIRMED = note("is-confirmed", &["confirmations", "wanted"], PARADOX, Plain),
    COMES_TOO_LATE = note("comes-too-late", &[], PARADOX, Disturbance),
    ATTACKS = note("attacks", &[], PARADOX, Decision),
    STAYS = note("stays", &["confirmations", "wanted"], PARADOX, Decision),
} }

table! { property: PropertyKind {
    BOTH_OR_NEITHER = property("both-or-neither", PARADOX),
    ATTACK_IF_ALL_ARRIVE = property("attack-if-all-arrive", PARADOX),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("plans", MetricDefinition::NoteCount(&[note::PLANS])),
    metric("attacks", MetricDefinition::NoteCount(&[note::ATTACKS])),
];
