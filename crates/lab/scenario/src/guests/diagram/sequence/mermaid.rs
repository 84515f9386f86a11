//! The lines of Mermaid's `sequenceDiagram`.

use super::{
    Arrow, Block, Builder, Delivery, Line, Participant, Statement, first_word, is_among, unknown,
};
use crate::guests::diagram::{Diagram, TextError};

const STYLES: &str = "sequencediagram autonumber activate deactivate and link links \
                      properties details acctitle accdescr";
/// What may follow the shaft of an arrow, the longer ones first.
const HEADS: [&str; 9] = [">>", ">", ")", "x", "X", "|\\", "|/", "\\\\", "//"];
/// The heads of half arrows that point to the left.
const REVERSED_HEADS: [&str; 4] = ["/|", "\\|", "//", "\\\\"];

/// Reads a diagram, and the title in the front matter at the end of the lines `before` it.
pub(super) fn read<'a>(before: &[Line<'a>], lines: &[Line<'a>]) -> Result<Diagram, TextError> {
    let mut builder = Builder::default();
    let mut before = before.iter().rev().filter(|(_, text)| !text.starts_with("%%"));
    if before.next().is_some_and(|(_, text)| *text == "---") {
        for &line in before.take_while(|(_, text)| *text != "---") {
            if let Some(title) = line.1.strip_prefix("title:") {
                builder.add(line, Statement::Title(title.trim_matches([' ', '"', '\'']).into()))?;
            }
        }
    }
    let mut lines = lines.iter().copied();
    while let Some((number, text)) = lines.next() {
        if let Some(end) = end_of_settings(text) {
            lines.find(|(_, later)| later.contains(end)).ok_or_else(|| unknown((number, text)))?;
        } else if !is_comment(text) {
            for part in statements_in(text) {
                let line = (number, part);
                builder.add(line, statement(part).ok_or_else(|| unknown(line))?)?;
            }
        }
    }
    builder.finish()
}

fn is_comment(text: &str) -> bool {
    text.starts_with(['%', '#']) || text.starts_with("```")
}

/// What ends a directive or a description that goes on after this line.
fn end_of_settings(text: &str) -> Option<&'static str> {
    let (word, rest) = first_word(text);
    let end = match word.as_str() {
        "%%" if text.starts_with("%%{") => "}%%",
        "accdescr" if rest.starts_with('{') => "}",
        _ => return None,
    };
    (!text.contains(end)).then_some(end)
}

/// A semicolon ends a statement, unless it ends an entity or is followed by more of a label.
fn statements_in(line: &str) -> Vec<&str> {
    let (mut parts, mut start, mut end) = (Vec::new(), 0, 0);
    let mut pieces = line.split(';').peekable();
    while let Some(piece) = pieces.next() {
        end += piece.len();
        let is_entity = piece.trim_end_matches(char::is_alphanumeric).ends_with(['#', '&']);
        let is_statement = |next: &str| {
            !line[start..end].contains(':') || next.is_empty() || statement(next).is_some()
        };
        if pieces.peek().is_none_or(|next| !is_entity && is_statement(next.trim())) {
            parts.push(line[start..end].trim());
            start = end + 1;
        }
        end += 1;
    }
    parts.retain(|part| !part.is_empty());
    parts
}

fn statement(text: &str) -> Option<Statement<'_>> {
    let (word, rest) = first_word(text);
    Some(match word.as_str() {
        _ if is_comment(text) => Statement::Style,
        // A participant may have the name of a keyword.
        _ if rest.starts_with("->") || rest.starts_with("-->") => message(text)?,
        _ if rest.starts_with(['-', '<']) && text.contains(':') && message(text).is_some() => {
            message(text)?
        }
        "participant" | "actor" => Statement::Declare(participant(rest)?),
        "create" => Statement::Declare(participant(first_word(rest).1)?),
        "title" => Statement::Title(rest.trim_start_matches(':').into()),
        "note" => note(rest)?,
        "box" | "rect" => Statement::Open(Block::Plain),
        "loop" | "alt" | "opt" | "critical" => Statement::Open(Block::Once),
        "par" | "par_over" => Statement::Open(Block::Parallel),
        "destroy" => Statement::Remark("diagram-remark-destroyed"),
        "break" => Statement::Open(Block::Exception),
        "else" | "option" => Statement::Else,
        "end" if rest.is_empty() || is_comment(rest) => Statement::End,
        word if is_among(word, STYLES) => Statement::Style,
        _ => message(text)?,
    })
}

