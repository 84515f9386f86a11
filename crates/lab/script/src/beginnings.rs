//! Cuts a script off where a reader has left its run.

use crate::base::lab::Lab;
use crate::base::report::Line;
use crate::reading::statement::{Action, Statement, StoryLine};
use crate::reading::{self, ReadLine, lines};
use faultline_kernel::Time;

/// The beginning of a script, to which `at` lines can be added.
pub struct Beginning {
    /// Its lines as their author wrote them.
    pub text: String,
    /// Whether it lacks a question or a task that only the rest of the script would have decided.
    pub lacks_open_step: bool,
}

/// The lines that were `played` by a time; and then the same with the next action, which may have
/// begun by then. After these come the same without one of the last action's lines about messages,
/// because a reader may have acted before that line was carried out.
pub fn beginnings(lab: &dyn Lab, text: &str, played: &[Line], time: Time) -> Vec<Beginning> {
    let Ok(script) = reading::read(lab, text) else { return Vec::new() };
    let all = &script.lines[..];
    let is_done = |line: &&ReadLine| {
        crate::playing::is_setup(line)
            || played.iter().any(|it| it.number == line.number && it.at <= time)
    };
    let done = all.iter().take_while(is_done).count();
    let solution = script.solutions.first().map_or(usize::MAX, |solution| solution.line);
    let solution = script.mistakes.first().map_or(solution, |it| solution.min(it.line));
    let beginning = |(length, left_out): (usize, Option<&ReadLine>)| {
        let mut open = open_lines(&all[..length], done);
        open.extend(left_out);
        let last = all[..length].last().map_or(0, |line| line.number).max(script.first_line);
        let is_kept = |(number, _): &(usize, &str)| {
            *number < solution && open.iter().all(|line| line.number != *number)
        };
        let kept = (1..=last).zip(lines::verbatim(text)).filter(is_kept).map(|(_, line)| line);
        let asks = |line| matches!(told(line), Some(StoryLine::Question(_) | StoryLine::Task(_)));
        let text = Vec::from_iter(kept).join("\n").trim_end().to_owned();
        Beginning { text, lacks_open_step: open.into_iter().any(asks) }
    };
    let mut lengths = vec![done, done + length_of_action(&all[done..])];
    lengths.dedup();
    let whole = lengths.iter().map(|length| (*length, None));
    let thinned = lengths
        .iter()
        .flat_map(|length| last_fates(&all[..*length]).map(move |fate| (*length, Some(fate))));
    whole.chain(thinned).map(beginning).collect()
}

/// The lines about messages that follow the last action, the last one first.
fn last_fates(lines: &[ReadLine]) -> impl Iterator<Item = &ReadLine> {
    let ends_them =
        |line: &ReadLine| matches!(&line.statement, Ok(Statement::Action(it)) if !it.is_wait());
    let since_action = lines.iter().rev().take_while(move |line| !ends_them(line));
    since_action.filter(|line| matches!(line.statement, Ok(Statement::Fate(_))))
}

fn told(line: &ReadLine) -> Option<&StoryLine> {
    match &line.statement {
        Ok(Statement::Story(told)) => Some(told),
        _ => None,
    }
}

/// How many lines the action has with which these lines begin. The start of the nodes has only
/// fates.
fn length_of_action(lines: &[ReadLine]) -> usize {
    let belongs = |(index, line): &(usize, &ReadLine)| match &line.statement {
        Ok(Statement::Action(_)) if *index == 0 => true,
        Ok(Statement::Action(Action::Partners { .. })) => line.indent > lines[0].indent,
        Ok(Statement::Fate(_) | Statement::Story(StoryLine::Move(_))) => true,
        _ => false,
    };
    lines.iter().enumerate().take_while(belongs).count()
}

/// The lines of the story that are about what was still to come, if so many lines are `done`.
fn open_lines(lines: &[ReadLine], done: usize) -> Vec<&ReadLine> {
    let last_of = |is_wanted: fn(&ReadLine) -> bool| lines[..done].iter().rposition(is_wanted);
    let caption = last_of(|line| matches!(told(line), Some(StoryLine::Caption(_))));
    let action = last_of(|line| matches!(line.statement, Ok(Statement::Action(_))));
    let fate = last_of(|line| matches!(line.statement, Ok(Statement::Fate(_))));
    let is_open = |(index, line): &(usize, &ReadLine)| match told(line) {
        None | Some(StoryLine::Begin) => false,
        Some(StoryLine::Move(_) | StoryLine::Button(_)) => Some(*index) > action.max(fate),
        // It stays with its caption, and goes with a question that has none.
        Some(StoryLine::Point(..)) => {
            let since = &lines[caption.unwrap_or(0).min(*index)..*index];
            caption.is_none()
                || since.iter().any(|it| matches!(it.statement, Ok(Statement::Action(_))))
        }
        Some(_) => Some(*index) > caption && !crate::playing::is_setup(line),
    };
    lines.iter().enumerate().filter(is_open).map(|(_, line)| line).collect()
}
