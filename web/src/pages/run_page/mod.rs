//! The page of a run: it holds the session and redraws the parts.

mod acting;
mod allowed;
mod asking;
mod changing;
mod column;
mod comparing;
mod overlays;
mod page_chunks;
mod concepts_around_run;
mod open_scenario;
mod own_run;
pub(super) mod first_screen;
mod follow_run;
mod leaving;
mod presenting;
pub(super) mod screen;
mod selection;
mod tabs;
mod touring;
mod view;
mod why;
mod writing;

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::scenario_request::Source;
use crate::actions::user_actions::{LowerView, OtherRun, Selection, Tool, UserAction};
use crate::actions::{early_keys, handover};
use crate::browser::browser_storage::shortcuts_enabled;
use crate::browser::live_region::Announcement;
use crate::browser::unsaved_work::{self, Unsaved};
use crate::browser::viewport_observer::ViewportObserver;
use crate::course;
use crate::glossary;
use crate::opening::host_page::ReceivedRequest;
use crate::pages::listen::listen;
use crate::pages::open_from_address::RunPageProps;
use crate::pages::page::{CommonState, Page};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::frame_loop::FrameLoop;
use crate::widgets::playback_controls::PlaybackRefs;
use faultline_explain::settings::Setting;
use faultline_session::Session;
use gloo::events::EventListener;
use gloo::render::AnimationFrame;
use overlays::ChunkStatus;
use screen::Screen;
use yew::prelude::*;

/// The state of the page. The state of the run is in `lab`.
pub(crate) struct RunPage {
    common: CommonState,
    lab: LabHandle,
    view_version: ViewVersion,
    /// The subject of the open menu.
    menu: Option<Selection>,
    /// What the open panel shows while there is no menu.
    inspected: Option<Selection>,
    /// Why the last action had no effect. Its text is empty if it had one.
    answer: Announcement,
    tool: Option<Tool>,
    /// What the panel *Why?* is about, if it is open.
    why: Option<crate::why::Question>,
    /// Whether the chunk of *Details* was requested.
    asked_for_details: bool,
    /// The view below the graph.
    lower_view: Option<LowerView>,
    /// The run that was chosen for *Two runs*.
    beside: Option<OtherRun>,
    /// The settings and their new values, while the chunk that changes them is being loaded.
    waiting_settings: Vec<(Setting, u64)>,
    own_run: own_run::OwnRun,
    screen: Screen,
    /// Whether the reader has returned to the screen, so that its run stays at its moment.
    is_resumed: bool,
    /// The run that has just been replaced, until it is set aside.
    replaced: Option<LabHandle>,
    /// The request with which the tab *Playground* has opened the run.
    carried_as: Option<Source>,
    /// Whether a playground is paused only because the reader has just come to this moment.
    plays_after_action: bool,
    /// The place from which the run was opened.
    came_from: Option<ConceptsPage>,
    /// Whether the words of the page can be explained.
    glossary: bool,
    shortcuts: bool,
    overlay_status: ChunkStatus,
    escape_count: u32,
    playback_refs: PlaybackRefs,
    frame_loop: FrameLoop,
    frame: Option<AnimationFrame>,
    /// The notice of the session that was shown last: limits reached, differences to the link.
    last_notice: Option<String>,
    /// Whether the run waits for a click on the start button.
    waits_for_click: bool,
    /// Whether the reader has pressed *Pause*, and the run has not played since.
    is_paused_by_reader: bool,
    /// Whether the run that is being opened stays paused, so that its presenter can start it.
    awaits_presenter: bool,
    visible: bool,
    _visibility: Option<ViewportObserver>,
    _listeners: Vec<EventListener>,
}

/// What happens to the page.
pub(crate) enum Msg {
    /// The user does something.
    UserAction(UserAction),
    /// The browser is about to draw a frame, at this time in milliseconds.
    Frame(f64),
    /// It is time to update the address.
    AddressDue,
    /// The page scrolls into view, or out of it.
    Visibility(bool),
    /// The embedding page has sent a message.
    HostMessage(ReceivedRequest),
    /// The glossary has been fetched.
    GlossaryLoaded,
    /// Dialogs are being loaded, or could not be, or neither.
    OverlayStatus(ChunkStatus),
    /// A part of the program has been loaded.
    PartLoaded,
    /// The playground could not be loaded for the run with this number.
    NoPlayground(u32),
}

