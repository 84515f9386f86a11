//! Entries that are written as tuples, such as `(x←3, 1)` or `<2, 3, add>`.
//!
//! Each tuple is replaced by one word before the rows are read, and by its term afterwards.

use super::about;
use super::keys::{Key, mentions_fault};
use super::rows::Row;
use super::words::{TUPLE, escaped, is_blank, is_entry, split};
use crate::texts::text;
use faultline_scenario::{Error, quoted};
use std::ops::Range;

const BRACKETS: [(char, char); 5] = [('(', ')'), ('[', ']'), ('<', '>'), ('⟨', '⟩'), ('{', '}')];
/// In a log of this length, numbers that count up from 1 are no coincidence.
const TELLING_LENGTH: usize = 3;

struct Tuple {
    written: String,
    term: String,
    index: Option<String>,
    /// Whether the text says which number is the term. If not, `term` is the first one.
    is_labelled: bool,
    command: String,
}

/// The tuples of a text.
pub(super) struct Tuples(Vec<Tuple>);

/// Where the innermost brackets of a line are, and the words of each part inside them.
fn groups(line: &str) -> Vec<(Range<usize>, Vec<Vec<String>>)> {
    let (mut found, mut open) = (Vec::new(), None);
    for (at, letter) in line.char_indices() {
        if let Some((_, closing)) = BRACKETS.iter().find(|it| it.0 == letter) {
            open = Some((at, at + letter.len_utf8(), *closing));
        } else if let Some((start, inside, _)) = open.take_if(|it| it.2 == letter) {
            let words = split(&line[inside..at]);
            let parts = if words.iter().all(|word| is_entry(word)) {
                words.into_iter().map(|word| vec![word]).collect()
            } else {
                line[inside..at].split(',').map(split).collect()
            };
            found.push((start..at + letter.len_utf8(), parts));
        }
    }
    found
}

/// Whether a word names the term or the index of an entry.
fn part_key(word: &str) -> Option<Key> {
    match Key::of(word)? {
        Key::Term | Key::LastTerm => Some(Key::Term),
        Key::Index | Key::LastIndex => Some(Key::Index),
        _ => None,
    }
}

/// Whether a word says something about the server, and so is no part of a command.
fn is_about_server(word: &str) -> bool {
    Key::field(word).is_some_and(|key| key != Key::Value) || Key::condition(word).is_some()
}

/// What each part of a tuple is, if these parts are like `(term, index, command)`.
fn legend(parts: &[Vec<String>]) -> Option<Vec<Option<Key>>> {
    let key = |words: &Vec<String>| match &words[..] {
        [word] if part_key(word).is_some() => Some(part_key(word)),
        [word] if !is_entry(word) && !is_about_server(word) => Some(None),
        _ => None,
    };
    let keys: Vec<Option<Key>> = parts.iter().map(key).collect::<Option<_>>()?;
    (keys.len() > 1 && keys.contains(&Some(Key::Term))).then_some(keys)
}

impl Tuple {
    fn read(written: &str, parts: &[Vec<String>], legend: &[Option<Key>]) -> Option<Self> {
        let (mut term, mut index, mut numbers, mut command) = (None, None, Vec::new(), Vec::new());
        for (at, words) in parts.iter().enumerate() {
            let announced = legend.get(at).filter(|_| legend.len() == parts.len());
            match (&words[..], announced) {
                ([key, number], _) if part_key(key) == Some(Key::Term) => term = Some(number),
                ([key, number], _) if part_key(key) == Some(Key::Index) => index = Some(number),
                ([number], Some(Some(Key::Term))) => term = Some(number),
                ([number], Some(Some(Key::Index))) => index = Some(number),
                ([number], None) if is_entry(number) => numbers.push(number),
                _ if words.iter().all(|word| is_blank(word)) => return None,
                _ if words.iter().any(|word| is_about_server(word)) => return None,
                _ => command.extend(words.iter().map(String::as_str)),
            }
        }
        let (term, index, is_labelled) = match (term, index, &numbers[..]) {
            (Some(term), _, []) | (None, _, &[term]) => (term, index, true),
            (None, None, &[first, second]) => (first, Some(second), false),
            _ => return None,
        };
        // `[1, 2]` is a log.
        (parts.len() > 1 && (is_labelled || !written.starts_with('['))).then(|| Self {
            written: written.to_owned(),
            term: term.clone(),
            index: index.cloned(),
            is_labelled,
            command: command.join(" "),
        })
    }
}

fn placeholder(number: usize) -> String {
    format!("{TUPLE}{number}{TUPLE}")
}

