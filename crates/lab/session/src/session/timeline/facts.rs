//! What kind of run a timeline has, and how its nodes and its network stand at the shown moment.

use super::Timeline;
use crate::run::event_text::EventFormatter;
use faultline_kernel::{NodeId, ProtocolInfo};
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::{Input, Scenario, TimelineMark, Violation};
use faultline_sim::{Counting, ScheduledInput};
use serde_json::Value;

impl Timeline {
    /// The scenario as it was opened; [`crate::saved::scenario`] has what was done since.
    pub fn opened_scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The title of the scenario.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.scenario.title
    }

    /// The id of the protocol.
    #[must_use]
    pub fn protocol(&self) -> &'static str {
        self.protocol.about.id
    }

    /// The tables of the protocol.
    pub fn about(&self) -> &'static ProtocolInfo {
        self.protocol.about
    }

    /// Its protocol.
    pub fn protocol_entry(&self) -> &'static ProtocolEntry {
        self.protocol
    }

    /// Whether the user can make requests.
    #[must_use]
    pub fn takes_requests(&self) -> bool {
        !self.protocol.about.requests.is_empty()
    }

    /// Whether its nodes run a user's program.
    #[must_use]
    pub fn has_program(&self) -> bool {
        self.protocol() == "code"
    }

    /// Whether it plays a recording, which cannot be changed, and which no link carries.
    #[must_use]
    pub fn is_recording(&self) -> bool {
        self.branch_run().play.is_recording()
    }

    /// Whether it shows a space-time diagram that a user has drawn.
    #[must_use]
    pub fn is_diagram(&self) -> bool {
        self.protocol() == "diagram"
    }

    /// Whether all of its run is given, so that nothing can intervene.
    #[must_use]
    pub fn is_prerecorded(&self) -> bool {
        self.is_recording() || self.is_diagram()
    }

    /// Whether its times are seconds, or only give an order.
    pub fn time_scale(&self) -> faultline_foreign::TimeScale {
        self.branch_run().play.time_scale
    }

    /// How many nodes there are.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.branch_run().play.run.head().members().len()
    }

    /// The world at the moment that is shown.
    #[must_use]
    pub fn shown_world(&self) -> &faultline_sim::World {
        self.branch_run().play.run.view()
    }

    /// What its nodes are called.
    pub fn names(&self) -> &NodeNames {
        self.branch_run().play.names()
    }

    /// The id of a node, or its name in a run that has no use for the ids of the lab: a user's
    /// program counts its nodes from `n0`.
    #[must_use]
    pub fn short_name(&self, node: NodeId) -> String {
        self.branch_run().play.short_name(node)
    }

    /// The nodes that are not part of the system at this moment, in order: spares that have yet to
    /// join, and nodes that have left. The scene has them, but they are not shown.
    #[must_use]
    pub fn absent_nodes(&self) -> Vec<NodeId> {
        self.branch_run().play.absent_nodes()
    }

    /// The node's condition in the simulator. Unlike in the scene, it is down until it has started.
    #[must_use]
    pub fn simulated_condition(&self, node: NodeId) -> faultline_sim::Condition {
        self.branch_run().play.run.view().condition(node)
    }

    /// Whether no fault touches this node, as none touches the clients of a user's program.
    #[must_use]
    pub fn is_bystander(&self, node: NodeId) -> bool {
        self.branch_run().play.network().is_bystander(node)
    }

    /// The network at this moment. Unlike the scene, it need not be built.
    #[must_use]
    pub fn simulated_network(&self) -> &faultline_sim::Network {
        self.branch_run().play.network()
    }

    /// Whether messages and timers wait for the reader at this moment.
    #[must_use]
    pub fn is_step_by_step(&self) -> bool {
        self.branch_run().play.run.view().is_step_by_step()
    }

    /// The input that begins going step by step, or lets the run go on if messages are held.
    #[must_use]
    pub fn step_by_step_switch(&self) -> Input {
        match self.branch_run().play.network().holding() {
            true => Input::Hold { on: false },
            false => Input::StepByStep,
        }
    }

    /// The inputs that have happened at this moment, with positions that count steps.
    pub(in crate::session) fn inputs_until_now(&self) -> Vec<ScheduledInput<Value>> {
        let play = &self.branch_run().play;
        let (log, counting) = (play.run.log(), play.run.head().counting());
        let mut inputs = play.inputs();
        inputs.truncate(play.run.view().inputs_done());
        for input in &mut inputs {
            let events = input.after.and_then(|after| log.events_at(counting, after));
            input.after = events.map(|events| log.position(Counting::Steps, events));
        }
        inputs
    }

    pub(in crate::session) fn event_formatter(&self) -> EventFormatter<'_> {
        EventFormatter { about: self.protocol.about, play: &self.branch_run().play }
    }

    /// The kinds of the properties that do not hold at this moment.
    pub(crate) fn properties_broken(&self) -> impl Iterator<Item = u8> {
        self.broken().into_iter().map(|(kind, _)| kind)
    }

    /// The properties that do not hold at this moment.
    pub(in crate::session) fn broken(&self) -> Vec<(u8, Violation)> {
        let branch_run = self.branch_run();
        let log = branch_run.play.run.log();
        let happened = branch_run.broken().iter().filter(|(event, _)| *event < self.cursor.events);
        let broken = |(event, mark): &(u32, TimelineMark)| {
            let record = log.get(*event)?;
            let broken = Violation {
                event: *event,
                moment: mark.moment,
                witnesses: self.event_formatter().witnesses(record),
                text: self.event_formatter().row(*event)?.text,
            };
            Some((record.subkind(), broken))
        };
        happened.filter_map(broken).collect()
    }
}
