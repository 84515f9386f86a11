//! The paragraphs, emphasis and code in the texts of a story.

use crate::browser::mount_page::add_styles;
use faultline_scenario::markup::{self, Paragraph, Style};
use std::sync::Once;
use yew::prelude::*;

const OPERATORS: [&str; 8] = ["=", "+", "−", "×", "<", ">", "≤", "≥"];
/// A longer formula may need more than one line on a phone.
const FORMULA_BYTES_MAX: usize = 24;

/// Adds the styles of this chunk. Whatever needs them calls this before.
pub(super) fn add_own_styles() {
    static STYLES: Once = Once::new();
    // Without its styles the glossary is ugly, and still explains everything.
    STYLES.call_once(|| add_styles(include_str!("styles.css")).unwrap_or_default());
}

/// A text with its marks. `view_words` draws what is not code. The first paragraph goes on with
/// whatever stands before it, and all of it may stand in a paragraph or in a button.
pub(super) fn view(text: &str, view_words: &mut dyn FnMut(&str) -> Html) -> Html {
    add_own_styles();
    let mut part = |(style, text): (Style, &str)| match style {
        Style::Emphasis => html! { <em>{ view_words(text) }</em> },
        Style::Code => html! { <code class="story-code">{ text }</code> },
        Style::Plain => with_formulas(text, view_words),
    };
    let paragraph = |(place, parts): (usize, Paragraph<'_>)| {
        let parts: Html = parts.into_iter().map(&mut part).collect();
        match place {
            0 => parts,
            _ => html! { <>{ " " }<span class="paragraph" role="paragraph">{ parts }</span></> },
        }
    };
    markup::parse(text).into_iter().enumerate().map(paragraph).collect()
}

/// A text in whose short formulas no line breaks.
pub(super) fn with_formulas(text: &str, view_words: &mut dyn FnMut(&str) -> Html) -> Html {
    let piece = |(text, is_formula)| match is_formula {
        true => html! { <span class="formula">{ view_words(text) }</span> },
        false => view_words(text),
    };
    split_at_formulas(text).into_iter().map(piece).collect()
}

/// The pieces of a text, and whether each is a short formula, in which no line should break.
fn split_at_formulas(text: &str) -> Vec<(&str, bool)> {
    let words: Vec<&str> = text.split(' ').collect();
    let (mut pieces, mut done, mut start) = (Vec::new(), 0, 0);
    for group in words.chunk_by(|one, next| OPERATORS.contains(one) || OPERATORS.contains(next)) {
        let end = start + group.iter().map(|word| word.len() + 1).sum::<usize>() - 1;
        if group.len() > 1 && end - start <= FORMULA_BYTES_MAX {
            pieces.extend([(&text[done..start], false), (&text[start..end], true)]);
            done = end;
        }
        start = end + 1;
    }
    pieces.push((&text[done..], false));
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_formula_is_one_piece() {
        let pieces = split_at_formulas("So N − W < R holds.");
        assert_eq!(pieces, [("So ", false), ("N − W < R", true), (" holds.", false)]);
        for text in ["", "two  spaces", "1 + 2 + 3 + 4 + 5 + 6 + 7 = 28"] {
            assert_eq!(split_at_formulas(text), [(text, false)]);
        }
    }
}
