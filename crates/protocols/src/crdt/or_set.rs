//! The set. To remove an item means to remove the entries that one has seen. If another replica
//! adds the item at the same time, that is a new entry, and the item stays.

use super::update::Stamp;
use crate::shared::consensus::ballot::Decree;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// A set of items: the paper's OR-Set (observed, remove).
///
/// Of the entries that one replica has made for one item, only the last is kept: a removal that has
/// seen it has seen the others, too. So the set does not grow if its items come and go.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct OrSet {
    /// The last entry of each replica for each item that it has ever added.
    pub entries: BTreeMap<Stamp, Decree>,
    /// Those that were removed. They must not be forgotten: another replica may still have them.
    pub removed: BTreeSet<Stamp>,
}

impl OrSet {
    /// Its items.
    pub(super) fn items(&self) -> BTreeSet<Decree> {
        self.present().map(|(_, item)| item).collect()
    }

    /// The entries with this item.
    pub(super) fn entries_of(&self, wanted: Decree) -> Vec<Stamp> {
        self.present().filter(|(_, item)| *item == wanted).map(|(entry, _)| entry).collect()
    }

    fn present(&self) -> impl Iterator<Item = (Stamp, Decree)> {
        let entries = self.entries.iter().map(|(entry, item)| (*entry, *item));
        entries.filter(|(entry, _)| !self.removed.contains(entry))
    }

    /// The entry that this author has made for this item, removed or not.
    fn entry_of(&self, author: NodeId, item: Decree) -> Option<Stamp> {
        let mut entries = self.entries.iter();
        entries
            .find(|(entry, known)| entry.by == author && **known == item)
            .map(|(entry, _)| *entry)
    }

    pub(super) fn add(&mut self, at: Stamp, item: Decree) {
        if self.entries.contains_key(&at) {
            return;
        }
        match self.entry_of(at.by, item) {
            Some(later) if later > at => return,
            Some(earlier) => {
                self.entries.remove(&earlier);
                self.removed.remove(&earlier);
            }
            None => {}
        }
        self.entries.insert(at, item);
    }

    /// Removes these entries of an item, even if they have not arrived yet.
    pub(super) fn remove(&mut self, item: Decree, entries: &[Stamp]) {
        for entry in entries {
            self.add(*entry, item);
            if self.entries.contains_key(entry) {
                self.removed.insert(*entry);
            }
        }
    }

    pub(super) fn merge(&mut self, other: &Self) {
        for (entry, item) in &other.entries {
            match other.removed.contains(entry) {
                true => self.remove(*item, &[*entry]),
                false => self.add(*entry, *item),
            }
        }
    }

    /// Merges them as if nobody remembered what was removed: what one of them has, stays.
    pub(super) fn unite(&mut self, other: &Self) {
        let present: Vec<(Stamp, Decree)> = self.present().chain(other.present()).collect();
        self.merge(other);
        for (entry, item) in present {
            let last = self.entry_of(entry.by, item).unwrap_or(entry);
            self.removed.remove(&last);
        }
    }

    /// Whether this entry is there, and is not removed.
    pub(super) fn has(&self, entry: &Stamp) -> bool {
        self.entries.contains_key(entry) && !self.removed.contains(entry)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn milk() -> Decree {
        Decree::new("milk").expect("it is short")
    }

    fn stamp(clock: u64, by: u32) -> Stamp {
        Stamp { clock, by: NodeId(by) }
    }

    #[test]
    fn a_removed_item_comes_back_only_if_it_is_added_again() {
        let mut one = OrSet::default();
        one.add(stamp(1, 0), milk());
        let mut other = one.clone();
        one.remove(milk(), &one.entries_of(milk()));
        one.merge(&other);
        assert_eq!(one.items().len(), 0);
        other.add(stamp(2, 1), milk());
        other.merge(&one);
        assert_eq!(other.items().len(), 1, "the removal did not know of the second entry");
    }

    #[test]
    fn an_item_that_comes_and_goes_takes_one_entry_and_an_old_copy_does_not_bring_it_back() {
        let (mut set, mut copies) = (OrSet::default(), Vec::new());
        for clock in 1..=5 {
            set.add(stamp(clock, 0), milk());
            copies.push(set.clone());
            set.remove(milk(), &set.entries_of(milk()));
        }
        copies.iter().for_each(|copy| set.merge(copy));
        assert_eq!((set.items().len(), set.entries.len(), set.removed.len()), (0, 1, 1));
    }

    #[test]
    fn without_a_memory_of_removals_the_item_comes_back() {
        let mut one = OrSet::default();
        one.add(stamp(1, 0), milk());
        let other = one.clone();
        one.remove(milk(), &one.entries_of(milk()));
        one.unite(&other);
        assert_eq!(one.items().len(), 1);
    }
}