/// `A`, `A as Alice`, or `A@{ "type": "database", "alias": "Alice" }`.
fn participant(text: &str) -> Option<Participant<'_>> {
    let text = text.split("%%").next()?;
    let is_space = char::is_whitespace;
    let lower = text.to_ascii_lowercase();
    let mut places = lower.match_indices("as").map(|(at, _)| (&text[..at], &text[at + 2..]));
    let named = places.find(|(id, name)| id.ends_with(is_space) && name.starts_with(is_space));
    let (id, name) = named.map_or((text, None), |(id, name)| (id, Some(name)));
    let (id, settings) = id.split_once("@{").unwrap_or((id, ""));
    let alias = || settings.split_once("alias")?.1.split_once(':')?.1.split([',', '}']).next();
    let name = name.or_else(alias).map(|name| without_wrap(name).trim_matches('"'));
    (!id.trim().is_empty()).then_some(Participant { id: id.trim(), name })
}

fn note(text: &str) -> Option<Statement<'_>> {
    let (place, text) = text.split_once(':')?;
    let (side, rest) = first_word(place);
    let ids = match (side.as_str(), first_word(rest)) {
        ("over", _) => rest,
        ("left" | "right", (word, ids)) if word == "of" => ids,
        _ => return None,
    };
    let first = Participant::new(ids.split(',').next().filter(|id| !id.is_empty())?);
    if ids.split(',').any(|id| id.trim() != first.id) {
        let named = ids.split(',').map(Participant::new).filter(|it| !it.id.is_empty()).collect();
        return Some(Statement::Heading(named, without_wrap(text).into()));
    }
    Some(Statement::Note(first, without_wrap(text).into()))
}

fn message(text: &str) -> Option<Statement<'_>> {
    let (head, label) = text.split_once(':').unwrap_or((text, ""));
    let around = |tip: &str| head.split_once(&["-", tip].concat());
    let forwards = HEADS.into_iter().find_map(|tip| Some((around(tip)?, tip)));
    let backwards = || {
        let around = |tip: &str| head.split_once(&[tip, "-"].concat());
        REVERSED_HEADS.into_iter().find_map(around).map(|(to, from)| ((from, to), ""))
    };
    let ((from, to), tip) = forwards.or_else(backwards)?;
    let (from, delivery) = match from.trim_end_matches('-').strip_suffix("<<") {
        Some(from) => (from, Delivery::BothWays),
        None if tip.eq_ignore_ascii_case("x") => (from, Delivery::Lost),
        None => (from, Delivery::Arrives),
    };
    // The signs activate a participant, and the brackets connect to its centre.
    let ids = [from, to].map(|end| {
        let id = end.trim_matches(|letter: char| letter.is_whitespace() || "+-".contains(letter));
        id.trim_start_matches("()").trim_end_matches("()").trim()
    });
    let is_sound = ids.iter().all(|id| !id.is_empty() && !id.contains(['<', '>', ',']));
    // Without its colon, a label would become a part of the receiver's name.
    let lacks_colon = !text.contains(':') && (ids[1].contains(' ') || delivery == Delivery::Lost);
    let (ends, label) = (ids.map(|id| Some(Participant::new(id))), without_wrap(label));
    let arrow = Arrow { ends, label, delivery, slant: 0 };
    (is_sound && !lacks_colon).then_some(Statement::Message(arrow))
}

fn without_wrap(text: &str) -> &str {
    text.trim().trim_start_matches("wrap:").trim_start_matches("nowrap:").trim()
}
