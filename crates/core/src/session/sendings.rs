//! Finds messages by the events that sent them, which still name them after they have arrived.

use super::Session;
use faultline_kernel::NodeId;
use faultline_sim::{EventKind, MessageId};

/// How many events are searched for a message.
const SEARCHED_MAX: usize = 200_000;

impl Session {
    /// The message that an event has sent, while it is in flight.
    #[must_use]
    pub fn in_flight_from(&self, event: u32) -> Option<MessageId> {
        let mut flights = self.branch_run().play.run.view().flights();
        flights.find(|flight| flight.sent_by == event).map(|flight| flight.name)
    }

    /// The sender and the receiver of the message that an event has sent or copied.
    #[must_use]
    pub fn ends_of_sending(&self, event: u32) -> Option<[NodeId; 2]> {
        let record = self.branch_run().play.run.log().get(event)?;
        let sends = matches!(record.kind(), EventKind::Send | EventKind::Duplicate);
        sends.then_some([NodeId(record.node), NodeId(record.other)])
    }

    /// The first of these events that sends a message to a node.
    pub fn sending_to(&self, node: NodeId, events: impl Iterator<Item = u32>) -> Option<u32> {
        let is_to_it = |event: &u32| self.ends_of_sending(*event).is_some_and(|[_, to]| to == node);
        events.take(SEARCHED_MAX).find(is_to_it)
    }

    /// The event that sent a message which is no longer in flight, or that made this copy of it.
    #[must_use]
    pub fn past_sending(&self, name: &MessageId) -> Option<u32> {
        self.branch_run().play.sending_named(name)
    }
}
