//! A teacher's own programming assignment. `docs/assignments.md` describes its format.
//!
//! Hidden runs and the solution are the teacher's secrets. Links and files are written from
//! [`Assignment::for_students`], unless the function that writes them has `teachers` in its name.

mod check;
mod grading;
mod in_course;
mod reading;
mod spec;
mod writing;

pub use check::{AssignmentCheck, RunOutcome};
pub use grading::{ProgramGrade, RunGrade};
pub(super) use in_course::{LINK_PREFIX, RunPoints};
pub use spec::{AssignmentSpec, RunSpec};

use super::{identity, outline};
use faultline_guests::code::ExerciseText;
use faultline_scenario::{Error, Scenario};

/// An assignment that has been checked.
#[derive(Clone, PartialEq, Debug)]
pub struct Assignment {
    /// Its visible runs come first, so they have the same numbers in the students' copy.
    spec: AssignmentSpec,
    /// The scenario of each run, without a program.
    scenarios: Vec<Scenario>,
}

impl Assignment {
    /// Checks an assignment, without running any code. [`AssignmentCheck`] tests its solution.
    ///
    /// # Errors
    /// What is wrong and at which key, or that the protocol `code` is not loaded.
    pub fn new(spec: AssignmentSpec) -> Result<Self, Error> {
        let mut spec = spec.checked()?;
        let (mut visible, mut hidden) = (Vec::new(), Vec::new());
        for (place, run) in spec.runs.iter().enumerate() {
            let checked = run.checked(&spec).map_err(|it| it.within(place).within("runs"))?;
            if run.is_hidden { hidden.push(checked) } else { visible.push(checked) }
        }
        let scenarios;
        (spec.runs, scenarios) = visible.into_iter().chain(hidden).unzip();
        Ok(Self { spec, scenarios })
    }

    /// Its parts, with the visible runs first.
    #[must_use]
    pub fn spec(&self) -> &AssignmentSpec {
        &self.spec
    }

    /// What a student is told.
    #[must_use]
    pub fn text(&self) -> ExerciseText {
        let AssignmentSpec { text, messages, hint, .. } = &self.spec;
        ExerciseText::new(text.clone(), messages.clone(), hint.clone())
    }

    /// The runs that students can see. There is at least one.
    #[must_use]
    pub fn visible_runs(&self) -> &[RunSpec] {
        &self.spec.runs[..self.spec.runs.partition_point(|run| !run.is_hidden)]
    }

    /// The points of all runs in this copy.
    #[must_use]
    pub fn points(&self) -> usize {
        self.spec.runs.iter().map(|run| run.points).sum()
    }

    /// The points of the visible runs.
    #[must_use]
    pub fn visible_points(&self) -> usize {
        self.visible_runs().iter().map(|run| run.points).sum()
    }

    /// The points of the hidden runs, whether or not this copy contains them.
    #[must_use]
    pub fn hidden_points(&self) -> usize {
        self.points() - self.visible_points() + self.spec.withheld_points
    }

    /// Whether it has hidden runs or a solution.
    #[must_use]
    pub fn has_secrets(&self) -> bool {
        !self.spec.solution.is_empty() || self.spec.runs.iter().any(|run| run.is_hidden)
    }

    /// The students' copy. It has no solution, and only the total points of the hidden runs.
    #[must_use]
    pub fn for_students(&self) -> Self {
        let runs = self.visible_runs().to_vec();
        let scenarios = self.scenarios[..runs.len()].to_vec();
        let (solution, withheld_points) = (String::new(), self.hidden_points());
        let spec = AssignmentSpec { runs, solution, withheld_points, ..self.spec.clone() };
        Self { spec, scenarios }
    }

    /// What a student opens: the first run, with the starting code.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        Scenario { program: self.spec.code.clone(), ..self.scenarios[0].clone() }
    }

    /// All runs of this copy, with a program.
    ///
    /// # Errors
    /// If the program is too long.
    pub fn runs(&self, program: &str) -> Result<Vec<Scenario>, Error> {
        let with_program = |run: &Scenario| Scenario { program: program.to_owned(), ..run.clone() };
        self.scenarios.iter().map(|run| with_program(run).checked()).collect()
    }

    /// Its name in stored results, which depends only on its title and its visible runs.
    #[must_use]
    pub fn key(&self) -> String {
        let visible = self.scenarios[..self.visible_runs().len()].iter();
        let mut digests = vec![outline::of_text(&self.spec.title)];
        digests.extend(visible.map(|run| outline::of_run(&identity::written(run), u64::MAX)));
        format!("assignment/{:012x}", outline::of_all(&digests) >> 16)
    }
}
