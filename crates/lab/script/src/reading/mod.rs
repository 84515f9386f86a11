//! Reads the text of a script into statements. Nothing here plays a run.

mod actions;
mod actor_lines;
pub mod amounts;
pub(crate) mod cast;
mod casting;
mod clocks;
pub(crate) mod conditions;
pub(crate) mod data_tests;
pub(crate) mod direct;
mod disks;
mod doubts;
pub(crate) mod first_line;
mod forms;
pub(crate) mod lines;
pub(crate) mod messages;
pub(crate) mod mistakes;
pub(crate) mod naming;
mod network_settings;
pub(crate) mod node_tests;
pub(crate) mod outcomes;
pub(crate) mod origin;
pub(crate) mod outline;
pub(crate) mod patterns;
mod phrases;
mod picture_parts;
pub(crate) mod pointing;
pub(crate) mod prose;
pub(crate) mod ranges;
pub(crate) mod recognition;
pub(crate) mod recognition_in_mail;
pub(crate) mod request_counts;
pub(crate) mod role_line;
mod role_words;
mod small_words;
pub(crate) mod solutions;
mod starting_states;
pub(crate) mod statement;
pub(crate) mod story_lines;
pub(crate) mod substance;
pub(crate) mod task_lines;
pub(crate) mod timing;
pub(crate) mod values;
pub(crate) mod variation;
pub(crate) mod words;
pub(crate) mod wrapping;

use crate::base::lab::Lab;
use crate::base::report::Remark;
use cast::Cast;
use conditions::{Claim, NodeTest};
use lines::SourceLine;
use statement::{Action, Statement, StoryLine};

/// A script that was read, as far as its first lines are right.
pub(crate) struct Script<'a> {
    pub(crate) text: String,
    pub(crate) cast: Cast<'a>,
    /// The number of the line that names the protocol. Of a wrapped link, it is the last line.
    pub(crate) first_line: usize,
    pub(crate) lines: Vec<ReadLine>,
    pub(crate) solutions: Vec<solutions::Solution>,
    pub(crate) mistakes: Vec<mistakes::Mistake>,
    /// About lines that were probably meant otherwise than they are read.
    pub(crate) warnings: Vec<Remark>,
}

impl Script<'_> {
    /// The lines of solutions and mistakes, which are not part of the script's own run.
    pub(crate) fn lines_of_attempts(&self) -> impl Iterator<Item = &ReadLine> {
        let of_mistakes = self.mistakes.iter().flat_map(mistakes::Mistake::lines);
        self.solutions.iter().flat_map(|solution| &solution.lines).chain(of_mistakes)
    }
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
    let [solutions, mistakes] = solutions::take(&mut lines);
    let Some(first) = lines.iter().position(|line| !line.is_title()) else {
        return Err(Remark::error(1, first_line::ADVICE));
    };
    let (index, mut first) = (first, lines.remove(first));
    let pieces = wrapping::join_link(&mut first, &lines[index..], &|link| lab.is_whole_link(link));
    let first_line =
        lines.drain(index..index + pieces).next_back().map_or(first.number, |it| it.number);
    let (mut cast, mut warnings) = casting::read(lab, &first, &lines)?;
    let mut read = Vec::new();
    for line in &lines {
        let statement = read_statement(&cast, line);
        if let Ok(Statement::Action(action)) = &statement {
            cast.has_actor_lines |= matches!(action.untimed(), Action::ByActor(_));
            if let Action::Request { request: Some(request), .. } = action.plain() {
                // Messages show numbers for many reasons, so a number names none.
                for label in request.labels.iter().filter(|it| it.parse::<u64>().is_err()) {
                    if !cast.labels.contains(label) {
                        cast.labels.push(label.clone());
                    }
                }
            }
        }
        if let Ok(Statement::Story(StoryLine::Name(node, name))) = &statement {
            cast.names[node.index()].clone_from(name);
        }
        read.push(ReadLine { number: line.number, indent: line.indent, statement });
    }
    story_lines::join_paragraphs(&lines, &mut read);
    warnings.extend(doubts::about(&lines, &read));
    let solutions = solutions.iter().map(|(line, own)| solutions::read(&mut cast, *line, own));
    let solutions = solutions.collect();
    let mistakes = mistakes.into_iter().map(|(line, own)| mistakes::read(&mut cast, line, own));
    Ok(Script {
        solutions,
        mistakes: mistakes.collect(),
        text: text.to_owned(),
        cast,
        first_line,
        lines: read,
        warnings,
    })
}

/// Commas separate the items of a list, so `1,500` is one number only if the line needs that.
pub(crate) fn read_statement(cast: &Cast<'_>, line: &SourceLine) -> Result<Statement, String> {
    let read = read_as_written(cast, line);
    if makes_sense(&read) {
        return read;
    }
    let joined = amounts::without_grouping(&line.text);
    let joined = joined.map(|text| read_as_written(cast, &SourceLine { text, ..*line }));
    joined.filter(makes_sense).or_else(|| amounts::ambiguity(&line.text).map(Err)).unwrap_or(read)
}

/// Whether a line was read, and is no condition that nothing could ever meet.
pub(crate) fn makes_sense(read: &Result<Statement, String>) -> bool {
    match read {
        Ok(Statement::Expect(condition) | Statement::Action(Action::WaitUntil(condition))) => {
            !matches!(condition.claim, Claim::Nodes(_, NodeTest::Senseless(_)))
        }
        other => other.is_ok(),
    }
}

fn read_as_written(cast: &Cast<'_>, line: &SourceLine) -> Result<Statement, String> {
    let untimed = || read_untimed(cast, line);
    match timing::read(cast, line) {
        // In a stored script, a value or a node may be called `at`.
        Some(timed) if cast.origin.is_none() => untimed().or(timed),
        Some(timed) => timed.or_else(|error| untimed().map_err(|_| error)),
        None if cast.origin.is_some() && origin::misplaced(line).is_none() => {
            untimed().or_else(|error| direct::read(cast, line).unwrap_or(Err(error)))
        }
        None => untimed().map_err(|error| origin::misplaced(line).unwrap_or(error)),
    }
}

fn read_untimed(cast: &Cast<'_>, line: &SourceLine) -> Result<Statement, String> {
    // Some messages are called like a keyword, such as `ask` and `deliver`.
    let words = words::split(&line.text).unwrap_or_default();
    if let Some(Ok(fate)) = messages::read_fate(cast, words::Words(&words)) {
        return Ok(Statement::Fate(fate));
    }
    let read = story_lines::read(cast, line).unwrap_or_else(|| actions::read(cast, line));
    // The following words are no keywords, so a node or a request may have the same name.
    read.or_else(|error| {
        clocks::read(cast, words::Words(&words))
            .or_else(|| actor_lines::read(cast, line))
            .or_else(|| story_lines::read_staging(cast, line))
            .or_else(|| Some(naming::read(cast, line)?.map(Statement::Story)))
            .or_else(|| disks::read(cast, words::Words(&words)))
            .unwrap_or(Err(error))
    })
}
