//! Opening another scenario: from the library, the address, a file or the embedding page.

use super::screen::Screen;
use super::{RunPage, first_screen};
use crate::actions::course_place;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::actions::user_actions::{Dialog, LowerView, Selection, UserAction};
use crate::base::words::join_sentences;
use crate::browser::page_url::ViewOptions;
use crate::dialog::dialogs;
use crate::opening::host_messages::host_messages;
use crate::opening::host_page::requested_scenario;
use crate::opening::link_writing::{fragment_of, link_writer};
use crate::opening::scenario_loading::{read_request, unknown_part};
use crate::opening::warnings::{cannot_open, failed_check_text};
use crate::pages::open_from_address::{leave_page, note_sender, open_session};
use crate::pages::page::{CommonState, Page};
use crate::script_editor::script_editor;
use crate::state::lab_handle::OpenRun;
use crate::tour::tour;
use faultline_kernel::NodeId;
use faultline_scenario::Scenario;
use faultline_session::captions::ReaderState::Changed;
use faultline_session::{Command, Tempo, describe};
use faultline_wasm::host_message::{HostRequest, MessageToHost};

impl Page for RunPage {
    const SHOWS_SWARMS: bool = false;

    fn is_changed(&self) -> bool {
        self.lab.has_earlier_run()
            || self.lab.read(|it| it.timeline().can_undo() || it.timeline().can_redo())
    }

    fn is_received(&self) -> bool {
        // With the reader's own actions in it, the run must count as work after a reload too.
        self.lab.is_received() && !self.is_changed()
    }

    fn common(&mut self) -> &mut CommonState {
        &mut self.common
    }

    fn fragment(&self) -> Option<String> {
        self.fragment_of_screen(&self.screen)
    }

    fn replace(&mut self, scenario: Result<Scenario, String>, view_options: &ViewOptions) -> bool {
        let run = scenario.and_then(|scenario| open_session(scenario, view_options));
        match run {
            Ok(run) if view_options.is_figure() => {
                self.show_session(run);
                self.common.banner = self.start_figure(view_options).err();
                true
            }
            Ok(run) => {
                self.show_session(run);
                // A story still goes to its first step.
                let waits = std::mem::take(&mut self.awaits_presenter)
                    || view_options.reduced_motion && view_options.autoplay != Some(true);
                let command = self.lab.read(|session| session.story().opening_command());
                if let Some(command) = command.filter(|it| !(waits && matches!(it, Command::Play)))
                {
                    self.command(command);
                }
                true
            }
            Err(reason) => {
                self.warn(cannot_open(reason));
                false
            }
        }
    }

    fn opened(&mut self, request: &ScenarioRequest, view_options: &ViewOptions) {
        if !(first_screen::GOES_TO_PLAYGROUND.take() && self.screen == Screen::First) {
            note_sender(&self.lab, request);
        } else if self
            .replaced
            .as_ref()
            .is_some_and(|lab| lab.read(|session| session.playback().playing()))
        {
            // The reader's next action would otherwise have no consequences.
            self.command(Command::Play);
        }
        self.came_from = self.screen.place().cloned();
        self.enter(Screen::of(request));
        if self.screen == Screen::First {
            self.common.banner = first_screen::start(&self.lab, view_options).err();
        } else if self.screen == Screen::Lab {
            self.report_failed_check(view_options);
        } else if request.tour.is_some() && !request.adds_to_history {
            // A reload would otherwise return to the chapter before.
            self.update_address();
        }
    }

    fn show_dialog(&mut self, dialog: Option<Dialog>) {
        let playing = self.lab.read(|session| session.story().playing_command());
        if let Some(command) = self.common.dialog.set(dialog, playing) {
            self.go_on(command, self.lab.read(|session| session.story().plays_through()));
        }
    }

    fn execute(&mut self, request: HostRequest, view_options: &ViewOptions) -> MessageToHost {
        if let Some(request) = requested_scenario(&request) {
            return match self.load_for_host(&request, view_options) {
                Ok(()) => MessageToHost::Reply,
                Err(message) => MessageToHost::Error { code: "scenario", message },
            };
        }
        if self.screen.is_ask()
            && matches!(request, HostRequest::GetLink)
            && let Some(link) = self.fragment()
        {
            return MessageToHost::Link { link };
        }
        self.leave_comparison_for_host(&request);
        // The request was read with them.
        let Some(messages) = host_messages::loaded() else { return MessageToHost::Reply };
        self.lab.serve_host(messages.control, request)
    }
}

