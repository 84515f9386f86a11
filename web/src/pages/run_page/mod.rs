//! The page of a run: it holds the session, carries out what the user does, and redraws the parts.

mod overlays;
mod page_chunks;
mod concepts_around_run;
mod open_scenario;
mod own_run;
mod follow_run;
mod presenting;
mod selection;
mod why;

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::user_actions::{LowerView, Selection, Tab, Tool, UserAction};
use crate::actions::{early_keys, handover};
use crate::base::lab::{Command, Session, StoryPhase};
use crate::base::words;
use crate::browser::browser_storage::{set_shortcuts_enabled, shortcuts_enabled};
use crate::browser::live_region::{Announcement, LiveRegion};
use crate::browser::page_url::ViewOptions;
use crate::browser::viewport_observer::ViewportObserver;
use crate::course;
use crate::glossary;
use crate::opening::host_page::ReceivedRequest;
use crate::pages::listen::{focus_actions, listen};
use crate::pages::open_from_address::RunPageProps;
use crate::pages::page::{CommonState, Page, page_class, playground_class};
use crate::panel::story::RunStory;
use crate::playground::{self, Extent};
use crate::stage::Stage;
use crate::stage::handling::stage_handling;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::frame_loop::{FrameLoop, FrameOutcome};
use crate::widgets::header::{ColumnTab, Header};
use crate::widgets::playback_controls::{self, PlaybackControls, PlaybackRefs};
use crate::widgets::shared_widgets::start_button;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use overlays::ChunkStatus;
use std::mem::take;
use yew::prelude::*;

