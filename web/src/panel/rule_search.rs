//! The search for a run in which a broken rule does harm: a button below the rule, and how far the
//! search is.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::state::lab_handle::LabHandle;
use faultline_lab::violation_search::{SearchState, ViolationSearch};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long the search works at a time, in milliseconds. In between, the page is drawn.
const WORK_MS: f64 = 8.0;

/// What the search is given.
#[derive(Clone, Properties, PartialEq)]
pub(super) struct RuleSearchProps {
    pub(super) lab: LabHandle,
    pub(super) send: Callback<UserAction>,
}

/// The button, and the search itself while it runs.
pub(super) struct RuleSearch {
    search: Option<Box<ViolationSearch>>,
    /// How far the search is, or how it ended.
    text: String,
}

pub(super) enum Msg {
    Begin,
    Continue,
    Stop,
}

impl Component for RuleSearch {
    type Message = Msg;
    type Properties = RuleSearchProps;

    fn create(_: &Context<Self>) -> Self {
        Self { search: None, text: String::new() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Begin => {
                self.search = Some(Box::new(ctx.props().lab.read(ViolationSearch::begin)));
                self.text.clear();
                self.work(ctx);
            }
            Msg::Continue => self.work(ctx),
            Msg::Stop => {
                self.search = None;
                self.text.clear();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let (word, onclick) = match self.search {
            None => ("page-search", link.callback(|_| Msg::Begin)),
            Some(_) => ("page-search-stop", link.callback(|_| Msg::Stop)),
        };
        html! {
            <div class="rule-search">
                <button type="button" class="primary-button" {onclick}>
                    { words::plain(word) }
                </button>
                <p role="status">{ &self.text }</p>
            </div>
        }
    }
}

impl RuleSearch {
    /// Tries random runs for a moment, and goes on later.
    fn work(&mut self, ctx: &Context<Self>) {
        let Some(search) = &mut self.search else { return };
        let began = now_ms();
        while now_ms() - began < WORK_MS {
            self.text = match search.step() {
                Ok(SearchState::Found(scenario)) => {
                    self.search = None;
                    let send = &ctx.props().send;
                    send.emit(UserAction::PlayInstead(scenario));
                    // What was found is on the stage, and among the properties.
                    send.emit(UserAction::OpenTab(None));
                    let text = words::plain("page-search-found");
                    return send.emit(UserAction::Banner(Some(text)));
                }
                Ok(SearchState::Shortening(inputs)) => {
                    words::say("page-search-shortens", &[("count", inputs.into())])
                }
                Ok(SearchState::Searching(runs)) if runs < ViolationSearch::RUNS_MAX => {
                    words::say("page-search-runs", &[("count", runs.into())])
                }
                Ok(SearchState::Searching(runs)) => {
                    self.search = None;
                    self.text = words::say("page-search-none", &[("count", runs.into())]);
                    return;
                }
                Err(reason) => {
                    self.search = None;
                    self.text = reason.to_string();
                    return;
                }
            };
        }
        let link = ctx.link().clone();
        Timeout::new(0, move || link.send_message(Msg::Continue)).forget();
    }
}
