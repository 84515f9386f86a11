//! Finds messages by the events that sent them, which still name them after they have arrived.

use crate::run::inspector;
use crate::session::timeline::Timeline;
use faultline_kernel::NodeId;
use faultline_scenario::MessagePanel;
use faultline_sim::{EventKind, MessageId};

/// How many events are searched for a message.
const SEARCHED_MAX: usize = 200_000;

/// The inspector of a message in flight.
#[must_use]
pub fn message_panel(timeline: &Timeline, name: &MessageId) -> Option<MessagePanel> {
    inspector::message(timeline.about(), &timeline.branch_run().play, name)
}

/// The event that sent a message, while the message is in flight.
#[must_use]
pub fn sending_of(timeline: &Timeline, name: &MessageId) -> Option<u32> {
    let mut flights = timeline.branch_run().play.run.view().flights();
    flights.find(|flight| flight.name == *name).map(|flight| flight.sent_by)
}

/// The message that an event has sent, while it is in flight.
#[must_use]
pub fn in_flight_from(timeline: &Timeline, event: u32) -> Option<MessageId> {
    let mut flights = timeline.branch_run().play.run.view().flights();
    flights.find(|flight| flight.sent_by == event).map(|flight| flight.name)
}

/// The sender and the receiver of the message that an event has sent or copied.
#[must_use]
pub fn ends_of_sending(timeline: &Timeline, event: u32) -> Option<[NodeId; 2]> {
    let record = timeline.branch_run().play.run.log().get(event)?;
    let sends = matches!(record.kind(), EventKind::Send | EventKind::Duplicate);
    sends.then_some([NodeId(record.node), NodeId(record.other)])
}

/// The first of these events that sends a message to a node.
pub fn sending_to(
    timeline: &Timeline,
    node: NodeId,
    events: impl Iterator<Item = u32>,
) -> Option<u32> {
    let is_to_it =
        |event: &u32| ends_of_sending(timeline, *event).is_some_and(|[_, to]| to == node);
    events.take(SEARCHED_MAX).find(is_to_it)
}

/// The event that sent a message which is no longer in flight, or that made this copy of it.
#[must_use]
pub fn past_sending(timeline: &Timeline, name: &MessageId) -> Option<u32> {
    timeline.branch_run().play.sending_named(name)
}
