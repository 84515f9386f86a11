//! Situations as text: reads what exams, slides and spreadsheets have, and writes it back.
//!
//! `words.rs` splits a line into words, `lines.rs` sets the sentences apart, `rows.rs` finds the
//! node and the fields of each other line, and `logs.rs` and `ballots.rs` give them their meaning.
//! What has two meanings is refused, and what is not used is reported in a note.

pub(crate) mod ballots;
mod faults;
mod header;
mod keys;
mod lines;
pub(crate) mod logs;
mod rows;
pub(crate) mod stored;
mod tuples;
mod words;
pub(crate) mod writing;

pub(crate) use words::{NOTHING, is_blank, normalised};

use crate::texts::{list, text};
use faultline_scenario::{Error, quoted};
use keys::{Key, plain};

/// How many bytes a text may have.
const PASTED_BYTES_MAX: usize = 16_384;
/// How many unused parts of a text are quoted.
const QUOTED_PARTS: usize = 8;

/// How strongly the words of a text point to Paxos.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Hint {
    None,
    /// Its nodes are called as acceptors usually are, or its title has a word of Paxos.
    Weak,
    Strong,
}

pub(crate) fn hint_of_ballots(text: &str) -> Hint {
    let words = words::split(&normalised(text));
    let has = |known: &[&str]| words.iter().any(|word| known.contains(&plain(word).as_str()));
    let is_field = |word: &String| {
        matches!(Key::of(word), Some(Key::Promised | Key::Accepted | Key::Ballot | Key::Wants))
            || ballots::is_accept(word)
    };
    // A title above logs may have any word.
    let has_logs = || logs::read(text).is_ok();
    let is_acceptor = |word: &String| {
        ["acceptor", "aceptador", "aceptor", "接受者"].iter().any(|it| plain(word).starts_with(it))
    };
    let has_fields = words.iter().any(is_field);
    if has(&["raft"]) && has_logs() {
        Hint::None
    } else if has(&["paxos"]) || words.iter().any(is_acceptor) || has_fields && !has_logs() {
        Hint::Strong
    } else if has_fields || has(&["a0", "a1", "acc1"]) {
        Hint::Weak
    } else {
        Hint::None
    }
}

/// Whether a text can be read only as the state of Paxos. A single stray word, as in `S1: 1 1 x`,
/// is more likely a mistake in a log.
pub(crate) fn has_only_ballots(text: &str) -> bool {
    if logs::read(text).is_ok() || ballots::read(text).is_err() {
        return false;
    }
    let text = normalised(text);
    let is_dotted = |it: &[u8]| it[0].is_ascii_digit() && it[1] == b'.' && it[2].is_ascii_digit();
    let is_vote = |line: &&str| logs::read(line).is_err() && ballots::read(line).is_ok();
    text.as_bytes().windows(3).any(is_dotted) || text.lines().filter(is_vote).count() > 1
}

/// The text with ordinary characters, unless it is too long.
fn prepared(text: &str) -> Result<String, Error> {
    if text.len() > PASTED_BYTES_MAX {
        return Err(Error::new(text!("ask-read-too-long", max = PASTED_BYTES_MAX)));
    }
    Ok(normalised(text))
}

/// The note that lists the parts of a text on which the answer does not depend.
fn note_on_unused(mut parts: Vec<String>) -> Option<String> {
    parts.retain(|part| !["raft", "paxos"].contains(&plain(part).trim_end_matches(':')));
    parts.dedup();
    let first = parts.iter().take(QUOTED_PARTS);
    let mut shown: Vec<String> = first.map(|it| text!("ask-quoted", text = quoted(it))).collect();
    if parts.len() > QUOTED_PARTS {
        shown.push(text!("ask-note-more", count = parts.len() - QUOTED_PARTS));
    }
    (!parts.is_empty()).then(|| text!("ask-note-unused", parts = list(shown)))
}

/// An error that quotes what was written.
fn about(id: &str, written: &str) -> Error {
    Error::new(text!(id, text = quoted(written)))
}

/// The same error, with the number of its line.
fn in_line(number: usize, error: &Error) -> Error {
    Error::new(text!("ask-read-line", line = number, cause = error.to_string()))
}
