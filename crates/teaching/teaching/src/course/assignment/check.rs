//! The check of a program for an assignment: that of an exercise, continued after a failure.

use super::Assignment;
use faultline_code::{note_engine_failure, watch_engine};
use faultline_guests::code::{CheckResult, ExerciseCheck};
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario};

/// Plays every run of a copy of an assignment, in slices.
pub struct AssignmentCheck {
    check: ExerciseCheck,
    points: Vec<usize>,
    outcomes: Vec<RunOutcome>,
    engine_failure: Option<String>,
}

/// How a run has ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunOutcome {
    /// It is valid.
    Passed,
    /// It is not.
    Failed {
        /// What went wrong.
        finding: String,
        /// When that shows.
        at: Time,
    },
}

impl AssignmentCheck {
    /// Begins with the first run.
    ///
    /// # Errors
    /// If the program is too long, or there is no engine.
    pub fn begin(assignment: &Assignment, program: &str) -> Result<Self, Error> {
        let check = ExerciseCheck::of_runs(assignment.runs(program)?)?;
        let points = assignment.spec.runs.iter().map(|run| run.points).collect();
        Ok(Self { check, points, outcomes: Vec::new(), engine_failure: None })
    }

    /// Continues for a few milliseconds, and returns whether the check is finished.
    pub fn step(&mut self) -> bool {
        if self.is_finished() {
            return true;
        }
        let result = match watch_engine(|| self.check.step()) {
            Ok(result) => result,
            Err(reason) => {
                note_engine_failure(&reason);
                self.engine_failure = Some(reason);
                return true;
            }
        };
        let (finding, at) = match result {
            Ok(None | Some(CheckResult::Passed)) => {
                self.outcomes.resize(self.check.passed(), RunOutcome::Passed);
                return self.is_finished();
            }
            Ok(Some(CheckResult::Failed(run))) => (run.finding.text, run.finding.moment.time),
            Err(error) => (format!("The run cannot be finished: {error}."), Time::ZERO),
        };
        self.outcomes.push(RunOutcome::Failed { finding, at });
        self.check.skip_run();
        self.is_finished()
    }

    /// Plays all remaining runs.
    #[must_use]
    pub fn finished(mut self) -> Self {
        while !self.step() {}
        self
    }

    /// Whether all runs have been played, or the engine has failed.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.outcomes.len() == self.points.len() || self.engine_failure.is_some()
    }

    /// Why the engine could not play all runs. The score then says nothing about the program.
    #[must_use]
    pub fn engine_failure(&self) -> Option<&str> {
        self.engine_failure.as_deref()
    }

    /// All runs, with the program.
    #[must_use]
    pub fn runs(&self) -> &[Scenario] {
        self.check.runs()
    }

    /// The outcomes of the runs that have been played.
    #[must_use]
    pub fn outcomes(&self) -> &[RunOutcome] {
        &self.outcomes
    }

    /// The points of the runs that have passed.
    #[must_use]
    pub fn score(&self) -> usize {
        self.passed().map(|place| self.points[place]).sum()
    }

    /// The run with this index, opened at its finding, if it has failed.
    #[must_use]
    pub fn failed_run(&self, place: usize) -> Option<Scenario> {
        let RunOutcome::Failed { at, .. } = self.outcomes.get(place)? else { return None };
        Some(Scenario { open_us: Some(*at), ..self.runs()[place].clone() })
    }

    /// The first run that has failed.
    #[must_use]
    pub fn first_failed_run(&self) -> Option<Scenario> {
        (0..self.outcomes.len()).find_map(|place| self.failed_run(place))
    }

    /// The indices of the runs that have passed.
    pub fn passed(&self) -> impl Iterator<Item = usize> {
        (0..self.outcomes.len()).filter(|place| self.outcomes[*place] == RunOutcome::Passed)
    }
}
