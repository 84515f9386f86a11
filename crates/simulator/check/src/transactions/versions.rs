//! The versions of all keys, kept in the order in which their writers commit while that changes.

use super::history::Place;
use std::collections::{BTreeMap, BTreeSet};

/// The state in which a committed transaction has left a key.
pub(super) struct Version {
    pub(super) write: Place,
    /// Its reads by other transactions.
    pub(super) reads: Vec<Place>,
}

/// The index of a key, and the position at which a writer of it commits.
type Slot = (usize, u32);

pub(super) struct VersionList<'a> {
    /// Sorted by their first positions, so that a search finishes the early ones first.
    versions: Vec<(Slot, &'a Version)>,
    by_slot: BTreeMap<Slot, usize>,
    /// For each transaction, the indices of the versions that it has written or read.
    of_transaction: Vec<Vec<usize>>,
    /// The indices of the versions that may overlap with the next one of their key.
    unchecked: BTreeSet<usize>,
}

impl<'a> VersionList<'a> {
    /// `position` says where a transaction commits.
    pub(super) fn new(
        keys: &'a [Vec<Version>],
        transaction_count: usize,
        position: impl Fn(usize) -> u32,
    ) -> Self {
        let mut versions = Vec::new();
        for (key, of_key) in keys.iter().enumerate() {
            versions.extend(of_key.iter().map(|it| ((key, position(it.write.transaction)), it)));
        }
        versions.sort_by_key(|((_, position), _)| *position);
        let mut of_transaction = vec![Vec::new(); transaction_count];
        for (index, (_, Version { write, reads })) in versions.iter().enumerate() {
            for place in reads.iter().chain([write]) {
                of_transaction[place.transaction].push(index);
            }
        }
        let by_slot = versions.iter().map(|(slot, _)| *slot).zip(0..).collect();
        Self { unchecked: (0..versions.len()).collect(), versions, by_slot, of_transaction }
    }

    /// Two consecutive versions of a key that have not been accepted since they last changed.
    pub(super) fn first_unchecked_pair(&mut self) -> Option<[&'a Version; 2]> {
        loop {
            let ((key, position), earlier) = self.versions[*self.unchecked.first()?];
            if let Some((_, later)) = self.by_slot.range((key, position + 1)..(key + 1, 0)).next() {
                return Some([earlier, self.versions[*later].1]);
            }
            self.unchecked.pop_first();
        }
    }

    /// Notes that the pair which was last returned does not overlap.
    pub(super) fn accept_first_pair(&mut self) {
        self.unchecked.pop_first();
    }

    /// Follows these transactions to their new positions.
    pub(super) fn update(&mut self, moved: &[usize], position: impl Fn(usize) -> u32) {
        let mut written: BTreeSet<usize> = BTreeSet::new();
        for &transaction in moved {
            let own = &self.of_transaction[transaction];
            self.unchecked.extend(own);
            written.extend(
                own.iter().filter(|it| self.versions[**it].1.write.transaction == transaction),
            );
        }
        // All leave their slots first, because one may take that of another.
        for &index in &written {
            self.uncheck_previous(index);
            self.by_slot.remove(&self.versions[index].0);
        }
        for index in written {
            let (slot, version) = &mut self.versions[index];
            slot.1 = position(version.write.transaction);
            self.by_slot.insert(*slot, index);
            self.uncheck_previous(index);
        }
    }

    fn uncheck_previous(&mut self, index: usize) {
        let (slot @ (key, _), _) = self.versions[index];
        self.unchecked
            .extend(self.by_slot.range((key, 0)..slot).next_back().map(|(_, index)| index));
    }
}
