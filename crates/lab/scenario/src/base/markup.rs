//! What the texts of a story may have besides words: paragraphs, `*emphasis*` and `` `code` ``.
//!
//! There is no HTML, no link and no escape. A mark counts only in a pair around whole words, so
//! that `2*3*4`, `n1>*` and `snake_case` stay as they are.

use faultline_picture::is_ideographic;

/// How a part of a text is set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    /// As the text around it.
    Plain,
    /// It stood between asterisks.
    Emphasis,
    /// It stood between backticks.
    Code,
}

/// The parts of a paragraph, without their marks.
pub type Paragraph<'a> = Vec<(Style, &'a str)>;

/// The paragraphs of a text, which empty lines separate.
#[must_use]
pub fn parse(text: &str) -> Vec<Paragraph<'_>> {
    let (mut paragraphs, mut start, mut end) = (Vec::new(), 0, 0);
    for line in text.split_inclusive('\n').chain([""]) {
        end += line.len();
        if line.trim().is_empty() {
            let paragraph = text[start..end].trim();
            paragraphs.extend((!paragraph.is_empty()).then(|| parts(paragraph)));
            start = end;
        }
    }
    paragraphs
}

/// A text without its marks, with one empty line between its paragraphs.
#[must_use]
pub fn plain(text: &str) -> String {
    let join = |parts: Paragraph<'_>| parts.into_iter().map(|(_, part)| part).collect::<String>();
    parse(text).into_iter().map(join).collect::<Vec<_>>().join("\n\n")
}

fn parts(text: &str) -> Paragraph<'_> {
    let (mut parts, mut start) = (Vec::new(), 0);
    for (place, mark) in text.match_indices(['*', '`']) {
        let (before, rest) = (&text[..place], &text[place + 1..]);
        let Some((inside, after)) = rest.split_once(mark).filter(|_| place >= start) else {
            continue;
        };
        let style = if mark == "*" { Style::Emphasis } else { Style::Code };
        let is_apart = before.chars().next_back().is_none_or(precedes_word)
            && after.chars().next().is_none_or(follows_word);
        if is_apart && is_whole(style, inside) {
            parts.extend([(Style::Plain, &text[start..place]), (style, inside)]);
            start = text.len() - after.len();
        }
    }
    parts.push((Style::Plain, &text[start..]));
    parts.retain(|(_, part)| !part.is_empty());
    parts
}

/// Whether what stands between two marks can be meant by them.
fn is_whole(style: Style, inside: &str) -> bool {
    let begins = |letter: char| letter.is_alphanumeric() || "“‘\"«¿¡".contains(letter);
    let ends = |letter: char| letter.is_alphanumeric() || "”’\"»!?.%！？。".contains(letter);
    match style {
        Style::Emphasis => inside.starts_with(begins) && inside.ends_with(ends),
        Style::Code | Style::Plain => !inside.is_empty() && inside.trim() == inside,
    }
}

fn precedes_word(letter: char) -> bool {
    letter.is_whitespace() || is_ideographic(letter) || "([“‘„«¿¡\"—–".contains(letter)
}

fn follows_word(letter: char) -> bool {
    letter.is_whitespace() || is_ideographic(letter) || ".,;:!?)]”’“»\"'—–-…".contains(letter)
}

#[cfg(test)]
mod tests {
    use super::Style::{Code, Emphasis, Plain};
    use super::*;

    #[test]
    fn marks_around_whole_words_count_and_empty_lines_separate_paragraphs() {
        let text = "\nIt is *not yet* so (`a*b* <i>`).\r\n \r\n\n*Größe*:\n`x`’s";
        let first = [(Plain, "It is "), (Emphasis, "not yet"), (Plain, " so (")];
        let first = [&first[..], &[(Code, "a*b* <i>"), (Plain, ").")]].concat();
        let second = vec![(Emphasis, "Größe"), (Plain, ":\n"), (Code, "x"), (Plain, "’s")];
        assert_eq!(parse(text), [first, second]);
        assert_eq!(plain(text), "It is not yet so (a*b* <i>).\n\nGröße:\nx’s");
        assert_eq!(plain("*one\n\ntwo*"), "*one\n\ntwo*", "no pair spans two paragraphs");
    }

    #[test]
    fn marks_count_beside_chinese_and_after_an_inverted_question_mark() {
        let chinese =
            [(Plain, "它"), (Emphasis, "还没有"), (Plain, "提交（"), (Code, "x"), (Plain, "）。")];
        assert_eq!(parse("它*还没有*提交（`x`）。"), [chinese]);
        assert_eq!(
            parse("¿*Quién* gana?"),
            [[(Plain, "¿"), (Emphasis, "Quién"), (Plain, " gana?")]]
        );
    }

    #[test]
    fn texts_that_only_contain_such_characters_read_as_before() {
        for text in [
            "2*3*4",
            "2 * 3 * 4",
            "2 *3*4",
            "n1>*",
            "n1>* and *>n2 and n3>*",
            "*p points at n1>*",
            "*.log and *.tmp",
            "A* and B* search",
            "**",
            "**bold**",
            "* one\n* two",
            "_a_ snake_case __init__",
            "`quoted' and `more'",
            "``TeX'' and ` `",
            "<b>x</b> [a](https://example.org)",
        ] {
            assert_eq!(parse(text), [[(Plain, text)]]);
        }
    }

    #[test]
    fn no_short_text_loses_more_than_pairs_of_marks_and_space() {
        const LETTERS: [char; 6] = ['*', '`', ' ', '\n', 'é', '.'];
        for number in 0..6_usize.pow(6) {
            let text: String = (0..6).map(|it| LETTERS[number / 6_usize.pow(it) % 6]).collect();
            let plain = plain(&text);
            let lost = |letter| text.matches(letter).count() - plain.matches(letter).count();
            assert_eq!([lost('é'), lost('.'), lost('*') % 2, lost('`') % 2], [0; 4], "{text:?}");
        }
    }
}
