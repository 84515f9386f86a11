//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    Body as Says, CheckerState as Witness, ClientAnswer as Answer, DiskWrite as Write,
    MEMBER_LIST_PACKET_MAX as SYNC_MAX, QueuedUpdate as Spread, RelayedProbe as Relay,
    ThisProtocol as Room, Update as Rumour,
};
