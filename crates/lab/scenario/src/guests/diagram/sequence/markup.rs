//! Turns the formatted texts of Mermaid and PlantUML into one plain line.

use super::is_among;
use crate::guests::diagram::reading::is_invisible;

/// The tags that only format. Anything else in angle brackets is text, as in `<PREPARE, 1>`.
const TAGS: &str = "b i u s w em strong del strike sub sup small code span font color back size";
const ENTITIES: [(&str, char); 6] =
    [("lt", '<'), ("gt", '>'), ("amp", '&'), ("quot", '"'), ("apos", '\''), ("nbsp", ' ')];
/// How many bytes a tag or an entity has at most.
const CODE_BYTES_MAX: usize = 48;

pub(super) fn plain_text(text: &str) -> String {
    let mut text = text.replace("\\n", " ").replace("\\t", " ");
    for emphasis in ["**", "\"\""] {
        if text.matches(emphasis).count().is_multiple_of(2) {
            text = text.replace(emphasis, "");
        }
    }
    let (mut plain, mut rest) = (String::new(), text.as_str());
    while let Some(letter) = rest.chars().next() {
        let code = tag(rest).or_else(|| entity(rest));
        let (shown, length) = code.unwrap_or((Some(letter), letter.len_utf8()));
        plain.extend(shown.filter(|letter| !is_invisible(*letter)));
        rest = &rest[length..];
    }
    plain.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// What the tag at the start of a text shows, and its length.
fn tag(text: &str) -> Option<(Option<char>, usize)> {
    let inside = up_to(text.strip_prefix('<')?, b'>')?;
    let name = inside.trim_matches('/').split([' ', ':']).next()?.to_ascii_lowercase();
    let is_break = name == "br";
    (is_break || is_among(&name, TAGS)).then_some((is_break.then_some(' '), inside.len() + 2))
}

/// The character for the entity at the start of a text, and its length. Mermaid writes `#59;`.
fn entity(text: &str) -> Option<(Option<char>, usize)> {
    let inside = up_to(text.strip_prefix(['&', '#'])?, b';')?;
    let named = ENTITIES.iter().find(|(name, _)| *name == inside).map(|(_, letter)| *letter);
    let letter = named.or_else(|| char::from_u32(inside.trim_start_matches('#').parse().ok()?))?;
    Some((Some(letter), inside.len() + 2))
}

fn up_to(text: &str, end: u8) -> Option<&str> {
    Some(&text[..text.bytes().take(CODE_BYTES_MAX).position(|byte| byte == end)?])
}
