//! Copies of what another node has, each with a time to live: what caches and name servers share.
//!
//! A copy was right when its owner sent it. Until its time to live is over, it may be used without
//! asking again, although the owner may have changed the original. So a copy that is used is wrong
//! for no longer than its time to live. For that, the time has to be counted from the question, as
//! the answer was already under way for a while when it arrives.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{Span, Time};

/// Copies with a time to live, in the order in which they were stored or moved to the end.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TtlCache<K, V> {
    entries: Vec<Entry<K, V>>,
}

/// A copy.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Entry<K, V> {
    /// What it is a copy of.
    pub key: K,
    /// The copy.
    pub value: V,
    /// From when on it may not be used any more.
    pub expires: Time,
}

impl<K, V> Default for TtlCache<K, V> {
    fn default() -> Self {
        Self { entries: Vec::new() }
    }
}

impl<K: PartialEq, V> TtlCache<K, V> {
    /// The copy of this, if there is one that may still be used.
    pub(crate) fn get(&self, key: &K, now: Time) -> Option<&V> {
        let entry = self.entries.iter().find(|entry| entry.key == *key);
        entry.filter(|entry| now < entry.expires).map(|entry| &entry.value)
    }

    /// Stores a copy at the end. It replaces an older one of the same thing.
    pub(crate) fn insert(&mut self, key: K, value: V, expires: Time) {
        self.remove(&key);
        self.entries.push(Entry { key, value, expires });
    }

    /// Removes a copy. Returns whether there was one.
    pub(crate) fn remove(&mut self, key: &K) -> bool {
        let before = self.entries.len();
        self.entries.retain(|entry| entry.key != *key);
        self.entries.len() < before
    }

    /// Removes the first copy.
    pub(crate) fn remove_first(&mut self) -> Option<Entry<K, V>> {
        (!self.entries.is_empty()).then(|| self.entries.remove(0))
    }

    /// Moves a copy to the end, and returns it.
    pub(crate) fn move_to_end(&mut self, key: &K) -> Option<&mut Entry<K, V>> {
        let place = self.entries.iter().position(|entry| entry.key == *key)?;
        self.entries[place..].rotate_left(1);
        self.entries.last_mut()
    }

    /// Removes the copies that may not be used any more, and returns them.
    pub(crate) fn remove_expired(&mut self, now: Time) -> Vec<Entry<K, V>> {
        self.entries.extract_if(.., |entry| entry.expires <= now).collect()
    }

    /// How long it is until the next copy may not be used any more.
    pub(crate) fn next_expiry(&self, now: Time) -> Option<Span> {
        let first = self.entries.iter().map(|entry| entry.expires).min()?;
        Some(first.since(now).max(Span(1)))
    }

    /// All copies.
    pub(crate) fn entries(&self) -> &[Entry<K, V>] {
        &self.entries
    }
}

/// What a checker knows of the originals: which values they have had, and until when.
#[derive(Clone, Hash, Debug)]
pub(crate) struct Originals<K, V> {
    present: BTreeMap<K, V>,
    replaced: BTreeMap<(K, V), Time>,
}

impl<K, V> Default for Originals<K, V> {
    fn default() -> Self {
        Self { present: BTreeMap::new(), replaced: BTreeMap::new() }
    }
}

impl<K: Ord + Copy, V: Ord + Copy> Originals<K, V> {
    /// The original has this value now. At the beginning of the run it had the value `first`.
    pub(crate) fn observe(&mut self, key: K, value: V, first: V, now: Time) {
        let before = self.present.insert(key, value).unwrap_or(first);
        if before != value {
            self.replaced.insert((key, before), now);
            self.replaced.remove(&(key, value));
        }
    }

    /// The originals are on a disk, which has these values now. What is not on it has its first
    /// value: that of a disk that was lost, too.
    pub(crate) fn observe_disk<T: Copy + Into<V>>(
        &mut self,
        disk: &BTreeMap<K, T>,
        first: impl Fn(K) -> V,
        now: Time,
    ) {
        let lost: Vec<K> =
            self.present.keys().filter(|key| !disk.contains_key(key)).copied().collect();
        for key in lost {
            self.observe(key, first(key), first(key), now);
            self.present.remove(&key);
        }
        for (key, value) in disk {
            self.observe(*key, (*value).into(), first(*key), now);
        }
    }

    /// Forgets the values of a key, from `lowest` on, that have been wrong for longer than this.
    pub(crate) fn forget(&mut self, key: K, lowest: V, longer_than: Span, now: Time) {
        while let Some((&old, replaced)) = self.replaced.range((key, lowest)..).next()
            && old.0 == key
            && now.since(*replaced) > longer_than
        {
            self.replaced.remove(&old);
        }
    }

    /// For how long the original has not had this value any more; `None` if it has never had it, or
    /// that is forgotten. At the beginning of the run it had the value `first`.
    pub(crate) fn wrong_for(&self, key: K, value: V, first: V, now: Time) -> Option<Span> {
        if *self.present.get(&key).unwrap_or(&first) == value {
            return Some(Span::ZERO);
        }
        self.replaced.get(&(key, value)).map(|replaced| now.since(*replaced))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_may_be_used_until_its_time_is_over() {
        let mut cache = TtlCache::default();
        cache.insert('a', 1, Time(100));
        cache.insert('b', 2, Time(50));
        cache.insert('a', 3, Time(200));
        assert_eq!(cache.entries().len(), 2);
        assert_eq!(cache.next_expiry(Time(10)), Some(Span(40)));
        assert_eq!([cache.get(&'b', Time(49)), cache.get(&'b', Time(50))], [Some(&2), None]);
        assert_eq!(cache.remove_expired(Time(50)).len(), 1);
        assert_eq!(cache.get(&'a', Time(199)), Some(&3));
        assert!(cache.remove(&'a') && !cache.remove(&'a'));
    }

    #[test]
    fn a_copy_that_moves_to_the_end_is_removed_last() {
        let mut cache = TtlCache::default();
        ['a', 'b', 'c'].into_iter().for_each(|key| cache.insert(key, 0, Time(9)));
        assert_eq!(cache.move_to_end(&'a').map(|entry| entry.key), Some('a'));
        let order = core::iter::from_fn(|| cache.remove_first()).map(|entry| entry.key);
        assert_eq!(order.collect::<Vec<_>>(), ['b', 'c', 'a']);
    }

    #[test]
    fn a_checker_knows_for_how_long_a_value_has_been_wrong() {
        let mut originals = Originals::default();
        for (value, now) in [(1, 0), (1, 5), (2, 10), (3, 20), (1, 30)] {
            originals.observe('a', value, 1, Time(now));
        }
        let wrong_for = |value| originals.wrong_for('a', value, 1, Time(50)).map(|span| span.0);
        assert_eq!([1, 2, 3, 4].map(wrong_for), [Some(0), Some(30), Some(20), None]);
        assert_eq!(originals.wrong_for('b', 7, 7, Time(50)), Some(Span::ZERO));
    }
}