impl RunPage {
    pub(super) fn fragment_of_screen(&self, screen: &Screen) -> Option<String> {
        match screen {
            // The address stays empty.
            Screen::First => None,
            Screen::Place(place) => Some(place.fragment()),
            // The address of a chapter has no what-if, which a reload would then lose.
            Screen::Tour(place) if self.lab.telling().is_some_and(|it| it.state == Changed) => {
                let of_what_if = link_writer::loaded()?.what_if;
                Some(self.lab.read(|session| of_what_if(session, *place)))
            }
            Screen::Tour(place) => Some((tour::loaded()?.fragment)(*place)),
            Screen::Script(_) => (script_editor::loaded()?.fragment)(),
            Screen::Ask { question, .. } => self.fragment_of_question(question),
            Screen::Lab => self.lab.read(fragment_of),
        }
    }

    fn show_session(&mut self, run: OpenRun) {
        let tempo = self.lab.read(|session| session.playback().tempo());
        self.replaced = Some(self.lab.replace(run));
        // A tour is many runs, and its reader chooses the speed once.
        if self.tour().is_some() && matches!(tempo, Tempo::Scaled(_)) {
            self.command(Command::Tempo(tempo));
        }
        self.reset_for_run();
    }

    /// Clears what belonged to the run before.
    pub(super) fn reset_for_run(&mut self) {
        self.reset_for_scenario();
        (self.is_paused_by_reader, self.plays_after_action) = (false, false);
        (self.is_resumed, self.carried_as) = (false, None);
        self.lower_view = None;
        self.why = None;
        self.tool = None;
        self.waiting_settings.clear();
        self.open_view_of_story();
    }

    fn report_failed_check(&mut self, view_options: &ViewOptions) {
        let failure = self.lab.read(|session| failed_check_text(session, view_options));
        self.common.banner = join_sentences([self.common.banner.take(), failure]);
    }

    /// Plays the run with other settings up to the same time, and keeps it as it was.
    pub(super) fn play_instead(&mut self, scenario: Scenario, view_options: &ViewOptions) {
        let (playing, tempo) = self
            .lab
            .read(|session| (session.story().playing_command(), session.playback().tempo()));
        match open_session(scenario, view_options) {
            Ok(run) => {
                self.lab.play_instead(run);
                self.command(Command::Tempo(tempo));
                let selection = self.inspected;
                self.reset_for_scenario();
                let nodes =
                    self.lab.read(|session| describe::scene(session.timeline()).nodes.len());
                let exists = |node: NodeId| node.index() < nodes;
                self.inspected = selection.filter(|selection| match selection {
                    Selection::Node(node) => exists(*node),
                    Selection::Link(a, b) => exists(*a) && exists(*b),
                    _ => false,
                });
                if playing.is_some() {
                    self.command(Command::Play);
                }
                // A user who leaves the page now finds this run again.
                self.update_address();
            }
            Err(reason) => self.warn(cannot_open(reason)),
        }
    }

    /// Shows the run as it was before its settings were changed.
    pub(super) fn show_other_run(&mut self) {
        if self.lab.switch_run() {
            self.reset_for_scenario();
        }
    }

    /// Shows the view below the graph without which the story cannot be understood.
    pub(super) fn open_view_of_story(&self) {
        let view = self.lab.read(|session| session.story().opens_view()).map(LowerView::from);
        if view.is_some() {
            self.common.send.emit(UserAction::ShowView(view));
        }
    }

    /// Clears what belonged to the scenario before.
    pub(super) fn reset_for_scenario(&mut self) {
        self.view_version.epoch += 1;
        (self.menu, self.inspected) = (None, None);
        self.answer.text.clear();
        self.beside = None;
        self.lab.note_change(None);
        self.why = self.why.map(|_| Default::default());
        self.common.dialog = Default::default();
        self.common.banner = None;
        self.last_notice = None;
    }

    /// Saves the run as a scenario file.
    pub(super) fn save(&mut self) {
        // Whatever shows the button has asked for the dialogs.
        let Some(dialogs) = dialogs::loaded() else { return };
        if let Err(reason) = (dialogs.save)(&self.lab) {
            self.warn(reason);
        }
    }

    /// Opens a scenario as its link does. Except in a figure, it waits for the host to play it.
    fn load_for_host(
        &mut self,
        request: &ScenarioRequest,
        view_options: &ViewOptions,
    ) -> Result<(), String> {
        let scenario = read_request(request)?;
        if scenario.is_swarm() {
            leave_page(&self.common.send, scenario, view_options, request);
            return Ok(());
        }
        self.show_session(open_session(scenario, view_options)?);
        self.replaced = None;
        course_place::enter(None);
        self.common.opening = OpeningStatus::Hidden;
        self.common.banner = unknown_part(request);
        self.report_failed_check(view_options);
        self.enter(Screen::of(request));
        if view_options.is_figure() { self.start_figure(view_options) } else { Ok(()) }
    }

    /// In a figure, every scenario starts as the first one did.
    fn start_figure(&self, view_options: &ViewOptions) -> Result<(), String> {
        self.lab.start(view_options, view_options.plays_without_reader())
    }
}
