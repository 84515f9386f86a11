//! The messages.

use super::{ServerStatus, Update, UpdateLog, View};
use crate::shared::replication::replica_group::names;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolMessage, RequestId, Value};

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
    #[message(Triangle, 'V', Request, fields(..view_fields(_0)))]
    NewView(View),
    /// All updates that the primary has at the beginning of its view.
    #[message(Square, 'C', Request, fields(view, updates = log.len()))]
    Copy {
        /// The view.
        view: u64,
        /// The updates.
        log: UpdateLog,
    },
    /// An update.
    #[message(Square, 'U', Request, fields(update = update.command.value(), number, view))]
    Update {
        /// The view.
        view: u64,
        /// Its number.
        number: u64,
        /// The update.
        update: Update,
    },
    /// The backup has all updates up to this number on disk.
    #[message(Square, 'U', Reply, fields(updates = number, view))]
    Confirm {
        /// The view.
        view: u64,
        /// The number.
        number: u64,
    },
    /// A client wants to read. Does the backup obey another primary by now?
    #[message(Diamond, 'R', Request, fields(view))]
    AskBackup {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The backup still obeys this primary.
    #[message(Diamond, 'R', Reply, fields(view))]
    Agree {
        /// The view.
        view: u64,
        /// The request of the client.
        read: RequestId,
    },
    /// The backup is in this view, which is newer than that of the sender.
    #[message(Triangle, 'V', Refusal, fields(..view_fields(_0)))]
    Refuse(View),
}

fn view_fields(view: &View) -> [(&'static str, Value); 3] {
    let servers: Vec<NodeId> = view.servers().collect();
    let backups = names(servers.get(1..).unwrap_or_default());
    [("view", view.number.into()), ("primary", view.first().into()), ("backups", backups.into())]
}
