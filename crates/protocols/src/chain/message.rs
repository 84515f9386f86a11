//! The messages.

use super::{ServerStatus, Update, UpdateLog, View};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::{ProtocolMessage, RequestId};

/// A message between two servers, or between a server and the view service.
///
/// ```text
/// client          head                 middle                tail
///  │── x = 1 ─────►│── Update { x = 1 } ─►│── Update { x = 1 } ─►│  all have it
///  │◄───────────────────────────── done ───────────────────────│
///  │               │◄──────── Acknowledge │◄──────── Acknowledge │
///  │── x? ──────────────────────────────────────────────────────►│
///  │◄─────────────────────────────── 1 ───────────────────────────│
///
///  With reads everywhere:
///  │── x? ────────────────────────────────►│── AskTail ──────────►│  how far is the tail?
///  │◄─────────────────────────── 1 ────────│◄──────────── Version │
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The server runs.
    #[message(Round, 'P', Request, routine, fields(view))]
    Ping {
        /// The last view that it knows.
        view: u64,
        /// Whether it has the data.
        status: ServerStatus,
    },
    /// A view has begun.
    #[message(
        Triangle, 'V', Request,
        fields(view = _0.number, servers = names(&_0.servers().collect::<Vec<_>>())),
    )]
    NewView(View),
    /// The data, for a new tail.
    #[message(Square, 'C', Request, fields(updates = log.len(), view))]
    Copy {
        /// The view.
        view: u64,
        /// All updates.
        log: UpdateLog,
        /// How many of them have reached the tail before.
        confirmed: u64,
    },
    /// An update, on its way to the tail.
    #[message(Square, 'U', Request, fields(update = update.command.value(), number, view))]
    Update {
        /// The view.
        view: u64,
        /// Its number.
        number: u64,
        /// The update.
        update: Update,
    },
    /// All updates up to this number have reached the tail.
    #[message(Square, 'U', Reply, fields(acknowledged = number, view))]
    Acknowledge {
        /// The view.
        view: u64,
        /// The number.
        number: u64,
    },
    /// A client wants to read here. Which updates has the tail?
    #[message(Diamond, 'R', Request, fields(view))]
    AskTail {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The tail has all updates up to this number.
    #[message(Diamond, 'R', Reply, fields(acknowledged = number, view))]
    Version {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
        /// The number.
        number: u64,
    },
}
