//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const DELIVERY: &str = "Défago, Schiper and Urbán 2004, delivery";
const CAUSAL: &str = "Birman, Schiper and Stephenson 1991, CBCAST";
const FIFO: &str = "Défago, Schiper and Urbán 2004, FIFO order";
const SEQUENCER: &str = "Défago, Schiper and Urbán 2004, a fixed sequencer";
const SKEEN: &str = "Birman and Joseph 1987, ABCAST";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "multicast",
    version: 2,
    sources: &[
        "Kenneth P. Birman, André Schiper and Pat Stephenson, \"Lightweight causal and atomic \
         group multicast\", 1991.",
        "Kenneth P. Birman and Thomas A. Joseph, \"Reliable communication in the presence of \
         failures\", 1987.",
        "Xavier Défago, André Schiper and Péter Urbán, \"Total order broadcast and multicast \
         algorithms: taxonomy and survey\", 2004.",
    ],
    ..ProtocolInfo::tables_of::<super::Multicast>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IN_ORDER = role("in-order", RoleShape::Plain),
    HOLDS_BACK = role("holds-back", RoleShape::Dashed),
    OUT_OF_ORDER = role("out-of-order", RoleShape::Diamond),
} }

table! { note: NoteKind {
    DELIVERS = note("delivers", &["text", "by"], DELIVERY, Plain),
    DELIVERS_OWN = note("delivers-own", &["text"], DELIVERY, Plain),
    WAITS_FOR_EARLIER = note("waits-for-earlier", &["text", "by"], FIFO, Disturbance),
    WAITS_FOR_CAUSE = note("waits-for-cause", &["text", "by", "of"], CAUSAL, Disturbance),
    OVERTAKES = note("overtakes", &["text", "by"], FIFO, Disturbance),
    LACKS_CAUSE = note("lacks-cause", &["text", "by", "of"], CAUSAL, Disturbance),
    NUMBERS = note("numbers", &["text", "by", "number"], SEQUENCER, Decision),
    PROPOSES = note("proposes", &["text", "clock"], SKEEN, Plain),
    AGREES = note("agrees", &["text", "clock", "of"], SKEEN, Decision),
    DELIVERS_COPY = note("delivers-copy", &["text"], DELIVERY, Disturbance),
    SKIPS_MISSING = note("skips-missing", &["text", "by"], FIFO, Disturbance),
    IGNORES_CAUSE = note("ignores-cause", &["text", "by", "of"], CAUSAL, Disturbance),
    SKIPS_NUMBER = note("skips-number", &["text", "number"], SEQUENCER, Disturbance),
    IGNORES_PROPOSALS = note("ignores-proposals", &["text", "clock"], SKEEN, Disturbance),
} }

table! { property: PropertyKind {
    ONCE = property("once", "Défago, Schiper and Urbán 2004, uniform integrity"),
    FIFO_ORDER = property("fifo-order", "Défago, Schiper and Urbán 2004, FIFO order"),
    CAUSAL_ORDER = property("causal-order", "Birman, Schiper and Stephenson 1991, causal order"),
    TOTAL_ORDER = property("total-order", "Défago, Schiper and Urbán 2004, uniform total order"),
    ALL_DELIVER = property("all-deliver", "Défago, Schiper and Urbán 2004, validity and agreement"),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("time_to_done_ms", MetricDefinition::ClientLatency),
    metric("messages_per_multicast", MetricDefinition::MessagesPerNote(&[note::DELIVERS_OWN])),
    metric(
        "held_back",
        MetricDefinition::NoteCount(&[note::WAITS_FOR_EARLIER, note::WAITS_FOR_CAUSE]),
    ),
];
