//! Numbers, times, shares and ranges as people write them. Scripts, scenario files, the options of
//! the terminal and the fields of the page all read them here.
//!
//! The decimal mark is a point or a comma, and digits may be grouped in threes. A single point is
//! always a decimal mark, because Faultline writes it. A single comma before three digits could be
//! either, so `1,500ms` is refused.

use super::prose::plain_letter;
use crate::base::wording::quoted;
use faultline_kernel::Span;
use std::ops::Range;

/// The units of time in microseconds, each with its names. The first one is written.
const UNITS: [(u64, &str); 5] = [
    (3_600_000_000, "h hour hours"),
    (60_000_000, "min mins minute minutes"),
    (1_000_000, "s sec secs second seconds"),
    (1_000, "ms msec msecs millis millisecond milliseconds"),
    (1, "us µs μs usec usecs microsecond microseconds"),
];
const PERCENT: [&str; 3] = ["%", "percent", "per cent"];
const PPM_PER_PERCENT: u64 = 10_000;
/// What can stand between the ends of a range. One that begins like another comes before it.
const RANGE_MARKS: [&str; 9] = ["...", "..=", "..", "…", "--", "-", "~", " to ", " through "];

/// The text in small letters, without typography and underscores.
fn plain(text: &str) -> String {
    let letter = |it: char| if it.is_whitespace() { ' ' } else { plain_letter(it) };
    String::from_iter(text.trim().chars().map(letter).filter(|it| *it != '_')).to_ascii_lowercase()
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// The number at the start of a plain text, and what follows it.
fn split_unit(text: &str) -> (&str, &str) {
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || " .,'".contains(it));
    (text[..text.len() - unit.len()].trim_end(), unit)
}

fn microseconds_in(unit: &str) -> Option<u64> {
    UNITS.iter().find(|(_, names)| names.split(' ').any(|name| name == unit)).map(|it| it.0)
}

/// The digits of `1500`, `1,500` or `1 500`.
fn ungrouped(text: &str) -> Option<String> {
    let Some(mark) = text.chars().find(|letter| !letter.is_ascii_digit()) else {
        return Some(text.to_owned());
    };
    let (first, rest) = text.split_once(mark).filter(|_| " .,'".contains(mark))?;
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && rest.split(mark).all(|group| group.len() == 3 && is_digits(group));
    is_grouped.then(|| text.split(mark).collect())
}

/// Whether the only mark of a number is this one, and could also separate thousands.
fn may_separate_thousands(number: &str, mark: char) -> bool {
    number.matches(mark).count() == 1 && ungrouped(number).is_some()
}

/// A plain number times `scale`, if that is a whole number.
fn scaled(number: &str, scale: u64) -> Option<u64> {
    if may_separate_thousands(number, ',') || !number.contains(|it: char| it.is_ascii_digit()) {
        return None;
    }
    let mark = number.chars().rfind(|letter| matches!(letter, '.' | ','));
    let mark = mark.filter(|mark| number.matches(*mark).count() == 1);
    let (whole, part) = mark.and_then(|mark| number.split_once(mark)).unwrap_or((number, ""));
    let part = is_digits(part).then(|| part.trim_end_matches('0'))?;
    let digits: u128 = ["0", &ungrouped(whole.trim_end())?, part].concat().parse().ok()?;
    let product = digits.checked_mul(scale.into())?;
    let divisor = 10_u128.checked_pow(part.len().try_into().ok()?)?;
    product.is_multiple_of(divisor).then(|| (product / divisor).try_into().ok())?
}

/// Reads a whole number such as `1500`, `1,500`, `1 500` or `1_500`.
#[must_use]
pub fn whole(text: &str) -> Option<u64> {
    let text = plain(text);
    ungrouped(&text).filter(|_| !may_separate_thousands(&text, '.'))?.parse().ok()
}

/// Reads a time such as `1.5s`, `1,5 s` or `250 milliseconds`, in whole microseconds.
#[must_use]
pub fn span(text: &str) -> Option<Span> {
    let text = plain(text);
    let (number, unit) = split_unit(&text);
    scaled(number, microseconds_in(unit)?).map(Span)
}

/// Reads a percentage such as `2.5%` or `2,5 %`, in whole millionths.
#[must_use]
pub fn share(text: &str) -> Option<u32> {
    let text = plain(text);
    let (number, unit) = split_unit(text.trim_start_matches('+'));
    scaled(number, PPM_PER_PERCENT).filter(|_| PERCENT.contains(&unit))?.try_into().ok()
}

