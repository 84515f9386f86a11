//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const PROBLEM: &str = "Lamport and others 1982 §1, the Byzantine generals problem";
const ORAL: &str = "Lamport and others 1982 §3, OM(m)";
const SIGNED: &str = "Lamport and others 1982 §4, SM(m)";
const SIGNATURES: &str = "Lamport and others 1982 §4, assumption A4";
const TIMEOUTS: &str = "Lamport and others 1982 §6, assumption A3";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "byzantine",
    version: 2,
    sources: &[
        "Leslie Lamport, Robert Shostak and Marshall Pease, \"The Byzantine generals problem\", \
         1982.",
    ],
    ..ProtocolInfo::tables_of::<super::Byzantine>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IN_CAMP = role("in-camp", RoleShape::Plain),
    UNDECIDED = role("undecided", RoleShape::Dashed),
    ATTACKS = role("attacks", RoleShape::Filled),
    RETREATS = role("retreats", RoleShape::Square),
    TRAITOR = role("traitor", RoleShape::Diamond),
} }

table! { note: NoteKind {
    GIVES_ORDER = note("gives-order", &["order"], PROBLEM, Plain),
    LIES = note("lies", &["order"], PROBLEM, Detail),
    COMES_TOO_LATE = note("comes-too-late", &["from"], TIMEOUTS, Disturbance),
    ATTACKS = note("attacks", &["votes", "of"], ORAL, Decision),
    RETREATS = note("retreats", &["votes", "of"], ORAL, Decision),
    HAS_ONE_ORDER = note("has-one-order", &["order"], SIGNED, Decision),
    HAS_NO_ORDER = note("has-no-order", &[], SIGNED, Decision),
    HAS_TWO_ORDERS = note("has-two-orders", &[], SIGNED, Decision),
    FINDS_FORGERY = note("finds-forgery", &["from", "order"], SIGNATURES, Plain),
    ACCEPTS_FORGERY = note("accepts-forgery", &["from", "order"], SIGNATURES, Disturbance),
    TRUSTS_COMMANDER = note("trusts-commander", &["order"], ORAL, Disturbance),
} }

table! { property: PropertyKind {
    SAME_ORDER = property("same-order", "Lamport and others 1982, condition IC1"),
    LOYAL_COMMANDER = property("loyal-commander", "Lamport and others 1982, condition IC2"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("orders", MetricDefinition::NoteCount(&[note::GIVES_ORDER])),
    metric("messages_per_order", MetricDefinition::MessagesPerNote(&[note::GIVES_ORDER])),
];
