//! Random values that are pure functions of the place and time of the draw.
//!
//! There is no generator with a state: every draw has a key, such as the sender, the receiver and
//! the time of a message. So an intervention in one place changes no random value elsewhere. The
//! values are part of the format of links, where their version ([`RngVersion`]) is called `rng`.
//! The test vectors below never change.

use crate::{Span, SpanRange};
use core::convert::Infallible;
use rand::rand_core::TryRng;

/// The purpose of a draw. The numbers are part of the format and never change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum RngPurpose {
    /// The latency of a message.
    Latency = 1,
    /// Whether a message is lost.
    Loss = 2,
    /// Whether a message arrives twice.
    Duplicate = 3,
    /// A choice of a node: [`crate::Cx::choose`].
    Choose = 4,
    /// A duration that a node chooses: [`crate::Cx::span`].
    Span = 5,
    /// The duration of a write to disk.
    Disk = 6,
    /// The node to which a client sends a request.
    Request = 7,
    /// A schedule of random faults.
    Chaos = 8,
    /// Which nodes crash when a share of all nodes does.
    Crash = 9,
    /// The latency, loss and duplication of a message together ([`RngVersion::V2`]).
    Fate = 10,
}

/// The version of the keys of draws. Scenarios call it `rng`. The first stays the default, because
/// links and stories describe what happens under their seed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum RngVersion {
    /// Every value has a key of its own. That of a message is its purpose, sender, receiver, time
    /// and ordinal; that of a node is its purpose, the node, its local time and an ordinal.
    #[default]
    V1,
    /// Values that belong together share a key. Latency, loss and duplication of a message are
    /// consecutive words of one draw, and so are all values that a node draws at one instant for
    /// one purpose. The key of a message begins with its sender and time, which are hashed once for
    /// all messages of a handler. In a swarm of a million nodes this makes draws three times as
    /// fast.
    V2,
}

impl RngVersion {
    /// The version with this number.
    #[must_use]
    pub fn from_number(number: u32) -> Option<Self> {
        match number {
            1 => Some(Self::V1),
            2 => Some(Self::V2),
            _ => None,
        }
    }
}

/// A small counter-based generator that implements the trait of `rand`.
///
/// Word *i* is the SplitMix64 finaliser (Steele, Lea, Flood, "Fast splittable pseudorandom number
/// generators", 2014) of `key + (i + 1) · γ`; the parts of the key are mixed in the same way.
#[derive(Clone, Debug)]
pub struct KeyedRng {
    state: u64,
}

const GAMMA: u64 = 0x9e37_79b9_7f4a_7c15;

#[inline]
const fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// The upper 64 bits of `word · n`. WebAssembly has no 128-bit multiplication, and nearly every `n`
/// has 32 bits, for which two 64-bit multiplications are enough.
#[inline]
fn mul_high(word: u64, n: u64) -> u64 {
    if cfg!(target_family = "wasm") && n <= u64::from(u32::MAX) {
        return mul_high_u32(word, n);
    }
    ((u128::from(word) * u128::from(n)) >> 64) as u64
}

/// The same for an `n` of at most 32 bits.
#[inline]
fn mul_high_u32(word: u64, n: u64) -> u64 {
    let low = (word & 0xffff_ffff) * n;
    ((word >> 32) * n + (low >> 32)) >> 32
}

/// The first parts of a key, mixed once for many draws that have them in common.
#[derive(Clone, Copy, Debug)]
pub struct RngKeyPrefix {
    /// Mixed as far as possible before the next part is known.
    mixed: u64,
}

impl RngKeyPrefix {
    /// The key of all draws with this seed and purpose.
    #[inline]
    #[must_use]
    pub fn new(seed: u64, purpose: RngPurpose) -> Self {
        let seed = mix(seed.wrapping_add(GAMMA));
        Self { mixed: mix((seed ^ (purpose as u64)).wrapping_add(GAMMA)) }
    }

    /// The key with one more part.
    #[inline]
    #[must_use]
    pub fn with(self, word: u64) -> Self {
        Self { mixed: mix((self.mixed ^ word).wrapping_add(GAMMA)) }
    }

