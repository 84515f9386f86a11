//! Reads `point at B: a few words`.

use super::cast::{Cast, Who};
use super::lines::SourceLine;
use super::messages::{self, Selection};
use super::picture_parts;
use super::statement::StoryLine;
use super::words::{self, Words, plain_letter};
use crate::base::limits::CALLOUT_CHARS_MAX;
use crate::base::wording::{list, quoted};

/// What a line points at.
pub(crate) enum Pointed {
    Nothing,
    Nodes(Vec<Who>),
    Messages(Selection),
    Clients,
    /// A value at these nodes. An empty list stands for all that have it.
    Value(String, Vec<Who>),
    /// A part of the picture or a label in it, as a scenario writes that.
    Part(String),
}

/// What follows `point at`, if a line begins like that.
pub(super) fn text_of(line: &SourceLine) -> Option<&str> {
    line.text_after("point at").or_else(|| line.text_after("point to"))
}

pub(super) fn read(cast: &Cast<'_>, text: &str) -> Result<StoryLine, String> {
    let (target, callout) = split_callout(text);
    let length = callout.map_or(0, |callout| callout.chars().count());
    if length > CALLOUT_CHARS_MAX {
        return Err(format!(
            "the text after the colon has {length} characters, and {CALLOUT_CHARS_MAX} fit into \
             the picture; say the rest in the caption"
        ));
    }
    let words = words::split(target)?;
    let pointed = read_target(cast, Words(&words)).or_else(|error| {
        let words = words::split_exactly(target)?;
        picture_parts::read(cast, Words(&words)).unwrap_or(Err(error)).map(Pointed::Part)
    });
    match (pointed?, callout) {
        (Pointed::Nothing, Some(_)) => Err("a text needs something to point at".to_owned()),
        (pointed, callout) => Ok(StoryLine::Point(pointed, callout.map(str::to_owned))),
    }
}

/// Splits at the first colon that is neither in a quoted name nor in a comment.
pub(crate) fn split_callout(text: &str) -> (&str, Option<&str>) {
    let mut is_quoted = false;
    for (index, letter) in text.char_indices() {
        match plain_letter(letter) {
            '"' => is_quoted = !is_quoted,
            '#' if !is_quoted && text[..index].ends_with(' ') => break,
            '/' if !is_quoted && text[index..].starts_with("// ") => break,
            ':' if !is_quoted => {
                let callout = text[index + letter.len_utf8()..].trim();
                return (&text[..index], (!callout.is_empty()).then_some(callout));
            }
            _ => {}
        }
    }
    (text, None)
}

fn read_target(cast: &Cast<'_>, words: Words<'_>) -> Result<Pointed, String> {
    if words.is_empty() {
        return Err("name the nodes, the messages or the value to point at".to_owned());
    }
    if let Ok(nodes) = cast.only_nodes(words) {
        return Ok(Pointed::Nodes(nodes));
    }
    if words.are("nothing") {
        return Ok(Pointed::Nothing);
    }
    if words.are("the client|the clients|client|clients") {
        return Ok(Pointed::Clients);
    }
    let selection = messages::read_selection(cast, words).and_then(|it| match it.label {
        Some(_) => Err("to point at a message, name its kind and not its value".to_owned()),
        None => Ok(it),
    });
    let (value, holders) = words.split_at("at|in|on|of").unwrap_or((words, Words(&[])));
    match (selection, value.0) {
        (Ok(selection), _) => Ok(Pointed::Messages(selection)),
        (_, [value]) if holders.is_empty() => Ok(Pointed::Value(value.text.clone(), Vec::new())),
        (_, [value]) => Ok(Pointed::Value(value.text.clone(), cast.only_nodes(holders)?)),
        (Err(error), _) if words.split_at("from|to").is_some() => Err(error),
        _ => Err(format!(
            "{} is no node, message or value; the nodes are {}. Write a line for each kind of \
             thing, and put a colon before a text",
            quoted(&words.text()),
            list(&cast.names)
        )),
    }
}
