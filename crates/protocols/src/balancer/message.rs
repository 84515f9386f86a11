//! The messages.

use super::forwarding::number;
use faultline_kernel::{ProtocolMessage, RequestId};

/// The messages.
///
/// ```text
/// balancer                    server                    database, if there is one
///  │── Request { request } ─────►│  waits in its queue, then the server works on it
///  │                             │── Request { request } ─────►│  the same there
///  │                             │◄──── Response { request } ──│
///  │◄──── Response { request } ──│
///
/// all the time
///  │── Check ───────────────────►│
///  │◄──────── Alive { queue } ───│
/// ```
///
/// A message may be lost or arrive twice. The balancer repeats a request at another server.
///
/// All are routine: there are so many that playback passes over single ones quickly.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The receiver is to work on this request.
    #[message(Diamond, 'R', Request, routine, fields(request = number(*request)))]
    Request {
        /// Its number.
        request: RequestId,
    },
    /// The sender has done its work on this request.
    #[message(Diamond, 'R', Reply, routine, fields(request = number(*request)))]
    Response {
        /// Its number.
        request: RequestId,
    },
    /// Is the receiver alive?
    #[message(Round, 'C', Request, routine)]
    Check,
    /// The sender is.
    #[message(Round, 'C', Reply, routine)]
    Alive {
        /// How many requests it has.
        queue: u32,
    },
}
