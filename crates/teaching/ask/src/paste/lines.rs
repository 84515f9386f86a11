//! Sorts the lines of a text into rows, sentences about faults, and what is not used.

use super::keys::{Key, is_small_word, mentions_fault};
use super::words::{is_blank, is_entry, is_unspaced, split, starts_with_digit};

/// A line with so many ordinary words, or so many Chinese characters, is a sentence.
const SENTENCE_WORDS: usize = 3;
const SENTENCE_CHARACTERS: usize = 6;

/// A line, and its number from 1.
pub(super) type Line = (usize, String);

#[derive(Default)]
pub(super) struct Lines {
    /// The lines of nodes, and the headers above them.
    pub(super) rows: Vec<Line>,
    /// Such as `S1 has crashed`.
    pub(super) statements: Vec<Line>,
    /// Titles, comments and other sentences.
    pub(super) unused: Vec<String>,
}

impl Lines {
    pub(super) fn of(text: &str) -> Self {
        let mut lines = Self::default();
        for (number, line) in (1..).zip(text.lines()) {
            lines.add(number, line);
        }
        if let [(number, line)] = &lines.rows.clone()[..] {
            lines.rows.clear();
            unfolded(line).iter().for_each(|part| lines.sort(*number, part));
        }
        lines
    }

    /// Takes the bullet and the comment off a line.
    fn add(&mut self, number: usize, line: &str) {
        let line = without_number_signs(line);
        let start = ["#", "//"].iter().filter_map(|sign| line.find(sign)).chain(arrow(&line)).min();
        let (content, comment) = line.split_at(start.unwrap_or(line.len()));
        let bulleted = content.trim_start().strip_prefix("- ").filter(|rest| rest.contains(':'));
        let content = bulleted.unwrap_or(content);
        let comment = comment.trim_start_matches(['#', '/', '←', '<', '-']).trim();
        let mut words = split(comment);
        words.retain(|word| !is_small_word(word));
        let is_condition = |word: &String| Key::condition(word).is_some();
        if !content.trim().is_empty() && !words.is_empty() && words.iter().all(is_condition) {
            return self.sort(number, &format!("{content} ({})", words.join(" ")));
        }
        self.sort(number, content);
        if words.iter().any(|word| mentions_fault(word)) {
            self.statements.push((number, comment.to_owned()));
        } else if comment.contains(char::is_alphanumeric) {
            self.unused.push(comment.to_owned());
        }
    }

    fn sort(&mut self, number: usize, line: &str) {
        let (words, trimmed) = (split(line), line.trim());
        let is_empty_log = matches!(trimmed.trim_end_matches(','), "-" | "[]" | "∅" | "⊥");
        if trimmed.starts_with("```") || !line.contains(char::is_alphanumeric) && !is_empty_log {
            return;
        }
        let is_prose = is_prose(line, &words);
        let has_fault = words.iter().any(|word| mentions_fault(word));
        if has_fault && (is_prose || is_about(line, &words, mentions_fault)) {
            self.statements.push((number, trimmed.to_owned()));
        } else if is_prose || names_leader(line, &words) {
            self.unused.push(trimmed.to_owned());
        } else {
            self.rows.push((number, line.to_owned()));
        }
    }
}

/// The sign in `Server #1` begins no comment.
fn without_number_signs(line: &str) -> String {
    let is_kept =
        |(at, letter): &(usize, char)| *letter != '#' || !starts_with_digit(&line[at + 1..]);
    line.char_indices().filter(is_kept).map(|(_, letter)| letter).collect()
}

/// Where an arrow begins a remark, as in `1 1 2 ← leader`. That in `x ← 3` does not.
fn arrow(line: &str) -> Option<usize> {
    [" ← ", " <- "].iter().find_map(|sign| {
        let (before, after) = line.split_once(sign)?;
        let follows_name =
            split(before).last().is_some_and(|word| word.chars().all(char::is_alphabetic));
        (!follows_name && after.starts_with(char::is_alphabetic)).then_some(before.len() + 1)
    })
}