/// The state of the page. The state of the run is in `lab`.
pub(crate) struct RunPage {
    common: CommonState,
    lab: LabHandle,
    view_version: ViewVersion,
    selection: Option<Selection>,
    tool: Option<Tool>,
    /// What the panel *Why?* is about, if it is open.
    why: Option<crate::why::Question>,
    /// Whether the panels were asked for, which are loaded then.
    asked_for_panels: bool,
    /// The view below the graph.
    lower_view: Option<LowerView>,
    /// Whether the panels and, on small windows, the playback controls are shown beside a story.
    details: bool,
    own_run: own_run::OwnRun,
    /// What is shown instead of the lab, with the run in it.
    place: Option<ConceptsPage>,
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
        let RunPageProps { lab, view_options, banner, place, opening, .. } = ctx.props();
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
            selection: None,
            tool: None,
            why: None,
            details: view_options.details,
            own_run: own_run::OwnRun::default(),
            asked_for_panels: false,
            lower_view: None,
            place: place.clone(),
            came_from: None,
            glossary: place.is_some(),
            shortcuts: shortcuts_enabled(),
            overlay_status: ChunkStatus::default(),
            escape_count: 0,
            playback_refs: PlaybackRefs::default(),
            frame_loop: FrameLoop::default(),
            frame: None,
            last_notice: lab.read(|session| session.notice().map(str::to_owned)),
            waits_for_click: view_options.start_on_click,
            visible: true,
            _visibility: ViewportObserver::watch(link.callback(Msg::Visibility)),
            _listeners: Vec::from(listen(link.callback(Msg::UserAction))),
        };
        page.update_playground(ctx);
        page
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(now) => return self.on_frame(ctx, now),
            Msg::AddressDue => return self.update_address(),
            Msg::Visibility(visible) => {
                self.visible = visible;
                self.frame_loop.forget_last_frame();
                self.request_frame(ctx);
                return false;
            }
            Msg::UserAction(action) if !action.is_allowed(&ctx.props().view_options) => {
                self.warn(words::plain("page-only-shows"));
            }
            Msg::UserAction(action)
                if action.changes_run() && self.lab.read(Session::is_recording) =>
            {
                self.warn(words::plain("recording-cannot-branch"));
            }
            Msg::UserAction(action) if self.withholds(&action) => {}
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
        early_keys::follow(self.common.dialog.get(), self.is_dialog_loaded());
        self.lab.select(self.selected_node());
        // Otherwise the parts of the page follow in the frame in which the run has caught up.
        if !self.lab.read(Session::is_catching_up) {
            self.view_version = self.lab.view_version(self.view_version.epoch);
            self.update_playground(ctx);
        }
        self.update_notice();
        self.waits_for_click = self.waits_for_click && !self.lab.read(Session::playing);
        self.request_frame(ctx);
        self.common.address_bar.schedule_update();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view_options = &self.options_of_run(&ctx.props().view_options);
        let send = &self.common.send;
        let (lab, view_version, selection) = (&self.lab, self.view_version, self.selection);
        let playing = lab.read(Session::playing);
        let has_story = lab.has_story();
        let run = lab.read(|it| (it.protocol(), it.title().to_owned()));
        let editable = view_options.has_tools();
        let is_playground = matches!(self.playground(), Some((_, Extent::Whole)));
        let playground = playground::offered(lab, &ctx.props().view_options);
        let tab = playground.map(|_| ColumnTab::of(has_story));
        let mut class = page_class(view_options, self.details, has_story);
        let mut story = html! {
            <RunStory lab={lab.clone()} {view_version} {playing} details={self.details}
                glossary={self.glossary} {playground} send={send.clone()} />
        };
        if is_playground {
            (class, story) = (playground_class(view_options, self.details), Html::default());
        }
        let figure = self.view_figure(view_options);
        let is_whole = figure.is_none();
        if !is_whole {
            class = crate::figure::PAGE_CLASS.to_owned();
        }
        let in_text = if self.place.is_some() { take(&mut story) } else { Html::default() };
        let content = match self.view_diagram_editor(&ctx.props().view_options) {
            Some(editor) => editor,
            None => html! { <>
                if is_whole {
                    { self.view_code(story, view_options) }
                    { self.view_playground(view_options) }
                }
                <Stage lab={lab.clone()} {view_version} {selection} tool={self.tool} {playing}
                    has_handling={stage_handling::loaded().is_some()} is_main={self.place.is_none()}
                    {editable} escape_count={self.escape_count} send={send.clone()}
                    actions={self.view_actions()} />
                { self.view_why(editable).unwrap_or_else(|| self.view_below_graph(playing)) }
                { start_button(send, !self.waits_for_click) }
                if let Some(figure) = figure {
                    { figure }
                } else {
                    { self.view_sentence(send) }
                    <PlaybackControls lab={lab.clone()} {view_version} {playing} {editable}
                        in_text={self.place.is_some()} playback_refs={self.playback_refs.clone()}
                        send={send.clone()} />
                    { self.view_panels(view_options.panels, editable) }
                }
                <LiveRegion announcement={self.announcement(playing)} />
            </> },
        };
        let run = html! {
            <div {class}>
                if is_whole {
                    <Header {run} concept={self.concept_link()} {tab} send={send.clone()} />
                }
                { content }
                <div class="overlays">{ self.view_overlays(ctx, editable) }</div>
            </div>
        };
        self.view_place(run, in_text)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.name_tab();
        if self.shows_panels() && !self.asked_for_panels {
            self.asked_for_panels = true;
            self.load_part_for(ctx, &UserAction::ShowDetails(self.details));
        }
        if first {
            self.open_view_of_story();
            page_chunks::load_handling_later(ctx);
            handover::carry_out(&self.common.send);
        }
        if first && ctx.props().view_options.has_story() && !self.glossary {
            glossary::fetch_later(ctx.link().callback(|()| Msg::GlossaryLoaded));
        }
        course::run_was_drawn(self.shows_run().then(|| self.lab.clone()), &self.common.send);
    }

    fn destroy(&mut self, _: &Context<Self>) {
        early_keys::follow(self.common.dialog.get(), true);
    }
}

impl RunPage {
    fn act(&mut self, action: UserAction, view_options: &ViewOptions) {
        match action {
            UserAction::Do(command) => self.command(command),
            UserAction::DoAll(inputs) => self.command(Command::InterveneAll(inputs)),
            UserAction::PlayOrPause => self.play_or_pause(view_options),
            UserAction::TurnPage(forward) => self.turn_page(forward),
            UserAction::Slide(is_shown) => self.follow_slide(is_shown),
            UserAction::ChangeSpeed(by) => {
                let tempo = self.lab.read(Session::tempo);
                self.command(Command::Tempo(playback_controls::next_tempo(tempo, by)));
            }
            UserAction::Select(selection) => self.select(selection),
            UserAction::ClickNode(node) => self.click_node(node, view_options),
            UserAction::PickTool(tool) => self.tool = tool,
            UserAction::ShowDialog(dialog) => self.show_dialog(dialog),
            UserAction::Escape => self.escape(),
            UserAction::Explain(None) => self.why = None,
            UserAction::Explain(event) => self.ask_why(event),
            UserAction::ExplainCurrent => self.ask_why(None),
            UserAction::OpenTab(tab) => {
                self.details |= tab.is_some_and(Tab::is_settings);
                self.common.open_tab = tab;
            }
            UserAction::PlayInstead(scenario) => self.play_instead(*scenario, view_options),
            UserAction::ShowOtherRun => self.show_other_run(),
            UserAction::ShowDetails(shown) => self.details = shown,
            UserAction::ShowView(view) => {
                (self.lower_view, self.why) = (view, None);
                // On a narrow window the open panel would cover it.
                self.common.open_tab = None;
            }
            UserAction::OpenLab => self.open_lab(),
            UserAction::Request(request) => {
                self.common.open_tab = None;
                self.request(request);
            }
            UserAction::Open(request, scenario) => {
                self.arrive(&request, *scenario, self.common.open_tab, view_options);
            }
            UserAction::ShowOpening(status) => self.show_opening(status),
            UserAction::Save => self.save(),
            UserAction::FullScreen => self.present(),
            UserAction::ChooseTheme(theme) => theme.choose(),
            UserAction::Shortcuts(enabled) => {
                self.shortcuts = enabled;
                set_shortcuts_enabled(enabled);
            }
            UserAction::Banner(Some(text)) => self.warn(text),
            UserAction::Banner(None) => self.common.banner = None,
            UserAction::FocusActions => focus_actions(),
            UserAction::UseStage | UserAction::Redraw => {}
        }
    }

