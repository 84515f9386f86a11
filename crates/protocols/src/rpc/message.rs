//! The messages.

use faultline_kernel::{ProtocolMessage, RequestId, Span};
use serde::{Deserialize, Serialize};

/// The messages.
///
/// ```text
/// caller                                server
///  │── Call { key, time_left } ─────────►│  waits in its queue; the server pays
///  │◄───────────────── Reply { order } ──│
///
/// if the queue is full
///  │── Call { key, time_left } ─────────►│
///  │◄──────────────── Refuse { order } ──│
/// ```
///
/// If no reply comes in time, the caller calls again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The server is to pay for an order.
    #[message(Diamond, 'C', Request, fields(order = key.order, time_left))]
    Call {
        /// By this the server recognises a call that it has had before.
        key: Key,
        /// How long a client still waits for it; `None` if it waits as long as it takes.
        time_left: Option<Span>,
    },
    /// The order is paid.
    #[message(Diamond, 'R', Reply)]
    Reply {
        /// The number of the order.
        order: u32,
    },
    /// The server has too much to do. It has not paid.
    #[message(Diamond, 'F', Refusal)]
    Refuse {
        /// The number of the order.
        order: u32,
    },
}

/// An idempotency key: the same in all calls for the same order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Key {
    /// The number of the order.
    pub order: u32,
    /// Always 0, except if each attempt has a key of its own, which is a mistake.
    #[serde(default)]
    pub attempt: u32,
}

impl Key {
    /// The key for this request of a client. Orders are counted from 1.
    pub(super) fn of(request: RequestId) -> Self {
        Self { order: request.0.saturating_add(1), attempt: 0 }
    }
}
