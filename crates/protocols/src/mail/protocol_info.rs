//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const QUEUES: &str = "RFC 5321 §4.5.4.1, sending strategy";
const RESPONSIBILITY: &str = "RFC 5321 §6.1, reliable delivery and replies by email";
const MESSAGE_IDS: &str = "RFC 5322 §3.6.4, identification fields";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "mail",
    version: 2,
    sources: &[
        "John C. Klensin, \"Simple mail transfer protocol\", RFC 5321, 2008.",
        "Peter W. Resnick, \"Internet message format\", RFC 5322, 2008.",
    ],
    ..ProtocolInfo::tables_of::<super::StoreAndForward>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    SERVER = role("server", RoleShape::Plain),
    WAITING = role("waiting", RoleShape::Dashed),
} }

table! { note: NoteKind {
    KEEPS = note("keeps", &["mail", "next"], QUEUES, Plain),
    TRIES_AGAIN = note("tries-again", &["mail", "next"], QUEUES, Detail),
    RETURNS = note("returns", &["mail", "next", "waited"], QUEUES, Disturbance),
    SETS_ASIDE = note("sets-aside", &["mail", "next", "waited"], RESPONSIBILITY, Disturbance),
    DELIVERS = note("delivers", &["mail"], RESPONSIBILITY, Decision),
    DELIVERS_RETURN = note("delivers-return", &["mail"], RESPONSIBILITY, Decision),
    KNOWS_MAIL = note("knows-mail", &["mail"], MESSAGE_IDS, Plain),
    DELIVERS_TWICE = note("delivers-twice", &["mail"], MESSAGE_IDS, Disturbance),
    ACCEPTS_EARLY = note("accepts-early", &["mail"], RESPONSIBILITY, Disturbance),
    DELETES_EARLY = note("deletes-early", &["mail", "next"], QUEUES, Disturbance),
} }

table! { property: PropertyKind {
    NOTHING_LOST = property("nothing-lost", RESPONSIBILITY),
    ONCE = property("once", MESSAGE_IDS),
    PASSED_ON = property("passed-on", QUEUES),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("delivered", MetricDefinition::NoteCount(&[note::DELIVERS])),
    metric("returned", MetricDefinition::NoteCount(&[note::DELIVERS_RETURN])),
    metric("messages_per_mail", MetricDefinition::MessagesPerNote(&[note::DELIVERS])),
];
