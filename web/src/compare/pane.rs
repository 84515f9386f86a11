//! Plays a comparison between the frames of the page, and opens its runs.

use super::Props;
use super::choices::Offered;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::{OtherRun, UserAction};
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::browser::run_chunks::load_protocol;
use crate::browser::tab_title;
use faultline_analysis::compare::{Chart, Choice, Comparison};
use faultline_analysis::other_protocol;
use faultline_scenario::Error;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// How long runs are played in a frame, and in one that also draws them.
const WORK_MS: f64 = 14.0;
const WORK_AND_DRAW_MS: f64 = 8.0;
/// How often new dots are drawn.
const DRAW_EVERY_MS: f64 = 80.0;

/// A dot: its row and its seed.
pub(super) type DotId = (usize, u64);

/// The run's last comparison, for a reader who returns from one of its dots.
#[derive(Default)]
struct Kept(Cell<Option<Shown>>);

/// A comparison, and what the reader has done with it.
pub(super) struct Shown {
    pub(super) comparison: Comparison,
    pub(super) chart: Chart,
    pub(super) is_stopped: bool,
    /// The dot that the pointer or the keyboard has chosen.
    pub(super) marked: Option<DotId>,
}

/// How far the pane has got with the question.
#[derive(PartialEq)]
pub(super) enum Status {
    /// The first load has only a part of the first protocol.
    Loading,
    NotLoaded,
    /// The question or the run has changed.
    Outdated,
    Ready,
}

pub(super) struct Pane {
    pub(super) status: Status,
    pub(super) shown: Option<Shown>,
    pub(super) offered: Rc<Offered>,
    pub(super) section: NodeRef,
    kept: Rc<Kept>,
    has_taken_focus: bool,
    drawn_at_ms: f64,
    frame: Option<AnimationFrame>,
}

pub(super) enum Msg {
    Load,
    Loaded(bool),
    Frame,
    StopOrResume,
    Mark(Option<DotId>),
    Open(DotId),
    /// Shows the reader's run with the value of this row below the run itself.
    Beside(usize),
}

/// Whether a question needs the other protocols that solve the same problem.
fn compares_protocols(question: &str) -> bool {
    Choice::parse(question)
        .is_ok_and(|choice| choice.setting == faultline_analysis::compare::PROTOCOLS)
}

