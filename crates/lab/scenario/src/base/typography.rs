//! Characters that word processors put in the place of those that were typed, names as users spell
//! them, and long numbers.

/// The name that was meant: `Multi-Paxos` is `multipaxos`, and `cut_link` is `cut-link`. `None` if
/// there is no such name, or more than one.
pub fn find_name<'a>(written: &str, known: &[&'a str]) -> Option<&'a str> {
    let exact = known.iter().find(|name| **name == written);
    let mut alike = known.iter().filter(|name| is_same_name(name, written));
    exact.or_else(|| alike.next().filter(|_| alike.next().is_none())).copied()
}

/// Whether two names differ only in capitals and in what separates their words.
pub fn is_same_name(one: &str, other: &str) -> bool {
    letters(one).eq(letters(other))
}

fn letters(name: &str) -> impl Iterator<Item = char> {
    // Quoted-printable leaves `=` where it has broken a line.
    let separates = |it: char| is_dash(it) || it.is_whitespace() || matches!(it, '_' | '=');
    name.chars().filter(move |it| !separates(*it)).map(|it| it.to_ascii_lowercase())
}

/// Hyphens, dashes and the minus sign.
pub fn is_dash(letter: char) -> bool {
    matches!(letter, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

/// The soft hyphen, characters without width, and marks of the direction of writing.
pub fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}'
            | '\u{feff}'
    )
}

/// The separator between groups of digits: a narrow space at which no line breaks.
const DIGIT_GAP: char = '\u{202f}';

/// A number with its digits in groups of three: `1 000 000`.
#[must_use]
pub fn group_digits(number: u64) -> String {
    let plain = number.to_string();
    let mut text = String::new();
    for (index, digit) in plain.chars().enumerate() {
        if index > 0 && (plain.len() - index).is_multiple_of(3) {
            text.push(DIGIT_GAP);
        }
        text.push(digit);
    }
    text
}
