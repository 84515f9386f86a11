//! What a class got wrong: every question, problem, task and run of a course, the hardest first.

mod evidence;
mod rows;

pub(super) use evidence::Evidence;
pub use evidence::StudentWork;

use super::{Gradebook, Item};
use evidence::Submitted;
use faultline_scenario::Error;
use serde::Serialize;
use std::cmp::Reverse;

/// How a class did in each part of a course that earns points.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ClassReport {
    /// How many receipts were graded.
    pub receipts: usize,
    /// The rows with the most wrong answers come first, and among those the fewest right ones.
    pub rows: Vec<ReportRow>,
}

/// How a class did in one question, problem, task or run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ReportRow {
    /// The number of its item in the course, from 1.
    pub item: usize,
    /// The title of that item.
    pub title: String,
    /// `question`, `problem`, `task`, `goal`, `exercise`, `run` or `hidden-run`.
    pub kind: &'static str,
    /// Its number among the questions, tasks or runs of the item, from 1.
    pub number: usize,
    /// What it asks, or what happens in the run.
    pub text: String,
    /// How many receipts have it right.
    pub right: usize,
    /// How many have it wrong.
    pub wrong: usize,
    /// How many have no work for it that counts.
    pub missing: usize,
    /// The wrong ones in groups of the same mistake, the largest first.
    pub mistakes: Vec<Mistake>,
}

/// One way to get something wrong, and who did.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Mistake {
    /// The wrong answer, or the reason why a solution or a run fails.
    pub text: String,
    /// The right answer to the question, or to these students' variants of the problem.
    pub expected: Option<String>,
    /// The students, in the order of the grades.
    pub students: Vec<Attempt>,
}

/// What one student has handed in for a row of the report.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Attempt {
    /// The student, as the table of grades has it.
    pub name: String,
    /// The file of the receipt.
    pub file: String,
    /// The index of the receipt in [`Gradebook::grades`].
    #[serde(skip)]
    pub grade: usize,
    #[serde(skip)]
    submitted: Option<Submitted>,
}

impl Gradebook {
    /// What the class got wrong. This replays nothing.
    #[must_use]
    pub fn report(&self) -> ClassReport {
        let (grades, mut rows) = (self.grades(), Vec::new());
        for (place, (item, keys)) in self.course().items().iter().zip(&self.keys).enumerate() {
            rows.extend(rows::ItemRows { grades: &grades, place, item }.all(keys));
        }
        // Few right answers may only mean that few students have come so far.
        rows.sort_by_key(|row| (Reverse(row.wrong), row.right));
        ClassReport { receipts: grades.len(), rows }
    }
}

impl Attempt {
    /// Whether there is a run or a problem to open. The answer to a question has neither.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.submitted.is_some()
    }

    /// The student's failing run, or variant and answer. `item` is the item of its row.
    ///
    /// # Errors
    /// If there is none, or the receipt describes a run that cannot exist.
    pub fn work(&self, item: &Item) -> Result<StudentWork, Error> {
        self.submitted.as_ref().ok_or_else(evidence::no_run)?.open(item)
    }
}
