//! The log of one server. Slots are numbered from 1.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::{Command, KvStore};
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::CowVec;

/// A command in a ballot: what a leader proposes for a slot, and servers accept.
///
/// Votes are ordered by ballot first, so the largest one is that of the highest ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Vote {
    /// The ballot.
    pub ballot: Ballot,
    /// The command.
    pub command: Command,
}

/// Votes for consecutive slots in a message or write; copies share them.
pub type ConsecutiveVotes = Rc<[Vote]>;

/// The log has three consecutive parts: slots that a snapshot has replaced, slots that are known to
/// be chosen, and open slots. In some of the open slots the server has accepted a command; the
/// others are holes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Log {
    /// The last slot that a snapshot has replaced; 0 if there is none.
    collected: u64,
    chosen: CowVec<Vote>,
    /// At most [`OPEN_SLOTS_MAX`]; the last one is never a hole.
    open: Vec<Option<Vote>>,
    /// What the last two snapshots have replaced, each after the slot given. The checker needs it,
    /// because one handler may apply commands and then replace them, twice.
    replaced: [Option<(u64, CowVec<Vote>)>; 2],
    /// The last snapshot that came from another server, and its last slot; also for the checker.
    installed: Option<(u64, Rc<KvStore>)>,
}

/// How many slots the log can have after the chosen ones. A server that is further behind has to
/// catch up first.
pub(super) const OPEN_SLOTS_MAX: u64 = 64;

impl Log {
    /// The last slot that a snapshot has replaced; 0 if there is none.
    #[must_use]
    pub fn collected(&self) -> u64 {
        self.collected
    }

    /// The last slot before the first one that is not known to be chosen.
    #[must_use]
    pub fn chosen(&self) -> u64 {
        self.collected + self.chosen.len() as u64
    }

    /// The last slot with a command.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.chosen() + self.open.len() as u64
    }

    /// How many chosen slots are in the log.
    pub(super) fn kept(&self) -> u64 {
        self.chosen.len() as u64
    }

    /// The accepted or chosen command of a slot, if it is in the log.
    #[must_use]
    pub fn vote(&self, slot: u64) -> Option<Vote> {
        let index = index(slot.checked_sub(self.collected + 1)?);
        match index.checked_sub(self.chosen.len()) {
            None => self.chosen.get(index).copied(),
            Some(index) => self.open.get(index).copied().flatten(),
        }
    }

    /// The votes in open slots.
    pub(super) fn accepted(&self) -> impl Iterator<Item = (u64, Vote)> + '_ {
        let slots = (self.chosen() + 1..).zip(&self.open);
        slots.filter_map(|(slot, vote)| Some((slot, (*vote)?)))
    }

    fn has_space(&self, slot: u64) -> bool {
        (self.chosen() + 1..=self.chosen() + OPEN_SLOTS_MAX).contains(&slot)
    }

    /// Puts a vote into an open slot. Returns `false` if the slot is chosen or too far ahead.
    pub(super) fn accept(&mut self, slot: u64, vote: Vote) -> bool {
        if !self.has_space(slot) {
            return false;
        }
        let index = index(slot - self.chosen() - 1);
        if self.open.len() <= index {
            self.open.resize(index + 1, None);
        }
        self.open[index] = Some(vote);
        true
    }

    /// Adds the chosen commands of the slots from `first` on, except those that are already known
    /// to be chosen. Does nothing if they would leave a gap.
    pub(super) fn append_chosen(&mut self, first: u64, votes: &[Vote]) {
        let Some(known) = (self.chosen() + 1).checked_sub(first) else { return };
        let news = votes.get(index(known)..).unwrap_or_default();
        news.iter().for_each(|vote| self.chosen.push(*vote));
        self.open.drain(..news.len().min(self.open.len()));
    }

    /// Removes all slots up to `upto`, which a snapshot replaces.
    pub(super) fn collect(&mut self, upto: u64) {
        let open = index(upto.saturating_sub(self.chosen())).min(self.open.len());
        self.open.drain(..open);
        let gone = index(upto.saturating_sub(self.collected));
        let kept = self.chosen.iter_from(gone.min(self.chosen.len())).copied().collect();
        let replaced = (self.collected, core::mem::replace(&mut self.chosen, kept));
        self.replaced = [Some(replaced), self.replaced[0].take()];
        self.collected = self.collected.max(upto);
    }

    /// Removes all slots up to `upto`, for the snapshot of another server.
    pub(super) fn install(&mut self, upto: u64, store: &Rc<KvStore>) {
        self.collect(upto);
        self.installed = Some((upto, Rc::clone(store)));
    }

    /// The last snapshot that came from another server: its last slot, and its variables.
    pub(super) fn installed(&self) -> Option<(u64, &KvStore)> {
        self.installed.as_ref().map(|(upto, store)| (*upto, &**store))
    }

    /// The command that the last handler applied in a slot, even if it then took a snapshot.
    pub(super) fn applied(&self, slot: u64) -> Option<Vote> {
        let in_replaced = |(before, votes): &(u64, CowVec<Vote>)| {
            votes.get(index(slot.checked_sub(before + 1)?)).copied()
        };
        self.vote(slot).or_else(|| self.replaced.iter().flatten().find_map(in_replaced))
    }

    /// Up to `most` chosen commands, from slot `first` on.
    pub(super) fn votes(&self, first: u64, most: usize) -> ConsecutiveVotes {
        let start = index(first.saturating_sub(self.collected + 1));
        let start = start.min(self.chosen.len());
        self.chosen.iter_from(start).take(most).copied().collect()
    }
}

