//! Reads the sequence diagrams of Mermaid and PlantUML.
//!
//! Each notation turns its lines into statements, and `builder.rs` makes one run of them. What only
//! changes the look is skipped, what cannot be drawn gets a remark, and an unknown line is an
//! error, because it could be a message on which timestamps depend.

mod builder;
mod headings;
mod markup;
mod mermaid;
mod other_kinds;
mod plantuml;

use super::reading::{about, at};
use super::{Diagram, TextError};
use crate::base::diagram_text::{Notation, notation_in};
use builder::Builder;

/// A line that is not empty, with its number.
type Line<'a> = (usize, &'a str);

/// A participant as a line mentions it.
#[derive(Clone, Copy)]
struct Participant<'a> {
    id: &'a str,
    /// What the figure calls it, if that is not its id.
    name: Option<&'a str>,
}

/// What a line says, in either notation. Texts still have their markup.
enum Statement<'a> {
    Title(String),
    Declare(Participant<'a>),
    Message(Arrow<'a>),
    /// A note at one participant.
    Note(Participant<'a>, String),
    /// A note beside the previous message.
    NoteAtMessage {
        is_left: bool,
        text: String,
    },
    /// A text across several participants, such as the name of a phase, or across all if it names
    /// none.
    Heading(Vec<Participant<'a>>, String),
    /// The rest of this line takes place at the same time as the previous line.
    Parallel,
    Open(Block),
    /// The start of another branch, which would run instead of the first.
    Else,
    End,
    /// It only changes the look.
    Style,
    /// It says something that a space-time diagram cannot show.
    LeftOut,
    /// A part of it cannot be shown, which the remark with this id says.
    Remark(&'static str),
}

struct Arrow<'a> {
    /// The sender and the receiver. `None` is the world outside the diagram.
    ends: [Option<Participant<'a>>; 2],
    label: &'a str,
    delivery: Delivery,
    /// How much lower the arrow ends than it begins.
    slant: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Delivery {
    Arrives,
    Lost,
    BothWays,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    /// A background.
    Plain,
    /// Its messages may repeat or be optional. They are drawn once.
    Once,
    /// Its branches may interleave in any way. They are drawn one after the other.
    Parallel,
    /// It would run instead of what follows it.
    Exception,
}

impl<'a> Participant<'a> {
    fn new(id: &'a str) -> Self {
        Self { id: id.trim(), name: None }
    }
}

/// The first sequence diagram in these lines, or `None` if they are not meant as one.
pub(super) fn read(lines: &[Line<'_>]) -> Option<Result<Diagram, TextError>> {
    let Some((start, notation)) = find_header(lines) else { return read_without_header(lines) };
    let rest = &lines[start..];
    let is_end = |(_, line): &Line<'_>| {
        ["```", "~~~", "@end", "</pre", "</div"].iter().any(|end| line.starts_with(end))
    };
    // A fence and the header inside it begin the same diagram.
    let body = 1 + usize::from(rest[0].1.starts_with("```"));
    let is_after = |index: &usize| {
        is_end(&rest[*index]) || *index >= body && notation_in(rest[*index].1) == Some(notation)
    };
    let length = (1..rest.len()).find(is_after).unwrap_or(rest.len());
    let outcome = match notation {
        Notation::Mermaid => mermaid::read(&lines[..start], &rest[..length]),
        Notation::PlantUml | Notation::Other => plantuml::read(&rest[..length]),
    };
    Some(outcome.map(|mut diagram| {
        if let Some((index, _)) = find_header(&rest[length..]) {
            diagram.remark(rest[length + index].0, "diagram-remark-further", "");
        }
        diagram
    }))
}

fn find_header(lines: &[Line<'_>]) -> Option<(usize, Notation)> {
    let header = |(index, (_, line)): (usize, &Line<'_>)| Some((index, notation_in(line)?));
    lines.iter().enumerate().filter_map(header).find(|(_, it)| *it != Notation::Other)
}

/// Many editors add the header themselves. Without a label, `a -> b` is more likely a message of
/// our own notation whose events are missing.
fn read_without_header(lines: &[Line<'_>]) -> Option<Result<Diagram, TextError>> {
    if let Some((number, line)) = lines.iter().find(|(_, line)| notation_in(line).is_some()) {
        return Some(Err(at(Some(*number))(about("diagram-error-other-kind", line))));
    }
    let diagram = plantuml::read(lines).or_else(|_| mermaid::read(&[], lines)).ok()?;
    diagram.messages.iter().any(|message| !message.label.is_empty()).then_some(Ok(diagram))
}

fn unknown((number, line): Line<'_>) -> TextError {
    at(Some(number))(about("diagram-error-sequence-line", line))
}

/// The first word of a text in lower case, and the rest.
fn first_word(text: &str) -> (String, &str) {
    let end = text.find(|it: char| it.is_whitespace() || ":#{".contains(it)).unwrap_or(text.len());
    (text[..end].to_lowercase(), text[end..].trim())
}

/// Whether a word is in a list that is separated by spaces.
fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == word)
}
