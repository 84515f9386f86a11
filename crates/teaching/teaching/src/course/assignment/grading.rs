//! Grades the program in a receipt run by run, and keeps what is needed to open a failed run.

use super::in_course::has_run;
use super::{Assignment, AssignmentCheck, RunOutcome};
use crate::course::grade::SolvedTask;
use crate::course::marking::FINDING_CHARS_MAX;
use crate::course::outline::of_text;
use crate::course::record::{Record, StoredProgram};
use crate::course::{Grade, Item, ItemGrade};
use faultline_guests::code::FailedRun;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_scenario::export_text::{plain_line, shortened};
use serde::Serialize;
use std::sync::Arc;

/// How a student's program did.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ProgramGrade {
    /// Every run of an assignment, or the run of a built-in exercise that has failed.
    pub runs: Vec<RunGrade>,
    #[serde(skip)]
    text: Arc<str>,
}

/// How a program did in one run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RunGrade {
    /// The number of the run, from 1.
    pub number: usize,
    /// What happens in it.
    pub summary: String,
    /// Whether students cannot see it.
    #[serde(rename = "hidden")]
    pub is_hidden: bool,
    /// The points that were earned.
    pub score: usize,
    /// The points that it is worth.
    pub max: usize,
    /// What went wrong; `None` if the program has passed.
    pub finding: Option<String>,
    #[serde(skip)]
    failed_at: Option<Time>,
}

impl ProgramGrade {
    /// One of its runs with the student's program, opened at the finding. `None` if `item` is not
    /// the item that was graded.
    #[must_use]
    pub fn scenario(&self, item: &Item, run: &RunGrade) -> Option<Scenario> {
        let runs = match item.assignment() {
            Some(assignment) => assignment.runs(&self.text),
            None => item.exercise()?.runs(&self.text),
        };
        let scenario = runs.ok()?.into_iter().nth(run.number.checked_sub(1)?)?;
        Some(Scenario { open_us: run.failed_at, ..scenario })
    }

    pub(in crate::course) fn of_exercise(failed: &FailedRun) -> Self {
        let run = RunGrade {
            number: failed.number,
            summary: failed.scenario.summary.clone(),
            is_hidden: false,
            score: 0,
            max: 1,
            finding: Some(brief(&failed.finding.text)),
            failed_at: failed.scenario.open_us,
        };
        Self { runs: vec![run], text: failed.scenario.program.as_str().into() }
    }

    fn of_assignment(assignment: &Assignment, check: &AssignmentCheck, text: &str) -> Self {
        let mut runs = Vec::new();
        for (run, outcome) in assignment.spec.runs.iter().zip(check.outcomes()) {
            let (score, finding, failed_at) = match outcome {
                RunOutcome::Passed => (run.points, None, None),
                RunOutcome::Failed { finding, at } => (0, Some(brief(finding)), Some(*at)),
            };
            let (number, summary) = (runs.len() + 1, run.summary.clone());
            let (is_hidden, max) = (run.is_hidden, run.points);
            runs.push(RunGrade { number, summary, is_hidden, score, max, finding, failed_at });
        }
        Self { runs, text: text.into() }
    }
}

fn brief(finding: &str) -> String {
    plain_line(&shortened(finding, FINDING_CHARS_MAX))
}

impl Grade {
    pub(in crate::course) fn add_assignment(&mut self, assignment: &Assignment, record: &Record) {
        let program = record.program.as_ref().and_then(|it| self.check_program(assignment, it));
        let score = program.iter().flat_map(|it| &it.runs).map(|run| run.score).sum::<usize>();
        let passes = program.as_ref().map(|it| it.runs.iter().all(|run| run.finding.is_none()));
        let withheld = assignment.spec.withheld_points;
        if program.is_some() && withheld > 0 {
            self.unmatched += 1;
            self.note_on_item("the hidden runs are missing from this copy, and were not graded.");
        }
        let is_done = passes == Some(true) && withheld == 0;
        self.score += score;
        self.done += usize::from(is_done);
        let (key, max, tasks) = (assignment.key(), assignment.points() + withheld, vec![passes]);
        let graded = ItemGrade { key, score, max, is_done, tasks, program, ..ItemGrade::default() };
        self.items.push(graded);
    }

    fn note_on_item(&mut self, text: &str) {
        self.notes.push(format!("Item {}: {text}", self.items.len() + 1));
    }

    /// A failed run only costs its points. It counts as `failed` if the receipt claims a pass.
    fn check_program(
        &mut self,
        assignment: &Assignment,
        stored: &StoredProgram,
    ) -> Option<ProgramGrade> {
        if stored.text.is_empty() {
            self.unmatched += 1;
            self.note_on_item("the receipt has no program for it.");
            return None;
        }
        let check = match AssignmentCheck::begin(assignment, &stored.text) {
            Ok(check) => check.finished(),
            Err(error) => {
                self.failed += 1;
                self.note_on_item(&format!("the program cannot be checked: {error}."));
                return None;
            }
        };
        let graded = ProgramGrade::of_assignment(assignment, &check, &stored.text);
        let mut failed = graded.runs.iter().filter(|run| run.finding.is_some() && !run.is_hidden);
        if let Some(RunGrade { number, .. }) = failed.find(|it| has_run(stored.runs, it.number - 1))
        {
            let is_same_version = stored.version == check.runs()[0].version;
            self.failed += usize::from(is_same_version);
            self.unmatched += usize::from(!is_same_version);
            self.note_on_item(&format!("the receipt says that run {number} passes, but it fails."));
        }
        // Students who hand in the starting code have not copied from each other.
        if stored.text != assignment.spec.code {
            let item = self.items.len();
            let digest = of_text(&format!("{item} {}", stored.text));
            self.solved.push(SolvedTask { item, digest, is_timed_by_hand: false });
        }
        Some(graded)
    }
}
