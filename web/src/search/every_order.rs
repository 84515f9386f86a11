//! The search that tries every order of events within bounds, for protocols that have questions.

use super::method::{Change, Method, RuleOption};
use super::{depth_chart, parts};
use crate::base::words;
use crate::dialog::save_chart::SaveChart;
use faultline_analysis::explore::{
    self, Bound, CounterExample, Outcome, PAGE_BYTES_MAX, Question, Rule, Search,
};
use faultline_explain::settings::{self, Setting};
use faultline_kernel::questions::Network;
use faultline_scenario::Scenario;
use faultline_session::Session;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// About how many states are generated between two looks at the clock.
const EFFORT: u32 = 1_000;
const NETWORKS: [Network; 2] = [Network::AnyOrder, Network::InOrder];

pub(super) struct EveryOrder {
    questions: Vec<Question>,
    chosen: usize,
    /// The protocol's other rules and bounds, which can be added to the chosen question.
    more_rules: Vec<Rule>,
    more_bounds: Vec<Bound>,
    /// The rules that were off in the reader's run when the pane last opened.
    off_in_run: Vec<&'static str>,
    search: Option<Search>,
}

impl EveryOrder {
    /// `None` if the protocol has no questions.
    pub(super) fn about(session: &Session) -> Option<Self> {
        let questions =
            Some(explore::questions(session.timeline().protocol())).filter(|it| !it.is_empty())?;
        Some(Self {
            more_rules: questions[0].more_rules(),
            more_bounds: questions[0].more_bounds(),
            questions,
            chosen: 0,
            off_in_run: Vec::new(),
            search: None,
        })
    }

    fn choose(&mut self, index: usize) {
        self.chosen = index;
        self.more_rules = self.question().more_rules();
        self.more_bounds = self.question().more_bounds();
    }

    fn start_search(&self) -> Result<Search, faultline_scenario::Error> {
        let mut question = self.question().clone();
        let defaults = question.more_bounds();
        for bound in self.more_bounds.iter().filter(|bound| !defaults.contains(bound)) {
            question.set_bound(bound.id, bound.value)?;
        }
        for rule in self.more_rules.iter().filter(|rule| rule.is_off) {
            question.switch_off(rule.id)?;
        }
        Search::start(&question, PAGE_BYTES_MAX)
    }

    fn question(&self) -> &Question {
        &self.questions[self.chosen]
    }

    fn outcome(&self) -> Option<&Outcome> {
        self.search.as_ref()?.outcome()
    }

    fn counter_example(&self) -> Option<&CounterExample> {
        self.outcome()?.counter_example.as_ref()
    }
}

