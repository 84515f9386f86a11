//! Another run below the one on the stage, at the same time: the run as it was before a setting
//! changed, another branch, or the same under another protocol. It shows where they part, and what
//! each of them cost.
//!
//! The other run is a session of its own, simulated from its start, which follows the time of the
//! first in every frame. With two positions in one session, every command and every view would have
//! to say which of them it means.

use super::lower_view::LowerViewProps;
use crate::actions::user_actions::{OtherRun, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::browser::run_chunks::load_protocol;
use crate::diagram::painter::Painter;
use crate::state::lab_handle::{LabHandle, OpenRun};
use crate::widgets::shared_widgets::close_button;
use faultline_analysis::{Cost, UnlikeEntry, comparison, other_protocol};
use faultline_explain::settings;
use faultline_kernel::{CellState, Span};
use faultline_scenario::Scenario;
use faultline_session::{Command, Session, describe, saved};
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

/// The protocol that was chosen last for this run: the view may be closed in between.
#[derive(Default)]
struct Chosen(Cell<Option<&'static str>>);

/// The view.
pub(super) struct ComparisonView {
    /// The protocol of the other run, if the user has chosen one.
    protocol: Option<&'static str>,
    /// The other run with its own diagram; none if there is nothing to compare with.
    other: Option<LabHandle>,
    /// Counts the other runs: each has a new diagram.
    opened: u32,
    /// The branch of the run on the stage, and how many interventions it had, when the other run
    /// was opened.
    opened_for: (Option<u32>, usize),
    /// What there is to say about the choice: what was left out, or why it is impossible.
    remark: String,
    svg: NodeRef,
    frame: Option<AnimationFrame>,
}

pub(super) enum Msg {
    Frame,
    /// The user has chosen a protocol, or none: then it is the same one.
    Choose(Option<&'static str>),
    /// Whether this protocol could be loaded.
    Loaded(&'static str, bool),
}

impl Component for ComparisonView {
    type Message = Msg;
    type Properties = LowerViewProps;

    fn create(ctx: &Context<Self>) -> Self {
        let known = ctx.props().lab.read(other_protocol::protocols_for_same_problem);
        let chosen = ctx.props().lab.memory::<Chosen>().0.get();
        let chosen = chosen.filter(|chosen| known.iter().any(|(id, _)| id == chosen));
        if chosen.is_some() && ctx.props().beside.is_none() {
            ctx.link().send_message(Msg::Choose(chosen));
        }
        Self {
            protocol: None,
            other: other_run(ctx.props()),
            opened: 0,
            opened_for: ctx.props().lab.read(branch_and_interventions),
            remark: String::new(),
            svg: NodeRef::default(),
            frame: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame => return self.draw_frame(ctx),
            Msg::Choose(Some(protocol)) => {
                ctx.props().lab.memory::<Chosen>().0.set(Some(protocol));
                self.protocol = Some(protocol);
                self.other = None;
                self.remark = words::plain("page-compare-loading");
                let load = async move { Msg::Loaded(protocol, load_protocol(protocol).await) };
                ctx.link().send_future(load);
            }
            Msg::Choose(None) => {
                ctx.props().lab.memory::<Chosen>().0.set(None);
                self.protocol = None;
                self.open_other(ctx);
            }
            // The user may have chosen another one meanwhile.
            Msg::Loaded(protocol, _) if self.protocol != Some(protocol) => return false,
            Msg::Loaded(_, true) => self.open_other(ctx),
            Msg::Loaded(_, false) => self.remark = words::plain("page-compare-not-loaded"),
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Self::Properties) -> bool {
        let props = ctx.props();
        let opened_for = props.lab.read(branch_and_interventions);
        // Another scenario, or other settings, have another run to compare with; and what is done
        // to one run is done to the other.
        if opened_for != self.opened_for || before.view_version.epoch != props.view_version.epoch {
            self.opened_for = opened_for;
            let known = props.lab.read(other_protocol::protocols_for_same_problem);
            self.protocol = self.protocol.filter(|chosen| known.iter().any(|(id, _)| id == chosen));
            self.open_other(ctx);
        } else if before.beside != props.beside {
            ctx.link().send_message(Msg::Choose(None));
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(other) = &self.other else { return };
        let mut is_new = false;
        if other.with_painter(|_| ()).is_none()
            && let Some(svg) = self.svg.cast::<Element>()
        {
            other.set_painter(Some(Painter::new(&svg)));
            is_new = true;
        }
        let is_behind = ctx.props().lab.read(|one| {
            other.read(|other| other.timeline().pending() || follow(other, one).is_some())
        });
        if is_new || is_behind || ctx.props().playing {
            self.request_frame(ctx);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let picture = self.other.as_ref().map(|other| {
            let costs = [&props.lab, other].map(|lab| lab.read(comparison::cost));
            html! {
                <>
                    <div key={self.opened} class="scene">
                        <svg ref={self.svg.clone()} class="picture" aria-hidden="true"></svg>
                    </div>
                    { view_costs(costs) }
                </>
            }
        });
        html! {
            <section class="lower-view comparison" aria-label={words::plain("page-compare")}>
                { for picture }
                <div class="compared-run">
                    { self.view_choice(ctx) }
                    { self.view_difference(props) }
                </div>
                { close(props) }
            </section>
        }
    }
}

impl ComparisonView {
    /// Opens the run to compare with.
    fn open_other(&mut self, ctx: &Context<Self>) {
        let lab = &ctx.props().lab;
        self.opened += 1;
        self.remark.clear();
        let Some(protocol) = self.protocol else {
            self.other = other_run(ctx.props());
            return;
        };
        let under = lab.read(|session| other_protocol::under_other_protocol(session, protocol));
        let opened = under.and_then(|under| {
            let nodes = [("nodes", under.nodes.into())];
            let mut remark = vec![words::say("page-compare-alike", &nodes)];
            if under.left_out > 0 {
                let count = [("count", under.left_out.into())];
                remark.push(words::say("page-compare-left-out", &count));
            }
            if under.follows_leader {
                remark.push(words::plain("page-compare-leader"));
            }
            Ok((Session::open(under.scenario)?, remark.join(" ")))
        });
        match opened {
            Ok((session, remark)) => {
                self.other = Some(LabHandle::new(OpenRun::new(session)));
                self.remark = remark;
            }
            Err(reason) => {
                self.other = None;
                self.remark = reason.to_string();
            }
        }
    }

    /// Goes to the time of the run on the stage, and draws.
    fn draw_frame(&mut self, ctx: &Context<Self>) -> bool {
        self.frame = None;
        let Some(other) = &self.other else { return false };
        let command = ctx.props().lab.read(|one| other.read(|other| follow(other, one)));
        if let Some(command) = command {
            // A time that can be shown on the stage can be shown here.
            let _ = other.apply(command);
        }
        other.advance(0.0);
        other.with_painter(Painter::measure);
        other.draw();
        let moves = other.read(|session| session.timeline().pending());
        if moves || ctx.props().playing {
            self.request_frame(ctx);
        }
        // The numbers below follow with the panels of the page.
        !moves && !ctx.props().playing
    }

    /// What the other run is: another one of the same protocol, or the same under another protocol.
    fn view_choice(&self, ctx: &Context<Self>) -> Html {
        let lab = &ctx.props().lab;
        let protocols = lab.read(other_protocol::protocols_for_same_problem);
        let same = match &self.other {
            Some(other) if self.protocol.is_none() => {
                let settings =
                    lab.read(|one| other.read(|other| comparison::settings_unlike(other, one)));
                settings.map_or_else(
                    || words::plain("page-compare-other"),
                    |it| words::say("page-compare-other-with", &[("settings", it.into())]),
                )
            }
            _ => words::plain("page-compare-same-protocol"),
        };
        if protocols.is_empty() {
            return html! { <b>{ same }</b> };
        }
        let ids: Vec<&'static str> = protocols.iter().map(|(id, _)| *id).collect();
        let onchange = ctx.link().batch_callback(move |event: Event| {
            let chosen: HtmlSelectElement = event.target()?.dyn_into().ok()?;
            Some(Msg::Choose(ids.iter().copied().find(|id| *id == chosen.value())))
        });
        let option = |(id, title): (&'static str, String)| {
            let text = words::say("page-compare-under", &[("protocol", title.into())]);
            html! { <option value={id} selected={self.protocol == Some(id)}>{ text }</option> }
        };
        html! {
            <select aria-label={words::plain("page-compare-with")} {onchange}>
                <option value="" selected={self.protocol.is_none()}>{ same }</option>
                <>{ for protocols.into_iter().map(option) }</>
            </select>
        }
    }

    /// When the runs part, as a button that leads there; under another protocol they do so from the
    /// start.
    fn view_difference(&self, props: &LowerViewProps) -> Html {
        let remark = |text: &str| html! { <p class="secondary-text" role="status">{ text }</p> };
        let other = match &self.other {
            Some(other) if self.protocol.is_none() => other,
            None if self.protocol.is_none() => {
                return remark(&words::plain("page-compare-nothing"));
            }
            _ => return remark(&self.remark),
        };
        let Some(time) =
            props.lab.read(|one| other.read(|other| comparison::parting_time(one, other)))
        else {
            return remark(&words::plain("page-compare-same"));
        };
        let onclick =
            props.send.reform(move |_: MouseEvent| UserAction::Do(Command::SeekTime(time)));
        let text = words::say("page-compare-parts", &[("time", words::clock(time).into())]);
        let entry = props.lab.read(|one| other.read(|other| comparison::entry_unlike(one, other)));
        let entry = entry.map(|entry| remark(&say_entry(&entry, &props.lab.names())));
        html! {
            <>
                <button type="button" class="text-button" {onclick}>{ text }</button>
                <>{ for entry }</>
            </>
        }
    }

    fn request_frame(&mut self, ctx: &Context<Self>) {
        if self.frame.is_none() {
            let on_frame = ctx.link().callback(|()| Msg::Frame);
            self.frame = Some(request_animation_frame(move |_| on_frame.emit(())));
        }
    }
}

/// What the other run has to do to be in step with the one on the stage.
fn follow(other: &Session, one: &Session) -> Option<Command> {
    let time = one.timeline().moment().time;
    if other.timeline().pending() {
        return None;
    }
    if other.timeline().end().time < time {
        // A run that is as long as a run may be stays at its end.
        return (!other.story().run_has_ended()).then_some(Command::RunTo(time));
    }
    let moment = comparison::moment_in_step(other, one);
    (other.timeline().moment() != moment).then_some(Command::Seek(moment))
}

fn branch_and_interventions(session: &Session) -> (Option<u32>, usize) {
    let current = describe::branches(session.timeline()).into_iter().find(|branch| branch.current);
    (current.map(|branch| branch.id), settings::intervention_count(session))
}

/// The run to compare with, from its beginning.
fn other_run(LowerViewProps { lab, beside, .. }: &LowerViewProps) -> Option<LabHandle> {
    let chosen = beside.as_ref().and_then(|other| match other {
        OtherRun::Scenario(scenario) => Some(Scenario::clone(scenario)),
        OtherRun::Branch(id) => lab.read(|session| {
            let is_left =
                describe::branches(session.timeline()).iter().any(|it| it.id == *id && !it.current);
            let branch =
                is_left.then(|| Scenario { branch: *id, ..saved::scenario(session.timeline()) });
            branch.or_else(|| comparison::other_branch(session))
        }),
    });
    let scenario = chosen
        .or_else(|| lab.read(comparison::without_broken_rules))
        .or_else(|| {
            let earlier = lab.earlier_scenario()?;
            Some(lab.read(|session| comparison::with_settings_of(session, earlier)))
        })
        .or_else(|| lab.read(comparison::other_branch))?;
    let mut scenario = Scenario { moment: None, open_us: None, ..scenario };
    scenario.remove_steps(..);
    Session::open(scenario).ok().map(OpenRun::new).map(LabHandle::new)
}

/// An entry that is not the same in both runs.
fn say_entry(entry: &UnlikeEntry, names: &NodeNames) -> String {
    let [here, there] = entry.cells;
    let word = match here.text == there.text {
        false => "page-compare-entry",
        true if here.state == CellState::Settled => "page-compare-entry-final",
        true => "page-compare-entry-tentative",
    };
    let arguments = [
        ("node", names.of(entry.node).into()),
        ("index", entry.index.into()),
        ("here", here.text.as_str().into()),
        ("there", there.text.as_str().into()),
    ];
    words::say(word, &arguments)
}

fn close(props: &LowerViewProps) -> Html {
    let close = props.send.reform(|_| UserAction::ShowView(None));
    html! { <div class="zoom">{ close_button(close) }</div> }
}

/// What both runs cost up to now.
fn view_costs([this, other]: [Cost; 2]) -> Html {
    let row = |word: &str, cost: fn(&Cost) -> Option<String>| {
        let cell = |it: &Cost| cost(it).unwrap_or_else(|| "–".to_owned());
        html! {
            <tr>
                <th scope="row">{ words::plain(word) }</th>
                <td>{ cell(&this) }</td>
                <td>{ cell(&other) }</td>
            </tr>
        }
    };
    html! {
        <table>
            <thead>
                <tr>
                    <td></td>
                    <th scope="col">{ words::plain("page-compare-this") }</th>
                    <th scope="col">{ words::plain("page-compare-below") }</th>
                </tr>
            </thead>
            <tbody>
                { row("page-compare-messages", |cost| Some(cost.messages.to_string())) }
                { row("page-compare-lost", |cost| Some(cost.lost.to_string())) }
                { row("page-compare-answered", |cost| Some(cost.answered.to_string())) }
                { row("page-compare-median", |cost| cost.median_wait.map(millis)) }
                { row("page-compare-outage", |cost| cost.longest_outage.map(millis)) }
                { row("page-compare-violations", |cost| Some(cost.violations.to_string())) }
            </tbody>
        </table>
    }
}

fn millis(span: Span) -> String {
    format!("{} ms", span.0.div_ceil(1_000))
}
