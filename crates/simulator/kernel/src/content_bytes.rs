//! How much memory a value takes, so that snapshots stay within a limit.

use core::hash::{Hash, Hasher};

/// Counts the bytes that it is given to hash.
#[derive(Default)]
struct ByteCounter(usize);

impl Hasher for ByteCounter {
    fn write(&mut self, bytes: &[u8]) {
        self.0 += bytes.len();
    }

    fn finish(&self) -> u64 {
        self.0 as u64
    }
}

/// The size of everything that a value contains, on the heap or not, in bytes. [`Hash`] visits all
/// of it, so no type has to add up its own fields. What the clones of a [`crate::CowVec`] share
/// does not count.
///
/// This is an estimate: it leaves out space that is reserved but not used.
#[must_use]
pub fn content_bytes(value: &impl Hash) -> usize {
    let mut counter = ByteCounter::default();
    value.hash(&mut counter);
    counter.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::CowVec;
    use alloc::vec::Vec;

    #[test]
    fn everything_counts_that_a_clone_does_not_share() {
        let numbers: Vec<u64> = (0..100).collect();
        assert!((800..900).contains(&content_bytes(&numbers)));
        assert!(content_bytes(&[numbers.clone(), numbers.clone()]) >= 1_600);
        let shared: CowVec<u64> = (0..100_000).collect();
        assert!(content_bytes(&shared) < 1_000);
    }
}
