//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const TRANSACTIONS: &str = "Nakamoto 2008 §2";
const PROOF_OF_WORK: &str = "Nakamoto 2008 §4";
const NETWORK: &str = "Nakamoto 2008 §5";
const ATTACK: &str = "Nakamoto 2008 §11";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "blockchain",
    version: 2,
    sources: &["Satoshi Nakamoto, \"Bitcoin: a peer-to-peer electronic cash system\", 2008."],
    ..ProtocolInfo::tables_of::<super::Blockchain>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    MINER = role("miner", RoleShape::Plain),
    ATTACKER = role("attacker", RoleShape::Diamond),
} }

table! { note: NoteKind {
    FINDS = note("finds", &["height"], PROOF_OF_WORK, Plain),
    KEEPS_CHAIN = note("keeps-chain", &["height", "miner"], NETWORK, Plain),
    REORGANIZES = note("reorganizes", &["miner", "height", "abandoned"], NETWORK, Disturbance),
    LACKS_PARENT = note("lacks-parent", &["height", "parent"], NETWORK, Detail),
    IS_CONFIRMED = note("is-confirmed", &["coin", "receiver", "count"], ATTACK, Decision),
    IS_REVERSED = note("is-reversed", &["coin", "receiver"], ATTACK, Disturbance),
    ATTACKS = note("attacks", &["coin", "height"], ATTACK, Plain),
    FINDS_IN_SECRET = note("finds-in-secret", &["height", "theirs"], ATTACK, Plain),
    CATCHES_UP = note("catches-up", &["height"], ATTACK, Detail),
    PUBLISHES = note("publishes", &["count"], ATTACK, Disturbance),
    GIVES_UP = note("gives-up", &["behind"], ATTACK, Plain),
    IGNORES_LONGER_CHAIN =
        note("ignores-longer-chain", &["height", "miner"], NETWORK, Disturbance),
    IGNORES_BLOCK = note("ignores-block", &["height", "parent"], NETWORK, Disturbance),
    SPENDS_TWICE = note("spends-twice", &["coin"], TRANSACTIONS, Disturbance),
} }

table! { property: PropertyKind {
    CONFIRMED_STAYS = property("confirmed-stays", ATTACK),
    SPENT_ONCE = property("spent-once", TRANSACTIONS),
    CATCHES_UP = property("catches-up", NETWORK),
} }

pub(super) const METRICS: &[Metric] = &[
    metric("time_to_confirmed_ms", MetricDefinition::ClientLatency),
    metric("reversed_payments", MetricDefinition::NoteCount(&[note::IS_REVERSED])),
    metric("blocks", MetricDefinition::NoteCount(&[note::FINDS])),
    metric("reorganizations", MetricDefinition::NoteCount(&[note::REORGANIZES])),
];
