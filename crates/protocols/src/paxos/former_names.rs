//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    CheckerState as Witness, ClientAnswer as Answer, DiskWrite as Write, Phase as Attempt,
    RoleAssignment as Roster, ThisProtocol as Room,
};
