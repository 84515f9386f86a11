//! The exercise that the panel works on: a built-in one, or an assignment of the open course.

use super::kept;
use super::store::Entry;
use crate::actions::course_place;
use faultline_guests::code::{Exercise, ExerciseText};
use faultline_session::Session;
use faultline_teaching::course::{Assignment, CheckedProgram, Item, Progress};
use std::rc::Rc;

#[derive(Clone, PartialEq)]
pub(super) enum OpenExercise {
    BuiltIn(Exercise),
    /// Always the students' copy, so that a teacher's preview cannot share a hidden run.
    Assignment(Rc<Assignment>),
}

impl OpenExercise {
    pub(super) fn of(session: &Session) -> Option<Self> {
        let assignment = course_place::open().and_then(|place| {
            Some(Rc::new(place.item.downcast_ref::<Item>()?.assignment()?.for_students()))
        });
        assignment.map(Self::Assignment).or_else(|| Exercise::of(session).map(Self::BuiltIn))
    }

    pub(super) fn built_in(&self) -> Option<Exercise> {
        if let Self::BuiltIn(exercise) = self { Some(*exercise) } else { None }
    }

    pub(super) fn text(&self) -> ExerciseText {
        match self {
            Self::BuiltIn(exercise) => exercise.text(),
            Self::Assignment(assignment) => assignment.text(),
        }
    }

    /// What its programs are kept under.
    pub(super) fn subject(&self) -> String {
        match self {
            Self::BuiltIn(exercise) => exercise.scene(),
            Self::Assignment(it) => [&it.key(), " ", &it.spec().title].concat(),
        }
    }

    pub(super) fn starting_code(&self) -> Option<String> {
        match self {
            Self::BuiltIn(exercise) => Some(exercise.scenario().ok()?.program),
            Self::Assignment(assignment) => Some(assignment.spec().code.clone()),
        }
    }

    /// The key of its item in a course.
    pub(super) fn key(&self) -> String {
        match self {
            Self::BuiltIn(exercise) => exercise.key(),
            Self::Assignment(assignment) => assignment.key(),
        }
    }

    /// The program that a receipt would have, unless this browser may have later work. Progress
    /// can come from another computer, in a file or from a learning platform.
    pub(super) fn handed_in_if_newest(&self, progress: &Progress) -> Option<String> {
        let program = *progress.programs(&self.key()).first()?;
        let written = kept::of_subject(&self.subject());
        let assignment = if let Self::Assignment(it) = self { Some(&**it) } else { None };
        let is_older = |entry: &Entry| {
            entry.text != program.text && !may_be_later(entry, &program, assignment)
        };
        written.iter().all(is_older).then(|| program.text.to_owned())
    }

    pub(super) fn is_solved(&self, progress: &Progress) -> bool {
        match self {
            Self::BuiltIn(exercise) => progress.standing(&Item::from(*exercise)).is_done,
            Self::Assignment(assignment) => progress.assignment_standing(assignment).is_done,
        }
    }
}

/// Whether the student has written a program for an item since the one that is handed in.
pub(crate) fn has_later_program(item: &Item, progress: &Progress) -> bool {
    let subject = item.exercise().map_or_else(|| item.key().to_owned(), Exercise::scene);
    let Some(latest) = kept::of_subject(&subject).into_iter().next() else { return false };
    let checked = progress.programs(item.key());
    checked
        .first()
        .is_none_or(|it| it.text != latest.text && may_be_later(&latest, it, item.assignment()))
}

/// Anything that the student has written is later than the starting code, whenever it was checked.
fn may_be_later(entry: &Entry, checked: &CheckedProgram<'_>, of: Option<&Assignment>) -> bool {
    checked.time_ms < Some(entry.changed_ms)
        || of.is_some_and(|assignment| assignment.is_starting_code(checked.text))
}

/// A subject without the key of its assignment.
pub(super) fn subject_title(subject: &str) -> &str {
    subject.split_once(' ').map_or(subject, |(_, title)| title)
}
