//! Changes to the scenario that leave its run as it is: its title, view, places and story.

use crate::session::{Session, describe};
use faultline_kernel::NodeId;
use faultline_scenario::Scenario;
use faultline_scenario::scenario::migrations::former_focuses;

impl Session {
    /// Gives the run a title, or with an empty one takes that away. Links, files and pictures have
    /// it, and results still count for the same story.
    pub fn set_title(&mut self, title: &str) {
        self.timeline.set_title(title);
        self.revision += 1;
    }

    /// Shows another of [`describe::views`], or with `sequence` the sequence diagram. The run
    /// stays as it is; links and files keep the choice. At a step with a view of its own, it
    /// applies to that step. An unknown id is ignored.
    pub fn set_view(&mut self, id: &str) {
        let former = former_focuses::view_of(self.timeline.protocol(), id).map(|(view, _)| view);
        if former.is_none() && !describe::has_view(&self.timeline, id) {
            return;
        }
        match self.story().view_of_step() {
            Some((step, _)) => self.timeline.set_view_of_step(step, former.unwrap_or(id)),
            None => self.timeline.set_view(id),
        }
        self.revision += 1;
    }

    /// Puts the centre of a node at this place, in thousandths of the stage's width and height, or
    /// with `None` back where the layout has it. The run stays as it is; links and files keep the
    /// place. A node that does not exist is ignored.
    pub fn place_node(&mut self, node: NodeId, place: Option<[u16; 2]>) {
        if node.index() < self.timeline.nodes() {
            self.timeline.set_place(node, place);
            self.revision += 1;
        }
    }

    /// Takes the story of a scenario that has the same run, and keeps the moment and all that was
    /// played. Returns `false`, and changes nothing, if it is another run.
    pub fn take_story(&mut self, scenario: &Scenario) -> bool {
        if !self.timeline.has_run_of(scenario) {
            return false;
        }
        self.reader.change_story(&self.timeline, scenario);
        self.timeline.replace_scenario(scenario.clone());
        self.revision += 1;
        self.tell_story();
        true
    }
}
