//! How the protocol is shown: its pictures, its playground, and the fields of its nodes.

mod controls;
pub(super) mod outcomes;
pub(super) mod picture;
pub(super) mod playground;
pub(super) mod reasons;
pub(super) mod show;
mod violations;
mod votes;
