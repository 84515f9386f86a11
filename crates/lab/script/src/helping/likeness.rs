//! How alike two words are.

use crate::base::wording::is_misspelling;

/// The likeness of a word to itself.
pub(super) const SAME: i32 = 10;
const SAME_STEM: i32 = 8;
const MISSPELT: i32 = 6;

/// General words that authors write, each after the one that scripts have for it.
const SYNONYMS: [(&str, &str); 17] = [
    ("lost", "drop dropped drops lose loses fails missing"),
    ("late", "delay delayed delays held hold slow postponed"),
    ("duplicated", "twice repeated copied"),
    ("crash", "kill kills killed stop stops die dies down fail"),
    ("restart", "reboot reboots recover revive back returns up"),
    ("partition", "split separate"),
    ("cut", "disconnect disconnects block break"),
    ("heal", "reconnect connect repair restore"),
    ("deliver", "release arrive arrives receive receives"),
    ("expect", "assert check verify ensure"),
    ("wait", "sleep advance tick"),
    ("point", "highlight emphasise emphasize"),
    ("write", "put puts store stores"),
    ("chosen", "decided agreed"),
    ("times", "timeout timer expires"),
    ("behind", "late back slower"),
    ("ahead", "early forward faster"),
];

/// From 0, if a word of the author has nothing to do with a known one, to [`SAME`].
pub(super) fn likeness(written: &str, known: &str) -> i32 {
    let (written, known) = (written.to_lowercase(), known.to_lowercase());
    let is_synonym = |(word, others): &(&str, &str)| {
        *word == known && others.split(' ').any(|other| other == written)
    };
    if written == known {
        SAME
    } else if stem(&written) == stem(&known) {
        SAME_STEM
    } else if is_misspelling(&written, &known) || SYNONYMS.iter().any(is_synonym) {
        MISSPELT
    } else {
        0
    }
}

/// A word without the ending of a verb or a plural.
fn stem(word: &str) -> &str {
    match word {
        "has" | "had" => return "have",
        "is" | "are" | "was" => return "be",
        _ => {}
    }
    let endings = ["ing", "ed", "es", "s", "e"];
    let short = endings.iter().find_map(|it| word.strip_suffix(it).filter(|stem| stem.len() > 2));
    short.unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endings_slips_and_synonyms_are_alike_and_short_words_are_not() {
        for (written, known) in
            [("writes", "write"), ("crahs", "crash"), ("duplicatd", "duplicated"), ("drop", "lost")]
        {
            assert!((1..SAME).contains(&likeness(written, known)), "{written}");
        }
        for (written, known) in [("at", "to"), ("cat", "cut"), ("vote", "write")] {
            assert_eq!(likeness(written, known), 0, "{written}");
        }
    }
}
