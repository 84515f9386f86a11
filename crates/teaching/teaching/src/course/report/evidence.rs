//! What grading keeps of wrong work, and how a run is made from it when the teacher asks for one.

use crate::course::reached_goal::ReachedGoal;
use crate::course::record::{Record, StoredSolution};
use crate::course::{Item, ItemGrade, ProgramGrade, StudentId, TASK_EVENTS_MAX};
use crate::problem::{Answer, Problem};
use faultline_scenario::{Error, Scenario, read_json};
use faultline_session::results::run_of_solution;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum size of a refuted solution that is kept to be opened, in bytes of JSON.
const REFUTED_BYTES_MAX: usize = 64 << 10;

/// What the report needs from a receipt and its grade does not have. The keys are the index of an
/// item and the index of a question or task in it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(in crate::course) struct Evidence {
    /// The stored numbers of wrong answers.
    pub(super) chosen: BTreeMap<(usize, usize), usize>,
    pub(super) refuted: BTreeMap<(usize, usize), Refuted>,
    /// Why the solutions in the item that is being marked fail, in the order of its tasks.
    pub(in crate::course) reasons: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Refuted {
    pub(super) reason: String,
    /// The solution of the task, or the run of the goal.
    pub(super) json: Option<Arc<str>>,
}

impl Evidence {
    /// Keeps what is wrong in the item that was marked last.
    pub(in crate::course) fn keep(&mut self, item: &Item, record: &Record, marked: &[ItemGrade]) {
        let Some((marks, earlier)) = marked.split_last() else { return };
        let (place, outline) = (earlier.len(), item.outline());
        for question in wrong(&marks.answers) {
            let answer = outline.questions.get(question).and_then(|id| record.answers.get(id));
            self.chosen.extend(answer.map(|answer| ((place, question), answer.chosen)));
        }
        for (task, reason) in wrong(&marks.tasks).zip(std::mem::take(&mut self.reasons)) {
            let solution = outline.tasks.get(task).and_then(|(id, _)| record.solutions.get(id));
            let json = match item.goal_id() {
                Some(_) => record.goal.as_ref().map(serde_json::to_string),
                None => solution.map(serde_json::to_string),
            };
            let json = json.and_then(Result::ok).filter(|json| json.len() <= REFUTED_BYTES_MAX);
            self.refuted.insert((place, task), Refuted { reason, json: json.map(Arc::from) });
        }
    }
}

fn wrong(marks: &[Option<bool>]) -> impl Iterator<Item = usize> {
    (0..marks.len()).filter(|place| marks[*place] == Some(false))
}

/// Wrong work that can be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Submitted {
    Answer(StudentId, Answer),
    /// A program, and the index of the run that it fails.
    Program(ProgramGrade, usize),
    /// The indices of the story and the step that set the task, and the JSON of the solution.
    Solution(usize, usize, Arc<str>),
    Goal(Arc<str>),
}

/// A student's wrong work, ready to be shown.
#[derive(Clone, PartialEq, Debug)]
pub struct StudentWork {
    /// The failing run at the moment that shows it, or the worked solution of the problem.
    pub run: Scenario,
    /// The student's variant of a problem, and the student's answer.
    pub problem: Option<(Problem, Answer)>,
}

impl Submitted {
    pub(super) fn open(&self, item: &Item) -> Result<StudentWork, Error> {
        let start = || item.scenario()?.ok_or_else(no_run);
        let run = match self {
            Self::Answer(student, answer) => {
                let variant = item.variant(student)?;
                let run = variant.solution.clone();
                return Ok(StudentWork { run, problem: Some((variant, answer.clone())) });
            }
            Self::Program(program, run) => program.scenario(item, &program.runs[*run]),
            Self::Solution(story, step, json) => {
                let story = item.scenarios()?.into_iter().nth(*story).ok_or_else(no_run)?;
                let stored: StoredSolution = read_json(json)?;
                run_of_solution(&stored.solution, &story, *step, TASK_EVENTS_MAX)
            }
            Self::Goal(json) => {
                let written = read_json::<ReachedGoal>(json)?.applied_to(&start()?).ok();
                written.map(|json| Scenario::from_json(&json)).transpose()?
            }
        };
        let run = Scenario { library_id: String::new(), ..run.ok_or_else(no_run)? };
        Ok(StudentWork { run, problem: None })
    }
}

pub(super) fn no_run() -> Error {
    Error::new("the receipt describes no run that can be played")
}
