//! Where an editor writes a caption or an action for a moment of the run.

use crate::base::lab::Lab;
use crate::base::report::{Line, RemarkKind};
use crate::base::wording::time_text;
use crate::playing::FIRST_STEP;
use crate::reading::statement::{Action, Statement, StoryLine};
use crate::reading::{self, Script, lines};
use crate::view_line::LineEdit;
use faultline_kernel::Time;

/// The time from which a script goes by the clock, if it ever does: that of the line before its
/// first `at`, or zero after `from`. `played` has the lines that were played.
pub fn timed_from(lab: &dyn Lab, text: &str, played: &[Line]) -> Option<Time> {
    let script = reading::read(lab, text).ok()?;
    if script.cast.origin.is_some() {
        return Some(Time::ZERO);
    }
    let first = played.iter().position(|line| is_at(&script, line))?;
    Some(played[first.saturating_sub(1)].at)
}

/// The lines that add `new` at a time. That is a caption, or actions with one in each line.
pub fn lines_at(
    lab: &dyn Lab,
    text: &str,
    played: &[Line],
    time: Time,
    new: &str,
) -> Option<LineEdit> {
    let script = reading::read(lab, text).ok()?;
    let at = |time| ["at ", &time_text(time)].concat();
    let is_caption = new.starts_with('>');
    let timed = if is_caption {
        [&at(time), "\n", new].concat()
    } else {
        Vec::from_iter(new.lines().map(|action| [&at(time), " ", action].concat())).join("\n")
    };
    let below = |line: &Line, text| LineEdit { line: line.number, is_replacement: false, text };
    let next = played.iter().position(|line| line.at > time).unwrap_or(played.len());
    let (past, future) = played.split_at(next);
    if let Some(last) = past.last().filter(|last| is_caption && last.at == time) {
        return Some(below(last, new.to_owned()));
    }
    let Some(running) = future.first().filter(|line| !is_at(&script, line)) else {
        return Some(below(past.last()?, timed));
    };
    let end = end_of(&script, running, past);
    if is_caption && end <= time {
        return lines_at(lab, text, played, running.at, new);
    }
    // The moment is in the middle of a line. What is told about its result keeps its time.
    let own = future[1..].iter().take_while(|line| !needs_result(&script, line)).count();
    let mut within = below(&future[own], timed.clone());
    if future.get(own + 1).is_some_and(|line| !is_action(&script, line)) {
        within.text = [&within.text, "\n", &at(end.max(time))].concat();
    }
    Some(match past.last() {
        // That line has not begun yet, so the picture is still that of the line before.
        Some(last) if !plays(lab, text, &within) => {
            let is_timed = timed_from(lab, text, played).is_some_and(|from| from <= time);
            below(last, if is_timed { timed } else { new.to_owned() })
        }
        _ => within,
    })
}

/// When a line is over. While the timers are stopped, its moment is a little later than that.
fn end_of(script: &Script<'_>, line: &Line, above: &[Line]) -> Time {
    let starts_timers =
        |line| matches!(statement(script, line), Some(Statement::Action(Action::At(_, Some(_)))));
    let timers_run = script.cast.origin.is_some() || above.iter().any(starts_timers);
    if timers_run { line.at } else { Time(line.at.0.saturating_sub(FIRST_STEP.0)) }
}

fn statement<'a>(script: &'a Script<'_>, line: &Line) -> Option<&'a Statement> {
    let index = script.lines.binary_search_by_key(&line.number, |read| read.number).ok()?;
    script.lines[index].statement.as_ref().ok()
}

fn is_at(script: &Script<'_>, line: &Line) -> bool {
    matches!(statement(script, line), Some(Statement::Action(Action::At(..))))
}

fn is_action(script: &Script<'_>, line: &Line) -> bool {
    matches!(statement(script, line), Some(Statement::Action(_)))
}

/// Whether a line waits until the action above it is over, unlike a setting or a message's fate.
fn needs_result(script: &Script<'_>, line: &Line) -> bool {
    use StoryLine::{Begin, Caption, Move, Question, Task};
    matches!(
        statement(script, line),
        Some(
            Statement::Action(_)
                | Statement::Expect(_)
                | Statement::Story(Begin | Caption(_) | Move(_) | Question(_) | Task(_))
        )
    )
}

/// Whether the first of the added lines can be played.
fn plays(lab: &dyn Lab, text: &str, edit: &LineEdit) -> bool {
    let above = lines::verbatim(text).take(edit.line);
    let text = Vec::from_iter(above.chain(edit.text.lines().take(1))).join("\n");
    let remarks = crate::advice::play(lab, &text).remarks;
    !remarks.iter().any(|remark| remark.kind == RemarkKind::Error && remark.line > edit.line)
}
