//! Texts as people save them, and how messages and remarks point into them.

use faultline_foreign::excerpt;
use serde_json::Error;
use std::borrow::Cow;

/// How a message ends if the text stops in the middle of something.
pub(crate) const CUT_OFF: &str = "is the file cut off?";

/// The text with line feeds for line ends, and without what editors and terminals add: byte order
/// marks (also those of files that were joined), the end-of-file mark of DOS, colour codes and
/// the fence of Markdown. Every line keeps its number.
pub(crate) fn cleaned(text: &str) -> Cow<'_, str> {
    let mut text = Cow::from(text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}'));
    for (written, meant) in [("\r\n", "\n"), ("\r", "\n"), ("\n\u{feff}", "\n")] {
        if text.contains(written) {
            text = text.replace(written, meant).into();
        }
    }
    if text.contains("\u{1b}[") {
        text = without_colours(&text).into();
    }
    without_frame(&text).map_or(text, Cow::from)
}

/// Empties the lines of a fence of Markdown around a text, and the comments above JSON. `None` if
/// there are none.
fn without_frame(text: &str) -> Option<String> {
    let is_fence = |line: &str| line.trim().starts_with("```");
    let is_above = |line: &&str| line.trim().is_empty() || is_fence(line) || is_comment(line);
    let above: usize = text.split_inclusive('\n').take_while(is_above).map(str::len).sum();
    let (above, mut inside) = text.split_at(above);
    let has_fence = above.lines().any(is_fence);
    let is_json = inside.trim_start().starts_with(['{', '[']);
    if above.trim().is_empty() || !(has_fence || is_json) {
        return None;
    }
    if let Some((before, last)) = inside.trim_end().rsplit_once('\n')
        && has_fence
        && is_fence(last)
    {
        inside = before;
    }
    Some("\n".repeat(above.lines().count()) + inside)
}

/// Whether a line is a comment, as people write them into JSON.
pub(crate) fn is_comment(line: &str) -> bool {
    ["//", "# "].iter().any(|start| line.trim_start().starts_with(start))
}

/// JSON without commas before closing brackets, and with quotes around the numbers that Python
/// writes and JSON lacks. Its lines stay where they are.
pub(crate) fn mended_json(text: &str) -> Cow<'_, str> {
    let (mut mended, mut copied) = (String::new(), 0);
    for at in outside_quotes(text) {
        let is_value = || text[..at].trim_end().ends_with([':', ',', '[']);
        let rest = &text[at..];
        if rest.strip_prefix(',').is_some_and(|it| it.trim_start().starts_with(['}', ']'])) {
            mended.push_str(&text[copied..at]);
            copied = at + 1;
        } else if let Some(word) =
            ["NaN", "Infinity", "-Infinity"].iter().find(|it| rest.starts_with(*it) && is_value())
        {
            mended.extend([&text[copied..at], "\"", word, "\""]);
            copied = at + word.len();
        }
    }
    if copied == 0 { text.into() } else { (mended + &text[copied..]).into() }
}

/// The places of the letters that stand outside double quotes. No quote goes on beyond its line.
fn outside_quotes(text: &str) -> impl Iterator<Item = usize> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    text.char_indices().filter_map(move |(at, letter)| {
        is_quoted = letter != '\n' && is_quoted != (letter == '"' && !is_escaped);
        is_escaped = letter == '\\' && !is_escaped;
        (!is_quoted).then_some(at)
    })
}

fn without_colours(text: &str) -> String {
    let mut parts = text.split("\u{1b}[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let after_code = part.trim_start_matches(|it: char| it.is_ascii_digit() || it == ';');
        match after_code.strip_prefix('m') {
            Some(rest) => plain.push_str(rest),
            None => plain.extend(["\u{1b}[", part]),
        }
    }
    plain
}

/// What is wrong with a text that is not JSON. It does not name the line.
pub(crate) fn json_problem(text: &str, error: &Error) -> String {
    if error.is_eof() {
        return format!("the JSON stops before its end; {CUT_OFF}");
    }
    let line = text.lines().nth(error.line().saturating_sub(1)).unwrap_or_default();
    let rest = &line[line.floor_char_boundary(error.column().saturating_sub(1))..];
    let advice = match rest.chars().next() {
        None => return "a text in quotes is not closed in its line".to_owned(),
        Some('\'' | '“' | '”') => "JSON needs straight double quotes",
        Some('[' | '{') if error.to_string().starts_with("recursion") => "it is nested too deeply",
        Some(_) => "check the commas, quotes and brackets there",
    };
    format!("the JSON is damaged at “{}”; {advice}", excerpt(rest.trim_end()))
}

/// `1 line`, `2 lines`.
pub(crate) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// A text that begins with a capital letter.
pub(crate) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// Counts the parts of a file that are left out for one reason.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct LeftOut {
    pub(crate) count: usize,
    pub(crate) first_line: usize,
}

impl LeftOut {
    pub(crate) fn add(&mut self, line: usize) {
        if self.count == 0 || line < self.first_line {
            self.first_line = line;
        }
        self.count += 1;
    }

    /// The remark about lines that are left out, if there are any.
    pub(crate) fn remark(self, reason: &str) -> Option<String> {
        let Self { count, first_line } = self;
        match count {
            0 => None,
            1 => Some(format!("Line {first_line} is left out: {reason}.")),
            _ => Some(format!("{count} lines are left out, first line {first_line}: {reason}.")),
        }
    }
}
