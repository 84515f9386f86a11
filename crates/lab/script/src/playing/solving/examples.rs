//! Checks the mistakes of a task: the example of each has to fail, and to select that mistake.

use super::{Solver, Task, gestures};
use crate::base::plan::{Plan, Slider};
use crate::base::report::{Remark, RemarkKind};
use crate::reading::mistakes::{Clue, Keyword, Mistake, Subject};
use crate::reading::solutions::Solution;

const NEEDS_EXAMPLE: &str = "this mistake needs an “example” with moves that lead to it";

impl Task<'_> {
    /// Adds the examples that hold to the plan.
    pub(super) fn check_mistakes(&self, plan: &mut Plan, remarks: &mut Vec<Remark>) {
        for (index, mistake) in self.script.mistakes.iter().enumerate() {
            let outcome = check_clues(mistake, plan.slider.as_ref()).and_then(|()| {
                if let Some(slider) = &plan.slider {
                    return self.check_value(slider, index, remarks);
                }
                let mut solver = match &mistake.example {
                    Some(example) => self.perform(example, false, remarks)?,
                    None => self.follow_clues(mistake)?,
                };
                solver.check_failure(&self.script.mistakes, index)?;
                plan.mistakes.push(solver.moves);
                Ok(())
            });
            let holds = Remark::new(mistake.line, RemarkKind::Holds, String::new());
            remarks.push(outcome.err().unwrap_or(holds));
        }
    }

    /// Makes the first move of each `after` and `then`.
    fn follow_clues(&self, mistake: &Mistake) -> Result<Solver<'_>, Remark> {
        let mut solver = self.start(false).map_err(|text| Remark::error(mistake.line, text))?;
        for clue in moves_of(mistake) {
            let refuse = |text: String| Remark::error(clue.line, text);
            let line = clue.lines().iter().find_map(|line| line.statement.as_ref().ok());
            let line = line.ok_or_else(|| Remark::error(mistake.line, NEEDS_EXAMPLE))?;
            let inputs = gestures(&mut solver.attempt.stage, line).map_err(refuse)?;
            inputs.into_iter().take(1).try_for_each(|it| solver.make(it)).map_err(refuse)?;
        }
        Ok(solver)
    }

    /// Without an example, the slider gets the first value that the mistake names, or stays.
    fn check_value(
        &self,
        slider: &Slider,
        index: usize,
        remarks: &mut Vec<Remark>,
    ) -> Result<(), Remark> {
        let mistake = &self.script.mistakes[index];
        let named = moves_of(mistake).find_map(|clue| match &clue.subject {
            Ok(Subject::Values(all)) => all.first().map(|(_, range)| *range.start()),
            _ => None,
        });
        let setting = Some((slider.knob.clone(), named.unwrap_or(slider.value)));
        let implied = Solution { line: mistake.line, lines: Vec::new(), setting };
        let example = mistake.example.as_ref().unwrap_or(&implied);
        let check = &mut |task: &Task<'_>| {
            let mut solver = task.perform(example, true, remarks)?;
            solver.attempt.matcher.is_untouched =
                task.script.cast.value_of(&slider.knob) == slider.value;
            solver.check_failure(&self.script.mistakes, index)
        };
        self.slide(slider, example, check).map(drop)
    }
}

fn moves_of(mistake: &Mistake) -> impl Iterator<Item = &Clue> {
    mistake.clues.iter().filter(|clue| matches!(clue.keyword, Keyword::After | Keyword::Then))
}

fn check_clues(mistake: &Mistake, slider: Option<&Slider>) -> Result<(), Remark> {
    if mistake.clues.is_empty() {
        let text = "say below it when this applies, as in “after crash A” or “if no leader”";
        return Err(Remark::error(mistake.line, text));
    }
    for clue in &mistake.clues {
        let text = match (&clue.subject, slider) {
            (Err(text), _) => text.as_str(),
            (Ok(Subject::NoMove), None) => {
                "time stands still until the first move, so only a slider can fail without one"
            }
            (Ok(Subject::Values(all)), _)
                if all.iter().any(|it| Some(&it.0) != slider.map(|it| &it.knob)) =>
            {
                "the task does not let the reader set this"
            }
            _ => continue,
        };
        return Err(Remark::error(clue.line, text));
    }
    Ok(())
}

impl Solver<'_> {
    /// `mistakes` have the author's line numbers, which a slider's value may have shifted.
    fn check_failure(&mut self, mistakes: &[Mistake], index: usize) -> Result<(), Remark> {
        let line = mistakes[index].line;
        let refuse = |text: String| Remark::error(line, text);
        if self.moves.is_empty() {
            return Err(Remark::error(line, NEEDS_EXAMPLE));
        }
        self.watch().map_err(refuse)?;
        let (matcher, stage) = (&self.attempt.matcher, &mut self.attempt.stage);
        let (objection, first) = (matcher.objection(stage, &mistakes[index]), matcher.first(stage));
        self.finish().map_err(refuse)?;
        let (line, text) = match (objection, first.and_then(|first| mistakes[..index].get(first))) {
            _ if self.attempt.lacks.is_none() => (line, "its example reaches the goal".to_owned()),
            (Some((line, truth)), _) => (line, format!("this is not true of the example: {truth}")),
            (None, Some(it)) => (line, format!("its example gets the mistake of line {}", it.line)),
            (None, None) => return Ok(()),
        };
        Err(Remark::new(line, RemarkKind::Fails, text))
    }
}
