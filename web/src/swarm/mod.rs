//! A swarm of up to a million nodes: one cell for each node, a chart of how many nodes are in each
//! role, and the counts. It knows no protocol.
//!
//! A swarm records no single events, so it has no state, link or cause to show. All of it is a
//! chunk of the program. This file is the border: the first load calls nothing else.

mod acting;
mod change;
mod chart;
mod column;
mod counts_panel;
mod explanation;
mod figure;
mod host_page;
mod painter;
mod playback_controls;
mod run;
mod slider;
mod view;

use crate::actions::early_keys::EarlyKeys;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Dialog, Tab, UserAction};
use crate::browser::chunk::chunk;
use crate::browser::page_url::ViewOptions;
use crate::chrome::Chrome;
use crate::opening::host_page::HostPage;
use crate::opening::scenario_loading::Preparing;
use crate::state::playable::Playable;
use crate::widgets::frame_loop::FrameOutcome;
use faultline_scenario::Scenario;
use faultline_wasm::host_message::{HostRequest, MessageToHost};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The swarm of a visit.
pub(crate) type SwarmHandle = Rc<RefCell<dyn Swarm>>;

/// What the page asks of a swarm.
pub(crate) trait Swarm: Any {
    fn session(&mut self) -> &mut dyn Playable;
    /// Tells it from all other runs of this page.
    fn number(&self) -> u32;
    /// Gives its memory a value to begin with.
    fn remember(&self, value: Rc<dyn Any>);
    fn has_story(&self) -> bool;
    fn can_undo(&self) -> bool;
    fn waits_for_answer(&self) -> bool;
    /// After a reload, gives the reader's answers back.
    fn resume_reading(&mut self);
    /// The fragment of a link to this moment.
    fn fragment(&self) -> String;
    /// A warning if it does not go as it did when it was saved.
    fn difference_to_saved_run(&self) -> Option<String>;
    /// Whether the reader has changed it since the last call.
    fn take_change(&mut self) -> bool;
    /// The request that goes on from this moment without the story, once that has begun.
    fn carried(&self) -> Option<ScenarioRequest>;
    /// Takes the place of the same swarm with other settings, and compares itself with that.
    fn continue_from(&mut self, earlier: &mut dyn Swarm);
    /// Carries out an action, and returns what the page has to do then. If it begins to play, its
    /// story plays `through` or waits for its reader.
    fn act(&mut self, action: UserAction, through: bool) -> Option<UserAction>;
    /// Plays for one frame of so many milliseconds.
    fn advance(&mut self, elapsed_ms: f64) -> FrameOutcome;
    fn serve_host(&mut self, request: HostRequest) -> MessageToHost;
    fn report_progress(&self, host: &mut HostPage, now: f64);
    /// What the guide says, and then the tools, the stage and the playback controls.
    fn view(&self, props: &Props<'_>) -> [Html; 2];
    fn view_tab(&self, tab: Tab, props: &Props<'_>) -> Html;
    /// A dialog, if a swarm has its own of that kind.
    fn view_dialog(
        &self,
        dialog: Dialog,
        chrome: Chrome,
        shortcuts: bool,
        early_keys: &Rc<EarlyKeys>,
        send: &Callback<UserAction>,
    ) -> Option<Html>;
    /// Paints the cells, after the page has been rendered.
    fn was_drawn(&mut self, send: &Callback<UserAction>);
}

/// What the parts of a swarm are given.
pub(crate) struct Props<'a> {
    pub(crate) chrome: Chrome,
    pub(crate) options: &'a ViewOptions,
    /// The protocol of the story from which the reader has taken it along.
    pub(crate) carried_from: Option<&'static str>,
    /// Whether *Undo* leads to a run that it has replaced.
    pub(crate) can_undo_visit: bool,
    /// Whether the words of the story can be explained.
    pub(crate) glossary: bool,
    pub(crate) send: &'a Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct SwarmChunk {
    prepare: fn(),
    pub(crate) open: fn(Scenario, &ViewOptions) -> Result<SwarmHandle, String>,
}

static SWARMS: SwarmChunk = SwarmChunk { prepare: run::add_styles_and_texts, open: run::open };

chunk!(swarms, crate::swarm::SWARMS, crate::swarm::SwarmChunk);

/// Loads the chunk; `false` if that fails.
pub(crate) fn load() -> Preparing {
    Box::pin(async {
        swarms::load().await;
        swarms::loaded().inspect(|chunk| (chunk.prepare)()).is_some()
    })
}
