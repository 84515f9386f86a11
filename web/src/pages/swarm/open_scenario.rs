//! Opening another scenario: from the library, the address or a file. A swarm opens in this page; a
//! run of events puts its own page in the place of this one.

use super::{SwarmPage, open_swarm};
use crate::actions::scenario_request::OpeningStatus;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::actions::{course_place, handover};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::opening::local_files;
use crate::opening::warnings::cannot_open;
use crate::pages::page::{CommonState, Page};
use crate::state::playable::Playable;
use faultline_explain::settings::SettingRow;
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Scenario, link};
use faultline_session::{Command, difference_to_saved_run};
use faultline_wasm::host_message::{HostRequest, MessageToHost};

impl Page for SwarmPage {
    const SHOWS_SWARMS: bool = true;

    fn is_changed(&self) -> bool {
        self.swarm.can_undo()
    }

    fn common(&mut self) -> &mut CommonState {
        &mut self.common
    }

    fn fragment(&self) -> Option<String> {
        let scenario = self.swarm.scenario();
        Some(if scenario.library_id.is_empty() {
            link::encode(&self.swarm.scenario_here())
        } else {
            // An unchanged scenario of the library keeps its readable name.
            link::library_link_at(&scenario.protocol, &scenario.library_id, self.swarm.time(), None)
        })
    }

    fn replace(&mut self, scenario: Result<Scenario, String>, view_options: &ViewOptions) -> bool {
        let difference = scenario.as_ref().ok().and_then(|it| difference_to_saved_run(it).ok()?);
        match scenario.and_then(|scenario| open_swarm(scenario, view_options)) {
            Ok(swarm) => {
                self.swarm = swarm;
                self.refused = None;
                self.size_control.take();
                self.knob_controls.take();
                self.epoch += 1;
                self.memory = Default::default();
                self.painter.invalidate();
                self.common.dialog = Default::default();
                self.common.banner = difference;
                if view_options.is_figure() {
                    let started =
                        self.swarm.start(view_options, view_options.plays_without_reader());
                    started.unwrap_or_else(|reason| self.warn(reason));
                } else if let Some(command) = self.swarm.opening_command() {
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

    fn show_dialog(&mut self, dialog: Option<Dialog>) {
        if let Some(command) = self.common.dialog.set(dialog, self.swarm.playing_command()) {
            self.go_on(command, self.swarm.plays_through());
        }
    }

    fn execute(&mut self, request: HostRequest, view_options: &ViewOptions) -> MessageToHost {
        self.answer(request, view_options)
    }
}

impl SwarmPage {
    /// Plays the swarm from its beginning with another setting, or says beside it why that is
    /// impossible. *Undo* and the browser's back button return to the swarm as it was.
    pub(super) fn change_setting(
        &mut self,
        row: &SettingRow,
        value: u64,
        view_options: &ViewOptions,
    ) {
        self.refused = None;
        match self.swarm.with_setting(row, value) {
            Ok(scenario) => {
                self.update_address();
                let column = self.common.column;
                let before = link::encode(&self.swarm.scenario_here());
                self.note_change(row, value);
                if self.replace(Ok(scenario), view_options) {
                    handover::keep_for_undo(before);
                    course_place::enter(None);
                    self.common.column = column;
                    self.common.address_bar.push(&self.fragment().unwrap_or_default());
                    self.command(Command::Play);
                }
            }
            Err(reason) => self.refused = Some((row.setting, reason.to_string())),
        }
    }

    /// Gives the news to one more node, or starts afresh once it has stopped spreading.
    pub(super) fn make_request(&self) {
        let (swarm, send) = (&self.swarm, &self.common.send);
        if let Some(fresh) = swarm.fresh_start() {
            let here = link::encode(&swarm.scenario_here());
            return send.emit(handover::open_undoably(here, link::encode(&fresh)));
        }
        send.emit(UserAction::Do(Command::Intervene(swarm.next_request())));
        if swarm.ended() {
            send.emit(UserAction::Do(Command::Play));
        }
    }

    /// Opens the tab *Ask*, which belongs to the page of a run.
    pub(super) fn ask(&mut self, question: &str) {
        let protocol = self.swarm.protocol();
        let run = link::library_link(protocol, start_scene(protocol));
        self.request(ScenarioRequest::link(format!("{run}&ask={question}")));
    }

    /// Saves the swarm as a scenario file.
    pub(super) fn save(&mut self) {
        let name = local_files::file_name(self.swarm.title(), ".faultline.json");
        if local_files::save(&name, &self.swarm.scenario_here().to_json()).is_none() {
            self.warn(words::plain("page-cannot-save"));
        }
    }

    /// Says why a swarm cannot be written down, and offers its file.
    pub(super) fn refuse_writing(&mut self) {
        if let Err(reason) = faultline_lab::writing::check_kind(&self.swarm.scenario_here()) {
            self.show_opening(OpeningStatus::NoScript(reason.to_string()));
        }
    }
}