/// Whether a line is a caption or a sentence.
fn is_prose(line: &str, words: &[String]) -> bool {
    let is_heading = |word: &String| Key::of(word).is_some() && Key::condition(word).is_none();
    // Most keys are also ordinary words of some language, unless they are the headings of a table.
    let is_header = line.contains(['|', '\t']) || words.iter().all(is_heading);
    let is_free =
        |word: &&String| if is_header { !is_heading(word) } else { Key::in_links(word).is_none() };
    let is_ordinary = |word: &&String| word.len() > 1 && word.chars().all(char::is_alphabetic);
    let free = || words.iter().filter(is_free);
    // A row with a remark must be read or refused, but never skipped.
    let has_data = words.iter().filter(|it| starts_with_digit(it)).count() > 1
        || line.split_once(':').is_some_and(|(_, rest)| !split(rest).is_empty());
    let has_name = words.iter().take(3).any(|it| it.contains(|it: char| it.is_ascii_digit()));
    let characters = |word: &String| word.chars().filter(|it| is_unspaced(*it)).count();
    // A title such as `Current logs (summary):` needs one word less.
    let is_title =
        line.trim_end().ends_with(':') && words.iter().any(|it| Key::field(it).is_some());
    let ordinary = free().filter(is_ordinary).count() + usize::from(is_title);
    let first = words.first().and_then(|word| Key::of(word));
    matches!(first, Some(Key::Caption | Key::Commit))
        || !has_data && !has_name && ordinary >= SENTENCE_WORDS
        || !has_data
            && free().any(|word| !is_heading(word) && characters(word) >= SENTENCE_CHARACTERS)
}

/// Whether a line with a condition is like `S1 is down` or `Down: S1`, and so is no row.
fn is_about(line: &str, words: &[String], is_condition: fn(&str) -> bool) -> bool {
    let is_data = |(at, word): (usize, &String)| {
        let before = words[..at].last();
        let is_in_name = before.is_some_and(|it| Key::of(it) == Some(Key::Node));
        let is_message = before.is_some() && word.strip_prefix('p').is_some_and(starts_with_digit);
        Key::field(word).is_some() || is_entry(word) && !is_in_name || is_message
    };
    let lists_nodes = |(head, rest)| {
        split(head).iter().any(|word| is_condition(word))
            && split(rest).iter().any(|word| !is_blank(word) && Key::of(word).is_none())
    };
    !words.iter().enumerate().any(is_data)
        && !line.trim_start().starts_with('|')
        && line.split_once(':').is_none_or(lists_nodes)
}

/// Whether a line is like `Leader: S1` or `S1 is the leader`. `S1 (leader)` is a row.
fn names_leader(line: &str, words: &[String]) -> bool {
    let is_leader = |word: &str| Key::of(word) == Some(Key::Leader);
    let is_verb = |word: &String| is_small_word(word) && Key::of(word) != Some(Key::Node);
    let position = words.iter().position(|word| is_leader(word));
    position.is_some_and(|at| {
        words[..at].iter().skip(1).any(is_verb)
            || words[at + 1..].iter().any(|word| !is_blank(word) && Key::of(word).is_none())
    }) && is_about(line, words, is_leader)
}

/// The rows of a text that has lost its line breaks, or was typed on one line.
fn unfolded(line: &str) -> Vec<String> {
    let mut text = String::new();
    for part in line.split_inclusive(' ') {
        let name = part.split_once(':').map_or("", |it| it.0);
        if name.starts_with(char::is_alphabetic) && name.ends_with(|it: char| it.is_ascii_digit()) {
            // In `Server S1:`, the row begins with the word before.
            let before = text.trim_end().rsplit([' ', ',', ';', '/']).next().unwrap_or_default();
            let kind = if Key::of(before) == Some(Key::Node) { before.len() } else { 0 };
            text.insert(text.trim_end().len() - kind, ';');
        }
        text += part;
    }
    if !text.contains(char::is_alphabetic) {
        let has_groups = text.split(',').any(|part| part.trim().contains(' '));
        text = match text.contains('[') {
            true => text.replace(']', "];"),
            false if has_groups && !text.contains([';', '/']) => text.replace(',', ";"),
            false => text,
        };
    }
    text.split([';', '/']).map(|part| part.trim_start_matches([',', ' ']).to_owned()).collect()
}
