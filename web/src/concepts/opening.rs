//! What the page of a concept shows first: its run at the step that shows the idea, or a still
//! figure, with a button that plays the story from its start.

use super::fetch::scenario_link;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::icons::{Icon, icon};
use faultline_kernel::Time;
use faultline_scenario::link;
use faultline_session::Command;
use gloo::utils::document;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The scenario that the reader has asked to see running. It plays as soon as it is open.
pub(super) type Skipped = Rc<Cell<&'static str>>;

#[derive(Properties, PartialEq)]
pub(super) struct SkippingProps {
    pub(super) view: Callback<Skipped, Html>,
}

/// Stays in the page from the graph of a concept to its example, which is another run. So it can
/// tell the opening of that run which button has led there.
#[component]
pub(super) fn Skipping(props: &SkippingProps) -> Html {
    props.view.emit(use_memo((), |()| Cell::default()))
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// Protocol and name, such as `raft/first-leader`.
    pub(super) scenario: &'static str,
    pub(super) skipped: Skipped,
    /// The moment at which the run was opened.
    pub(super) moment: Time,
    pub(super) caption: String,
    /// Whether a still figure stands in front of the run.
    pub(super) has_figure: bool,
    pub(super) lab: LabHandle,
    /// It has to look at the run again when this changes.
    pub(super) view_version: ViewVersion,
    pub(super) send: Callback<UserAction>,
}

/// It stands in the place of the story until the reader does anything with the run.
pub(super) struct Opening {
    /// The revision of the session when it had reached the moment.
    revision: Option<u64>,
    is_over: bool,
    /// Whether the button had the focus, and is about to go.
    passes_focus: bool,
}

/// The reader has pressed the button.
pub(super) struct PlayFromStart;

impl Component for Opening {
    type Message = PlayFromStart;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut opening = Self { revision: None, is_over: false, passes_focus: false };
        opening.follow_run(ctx.props());
        if ctx.props().skipped.take() == ctx.props().scenario {
            ctx.link().send_message(PlayFromStart);
        }
        opening
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let was_over = self.is_over;
        self.follow_run(ctx.props());
        !was_over
    }

    fn update(&mut self, ctx: &Context<Self>, _: PlayFromStart) -> bool {
        let Props { scenario, send, .. } = ctx.props();
        (self.is_over, self.passes_focus) = (true, true);
        // The questions before the opening were passed over: now they are asked.
        send.emit(UserAction::Do(Command::ReadAgain));
        let moves = !page_url::view_options().reduced_motion;
        if let Some(start) = start_before_first_step(scenario).filter(|_| moves) {
            send.emit(UserAction::Do(Command::SeekTime(start)));
            send.emit(UserAction::Do(Command::Continue));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if self.is_over {
            return Html::default();
        }
        let Props { moment, caption, has_figure, lab, .. } = ctx.props();
        let moments = lab.story().map(|story| story.moments).unwrap_or_default();
        let place = [
            (
                "title",
                lab.read(|session| words::translated(session.timeline().title()).to_owned()).into(),
            ),
            ("step", moments.partition_point(|at| at <= moment).into()),
            ("count", moments.len().into()),
        ];
        let [heading, play, source] = if *has_figure {
            ["page-opening-example", "page-opening-play-example", "page-opening-story"]
        } else {
            ["page-opening", "page-opening-play", "page-opening-step"]
        };
        html! {
            <section class="opening" aria-label={words::plain(heading)}>
                <div class="opening-text" tabindex="0">
                    <h2>{ words::plain(heading) }</h2>
                    <p hidden={caption.is_empty()}>{ caption }</p>
                    <small hidden={moments.is_empty()}>{ words::say(source, &place) }</small>
                </div>
                <button type="button" class="primary-button"
                    onclick={ctx.link().callback(|_| PlayFromStart)}>
                    { icon(Icon::Play) }{ words::plain(play) }
                </button>
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.passes_focus) {
            focus_story();
        }
    }
}

impl Opening {
    fn follow_run(&mut self, Props { lab, moment, view_version, .. }: &Props) {
        self.is_over |= lab.read(|session| session.playback().playing()) || lab.has_earlier_run();
        if !lab.read(|session| session.timeline().pending()) {
            let revision = *self.revision.get_or_insert(view_version.revision);
            let now = lab.read(|session| session.timeline().moment().time);
            self.is_over |= revision != view_version.revision || now != *moment;
        }
    }
}

/// The moment from which a scenario plays to its first step, unless it begins there.
fn start_before_first_step(scenario: &str) -> Option<Time> {
    let scenario = link::decode(&scenario_link(scenario)).ok()?;
    let start = scenario.open_us.unwrap_or_default();
    (start < scenario.steps.first()?.at_us).then_some(start)
}

/// Gives the focus to the story as a whole, so that a screen reader begins with its title.
fn focus_story() {
    let story = document().query_selector(".story").ok().flatten();
    if let Some(story) = story.and_then(|story| story.dyn_into::<HtmlElement>().ok()) {
        story.set_tab_index(-1);
        // Without the focus its buttons can still be reached.
        let _ = story.focus();
    }
}
