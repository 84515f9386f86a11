//! Reads an answer as people type it.
//!
//! Brackets, separators and capitals do not matter. Whatever could mean two things is refused with
//! a reason instead of being guessed, since an answer that cannot be read costs no attempt.

use super::answer::{ANSWER_CHARS_MAX, Item, Part, Requirement, Shape, canonical};
use super::texts::{list, text};
use faultline_core::export_text::{plain_line, shortened};
use faultline_core::internal::{is_dash, is_invisible};
use std::fmt;

/// How many characters of an answer a reason quotes.
const QUOTED_CHARS_MAX: usize = 24;
/// What separates numbers and names, apart from spaces.
const SEPARATORS: &str = ",;:|&()[]{}<>⟨⟩〈〉《》【】「」«»\"'`“”„‘’、،·→⇒⟶➔➜≺";

/// Why a typed answer cannot be read. It is displayed as a sentence for the student.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unreadable(String);

impl fmt::Display for Unreadable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl Part {
    /// The canonical form of a submitted answer, if it meets the part's requirement.
    pub(super) fn read(&self, typed: &str) -> Result<String, Unreadable> {
        let answer = self.shape.read(typed)?;
        self.slip_in(&answer).map(Unreadable).map_or(Ok(answer), Err)
    }

    fn slip_in(&self, answer: &str) -> Option<String> {
        let values: Vec<&str> = answer.split(',').collect();
        match self.requirement.as_ref()? {
            Requirement::AllItems => {
                let missing = self.shape.items().iter().filter(|it| !values.contains(&&*it.id));
                let labels: Vec<&String> = missing.map(|item| &item.label).collect();
                (!labels.is_empty()).then(|| text!("problem-left-out", items = list(labels)))
            }
            Requirement::StartsWith(id) => (values[0] != id.as_str())
                .then(|| text!("problem-wrong-start", item = self.shape.show(id))),
            Requirement::SingleDigits => {
                let word = values.iter().find(|it| it.trim_start_matches('-').len() > 1)?;
                Some(text!("problem-run-together", word = quoted(word)))
            }
        }
    }
}

impl Shape {
    /// The canonical form of a typed answer.
    ///
    /// # Errors
    /// Why it is not an answer of this shape. The reason does not depend on the right answer.
    pub fn read(&self, typed: &str) -> Result<String, Unreadable> {
        self.read_text(typed).map_err(Unreadable)
    }

    fn read_text(&self, typed: &str) -> Result<String, String> {
        if typed.chars().nth(ANSWER_CHARS_MAX).is_some() {
            return Err(text!("problem-too-long", max = ANSWER_CHARS_MAX));
        }
        let typed = normalised(typed);
        if let Some(item) = only(self.items(), |item| normalised(&item.label) == typed) {
            return Ok(item.id.clone());
        }
        if matches!(self, Self::Numbers | Self::Set(_) | Self::Order(_)) && means_none(&typed) {
            return Ok(String::new());
        }
        // At the start it opens a vector whose first number is negative.
        if typed.rfind("<-").is_some_and(|index| index > 0) {
            return Err(text!("problem-backward-arrow"));
        }
        let values = match self {
            Self::Number | Self::Vector(_) | Self::Numbers => numbers(&typed)?,
            // In a set `2-4` might be a range, so a dash separates only in an order.
            Self::Order(items) => match run_of_letters(&typed, items) {
                Some(ids) => ids,
                None => named(&typed.replace('-', " "), items)?,
            },
            Self::Set(items) | Self::Choice(items) => named(&typed, items)?,
        };
        let found = values.len();
        let repeated = (1..found).find(|index| values[..*index].contains(&values[*index]));
        match (self, repeated) {
            _ if found == 0 => Err(text!("problem-empty", shape = self.id())),
            (Self::Number, _) if found > 1 => Err(text!("problem-one-number")),
            (Self::Choice(_), _) if found > 1 => Err(text!("problem-one-choice")),
            (Self::Vector(count), _) if found != *count => {
                Err(text!("problem-wrong-count", count = *count, found = found))
            }
            (Self::Order(_), Some(index)) => {
                Err(text!("problem-repeated", item = self.show(&values[index])))
            }
            (Self::Set(items), _) => {
                Ok(canonical(items.iter().map(|item| &item.id).filter(|id| values.contains(id))))
            }
            _ => Ok(canonical(values)),
        }
    }
}

/// A text in lower case, with plain digits and punctuation, and without a final full stop.
fn normalised(text: &str) -> String {
    let plain = |letter: char| {
        let moved = |from: char, to: char| {
            char::from_u32(u32::from(letter) - u32::from(from) + u32::from(to)).unwrap_or(letter)
        };
        match letter {
            '！'..='～' => moved('！', '!'),
            '₀'..='₉' => moved('₀', '0'),
            '\u{660}'..='\u{669}' => moved('\u{660}', '0'),
            '\u{6f0}'..='\u{6f9}' => moved('\u{6f0}', '0'),
            '。' => '.',
            _ if is_dash(letter) => '-',
            _ => letter,
        }
    };
    let text: String = text.chars().filter(|it| !is_invisible(*it)).map(plain).collect();
    let text = text.to_lowercase().replace("-->", "→").replace("->", "→").replace("=>", "→");
    text.trim().trim_end_matches(['.', '!']).replace('←', " <-")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| it.is_whitespace() || SEPARATORS.contains(it)).filter(|it| !it.is_empty())
}