    /// The draw of this number among those that have the same key.
    #[inline(always)]
    #[must_use]
    pub fn nth(self, ordinal: u64, rng_version: RngVersion) -> KeyedRng {
        match rng_version {
            RngVersion::V1 => self.with(ordinal).rng(),
            RngVersion::V2 => self.rng().skip(ordinal),
        }
    }

    /// The generator with this key, the same as from [`KeyedRng::new`].
    #[inline]
    #[must_use]
    pub fn rng(self) -> KeyedRng {
        KeyedRng { state: self.mixed }
    }
}

impl KeyedRng {
    /// The generator whose key is the seed, the purpose and the given parts.
    #[inline]
    #[must_use]
    pub fn new(seed: u64, purpose: RngPurpose, parts: &[u64]) -> Self {
        parts.iter().fold(RngKeyPrefix::new(seed, purpose), |key, word| key.with(*word)).rng()
    }

    /// The same generator after its next `words` words. This takes constant time, so many nodes of
    /// a swarm can share a key, each with a range of words of its own.
    #[inline]
    #[must_use]
    pub fn skip(&self, words: u64) -> Self {
        Self { state: self.state.wrapping_add(words.wrapping_mul(GAMMA)) }
    }

    /// The next 64 random bits.
    #[inline]
    pub fn word(&mut self) -> u64 {
        self.state = self.state.wrapping_add(GAMMA);
        mix(self.state)
    }

    /// A random number below `n`; 0 if `n` is 0. The bias is below n / 2⁶⁴.
    #[inline]
    pub fn below(&mut self, n: u64) -> u64 {
        mul_high(self.word(), n)
    }

    /// The same for 32 bits, so that the caller has no conversion that could fail.
    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "it is below n")]
    pub fn below_u32(&mut self, n: u32) -> u32 {
        self.below(u64::from(n)) as u32
    }

    /// A random duration in `range`, both ends included.
    #[inline]
    pub fn span(&mut self, range: SpanRange) -> Span {
        let width = range.max.0.saturating_sub(range.min.0).saturating_add(1);
        range.min + Span(self.below(width))
    }

    /// `true` in `per_million` of a million cases.
    #[inline]
    pub fn chance(&mut self, per_million: u32) -> bool {
        self.below(MILLION) < u64::from(per_million)
    }

    /// The same as [`KeyedRng::chance`], and faster for many draws with one probability.
    #[inline(always)]
    pub fn chance_of(&mut self, chance: Probability) -> bool {
        self.word() < chance.0 || chance.0 == u64::MAX
    }
}

const MILLION: u64 = 1_000_000;

/// A probability in millionths, prepared for many draws with [`KeyedRng::chance_of`], which returns
/// exactly what [`KeyedRng::chance`] returns.
#[derive(Clone, Copy, Debug)]
pub struct Probability(u64);

impl Probability {
    /// The probability of `per_million` millionths; above a million it is 1.
    #[must_use]
    pub fn new(per_million: u32) -> Self {
        // `chance` returns true for a word w if w · 10⁶ / 2⁶⁴ < p, which means that w is below
        // p · 2⁶⁴ / 10⁶, rounded up. To stay within 64 bits, 2⁶⁴ is written as WHOLE · 10⁶ + REST.
        // The largest value stands for probability 1; no smaller probability comes near it.
        const WHOLE: u64 = u64::MAX / MILLION;
        const REST: u64 = u64::MAX % MILLION + 1;
        let share = u64::from(per_million);
        match share {
            MILLION.. => Self(u64::MAX),
            _ => Self(share * WHOLE + (share * REST).div_ceil(MILLION)),
        }
    }
}

