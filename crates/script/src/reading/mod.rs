//! Reads the text of a script into statements. Nothing here plays a run.

mod actions;
pub(crate) mod cast;
pub(crate) mod conditions;
mod doubts;
mod first_line;
pub(crate) mod lines;
pub(crate) mod messages;
pub(crate) mod node_tests;
pub(crate) mod outline;
pub(crate) mod patterns;
mod prose;
mod ranges;
pub(crate) mod recognition;
mod role_words;
pub(crate) mod statement;
pub(crate) mod story_lines;
pub(crate) mod values;
pub(crate) mod words;

use crate::base::lab::Lab;
use crate::base::report::Remark;
use cast::Cast;
use lines::SourceLine;
use statement::Statement;

/// A script that was read, as far as its first lines are right.
pub(crate) struct Script<'a> {
    pub(crate) cast: Cast<'a>,
    /// The number of the line that names the protocol.
    pub(crate) first_line: usize,
    pub(crate) lines: Vec<ReadLine>,
    /// About lines that were probably meant otherwise than they are read.
    pub(crate) warnings: Vec<Remark>,
}

/// A line after the first.
pub(crate) struct ReadLine {
    pub(crate) number: usize,
    pub(crate) indent: usize,
    pub(crate) statement: Result<Statement, String>,
}

/// Reads a script.
///
/// # Errors
/// If it is too long, or the lines that decide the protocol and its nodes are wrong.
pub(crate) fn read<'a>(lab: &'a dyn Lab, text: &str) -> Result<Script<'a>, Remark> {
    let mut lines = lines::split(text)?;
    let Some(first) = lines.iter().position(|line| !line.is_title()) else {
        return Err(Remark::error(1, first_line::ADVICE));
    };
    let first = lines.remove(first);
    let (cast, mut warnings) = first_line::read(lab, &first, &lines)?;
    let read_line = |line: &SourceLine| ReadLine {
        number: line.number,
        indent: line.indent,
        statement: read_statement(&cast, line),
    };
    let read: Vec<ReadLine> = lines.iter().map(read_line).collect();
    warnings.extend(doubts::about(&lines, &read));
    Ok(Script { cast, first_line: first.number, lines: read, warnings })
}

fn read_statement(cast: &Cast<'_>, line: &SourceLine) -> Result<Statement, String> {
    // Some messages are called like a keyword, such as `ask` and `deliver`.
    let words = words::split(&line.text).unwrap_or_default();
    if let Some(Ok(fate)) = messages::read_fate(cast, words::Words(&words)) {
        return Ok(Statement::Fate(fate));
    }
    story_lines::read(cast, line).unwrap_or_else(|| actions::read(cast, line))
}
