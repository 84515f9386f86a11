//! The random draws of a kind. Released variants depend on every detail of them.

use faultline_kernel::{Digest, KeyedRng, RngPurpose};

/// A seeded generator that draws the same on every platform.
pub(crate) struct Random(KeyedRng);

impl Random {
    pub(super) fn new(kind: &str, version: u32, seed: u64) -> Self {
        let mut name = Digest::default();
        name.bytes(kind.as_bytes());
        Self(KeyedRng::new(seed, RngPurpose::Choose, &[name.value(), version.into()]))
    }

    /// A number from `min` to `max`, both included.
    pub(crate) fn between(&mut self, min: u64, max: u64) -> u64 {
        min + self.0.below(max - min + 1)
    }

    /// An index below `count`.
    pub(crate) fn index(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }

    /// `true` in so many of a hundred cases.
    pub(crate) fn percent(&mut self, percent: u64) -> bool {
        self.0.below(100) < percent
    }

    /// One of the items, of which there must be at least one.
    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.index(items.len())].clone()
    }

    /// The items in a random order.
    pub(crate) fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        for last in (1..items.len()).rev() {
            items.swap(last, self.index(last + 1));
        }
        items
    }

    /// `count` of the items, in the order in which they were given.
    pub(crate) fn sample<T>(&mut self, items: impl IntoIterator<Item = T>, count: usize) -> Vec<T> {
        let items: Vec<T> = items.into_iter().collect();
        let ranks = self.shuffled(0..items.len());
        items.into_iter().zip(ranks).filter(|(_, rank)| *rank < count).map(|it| it.0).collect()
    }
}
