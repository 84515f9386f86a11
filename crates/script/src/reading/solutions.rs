//! Reads the solutions of a task. Their lines are not part of the script's own run.

use super::cast::Cast;
use super::lines::{self, SourceLine};
use super::variation::Variation;
use super::{ReadLine, first_line, prose, read_statement, story_lines};
use crate::base::lab::Lab;

pub(crate) const KEYWORD: &str = "solution";
pub(crate) const MISPLACED: &str = "a solution belongs below a task at the end of the script";

/// One way to reach the goal of the last task.
pub(crate) struct Solution {
    /// The number of the line with the keyword.
    pub(crate) line: usize,
    pub(crate) lines: Vec<ReadLine>,
    /// The knob that it sets, and the value.
    pub(crate) setting: Option<(String, u64)>,
}

/// Takes the solutions out of a script, each with the number of its first line. A link may have
/// lost the indentation, so a solution ends at the next line that tells the story.
pub(super) fn take(lines: &mut Vec<SourceLine>) -> Vec<(usize, Vec<SourceLine>)> {
    let mut solutions: Vec<(usize, Vec<SourceLine>)> = Vec::new();
    // A node or a value may be called like the keyword, which then has to stand alone.
    let (mut has_task, mut is_name, mut is_inside) = (false, false, false);
    for line in std::mem::take(lines) {
        let rest = line.text_after(KEYWORD).filter(|it| has_task && (it.is_empty() || !is_name));
        if let Some(text) = rest.map(str::to_owned) {
            let first = lines::all(&text).map(|first| SourceLine { text: first.text, ..line });
            solutions.push((line.number, first.collect()));
            is_inside = true;
            continue;
        }
        has_task |= line.text_after("task").is_some();
        is_name |=
            prose::read(&line.text).is_none() && line.text.to_ascii_lowercase().contains(KEYWORD);
        is_inside &= !story_lines::is_story_line(&line);
        match solutions.last_mut() {
            Some((_, own)) if is_inside => own.push(line),
            _ => lines.push(line),
        }
    }
    solutions
}

pub(super) fn read(cast: &mut Cast<'_>, line: usize, written: &[SourceLine]) -> Solution {
    let mut solution = Solution { line, lines: Vec::new(), setting: None };
    for line in written {
        let statement = setting_of(cast, line).and_then(|setting| {
            solution.setting = setting.or(solution.setting.take());
            read_statement(cast, line)
        });
        solution.lines.push(ReadLine { number: line.number, indent: line.indent, statement });
    }
    solution
}

/// The knob and the value that a line would set. The cast stays as it is.
fn setting_of(cast: &mut Cast<'_>, line: &SourceLine) -> Result<Option<(String, u64)>, String> {
    let before = (cast.values.clone(), cast.seed);
    let knob = first_line::read_setting(cast, line);
    let setting = knob.map(|knob| knob.map(|id| (id.clone(), cast.value_of(&id))));
    (cast.values, cast.seed) = before;
    setting
}

/// A script with another value of a knob; `None` if its first line is wrong.
pub fn with_setting(lab: &dyn Lab, text: &str, knob: &str, value: u64) -> Option<String> {
    Some(Variation::of(lab, text, None, &[(knob, value)])?.text)
}
