//! The timers that are about to run out, so that the reader can see them do so.

use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{NodeId, Span, Time};
use faultline_picture::Scene;
use faultline_sim::{FlightStatus, Input};

/// The end of a timer is the last of so many parts of its time.
const PARTS: u64 = 4;

/// The last stretch before some timers run out.
pub(crate) struct Timeout {
    nodes: Vec<NodeId>,
    pub(crate) from: Time,
    pub(crate) until: Time,
}

impl Timeout {
    /// Lets the rings of its nodes reach zero at its end, however much their timers have left.
    pub(crate) fn drain_rings(&self, scene: &mut Scene) {
        let left = self.until.since(scene.moment.time).0 as f64;
        let share = (left / self.until.since(self.from).0.max(1) as f64).min(1.0) as f32;
        for node in scene.nodes.iter_mut().filter(|node| self.nodes.contains(&node.id)) {
            node.countdowns.iter_mut().take(1).for_each(|timer| timer.left *= share);
        }
    }
}

impl ScenarioRun {
    /// The shown timers that the next inputs fire, if nothing happens before. Their stretch begins
    /// with the last event, or at `earliest`.
    pub(crate) fn planned_timeout(&self, earliest: Time) -> Option<Timeout> {
        let world = self.run.view();
        let planned = &self.run.inputs()[world.inputs_done()..];
        let until = planned.first()?.at;
        let next = self.run.log().get(world.events()).map(|record| record.time);
        if next.or_else(|| self.run.next_due()) != Some(until) {
            return None;
        }
        let is_shown =
            |id: &str| self.protocol.about.timers.iter().any(|it| it.shown && it.id == id);
        let inputs = planned.iter().take_while(|it| it.at == until).map(|it| &it.input);
        let fired = inputs.filter_map(|input| match *input {
            Input::Fire { node, ref timer, .. } if is_shown(timer) => Some(node),
            _ => None,
        });
        let nodes = Vec::from_iter(fired);
        (!nodes.is_empty()).then_some(Timeout { nodes, from: world.now().max(earliest), until })
    }

    /// The end of the shown timer that runs out first, unless a message may still reset it.
    pub(crate) fn next_timeout(&self) -> Option<Timeout> {
        let world = self.run.view();
        let nodes = world.members().iter().map(|it| it.id).filter(|_| !world.has_stopped_timers());
        let timers = nodes.flat_map(|node| world.armed_timers(node).map(move |it| (node, it)));
        let shown = timers.filter(|(_, it)| self.protocol.about.timers[usize::from(it.kind)].shown);
        let (node, timer) = shown.min_by_key(|(_, timer)| timer.deadline)?;
        let may_be_reset = world.flights().any(|flight| {
            (flight.name.to, flight.transit) == (node, FlightStatus::OnTime)
                && flight.arrives < timer.deadline
        });
        let from = timer.deadline - Span(timer.deadline.since(timer.set_at).0 / PARTS);
        (!may_be_reset).then(|| Timeout { nodes: vec![node], from, until: timer.deadline })
    }
}