/// A number of slots as an index.
fn index(distance: u64) -> usize {
    usize::try_from(distance).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::vote;
    use super::*;

    fn log(chosen: u32) -> Log {
        let mut log = Log::default();
        let votes: Vec<Vote> = (1..=chosen).map(|value| vote(1, value)).collect();
        log.append_chosen(1, &votes);
        log
    }

    #[test]
    fn a_slot_is_chosen_open_or_a_hole() {
        let mut log = log(2);
        assert!(log.accept(4, vote(2, 4)));
        assert_eq!([log.collected(), log.chosen(), log.last()], [0, 2, 4]);
        let known = [1, 2, 3, 4, 5].map(|slot| log.vote(slot));
        assert_eq!(known, [Some(vote(1, 1)), Some(vote(1, 2)), None, Some(vote(2, 4)), None]);
        assert!(!log.accept(2, vote(3, 9)), "slot 2 is chosen");
        assert!(!log.accept(3 + OPEN_SLOTS_MAX, vote(3, 9)), "too far ahead");
        assert!(log.accept(2 + OPEN_SLOTS_MAX, vote(3, 9)));
    }

    #[test]
    fn chosen_commands_are_added_without_gaps_and_only_once() {
        let mut log = log(2);
        log.accept(3, vote(2, 30));
        log.accept(5, vote(2, 50));
        log.append_chosen(4, &[vote(3, 4)]);
        assert_eq!(log.chosen(), 2, "slot 3 is missing");
        log.append_chosen(2, &[vote(9, 9), vote(3, 3), vote(3, 4)]);
        assert_eq!((log.chosen(), log.last()), (4, 5));
        let known = [2, 3, 4, 5].map(|slot| log.vote(slot));
        assert_eq!(known, [vote(1, 2), vote(3, 3), vote(3, 4), vote(2, 50)].map(Some));
    }

    #[test]
    fn after_a_snapshot_the_remaining_slots_keep_their_numbers() {
        let mut log = log(3);
        log.accept(5, vote(2, 5));
        log.collect(2);
        assert_eq!([log.collected(), log.chosen(), log.last(), log.kept()], [2, 3, 5, 1]);
        assert_eq!([log.vote(2), log.vote(3)], [None, Some(vote(1, 3))]);
        assert_eq!(&*log.votes(3, 8), [vote(1, 3)]);
        log.collect(4);
        assert_eq!([log.collected(), log.chosen(), log.last()], [4, 4, 5]);
        assert_eq!(log.vote(5), Some(vote(2, 5)), "open slots remain");
        assert_eq!(log.votes(5, 8).len(), 0);
    }
}
