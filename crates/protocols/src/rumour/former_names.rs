//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    CheckerState as Witness, ClientAnswer as Answer, DiskWrite as Write, SameInstantEvent as Mark,
    ThisProtocol as Room,
};
