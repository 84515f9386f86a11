//! Finds the message in a line of a log. Pictures have space for few words, and a logger's prefix
//! would take all of it.

const LEVELS: [&str; 9] =
    ["trace", "debug", "info", "notice", "warn", "warning", "error", "severe", "fatal"];
/// What surrounds and separates the parts of a prefix.
const MARKS: [char; 9] = ['[', ']', '(', ')', '{', '}', ':', ',', '|'];

/// A line of the node with this name, from the first word of its message on.
pub(super) fn without_prefix<'t>(line: &'t str, node: &str) -> &'t str {
    if let Some(message) = in_logfmt(line) {
        return message;
    }
    let (mut message, mut rest) = (line.trim(), line.trim());
    while let Some((part, later)) = first_part(rest, node) {
        let is_sender = later.starts_with(['<', '→']) || later.starts_with("->");
        let is_separator = ["-", "--", "---", "|", ":"].contains(&part) && message == rest;
        if is_sender || !later.contains(char::is_alphabetic) {
            break;
        } else if is_separator || is_prefix(part, node) {
            message = later;
        } else if !part.starts_with('[') && part.contains(char::is_lowercase) {
            break;
        }
        // A thread such as `[main]` or a topic such as `VOTE` goes only with a later part.
        rest = later;
    }
    message
}

/// The value of `msg` in a line such as `level=INFO msg="asks n7"`.
fn in_logfmt(line: &str) -> Option<&str> {
    let (before, value) = line.split_once("msg=")?;
    let message = match value.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"').map_or(quoted, |(message, _)| message),
        None => value,
    };
    let is_among_fields = before.split_whitespace().all(|word| word.contains('='));
    (is_among_fields && !message.is_empty()).then_some(message)
}

/// The first word, a whole bracket or the name of the node, and what follows it.
fn first_part<'t>(text: &'t str, node: &str) -> Option<(&'t str, &'t str)> {
    let is_name = text.strip_prefix(node).is_some_and(|rest| rest.starts_with([' ', ':', ',']));
    // Python writes `INFO:root:elected`.
    let level =
        text.split_once(':').filter(|(level, rest)| is_level(level) && !rest.starts_with(' '));
    let end = match level {
        Some((level, rest)) => level.len() + 1 + rest.find(':').unwrap_or(0),
        None if is_name && !node.is_empty() => node.len(),
        None if text.starts_with('[') => text.find(']')? + 1,
        None => text.find(char::is_whitespace)?,
    };
    Some((&text[..end], text[end..].trim_start_matches([':', ',']).trim_start()))
}

fn is_prefix(part: &str, node: &str) -> bool {
    let is_known = |word: &str| {
        let bare = word.trim_matches(MARKS);
        let is_time = bare.len() > 5 && bare.chars().all(|it| "0123456789:./-+,TZ".contains(it));
        let is_source =
            [".go:", ".rs:", ".py:", ".java:", ".cc:"].iter().any(|it| word.contains(it));
        let is_path = bare.starts_with(char::is_alphabetic)
            && (bare.contains("::") || bare.split('.').filter(|it| !it.is_empty()).count() > 2);
        // In `error: disk full` it is a part of the message.
        let is_shouted = !word.contains(char::is_lowercase) || part.starts_with('[');
        let level = bare.split(':').next().unwrap_or(bare);
        is_time || is_source || is_path || (is_level(level) && (is_shouted || level != bare))
    };
    part.trim_matches(MARKS) == node || part.split_whitespace().any(is_known)
}

fn is_level(word: &str) -> bool {
    LEVELS.iter().any(|level| word.eq_ignore_ascii_case(level))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_prefixes_of_usual_loggers_are_skipped() {
        for line in [
            "[INFO  store::consensus] is elected",
            "INFO store::consensus: is elected",
            "LEAD S1 is elected",
            "10:00:50 S1: is elected",
            "raft.go:34: [S1] is elected",
            "INFO [main] org.example.Raft - is elected",
            "INFO:root:is elected",
            "level=info msg=\"is elected\" term=2",
            "is elected",
        ] {
            assert_eq!(without_prefix(line, "S1"), "is elected", "{line}");
        }
    }

    #[test]
    fn no_word_of_a_message_is_taken_for_a_prefix() {
        for line in [
            "panic: index out of range",
            "error: disk full",
            "3 entries are new",
            "[AppendEntries] rejected",
            "GET /books",
            "S1 -> S2 asks",
            "S10 asks",
            "INFO",
        ] {
            assert_eq!(without_prefix(line, "S1"), line);
        }
    }
}
