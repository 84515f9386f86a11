//! What the pictures in a test's folder share.

use faultline_foreign::Outcome;
use std::io::{self, Write};
use std::ops::Range;

/// The colour of what a finding is about.
pub(super) const ALARM: &str = "#c4001a";

/// Begins a picture. It has its own background, so that it can be read in a dark viewer.
pub(super) fn begin(file: &mut dyn Write, title: &str, size: [usize; 2]) -> io::Result<()> {
    let [width, height] = size;
    writeln!(
        file,
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" "#
    )?;
    writeln!(file, r#"font-family="Helvetica, Arial, sans-serif" font-size="12">"#)?;
    writeln!(file, "<title>{}</title>", escaped(title))?;
    writeln!(file, r#"<rect width="100%" height="100%" fill="white"/>"#)?;
    writeln!(file, r#"<marker id="arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" "#)?;
    writeln!(file, r#"markerHeight="8" orient="auto"><path d="M0 0 8 4 0 8z"/></marker>"#)?;
    writeln!(file, r#"<text x="16" y="24" font-size="16">{}</text>"#, escaped(title))
}

pub(super) fn end(file: &mut dyn Write) -> io::Result<()> {
    writeln!(file, "</svg>")
}

/// Writes a text. Its anchor is `start`, `middle` or `end`.
pub(super) fn text(
    file: &mut dyn Write,
    [x, y]: [usize; 2],
    anchor: &str,
    text: &str,
) -> io::Result<()> {
    writeln!(file, r#"<text x="{x}" y="{y}" text-anchor="{anchor}">{}</text>"#, escaped(text))
}

/// Any text, on one line, for an element or a quoted attribute of XML or HTML.
pub(super) fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            '"' => escaped.push_str("&quot;"),
            '\u{202d}' | '\u{202e}' | '\u{fffe}' | '\u{ffff}' => escaped.push(' '),
            _ if letter.is_control() => escaped.push(' '),
            _ => escaped.push(letter),
        }
    }
    escaped
}

/// The beginning of a text, of at most so many characters.
pub(super) fn cut(text: &str, characters_max: usize) -> String {
    match text.chars().nth(characters_max) {
        None => text.to_owned(),
        Some(_) => text.chars().take(characters_max.saturating_sub(1)).chain(['…']).collect(),
    }
}

/// Jepsen's colours, to which Maelstrom's tutorial refers: blue, pink and orange.
pub(super) fn colour(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok => "#6db6fe",
        Outcome::Failed => "#fe8fc8",
        Outcome::Unknown => "#ffaa26",
    }
}

/// Which of so many items are drawn: the first ones, or those that lead up to the focus.
pub(super) fn window(count: usize, drawn_max: usize, focus: Option<usize>) -> Range<usize> {
    let end = (focus.unwrap_or(0) + drawn_max / 10).max(drawn_max).min(count);
    end.saturating_sub(drawn_max)..end
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_window_has_the_beginning_or_else_its_focus() {
        assert_eq!(window(30, 100, Some(29)), 0..30);
        assert_eq!((window(900, 100, None), window(900, 100, Some(50))), (0..100, 0..100));
        assert_eq!(window(900, 100, Some(500)), 410..510);
        assert_eq!(window(900, 100, Some(900)), 800..900);
    }

    #[test]
    fn markup_and_control_characters_stay_text() {
        assert_eq!(escaped("<a b=\"&\">\u{1b}\u{ffff}"), "&lt;a b=&quot;&amp;&quot;&gt;  ");
    }
}
