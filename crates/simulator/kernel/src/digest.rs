//! A checksum that is the same on every machine.

/// A 64-bit checksum of a sequence of words.
///
/// `core::hash` would not do: it hashes lengths as `usize`, which is shorter in WebAssembly than on
/// 64-bit machines. The checksum detects accidental differences, not deliberate ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }
}

impl Digest {
    /// Adds one word.
    #[inline]
    pub fn word(&mut self, word: u64) {
        let mixed = (self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 29);
    }

    /// Adds bytes, and their number.
    pub fn bytes(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
        self.word(bytes.len() as u64);
    }

    /// The checksum of everything added so far.
    #[must_use]
    pub fn value(self) -> u64 {
        self.0
    }
}
