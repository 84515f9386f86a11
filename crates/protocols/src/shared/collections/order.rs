//! Sorting for pictures and playgrounds, with one copy of the standard library's sort.
//!
//! `sort_by_key` is compiled anew for every call, at several kilobytes each, which makes the chunks
//! of the page larger and every build slower. Handlers use it all the same, because it is faster.

use alloc::vec::Vec;
use core::cmp::Ordering;

pub(crate) trait OrderBy<T> {
    /// Does what `sort_by_key` does: items with equal keys keep their order.
    fn order_by<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> OrderBy<T> for [T] {
    fn order_by<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        let mut compare = |one: usize, other: usize| key(&self[one]).cmp(&key(&self[other]));
        let sources = sorted_indices(self.len(), &mut compare);
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

#[inline(never)]
fn sorted_indices(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..len).collect();
    indices.sort_by(|one, other| compare(*one, *other));
    indices
}

/// Moves the item at `sources[place]` to `place`, one cycle of the permutation after the other.
#[inline(never)]
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut place = start;
        loop {
            let source = core::mem::replace(&mut sources[place], place);
            if source == start {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn the_order_is_that_of_a_stable_sort() {
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        for len in 0..100 {
            let mut items: Vec<(u64, u32)> = (0..len).map(|place| (rng.below(9), place)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            items.order_by(|(key, _)| *key);
            assert_eq!(items, expected);
        }
    }
}
