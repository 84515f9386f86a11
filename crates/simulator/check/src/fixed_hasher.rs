//! Hash tables whose hashes are the same in every run.

/// A fast hasher for a few words that is the same in every run. No result depends on the order of
/// the tables that use it.
#[derive(Clone, Copy, Default)]
pub(crate) struct FixedHasher(u64);

impl std::hash::Hasher for FixedHasher {
    fn finish(&self) -> u64 {
        self.0 ^ (self.0 >> 29)
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64(u64::from(*byte)));
    }

    fn write_u32(&mut self, word: u32) {
        self.write_u64(u64::from(word));
    }

    fn write_u64(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(26) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }
}

/// Builds [`FixedHasher`]s.
pub(crate) type BuildFixedHasher = std::hash::BuildHasherDefault<FixedHasher>;

#[expect(
    clippy::disallowed_types,
    reason = "the hasher is fixed, and no code iterates over the table"
)]
pub(crate) type FixedMap<K, V> = std::collections::HashMap<K, V, BuildFixedHasher>;

#[expect(
    clippy::disallowed_types,
    reason = "the hasher is fixed, and no code iterates over the table"
)]
pub(crate) type FixedSet<K> = std::collections::HashSet<K, BuildFixedHasher>;
