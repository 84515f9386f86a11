//! Where an editor writes the `view` line for a view that the author has chosen in a menu.

use crate::base::lab::Lab;
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::{self, ReadLine};

const USUAL_VIEW: &str = "graph";

/// A line that is added to a script, or takes the place of another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineEdit {
    /// The number of the line that it replaces, or below which it is added.
    pub line: usize,
    /// Whether it replaces that line.
    pub is_replacement: bool,
    /// Its text.
    pub text: String,
}

/// The line that shows the picture of the line `number` in a view, whose id is empty for the usual
/// one. `None` if the picture has that view already, or the first line is wrong.
///
/// That picture has the view of the last step up to there, or else of the first step.
pub fn view_line(lab: &dyn Lab, text: &str, number: usize, view: &str) -> Option<LineEdit> {
    let script = reading::read(lab, text).ok()?;
    let (lines, view) = (&script.lines, if view.is_empty() { USUAL_VIEW } else { view });
    let steps = step_indices(lines);
    let shown = steps.partition_point(|index| lines[*index].number <= number).saturating_sub(1);
    let end = steps.get(shown).copied().unwrap_or(lines.len());
    let view_at = |index: usize| match lines[index].statement {
        Ok(Statement::Story(StoryLine::View(view))) => Some((index, view)),
        _ => None,
    };
    let current = (0..end).rev().find_map(view_at);
    if current.map_or(USUAL_VIEW, |(_, view)| view) == view {
        return None;
    }
    let own = current.filter(|(index, _)| shown == 0 || *index > steps[shown - 1]);
    let line = match own {
        Some((index, _)) => lines[index].number,
        None if shown > 0 => lines[end].number - 1,
        None => {
            let start = lines.iter().take_while(|line| is_about_start(line));
            start.map(|line| line.number).fold(script.first_line, usize::max)
        }
    };
    Some(LineEdit { line, is_replacement: own.is_some(), text: ["view ", view].concat() })
}

/// The indices of the lines that begin steps. A question or a task shares the step of a caption.
fn step_indices(lines: &[ReadLine]) -> Vec<usize> {
    let (mut steps, mut has_free_step) = (Vec::new(), false);
    for (index, line) in lines.iter().enumerate() {
        match &line.statement {
            Ok(Statement::Story(StoryLine::Caption(_))) => {
                steps.push(index);
                has_free_step = true;
            }
            Ok(Statement::Story(StoryLine::Question(_) | StoryLine::Task(_))) => {
                steps.extend((!std::mem::take(&mut has_free_step)).then_some(index));
            }
            Ok(Statement::Story(StoryLine::Move(_))) => {
                // Within an action, a line about the view has to stand above that action.
                let is_action = |it: &ReadLine| matches!(it.statement, Ok(Statement::Action(_)));
                let action = lines[..index].iter().rposition(is_action);
                let next = lines.get(index + 1).map(|next| &next.statement);
                if matches!(next, Some(Ok(Statement::Fate(_)))) {
                    steps.extend(action);
                } else if steps.last().copied() <= action {
                    steps.push(index);
                }
            }
            Ok(Statement::Action(_)) => has_free_step = false,
            _ => {}
        }
    }
    steps
}

/// No other line may come between these and the fates of the first messages.
fn is_about_start(line: &ReadLine) -> bool {
    crate::playing::is_setup(line) || matches!(line.statement, Ok(Statement::Fate(_)))
}
