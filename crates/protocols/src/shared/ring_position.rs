//! The circle of keys in consistent hashing: every key and every node has a position on it, and a
//! key belongs to the first node at or after its position.
//!
//! The positions come from a hash function, so they are spread over the whole circle. The paper
//! calls them identifiers and uses 160 bits; 16 are enough here.

use core::fmt;
use faultline_kernel::{ShortText, Value};

/// How many bits a position has.
pub(crate) const BITS: u8 = 16;

/// A position on the circle. After the highest one comes 0 again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Position(pub u16);

impl Position {
    /// The position of a text.
    pub(crate) fn of_text(text: &str) -> Self {
        let mut hash: u32 = 0x811c_9dc5;
        for byte in text.bytes() {
            hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        }
        let [high, low] = [hash >> 16, hash & 0xffff];
        Self(mix(u16::try_from(high ^ low).unwrap_or_default()))
    }

    /// The position of the node with this number. No two are equal.
    pub(crate) fn of_number(number: u16) -> Self {
        Self(mix(number))
    }

    /// The position half of the circle further for the highest bit, a quarter for the next one, and
    /// so on.
    pub(crate) fn plus_power(self, bit: u8) -> Self {
        Self(self.0.wrapping_add(1 << bit))
    }

    /// How far it is from here clockwise to another position.
    pub(crate) fn distance_to(self, other: Self) -> u16 {
        other.0.wrapping_sub(self.0)
    }

    /// Whether it is after `start` and not after `end`, clockwise. If both are the same, that is
    /// the whole circle.
    pub(crate) fn is_in(self, start: Self, end: Self) -> bool {
        let steps = |position| start.distance_to(position).wrapping_sub(1);
        steps(self) <= steps(end)
    }

    /// Whether it is after `start` and before `end`, clockwise.
    pub(crate) fn is_between(self, start: Self, end: Self) -> bool {
        self != end && self.is_in(start, end)
    }
}

/// A hash function that gives different numbers for different numbers.
fn mix(number: u16) -> u16 {
    let mut hash = number.wrapping_add(0x9e37);
    hash ^= hash >> 7;
    hash = hash.wrapping_mul(0x2993);
    hash ^= hash >> 5;
    hash = hash.wrapping_mul(0xe877);
    hash ^= hash >> 9;
    hash = hash.wrapping_mul(0x0235);
    hash ^ (hash >> 10)
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl From<Position> for Value {
    fn from(position: Position) -> Self {
        Self::Label(ShortText::format(format_args!("{position}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_circle_has_no_end() {
        let [low, middle, high] = [10, 500, 65_000].map(Position);
        assert!(middle.is_in(low, high) && !low.is_in(middle, high));
        assert!(low.is_in(high, middle) && !middle.is_in(high, low));
        assert!(high.is_in(low, high) && !high.is_between(low, high) && !low.is_in(low, high));
        assert!(middle.is_in(low, low) && low.is_in(low, low) && !low.is_between(low, low));
        assert_eq!(high.distance_to(low), 546);
    }

    #[test]
    fn every_node_has_a_position_of_its_own() {
        let mut taken = alloc::vec![false; 1 << BITS];
        for number in 0..=u16::MAX {
            let Position(position) = Position::of_number(number);
            assert!(!core::mem::replace(&mut taken[usize::from(position)], true));
        }
    }
}