    fn play_or_pause(&mut self, view_options: &ViewOptions) {
        let playing = self.lab.read(Session::playing);
        // Also when it is paused: this cancels a seek that is still in progress.
        self.command(Command::Pause);
        if playing {
            return;
        }
        if view_options.has_tools() && self.lab.read(Session::waits_for_move) {
            self.command(Command::Intervene(self.lab.read(Session::step_by_step_switch)));
        }
        let through = self.waits_for_click && view_options.plays_without_reader();
        self.go_on(Command::Play, through);
    }

    fn command(&mut self, command: Command) {
        if self.lab.undo_or_redo_restart(&command) {
            return self.reset_for_scenario();
        }
        if matches!(command, Command::ReturnToStory) && self.lab.shows_changed_run() {
            self.show_other_run();
            // The reader may have left the story before changing the settings.
            if self.lab.story().is_none_or(|story| story.state != StoryPhase::Left(true)) {
                return;
            }
        }
        let intervenes = matches!(command, Command::Intervene(_) | Command::InterveneAll(_));
        if let Err(reason) = self.lab.apply(command) {
            self.warn(reason);
        } else if intervenes
            && self.lab.read(Session::task).is_some_and(|it| it.awaits_only_the_run())
        {
            self.command(Command::Play);
        }
    }

    /// Sends a command. If it lets the run play, the story plays `through` or waits for its reader.
    fn go_on(&mut self, command: Command, through: bool) {
        if let Err(reason) = self.lab.go_on(command, through) {
            self.warn(reason);
        }
    }

    /// The text for screen readers: milestones while playing, every event while stepping.
    fn announcement(&self, playing: bool) -> Option<Announcement> {
        let row = self.lab.read(Session::sentence)?;
        // Events of different runs can have the same number.
        let number = u64::from(self.view_version.epoch) << 32 | u64::from(row.event);
        // The playground announces its own sentences.
        let is_news = row.mark.is_some() && self.playground().is_none();
        (!playing || is_news).then_some(Announcement { number, text: row.text })
    }

    fn request_frame(&mut self, ctx: &Context<Self>) {
        if self.frame.is_none() && self.visible {
            let on_frame = ctx.link().callback(Msg::Frame);
            self.frame = Some(request_animation_frame(move |now| on_frame.emit(now)));
        }
    }

    fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        self.frame = None;
        let played_from = self.lab.read(|it| it.playing().then(|| it.moment().time));
        let playground = self.playground().map(|(chunk, _)| chunk.follow);
        let FrameOutcome { mut redraw_panels, mut needs_frame } = self.frame_loop.run_frame(
            &self.lab,
            &self.playback_refs,
            self.view_version,
            ctx.props().view_options.reduced_motion,
            now,
            || playground.is_some_and(|follow| follow(&self.lab, self.view_version.epoch)),
        );
        if self.pause_or_loop_at_end(played_from, ctx.props()) {
            (redraw_panels, needs_frame) = (true, true);
        }
        redraw_panels |= self.update_notice();
        if let Some(host_page) = &mut self.common.host_page {
            needs_frame |= host_page.report_progress(&self.lab, self.view_version.epoch, now);
        }
        if needs_frame {
            self.request_frame(ctx);
        } else {
            self.frame_loop.forget_last_frame();
        }
        if redraw_panels {
            self.view_version = self.lab.view_version(self.view_version.epoch);
            self.common.address_bar.schedule_update();
            self.deselect_arrived_message();
            self.update_playground(ctx);
        }
        redraw_panels
    }
}
