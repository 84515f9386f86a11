//! The messages.

use faultline_kernel::{ProtocolMessage, RequestId, Time};

/// The messages.
///
/// ```text
/// supervisor                              actor
///  │── Start { address, uses } ────────────►│  begins in its initial state
///  │◄────────────────── Started { address } │
///  │                                        │  its program fails
///  │◄─────────────────── Exited { address } │  again and again, until the next Start or Stop
///
///  │── Stop { address } ───────────────────►│  another actor has failed that this one needs
///  │◄────────────────── Stopped { address } │
///  │── Kill { address } ───────────────────►│  if that takes longer than the time for shutdown
///
///  │◄─────────────────────── Exited { 0 } ──│  its machine has restarted with an empty disk
///  │── Remind { address } ─────────────────►│
///  │◄─────────────────── Exited { address } │
///
/// actor                                   the actor that was started before it
///  │── Pass { address, order } ────────────►│  does its part of the work
/// ```
///
/// Each time an actor starts, it gets a new address. Messages to an older one are lost.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The actor is to begin in its initial state.
    #[message(Round, 'S', Request, fields())]
    Start {
        /// Its new address.
        address: Address,
        /// The address of the actor that was started before it, and that it needs for its work.
        uses: Option<Address>,
    },
    /// The actor runs.
    #[message(Round, 'S', Reply, fields())]
    Started {
        /// Its address.
        address: Address,
    },
    /// The actor is to stop.
    #[message(Square, 'T', Request, fields())]
    Stop {
        /// Its address.
        address: Address,
    },
    /// The actor has stopped.
    #[message(Square, 'T', Reply, fields())]
    Stopped {
        /// Its address.
        address: Address,
    },
    /// The actor has ended without having been told to.
    #[message(Triangle, 'X', Refusal, fields())]
    Exited {
        /// The address that it had.
        address: Address,
    },
    /// An order is passed on to the next actor.
    #[message(Diamond, 'O', Request, fields(order = order.number()))]
    Pass {
        /// The address to which it is sent.
        address: Address,
        /// The order.
        order: Order,
    },
    /// The actor has reported an end without an address. This is the one that it should have.
    #[message(Triangle, 'A', Request, fields())]
    Remind {
        /// Its address.
        address: Address,
    },
    /// The actor is to end at once. The supervisor does not wait for it any more.
    #[message(Square, 'K', Request, fields())]
    Kill {
        /// Its address.
        address: Address,
    },
}

/// An address: when the supervisor has started the actor, by its own clock. A later one is higher.
pub type Address = Time;

/// An order of a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Order {
    /// The request of the client.
    pub client: RequestId,
    /// Whether the first program that works on it fails.
    pub faulty: bool,
}

impl Order {
    /// Orders are counted from 1.
    pub(super) fn number(self) -> u32 {
        self.client.0.saturating_add(1)
    }
}
