//! The tables with which the protocol describes itself.

use crate::shared::metrics::IN_MILLIS;
use MetricDefinition::{NoteCount, TimeToLast};
use faultline_kernel::tables::*;

const PUBLISHING: &str = "Cohen 2003, publishing content";
const PEERS: &str = "Cohen 2003, peer distribution";
const RAREST_FIRST: &str = "Cohen 2003, rarest first";
const ENDGAME: &str = "Cohen 2003, endgame mode";
const CHOKING: &str = "Cohen 2003, choking algorithms";
const OPTIMISTIC: &str = "Cohen 2003, optimistic unchoking";
const SEED_STATE: &str = "Legout and others 2006, choke algorithm in seed state";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "bittorrent",
    version: 2,
    sources: &[
        "Bram Cohen, \"Incentives build robustness in BitTorrent\", 2003.",
        "Arnaud Legout, Guillaume Urvoy-Keller and Pietro Michiardi, \"Rarest first and choke \
         algorithms are enough\", 2006.",
    ],
    ..ProtocolInfo::tables_of::<super::BitTorrent>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    NEWCOMER = role("newcomer", RoleShape::Dashed),
    LEECHER = role("leecher", RoleShape::Plain),
    SEED = role("seed", RoleShape::Filled),
} }

table! { note: NoteKind {
    PUBLISHES = note("publishes", &["count"], PUBLISHING, Plain),
    WANTS_FILE = note("wants-file", &["count"], PEERS, Plain),
    BEGINS_ANEW = note("begins-anew", &["waited"], PEERS, Disturbance),
    GOES_ON_WAITING = note("goes-on-waiting", &["waited"], PEERS, Disturbance),
    ASKS = note("asks", &["piece", "peer", "copies"], RAREST_FIRST, Detail),
    ASKS_ANOTHER = note("asks-another", &["piece", "peer", "copies"], ENDGAME, Plain),
    HAS_PIECE = note("has-piece", &["piece", "count"], PEERS, Detail),
    HAS_FILE = note("has-file", &[], PUBLISHING, Decision),
    DISCARDS = note("discards", &["piece", "peer"], PEERS, Disturbance),
    KEEPS_DAMAGED = note("keeps-damaged", &["piece", "peer"], PEERS, Disturbance),
    GIVES_BACK = note("gives-back", &["peer"], CHOKING, Detail),
    GIVES_A_TRY = note("gives-a-try", &["peer"], OPTIMISTIC, Detail),
    SEED_SENDS = note("seed-sends", &["piece", "peer", "count"], SEED_STATE, Detail),
    HAS_FIRST_PIECE = note("has-first-piece", &["piece"], PEERS, Detail),
} }

table! { property: PropertyKind {
    RIGHT_PIECES = property("right-pieces", PEERS),
    GETS_FILE = property("gets-file", CHOKING),
} }

/// The knob that is the unit of times in the metrics.
const PIECE: &str = knob_id::<super::Config>("piece_ms");

/// What is measured in a run. The time is in multiples of what one piece takes.
pub(super) const METRICS: &[Metric] = &[
    metric("all_have_it", TimeToLast(note::PUBLISHES, note::HAS_FILE, PIECE, Audience::All)),
    metric("sent_by_seed", NoteCount(&[note::SEED_SENDS])),
    metric(
        "last_download_ms",
        TimeToLast(note::PUBLISHES, note::HAS_FILE, IN_MILLIS, Audience::All),
    ),
];
