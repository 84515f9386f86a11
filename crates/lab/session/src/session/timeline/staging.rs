//! The parts of the scenario that can change while its run stays as it is.

use super::Timeline;
use faultline_kernel::NodeId;
use faultline_scenario::Scenario;

impl Timeline {
    /// Where a node was put, if it does not stand where the layout has it.
    #[must_use]
    pub fn node_place(&self, node: NodeId) -> Option<[u16; 2]> {
        self.scenario.staging.place(node)
    }

    /// Where a node is put back to: its place in a story that has one for every node, or else with
    /// `None` where the layout has it.
    #[must_use]
    pub fn home_place(&self, node: NodeId) -> Option<[u16; 2]> {
        let pattern = self.opened_staging.pattern(self.nodes())?;
        pattern.get(node.index()).copied().filter(|_| !self.scenario.steps.is_empty())
    }

    /// Puts a node at a place, or with `None` where the layout has it.
    pub(in crate::session) fn set_place(&mut self, node: NodeId, place: Option<[u16; 2]>) {
        let members = self.nodes();
        self.scenario.staging.set_place(node, place, members);
    }

    /// Whether the title, the staging or the view of a step differs from the one that was opened.
    pub(in crate::session) fn is_restaged(&self) -> bool {
        self.scenario.title != self.opened_title
            || self.scenario.staging != self.opened_staging
            || self.scenario.steps != self.opened_steps
    }

    /// Replaces the title that was opened, so that an earlier call leaves no trace.
    pub(in crate::session) fn set_title(&mut self, title: &str) {
        self.scenario.title.clone_from(&self.opened_title);
        self.scenario.staging.known_as.clone_from(&self.opened_staging.known_as);
        self.scenario.set_title(title);
    }

    /// Chooses the view of the scenario.
    pub(in crate::session) fn set_view(&mut self, id: &str) {
        self.scenario.staging.focus = self.scenario.focus_for(id);
    }

    /// Chooses the view of a step that has one of its own.
    pub(in crate::session) fn set_view_of_step(&mut self, step: usize, id: &str) {
        self.scenario.replace_view_of_step(step, id);
    }

    /// Whether the run is unchanged, and a scenario differs from it in nothing but its story.
    pub(in crate::session) fn has_run_of(&self, scenario: &Scenario) -> bool {
        let own = &self.scenario;
        let with_own_story = Scenario {
            title: own.title.clone(),
            steps: own.steps.clone(),
            staging: own.staging.clone(),
            open_us: own.open_us,
            golden_us: own.golden_us,
            ..scenario.clone()
        };
        let is_changed = self.branch_runs.len() > 1 || self.can_undo();
        !is_changed && with_own_story == *own && scenario.staging.names == own.staging.names
    }

    /// Takes a scenario that [`Self::has_run_of`] has accepted.
    pub(in crate::session) fn replace_scenario(&mut self, scenario: Scenario) {
        self.opened_title.clone_from(&scenario.title);
        self.opened_staging = scenario.staging.clone();
        self.opened_steps.clone_from(&scenario.steps);
        self.scenario = scenario;
    }
}
