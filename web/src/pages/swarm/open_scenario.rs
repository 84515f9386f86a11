//! Opening another scenario: from the library, the address or a file. A swarm opens in this page; a
//! run of events puts its own page in the place of this one.

use super::{SwarmPage, open_swarm};
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::base::lab::{Command, Scenario, link};
use crate::base::words;
use crate::base::words::join_sentences;
use crate::browser::page_url::{self, ViewOptions};
use crate::opening::local_files;
use crate::opening::warnings::cannot_open;
use crate::pages::open_from_address::leave_page;
use faultline_lab::settings::SettingRow;

impl SwarmPage {
    /// Opens a scenario for which all is loaded.
    pub(super) fn open(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        view_options: &ViewOptions,
    ) {
        self.opening = OpeningStatus::Hidden;
        if request.adds_to_history {
            // The browser's back button returns to the swarm as it is now.
            self.update_address();
        } else if scenario.is_ok() {
            self.address_bar.follow_run();
        } else {
            self.address_bar.leave_alone();
        }
        let scenario = match scenario {
            Ok(scenario) if !scenario.is_swarm() => {
                if request.adds_to_history && !view_options.embed {
                    page_url::push_fragment(&request.fragment());
                }
                return leave_page(&self.send, scenario, view_options, request);
            }
            other => other,
        };
        let opened = self.replace(scenario, view_options);
        self.banner = join_sentences([self.banner.take(), request.unknown_part()]);
        self.open_tab = None;
        if opened && request.adds_to_history {
            self.address_bar.push(&self.fragment());
        }
    }

    /// Plays the swarm from its beginning with another setting, or says beside it why that is
    /// impossible. The browser's back button returns to the swarm as it was.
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
                let tab = self.open_tab;
                if self.replace(Ok(scenario), view_options) {
                    self.open_tab = tab;
                    self.address_bar.push(&self.fragment());
                    self.command(Command::Play);
                }
            }
            Err(reason) => self.refused = Some((row.setting, reason.to_string())),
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

    /// Replaces the swarm by that of another scenario. If the scenario is invalid, nothing changes
    /// and the banner says why.
    pub(super) fn replace(
        &mut self,
        scenario: Result<Scenario, String>,
        view_options: &ViewOptions,
    ) -> bool {
        let difference = scenario.as_ref().ok().and_then(|it| it.difference_to_saved_run().ok()?);
        match scenario.and_then(|scenario| open_swarm(scenario, view_options)) {
            Ok(swarm) => {
                self.swarm = swarm;
                self.refused = None;
                self.epoch += 1;
                self.painter.invalidate();
                self.dialog = Default::default();
                self.banner = difference;
                if let Some(command) = self.swarm.opening_command() {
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

    /// Saves the swarm as a scenario file.
    pub(super) fn save(&mut self) {
        let name = local_files::file_name(self.swarm.title(), ".faultline.json");
        if local_files::save(&name, &self.swarm.scenario_here().to_json()).is_none() {
            self.warn(words::plain("page-cannot-save"));
        }
    }

    /// Writes the swarm into the address. Returns whether there is a warning to show.
    pub(super) fn update_address(&mut self) -> bool {
        let warning = self.address_bar.update(&self.fragment());
        let warned = warning.is_some();
        if warned {
            self.banner = warning;
        }
        warned
    }

    /// The fragment of a link to the current slice. An unchanged scenario of the library keeps its
    /// readable name.
    fn fragment(&self) -> String {
        let scenario = self.swarm.scenario();
        if scenario.library_id.is_empty() {
            link::encode(&self.swarm.scenario_here())
        } else {
            link::library_link_at(&scenario.protocol, &scenario.library_id, self.swarm.time(), None)
        }
    }
}
