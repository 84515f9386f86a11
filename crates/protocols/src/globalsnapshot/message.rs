//! The messages.

use faultline_kernel::{NodeId, ProtocolMessage};

/// A snapshot, by the server that began it and its number there, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct SnapshotId {
    /// The server that began it.
    pub initiator: NodeId,
    /// How many snapshots this server has begun, with this one.
    pub number: u32,
}

/// The messages.
///
/// ```text
/// server                                other server
///  │── Money { amount } ───────────────────────►│
///  records its balance
///  │── Marker ─────────────────────────────────►│  records its balance, unless it has done so
///  │◄───────────────────────────────── Marker ──│
///  what came before this marker was on its way
///  │◄── Report { part } ────────────────────────│  when it has a marker from each other server
/// ```
///
/// All of these have a number in their channel, and are acknowledged.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A message that must arrive, in the order in which it was sent.
    #[message(
        Round, '$', Request, id = "money",
        when = { number, content: Content::Money { amount } },
        fields(amount, number),
    )]
    #[message(
        Triangle, 'M', Request, id = "marker",
        when = { number, content: Content::Marker { snapshot } },
        fields(initiator = snapshot.initiator, number),
    )]
    #[message(
        Square, 'R', Reply, id = "report",
        when = { number, content: Content::Report { part, .. } },
        fields(part, number),
    )]
    #[message(
        Square, 'Q', Request, id = "question",
        when = { number, content: Content::Question { snapshot } },
        fields(initiator = snapshot.initiator, number),
    )]
    InOrder {
        /// Its number in the channel, from 1.
        number: u64,
        /// What it says.
        content: Content,
    },
    /// All messages up to a number have arrived.
    #[message(Diamond, 'A', Reply, routine)]
    Acknowledge {
        /// That number.
        received: u64,
    },
}

/// What a message says.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Content {
    /// The sender pays this much to the receiver.
    Money {
        /// The amount.
        amount: u32,
    },
    /// The sender has recorded its balance. All that it has sent before belongs to the snapshot,
    /// and nothing that follows.
    Marker {
        /// The snapshot.
        snapshot: SnapshotId,
    },
    /// What the sender has recorded, for the server that adds up.
    Report {
        /// The snapshot.
        snapshot: SnapshotId,
        /// The balance of the sender, and what was on its way to it.
        part: u32,
    },
    /// Without markers: how much money does the receiver have?
    Question {
        /// The snapshot.
        snapshot: SnapshotId,
    },
}