impl Component for RunPage {
    type Message = Msg;
    type Properties = RunPageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let RunPageProps { lab, view_options, banner, screen, opening, .. } = ctx.props();
        let link = ctx.link();
        let mut common = CommonState::new(
            view_options,
            banner.clone(),
            link.callback(Msg::UserAction),
            link.callback(|()| Msg::AddressDue),
            link.callback(Msg::HostMessage),
        );
        common.opening = opening.clone();
        if ctx.props().keeps_address {
            common.address_bar.leave_alone();
        }
        let mut page = Self {
            common,
            lab: lab.clone(),
            view_version: lab.view_version(0),
            menu: None,
            inspected: None,
            answer: Announcement::default(),
            tool: None,
            why: None,
            own_run: own_run::OwnRun::default(),
            asked_for_details: false,
            lower_view: None,
            beside: None,
            waiting_settings: Vec::new(),
            screen: Screen::Lab,
            is_resumed: ctx.props().is_resumed,
            replaced: None,
            carried_as: None,
            plays_after_action: false,
            came_from: None,
            glossary: screen.is_place(),
            shortcuts: shortcuts_enabled(),
            overlay_status: ChunkStatus::default(),
            escape_count: 0,
            playback_refs: PlaybackRefs::default(),
            frame_loop: FrameLoop::default(),
            frame: None,
            last_notice: lab.read(|session| session.timeline().notice().map(str::to_owned)),
            waits_for_click: view_options.start_on_click && !matches!(screen, Screen::Tour(_)),
            is_paused_by_reader: false,
            awaits_presenter: false,
            visible: true,
            _visibility: ViewportObserver::watch(link.callback(Msg::Visibility)),
            _listeners: Vec::from(listen(link.callback(Msg::UserAction))),
        };
        page.enter(screen.clone());
        page.update_playground(ctx);
        page
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let msg = match msg {
            Msg::UserAction(action) => {
                Msg::UserAction(self.admit(action, &ctx.props().view_options))
            }
            other => other,
        };
        if let Msg::UserAction(action) = &msg {
            self.leave_comparison_for(action);
            self.make_way_for(action);
        }
        let slider = self.lab.read(|session| session.story().slider());
        match msg {
            Msg::Frame(now) => return self.on_frame(ctx, now),
            Msg::AddressDue => return self.update_address(),
            Msg::Visibility(visible) => {
                self.visible = visible;
                self.frame_loop.forget_last_frame();
                self.request_frame(ctx);
                return false;
            }
            Msg::UserAction(action) if self.withholds(&action) || self.is_for_script(&action) => {}
            Msg::UserAction(UserAction::WriteDown) => self.write_down(ctx),
            Msg::GlossaryLoaded => self.glossary = true,
            Msg::OverlayStatus(status) => self.show_chunk_status(status),
            Msg::NoPlayground(run) => self.own_run.failed_for = run,
            Msg::PartLoaded => self.part_loaded(),
            Msg::UserAction(action) => {
                self.load_part_for(ctx, &action);
                self.act(action, &ctx.props().view_options);
            }
            Msg::HostMessage(message) => self.handle_message(message, &ctx.props().view_options),
        }
        // Another value of a task's slider is another run.
        self.view_version.epoch += u32::from(
            slider
                .zip(self.lab.read(|session| session.story().slider()))
                .is_some_and(|(old, new)| old != new),
        );
        early_keys::follow(self.common.dialog.get(), self.is_dialog_loaded());
        self.drop_hidden_selection(&ctx.props().view_options);
        self.lab.select(self.selected_node());
        // Otherwise the parts of the page follow in the frame in which the run has caught up.
        if !self.lab.read(Session::is_catching_up) {
            self.view_version = self.lab.view_version(self.view_version.epoch);
            self.update_playground(ctx);
        }
        self.update_notice();
        if self.lab.read(|session| session.playback().playing()) {
            (self.waits_for_click, self.is_paused_by_reader) = (false, false);
            self.plays_after_action = false;
        }
        self.request_frame(ctx);
        self.follow_changes();
        self.common.address_bar.schedule_update();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let is_read = self.shows_run() && !self.screen.is_script();
        let tour = self.tour().map(|(_, place)| place);
        course::run_is_shown(is_read.then(|| self.lab.clone()), tour);
        self.view_page(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.name_tab();
        self.load_details(ctx);
        if first {
            self.open_view_of_story();
            page_chunks::load_handling_later(ctx);
            handover::carry_out(&self.common.send);
        }
        if first && ctx.props().view_options.has_story() && !self.glossary {
            glossary::fetch_later(
                self.lab.has_story(),
                ctx.link().callback(|()| Msg::GlossaryLoaded),
            );
        }
        course::run_was_drawn(&self.lab);
    }

    fn destroy(&mut self, _: &Context<Self>) {
        early_keys::follow(self.common.dialog.get(), true);
        unsaved_work::set(Unsaved::Run, false);
    }
}
