//! What a teacher's assignment adds to an exercise in the panel: its runs with their points, and a
//! check that plays all of them.

use super::panel::{CodePanel, Msg};
use super::search::WORK_MS;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::state::progress;
use faultline_scenario::{Error, Scenario};
use faultline_teaching::course::{Assignment, AssignmentCheck, RunOutcome};
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

/// The check of a student's program.
pub(super) struct Attempt {
    assignment: Rc<Assignment>,
    pub(super) check: AssignmentCheck,
    /// Whether the program goes into the receipt.
    is_kept: bool,
}

impl Attempt {
    pub(super) fn begin(assignment: &Rc<Assignment>, program: &str) -> Result<Self, Error> {
        let check = AssignmentCheck::begin(assignment, program)?;
        Ok(Self { assignment: Rc::clone(assignment), check, is_kept: false })
    }

    pub(super) fn has_passed(&self) -> bool {
        self.check.passed().count() == self.check.runs().len()
    }

    /// Works for a slice. At the end it notes the result, and returns the first failed run.
    pub(super) fn work(&mut self) -> Option<Scenario> {
        let began = now_ms();
        while !self.check.is_finished() && now_ms() - began < WORK_MS {
            if self.check.step() {
                progress::change_program(&self.assignment.key(), |progress| {
                    self.is_kept = progress.note_checked(&self.assignment, &self.check);
                    self.is_kept
                });
                return self.check.first_failed_run();
            }
        }
        None
    }

    pub(super) fn view(&self, link: &Scope<CodePanel>) -> Html {
        let (outcomes, is_finished) = (self.check.outcomes(), self.check.is_finished());
        let row = |(place, outcome): (usize, &RunOutcome)| {
            let show = words::say("page-code-assignment-show", &[("run", (place + 1).into())]);
            let has_passed = *outcome == RunOutcome::Passed;
            let (class, word) = match has_passed {
                true => ("code-solved", "page-code-assignment-passed"),
                false => ("warning", "page-code-assignment-failed"),
            };
            html! {
                <li>
                    <b {class}>{ words::plain(word) }</b>{ " " }
                    { describe_run(&self.assignment, place) }{ " " }
                    <button type="button" class="text-button" hidden={has_passed}
                        onclick={link.callback(move |_| Msg::ShowRun(place))}>{ show }</button>
                </li>
            }
        };
        html! {
            <div class={classes!("code-progress", self.has_passed().then_some("passed"))}>
                <p role="status" aria-busy={(!is_finished).to_string()}>{ self.status() }</p>
                if !is_finished {
                    <progress max={self.check.runs().len().to_string()}
                        value={outcomes.len().to_string()}
                        aria-label={words::plain("page-code-check")} />
                } else if !self.has_passed() {
                    <ul class="code-runs">{ for outcomes.iter().enumerate().map(row) }</ul>
                }
            </div>
        }
    }

    fn status(&self) -> String {
        let (runs, played) = (self.check.runs(), self.check.outcomes().len());
        let count = ("count", runs.len().into());
        if let Some(run) = runs.get(played) {
            let what = ("what", words::translated(&run.summary).into());
            return words::say("page-code-check-run", &[("run", (played + 1).into()), count, what]);
        }
        let word = match self.is_kept {
            true => "page-code-assignment-kept",
            false => "page-code-assignment-not-kept",
        };
        words::say(word, &[("passed", self.check.passed().count().into()), count])
    }
}

/// How an assignment is graded, for the end of its text.
pub(super) fn view_grading(assignment: &Assignment) -> Html {
    let row = |place| html! { <li>{ describe_run(assignment, place) }</li> };
    let points = assignment.hidden_points();
    html! {
        <>
            <p>{ words::plain("page-code-assignment-runs") }</p>
            <ul class="code-runs">{ for (0..assignment.visible_runs().len()).map(row) }</ul>
            if points > 0 {
                <p>{ words::say("page-code-assignment-hidden", &[("points", points.into())]) }</p>
            }
        </>
    }
}

fn describe_run(assignment: &Assignment, place: usize) -> String {
    let run = &assignment.visible_runs()[place];
    let (points, what) = (("points", run.points.into()), ("what", run.summary.as_str().into()));
    words::say("page-code-assignment-run", &[("run", (place + 1).into()), points, what])
}
