//! The text, and the two functions of the user: in the paper, `map` and `reduce` (§2.1).

use super::config::Config;
use alloc::collections::BTreeMap;

/// How often each word was counted.
pub type Counts = BTreeMap<&'static str, u32>;

/// The text, piece by piece. If there are more map tasks than pieces, it begins again.
const PIECES: [&str; 8] = [
    "how much wood would",
    "a woodchuck chuck",
    "if a woodchuck could chuck wood",
    "he would chuck he would",
    "as much as he could",
    "and chuck as much wood",
    "as a woodchuck would",
    "if a woodchuck could chuck wood",
];

/// The words of a piece.
pub(super) fn words(piece: u32) -> impl Iterator<Item = &'static str> {
    PIECES[piece as usize % PIECES.len()].split(' ')
}

/// The function `map`: counts the words of a piece.
pub(super) fn map(piece: u32) -> Counts {
    let mut counts = Counts::new();
    words(piece).for_each(|word| *counts.entry(word).or_default() += 1);
    counts
}

/// The function `reduce`: adds up what was counted in several places.
pub(super) fn reduce<'a>(parts: impl IntoIterator<Item = &'a Counts>) -> Counts {
    let mut sums = Counts::new();
    for (word, count) in parts.into_iter().flatten() {
        *sums.entry(word).or_default() += count;
    }
    sums
}

/// What one machine counts that reads the whole text.
pub(super) fn count_alone(config: &Config) -> Counts {
    let pieces = alloc::vec::Vec::from_iter((0..config.map_tasks).map(map));
    reduce(&pieces)
}

/// The reduce task to which a word belongs, by its first letter. Every worker has the same rule, so
/// one reduce task gets all counts of a word (§4.1).
pub(super) fn partition(word: &str, piece: u32, config: &Config) -> u32 {
    const LETTERS: u32 = 26;
    let letter = u32::from(word.as_bytes()[0] - b'a');
    let by_letter = letter * config.reduce_tasks / LETTERS;
    match config.sabotage.scatter_words {
        true => (by_letter + piece) % config.reduce_tasks,
        false => by_letter,
    }
}
