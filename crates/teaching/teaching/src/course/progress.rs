//! What a student has done, in all courses and in the library, and how that is stored.

use super::envelope::{self, Contents, JSON_BYTES_MAX};
use super::item::goal_key;
use super::reached_goal::ReachedGoal;
use super::record::{Origin, Record, StoredProgram, StoredSolution};
use super::{Course, ID_CHARS, Item, StoryResult, StudentId};
use faultline_guests::code::Exercise;
use faultline_kernel::NodeId;
use faultline_scenario::Error;
use faultline_scenario::base::read_json::read;
use faultline_session::Session;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What is left of the JSON for the results, beside the other keys of a receipt.
const RESULTS_BYTES_MAX: usize = JSON_BYTES_MAX - 4_096;
/// About how many bytes an intervention takes, to compare a solution with a program.
pub(super) const INTERVENTION_BYTES: usize = 60;

/// What a student has done, by the [keys](Item::key) of items. Graded answers have keys of their
/// own, which also name the course and the student.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Progress {
    pub(super) results: BTreeMap<String, Record>,
    /// The id that the student has entered, for each course with problems.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) students: BTreeMap<String, StudentId>,
    /// The id that a learning platform has given. It holds for every course.
    #[serde(skip)]
    pub(super) platform_student: Option<StudentId>,
}

impl Progress {
    /// How many bytes a file or text may have.
    pub const BYTES_MAX: usize = envelope::BYTES_MAX;

