//! The searches for one change, in slices.

use super::plans::{self, Plan};
use super::standstill::StandstillSearch;
use super::{Change, Finding, Verdict, cluster, finding};
use crate::texts::{optional, text};
use faultline_analysis::explore::trial::{Method, Trial};
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::{Error, Scenario};
use std::collections::VecDeque;

/// The share of the work that looks for a violation of safety.
const SAFETY_PERCENT: u32 = 95;

/// Finds out what a change does. The same change always gives the same finding.
pub struct Inquiry {
    /// The searches for a violation that are left, each with the sentence that describes it.
    trials: VecDeque<(Trial, String)>,
    standstill: Option<StandstillSearch>,
    /// The sentences of the searches that have found nothing.
    scope: Vec<String>,
    finding: Option<Finding>,
    /// The cluster in which the searches begin.
    start: Scenario,
    remark: Option<String>,
}

impl Inquiry {
    /// An inquiry that has done nothing yet.
    ///
    /// # Errors
    /// If the protocol has no changes or is not loaded, or does not accept the knobs.
    pub fn start(change: &Change) -> Result<Self, Error> {
        Self::start_for(change, Verdict::NothingFound)
    }

    /// The same with only the searches that this verdict needs, for a caller who wants its run.
    ///
    /// # Errors
    /// As for [`Self::start`].
    pub fn start_for(change: &Change, verdict: Verdict) -> Result<Self, Error> {
        let plan @ Plan { size: (knob, usual), .. } = plans::of(change.protocol)?;
        let mut scenario = change.scenario()?;
        let size = *scenario.config.entry((*knob).to_owned()).or_insert(*usual);
        let mut trials = VecDeque::new();
        let safety = if verdict == Verdict::StopsProgress { &[] } else { plan.safety };
        for (question, method) in safety {
            let (runs, steps) = match *method {
                Method::Random { runs, steps } => (runs, steps),
                Method::Exhaustive { steps } => (0, steps),
            };
            let id = format!("ask-change-tried-{}", question.id);
            let tried = text!(&id, size = size, runs = group_digits(runs.into()), steps = steps);
            trials.push_back((Trial::start(&scenario, *question, *method)?, tried));
        }
        let standstill = match verdict {
            Verdict::BreaksSafety => None,
            _ => Some(StandstillSearch::new(plan, &scenario)?),
        };
        let remark = optional(&format!("ask-change-remark-{}", change.id));
        Ok(Self { trials, standstill, scope: Vec::new(), finding: None, start: scenario, remark })
    }

    /// Works for a few milliseconds. Returns whether there is more to do.
    pub fn work(&mut self) -> bool {
        if self.finding.is_none() {
            self.finding = self.advance();
        }
        self.finding.is_none()
    }

    fn advance(&mut self) -> Option<Finding> {
        let finding = self.search()?;
        let cluster = cluster::describe(finding.run.as_ref().unwrap_or(&self.start));
        Some(Finding { cluster, remark: self.remark.take(), ..finding })
    }

    fn search(&mut self) -> Option<Finding> {
        if let Some((trial, _)) = self.trials.front_mut() {
            if trial.work() {
                return None;
            }
            let (trial, tried) = self.trials.pop_front()?;
            self.scope.push(if trial.has_passed() {
                tried
            } else {
                text!("ask-change-unfinished")
            });
            return trial.counter_example(&finding::task).map(Finding::broken);
        }
        if let Some(search) = &mut self.standstill {
            if search.work() {
                return None;
            }
            if let Some(found) = search.finding() {
                return Some(Finding { scope: self.scope.clone(), ..found });
            }
            self.scope.push(text!("ask-change-tried-progress", runs = search.runs_played()));
            self.scope
                .extend(optional(&format!("ask-change-tried-progress-{}", self.start.protocol)));
        }
        self.scope.push(text!("ask-change-no-proof"));
        let nothing = Finding::new(Verdict::NothingFound, text!("ask-change-nothing"));
        Some(Finding { scope: self.scope.clone(), ..nothing })
    }

    /// About how much of the work is done.
    #[must_use]
    pub fn percent(&self) -> u32 {
        let done = self.scope.len();
        match self.trials.front() {
            _ if self.finding.is_some() => 100,
            None => SAFETY_PERCENT,
            Some((trial, _)) => {
                let of_trials = (done * 100 + trial.percent()) / (done + self.trials.len());
                of_trials as u32 * SAFETY_PERCENT / 100
            }
        }
    }

    /// What it is doing, in words.
    #[must_use]
    pub fn status(&self) -> String {
        match self.trials.is_empty() {
            false => text!("ask-change-status-safety"),
            true => text!("ask-change-status-progress"),
        }
    }

    /// The result, once there is no more to do.
    #[must_use]
    pub fn finding(&self) -> Option<&Finding> {
        self.finding.as_ref()
    }

    /// Does all the work that is left, which can take seconds.
    #[must_use]
    pub fn finish(mut self) -> Finding {
        loop {
            if let Some(finding) = self.finding.take().or_else(|| self.advance()) {
                return finding;
            }
        }
    }
}
