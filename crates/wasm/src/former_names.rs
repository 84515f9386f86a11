//! What commit 2356e37d calls the public items, for programs that were written against it.

/// The module `host_message_handler`.
pub mod host {
    pub use crate::host_message_handler::*;
    pub use crate::host_message_handler::{execute as carry_out, invalid_numbers as wrong};
}

/// The module `host_message`.
pub mod message {
    pub use crate::host_message::*;
    pub use crate::host_message::{
        HostFieldReader as Look, HostFieldValue as Part, HostRequest as Ask, MessageToHost as Tell,
        OutgoingMessage as Outgoing,
    };
}