/// Whether a text has the form of a time, even if its number cannot be read.
pub(crate) fn is_time(text: &str) -> bool {
    let text = plain(text);
    let (number, unit) = split_unit(&text);
    !number.is_empty() && microseconds_in(unit).is_some()
}

/// Whether a word is a unit of time, or stands for per cent.
pub(crate) fn is_unit(word: &str) -> bool {
    microseconds_in(word).is_some() || PERCENT.contains(&word)
}

/// The ends of a range such as `10–15 ms`, `1..4`, `from 1s to 2s` or `between 1 and 4`. If only
/// the second has a unit, the first gets it too.
#[must_use]
pub fn ends(text: &str) -> Option<[String; 2]> {
    let text = plain(text);
    let (min, max) = match text.strip_prefix("between ") {
        Some(rest) => rest.split_once(" and ")?,
        None => {
            let rest = text.strip_prefix("from ").unwrap_or(&text);
            RANGE_MARKS.iter().find_map(|mark| rest.split_once(mark))?
        }
    };
    let (min, max) = (min.trim(), max.trim());
    let ((first, own_unit), (second, unit)) = (split_unit(min), split_unit(max));
    let unit = if own_unit.is_empty() { unit } else { "" };
    (!first.is_empty() && !second.is_empty()).then(|| [[min, unit].concat(), max.to_owned()])
}

/// Reads a range of times, or a single time as both ends.
#[must_use]
pub fn spans(text: &str) -> Option<[Span; 2]> {
    match ends(text) {
        Some([min, max]) => Some([span(&min)?, span(&max)?]),
        None => span(text).map(|only| [only; 2]),
    }
}

/// A time exactly, in the unit that suits it: `100us`, `2.5ms`, `20s` or `24h`.
#[must_use]
pub fn span_text(Span(us): Span) -> String {
    // Nobody writes 1.5 minutes.
    let suits = |(size, _): &&(u64, &str)| us >= *size && (*size <= 1_000_000 || us % size == 0);
    let (size, names) = UNITS.iter().find(suits).unwrap_or(&(1_000, "ms"));
    decimal_text(us, *size) + names.split(' ').next().unwrap_or(names)
}

/// Millionths as a percentage, exactly.
#[must_use]
pub fn share_text(ppm: u64) -> String {
    decimal_text(ppm, PPM_PER_PERCENT) + "%"
}

fn decimal_text(number: u64, scale: u64) -> String {
    let text = format!("{}.{:02$}", number / scale, number % scale, scale.ilog10() as usize);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A number within a line.
pub(crate) struct Literal<'a> {
    /// Its digits, with the points and commas between them.
    pub(crate) digits: &'a str,
    /// Where these are.
    pub(crate) place: Range<usize>,
    /// Whether it follows a letter, as in `n3`.
    pub(crate) is_in_name: bool,
    /// The word or the `%` after it, in small letters. In a range, that after the second end.
    pub(crate) next: String,
}

/// The numbers of a line, in their order.
pub(crate) fn literals(line: &str) -> Vec<Literal<'_>> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let is_part = |letter: char| is_digit(letter) || ".,".contains(letter);
    let (mut all, mut end) = (Vec::<Literal<'_>>::new(), 0);
    while let Some(start) = line[end..].find(is_digit).map(|offset| end + offset) {
        let run = line[start..].split(|letter| !is_part(letter)).next().unwrap_or_default();
        let digits = run.split("..").next().unwrap_or(run).trim_end_matches(['.', ',']);
        let between = &line[end..start];
        end = start + digits.len();
        let rest = line[end..].trim_start();
        let word = rest.split(|it: char| !it.is_alphabetic() && it != '/').next();
        let next = plain(if rest.starts_with('%') { "%" } else { word.unwrap_or_default() });
        let between_ends = |mark: &&str| mark.trim() == plain(between);
        if let Some(first) = all.last_mut().filter(|it| !it.is_in_name && is_unit(&next))
            && RANGE_MARKS.iter().any(between_ends)
        {
            first.next.clone_from(&next);
        }
        let is_in_name = line[..start].ends_with(char::is_alphabetic);
        all.push(Literal { digits, place: start..end, is_in_name, next });
    }
    all
}

