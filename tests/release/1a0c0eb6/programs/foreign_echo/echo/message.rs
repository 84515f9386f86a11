//! The messages between nodes.

use super::protocol_info::message;
use alloc::vec;
use faultline_kernel::{MessageView, ProtocolMessage};

/// The messages, in the order in which they are sent:
///
/// ```text
/// n1                       n2
///  │── Ask { number } ───────►│
///  │◄───── Reply { number } ──│      no reply before the timer runs out: n1 asks again
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// The echo request: send this number back.
    Ask {
        /// The number.
        number: u32,
    },
    /// The echo reply.
    Reply {
        /// The number of the request.
        number: u32,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Ask { .. } => message::ASK,
            Self::Reply { .. } => message::REPLY,
        }
    }

    fn view(&self) -> MessageView {
        let (Self::Ask { number } | Self::Reply { number }) = self;
        vec![("number", (*number).into())]
    }
}
