//! The small parts of the sentences in which a script is criticised.

use faultline_kernel::Time;

/// How many characters of a script an error repeats, and how many items it lists.
const QUOTED_CHARS_MAX: usize = 60;
const ITEMS_MAX: usize = 12;

/// A text of the author in quotation marks.
pub(crate) fn quoted(text: &str) -> String {
    let start: String = text.chars().take(QUOTED_CHARS_MAX).collect();
    ["“", &start, if start.len() < text.len() { "…”" } else { "”" }].concat()
}

/// Says that a text of the author is not this kind of thing, or that the line ends without one.
pub(crate) fn is_no(text: &str, kind: &str) -> String {
    match text {
        "" => format!("a {kind} is missing"),
        _ => format!("{} is no {kind}", quoted(text)),
    }
}

/// A time as `at` takes it, exactly: `250ms` or `250.12ms`.
#[must_use]
pub fn time_text(Time(us): Time) -> String {
    let millis = format!("{}.{:03}", us / 1_000, us % 1_000);
    [millis.trim_end_matches('0').trim_end_matches('.'), "ms"].concat()
}

/// `A`, `A and B`, or `A, B and C`.
pub(crate) fn list(items: &[impl AsRef<str>]) -> String {
    let items: Vec<&str> = items.iter().map(AsRef::as_ref).collect();
    match &items[..] {
        [] => String::new(),
        [only] => (*only).to_owned(),
        all if all.len() > ITEMS_MAX => {
            format!("{} and {} more", all[..ITEMS_MAX - 1].join(", "), all.len() - ITEMS_MAX + 1)
        }
        [first @ .., last] => [&first.join(", "), " and ", last].concat(),
    }
}

/// A list with the verb in the number that suits it.
pub(crate) fn list_with(items: &[impl AsRef<str>], singular: &str, plural: &str) -> String {
    [list(items).as_str(), " ", if items.len() == 1 { singular } else { plural }].concat()
}

/// Whether two names differ only in capitals and in what separates their words.
pub(crate) fn is_same_name(one: &str, other: &str) -> bool {
    fn letters(name: &str) -> impl Iterator<Item = u8> {
        name.bytes().filter(|byte| !b"-_ ".contains(byte)).map(|byte| byte.to_ascii_lowercase())
    }
    letters(one).eq(letters(other))
}

/// The same, where the first name may also be the plural of the second.
pub(crate) fn is_name_or_plural(written: &str, name: &str) -> bool {
    let singular = written.strip_suffix(['s', 'S']);
    let stems = written.strip_suffix("ies").zip(name.strip_suffix('y'));
    is_same_name(written, name)
        || singular.is_some_and(|singular| is_same_name(singular, name))
        || stems.is_some_and(|(one, other)| is_same_name(one, other))
}

/// Whether words of a script are a name that a picture shows, or its plural. Punctuation and "and"
/// do not count, since a script's line has lost them.
pub(crate) fn is_shown_as(written: &str, name: &str) -> bool {
    let plain = |text: &str| text.replace(" and ", " ").replace(['(', ')', ',', '?'], "");
    is_name_or_plural(&plain(written), &plain(name))
}

/// Whether the words differ by one slip: a letter more, less or changed, or two that are swapped.
/// Long words may differ by two.
pub(crate) fn is_misspelling(written: &str, known: &str) -> bool {
    let (one, other) = (Vec::from_iter(written.chars()), Vec::from_iter(known.chars()));
    let slips = match one.len().max(other.len()) {
        0..=3 => 0,
        4..=7 => 1,
        _ => 2,
    };
    is_within(&one, &other, slips)
}

fn is_within(one: &[char], other: &[char], slips: usize) -> bool {
    let common = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let (one, other) = (&one[common..], &other[common..]);
    if one.is_empty() || other.is_empty() {
        return one.len() + other.len() <= slips;
    }
    let is_swap = matches!((one, other), ([a, b, ..], [c, d, ..]) if a == d && b == c);
    let skips = [(1, 1), (1, 0), (0, 1)].into_iter().chain(is_swap.then_some((2, 2)));
    slips > 0 && { skips }.any(|(a, b)| is_within(&one[a..], &other[b..], slips - 1))
}
