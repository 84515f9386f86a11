//! Adds to the error of a line that cannot be read: the word that was not understood, and the valid
//! line that is nearest to it, with the author's own names and values.
//!
//! A slip in one word is corrected in place. Otherwise the form that shares most with the line is
//! filled from its words. No line is suggested that has other numbers than the author's.

use super::forms::{self, Slot};
use super::likeness::{SAME, likeness};
use super::numbers;
use crate::base::wording::quoted;
use crate::reading::cast::Cast;
use crate::reading::lines::SourceLine;
use crate::reading::patterns::as_word;
use crate::reading::words::{self, Words};
use crate::reading::{messages, origin, prose, timing};

/// A longer line is near to no form, and a longer word to no keyword.
const WORDS_MAX: usize = 16;
const WORD_BYTES_MAX: usize = 48;
/// How many lines the reader is asked about in each of the two searches.
const TRIES_MAX: usize = 24;
/// These say little about the kind of a line.
const SMALL_WORDS: [&str; 16] = [
    "a", "an", "the", "is", "are", "has", "have", "does", "at", "to", "from", "in", "of", "for",
    "its", "out",
];
/// What a form gains for a slot that the line fills, and loses for a part that the line lacks and
/// for a word of the line that it leaves out.
const FILLED: i32 = 6;
const FILLED_WITH_TEXT: i32 = 1;
const LACKING: i32 = 4;
const LEFT_OUT: i32 = 2;
/// These signs say much about the kind of a line.
const SIGNS: [char; 2] = [':', '='];
const SAME_SIGN: i32 = 10;

/// A word of the line, or several that name a kind of message or a duration.
struct Piece {
    text: String,
    /// The most specific slot that it fits.
    slot: Slot,
    /// Whether it is a word of some form.
    is_keyword: bool,
    /// Whether it is the `x` of `x=1`.
    is_variable: bool,
}

impl Piece {
    fn is_unknown(&self) -> bool {
        self.slot == Slot::Text && !self.is_keyword && !self.is_variable
    }
}

/// Finds the nearest lines for one script.
#[derive(Clone)]
pub(crate) struct Teacher<'a> {
    /// What an `at` line has before the action that is explained.
    time: &'a str,
    cast: &'a Cast<'a>,
    forms: Vec<String>,
    keywords: Vec<String>,
}

impl<'a> Teacher<'a> {
    pub(crate) fn new(cast: &'a Cast<'a>) -> Self {
        let forms = forms::lines(cast);
        let words = forms.iter().flat_map(|form| parts(form));
        let mut keywords: Vec<String> = Vec::new();
        for word in words.filter(|word| Slot::of(word).is_none()).chain(SMALL_WORDS) {
            if !keywords.iter().any(|known| known == word) {
                keywords.push(word.to_owned());
            }
        }
        Self { time: "", cast, forms, keywords }
    }

    /// The error of a line, with what can be added to it.
    pub(crate) fn explain(&self, line: &SourceLine, error: &str) -> String {
        match timing::split(&line.text) {
            _ if origin::misplaced(line).is_some() => error.to_owned(),
            Some(Ok((_, action))) if action.is_empty() || forms::is_valid(self.cast, action) => {
                error.to_owned()
            }
            Some(Ok((_, action))) => {
                let time = &line.text[..line.text.len() - action.len()];
                let teacher = Teacher { time, ..self.clone() };
                teacher.explain_words(&SourceLine { text: action.to_owned(), ..*line }, error)
            }
            _ => self.explain_words(line, error),
        }
    }

    fn explain_words(&self, line: &SourceLine, error: &str) -> String {
        let Some(pieces) = self.pieces(&line.text) else { return error.to_owned() };
        // Then the words are right, and the error says what is wrong with a value.
        if self.forms.iter().any(|form| Match::of(form, &pieces).is_exact) {
            return error.to_owned();
        }
        let nearest =
            self.corrected(&line.text, &pieces).or_else(|| self.nearest_form(&line.text, &pieces));
        let Some(nearest) = nearest else { return error.to_owned() };
        let is_unknown = |piece: &&Piece| {
            piece.is_unknown() && !parts(&nearest).any(|kept| kept.trim_matches('"') == piece.text)
        };
        let unknown = pieces.iter().find(is_unknown).map(|piece| quoted(&piece.text));
        let unnamed = unknown.filter(|word| !error.contains(word.trim_end_matches('”')));
        // The reader blames the first word of a line that it cannot place at all.
        let first = line.text.split(' ').next().unwrap_or_default();
        let blames_known_word =
            error.starts_with(&quoted(first)) && pieces.first().is_some_and(|it| !it.is_unknown());
        let reason = match unnamed {
            Some(word) if blames_known_word => word + " is not understood here",
            Some(word) => format!("{word} is not understood: {error}"),
            None => error.to_owned(),
        };
        format!("{reason}. The nearest valid line is “{}{nearest}”", self.time)
    }

