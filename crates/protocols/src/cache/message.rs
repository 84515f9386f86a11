//! The messages.

use faultline_kernel::{ProtocolMessage, RequestId};

/// The messages. Those of a request have its number.
///
/// ```text
/// edge                                   origin
///  │── Fetch { read, page } ─────────────►│  waits in its queue
///  │◄────────────── Page { read, version } ─│
///  │
///  │── Write { write, page } ────────────►│  writes the change to disk
///  │◄────────── Written { write, version } ─│
///                                         │
/// other edges, if the knob is on          │
///  │◄────────────────────── Purge { page } ─│
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The sender needs this page.
    #[message(Diamond, 'F', Request, fields(page))]
    Fetch {
        /// The request for which it does.
        read: RequestId,
        /// The page.
        page: u32,
    },
    /// The page.
    #[message(Diamond, 'F', Reply, fields(version))]
    Page {
        /// The request for which it was fetched.
        read: RequestId,
        /// Its version. What is on the page does not matter here.
        version: u32,
    },
    /// A client changes this page.
    #[message(Square, 'W', Request, fields(page))]
    Write {
        /// Its request.
        write: RequestId,
        /// The page.
        page: u32,
    },
    /// The change is on the disk of the origin.
    #[message(Square, 'W', Reply, fields(version))]
    Written {
        /// The request of the client.
        write: RequestId,
        /// The new version of the page.
        version: u32,
    },
    /// The page has changed, and copies of it are out of date.
    #[message(Round, 'P', Request)]
    Purge {
        /// The page.
        page: u32,
    },
}
