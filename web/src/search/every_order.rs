//! The search that tries every order of events within bounds, for protocols that have questions.

use super::method::{Change, Method, Verdict};
use super::{depth_chart, parts};
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, Session};
use crate::base::words;
use faultline_lab::explore::{
    self, Answer, Bound, CounterExample, Network, Outcome, PAGE_BYTES_MAX, Question, Search,
};
use faultline_lab::random_question::has_settings_of;
use faultline_lab::settings::Setting;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// About how many states are generated between two looks at the clock.
const EFFORT: u32 = 1_000;
const NETWORKS: [Network; 2] = [Network::AnyOrder, Network::InOrder];

pub(super) struct EveryOrder {
    questions: Vec<Question>,
    chosen: usize,
    /// The rules that were off in the reader's run when the dialog last opened.
    off_in_run: Vec<&'static str>,
    search: Option<Search>,
}

impl EveryOrder {
    /// `None` if the protocol has no questions.
    pub(super) fn about(session: &Session) -> Option<Self> {
        let questions = Some(explore::questions(session.protocol())).filter(|it| !it.is_empty())?;
        Some(Self { questions, chosen: 0, off_in_run: Vec::new(), search: None })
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

    fn view_questions(&self, change: &Callback<Change>) -> Html {
        if let [only] = &self.questions[..] {
            return html! { <p class="search-question">{ &only.text }</p> };
        }
        let option = |(index, question): (usize, &Question)| {
            html! {
                <label>
                    <input type="radio" name="search-question" checked={index == self.chosen}
                        onchange={change.reform(move |_| Change::Question(index))} />
                    <span>{ &question.text }</span>
                </label>
            }
        };
        html! {
            <div class="search-questions" role="radiogroup"
                aria-label={words::plain("page-break-question")}>
                { for self.questions.iter().enumerate().map(option) }
            </div>
        }
    }
}

impl Method for EveryOrder {
    fn labels(&self) -> [&'static str; 3] {
        ["page-break-orders", "page-break-orders-start", "page-break-orders-rule-off"]
    }

    fn follow(&mut self, session: &Session) {
        let off = rules_off(session);
        if std::mem::replace(&mut self.off_in_run, off.clone()) == off {
            return;
        }
        for rule in self.questions.iter_mut().flat_map(|question| &mut question.rules) {
            rule.is_off = off.contains(&rule.id);
        }
        self.chosen = self.questions.iter().position(|it| has_all(it, &off)).unwrap_or(0);
        self.search = None;
    }

    fn has_found(&self, session: &Session) -> bool {
        self.counter_example().is_some_and(|found| has_settings_of(session, &found.scenario))
    }

    fn suits_run(&self) -> bool {
        self.search.is_some() || self.questions.iter().any(|it| has_all(it, &self.off_in_run))
    }

    fn rules(&self) -> Vec<(String, bool)> {
        self.question().rules.iter().map(|rule| (rule.text.clone(), rule.is_off)).collect()
    }

    fn change(&mut self, change: Change) {
        self.search = None;
        let question = &mut self.questions[self.chosen];
        match change {
            Change::Question(index) => self.chosen = index,
            Change::Network(network) => question.network = network,
            Change::Bound(index, value) => question.bounds[index].value = value,
            Change::Rule(off) => {
                for (index, rule) in question.rules.iter_mut().enumerate() {
                    rule.is_off = off == Some(index);
                }
            }
        }
    }

    fn start(&mut self) -> Result<(), String> {
        self.search = None;
        let search = Search::start(self.question(), PAGE_BYTES_MAX);
        self.search = Some(search.map_err(|error| error.to_string())?);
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

    fn answer(&self) -> Option<(Verdict, String)> {
        let outcome = self.outcome()?;
        let verdict = match outcome.answer {
            Answer::Broken => Verdict::Broken,
            Answer::NoViolation => Verdict::NoViolation,
            Answer::Undecided => Verdict::Undecided,
        };
        Some((verdict, outcome.sentence.clone()))
    }

    fn view_question(&self, change: &Callback<Change>) -> Html {
        let question = self.question();
        let bounds = question.bounds.iter().enumerate().filter(|(_, it)| question.applies(it));
        let networks = NETWORKS.map(explore::network_label).to_vec();
        let network = NETWORKS.iter().position(|it| *it == question.network).unwrap_or(0);
        let choose = change.reform(|index: usize| Change::Network(NETWORKS[index]));
        html! {
            <>
                { self.view_questions(change) }
                <div>{ for bounds.map(|(index, it)| view_bound(question, index, it, change)) }</div>
                { parts::choice("page-break-network", networks, network, choose) }
            </>
        }
    }

    fn view_actions(&self, send: &Callback<UserAction>) -> Html {
        let Some(found) = self.counter_example() else { return Html::default() };
        let open = |story: &Scenario| {
            let story = story.clone();
            send.reform(move |_| UserAction::Request(ScenarioRequest::file(story.to_json())))
        };
        let play = words::say("page-break-play", &[("count", found.steps.len().into())]);
        html! {
            <>
                { parts::button(play, open(&found.story)) }
                { parts::open_run(&found.scenario, send) }
                { parts::button(words::plain("page-break-puzzle"), open(&found.puzzle)) }
            </>
        }
    }

    fn view_details(&self, send: &Callback<UserAction>) -> Html {
        let megabytes = [("megabytes", (PAGE_BYTES_MAX / 1_000_000).into())];
        let (states, text) = match self.search.as_ref().map(Search::progress) {
            Some(progress) => (progress.states_per_depth, progress.text),
            None => (Vec::new(), words::say("page-break-orders-about", &megabytes)),
        };
        let found = self.counter_example();
        let steps = found.map(|found| {
            let steps: Vec<_> = found.steps.iter().map(|it| (it.at, it.text.clone())).collect();
            parts::steps(&found.scenario, &steps, send)
        });
        html! {
            <>
                { depth_chart::view(&states, found.map(|found| found.depth)) }
                <p class="search-progress">{ text }</p>
                <>{ for steps }</>
                <>{ for self.outcome().map(|it| parts::list("page-break-scope", &it.scope)) }</>
            </>
        }
    }
}

fn rules_off(session: &Session) -> Vec<&'static str> {
    let [_, rules] = session.knob_settings();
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
