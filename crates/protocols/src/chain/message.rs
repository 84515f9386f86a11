//! The messages.

use super::protocol_info::message;
use super::{ServerStatus, Update, UpdateLog, View};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage, RequestId};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// The server runs.
    Ping {
        /// The last view that it knows.
        view: u64,
        /// Whether it has the data.
        status: ServerStatus,
    },
    /// A view has begun.
    NewView(View),
    /// The data, for a new tail.
    Copy {
        /// The view.
        view: u64,
        /// All updates.
        log: UpdateLog,
        /// How many of them have reached the tail before.
        confirmed: u64,
    },
    /// An update, on its way to the tail.
    Update {
        /// The view.
        view: u64,
        /// Its number.
        number: u64,
        /// The update.
        update: Update,
    },
    /// All updates up to this number have reached the tail.
    Acknowledge {
        /// The view.
        view: u64,
        /// The number.
        number: u64,
    },
    /// A client wants to read here. Which updates has the tail?
    AskTail {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The tail has all updates up to this number.
    Version {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
        /// The number.
        number: u64,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Ping { .. } => message::PING,
            Self::NewView(_) => message::NEW_VIEW,
            Self::Copy { .. } => message::COPY,
            Self::Update { .. } => message::UPDATE,
            Self::Acknowledge { .. } => message::ACKNOWLEDGE,
            Self::AskTail { .. } => message::ASK_TAIL,
            Self::Version { .. } => message::VERSION,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Ping { view, .. } | Self::AskTail { view, .. } => {
                [("view", (*view).into())].into()
            }
            Self::NewView(view) => {
                let servers: Vec<NodeId> = view.servers().collect();
                [("view", view.number.into()), ("servers", names(&servers).into())].into()
            }
            Self::Copy { view, log, .. } => {
                [("updates", log.len().into()), ("view", (*view).into())].into()
            }
            Self::Update { view, number, update } => {
                let update = ("update", update.command.value());
                [update, ("number", (*number).into()), ("view", (*view).into())].into()
            }
            Self::Acknowledge { view, number } | Self::Version { view, number, .. } => {
                [("acknowledged", (*number).into()), ("view", (*view).into())].into()
            }
        }
    }
}
