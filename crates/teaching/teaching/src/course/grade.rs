//! The grade of one receipt.

use super::answer_key::AnswerKey;
use super::assignment::ProgramGrade;
use super::marking::Marking;
use super::record::Record;
use super::report::Evidence;
use super::{Course, Item, ProblemGrade, Receipt, StudentId};
use faultline_scenario::export_text::plain_line;
use serde::Serialize;

/// How many events the replay of one solution may have, with those of its story.
pub const TASK_EVENTS_MAX: u32 = 1_000_000;
/// How many events all replays of one receipt may have.
pub(crate) const RECEIPT_EVENTS_MAX: u32 = 4_000_000;

/// The grade of a receipt.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Grade {
    /// The name that the student has typed.
    pub name: String,
    /// The file of the receipt.
    pub file: String,
    /// One point for each right answer, and for each task that the replay solves.
    pub score: usize,
    /// The highest score.
    pub max: usize,
    /// How many items are done.
    pub done: usize,
    /// How many tasks the receipt claims with interventions or programs that do not solve them.
    pub failed: usize,
    /// How many answers and solutions earn nothing because they cannot be checked: most often the
    /// story or its protocol has changed since. The notes say which.
    pub unmatched: usize,
    /// Each item of the course.
    pub items: Vec<ItemGrade>,
    /// What the lecturer should know, in sentences.
    pub notes: Vec<String>,
    /// The id for which the receipt was made, if the course has problems.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<StudentId>,
    /// Who handed it in, according to the roster or the platform's name for the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub student: Option<String>,
    /// Whether it may be another student's work. The notes say why.
    #[serde(rename = "flagged", skip_serializing_if = "std::ops::Not::not")]
    pub is_flagged: bool,
    /// Its own file, and then the identical copies that count as one with it.
    #[serde(skip)]
    pub(super) sources: Vec<ReceiptFile>,
    #[serde(skip)]
    pub(super) place_in_roster: Option<usize>,
    /// The id under which the grade belongs in a gradebook. It is never one that was copied.
    #[serde(skip)]
    pub(super) own_id: Option<String>,
    /// The solutions that hold, to find them in other receipts.
    #[serde(skip)]
    pub(super) solved: Vec<SolvedTask>,
    #[serde(skip)]
    pub(super) evidence: Evidence,
}

/// A file with a receipt. Several students' files may have the same name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReceiptFile {
    name: String,
    digest: u64,
}

/// The grade of an item.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct ItemGrade {
    /// The [key](Item::key) of the item.
    pub key: String,
    /// Its points.
    pub score: usize,
    /// Its highest score.
    pub max: usize,
    /// Whether it was read to its end, with every question answered and every task solved.
    #[serde(rename = "done")]
    pub is_done: bool,
    /// The runs of the program for an assignment, or for an exercise that it fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<ProgramGrade>,
    /// For each question whether its answer is right; `None` if it has none that matches.
    pub answers: Vec<Option<bool>>,
    /// For each task whether the replay solves it; `None` if it has no solution that matches.
    pub tasks: Vec<Option<bool>>,
    /// The student's variant and answer, if the item is a problem that was answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<ProblemGrade>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct SolvedTask {
    pub(super) item: usize,
    /// Of the task and the interventions, or the program.
    pub(super) digest: u64,
    pub(super) is_timed_by_hand: bool,
}

impl Grade {
    /// The id of the student who gets the grade. Unlike [`Self::id`], it is never a copied one.
    #[must_use]
    pub fn student_id(&self) -> Option<&str> {
        self.own_id.as_deref()
    }

    /// Its own file, and then the identical copies that count as one with it.
    #[must_use]
    pub fn sources(&self) -> &[ReceiptFile] {
        &self.sources
    }

    /// The names of those copies.
    pub fn copies(&self) -> impl Iterator<Item = &str> {
        self.sources.iter().skip(1).map(|source| source.name.as_str())
    }

    /// What identical receipts have in common.
    pub(super) fn receipt(&self) -> (u64, &str) {
        (self.sources[0].digest, &self.name)
    }

    pub(super) fn new(
        course: &Course,
        keys: &[Vec<AnswerKey>],
        receipt: &Receipt,
        file: &str,
    ) -> Self {
        let mut grade = Self {
            name: receipt.name().to_owned(),
            file: file.to_owned(),
            score: 0,
            max: course.points_with_withheld(),
            done: 0,
            failed: 0,
            unmatched: 0,
            items: Vec::new(),
            notes: Vec::new(),
            id: receipt.student.clone().filter(|_| course.has_problems()),
            student: None,
            is_flagged: false,
            sources: vec![ReceiptFile { name: file.to_owned(), digest: receipt.digest() }],
            place_in_roster: None,
            own_id: None,
            solved: Vec::new(),
            evidence: Evidence::default(),
        };
        let mut events_left = RECEIPT_EVENTS_MAX;
        for (item, keys) in course.items().iter().zip(keys) {
            let record = &*item.record_in(&receipt.results).unwrap_or_default();
            match item.problem {
                Some(_) => grade.add_problem(item, record),
                None => grade.add_item(item, keys, record, &mut events_left),
            }
            grade.evidence.keep(item, record, &grade.items);
        }
        let is_explanation = grade.failed + grade.unmatched > 0;
        if let Some(release) = receipt.other_release().filter(|_| is_explanation) {
            grade.notes.push(format!("The receipt was made with release {release}."));
        }
        // The reason why a solution fails may quote it.
        grade.notes.iter_mut().for_each(|note| *note = plain_line(note));
        grade
    }

    pub(super) fn flag(&mut self, note: &str) {
        self.is_flagged = true;
        self.notes.push(plain_line(note));
    }

    fn add_item(
        &mut self,
        item: &Item,
        keys: &[AnswerKey],
        record: &Record,
        events_left: &mut u32,
    ) {
        if let Some(assignment) = item.assignment() {
            return self.add_assignment(assignment, record);
        }
        let mut program = None;
        let mut marking = Marking { grade: self, keys, item, record, events_left };
        marking.note_versions();
        let (answers, tasks) = match (item.exercise(), item.goal_id()) {
            _ if item.concept_id().is_some() => Default::default(),
            (Some(exercise), _) => (Vec::new(), vec![marking.program(exercise, &mut program)]),
            (None, Some(goal)) => (Vec::new(), vec![marking.goal(goal)]),
            (None, None) => (marking.answers(), marking.tasks()),
        };
        // A wrong guess earns its point, and is still marked as wrong for the report.
        let marks = item.outline.questions.iter().zip(&answers);
        let guessed = marks.filter(|(id, mark)| **mark == Some(false) && item.is_guess(id)).count();
        let score = guessed + answers.iter().chain(&tasks).filter(|it| **it == Some(true)).count();
        let is_done = record.ended
            && answers.iter().all(Option::is_some)
            && tasks.iter().all(|task| *task == Some(true));
        self.score += score;
        self.done += usize::from(is_done);
        let (key, max) = (item.key().to_owned(), item.points());
        self.items.push(ItemGrade {
            key,
            score,
            max,
            is_done,
            program,
            answers,
            tasks,
            problem: None,
        });
    }
}
