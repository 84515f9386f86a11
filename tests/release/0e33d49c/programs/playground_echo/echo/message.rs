//! The messages between nodes.

use faultline_kernel::ProtocolMessage;

/// The messages, in the order in which they are sent:
///
/// ```text
/// n1                       n2
///  │── Ask { number } ───────►│
///  │◄───── Reply { number } ──│      no reply before the timer runs out: n1 asks again
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The echo request: send this number back.
    #[message(Diamond, 'E', Request)]
    Ask {
        /// The number.
        number: u32,
    },
    /// The echo reply.
    #[message(Diamond, 'R', Reply)]
    Reply {
        /// The number of the request.
        number: u32,
    },
}
