//! An ordered map that is cheap to clone, for data that grow with a run: each snapshot of the
//! simulator clones all nodes.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// A part with more entries is split.
const PART_MAX: usize = 128;

/// A map in parts, which its clones share until they change one. Unlike a `CowVec` it is `Send` and
/// `Sync`, as the public types that hold it are.
#[derive(Clone, Debug)]
pub(crate) struct SharedMap<K, V> {
    /// None is empty.
    parts: Vec<Arc<Vec<(K, V)>>>,
    len: usize,
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        Self { parts: Vec::new(), len: 0 }
    }
}

impl<K: Copy + Ord, V: Clone> SharedMap<K, V> {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn get(&self, key: K) -> Option<&V> {
        let part = self.parts.get(self.part_of(key))?;
        Some(&part[part.binary_search_by_key(&key, |entry| entry.0).ok()?].1)
    }

    /// Returns the value that the key had before.
    pub(crate) fn insert(&mut self, key: K, value: V) -> Option<V> {
        if self.parts.is_empty() {
            self.parts.push(Arc::default());
        }
        let number = self.part_of(key);
        let part = Arc::make_mut(&mut self.parts[number]);
        match part.binary_search_by_key(&key, |entry| entry.0) {
            Ok(place) => return Some(core::mem::replace(&mut part[place].1, value)),
            Err(place) => part.insert(place, (key, value)),
        }
        self.len += 1;
        if part.len() > PART_MAX {
            let upper_half = part.split_off(PART_MAX / 2);
            part.shrink_to_fit();
            self.parts.insert(number + 1, Arc::new(upper_half));
        }
        None
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &(K, V)> {
        self.parts.iter().flat_map(|part| part.iter())
    }

    /// The entries from this key on.
    pub(crate) fn iter_from(&self, key: K) -> impl Iterator<Item = &(K, V)> {
        let parts = self.parts[self.part_of(key)..].iter();
        parts.flat_map(move |part| &part[part.partition_point(|entry| entry.0 < key)..])
    }

    /// The part in which this key belongs. Most keys that are asked for are in the last one.
    fn part_of(&self, key: K) -> usize {
        let later_parts = self.parts.get(1..).unwrap_or_default();
        match later_parts.last() {
            Some(last) if last[0].0 <= key => later_parts.len(),
            _ => later_parts.partition_point(|part| part[0].0 <= key),
        }
    }
}

impl<K: Copy + Ord, V: Clone + PartialEq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Copy + Ord, V: Clone + Eq> Eq for SharedMap<K, V> {}

/// Only of about as many entries as clones do not share: see [`faultline_kernel::content_bytes`].
impl<K: Copy + Ord + Hash, V: Clone + Hash> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().rev().take(PART_MAX).for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeMap;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn it_agrees_with_an_ordinary_map_and_a_clone_stays_as_it_was() {
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        let (mut map, mut model) = (SharedMap::default(), BTreeMap::new());
        let mut clones = Vec::new();
        for value in 0..1_000 {
            let key = rng.below_u32(900);
            assert_eq!(map.get(key), model.get(&key));
            let from_key = model.range(key..).map(|(key, value)| (*key, *value));
            assert!(map.iter_from(key).copied().take(200).eq(from_key.take(200)));
            assert_eq!(map.insert(key, value), model.insert(key, value));
            if value % 100 == 0 {
                clones.push((map.clone(), model.clone()));
            }
        }
        for (map, model) in clones {
            assert_eq!(map.len(), model.len());
            assert!(map.iter().copied().eq(model));
        }
    }
}
