//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    CheckerState as Witness, ClientAnswer as Answer, CommandId as Session,
    ConsecutiveVotes as Votes, DiskWrite as Write, KvStore as Store, LocalReadRecord as Served,
    ThisProtocol as Room,
};