    /// `None` if the line is too long.
    fn pieces(&self, text: &str) -> Option<Vec<Piece>> {
        let (cast, all) = (self.cast, words::split(text).ok()?);
        if all.len() > WORDS_MAX || all.iter().any(|word| word.text.len() > WORD_BYTES_MAX) {
            return None;
        }
        let (mut words, mut pieces) = (Words(&all), Vec::new());
        let mut add = |text: &str, slot, is_variable| {
            let is_keyword = self.keywords.iter().any(|it| it.eq_ignore_ascii_case(text));
            pieces.push(Piece { text: text.to_owned(), slot, is_keyword, is_variable });
        };
        while let Some(first) = words.0.first() {
            let is_span = |length: &usize| {
                words.0.get(..*length).is_some_and(|start| cast.span(Words(start)).is_ok())
            };
            let (mut after_nodes, mut after_kind) = (words, words);
            // "a" is more often the article than the node A.
            let is_article = first.text == "a" && !cast.names.contains(&first.text);
            let (slot, length) = if !is_article && !cast.take_nodes(&mut after_nodes).is_empty() {
                (Slot::Node, if first.is("the") { 2 } else { 1 })
            } else if messages::take_any_name(cast, &mut after_kind).is_some() {
                (Slot::Kind, words.0.len() - after_kind.0.len())
            } else if let Some(length) = [1, 2, 3].into_iter().find(is_span) {
                (Slot::Time, length)
            } else {
                for part in first.text.split('=').filter(|part| !["", ":"].contains(part)) {
                    let slot = if part.parse::<u64>().is_ok() { Slot::Number } else { Slot::Text };
                    add(part, slot, first.text.split_once('=').is_some_and(|it| it.0 == part));
                }
                words.next();
                continue;
            };
            let (own, rest) = words.0.split_at(length.min(words.0.len()));
            let text = if own.len() == 1 { as_word(&first.text) } else { Words(own).written() };
            add(&text, slot, false);
            words.0 = rest;
        }
        Some(pieces)
    }

    /// The line with `expect` before it, with one word replaced by a similar one, with a number
    /// written as a duration, or without one unknown word, if that is valid.
    fn corrected(&self, text: &str, pieces: &[Piece]) -> Option<String> {
        let written = Vec::from_iter(text.split(' ').take_while(|it| !it.starts_with('#')));
        let with = |index: usize, word: Option<&str>| {
            let (before, after) = (written[..index].iter(), written[index + 1..].iter());
            Vec::from_iter(before.copied().chain(word).chain(after.copied())).join(" ")
        };
        let mut known = Vec::from_iter(self.keywords.iter().map(String::as_str));
        known.extend(messages::names(self.cast));
        known.extend(self.cast.names.iter().map(String::as_str));
        let mut replacements = Vec::new();
        for (index, word) in written.iter().enumerate().take(WORDS_MAX) {
            let alike = known.iter().map(|other| (likeness(word, other), index, *other));
            replacements.extend(alike.filter(|(likeness, ..)| (1..SAME).contains(likeness)));
        }
        replacements.sort_by_key(|(likeness, ..)| -likeness);
        let is_spare = |word: &str| {
            // An unknown word with a capital or a digit is more likely a name that is wrong.
            word.chars().all(char::is_lowercase)
                && written.len() > 2
                && pieces.iter().any(|piece| piece.is_unknown() && piece.text == word)
        };
        let spare = (0..written.len()).filter(|index| is_spare(written[*index]));
        let bare = written.iter().enumerate().filter(|(_, it)| it.starts_with(char::is_numeric));
        let durations = bare.map(|(index, number)| with(index, Some(&[number, "ms"].concat())));
        std::iter::once(["expect ", &written.join(" ")].concat())
            .chain(durations)
            .chain(replacements.into_iter().map(|(_, index, word)| with(index, Some(word))))
            .chain(spare.map(|index| with(index, None)))
            .take(TRIES_MAX)
            .find(|line| numbers::are_kept(text, line) && self.is_valid_statement(line))
    }

    /// Whether a corrected line is valid, and has not become a text that takes any words.
    fn is_valid_statement(&self, line: &str) -> bool {
        prose::read(line).is_none() && forms::is_valid(self.cast, &[self.time, line].concat())
    }

    fn nearest_form(&self, text: &str, pieces: &[Piece]) -> Option<String> {
        let mut matches = Vec::from_iter(self.forms.iter().map(|form| Match::of(form, pieces)));
        for found in &mut matches {
            found.score += SIGNS
                .map(|sign| match (text.contains(sign), found.form.contains(sign)) {
                    (true, true) => SAME_SIGN,
                    (false, false) => 0,
                    _ => -LACKING,
                })
                .iter()
                .sum::<i32>();
        }
        // Of forms that share nothing with the line, the most usual one is the best example.
        let unrelated: i32 = pieces.iter().map(|_| -LEFT_OUT).sum();
        matches.sort_by_key(|it| -it.score.max(unrelated));
        let nearest = matches.iter().take(TRIES_MAX).find_map(|it| it.line(self.cast, self.time));
        // A form that is further away may have a slot for each number, but is about something else.
        nearest.filter(|line| numbers::are_kept(text, line))
    }
}

