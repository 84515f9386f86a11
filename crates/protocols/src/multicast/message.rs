//! The messages.

use super::content::Content;
use crate::shared::causality::incarnation;
use crate::shared::causality::lamport_clock::Timestamp;
use crate::shared::causality::version_vector::VersionVector;
use faultline_kernel::{NodeId, ProtocolMessage};

/// The name of a message to the group.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MessageId {
    /// The server that sent it, by the name that it had then: its id, or a new name if it had
    /// restarted without a message of its own on its disk.
    pub sender: NodeId,
    /// Its number among those of this sender, from 1.
    pub number: u32,
}

impl MessageId {
    /// The server that sent it.
    pub(super) fn server(self) -> NodeId {
        incarnation::node_of(self.sender)
    }
}

/// A message to the group.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct GroupMessage {
    /// Its name.
    pub id: MessageId,
    /// The last message of each server that its sender had delivered before: its causes. Only
    /// causal order needs them; in the weaker orders they let the page say what is wrong.
    pub after: VersionVector,
    /// What it says.
    pub content: Content,
}

/// A message from one server to another.
///
/// ```text
/// sender                                  all others
///  │── Multicast(message) ─────────────────►│  deliver it when its turn has come
///
/// sequencer                               all others
///  │── Number { id, number } ──────────────►│  with a sequencer: its place in the order
///
/// sender                                  all others
///  │◄──────────── Proposal { id, timestamp } ─│  with agreed timestamps
///  │── Timestamp { id, timestamp } ────────►│  the highest proposal: its place in the order
///
/// server                                  another one, in turn
///  │── Seen { received, delivered } ───────►│  does this one have more? Then it sends it.
/// ```
///
/// Every message may be lost, or arrive late or twice.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A message to the group.
    #[message(
        Square, 'M', Request,
        fields(text = _0.content.label(), sender = _0.id.server(), number_of_sender = _0.id.number),
    )]
    Multicast(GroupMessage),
    /// The place of a message in the order of all, from the sequencer.
    #[message(Diamond, 'N', Request, fields(sender = id.server(), number))]
    Number {
        /// The message.
        id: MessageId,
        /// Its place, from 1.
        number: u32,
    },
    /// A timestamp that the sender proposes for a message.
    #[message(Diamond, 'P', Reply, fields(sender = id.server(), timestamp = timestamp.clock))]
    Proposal {
        /// The message.
        id: MessageId,
        /// The timestamp, higher than all that the sender of the proposal has seen.
        timestamp: Timestamp,
    },
    /// The timestamp on which all have agreed.
    #[message(Diamond, 'T', Request, fields(sender = id.server(), timestamp = timestamp.clock))]
    Timestamp {
        /// The message.
        id: MessageId,
        /// The timestamp.
        timestamp: Timestamp,
    },
    /// What the sender has.
    #[message(Round, 'Q', Request, routine, fields(received = received.total()))]
    Seen {
        /// How many messages of each server it has received without a gap.
        received: VersionVector,
        /// How many messages it has delivered.
        delivered: u32,
    },
}
