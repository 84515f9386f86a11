//! Votes and answers count when they leave their server. Until its earlier writes are durable they
//! are held back, and a crash in that time means that they were never given.

use super::{CheckerState, NodeCheck};
use crate::raft::protocol_info::property;
use crate::raft::{Disk, EntryId};
use crate::shared::kv::fresh_reads::Answer;
use faultline_kernel::NodeId;

/// Something that a server tells others.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Output {
    /// A vote for this candidate, which is sent before it is saved.
    Vote(NodeId),
    /// An answer to a client.
    Answer(Answer),
}

/// An output, and what must be on the disk before it leaves.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct HeldBack {
    output: Output,
    term: u32,
    vote: Option<NodeId>,
    log_end: EntryId,
    snapshot_index: u64,
}

impl HeldBack {
    fn may_leave(&self, disk: &Disk, parallel_writes: bool) -> bool {
        let is_answer = matches!(self.output, Output::Answer(_));
        let has_vote = !is_answer || self.vote.is_none() || disk.voted_for == self.vote;
        let has_term = disk.current_term > self.term || disk.current_term == self.term && has_vote;
        let has_log = disk.log.has(self.log_end) && disk.log.before().index >= self.snapshot_index;
        is_answer && parallel_writes || has_term && has_log
    }
}

impl NodeCheck<'_> {
    /// The server gives an output when its log ends with the entry `log_end`.
    pub(super) fn hold_back(
        &self,
        output: Output,
        log_end: EntryId,
        checker_state: &mut CheckerState,
    ) {
        let super::ObservedNode { term, vote, snapshot_index, .. } = self.after;
        let held_back = HeldBack { output, term, vote, log_end, snapshot_index };
        checker_state.servers[self.server.index()].held_back.push_back(held_back);
    }

    /// Takes the outputs that no longer wait for the disk as given.
    pub(super) fn release_held_back(&mut self, checker_state: &mut CheckerState) {
        let (disk, config) = (self.cluster.disk(self.server), self.cluster.config);
        loop {
            let held_back = &mut checker_state.servers[self.server.index()].held_back;
            let Some(first) =
                held_back.pop_front_if(|it| it.may_leave(disk, config.parallel_writes))
            else {
                return;
            };
            match first.output {
                Output::Vote(candidate) => self.check_vote(first.term, candidate, checker_state),
                Output::Answer(answer) => {
                    if let Some((_, server)) = checker_state.writes.give(answer) {
                        self.broken_with(
                            property::READS_FRESH,
                            self.after.last_applied,
                            Some(server),
                        );
                    }
                }
            }
        }
    }
}