/// Whether a word is in a message that lists words, separated by commas.
fn is_among(word: &str, list: &str) -> bool {
    list.split(',').any(|known| known.trim() == word)
}

fn means_none(typed: &str) -> bool {
    let bare: String = typed.split_whitespace().collect();
    ["{}", "[]", "()", "<>", "⟨⟩", "∅", "ø", "-"].contains(&bare.as_str())
        || is_among(&words(typed).collect::<Vec<_>>().join(" "), &text!("problem-words-for-none"))
}

fn quoted(word: &str) -> String {
    shortened(&plain_line(word), QUOTED_CHARS_MAX)
}

fn numbers(typed: &str) -> Result<Vec<String>, String> {
    // People repeat what was asked for: `V(e) = (2, 1, 0)`.
    let named = typed.split_once('=').filter(|(name, _)| name.starts_with(char::is_alphabetic));
    let typed = named.map_or(typed, |(_, value)| value);
    let joining = text!("problem-joining-words");
    let number = |word: &str| match word.trim_matches('$').parse::<i64>() {
        Ok(number) => Ok(number.to_string()),
        Err(_) => Err(text!("problem-not-a-number", word = quoted(word))),
    };
    words(typed).filter(|word| !is_among(word, &joining)).map(number).collect()
}

/// The ids of items whose labels are single letters, written without separators: `cab`.
fn run_of_letters(typed: &str, items: &[Item]) -> Option<Vec<String>> {
    let id = |letter: char| {
        let item = only(items, |item| normalised(&item.label).chars().eq([letter]))?;
        letter.is_alphabetic().then(|| item.id.clone())
    };
    typed.chars().map(id).collect()
}

/// The ids of the items that a text names, in its order.
fn named(typed: &str, items: &[Item]) -> Result<Vec<String>, String> {
    let all: Vec<&str> = words(typed).collect();
    let longest = items.iter().map(|item| item.label.len().max(item.id.len())).max().unwrap_or(0);
    let (mut rest, mut ids) = (&all[..], Vec::new());
    while let Some(word) = rest.first() {
        // A name may have several words, so the longest match wins.
        let mut counts = (1..=rest.len().min(longest)).rev();
        let found = counts.find_map(|it| Some((it, find(&rest[..it].join(" "), items)?)));
        match found {
            Some((_, item)) => ids.push(item.id.clone()),
            None if is_among(word, &text!("problem-joining-words")) => {}
            None => {
                let known: Vec<&str> = items.iter().map(|item| item.label.as_str()).collect();
                let known = known.join(", ");
                return Err(text!("problem-unknown-item", word = quoted(word), known = known));
            }
        }
        rest = &rest[found.map_or(1, |(count, _)| count)..];
    }
    Ok(ids)
}

/// The item with this label, or else the only one whose label ends in this number or letter: `3`
/// for `Server 3`. An id is no name, since the node `n3` may be shown as `N14` or `Acceptor 2`.
fn find<'a>(name: &str, items: &'a [Item]) -> Option<&'a Item> {
    if name.starts_with('-') || name.ends_with('-') {
        return None;
    }
    let name = pieces(name);
    let label = |item: &Item| pieces(&normalised(&item.label));
    let is_short = matches!(&name[..], [it] if it.len() == 1 || it.parse::<u32>().is_ok());
    let ends_with_it = |item: &Item| is_short && label(item).get(1..) == Some(&name[..]);
    // Textbooks write `N38` for `Node 38`, and `K5` for `Key 5`, in other languages too.
    let is_translated = faultline_core::words::language().is_some();
    let is_abbreviated = |item: &Item| match (&label(item)[..], &name[..]) {
        ([noun, number], [start, typed]) => {
            let is_initial = is_translated && matches!(start.as_str(), "n" | "k");
            (is_initial || noun.starts_with(start.as_str())) && number == typed
        }
        _ => false,
    };
    only(items, |item| label(item) == name)
        .or_else(|| only(items, ends_with_it))
        .or_else(|| only(items, is_abbreviated))
}

/// The runs of letters, the runs of digits and the other signs of a name. So `P 1` is `P1`, but
/// `1 2` is not `12`.
fn pieces(name: &str) -> Vec<String> {
    let belong_together = |one: &char, other: &char| {
        one.is_alphabetic() && other.is_alphabetic() || one.is_numeric() && other.is_numeric()
    };
    let mut pieces = Vec::new();
    for word in words(&name.replace(['-', '_'], " ")) {
        let letters: Vec<char> = word.chars().collect();
        pieces.extend(letters.chunk_by(belong_together).map(String::from_iter));
    }
    pieces
}

fn only(items: &[Item], is_meant: impl Fn(&Item) -> bool) -> Option<&Item> {
    let mut found = items.iter().filter(|item| is_meant(item));
    found.next().filter(|_| found.next().is_none())
}
