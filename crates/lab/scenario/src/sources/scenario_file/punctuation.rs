//! Mends the punctuation of a file that went through a word processor, a slide or a chat. What is
//! inside a string stays as it is, and so do the numbers of all lines.

use super::Syntax;
use crate::base::typography::is_invisible;

const DOUBLE_QUOTES: [char; 7] = ['"', '“', '”', '„', '‟', '«', '»'];
const SINGLE_QUOTES: [char; 4] = ['\'', '‘', '’', '‚'];
/// The fence around a block of code in Markdown.
const FENCE: &str = "```";

/// The text from the first character that tells its syntax.
pub(super) fn start(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|it: char| it.is_whitespace() || is_invisible(it));
        match comment_len(text, Syntax::Json) {
            Some(len) => text = &text[len..],
            None => return text,
        }
    }
}

/// The text with plain spaces and quotation marks, and without the fences of Markdown. JSON also
/// loses its comments, and commas before a closing bracket.
pub(super) fn mend(text: &str, syntax: Syntax) -> String {
    let text = if text.contains('\n') { text.to_owned() } else { text.replace('\r', "\n") };
    let mut mended = String::with_capacity(text.len());
    let mut rest = &*text;
    while let Some(letter) = rest.chars().next() {
        let mut len = letter.len_utf8();
        if let Some(comment) = comment_len(rest, syntax) {
            len = comment;
            mended.extend(rest[..len].chars().map(|it| if it == '\n' { it } else { ' ' }));
        } else if let Some(quotes) = quotes_like(letter) {
            let Some(string) = copy_string(rest, quotes, syntax, &mut mended) else {
                // The parser says which string has no end.
                return mended + rest;
            };
            len = string;
        } else if letter == '\\' {
            // An error in any case, and strings after it would each be searched to the line's end.
            return mended + rest;
        } else if letter.is_whitespace() && !letter.is_ascii() {
            mended.push(' ');
        } else if !is_invisible(letter) {
            if syntax == Syntax::Json && matches!(letter, '}' | ']') {
                remove_last_comma(&mut mended);
            }
            mended.push(letter);
        }
        rest = &rest[len..];
    }
    mended
}

/// The length of the comment or the fence with which a text begins.
fn comment_len(text: &str, syntax: Syntax) -> Option<usize> {
    let starts_line = if syntax == Syntax::Toml { "#" } else { "//" };
    if text.starts_with(starts_line) || text.starts_with(FENCE) {
        return Some(text.find(['\n', '\r']).unwrap_or(text.len()));
    }
    let block = text.strip_prefix("/*").filter(|_| syntax == Syntax::Json)?;
    Some(block.find("*/").map_or(text.len(), |end| end + "/**/".len()))
}

fn remove_last_comma(text: &mut String) {
    let end = text.trim_end().len();
    if text[..end].ends_with(',') {
        text.replace_range(end - 1..end, " ");
    }
}

/// The quotation marks of the same kind as this one, the plain one first.
fn quotes_like(letter: char) -> Option<&'static [char]> {
    [&DOUBLE_QUOTES[..], &SINGLE_QUOTES].into_iter().find(|quotes| quotes.contains(&letter))
}

/// Copies the string with which a text begins, and returns its length there; `None` if it has no
/// end.
fn copy_string(text: &str, quotes: &[char], syntax: Syntax, to: &mut String) -> Option<usize> {
    let is_long = syntax == Syntax::Toml && after_quotes(text, quotes, 3).is_some();
    let (marks, plain) = (if is_long { 3 } else { 1 }, &quotes[..1]);
    let escapes = plain == ['"'];
    if (escapes || syntax == Syntax::Toml)
        && let Some(inside) = after_quotes(text, plain, marks)
        && let Some((_, rest)) = split_at_end(inside, plain, marks, escapes, &mut |_, _| true)
    {
        let len = text.len() - rest.len();
        to.push_str(&text[..len]);
        return Some(len);
    }
    // These marks also stand inside sentences: as a pair, or as an apostrophe.
    let mut is_quoting = false;
    let mut is_end = |before: &str, after: &str| {
        let next = after.chars().find(|it| *it == '\n' || !it.is_whitespace());
        let ends_value = next.is_none_or(|it| "\n,:=]}#".contains(it));
        let opens = !ends_value && (before.is_empty() || before.ends_with([' ', '(']));
        is_long || !std::mem::replace(&mut is_quoting, opens) && ends_value
    };
    let inside = after_quotes(text, quotes, marks)?;
    let (inside, rest) = split_at_end(inside, quotes, marks, escapes, &mut is_end)?;
    to.push_str(&"\"".repeat(marks));
    let mut is_escaped = false;
    for letter in inside.chars() {
        if letter == '"' && !is_escaped || letter == '\\' && !escapes {
            to.push('\\');
        }
        is_escaped = escapes && letter == '\\' && !is_escaped;
        to.push(letter);
    }
    to.push_str(&"\"".repeat(marks));
    Some(text.len() - rest.len())
}

/// What follows so many quotation marks, if the text begins with them.
fn after_quotes<'a>(text: &'a str, quotes: &[char], marks: usize) -> Option<&'a str> {
    (0..marks).try_fold(text, |text, _| text.strip_prefix(quotes))
}

/// The content of a string and what follows its closing marks. Only a string with three marks goes
/// on in the next line.
fn split_at_end<'a>(
    text: &'a str,
    quotes: &[char],
    marks: usize,
    escapes: bool,
    is_end: &mut dyn FnMut(&str, &str) -> bool,
) -> Option<(&'a str, &'a str)> {
    let mut is_escaped = false;
    for (at, letter) in text.char_indices().take_while(|(_, it)| marks > 1 || *it != '\n') {
        let rest = after_quotes(&text[at..], quotes, marks).filter(|_| !is_escaped);
        // Of four marks in a row the last three close the string.
        let rest = rest.filter(|rest| marks == 1 || !rest.starts_with(quotes));
        if let Some(rest) = rest.filter(|rest| is_end(&text[..at], rest)) {
            return Some((&text[..at], rest));
        }
        is_escaped = escapes && letter == '\\' && !is_escaped;
    }
    None
}
