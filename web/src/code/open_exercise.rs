//! The exercise that the panel works on: a built-in one, or an assignment of the open course.

use crate::actions::course_place;
use crate::base::lab::Session;
use crate::state::progress;
use faultline_lab::code::{Exercise, ExerciseText};
use faultline_lab::course::{Assignment, Item, Progress};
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

    /// The program that a receipt would have.
    pub(super) fn handed_in(&self) -> Option<String> {
        let progress = progress::current();
        let program = match self {
            Self::BuiltIn(exercise) => progress.program(*exercise),
            Self::Assignment(assignment) => progress.assignment_program(assignment),
        };
        program.map(str::to_owned)
    }

    pub(super) fn is_solved(&self, progress: &Progress) -> bool {
        match self {
            Self::BuiltIn(exercise) => progress.standing(&Item::from(*exercise)).is_done,
            Self::Assignment(assignment) => progress.assignment_standing(assignment).is_done,
        }
    }
}

/// A subject without the key of its assignment.
pub(super) fn subject_title(subject: &str) -> &str {
    subject.split_once(' ').map_or(subject, |(_, title)| title)
}