impl Tuples {
    /// The tuples, and the text with a placeholder for each.
    pub(super) fn take_from(text: &str) -> (Self, String) {
        let text = text.replace(TUPLE, "").replace("<-", "←").replace("->", "→");
        let all: Vec<_> = text
            .lines()
            .flat_map(|line| {
                groups(line).into_iter().map(move |(range, parts)| (&line[range], parts))
            })
            .collect();
        let keys = all.iter().find_map(|(_, parts)| legend(parts)).unwrap_or_default();
        // Beside `(1, 1, 2)`, `(1, 1)` is a log too.
        let is_number = |words: &Vec<String>| matches!(&words[..], [word] if is_entry(word));
        let has_logs = all.iter().any(|(written, parts)| {
            !written.starts_with('[') && parts.len() > 2 && parts.iter().all(is_number)
        });
        let (mut tuples, mut lines) = (Vec::new(), Vec::new());
        for written in text.lines() {
            let mut line = written.to_owned();
            for (range, parts) in groups(written).into_iter().rev() {
                let tuple = Tuple::read(&written[range.clone()], &parts, &keys);
                if legend(&parts).is_some() {
                    line.replace_range(range, " ");
                    // What is left of `Entries are (term, index)` is no row.
                    let has_fault = split(&line).iter().any(|word| mentions_fault(word));
                    if !line.contains(char::is_numeric) && !has_fault {
                        line.clear();
                        break;
                    }
                } else if let Some(tuple) = tuple.filter(|it| it.is_labelled || !has_logs) {
                    line.replace_range(range, &format!(" {} ", placeholder(tuples.len())));
                    tuples.push(tuple);
                }
            }
            lines.push(line);
        }
        (Self(tuples), lines.join("\n"))
    }

    /// A part of the text as it was written.
    pub(super) fn restored(&self, text: &str) -> String {
        let tuples = self.0.iter().enumerate();
        tuples.fold(text.to_owned(), |text, (at, it)| text.replace(&placeholder(at), &it.written))
    }

    fn get(&self, word: &str) -> Option<&Tuple> {
        self.0.get(word.strip_prefix(TUPLE)?.strip_suffix(TUPLE)?.parse::<usize>().ok()?)
    }

    fn of(&self, row: &Row) -> Vec<&Tuple> {
        row.all(&[None, Some(Key::Log)]).into_iter().filter_map(|word| self.get(word)).collect()
    }

    /// Replaces the placeholders in the logs by terms and commands.
    pub(super) fn put_into(&self, rows: &mut [Row]) -> Result<(), Error> {
        let logs: Vec<Vec<&Tuple>> = rows.iter().map(|row| self.of(row)).collect();
        let counts_up = |number: fn(&Tuple) -> Option<&String>| {
            let mut entries = logs.iter().flat_map(|log| (1_usize..).zip(log));
            logs.iter().any(|log| log.len() >= TELLING_LENGTH)
                && entries.all(|(at, tuple)| number(tuple) == Some(&at.to_string()))
        };
        let is_index_first = if counts_up(|tuple| tuple.index.as_ref()) {
            Some(false)
        } else {
            counts_up(|tuple| Some(&tuple.term)).then_some(true)
        };
        let has_several = logs.iter().any(|log| log.len() > 1);
        for (row, log) in rows.iter_mut().zip(&logs) {
            let unclear = log.iter().find(|it| !it.is_labelled && is_index_first.is_none());
            let words = match unclear {
                Some(_) if has_several => Err(Error::new(text!("ask-read-pairs"))),
                Some(tuple) => Err(two_readings(tuple)),
                None => entries(row, log, is_index_first == Some(true)),
            };
            let words = words.map_err(|error| row.locate(&error))?;
            row.words.retain(|(key, _)| log.is_empty() || !matches!(key, None | Some(Key::Log)));
            row.words.extend(words);
        }
        Ok(())
    }
}

fn two_readings(Tuple { written, term, index, .. }: &Tuple) -> Error {
    let (first, second) = (quoted(term), quoted(index.as_deref().unwrap_or_default()));
    Error::new(text!("ask-read-pair", text = quoted(written), first = first, second = second))
}

/// The words that say the same as the tuples of a row.
fn entries(
    row: &Row,
    log: &[&Tuple],
    is_index_first: bool,
) -> Result<Vec<(Option<Key>, String)>, Error> {
    let written = row.all(&[None, Some(Key::Log)]);
    // Only empty cells may follow the tuples.
    let is_other = |(at, word): &(usize, &str)| {
        !word.starts_with(TUPLE) && (*at < log.len() || !is_blank(word))
    };
    match written.into_iter().enumerate().find(is_other).filter(|_| !log.is_empty()) {
        Some((_, word)) if is_blank(word) => return Err(Error::new(text!("ask-read-gap"))),
        Some((_, word)) => return Err(about("ask-read-unexpected", word)),
        None => {}
    }
    let mut words = Vec::new();
    for (position, tuple) in (1_usize..).zip(log) {
        let (term, index) = match &tuple.index {
            Some(second) if is_index_first && !tuple.is_labelled => (second, Some(&tuple.term)),
            index => (&tuple.term, index.as_ref()),
        };
        match index.filter(|index| **index != position.to_string()) {
            None => words.push((Some(Key::Log), term.clone())),
            Some(index) if log.len() == 1 => {
                let last = [(Key::LastTerm, term), (Key::LastIndex, index)];
                return Ok(last.map(|(key, word)| (Some(key), word.clone())).into());
            }
            Some(_) => return Err(about("ask-read-tuple-index", &tuple.written)),
        }
        if !tuple.command.is_empty() {
            words.push((Some(Key::Log), format!("command←{}", escaped(&tuple.command))));
        }
    }
    Ok(words)
}
