//! Counts the marks of one item across a class, and groups its mistakes.

use super::evidence::{Refuted, Submitted};
use super::{Attempt, Mistake, ReportRow};
use crate::course::answer_key::AnswerKey;
use crate::course::{Grade, Item, ItemGrade, ProgramGrade};
use faultline_scenario::export_text::{plain_line, shortened};
use faultline_scenario::{Question, markup};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum length of a text in the report, in characters.
const SHOWN_CHARS_MAX: usize = 400;

/// Makes the rows of one item.
pub(super) struct ItemRows<'a> {
    pub(super) grades: &'a [Grade],
    /// The index of the item.
    pub(super) place: usize,
    pub(super) item: &'a Item,
}

enum Mark {
    Right,
    Wrong { text: String, expected: Option<String>, submitted: Option<Submitted> },
}

impl ItemRows<'_> {
    pub(super) fn all(&self, keys: &[AnswerKey]) -> Vec<ReportRow> {
        let item = self.item;
        if let Some(assignment) = item.assignment() {
            let rows = assignment.spec().runs.iter().enumerate().map(|(index, run)| {
                let kind = if run.is_hidden { "hidden-run" } else { "run" };
                self.row(kind, index, &run.summary, &|_, marks| {
                    run_mark(marks.program.as_ref()?, index)
                })
            });
            return rows.collect();
        }
        if item.problem_kind().is_some() {
            return vec![self.row("problem", 0, item.title(), &problem_mark)];
        }
        if item.exercise().is_some() || item.goal_id().is_some() {
            let kind = if item.exercise().is_some() { "exercise" } else { "goal" };
            return vec![self.task(kind, 0, item.title(), None)];
        }
        let (mut questions, mut tasks) = (Vec::new(), Vec::new());
        for (story, key) in keys.iter().enumerate() {
            let asked = key.story.steps.iter().filter_map(|step| step.question.as_ref());
            for (in_key, question) in asked.enumerate() {
                questions.push(self.question(key, in_key, questions.len(), question));
            }
            for step in &key.task_steps {
                let Some(task) = &key.story.steps[*step].task else { continue };
                let text = markup::plain(&task.text);
                tasks.push(self.task("task", tasks.len(), &text, Some((story, *step))));
            }
        }
        [questions, tasks].concat()
    }

    /// `in_key` counts the questions of the story, and `index` those of the item.
    fn question(
        &self,
        key: &AnswerKey,
        in_key: usize,
        index: usize,
        question: &Question,
    ) -> ReportRow {
        let answer = |number: usize| {
            let place = key.identity.numbers[in_key].iter().position(|it| *it == number);
            // Only a receipt that was written by hand has an answer that was not offered.
            place.map_or_else(|| "?".into(), |place| markup::plain(&question.answers[place].text))
        };
        self.row("question", index, &markup::plain(&question.text), &|grade, marks| {
            if (*marks.answers.get(index)?)? {
                return Some(Mark::Right);
            }
            let text = answer(*grade.evidence.chosen.get(&(self.place, index))?);
            let expected = key.right_answers[in_key].map(answer);
            Some(Mark::Wrong { text, expected, submitted: None })
        })
    }

    /// The row of a task at a story and a step, or of a goal or an exercise.
    fn task(
        &self,
        kind: &'static str,
        index: usize,
        text: &str,
        at: Option<(usize, usize)>,
    ) -> ReportRow {
        self.row(kind, index, text, &|grade, marks| {
            if (*marks.tasks.get(index)?)? {
                return Some(Mark::Right);
            }
            if let Some(program) = &marks.program {
                return run_mark(program, 0);
            }
            let Refuted { reason, json } =
                grade.evidence.refuted.get(&(self.place, index)).cloned().unwrap_or_default();
            let submitted = json.map(|json| match at {
                Some((story, step)) => Submitted::Solution(story, step, json),
                None => Submitted::Goal(json),
            });
            Some(Mark::Wrong { text: reason, expected: None, submitted })
        })
    }

    /// `mark` gives `None` for a receipt that has no work that counts.
    fn row(
        &self,
        kind: &'static str,
        index: usize,
        text: &str,
        mark: &dyn Fn(&Grade, &ItemGrade) -> Option<Mark>,
    ) -> ReportRow {
        let (mut right, mut missing) = (0, 0);
        let mut groups: BTreeMap<_, Vec<Attempt>> = BTreeMap::new();
        for (place, grade) in self.grades.iter().enumerate() {
            match mark(grade, &grade.items[self.place]) {
                None => missing += 1,
                Some(Mark::Right) => right += 1,
                Some(Mark::Wrong { text, expected, submitted }) => {
                    let name = grade.student.as_ref().unwrap_or(&grade.name).clone();
                    let group = groups.entry((shown(&text), expected.as_deref().map(shown)));
                    let file = grade.file.clone();
                    group.or_default().push(Attempt { name, file, grade: place, submitted });
                }
            }
        }
        let mistake = |((text, expected), students)| Mistake { text, expected, students };
        let mut mistakes: Vec<Mistake> = groups.into_iter().map(mistake).collect();
        mistakes.sort_by_key(|mistake| Reverse(mistake.students.len()));
        let (item, number, wrong) =
            (self.place + 1, index + 1, self.grades.len() - right - missing);
        let (title, text) = (shown(self.item.title()), shown(text));
        ReportRow { item, title, kind, number, text, right, wrong, missing, mistakes }
    }
}

fn problem_mark(grade: &Grade, marks: &ItemGrade) -> Option<Mark> {
    let problem = marks.problem.as_ref()?;
    if (*marks.answers.first()?)? {
        return Some(Mark::Right);
    }
    let submitted = grade.id.clone().map(|id| Submitted::Answer(id, problem.answer.clone()));
    let (text, expected) = (problem.given.clone(), Some(problem.right.clone()));
    Some(Mark::Wrong { text, expected, submitted })
}

fn run_mark(program: &ProgramGrade, run: usize) -> Option<Mark> {
    let Some(text) = program.runs.get(run)?.finding.clone() else { return Some(Mark::Right) };
    let submitted = Some(Submitted::Program(program.clone(), run));
    Some(Mark::Wrong { text, expected: None, submitted })
}

fn shown(text: &str) -> String {
    shortened(&plain_line(text), SHOWN_CHARS_MAX)
}
