//! From asking for a scenario to its arrival. What is open closes at the first of the two: what
//! the user opens while the scenario loads stays open.

use super::RunPage;
use crate::actions::handover;
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::base::lab::Scenario;
use crate::browser::page_url::ViewOptions;
use crate::pages::swarm;

impl RunPage {
    /// Begins to load a scenario.
    pub(super) fn request(&mut self, request: ScenarioRequest) {
        self.opening = OpeningStatus::Hidden;
        self.open_tab = None;
        self.show_dialog(None);
        request.open(swarm::load, self.send.clone());
    }

    /// Opens a scenario that has been loaded.
    pub(super) fn arrive(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        view_options: &ViewOptions,
    ) {
        let stays = scenario.as_ref().is_ok_and(|scenario| !scenario.is_swarm());
        if scenario.is_ok() {
            handover::keep(self.dialog.get(), self.open_tab, request);
        }
        self.open(request, scenario, view_options);
        if stays {
            handover::carry_out(&self.send);
        }
    }
}
