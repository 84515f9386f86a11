//! Reads the solutions of a task. Their lines are not part of the script's own run.

use super::cast::Cast;
use super::lines::SourceLine;
use super::prose::{self, Prose};
use super::variation::Variation;
use super::{ReadLine, first_line, mistakes, read_statement, story_lines};
use crate::base::lab::Lab;

pub(crate) const KEYWORD: &str = "solution";
pub(crate) const MISPLACED: &str = "a solution belongs below a task at the end of the script";

/// One way to reach the goal of the last task, or the example of a mistake.
pub(crate) struct Solution {
    /// The number of the line with the keyword.
    pub(crate) line: usize,
    pub(crate) lines: Vec<ReadLine>,
    /// The knob that it sets, and the value.
    pub(crate) setting: Option<(String, u64)>,
}

/// The number of the line with a keyword, and the lines that belong to it.
type Block = (usize, Vec<SourceLine>);

/// Takes the solutions out of a script, and the lines below the mistakes of its task. A link may
/// have lost the indentation, so each ends at the next line that tells the story.
pub(super) fn take(lines: &mut Vec<SourceLine>) -> [Vec<Block>; 2] {
    let (mut solutions, mut mistakes) = (Vec::<Block>::new(), Vec::<Block>::new());
    let has_mistakes = !mistakes::is_name_in(lines);
    // A node or a value may be called like the keyword, which then has to stand alone.
    let (mut has_task, mut is_name, mut is_inside, mut asks) = (false, false, false, false);
    for line in std::mem::take(lines) {
        let rest = line.text_after(KEYWORD).filter(|it| has_task && (it.is_empty() || !is_name));
        if let Some(text) = rest {
            solutions.push((line.number, Vec::from_iter(line.with_text(text))));
            is_inside = true;
            continue;
        }
        let kind = prose::read(&line.text).map(|(kind, _)| kind);
        has_task |= kind == Some(Prose::Task);
        asks = kind == Some(Prose::Question) || asks && kind != Some(Prose::Task);
        is_name |= kind.is_none() && line.text.to_ascii_lowercase().contains(KEYWORD);
        if kind != Some(Prose::Mistake) {
            is_inside &= !story_lines::is_story_line(&line);
        } else if has_mistakes && has_task && !asks {
            mistakes.push((line.number, Vec::new()));
            lines.push(line);
            is_inside = true;
            continue;
        }
        let latest = solutions.last_mut().into_iter().chain(mistakes.last_mut());
        match latest.max_by_key(|block| block.0) {
            Some((_, own)) if is_inside => own.push(line),
            _ => lines.push(line),
        }
    }
    [solutions, mistakes]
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
pub(super) fn setting_of(
    cast: &mut Cast<'_>,
    line: &SourceLine,
) -> Result<Option<(String, u64)>, String> {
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
