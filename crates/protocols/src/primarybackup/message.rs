//! The messages.

use super::protocol_info::message;
use super::{ServerStatus, Update, UpdateLog, View};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage, RequestId};

/// A message between two servers, or between a server and the view service.
///
/// ```text
/// client       primary                    every backup
///  │── x = 1 ───►│── Update { x = 1 } ─────►│  writes it to disk
///  │             │◄──────────────── Confirm │
///  │◄──── done ──│  all have it
///  │
///  │── x? ──────►│── AskBackup ─────────────►│  obeys no other primary
///  │             │◄─────────────────── Agree │
///  │◄──── 1 ─────│
///
/// server      view service                new primary            other servers
///  │── Ping ────►│  one has fallen silent    │                       │
///                │── NewView ───────────────►│── Copy { all } ──────►│
///                                            │◄───────────── Confirm │
/// ```
///
/// A server that has heard of a newer view answers [`Message::Refuse`]. So an old primary learns
/// that it has been replaced.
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
    /// All updates that the primary has at the beginning of its view.
    Copy {
        /// The view.
        view: u64,
        /// The updates.
        log: UpdateLog,
    },
    /// An update.
    Update {
        /// The view.
        view: u64,
        /// Its number.
        number: u64,
        /// The update.
        update: Update,
    },
    /// The backup has all updates up to this number on disk.
    Confirm {
        /// The view.
        view: u64,
        /// The number.
        number: u64,
    },
    /// A client wants to read. Does the backup obey another primary by now?
    AskBackup {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The backup still obeys this primary.
    Agree {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The backup is in this view, which is newer than that of the sender.
    Refuse(View),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Ping { .. } => message::PING,
            Self::NewView(_) => message::NEW_VIEW,
            Self::Copy { .. } => message::COPY,
            Self::Update { .. } => message::UPDATE,
            Self::Confirm { .. } => message::CONFIRM,
            Self::AskBackup { .. } => message::ASK_BACKUP,
            Self::Agree { .. } => message::AGREE,
            Self::Refuse(_) => message::REFUSE,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Ping { view, .. } | Self::AskBackup { view, .. } | Self::Agree { view, .. } => {
                [("view", (*view).into())].into()
            }
            Self::NewView(view) | Self::Refuse(view) => {
                let servers: Vec<NodeId> = view.servers().collect();
                let backups = names(servers.get(1..).unwrap_or_default());
                let primary = ("primary", view.first().into());
                [("view", view.number.into()), primary, ("backups", backups.into())].into()
            }
            Self::Copy { view, log } => {
                [("view", (*view).into()), ("updates", log.len().into())].into()
            }
            Self::Update { view, number, update } => {
                let update = ("update", update.command.value());
                [update, ("number", (*number).into()), ("view", (*view).into())].into()
            }
            Self::Confirm { view, number } => {
                [("updates", (*number).into()), ("view", (*view).into())].into()
            }
        }
    }
}
