//! The record that a learning platform keeps for a student, and what has no space in it.

use super::envelope::Contents;
use super::{Course, Progress, StudentId};
use serde::Serialize;

/// How many characters [`Course::compact_record`] has at most: what SCORM 1.2 keeps for a student.
pub const COMPACT_CHARS_MAX: usize = 4_096;

/// The short form of graded work. Like a receipt, it names the course and the student only once.
#[derive(Serialize)]
struct ShortRecord<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    course: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    student: Option<&'a StudentId>,
    #[serde(flatten)]
    progress: &'a Progress,
}

impl Course {
    /// Whether a [compact record](Self::compact_record) has all that a receipt needs.
    #[must_use]
    pub fn fits_compact_record(&self, progress: &Progress) -> bool {
        let Ok(mut kept) = Progress::from_text(&self.compact_record(progress)) else {
            return false;
        };
        kept.platform_student.clone_from(&progress.platform_student);
        let (needed, available) = (progress.handed_in(self), kept.handed_in(self));
        needed.results.keys().all(|key| available.results.contains_key(key))
            && self.items.iter().all(|item| kept.standing(item).lost == 0)
    }

    /// What was done in this course, in at most [`COMPACT_CHARS_MAX`] characters of ASCII. If that
    /// is too little, work that does not count for the student goes, and then the longest solutions
    /// are [lost](super::ItemStanding::lost).
    #[must_use]
    pub fn compact_record(&self, progress: &Progress) -> String {
        let whole = progress.within(self).to_text();
        if whole.len() <= COMPACT_CHARS_MAX {
            return whole;
        }
        let mut part = progress.handed_in(self).within_limit();
        for item in &self.items {
            for key in item.record_keys() {
                part.results.get_mut(key).into_iter().for_each(|it| it.keep_only(item.outline()));
            }
        }
        let fits = |part: &Progress| self.short_record(part).len() <= COMPACT_CHARS_MAX;
        part = part.shrunk(&fits);
        // The limits of a course leave space for all that a reader can do, but not for any numbers.
        while !fits(&part) {
            part.results.pop_last();
        }
        self.short_record(&part)
    }

    fn short_record(&self, progress: &Progress) -> String {
        let is_graded = progress.results.values().any(|record| record.graded);
        let student = if is_graded && self.has_problems() { progress.student(self) } else { None };
        let record = ShortRecord { course: is_graded.then(|| self.id()), student, progress };
        let json = serde_json::to_string(&record).expect("a record can be written as JSON");
        Contents::Progress.seal(&json, " ")
    }
}

impl Progress {
    /// Takes from `whole` the solutions, runs and programs that a compact record has dropped, and
    /// returns whether there were any. Nothing else is added, so an attempt that the platform has
    /// reset stays empty.
    pub fn restore_lost(&mut self, whole: &Self) -> bool {
        let before = self.clone();
        for (key, own) in &mut self.results {
            let Some(whole) = whole.results.get(key) else { continue };
            for (id, solution) in &mut own.solutions {
                if solution.len() == 0
                    && let Some(kept) = whole.solutions.get(id)
                {
                    solution.clone_from(kept);
                }
            }
            if let Some((goal, kept)) = own.goal.as_mut().zip(whole.goal.as_ref())
                && !goal.is_kept()
            {
                goal.clone_from(kept);
            }
            // A program that was checked later on another computer is a different one.
            if let Some((program, kept)) = own.program.as_mut().zip(whole.program.as_ref())
                && program.text.is_empty()
                && program.time_ms == kept.time_ms
            {
                program.clone_from(kept);
            }
        }
        *self != before
    }
}
