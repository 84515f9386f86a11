//! Sets of logs, which are known by their numbers.

use std::array::from_fn;
use std::ops::{BitAnd, BitOr};

/// A set of numbers below [`Self::CAPACITY`].
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct LogSet([u64; 4]);

impl LogSet {
    pub(super) const CAPACITY: usize = 256;

    pub(super) fn of(logs: impl IntoIterator<Item = usize>) -> Self {
        let mut set = Self::default();
        logs.into_iter().for_each(|log| set.0[log / 64] |= 1 << (log % 64));
        set
    }

    pub(super) fn has(&self, log: usize) -> bool {
        self.0[log / 64] >> (log % 64) & 1 == 1
    }

    pub(super) fn meets(&self, other: &Self) -> bool {
        let ([a, b, c, d], [e, f, g, h]) = (self.0, other.0);
        (a & e) | (b & f) | (c & g) | (d & h) != 0
    }

    pub(super) fn covers(&self, other: &Self) -> bool {
        let ([a, b, c, d], [e, f, g, h]) = (self.0, other.0);
        (!a & e) | (!b & f) | (!c & g) | (!d & h) == 0
    }

    pub(super) fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    pub(super) fn last(&self) -> Option<usize> {
        let word = self.0.iter().rposition(|word| *word != 0)?;
        Some(64 * word + self.0[word].ilog2() as usize)
    }
}

impl BitAnd for LogSet {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(from_fn(|word| self.0[word] & other.0[word]))
    }
}

impl BitOr for LogSet {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(from_fn(|word| self.0[word] | other.0[word]))
    }
}
