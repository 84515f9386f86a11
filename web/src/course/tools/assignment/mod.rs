//! The form in which a teacher writes a programming assignment.

mod faults;
mod fields;
mod sections;
mod trial;

use super::Given;
use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use crate::browser::engine;
use crate::browser::run_chunks::load_protocol;
use crate::course::parts::{button, card};
use faultline_foreign::Workload;
use faultline_teaching::course::{Assignment, AssignmentSpec};
use fields::{Edit, Fields};
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use trial::Trial;
use yew::prelude::*;

/// A new assignment has short runs, so that a class is graded quickly.
const NEW_KNOBS: [(&str, u64); 3] = [("nodes", 3), ("time_limit_ms", 3_000), ("rest_ms", 3_000)];

/// What the form tells the editor of the course.
pub(super) enum FormEvent {
    Changed(AssignmentSpec),
    Saved(Assignment),
    Discarded,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) opened: Given<AssignmentSpec>,
    /// The keys of the course's other items.
    pub(super) taken: Vec<String>,
    pub(super) send: Callback<FormEvent>,
}

#[derive(Default)]
pub(super) struct AssignmentForm {
    spec: AssignmentSpec,
    /// Whether the protocol and the engine have arrived; `None` while they are loading.
    is_loaded: Option<bool>,
    trial: Option<Trial>,
    /// Whether the assignment is saved when its solution has passed.
    is_saving: bool,
    asks_to_discard: bool,
    problem: String,
    next_slice: Option<Timeout>,
}

pub(super) enum Msg {
    Loaded(bool),
    Edit(Edit<AssignmentSpec>),
    Test,
    Save,
    /// Asks first, and discards the second time.
    Discard,
    Work,
}

/// What the form of a new assignment begins with.
pub(super) fn new_spec() -> AssignmentSpec {
    let mut spec = AssignmentSpec::default();
    spec.workload.push_str(Workload::Broadcast.name());
    spec.config.extend(NEW_KNOBS.map(|(knob, value)| (knob.to_owned(), value)));
    spec.runs.push(spec.next_run(false));
    spec
}

impl Component for AssignmentForm {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_future(async {
            Msg::Loaded(
                load_protocol(faultline_scenario::guests::code::PROTOCOL).await
                    && engine::load().await.is_ok(),
            )
        });
        Self { spec: (*ctx.props().opened.0).clone(), ..Self::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let send = &ctx.props().send;
        match msg {
            Msg::Loaded(is_loaded) => {
                self.is_loaded = Some(is_loaded);
                if !is_loaded {
                    self.problem = words::plain("page-assignment-offline");
                } else if self.spec.code.is_empty() {
                    self.spec.code = sections::example_code(&self.spec);
                }
            }
            Msg::Edit(edit) => {
                edit(&mut self.spec);
                (self.trial, self.asks_to_discard) = (None, false);
                send.emit(FormEvent::Changed(self.spec.clone()));
            }
            Msg::Test => self.begin_trial(ctx, false),
            Msg::Save => self.begin_trial(ctx, true),
            Msg::Discard if self.asks_to_discard => send.emit(FormEvent::Discarded),
            Msg::Discard => self.asks_to_discard = true,
            Msg::Work => self.work(ctx),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            focus(document().get_element_by_id("assignment-heading"));
        }
        if self.next_slice.is_none() && self.trial.as_ref().is_some_and(Trial::is_at_work) {
            let link = ctx.link().clone();
            self.next_slice = Some(Timeout::new(0, move || link.send_message(Msg::Work)));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, spec) = (ctx.link(), &self.spec);
        let (fields, is_loaded) = (Fields(link.callback(Msg::Edit)), self.is_loaded == Some(true));
        let discard = match self.asks_to_discard {
            true => "page-assignment-discard",
            false => "page-assignment-cancel",
        };
        html! {
            <>
                <div class="course-head">
                    <h1 id="assignment-heading" tabindex="-1">
                        { words::plain("page-assignment") }
                    </h1>
                    <p>{ words::plain("page-assignment-secrets") }</p>
                </div>
                <div class="course-form assignment-form">
                    if is_loaded {
                        { card("page-assignment-task", sections::task(spec, &fields)) }
                        { card("page-assignment-programs", sections::programs(spec, &fields)) }
                        { card("page-assignment-limits", sections::limits(spec, &fields)) }
                        { card("page-assignment-runs", sections::runs(spec, &fields)) }
                    }
                    <div role="status">{ for self.trial.iter().map(Trial::view) }</div>
                    <p class="warning" role="alert">{ &self.problem }</p>
                    <div class="course-buttons">
                        <button type="button" class="primary-button" disabled={!is_loaded}
                            onclick={link.callback(|_| Msg::Save)}>
                            { words::plain("page-assignment-save") }
                        </button>
                        <button type="button" disabled={!is_loaded}
                            onclick={link.callback(|_| Msg::Test)}>
                            { words::plain("page-assignment-test") }
                        </button>
                        { button(discard, "", link.callback(|()| Msg::Discard)) }
                    </div>
                </div>
            </>
        }
    }
}

impl AssignmentForm {
    fn begin_trial(&mut self, ctx: &Context<Self>, is_saving: bool) {
        (self.trial, self.is_saving) = (None, is_saving);
        let trial = Assignment::new(self.spec.clone()).and_then(|it| Trial::begin(it, !is_saving));
        self.problem = match trial {
            Ok(trial) if ctx.props().taken.contains(&trial.assignment.key()) => {
                words::plain("page-assignment-duplicate")
            }
            Ok(trial) => {
                self.trial = Some(trial);
                String::new()
            }
            Err(_) if self.spec.title.trim().is_empty() || self.spec.text.trim().is_empty() => {
                words::plain("page-assignment-incomplete")
            }
            Err(error) => {
                words::say("page-assignment-wrong", &[("reason", error.to_string().into())])
            }
        };
        self.work(ctx);
    }

    fn work(&mut self, ctx: &Context<Self>) {
        self.next_slice = None;
        let Some(trial) = &mut self.trial else { return };
        trial.work();
        if trial.is_at_work() {
            return;
        }
        if let Some(reason) = trial.engine_failure() {
            self.problem = reason.to_owned();
            self.trial = None;
        } else if trial.has_wrong_solution() {
            self.problem = words::plain("page-assignment-solution-fails");
        } else if self.is_saving {
            ctx.props().send.emit(FormEvent::Saved(trial.assignment.clone()));
        }
    }
}
