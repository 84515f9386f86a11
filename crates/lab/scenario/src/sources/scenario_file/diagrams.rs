//! Recognises a file that is meant as a diagram, so that a mistake in it gets the diagram's own
//! error and not one about TOML.

use crate::base::diagram_text::{
    Notation, is_comment, is_event_name, keyword, notation_in, split_at_arrows, version_in,
};
use serde_json::{Value, json};

pub(crate) const PROTOCOL: &str = "diagram";
/// Keys of scenarios and courses, which some users write with a colon, as in YAML.
const OTHER_KEYS: [&str; 5] = ["format", "protocol", "version", "seed", "items"];

/// The scenario that shows the diagram with this text.
pub(crate) fn value_of(text: &str) -> Value {
    json!({ "format": 1, "protocol": PROTOCOL, "version": 1, "seed": 1, "program": text })
}

/// Whether a file is certainly a diagram: it begins with a header, or else with a process or a
/// message, and has a message.
pub(crate) fn is_diagram(text: &str) -> bool {
    let is_message = |line: &str| {
        let ends = split_at_arrows(head(line));
        ends.len() > 1 && ends.into_iter().all(is_event_name)
    };
    let Some(first) = lines(text).next() else { return false };
    let begins_well =
        first.split_once(':').is_some_and(|(name, _)| !name.contains(['=', '{', '[']));
    // Logs have JSON in them, and mails have links.
    let is_other = text.contains("{\"") || lines(text).skip(1).any(|line| line.contains("://"));
    version_in(first).is_some()
        || notation_in(first).is_some()
        || !is_other && (is_message(first) || begins_well && lines(text).any(is_message))
}

/// Whether a text that is neither a scenario nor a link has a sequence diagram in it, or at least a
/// third of its lines look like processes and messages.
pub(crate) fn resembles_diagram(text: &str) -> bool {
    let statements = || lines(text).filter(|line| keyword(head(line)).is_none());
    let alike = statements().filter(|line| has_arrow(line) || events_in(line).is_some()).count();
    let is_other_key = |line: &str| OTHER_KEYS.contains(&&*head(line).to_lowercase());
    has_header(text)
        || alike > 0 && 3 * alike >= statements().count() && !lines(text).any(is_other_key)
}

/// Whether a text that resembles a diagram could also be a log or a history: `n1: 0.5 starts`.
pub(super) fn may_be_log(text: &str) -> bool {
    let begins_with_time = |line: &&str| line.bytes().take_while(u8::is_ascii_digit).count() >= 4;
    let has_times_of_day = lines(text).filter(|line| has_time_of_day(line)).count() >= 2;
    if lines(text).filter(begins_with_time).count() >= 2 || has_times_of_day && !has_header(text) {
        return true;
    }
    let is_plain = |word: &str| is_event_name(word) || word.chars().all(|it| ".->".contains(it));
    let mut words = lines(text).filter_map(events_in).flat_map(|events| events.split([' ', ',']));
    let has_process = lines(text).any(|line| events_in(line).is_some());
    let has_bare_arrow = lines(text).any(|line| has_arrow(line) && !line.contains(':'));
    let is_plain_diagram = has_process && (lines(text).any(has_arrow) || words.all(is_plain));
    !(has_header(text) || has_bare_arrow || is_plain_diagram)
}

/// Whether a line has something like `12:00:00`.
fn has_time_of_day(line: &str) -> bool {
    let is_time =
        |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9', b':']);
    line.as_bytes().windows(5).any(is_time)
}

fn has_header(text: &str) -> bool {
    let mut notations = text.split(['\n', '\r']).filter_map(|line| notation_in(line.trim()));
    notations.any(|notation| notation != Notation::Other)
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.split(['\n', '\r']).map(str::trim);
    lines.filter(|line| !(line.is_empty() || is_comment(line) || line.starts_with("```")))
}

fn head(line: &str) -> &str {
    line.split([':', '：', ';']).next().unwrap_or(line).trim()
}

/// Whether a line begins with one word and an arrow, in either direction.
fn has_arrow(line: &str) -> bool {
    let head = head(line).replace(['<', '←'], ">");
    let ends = split_at_arrows(&head);
    ends.len() > 1 && head.starts_with(char::is_alphanumeric) && !ends[0].contains([' ', '=', '"'])
}

/// What follows the colon, if a line looks like that of a process.
fn events_in(line: &str) -> Option<&str> {
    let (name, events) = line.split_once([':', '：'])?;
    let is_name = name.starts_with(char::is_alphanumeric)
        && name.split_whitespace().count() <= 3
        && !name.contains(['=', '{', '[', '>'])
        && keyword(name).is_none();
    (is_name && !events.contains([':', '/', '{', '='])).then_some(events)
}
