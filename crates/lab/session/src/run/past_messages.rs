//! What a message carried that is no longer in flight, and what a node held earlier. The log does
//! not keep that, so the run is replayed.

use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{MessageView, NodeId, NodeView};
use faultline_sim::World;
use std::cell::RefCell;
use std::rc::Rc;

/// How many events are replayed for one message: twice the usual distance of snapshots.
const REPLAYED_MAX: u32 = 4_000;
/// How many messages are remembered.
const KNOWN_MAX: usize = 1_024;

/// The messages that were asked for, by the event of their sending, in the order of these.
#[derive(Default)]
pub(crate) struct PastMessages(RefCell<Vec<(u32, Option<MessageView>)>>);

/// The same for the views of nodes, by the number of events and the node.
#[derive(Default)]
pub(crate) struct PastViews(RefCell<Vec<PastView>>);

type PastView = ((u32, NodeId), Option<Rc<NodeView>>);

impl ScenarioRun {
    /// The fields of the message that was sent in this event; `None` if that is too far from a
    /// snapshot. Asking in the order of events replays each event once.
    pub(crate) fn sent_message(&self, event: u32) -> Option<MessageView> {
        let index = self.log_index();
        let mut known = index.messages.0.borrow_mut();
        if known.len() >= KNOWN_MAX {
            known.clear();
        }
        let place = known.partition_point(|it| it.0 < event);
        if known.get(place).is_none_or(|it| it.0 != event) {
            let read = |world: &World| {
                Some(world.message(&world.flights().find(|flight| flight.sent_by == event)?))
            };
            // Where the last replay has ended must not decide what a picture says.
            let end = self.run.log().step_end(event);
            let is_near = self.run.events_since_snapshot(end) <= REPLAYED_MAX;
            let fields = is_near.then(|| self.run.with_world_at(end, REPLAYED_MAX, read)?);
            known.insert(place, (event, fields.flatten()));
        }
        known[place].1.clone()
    }

    /// The view of a node after so many events; `None` if that is too far from a snapshot.
    pub(crate) fn past_view(&self, events: u32, node: NodeId) -> Option<Rc<NodeView>> {
        let index = self.log_index();
        let mut known = index.views.0.borrow_mut();
        if known.len() >= KNOWN_MAX {
            known.clear();
        }
        let place = known.partition_point(|it| it.0 < (events, node));
        if known.get(place).is_none_or(|it| it.0 != (events, node)) {
            let is_near = self.run.events_since_snapshot(events) <= REPLAYED_MAX;
            let view = is_near.then(|| self.node_view_at(events, node, REPLAYED_MAX));
            known.insert(place, ((events, node), view.flatten().map(Rc::new)));
        }
        known[place].1.clone()
    }
}
