//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use super::{
    CheckerState as Witness, ClientAnswer as Answer, CommandId as Serial, DiskWrite as Write,
    EntryId as Place, FollowerProgress as Peer, HeartbeatRounds as Contact, LeaderReads as Reads,
    LeadershipTransfer as Transfer, MembershipChange as Change, PackedConfiguration as Group,
    PartialSnapshot as Partial, ServerSet as Voters, SnapshotRecord as Record,
    StateMachine as Machine, ThisProtocol as Room, WaitingChange as CatchUp,
};
