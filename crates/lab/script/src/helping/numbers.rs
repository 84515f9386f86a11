//! Checks that a suggested line has the numbers of its author.

use crate::reading::amounts::{self, Literal};
use crate::reading::words::{self, Word, Words};

/// Whether a suggestion keeps every number of a line, with its sign and its unit. It may add a unit
/// that is missing, and examples of numbers only if the author has written none.
pub(super) fn are_kept(line: &str, suggestion: &str) -> bool {
    let (line, suggestion) = (in_digits(line), in_digits(suggestion));
    let [(names, numbers), (new_names, new_numbers)] = [&line, &suggestion]
        .map(|text| amounts::literals(text).into_iter().partition::<Vec<_>, _>(|it| it.is_in_name));
    let has_word = |word: &str| {
        suggestion.split(|it: char| !it.is_alphabetic() && it != '/').any(|it| it == word)
    };
    let is_same = |(old, new): (&Literal<'_>, &Literal<'_>)| {
        // An unknown word after a number may be its unit, as in `5 Mbit/s` or `5k`.
        let keeps_unit = match (has_unit(&line, old), has_unit(&suggestion, new)) {
            (true, _) => old.next == new.next,
            (false, true) => old.next.is_empty() || has_word(&old.next),
            (false, false) => true,
        };
        old.digits == new.digits && sign(&line, old) == sign(&suggestion, new) && keeps_unit
    };
    let keeps_numbers =
        numbers.len() == new_numbers.len() && numbers.iter().zip(&new_numbers).all(is_same);
    (numbers.is_empty() || keeps_numbers)
        && names.iter().all(|old| new_names.iter().any(|new| new.digits == old.digits))
}

/// A line without its comment, in small letters, and with `2` for "two".
fn in_digits(line: &str) -> String {
    let mut words = words::split(line).unwrap_or_default();
    let spelled = |part: &str| {
        let number = Word::plain(part.to_owned()).number().filter(|_| part.parse::<u64>().is_err());
        number.map_or(part.to_ascii_lowercase(), |number| number.to_string())
    };
    for word in &mut words {
        word.text = Vec::from_iter(word.text.split('=').map(spelled)).join("=");
    }
    Words(&words).written()
}

fn has_unit(line: &str, number: &Literal<'_>) -> bool {
    amounts::is_unit(&number.next)
        || number.next.contains('/')
        || line[number.place.end..].starts_with(char::is_alphabetic)
}

/// The minus of `-5`, or the point of `.5`.
fn sign(line: &str, number: &Literal<'_>) -> Option<char> {
    line[..number.place.start].chars().next_back().filter(|letter| matches!(letter, '-' | '.'))
}