/// The words and placeholders of a form.
fn parts(form: &str) -> impl Iterator<Item = &str> {
    form.split([' ', '=', ':']).filter(|part| !part.is_empty())
}

/// A form, compared with a line.
struct Match<'a> {
    form: &'a str,
    score: i32,
    /// Whether the line has all parts of the form in their order, and nothing else.
    is_exact: bool,
    /// What the line has for each slot of the form, in their order.
    values: Vec<Option<String>>,
}

impl<'a> Match<'a> {
    fn of(form: &'a str, pieces: &[Piece]) -> Self {
        let (mut left, mut score) = (Vec::from_iter(pieces), 0);
        for keyword in parts(form).filter(|part| Slot::of(part).is_none()) {
            let weight = if SMALL_WORDS.contains(&keyword) { 1 } else { 4 };
            let alike = |(index, piece): (usize, &&Piece)| (likeness(&piece.text, keyword), index);
            let is_word = |(_, piece): &(usize, &&Piece)| piece.slot != Slot::Node;
            match left.iter().enumerate().filter(is_word).map(alike).max().filter(|it| it.0 > 0) {
                Some((likeness, index)) => {
                    score += likeness * weight / 2;
                    left.remove(index);
                }
                None => score -= LACKING * weight.min(2) / 2,
            }
        }
        let mut values = Vec::new();
        forms::filled(form, |slot| {
            let value = take(&mut left, slot, form);
            score += match (&value, slot) {
                (None, _) => -LACKING,
                (Some(_), Slot::Text) => FILLED_WITH_TEXT,
                (Some(_), _) => FILLED,
            };
            values.push(value);
            String::new()
        });
        score -= left.iter().map(|_| LEFT_OUT).sum::<i32>();
        let fits = |(part, piece): (&str, &Piece)| match Slot::of(part) {
            Some(Slot::Text) => false,
            Some(slot) => slot == piece.slot,
            None => part.eq_ignore_ascii_case(&piece.text),
        };
        let is_exact = parts(form).count() == pieces.len() && parts(form).zip(pieces).all(fits);
        Self { form, score, is_exact, values }
    }

    /// A valid line of this form, with as many of the author's words as possible.
    fn line(&self, cast: &Cast<'_>, time: &str) -> Option<String> {
        let is_named = |name: &str| {
            self.values.iter().flatten().any(|nodes| nodes.split(' ').any(|it| it == name))
        };
        let with = |keeps_texts: bool, text: &str| {
            let mut values = self.values.iter();
            let mut others = (0..cast.names.len()).filter(|node| !is_named(&cast.names[*node]));
            forms::filled(self.form, |slot| {
                let value = values.next().cloned().flatten();
                value.filter(|_| keeps_texts || slot != Slot::Text).unwrap_or_else(|| {
                    let is_node = matches!(slot, Slot::Node | Slot::Nodes);
                    slot.sample(cast, is_node.then(|| others.next()).flatten().unwrap_or(0), text)
                })
            })
        };
        let texts =
            &forms::TEXTS[..if self.form.contains("TEXT") { forms::TEXTS.len() } else { 0 }];
        let mut lines = std::iter::once(with(true, forms::TEXTS[0]))
            .chain(texts.iter().map(|text| with(false, text)));
        lines.find(|line| forms::is_valid(cast, &[time, line].concat()))
    }
}

/// Takes the piece that suits a slot of a form. A list takes all nodes, but leaves one for the
/// other side of a partition.
fn take(left: &mut Vec<&Piece>, slot: Slot, form: &str) -> Option<String> {
    if slot == Slot::Nodes {
        let count = left.iter().filter(|piece| piece.slot == Slot::Node).count();
        let count = count.saturating_sub(form.contains('|').into()).max(1);
        let nodes = Vec::from_iter((0..count).filter_map(|_| take(left, Slot::Node, form)));
        return (!nodes.is_empty()).then(|| nodes.join(" "));
    }
    let suits = |piece: &&Piece| piece.slot == slot && !(slot == Slot::Text && piece.is_keyword);
    let variable = left.iter().position(|piece| piece.is_variable && slot == Slot::Text);
    // An unknown verb is a text too. It comes before the value, unless that is the subject.
    let index = variable.or_else(|| match slot {
        Slot::Text if !form.contains("TEXT is") => left.iter().rposition(suits),
        _ => left.iter().position(suits),
    });
    let piece = left.remove(index?);
    Some(if slot == Slot::Text { as_word(&piece.text) } else { piece.text.clone() })
}
