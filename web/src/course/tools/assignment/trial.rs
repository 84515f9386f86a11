//! Plays the teacher's solution and the starting code in all runs, and shows how they did.

use super::sections::run_name;
use crate::base::words;
use crate::browser::clock::now_ms;
use faultline_scenario::Error;
use faultline_teaching::course::{Assignment, AssignmentCheck, RunOutcome};
use yew::prelude::*;

/// The page is drawn again after this many milliseconds of work.
const SLICE_MS: f64 = 50.0;

pub(super) struct Trial {
    pub(super) assignment: Assignment,
    solution: Option<AssignmentCheck>,
    starting_code: Option<AssignmentCheck>,
}

impl Trial {
    pub(super) fn begin(assignment: Assignment, with_starting_code: bool) -> Result<Self, Error> {
        let (spec, begin) = (assignment.spec(), |it| AssignmentCheck::begin(&assignment, it));
        let solution =
            (!spec.solution.is_empty()).then(|| begin(spec.solution.as_str())).transpose()?;
        let starting_code = with_starting_code.then(|| begin(spec.code.as_str())).transpose()?;
        Ok(Self { assignment, solution, starting_code })
    }

    pub(super) fn is_at_work(&self) -> bool {
        self.solution.iter().chain(&self.starting_code).any(|check| !check.is_finished())
    }

    pub(super) fn has_wrong_solution(&self) -> bool {
        self.solution.as_ref().is_some_and(|check| check.first_failed_run().is_some())
    }

    pub(super) fn engine_failure(&self) -> Option<&str> {
        self.solution.iter().chain(&self.starting_code).find_map(AssignmentCheck::engine_failure)
    }

    pub(super) fn work(&mut self) {
        let began = now_ms();
        for check in self.solution.iter_mut().chain(&mut self.starting_code) {
            while now_ms() - began < SLICE_MS && !check.step() {}
        }
    }

    pub(super) fn view(&self) -> Html {
        if self.is_at_work() {
            return html! { <p>{ words::plain("page-assignment-testing") }</p> };
        }
        let checks = [
            ("page-assignment-solution-earns", &self.solution),
            ("page-assignment-code-earns", &self.starting_code),
        ];
        checks
            .into_iter()
            .filter_map(|(word, it)| Some(self.view_check(word, it.as_ref()?)))
            .collect()
    }

    fn view_check(&self, word: &str, check: &AssignmentCheck) -> Html {
        let points = [("score", check.score().into()), ("max", self.assignment.points().into())];
        let failure = |(place, outcome): (usize, &RunOutcome)| {
            let RunOutcome::Failed { finding, .. } = outcome else { return None };
            let run = run_name(&self.assignment.spec().runs[place], place);
            let parts = [("run", run.into()), ("finding", finding.as_str().into())];
            Some(html! { <li>{ words::say("page-assignment-failure", &parts) }</li> })
        };
        html! {
            <div class="assignment-result">
                <b>{ words::say(word, &points) }</b>
                <ul>{ for check.outcomes().iter().enumerate().filter_map(failure) }</ul>
            </div>
        }
    }
}