    /// Whether nothing was done.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.results.is_empty() && self.students.is_empty()
    }

    /// Adds what was done in a story, and returns whether that was new. First answers stay, and a
    /// solved task stays solved.
    pub fn note(&mut self, result: &StoryResult) -> bool {
        let record = Record::of(result);
        record != Record::default() && self.add(&result.key, &record, Origin::Reader)
    }

    /// Notes that a program has passed the check of an exercise, and returns whether that was new.
    /// It takes the place of an earlier one.
    pub fn note_passed(&mut self, exercise: Exercise, program: &str) -> bool {
        let (version, text) = (exercise.version(), program.to_owned());
        let program = Some(StoredProgram { version, text, ..StoredProgram::default() });
        let record = Record { ended: true, program, ..Record::default() };
        self.add(&exercise.key(), &record, Origin::Reader)
    }

    /// Notes the run of a session for a goal of its playground, and returns whether that was new.
    /// Nothing is noted unless the run began at the playground's start and the goal holds now.
    /// A goal may depend on the node that the reader has selected.
    pub fn note_goal(&mut self, session: &Session, selected: Option<NodeId>, goal: &str) -> bool {
        let Some(reached) = ReachedGoal::in_session(session, selected, goal) else { return false };
        let record = Record { ended: true, goal: Some(reached), ..Record::default() };
        self.add(&goal_key(session.timeline().protocol(), goal), &record, Origin::Reader)
    }

    /// The program that has passed the check of an exercise last, if it was kept.
    #[must_use]
    pub fn program(&self, exercise: Exercise) -> Option<&str> {
        let stored = self.results.get(&exercise.key())?.program.as_ref()?;
        Some(stored.text.as_str()).filter(|text| !text.is_empty())
    }

    /// Notes that an item was opened, and returns whether that was new. A concept page, or a run
    /// without a story, is done by that.
    pub fn note_opened(&mut self, item: &Item) -> bool {
        let record = Record { ended: true, ..Record::default() };
        item.is_done_when_opened() && self.add(item.key(), &record, Origin::Reader)
    }

    /// Adds what was done elsewhere, and returns whether any of it was new. Of two answers to one
    /// question, this record's stays. Of two [programs](Self::programs), the better one is handed
    /// in, or else the newer one.
    pub fn merge(&mut self, other: &Self) -> bool {
        let mut merged = self.clone();
        merged.claim_answers_before(other);
        for (key, record) in &other.results {
            merged.add(key, record, Origin::Elsewhere);
        }
        for (course, id) in &other.students {
            merged.students.entry(course.clone()).or_insert_with(|| id.clone());
        }
        // Only forged files are so large, and the sum of two could not be read again.
        let is_new = merged != *self && merged.within_limit().to_json().len() <= RESULTS_BYTES_MAX;
        if is_new {
            *self = merged;
        }
        is_new
    }

    pub(super) fn add(&mut self, key: &str, other: &Record, origin: Origin) -> bool {
        let own = self.results.entry(key.to_owned()).or_default();
        let before = own.clone();
        own.add(other, origin);
        *own != before
    }

    /// Removes what was done in the items of a course. Graded answers stay, and so does all work
    /// in a story that has them from another course. Only a practice course removes its answers.
    /// A program or a reached goal also stays if its item is `shared` with another course.
    pub fn forget(&mut self, course: &Course, shared: &[&Item]) {
        let is_practice = course.mode().is_practice();
        let own_variant = self.variant_key(course.id());
        for key in course.record_keys() {
            let Some(mut kept) = self.results.remove(key) else { continue };
            if is_practice {
                kept.answers.clear();
                kept.variants.retain(|key, _| Some(key) != own_variant.as_ref());
            }
            let is_work = kept.program.is_some() || kept.goal.is_some();
            let counts_elsewhere = is_work && shared.iter().any(|item| item.key() == key);
            if !counts_elsewhere && !self.is_in_other_homework(course, key) {
                let Record { answers, variants, .. } = kept;
                kept = Record { answers, variants, ..Record::default() };
            }
            if kept != Record::default() {
                self.results.insert(key.to_owned(), kept);
            }
        }
    }

    /// The record as a line of text, for a browser's storage or for a file.
    #[must_use]
    pub fn to_text(&self) -> String {
        Contents::Progress.seal(&self.within_limit().to_json(), " ")
    }

    /// Reads what [`Self::to_text`] or [`Course::compact_record`] has written, or a receipt; also
    /// after it went through mail.
    ///
    /// # Errors
    /// If the text has none of them, or is damaged.
    pub fn from_text(text: &str) -> Result<Self, Error> {
        let opened = envelope::open(text)?;
        let json =
            opened.ok_or_else(|| Error::new("it has neither saved progress nor a receipt"))?.json;
        let mut progress: Self = read(&json)?;
        let course = json["course"].as_str().filter(|id| id.len() <= ID_CHARS);
        let id = course.and(json["student"].as_str()).map(StudentId::new).transpose()?;
        progress.file_marked_answers(course, id.as_ref());
        progress.students.extend(course.map(str::to_owned).zip(id));
        Ok(progress)
    }

    /// The same for a file.
    ///
    /// # Errors
    /// See [`Self::from_text`].
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Error> {
        Self::from_text(&envelope::text_of(bytes)?)
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a record can be written as JSON")
    }

    /// What was done in the items of a course, in any mode and under any id.
    #[must_use]
    pub fn within(&self, course: &Course) -> Self {
        let mut part = self.clone();
        part.results.retain(|key, _| course.has_record(key));
        part.students.retain(|id, _| id == course.id());
        part.drop_other_programs();
        part
    }

    /// What counts of that for the student, under the keys of the items.
    pub(super) fn handed_in(&self, course: &Course) -> Self {
        let results = course.items().iter().flat_map(|item| self.records_of(item)).collect();
        Self { results, ..self.clone() }.within(course).without_other_variants(course)
    }

    pub(super) fn within_limit(&self) -> Self {
        self.clone().shrunk(&|it| it.to_json().len() <= RESULTS_BYTES_MAX)
    }

    /// Drops the longest solutions and programs until the record fits, or has no more.
    pub(super) fn shrunk(mut self, fits: &dyn Fn(&Self) -> bool) -> Self {
        if fits(&self) {
            return self;
        }
        self.drop_other_programs();
        let mut count = 1;
        while !fits(&self) && (0..count).all(|_| self.drop_longest_solution()) {
            count += count / 2 + 1;
        }
        self
    }

    fn drop_longest_solution(&mut self) -> bool {
        let solutions = self.results.values().flat_map(|it| it.solutions.values());
        let bytes = solutions.map(StoredSolution::len).max().unwrap_or(0) * INTERVENTION_BYTES;
        let programs = self.results.values().filter_map(|it| it.program.as_ref());
        let others = programs.map(|program| program.text.len()).fold(bytes, usize::max);
        let goals = self.results.values_mut().filter_map(|it| it.goal.as_mut());
        let longest = goals.max_by_key(|goal| goal.bytes());
        if let Some(goal) = longest.filter(|goal| goal.bytes() > others) {
            goal.run.clear();
            return true;
        }
        let programs = self.results.values_mut().filter_map(|it| it.program.as_mut());
        let longest = programs.max_by_key(|program| program.text.len());
        if let Some(program) = longest.filter(|program| program.text.len() > bytes) {
            program.text.clear();
            return true;
        }
        let all = self.results.values_mut().flat_map(|it| it.solutions.values_mut());
        let longest = all.max_by_key(|solution| solution.len());
        longest.is_some_and(|solution: &mut StoredSolution| std::mem::take(solution).len() > 0)
    }
}
