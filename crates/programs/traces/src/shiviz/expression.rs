//! The regular expressions of ShiViz, which are JavaScript's and come from strangers. They run in
//! an engine that never backtracks.

use super::Part;
use crate::text::LeftOut;
use faultline_foreign::excerpt;
use regex_lite::{Captures, Regex, RegexBuilder};

/// How many bytes an expression may have.
const BYTES_MAX: usize = 1_000;
/// How many bytes it may take when it is compiled.
const COMPILED_BYTES_MAX: usize = 50_000;
/// The time of a search grows with that size times the length of the log, which may be this much.
const WORK_MAX: u64 = 40_000_000_000;
/// How many lines an entry may have that an expression finds. A search sees twice as many, so that
/// it cannot read the whole log again for each entry.
const ENTRY_LINES_MAX: usize = 16;
/// How many times the searches together may see each byte of the log.
const PASSES_MAX: usize = 4 * ENTRY_LINES_MAX;
/// How many bytes a log may have that needs an expression.
const MATCHED_BYTES_MAX: usize = 32 << 20;

/// An expression that finds the entries of a log.
pub(super) fn for_entries(source: &str, log_bytes: usize) -> Result<Regex, String> {
    let expression = compile(source, log_bytes)?;
    let has = |group: &&str| expression.capture_names().any(|name| name == Some(group));
    match ["host", "clock", "event"].into_iter().find(|group| !has(group)) {
        Some(group) => Err(format!("the expression lacks the group (?<{group}>…)")),
        None => Ok(expression),
    }
}

pub(crate) fn compile(source: &str, log_bytes: usize) -> Result<Regex, String> {
    if source.len() > BYTES_MAX {
        return Err(format!("an expression has at most {BYTES_MAX} bytes"));
    }
    let mut builder = RegexBuilder::new(&translate(source));
    let refuse = |why: String| format!("the expression {} cannot be used: {why}", excerpt(source));
    let built = builder.multi_line(true).size_limit(COMPILED_BYTES_MAX).build();
    built.map_err(|error| refuse(problem(source, &error.to_string()).to_owned()))?;
    let allowed = (WORK_MAX / (log_bytes as u64 + 1)).min(COMPILED_BYTES_MAX as u64);
    let built = builder.size_limit(allowed as usize).build();
    built.map_err(|_| refuse(format!("it would take too long in a log of {log_bytes} bytes")))
}

/// Why an expression was not compiled. The engine tells its errors apart only by their texts.
fn problem(source: &str, error: &str) -> &'static str {
    if ["(?=", "(?!", "(?<=", "(?<!"].iter().any(|it| source.contains(it)) {
        "it looks ahead or behind, which is not supported; match that text instead"
    } else if error.contains("backreference") || source.contains(r"\k<") {
        "it refers back to a group, which is not supported; repeat the pattern of that group"
    } else if error.contains("limit") || error.contains("nesting") {
        "it is too large; use * or + in place of large counts"
    } else if error.contains("duplicate") {
        "two of its groups have the same name"
    } else {
        "it is not a valid regular expression; check that its brackets are closed, and put a \
         backslash before characters such as ( [ * + ? to match them literally"
    }
}

/// Escapes what JavaScript takes literally: a brace that counts nothing, and some signs in a class.
fn translate(source: &str) -> String {
    let source = source.replace("[^]", r"[\s\S]");
    let (mut translated, mut is_in_class) = (String::new(), false);
    let mut letters = source.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => match letters.next() {
                Some((_, sign @ ('<' | '>'))) => translated.push(sign),
                escaped => translated.extend([letter].into_iter().chain(escaped.map(|it| it.1))),
            },
            '[' | '&' | '~' if is_in_class => translated.extend(['\\', letter]),
            '{' if !is_in_class && !is_count(&source[at + 1..]) => translated.push_str(r"\{"),
            _ => {
                is_in_class = letter == '[' || (is_in_class && letter != ']');
                translated.push(letter);
            }
        }
    }
    translated
}

/// Whether this follows the brace of `{2}`, `{2,}` or `{2,5}`.
fn is_count(rest: &str) -> bool {
    let inside = rest.split_once('}').map_or("", |(inside, _)| inside);
    inside.starts_with(|first: char| first.is_ascii_digit())
        && inside.chars().all(|letter| letter.is_ascii_digit() || letter == ',')
}

/// Gives `take` each match and the number of its first line, and counts the lines between them.
pub(crate) fn for_each_match<'t>(
    part: Part<'t>,
    expression: &Regex,
    skipped_lines: &mut LeftOut,
    mut take: impl FnMut(&Captures<'t>, usize) -> Result<(), String>,
) -> Result<(), String> {
    let Part { text, mut line, .. } = part;
    if text.len() > MATCHED_BYTES_MAX {
        let what = "a log with an expression of its own";
        return Err(format!("{what} has at most {MATCHED_BYTES_MAX} bytes"));
    }
    let (mut at, mut seen) = (0, 0);
    while at < text.len() {
        let middle = after_lines(text, at);
        let end = after_lines(text, middle);
        seen += end - at;
        if seen > PASSES_MAX * text.len() {
            return Err(format!("line {line}: each entry must begin in a line of its own"));
        }
        let found = expression.captures_at(&text[..end], at);
        let span = found.as_ref().and_then(|groups| Some(groups.get(0)?.range()));
        let span = span.filter(|span| span.start < middle && !span.is_empty());
        let skipped = &text[at..span.as_ref().map_or(middle, |span| span.start)];
        let whole_lines = skipped.split_inclusive('\n').filter(|it| it.ends_with('\n'));
        for (number, _) in (line..).zip(whole_lines).filter(|it| !it.1.trim().is_empty()) {
            skipped_lines.add(number);
        }
        if let (Some(groups), Some(_)) = (&found, &span) {
            take(groups, line + skipped.matches('\n').count())?;
        }
        let next = span.map_or(middle, |span| span.end);
        line += text[at..next].matches('\n').count();
        at = next;
    }
    Ok(())
}

/// Where the text goes on after [`ENTRY_LINES_MAX`] lines from a place.
fn after_lines(text: &str, from: usize) -> usize {
    let end = text[from..].match_indices('\n').nth(ENTRY_LINES_MAX - 1);
    end.map_or(text.len(), |(at, _)| from + at + 1)
}
