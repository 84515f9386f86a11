//! Opening another scenario: from the library, the address, a file or the embedding page.

use super::RunPage;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::actions::user_actions::{LowerView, Selection, UserAction};
use crate::base::lab::{Command, NodeId, Scenario, Session};
use crate::base::words::{self, join_sentences};
use crate::browser::page_url::{self, ViewOptions};
use crate::dialog::dialogs;
use crate::opening::host_messages::host_messages;
use crate::opening::host_page::{ReceivedRequest, requested_scenario};
use crate::opening::local_files;
use crate::opening::warnings::cannot_open;
use crate::pages::open_from_address::{leave_page, open_session};
use crate::panel::settings::settings;
use faultline_lab::OpenView;
use faultline_wasm::host_message::{HostRequest, MessageToHost};

impl RunPage {
    /// Opens a scenario for which all is loaded.
    pub(super) fn open(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        view_options: &ViewOptions,
    ) {
        self.opening = OpeningStatus::Hidden;
        if request.adds_to_history {
            // The browser's back button returns to the run as it is now.
            self.update_address();
        } else if scenario.is_ok() {
            self.address_bar.follow_run();
        } else {
            self.address_bar.leave_alone();
        }
        let scenario = match scenario {
            Ok(scenario) if scenario.is_swarm() => {
                if request.adds_to_history && !view_options.embed {
                    page_url::push_fragment(&request.fragment());
                }
                return leave_page(&self.send, scenario, view_options, request);
            }
            other => other,
        };
        let opened = self.replace(scenario, view_options);
        if opened {
            self.came_from = self.place.take();
            self.place = request.place().cloned();
        }
        self.banner = join_sentences([self.banner.take(), request.unknown_part()]);
        self.open_tab = None;
        if opened && request.adds_to_history {
            self.address_bar.push(&self.fragment());
        }
    }

    /// Shows that a scenario is being loaded, or could not be.
    pub(super) fn show_opening(&mut self, status: OpeningStatus) {
        match status {
            OpeningStatus::Failed(_) => {
                self.banner = None;
                self.show_dialog(None);
            }
            OpeningStatus::Hidden => self.address_bar.follow_run(),
            OpeningStatus::Slow(_) => {}
        }
        self.opening = status;
    }

    /// Replaces the run by that of another scenario. If the scenario is invalid, nothing changes
    /// and the banner says why.
    fn replace(&mut self, scenario: Result<Scenario, String>, view_options: &ViewOptions) -> bool {
        let session = scenario.and_then(|scenario| open_session(scenario, view_options));
        match session {
            Ok(session) => {
                self.show_session(session);
                if let Some(command) = self.lab.read(Session::opening_command) {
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

    fn show_session(&mut self, session: Session) {
        self.lab.replace(session);
        self.reset_for_scenario();
        self.lower_view = None;
        self.tool = None;
        self.open_view_of_story();
    }

    /// Plays the run with other settings up to the same time, and keeps it as it was.
    pub(super) fn play_instead(&mut self, scenario: Scenario, view_options: &ViewOptions) {
        let (playing, tempo) =
            self.lab.read(|session| (session.playing_command(), session.tempo()));
        match open_session(scenario, view_options) {
            Ok(session) => {
                self.lab.play_instead(session);
                self.command(Command::Tempo(tempo));
                let selection = self.selection;
                self.reset_for_scenario();
                let nodes = self.lab.read(|session| session.scene().nodes.len());
                let exists = |node: NodeId| node.index() < nodes;
                self.selection = selection.filter(|selection| match selection {
                    Selection::Node(node) => exists(*node),
                    Selection::Link(a, b) => exists(*a) && exists(*b),
                    Selection::Message(_) => false,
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

    /// Shows the run as it was before its settings were changed, or from there the changed one.
    pub(super) fn show_other_run(&mut self) {
        if self.lab.switch_run() {
            self.reset_for_scenario();
        }
    }

    /// Shows the view below the graph without which the story cannot be understood.
    pub(super) fn open_view_of_story(&self) {
        let view = self.lab.read(Session::opens_view).map(|view| match view {
            OpenView::Logs => LowerView::Logs,
            OpenView::SpaceTime => LowerView::SpaceTime,
        });
        if view.is_some() {
            self.send.emit(UserAction::ShowView(view));
        }
    }

    /// Clears what belonged to the scenario before.
    pub(super) fn reset_for_scenario(&mut self) {
        self.view_version.epoch += 1;
        self.selection = None;
        self.explained_event = None;
        self.dialog = Default::default();
        self.banner = None;
        self.last_notice = None;
    }

    /// Saves the run as a scenario file.
    pub(super) fn save(&mut self) {
        // Only the share dialog has the button.
        let Some(dialogs) = dialogs::loaded() else { return };
        let scenario = match (dialogs.scenario_to_save)(&self.lab) {
            Ok(scenario) => scenario,
            Err(reason) => return self.warn(reason),
        };
        // A story is about one branch: the others get a file of their own.
        let whole = self.lab.read(Session::scenario);
        let rest = (whole.branches.len() > scenario.branches.len()).then_some(whole);
        let files = [(Some(scenario), ".faultline.json"), (rest, ".branches.faultline.json")];
        for (scenario, ending) in files {
            let Some(scenario) = scenario else { continue };
            let name = local_files::file_name(&scenario.title, ending);
            if local_files::save(&name, &scenario.to_json()).is_none() {
                self.warn(words::plain("page-cannot-save"));
            }
        }
    }

    /// Answers a message of the embedding page.
    pub(super) fn handle_message(&mut self, message: ReceivedRequest, view_options: &ViewOptions) {
        let reply = self.execute(message.request, view_options);
        if let Some(host_page) = self.host_page.as_ref().filter(|_| message.is_answered) {
            host_page.reply(reply, message.id);
        }
    }

    fn execute(&mut self, request: HostRequest, view_options: &ViewOptions) -> MessageToHost {
        if let Some(request) = requested_scenario(&request) {
            return match self.load_for_host(&request, view_options) {
                Ok(()) => MessageToHost::Reply,
                Err(message) => MessageToHost::Error { code: "scenario", message },
            };
        }
        // The host is told of a draft only if it was written in its frame, with the settings.
        let editor = settings::loaded().filter(|_| matches!(request, HostRequest::GetLink));
        if let Some(link) = editor.and_then(|editor| (editor.link_with_draft)(&self.lab)) {
            return MessageToHost::Link { link };
        }
        // The request was read with them.
        let Some(messages) = host_messages::loaded() else { return MessageToHost::Reply };
        self.lab.change(|session| (messages.control)(session, request))
    }

    /// Opens a scenario as its link does. The run waits for the embedding page to play it.
    fn load_for_host(
        &mut self,
        request: &ScenarioRequest,
        view_options: &ViewOptions,
    ) -> Result<(), String> {
        let scenario = request.read()?;
        if scenario.is_swarm() {
            leave_page(&self.send, scenario, view_options, request);
            return Ok(());
        }
        self.show_session(open_session(scenario, view_options)?);
        self.place = None;
        self.opening = OpeningStatus::Hidden;
        self.banner = request.unknown_part();
        Ok(())
    }
}
