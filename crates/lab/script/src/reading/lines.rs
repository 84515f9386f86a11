//! Splits a text into lines, and undoes what editors and word processors have done to it.

use super::prose::{self, Prose};
use crate::base::limits::{BYTES_MAX, LINES_MAX};
use crate::base::report::Remark;

/// A line that is neither empty nor a comment.
pub(crate) struct SourceLine {
    pub(crate) number: usize,
    /// How far it is indented, in spaces.
    pub(crate) indent: usize,
    /// Its text, with single spaces.
    pub(crate) text: String,
}

const TAB_WIDTH: usize = 4;

/// The lines that say something.
///
/// # Errors
/// If the text is too long.
pub(crate) fn split(text: &str) -> Result<Vec<SourceLine>, Remark> {
    if text.len() > BYTES_MAX {
        let line = text.bytes().take(BYTES_MAX).filter(|byte| *byte == b'\n').count() + 1;
        return Err(Remark::error(line, format!("a script has at most {BYTES_MAX} bytes")));
    }
    let lines: Vec<SourceLine> = all(text).take(LINES_MAX + 1).collect();
    match lines.get(LINES_MAX) {
        Some(line) => {
            Err(Remark::error(line.number, format!("a script has at most {LINES_MAX} lines")))
        }
        None => Ok(lines),
    }
}

/// Every line as it is written.
pub(crate) fn verbatim(text: &str) -> impl Iterator<Item = &str> {
    // Word processors end a line with a vertical tab or a separator of Unicode.
    let ends = ['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];
    text.split('\n').flat_map(move |line| line.trim_end_matches('\r').split(ends))
}

/// The lines that say something, without a limit.
pub(crate) fn all(text: &str) -> impl Iterator<Item = SourceLine> {
    let mut awaits_link = false;
    (1..).zip(verbatim(text)).filter_map(move |(number, line)| {
        let visible: String = line.chars().filter(|letter| !is_invisible(*letter)).collect();
        let spaces = visible.chars().take_while(|letter| letter.is_whitespace());
        let indent = spaces.map(|space| if space == '\t' { TAB_WIDTH } else { 1 }).sum();
        let text = visible.split_whitespace().collect::<Vec<_>>().join(" ");
        let is_fence = text.starts_with("```") || text.starts_with("~~~");
        // A mail program may wrap the link after `from` directly before its `#`.
        let is_link = awaits_link && (text.starts_with("#s1=") || text.starts_with("#p="));
        awaits_link = prose::text_after(&text, "from")
            .is_some_and(|rest| rest.is_empty() || rest.contains("://") && !rest.contains('='));
        let is_comment = text.starts_with(['#', '＃']) && !is_link || text.starts_with("// ");
        let is_silent = text.is_empty() || is_fence || is_comment;
        (!is_silent).then_some(SourceLine { number, indent, text })
    })
}

/// Controls, the soft hyphen, spaces without width, and marks that turn the direction of writing.
/// The joiners stay, because Persian words and emoji need them.
fn is_invisible(letter: char) -> bool {
    (letter.is_control() && letter != '\t')
        || matches!(letter, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
        || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

impl SourceLine {
    /// The rest of the line, if it begins with this keyword. A colon may follow that.
    pub(crate) fn text_after(&self, keyword: &str) -> Option<&str> {
        prose::text_after(&self.text, keyword)
    }

    /// Another text in the place of this line; `None` if that says nothing.
    pub(super) fn with_text(&self, text: &str) -> Option<Self> {
        all(text).next().map(|line| Self { text: line.text, ..*self })
    }

    /// The number, bullet or `>` that a list or a mail has put before the line, and the rest.
    pub(crate) fn list_mark(&self) -> Option<(&str, &str)> {
        let is_mark = |letter: char| letter.is_ascii_digit() || ".():|、-*•◦·>".contains(letter);
        let (mark, rest) = self.text.split_once(' ').unwrap_or((&self.text, ""));
        let quotation = || self.text.strip_prefix('>').map(|rest| (">", rest));
        mark.chars().all(is_mark).then_some((mark, rest)).or_else(quotation)
    }

    /// Only the title may come before the line that names the protocol.
    pub(crate) fn is_title(&self) -> bool {
        self.text_after("title").is_some()
    }

    /// The text, if it is a caption.
    pub(crate) fn caption(&self) -> Option<&str> {
        prose::read(&self.text).filter(|(kind, _)| *kind == Prose::Caption).map(|(_, text)| text)
    }
}
