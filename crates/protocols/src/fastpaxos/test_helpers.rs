//! What the unit tests of the handlers share: a context, and a node that has just started.

use super::FastPaxos;
use super::disk::Disk;
use super::node_state::{self, Node};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use faultline_kernel::ProtocolConfig;

/// The context of one of nine nodes: 0 is a coordinator, 1 and 2 are proposers, 3 to 7 acceptors,
/// and 8 is a learner.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<FastPaxos>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        Self::with(me, crate::shared::test_helpers::default_config())
    }
}

pub(super) fn decree(value: &str) -> Decree {
    Decree::new(value).expect("values of tests are short")
}

pub(super) fn vote(round: u64, value: &str) -> Vote {
    Vote { ballot: Ballot(round), value: decree(value) }
}

/// The node of this context, just started with this disk.
pub(super) fn started(disk: &Disk, cx: &mut RecordingCx) -> Node {
    let member = cx.config.members().swap_remove(cx.me.index());
    let node = node_state::start(disk, &member, cx);
    cx.clear();
    node
}
