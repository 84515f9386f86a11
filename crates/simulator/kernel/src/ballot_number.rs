//! The numbers of ballots as lecture notes write them.

use crate::{ShortText, Value};

/// A whole number such as `5`, or a round and the id of a proposer, such as `3.1`.
///
/// Each has a place in one order, which a protocol uses as its ballot. There all numbers with a
/// point come after all whole ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct BallotNumber(u64);

/// The place of `0.0`, which no run reaches by counting.
const DOTTED: u64 = 1 << 48;
/// How many ids a round has.
const IDS: u64 = 100;
const ROUND_MAX: u32 = 1_000_000;

impl BallotNumber {
    /// What [`Self::parse`] reads, for an error.
    pub const FORMS: &str =
        "a ballot is a number from 1 to 1000000, or two numbers such as 3.1, the second below 100";

    /// Reads `5` or `3.1`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        // Only one spelling of each number, so that it is drawn as it was written.
        let number = |digits: &str, max: u32| {
            let is_plain = digits == "0" || !digits.starts_with(['0', '+']);
            digits.parse::<u32>().ok().filter(|number| is_plain && *number <= max).map(u64::from)
        };
        match text.split_once('.') {
            Some((round, id)) => Some(Self::dotted(number(round, ROUND_MAX)?, number(id, 99)?)),
            None => number(text, ROUND_MAX).filter(|whole| *whole > 0).map(Self),
        }
    }

    /// The number `round.id`.
    #[must_use]
    pub const fn dotted(round: u64, id: u64) -> Self {
        Self(DOTTED + round * IDS + id)
    }

    /// The number with this place in the order.
    #[must_use]
    pub const fn from_order(place: u64) -> Self {
        Self(place)
    }

    /// Its place in the order. That of a whole number is the number itself.
    #[must_use]
    pub const fn order(self) -> u64 {
        self.0
    }

    /// Whether it is written with a point.
    #[must_use]
    pub const fn is_dotted(self) -> bool {
        self.0 >= DOTTED
    }

    /// The number before the point, or the whole number.
    #[must_use]
    pub const fn round(self) -> u64 {
        if self.is_dotted() { (self.0 - DOTTED) / IDS } else { self.0 }
    }
}

impl From<BallotNumber> for Value {
    fn from(number: BallotNumber) -> Self {
        if !number.is_dotted() {
            return Self::Number(number.0);
        }
        let (round, id) = (number.round(), (number.0 - DOTTED) % IDS);
        Self::Label(ShortText::format(format_args!("{round}.{id}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_shown_as_it_was_written_and_rounds_decide_the_order() {
        let numbers = ["5", "0.1", "3.1", "3.5", "3.10", "4.1", "10.0"];
        let read = numbers.map(|text| BallotNumber::parse(text).expect("it is a ballot"));
        assert!(read.is_sorted());
        assert_eq!(Value::from(read[0]), Value::Number(5));
        for (text, number) in numbers.iter().zip(read).skip(1) {
            assert_eq!(Value::from(number), Value::Label(ShortText::new(text)));
        }
        for wrong in ["0", "", "3.", "3.01", "3.100", "+3", "1000001", "3.1.2", "x"] {
            assert_eq!(BallotNumber::parse(wrong), None, "{wrong}");
        }
    }
}
