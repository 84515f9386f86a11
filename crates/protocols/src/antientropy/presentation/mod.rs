//! How the protocol is shown: its pictures, its playground, and the fields of its nodes.

pub(super) mod message_rows;
pub(super) mod outcomes;
pub(super) mod picture;
pub(super) mod playground;
pub(super) mod show;
