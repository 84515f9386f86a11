//! The search that plays runs with random faults. Every protocol has it.

use super::method::{Change, Method, RuleOption};
use super::parts;
use crate::base::words;
use faultline_analysis::random_question::{FoundRun, RandomQuestion};
use faultline_analysis::violation_search::{SearchState, ViolationSearch};
use faultline_explain::settings::{SettingRow, SettingUnit};
use faultline_scenario::{PropertyRow, Scenario};
use faultline_session::{Session, describe};
use yew::prelude::*;

pub(super) struct RandomRuns {
    question: RandomQuestion,
    /// The properties of the protocol, a sentence each.
    properties: Vec<String>,
    search: Option<ViolationSearch>,
    /// How many runs were played; `None` before the search starts.
    runs: Option<u64>,
    /// While a run is being shortened, how many inputs it has.
    inputs_left: Option<usize>,
    found: Option<FoundRun>,
}

impl RandomRuns {
    pub(super) fn about(session: &Session) -> Self {
        let property = |row: PropertyRow| {
            let arguments = [("name", row.name.into()), ("statement", row.statement.into())];
            words::say("page-break-property", &arguments)
        };
        Self {
            question: RandomQuestion::about(session),
            properties: describe::properties(session.timeline())
                .into_iter()
                .map(property)
                .collect(),
            search: None,
            runs: None,
            inputs_left: None,
            found: None,
        }
    }

    fn discard(&mut self) {
        (self.search, self.runs, self.inputs_left, self.found) = (None, None, None, None);
    }

    fn view_progress(&self) -> Html {
        let (runs, max) = (self.runs.unwrap_or(0), ViolationSearch::RUNS_MAX);
        let text = match self.inputs_left {
            Some(inputs) => words::say("page-break-shortening", &[("count", inputs.into())]),
            None => words::say("page-break-runs", &[("count", runs.into()), ("max", max.into())]),
        };
        html! {
            <label class="search-progress">
                <span>{ text }</span>
                <progress max={max.to_string()} value={runs.to_string()} />
            </label>
        }
    }
}

impl Method for RandomRuns {
    fn start_label(&self) -> &'static str {
        "page-break-random-start"
    }

    fn questions(&self) -> (Vec<String>, usize) {
        (vec![words::plain("page-break-random-question")], 0)
    }

    fn follow(&mut self, session: &Session) {
        if !self.question.is_about(session) {
            *self = Self::about(session);
        }
    }

    fn found(&self) -> Option<&Scenario> {
        self.found.as_ref().map(|found| &found.scenario)
    }

    fn rules(&self) -> Vec<RuleOption> {
        let option = |rule: &SettingRow| {
            let notice = || words::say("page-break-rule-broken", &[("rule", (&*rule.name).into())]);
            RuleOption { label: rule.name.clone(), notice: (rule.value > 0).then(notice) }
        };
        self.question.rules.iter().map(option).collect()
    }

    fn change(&mut self, change: Change) {
        let Change::Rule(off) = change else { return };
        for (index, rule) in self.question.rules.iter_mut().enumerate() {
            rule.value = u64::from(off == Some(index));
        }
        self.discard();
    }

    fn start(&mut self) -> Result<(), String> {
        self.discard();
        self.search = Some(self.question.start().map_err(|error| error.to_string())?);
        self.runs = Some(0);
        Ok(())
    }

    fn work(&mut self) -> Result<bool, String> {
        let Some(search) = &mut self.search else { return Ok(false) };
        let state = search.step().map_err(|error| error.to_string())?;
        self.runs = Some(search.runs());
        match state {
            SearchState::Searching(runs) if runs < ViolationSearch::RUNS_MAX => {}
            SearchState::Shortening(inputs) => self.inputs_left = Some(inputs),
            SearchState::Searching(_) | SearchState::Found(_) => self.stop(),
        }
        Ok(self.search.is_some())
    }

    fn stop(&mut self) {
        if let Some(search) = self.search.take() {
            self.found = FoundRun::by(&search);
            self.inputs_left = None;
        }
    }

    fn answer(&self) -> Option<String> {
        let runs = self.runs.filter(|_| self.search.is_none())?;
        let mut arguments = vec![("count", runs.into())];
        let text = match &self.found {
            Some(found) => {
                arguments.push(("property", found.property.as_str().into()));
                "page-break-random-found"
            }
            None if runs < ViolationSearch::RUNS_MAX => "page-break-random-stopped",
            None if self.question.rules.iter().any(|rule| rule.value > 0) => {
                "page-break-random-none-without-rule"
            }
            None => "page-break-random-none",
        };
        Some(words::say(text, &arguments))
    }

    fn view_bounds(&self, _: &Callback<Change>) -> Html {
        html! { <p class="search-note">{ scope().join(" ") }</p> }
    }

    fn view_actions(&self, play: &Callback<Scenario>) -> Html {
        let Some(run) = self.found() else { return Html::default() };
        parts::primary_button(words::plain("page-break-open"), parts::opens(run, play))
    }

    fn view_details(&self, play: &Callback<Scenario>) -> Html {
        if self.runs.is_none() {
            return parts::list("page-break-properties", &self.properties);
        }
        let others = self.question.other_settings(self.found.as_ref());
        let others: Vec<String> = others.iter().map(other_setting).collect();
        html! {
            <>
                if let Some(found) = &self.found {
                    { parts::steps(&found.scenario, &found.steps, play) }
                    if found.scenario.workload.is_some() {
                        <p>{ words::plain("page-break-random-load") }</p>
                    }
                } else {
                    { self.view_progress() }
                    { parts::list("page-break-properties", &self.properties) }
                }
                { parts::list("page-break-other-settings", &others) }
                { parts::list("page-break-scope", &scope()) }
            </>
        }
    }
}

fn scope() -> [String; 2] {
    let seconds = ViolationSearch::RUN_END.0 / 1_000_000;
    [
        words::say("page-break-random-faults", &[("seconds", seconds.into())]),
        words::say("page-break-random-varies", &[("count", ViolationSearch::RUNS_AS_SET.into())]),
    ]
}

fn other_setting(row: &SettingRow) -> String {
    let text = match row.unit {
        SettingUnit::Switch => "page-break-other-switch",
        SettingUnit::Millis => "page-break-other-time",
        SettingUnit::Count | SettingUnit::Percent => "page-break-other-number",
    };
    words::say(text, &[("name", row.name.as_str().into()), ("value", row.value.into())])
}
