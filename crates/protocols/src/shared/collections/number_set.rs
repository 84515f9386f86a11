//! A set of numbers that takes little memory if most of them follow one another, as those of
//! requests do.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// A set of numbers. In a scenario it is a list.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Vec<u32>", into = "Vec<u32>")]
pub struct NumberSet {
    /// The first and the last number of each range. No two ranges touch.
    ranges: BTreeMap<u32, u32>,
}

impl NumberSet {
    pub(crate) fn contains(&self, number: u32) -> bool {
        self.ranges.range(..=number).next_back().is_some_and(|(_, last)| number <= *last)
    }

    /// Adds a number, and returns whether it is new.
    pub(crate) fn insert(&mut self, number: u32) -> bool {
        let first = match self.ranges.range(..=number).next_back() {
            Some((_, last)) if number <= *last => return false,
            Some((first, last)) if last + 1 == number => *first,
            _ => number,
        };
        let following = number.checked_add(1).and_then(|next| self.ranges.remove(&next));
        self.ranges.insert(first, following.unwrap_or(number));
        true
    }
}

impl Extend<u32> for NumberSet {
    fn extend<I: IntoIterator<Item = u32>>(&mut self, numbers: I) {
        for number in numbers {
            self.insert(number);
        }
    }
}

impl From<Vec<u32>> for NumberSet {
    fn from(numbers: Vec<u32>) -> Self {
        let mut set = Self::default();
        set.extend(numbers);
        set
    }
}

impl From<NumberSet> for Vec<u32> {
    fn from(set: NumberSet) -> Self {
        set.ranges.into_iter().flat_map(|(first, last)| first..=last).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeSet;
    use faultline_kernel::{KeyedRng, RngPurpose};

    #[test]
    fn it_behaves_like_a_set_and_joins_its_ranges() {
        let (mut set, mut model) = (NumberSet::default(), BTreeSet::new());
        let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
        for _ in 0..1_000 {
            let number = u32::MAX - rng.below(40) as u32;
            assert_eq!(set.contains(number), model.contains(&number));
            assert_eq!(set.insert(number), model.insert(number));
            assert!(Vec::from(set.clone()).iter().eq(&model));
        }
        assert_eq!(set.ranges.len(), 1);
    }
}