impl Method for EveryOrder {
    fn start_label(&self) -> &'static str {
        "page-break-orders-start"
    }

    fn questions(&self) -> (Vec<String>, usize) {
        (self.questions.iter().map(|question| question.text.clone()).collect(), self.chosen)
    }

    fn follow(&mut self, session: &Session) {
        let off = rules_off(session);
        if std::mem::replace(&mut self.off_in_run, off.clone()) == off {
            return;
        }
        for rule in self.questions.iter_mut().flat_map(|question| &mut question.rules) {
            rule.is_off = off.contains(&rule.id);
        }
        self.choose(self.questions.iter().position(|it| has_all(it, &off)).unwrap_or(0));
        self.search = None;
    }

    fn found(&self) -> Option<&Scenario> {
        self.counter_example().map(|found| &found.scenario)
    }

    fn suits_run(&self) -> bool {
        self.search.is_some() || self.questions.iter().any(|it| has_all(it, &self.off_in_run))
    }

    fn rules(&self) -> Vec<RuleOption> {
        let say = |id: &str, rule: &Rule| words::say(id, &[("rule", rule.text.as_str().into())]);
        let own = self.question().rules.iter().map(|rule| RuleOption {
            label: rule.text.clone(),
            notice: rule.is_off.then(|| say("page-break-rule-off", rule)),
        });
        // The text of one of these is not the rule, but what nodes do instead.
        let more = self.more_rules.iter().map(|rule| {
            let label = say("page-break-rule-changed", rule);
            RuleOption { notice: rule.is_off.then(|| label.clone()), label }
        });
        own.chain(more).collect()
    }

    fn change(&mut self, change: Change) {
        self.search = None;
        let question = &mut self.questions[self.chosen];
        match change {
            Change::Question(index) => self.choose(index),
            Change::Network(network) => question.network = network,
            Change::Bound(index, value) => {
                if let Some(bound) =
                    question.bounds.iter_mut().chain(&mut self.more_bounds).nth(index)
                {
                    bound.value = value;
                }
            }
            Change::Rule(off) => {
                let rules = question.rules.iter_mut().chain(&mut self.more_rules);
                for (index, rule) in rules.enumerate() {
                    rule.is_off = off == Some(index);
                }
            }
        }
    }

    fn start(&mut self) -> Result<(), String> {
        self.search = None;
        self.search = Some(self.start_search().map_err(|error| error.to_string())?);
        Ok(())
    }

    fn work(&mut self) -> Result<bool, String> {
        Ok(self.search.as_mut().is_some_and(|search| search.work(EFFORT)))
    }

    fn stop(&mut self) {
        if let Some(search) = self.search.as_mut().filter(|search| search.outcome().is_none()) {
            search.stop();
        }
    }

    fn answer(&self) -> Option<String> {
        Some(self.outcome()?.sentence.clone())
    }

    fn view_bounds(&self, change: &Callback<Change>) -> Html {
        let question = self.question();
        let bounds = question.bounds.iter().chain(&self.more_bounds).enumerate();
        let bounds = bounds.filter(|(_, it)| question.applies(it));
        let networks = NETWORKS.map(explore::network_label).to_vec();
        let network = NETWORKS.iter().position(|it| *it == question.network).unwrap_or(0);
        let choose = change.reform(|index: usize| Change::Network(NETWORKS[index]));
        let megabytes = [("megabytes", (PAGE_BYTES_MAX / 1_000_000).into())];
        html! {
            <>
                <div>{ for bounds.map(|(index, it)| view_bound(question, index, it, change)) }</div>
                { parts::choice("page-break-network", networks, network, choose) }
                <p class="search-note">{ words::say("page-break-orders-about", &megabytes) }</p>
            </>
        }
    }

    fn view_actions(&self, play: &Callback<Scenario>) -> Html {
        let Some(found) = self.counter_example() else { return Html::default() };
        let open = |run| parts::opens(run, play);
        let label = words::say("page-break-play", &[("count", found.steps.len().into())]);
        html! {
            <>
                { parts::primary_button(label, open(&found.story)) }
                { parts::button(words::plain("page-break-open"), open(&found.scenario)) }
                { parts::button(words::plain("page-break-puzzle"), open(&found.puzzle)) }
            </>
        }
    }

    fn view_details(&self, play: &Callback<Scenario>) -> Html {
        let Some(search) = &self.search else { return Html::default() };
        let progress = search.progress();
        let found = self.counter_example();
        let steps = found.map(|found| {
            let steps: Vec<_> = found.steps.iter().map(|it| (it.at, it.text.clone())).collect();
            parts::steps(&found.scenario, &steps, play)
        });
        html! {
            <>
                <>{ for steps }</>
                { depth_chart::view(&progress.states_per_depth, found.map(|found| found.depth)) }
                <p class="search-progress">{ progress.text }</p>
                <>{ for self.outcome().map(|it| parts::list("page-break-scope", &it.scope)) }</>
                if self.outcome().is_some() {
                    <SaveChart title={words::plain("page-break-chart")} />
                }
            </>
        }
    }
}

fn rules_off(session: &Session) -> Vec<&'static str> {
    let [_, rules] = settings::knob_settings(session);
    let off = rules.into_iter().filter_map(|rule| match rule.setting {
        Setting::Knob(id) if rule.value > 0 => Some(id),
        _ => None,
    });
    off.collect()
}

fn has_all(question: &Question, rules: &[&str]) -> bool {
    rules.iter().all(|id| question.rules.iter().any(|rule| rule.id == *id))
}

fn view_bound(question: &Question, index: usize, bound: &Bound, change: &Callback<Change>) -> Html {
    let before = bound.value;
    let oninput = change.reform(move |event: InputEvent| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value();
        Change::Bound(index, value.parse().unwrap_or(before))
    });
    html! {
        <label class="search-bound" key={[question.id, bound.id].join(" ")}>
            <span>{ &bound.label }</span>
            <input type="range" min={bound.min.to_string()} max={bound.max.to_string()}
                value={bound.value.to_string()} disabled={bound.min == bound.max} {oninput} />
            <b aria-hidden="true">{ bound.value }</b>
        </label>
    }
}