impl Component for Pane {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Load);
        Self {
            status: Status::Loading,
            shown: None,
            offered: Rc::default(),
            section: NodeRef::default(),
            kept: ctx.props().lab.memory(),
            has_taken_focus: false,
            drawn_at_ms: 0.0,
            frame: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let Props { question, view_version, .. } = ctx.props();
        let is_another = *question != old.question || *view_version != old.view_version;
        if compares_protocols(question) && !compares_protocols(&old.question) {
            self.status = Status::Loading;
            ctx.link().send_message(Msg::Load);
        } else if is_another && self.status == Status::Ready {
            self.status = Status::Outdated;
            self.go_on(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { lab, send, .. } = ctx.props();
        let warn = |error: Error| UserAction::Banner(Some(error.to_string()));
        let mut redraws = true;
        match (msg, &mut self.shown) {
            (Msg::Load, _) => {
                let mut needed = vec![lab.read(|session| session.timeline().protocol())];
                if compares_protocols(&ctx.props().question) {
                    let others = lab.read(other_protocol::protocols_for_same_problem);
                    needed.extend(others.into_iter().map(|(id, _)| id));
                }
                ctx.link().send_future(async move {
                    for protocol in needed {
                        if !load_protocol(protocol).await {
                            return Msg::Loaded(false);
                        }
                    }
                    Msg::Loaded(true)
                });
            }
            (Msg::Loaded(true), _) => self.status = Status::Outdated,
            (Msg::Loaded(false), _) => self.status = Status::NotLoaded,
            (Msg::Frame, _) => {
                self.frame = None;
                redraws = self.status == Status::Outdated || self.play();
            }
            (_, None) => {}
            (Msg::StopOrResume, Some(shown)) => {
                shown.is_stopped = !shown.is_stopped;
                shown.chart = shown.comparison.chart();
            }
            (Msg::Mark(dot), Some(shown)) => {
                redraws = std::mem::replace(&mut shown.marked, dot) != dot
            }
            (Msg::Open(dot), Some(shown)) => send.emit(shown.open(dot).unwrap_or_else(warn)),
            (Msg::Beside(row), Some(shown)) => {
                let seed = lab.read(|session| session.timeline().opened_scenario().seed);
                let beside =
                    |scenario| UserAction::ShowBeside(OtherRun::Scenario(Rc::new(scenario)));
                send.emit(shown.comparison.scenario(row, seed).map_or_else(warn, beside));
            }
        }
        self.go_on(ctx);
        redraws
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.view_pane(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.shown.is_some()
            && !std::mem::replace(&mut self.has_taken_focus, true)
            && let Some(section) = self.section.cast::<web_sys::Element>()
        {
            let marked = section.query_selector(".has-mark").ok().flatten();
            focus(marked.or(ctx.props().came_from_run.then_some(section)));
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if self.shown.is_some() {
            self.kept.0.set(self.shown.take());
        }
    }
}

impl Pane {
    /// Begins the comparison if that is due, and asks for a frame if there is work left.
    fn go_on(&mut self, ctx: &Context<Self>) {
        if self.status == Status::Outdated
            && !ctx.props().lab.read(|session| session.timeline().pending())
        {
            self.status = Status::Ready;
            self.begin(ctx.props());
        }
        let has_work =
            self.status == Status::Outdated || self.shown.as_ref().is_some_and(Shown::is_playing);
        if has_work && self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame = Some(request_animation_frame(move |_| link.send_message(Msg::Frame)));
        }
    }

    /// If the link cannot be read, the banner says why, and the usual comparison is shown.
    fn begin(&mut self, Props { lab, question, send, .. }: &Props) {
        let begin = |choice| {
            let choice = super::choices::with_last_change(choice, lab);
            lab.read(|session| Comparison::begin(session, &choice))
        };
        let comparison = Choice::parse(question).and_then(begin).or_else(|error| {
            send.emit(UserAction::Banner(Some(error.to_string())));
            begin(Choice::default())
        });
        let earlier = self.shown.take().or_else(|| self.kept.0.take());
        let Ok(comparison) = comparison else { return };
        let chart = comparison.chart();
        tab_title::set(&chart.title);
        // The address names the defaults too, so that they stay when the run changes.
        let whole = comparison.choice().question();
        if whole != *question {
            send.emit(UserAction::Ask(Some(whole)));
        }
        let same = earlier.filter(|shown| shown.comparison.is_same_as(&comparison));
        self.shown = same.or(Some(Shown { comparison, chart, is_stopped: false, marked: None }));
        self.offered = Rc::new(lab.read(Offered::of));
        self.drawn_at_ms = 0.0;
    }

    /// Plays for most of a frame. Returns whether the chart has changed.
    fn play(&mut self) -> bool {
        let Some(shown) = self.shown.as_mut().filter(|it| it.is_playing()) else { return false };
        let start_ms = now_ms();
        let is_due = start_ms - self.drawn_at_ms >= DRAW_EVERY_MS;
        let end_ms = start_ms + if is_due { WORK_AND_DRAW_MS } else { WORK_MS };
        while shown.is_playing() && now_ms() < end_ms {
            shown.comparison.step();
        }
        let draws = is_due || !shown.is_playing();
        if draws {
            shown.chart = shown.comparison.chart();
            // The first dot is drawn as soon as it is there.
            if shown.chart.rows.iter().any(|row| !row.dots.is_empty()) {
                self.drawn_at_ms = start_ms;
            }
        }
        draws
    }
}

impl Shown {
    pub(super) fn is_playing(&self) -> bool {
        !self.is_stopped && !self.comparison.is_done()
    }

    /// The request for the run of a dot. The reader's own run is set aside meanwhile.
    fn open(&mut self, (row, seed): DotId) -> Result<UserAction, Error> {
        self.marked = Some((row, seed));
        let caption = self.comparison.describe(row, seed).unwrap_or_default();
        let route = Route::Detour([words::plain("page-dots-return"), caption].into());
        Ok(UserAction::Request(ScenarioRequest::made(&self.comparison.scenario(row, seed)?, route)))
    }
}