/// The error for the first time or share in a text whose comma has two meanings.
#[must_use]
pub fn ambiguity(text: &str) -> Option<String> {
    let text = plain(text);
    let is_ambiguous =
        |it: &Literal<'_>| is_unit(&it.next) && may_separate_thousands(it.digits, ',');
    let Literal { digits, next, .. } = literals(&text).into_iter().find(is_ambiguous)?;
    let [large, small] = meanings(digits, &next);
    Some(format!("the comma in {} has two meanings; write {large} or {small}", quoted(digits)))
}

/// The warning for `1.000ms`, which some people write for a second.
pub(crate) fn doubtful_point(line: &str) -> Option<String> {
    let is_doubtful = |it: &Literal<'_>| {
        microseconds_in(&it.next) == Some(1_000)
            && it.digits.ends_with('0')
            && may_separate_thousands(it.digits, '.')
    };
    let Literal { digits, next, .. } = literals(line).into_iter().find(is_doubtful)?;
    let [large, small] = meanings(digits, &next);
    Some(format!("the point in {} is a decimal point; write {small} or {large}", quoted(digits)))
}

/// A number with one mark, if that separates thousands, and if it is a decimal mark.
fn meanings(digits: &str, unit: &str) -> [String; 2] {
    let (whole, part) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    let decimal = [whole, ".", part].concat();
    let decimal = decimal.trim_end_matches('0').trim_end_matches('.');
    [&[whole, part].concat(), decimal].map(|number| quoted(&[number, unit].concat()))
}

/// A line without the commas in whole numbers such as `1,500`, if it has any.
pub(crate) fn without_grouping(line: &str) -> Option<String> {
    let mut new = line.to_owned();
    for Literal { digits, place, is_in_name, next } in literals(line).into_iter().rev() {
        if let Some(joined) = ungrouped(digits).filter(|_| digits.contains(','))
            && !is_in_name
            && !is_unit(&next)
        {
            new.replace_range(place, &joined);
        }
    }
    (new != line).then_some(new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_exact_or_refused() {
        let texts = "1.5s|1,5s|1,5 Seconds|１，５s|1500 msec|1 500 ms|1\u{202f}500ms|1'500ms|\
                     1,500.0ms|1.500,0ms|1,500,000us|1.500.000µs|0,025min|.025 minutes|1_500ms";
        for text in texts.split('|') {
            assert_eq!(span(text), Some(Span(1_500_000)), "{text}");
        }
        assert_eq!(span("1.500ms"), Some(Span(1_500)));
        assert_eq!(span("1234,567ms"), Some(Span(1_234_567)));
        let wrong = "|s|.s|5|5m|1,500ms|1 5s|1, 5s|1,5,0s|1.5.0s|-1s|1e3s|0.5us|1-2s|15 00ms";
        for text in wrong.split('|').chain([&*("9".repeat(50) + "s")]) {
            assert_eq!(span(text), None, "{text}");
        }
    }

    #[test]
    fn whole_numbers_and_shares_are_exact_or_refused() {
        for text in ["1500", "1,500", "1 500", "1_500", "1’500"] {
            assert_eq!(whole(text), Some(1_500), "{text}");
        }
        for text in ["", "1.500", "1,5", "0,500", "1,50,0", "5ms", "-1"] {
            assert_eq!(whole(text), None, "{text}");
        }
        for text in ["2.5%", "2,5 %", "2,5 percent", "２．５％"] {
            assert_eq!(share(text), Some(25_000), "{text}");
        }
        for text in ["%", "2.5", "2,500%", "0.00001%", "-1%", "2 5%"] {
            assert_eq!(share(text), None, "{text}");
        }
    }

    #[test]
    fn the_first_end_of_a_range_gets_the_unit_of_the_second() {
        let texts = "1,5–2 s|1.5-2s|1.5s - 2000ms|1.5..2s|1.5…2s|1500 to 2000 ms|from 1,5s to 2s|\
                     between 1.5 and 2 seconds|1.5～2s";
        for text in texts.split('|') {
            assert_eq!(spans(text), Some([Span(1_500_000), Span(2_000_000)]), "{text}");
        }
        for text in ["1-2", "1s-2", "-2s", "1s-", "1-2-3s", "1,500-2,500ms"] {
            assert_eq!(spans(text), None, "{text}");
        }
    }

    #[test]
    fn a_written_time_is_read_back() {
        let cases = [(0, "0ms"), (100, "100us"), (2_500, "2.5ms"), (90_000_000, "90s")];
        for (us, text) in cases.into_iter().chain([(86_400_000_000, "24h")]) {
            assert_eq!((&*span_text(Span(us)), span(text)), (text, Some(Span(us))));
        }
    }
}