impl TryRng for KeyedRng {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok((self.word() >> 32) as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.word())
    }

    fn try_fill_bytes(&mut self, target: &mut [u8]) -> Result<(), Infallible> {
        for chunk in target.chunks_mut(8) {
            let word = self.word().to_le_bytes();
            chunk.copy_from_slice(&word[..chunk.len()]);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::Rng;

    #[test]
    fn the_random_values_never_change() {
        let mut rng = KeyedRng::new(42, RngPurpose::Latency, &[0, 1, 1_000, 0]);
        assert_eq!([rng.word(), rng.word()], PINNED);
        let mut rng = KeyedRng::new(42, RngPurpose::Loss, &[0, 1, 1_000, 0]);
        assert_ne!(rng.word(), PINNED[0]);
    }

    const PINNED: [u64; 2] = [12_460_737_534_845_292_997, 9_069_756_208_002_178_649];

    #[test]
    fn a_key_built_in_parts_and_skipped_words_give_the_same_values() {
        let key = RngKeyPrefix::new(42, RngPurpose::Latency).with(0).with(1);
        let mut rng = key.with(1_000).with(0).rng();
        assert_eq!(rng.skip(1).word(), PINNED[1]);
        assert_eq!(rng.word(), PINNED[0]);
    }

    #[test]
    fn version_2_draws_consecutive_words_of_one_key() {
        let key = RngKeyPrefix::new(42, RngPurpose::Choose).with(0).with(1_000);
        let drawn = |rng_version| [0, 1].map(|ordinal| key.nth(ordinal, rng_version).word());
        assert_eq!(drawn(RngVersion::V1), [0, 1].map(|ordinal| key.with(ordinal).rng().word()));
        let mut rng = key.rng();
        assert_eq!(drawn(RngVersion::V2), [rng.word(), rng.word()]);
        assert_eq!(
            [0, 1, 2, 3].map(RngVersion::from_number),
            [None, Some(RngVersion::V1), Some(RngVersion::V2), None]
        );
    }

    #[test]
    fn a_prepared_probability_gives_the_same_results() {
        let mut rng = KeyedRng::new(5, RngPurpose::Loss, &[]);
        for per_million in [0, 1, 2, 3, 50_000, 333_333, 999_999, 1_000_000, 1_000_001, u32::MAX] {
            let chance = Probability::new(per_million);
            let edge =
                [chance.0, chance.0.wrapping_sub(1), chance.0.saturating_add(1), 0, u64::MAX];
            for word in edge.into_iter().chain((0..1_000).map(|_| rng.word())) {
                let wanted = mul_high(word, MILLION) < u64::from(per_million);
                let hit = word < chance.0 || chance.0 == u64::MAX;
                assert_eq!(hit, wanted, "{word} in {per_million}");
            }
        }
    }

    #[test]
    fn the_multiplication_for_webassembly_is_exact() {
        let mut rng = KeyedRng::new(3, RngPurpose::Choose, &[]);
        let max = u64::from(u32::MAX);
        for n in [0, 1, 2, 1_000_000, max - 1, max, max + 1, u64::MAX] {
            for word in [0, 1, u64::MAX, max, max << 32, rng.word(), rng.word()] {
                let wide = u128::from(word) * u128::from(n);
                assert_eq!(u128::from(mul_high(word, n)), wide >> 64, "{word} times {n}");
                if n <= max {
                    assert_eq!(mul_high_u32(word, n), mul_high(word, n), "{word} times {n}");
                }
            }
        }
    }

    #[test]
    fn the_trait_of_rand_returns_the_same_words() {
        let mut rng = KeyedRng::new(7, RngPurpose::Choose, &[3]);
        let mut same = rng.clone();
        assert_eq!(Rng::next_u64(&mut rng), same.word());
        let mut bytes = [0; 11];
        rng.fill_bytes(&mut bytes);
        assert_eq!(bytes[..8], same.word().to_le_bytes());
    }

    #[test]
    fn a_range_includes_both_ends() {
        let range = SpanRange::new(Span(10), Span(13));
        let mut seen = [false; 4];
        for i in 0..200 {
            let span = KeyedRng::new(1, RngPurpose::Span, &[i]).span(range);
            seen[usize::try_from(span.0 - 10).expect("within the range")] = true;
        }
        assert_eq!(seen, [true; 4]);
        let widest = SpanRange::new(Span(0), Span(u64::MAX));
        assert!(KeyedRng::new(1, RngPurpose::Span, &[]).span(widest).0 > 0);
        assert_eq!(KeyedRng::new(1, RngPurpose::Span, &[]).below(0), 0);
    }
}
