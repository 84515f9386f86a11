//! Reads an answer as people type it.
//!
//! Brackets, separators and capitals do not matter. Whatever could mean two things is refused with
//! a reason instead of being guessed, since an answer that cannot be read costs no attempt.

use super::answer::{ANSWER_CHARS_MAX, Item, Part, Requirement, Shape, canonical};
use super::texts::{list, text};
use super::vocabulary::{Meaning, Vocabulary};
use faultline_scenario::export_text::{plain_line, shortened};
use faultline_scenario::{is_dash, is_invisible};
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
        let vocabulary = &Vocabulary::of_reader();
        // The label of a choice can be a whole sentence, whose words must stay together.
        let typed = if let Self::Choice(_) = self { typed } else { vocabulary.spaced(&typed) };
        let is_list = matches!(self, Self::Numbers | Self::Set(_) | Self::Order(_));
        if is_list && means_none(&typed, vocabulary) {
            return Ok(String::new());
        }
        // At the start it opens a vector whose first number is negative.
        if typed.rfind("<-").is_some_and(|index| index > 0) {
            return Err(text!("problem-backward-arrow"));
        }
        let values = match self {
            Self::Number | Self::Vector(_) | Self::Numbers => numbers(&typed, vocabulary)?,
            // In a set `2-4` might be a range, so a dash separates only in an order.
            Self::Order(items) => match run_of_letters(&typed, items) {
                Some(ids) => ids,
                None => named(&typed.replace('-', " "), items, vocabulary)?,
            },
            Self::Set(items) => match exceptions_from_all(&typed, items, vocabulary)? {
                Some(left_out) => {
                    let ids = items.iter().map(|item| &item.id);
                    return Ok(canonical(ids.filter(|id| !left_out.contains(id))));
                }
                None => named(&typed, items, vocabulary)?,
            },
            Self::Choice(items) => named(&typed, items, vocabulary)?,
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

/// A text in lower case, with plain digits and punctuation, and without acute accents or a final
/// full stop.
pub(super) fn normalised(text: &str) -> String {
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
            'á' | 'Á' => 'a',
            'é' | 'É' => 'e',
            'í' | 'Í' => 'i',
            'ó' | 'Ó' => 'o',
            'ú' | 'Ú' => 'u',
            _ if is_dash(letter) => '-',
            _ => letter,
        }
    };
    let is_kept = |letter: &char| !is_invisible(*letter) && !matches!(letter, '\u{301}' | '¡');
    let text: String = text.chars().filter(is_kept).map(plain).collect();
    let text = text.to_lowercase().replace("-->", "→").replace("->", "→").replace("=>", "→");
    text.trim().trim_end_matches(['.', '!']).replace('←', " <-")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| it.is_whitespace() || SEPARATORS.contains(it)).filter(|it| !it.is_empty())
}

fn means_none(typed: &str, vocabulary: &Vocabulary) -> bool {
    let bare: String = typed.split_whitespace().collect();
    let all: Vec<&str> = words(typed).collect();
    ["{}", "[]", "()", "<>", "⟨⟩", "∅", "ø", "-"].contains(&bare.as_str())
        || vocabulary.means(&all.join(" "), Meaning::Nothing)
        || vocabulary.means(&vocabulary.essential(&all).join(" "), Meaning::Nothing)
}

/// The ids that an answer such as "all", "all five" or "all but S2" leaves out; `None` if it is not
/// such an answer.
fn exceptions_from_all(
    typed: &str,
    items: &[Item],
    vocabulary: &Vocabulary,
) -> Result<Option<Vec<String>>, String> {
    let said: Vec<&str> = words(typed).collect();
    let is_all = |word: &&str| vocabulary.means(word, Meaning::All);
    let is_count = |word: &&str| vocabulary.number(word) == i64::try_from(items.len()).ok();
    let means_all = |phrase: &[&str]| {
        let phrase = vocabulary.essential(phrase);
        phrase.iter().any(is_all) && phrase.iter().all(|word| is_all(word) || is_count(word))
    };
    let Some(except) = said.iter().position(|word| vocabulary.means(word, Meaning::Except)) else {
        return Ok(means_all(&said).then(Vec::new));
    };
    // The exception may come first, as it does in Chinese.
    let (whole, mut left_out) = match said.iter().position(is_all) {
        Some(all) if except == 0 => (&said[all..], said[1..all].to_vec()),
        _ => (&said[..except], said[except + 1..].to_vec()),
    };
    // "All but 2" might be a count.
    let is_name = |word: &str| items.iter().any(|item| item.label == word);
    let may_be_count = left_out.first().is_some_and(|word| {
        word.parse::<usize>().is_ok_and(|count| count < items.len()) && !is_name(word)
    });
    if !means_all(whole) || may_be_count {
        return Ok(None);
    }
    left_out.retain(|word| !vocabulary.means(word, Meaning::Filler));
    Ok(Some(named(&left_out.join(" "), items, vocabulary)?).filter(|ids| !ids.is_empty()))
}

fn quoted(word: &str) -> String {
    shortened(&plain_line(word), QUOTED_CHARS_MAX)
}

fn numbers(typed: &str, vocabulary: &Vocabulary) -> Result<Vec<String>, String> {
    // People repeat what was asked for: `V(e) = (2, 1, 0)`.
    let named = typed.split_once('=').filter(|(name, _)| name.starts_with(char::is_alphabetic));
    let typed = named.map_or(typed, |(_, value)| value);
    let number = |word: &str| match vocabulary.number(word) {
        Some(number) => Ok(number.to_string()),
        None => Err(text!("problem-not-a-number", word = quoted(word))),
    };
    words(typed).filter(|word| !vocabulary.means(word, Meaning::Joining)).map(number).collect()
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
fn named(typed: &str, items: &[Item], vocabulary: &Vocabulary) -> Result<Vec<String>, String> {
    let all: Vec<&str> = words(typed).collect();
    let longest = items.iter().map(|item| item.label.len().max(item.id.len())).max().unwrap_or(0);
    // "Servers 2 and 3" names them, but "2 servers" counts them.
    let first = all.iter().find(|word| !vocabulary.means(word, Meaning::Joining));
    let has_nouns = first.is_some_and(|word| vocabulary.means(word, Meaning::Noun));
    let (mut rest, mut ids) = (&all[..], Vec::new());
    while let Some(word) = rest.first() {
        // A name may have several words, so the longest match wins.
        let mut counts = (1..=rest.len().min(longest)).rev();
        let found = counts.find_map(|it| Some((it, find(&rest[..it].join(" "), items)?)));
        match found {
            Some((_, item)) => ids.push(item.id.clone()),
            None if vocabulary.means(word, Meaning::Joining) => {}
            None if has_nouns && vocabulary.means(word, Meaning::Noun) => {}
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
    let is_translated = faultline_scenario::words::language().is_some();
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
