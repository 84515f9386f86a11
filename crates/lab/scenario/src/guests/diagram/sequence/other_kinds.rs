//! Tells PlantUML's other diagrams from its sequence diagrams. They all begin with `@startuml`.

use super::{Line, first_word, is_among};
use crate::catalogue::words::say;
use crate::guests::diagram::TextError;
use crate::guests::diagram::reading::at;

/// The words with which the lines of each kind begin.
const KEYWORDS: [(&str, &str); 7] = [
    ("state", "state"),
    ("class", "class abstract interface enum annotation namespace struct object map"),
    ("activity", "start stop if while repeat fork switch"),
    ("use-case", "usecase"),
    ("component", "component node cloud artifact folder frame storage"),
    ("timing", "robust concise clock binary"),
    ("other", "package rectangle agent card nwdiag salt archimate allowmixing"),
];

/// The error for a line that is no message, if it belongs to another kind of diagram.
pub(super) fn error((number, text): Line<'_>) -> Option<TextError> {
    let reason = say("diagram-error-plantuml-kind", &[("kind", kind(text)?.into())]);
    Some(at(Some(number))(reason))
}

fn kind(text: &str) -> Option<&'static str> {
    let (word, rest) = first_word(text);
    // Before an arrow, such a word is a name.
    if !rest.starts_with(['-', '<', '.', '*'])
        && let Some((kind, _)) = KEYWORDS.iter().find(|(_, words)| is_among(&word, words))
    {
        return Some(kind);
    }
    let head = text.split(':').next().unwrap_or(text).trim();
    let has = |signs: &[&str]| signs.iter().any(|sign| head.contains(sign));
    // What follows a keyword of sequence diagrams is free text.
    let is_keyword = word.chars().all(char::is_alphabetic) && super::plantuml::is_keyword(&word);
    Some(match word.as_str() {
        "entity" if text.ends_with('{') => "class",
        "hide" if text.ends_with("empty description") => "state",
        "left" | "top" if text.ends_with(" direction") => "other",
        _ if is_keyword || text.starts_with(['!', '=', '.', '…']) => return None,
        _ if has(&["[*]"]) => "state",
        _ if has(&["(*)"]) || text.starts_with(':') && text.ends_with(';') => "activity",
        _ if has(&["<|-", "-|>", "<|.", ".|>", "*--", "--*"]) => "class",
        _ if head.starts_with('(') || has(&["> ("]) => "use-case",
        _ if has(&["..>", "<..", "-up-", "-down-", "-left-", "-right-"]) => "other",
        _ if head.starts_with('[') && has(&["] -", "]-"]) => "component",
        _ => return None,
    })
}
