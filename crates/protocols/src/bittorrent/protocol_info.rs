//! The tables with which the protocol describes itself.

use crate::shared::declare::protocol_info_rows::{
    message, metric, note, property, request, role, routine, table,
};
use Importance::{Decision, Detail, Disturbance, Plain};
use MetricDefinition::{NoteCount, TimeToLast};
use faultline_kernel::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition,
    NoteKind, PropertyKind, ProtocolInfo, RoleKind, RoleShape, TimerKind,
};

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
    roles: role::ROWS,
    messages: message::ROWS,
    timers: &[TimerKind { id: "upload", shown: true }, TimerKind { id: "round", shown: false }],
    notes: note::ROWS,
    requests: &[request("file", &[])],
    answers: &[AnswerKind { id: "complete", done: true }],
    properties: property::ROWS,
};

table! { role: RoleKind {
    NEWCOMER = role("newcomer", RoleShape::Dashed),
    LEECHER = role("leecher", RoleShape::Plain),
    SEED = role("seed", RoleShape::Filled),
} }

table! { message: MessageKind {
    BITFIELD = routine(message("bitfield", MessageShape::Round, 'B', ExchangeRole::Request)),
    HAVE = routine(message("have", MessageShape::Round, 'H', ExchangeRole::Request)),
    INTERESTED = routine(message("interested", MessageShape::Round, 'I', ExchangeRole::Request)),
    NOT_INTERESTED =
        routine(message("not-interested", MessageShape::Round, 'I', ExchangeRole::Refusal)),
    UNCHOKE = message("unchoke", MessageShape::Diamond, 'U', ExchangeRole::Request),
    CHOKE = message("choke", MessageShape::Diamond, 'U', ExchangeRole::Refusal),
    REQUEST = message("request", MessageShape::Triangle, 'R', ExchangeRole::Request),
    CANCEL = message("cancel", MessageShape::Triangle, 'R', ExchangeRole::Refusal),
    PIECE = message("piece", MessageShape::Square, 'P', ExchangeRole::Reply),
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
} }

table! { property: PropertyKind {
    RIGHT_PIECES = property("right-pieces", PEERS),
    GETS_FILE = property("gets-file", CHOKING),
} }

/// What is measured in a run. The time is in multiples of what one piece takes.
pub(super) const METRICS: &[Metric] = &[
    metric("all_have_it", TimeToLast(note::PUBLISHES, note::HAS_FILE, "piece_ms")),
    metric("sent_by_seed", NoteCount(&[note::SEED_SENDS])),
];
