//! The properties of the logs: leader append-only, log matching, and one change at a time.

use super::{CheckerState, NodeCheck, first_changed};
use crate::raft::protocol_info::property;
use crate::raft::{Entry, Node};
use alloc::rc::Rc;
use faultline_kernel::NodeId;

/// An entry and the term of the one before it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct SeenEntry {
    entry: Entry,
    term_before: u32,
}

impl NodeCheck<'_> {
    /// Leader append-only and log matching. Returns the first index whose entry may be new.
    ///
    /// Log matching by induction: if all entries with the same index and term are equal, and come
    /// after entries of the same term, then everything before them is equal too.
    pub(super) fn check_log(&mut self, node: &Node, checker_state: &mut CheckerState) -> u64 {
        let (before, after) = (self.before, self.after);
        let grew = node.log.has(before.log_end);
        if before.leads && after.leads && before.term == after.term && !grew {
            self.broken(property::LEADER_APPEND_ONLY, before.log_end.index);
        }
        let has_only_grown = grew && !self.log_may_change_unseen();
        let first = match has_only_grown {
            true => before.log_end.index + 1,
            false => first_changed(before.log_end, after.log_end),
        };
        let first = first.max(node.log.before().index + 1);
        for index in first..=after.log_end.index {
            if let Some(seen) = SeenEntry::at(node, index)
                && let Err(other) = checker_state.record_seen(index, seen, self.server)
            {
                self.broken_with(property::LOG_MATCHING, index, Some(other));
            }
        }
        first
    }

    /// Only one configuration change is under way at a time. Entries from `first` on may be new.
    pub(super) fn check_one_change(
        &mut self,
        node: &Node,
        first: u64,
        checker_state: &CheckerState,
    ) {
        let is_open = |index: &u64| {
            node.log.entry(*index).is_some_and(|entry| {
                entry.command.configuration().is_some()
                    && !checker_state.is_committed(*index, entry)
            })
        };
        let last = self.after.log_end.index;
        if !(first..=last).any(|index| is_open(&index)) {
            return;
        }
        if let Some(index) = (node.log.before().index + 1..=last).filter(is_open).nth(1) {
            let writer = node.log.term_at(index).and_then(|term| checker_state.leader_of(term));
            self.broken_with(property::ONE_CHANGE, index, writer);
        }
    }
}

impl SeenEntry {
    fn at(node: &Node, index: u64) -> Option<Self> {
        Some(Self { entry: node.log.entry(index)?, term_before: node.log.term_at(index - 1)? })
    }
}

impl CheckerState {
    fn seen_first(&self, index: u64) -> Option<(SeenEntry, NodeId)> {
        self.seen.get(usize::try_from(index - 1).ok()?).copied()
    }

    /// Records an entry. Returns an error if another entry was seen with this index and term: the
    /// first server that had it.
    fn record_seen(&mut self, index: u64, seen: SeenEntry, at: NodeId) -> Result<(), NodeId> {
        let same = |(first, by): (SeenEntry, NodeId)| if first == seen { Ok(()) } else { Err(by) };
        match self.seen_first(index) {
            None => self.seen.push((seen, at)),
            Some(known) if known.0.entry.term == seen.entry.term => return same(known),
            Some(_) => {
                let key = (index, seen.entry.term);
                if let Some(known) = self.seen_in_other_terms.get(&key) {
                    return same(*known);
                }
                Rc::make_mut(&mut self.seen_in_other_terms).insert(key, (seen, at));
            }
        }
        Ok(())
    }
}
