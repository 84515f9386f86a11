//! An assignment as an item of a course, and in a student's progress.

use super::{Assignment, AssignmentCheck};
use crate::course::record::StoredProgram;
use crate::course::{Course, Item, ItemKind, ItemStanding, Progress};
use faultline_scenario::Error;
use std::sync::Arc;

/// An assignment's [link](Item::link) is this and its JSON. It is stored, and is never an address.
pub(in crate::course) const LINK_PREFIX: &str = "assignment=";

/// The points of an assignment's visible runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::course) struct RunPoints {
    pub(in crate::course) score: usize,
    /// Those earned by a program that could not be kept.
    pub(in crate::course) lost: usize,
    pub(in crate::course) max: usize,
}

impl From<Assignment> for Item {
    fn from(assignment: Assignment) -> Self {
        let mut item = Self::new(ItemKind::Assignment, assignment.key(), &assignment.spec.title);
        item.assignment = Some(Arc::new(assignment));
        item
    }
}

impl Item {
    /// Its assignment, if it is one.
    #[must_use]
    pub fn assignment(&self) -> Option<&Assignment> {
        self.assignment.as_deref()
    }

    /// Like [`Self::link`], but with hidden runs and the solution, for a teacher's own drafts.
    #[must_use]
    pub fn teachers_link(&self) -> String {
        self.assignment().map_or_else(|| self.link(), Assignment::link)
    }
}

impl Course {
    /// The course without hidden runs and solutions. It has the same id.
    #[must_use]
    pub fn for_students(&self) -> Self {
        let mut course = self.clone();
        for assignment in course.items.iter_mut().filter_map(|item| item.assignment.as_mut()) {
            *assignment = Arc::new(assignment.for_students());
        }
        course
    }

    /// Whether it has hidden runs or solutions, which only [`Self::to_teachers_toml`] writes.
    #[must_use]
    pub fn has_secrets(&self) -> bool {
        self.items.iter().filter_map(Item::assignment).any(Assignment::has_secrets)
    }

    /// The points that cannot be graded, because this is the students' copy.
    #[must_use]
    pub fn withheld_points(&self) -> usize {
        self.items.iter().filter_map(Item::assignment).map(|it| it.spec.withheld_points).sum()
    }

    /// The highest score of the teacher's course, even if this is the students' copy.
    #[must_use]
    pub fn points_with_withheld(&self) -> usize {
        self.points() + self.withheld_points()
    }

    /// Checks that grading can play every run that earns points.
    ///
    /// # Errors
    /// If this is the students' copy of a course with hidden runs.
    pub fn check_hidden_runs(&self) -> Result<(), Error> {
        let worth = match self.withheld_points() {
            0 => return Ok(()),
            1 => "1 point".to_owned(),
            points => format!("{points} points"),
        };
        Err(Error::new(format!(
            "this is the students' copy of the course, which lacks hidden runs worth {worth}; \
             grade with the teacher's file"
        )))
    }
}

impl Progress {
    /// Keeps a checked program for the receipt, unless the one that is kept earns more points in
    /// the visible runs. The starting code replaces a student's own program only if it earns more.
    /// Returns whether this one is kept.
    pub fn note_checked(&mut self, assignment: &Assignment, check: &AssignmentCheck) -> bool {
        if check.engine_failure().is_some() {
            return false;
        }
        let visible = check.passed().filter(|place| *place < assignment.visible_runs().len());
        let runs = visible.fold(0, |runs, place| runs | (1 << place));
        let (points, first) = (assignment.points_of(runs), &check.runs()[0]);
        let kept_points = self.assignment_standing(assignment).score();
        let is_step_back = assignment.is_starting_code(&first.program)
            && self.assignment_program(assignment).is_some_and(|kept| kept != first.program);
        if first.program.is_empty() || points < kept_points + usize::from(is_step_back) {
            return false;
        }
        let (version, text) = (first.version, first.program.clone());
        let record = self.results.entry(assignment.key()).or_default();
        record.ended = true;
        record.set_program(StoredProgram { version, text, runs, points, time_ms: 0 });
        true
    }

    /// The program that a receipt would have for an assignment.
    #[must_use]
    pub fn assignment_program(&self, assignment: &Assignment) -> Option<&str> {
        let stored = self.results.get(&assignment.key())?.program.as_ref()?;
        Some(stored.text.as_str()).filter(|text| !text.is_empty())
    }

    /// How an assignment stands by its visible runs.
    #[must_use]
    pub fn assignment_standing(&self, assignment: &Assignment) -> ItemStanding {
        let stored = self.results.get(&assignment.key()).and_then(|it| it.program.as_ref());
        let (runs, is_lost) = stored.map_or((0, false), |it| (it.runs, it.text.is_empty()));
        let passes_all = (0..assignment.visible_runs().len()).all(|place| has_run(runs, place));
        let (earned, is_done) = (assignment.points_of(runs), passes_all && !is_lost);
        let (score, lost) = if is_lost { (0, earned) } else { (earned, 0) };
        ItemStanding {
            is_begun: stored.is_some(),
            has_ended: passes_all,
            is_done,
            tasks: 1,
            solved: is_done.into(),
            lost: is_lost.into(),
            run_points: Some(RunPoints { score, lost, max: assignment.visible_points() }),
            ..ItemStanding::default()
        }
    }
}

impl Assignment {
    /// Whether a program is the starting code, apart from spaces and line breaks.
    #[must_use]
    pub fn is_starting_code(&self, program: &str) -> bool {
        self.spec.code.split_whitespace().eq(program.split_whitespace())
    }

    pub(in crate::course) fn link(&self) -> String {
        format!("{LINK_PREFIX}{}", self.to_value())
    }

    fn points_of(&self, runs: u32) -> usize {
        let visible = self.visible_runs().iter().enumerate();
        visible.filter(|(place, _)| has_run(runs, *place)).map(|(_, run)| run.points).sum()
    }
}

/// Whether the bit of a run is set in [`StoredProgram::runs`].
pub(super) fn has_run(runs: u32, place: usize) -> bool {
    runs & (1 << place) != 0
}
