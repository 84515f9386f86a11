//! The knobs, and which node is which: the publisher, the broker, the subscribers.

use super::Filter;
use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::delivery::DeliveryLevel;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How often a subscriber may process an event.
    #[knob(
        choice, default = AtLeastOnce, names = ["at-most-once", "at-least-once", "exactly-once"],
        random = [AtMostOnce, AtLeastOnce, AtLeastOnce, EffectivelyOnce, EffectivelyOnce],
    )]
    pub level: DeliveryLevel,
    /// How many subscribers there are.
    #[knob(count, 1..=20, default = 3, random = [1, 3, 4], extreme = [1, 6])]
    pub subscribers: u32,
    /// How long a subscriber works on an event.
    #[knob(millis, 1..=60_000, default = 10, random = [2, 10], extreme = [1, 150, 500])]
    pub work: Span,
    /// How many times as long the last subscriber works on it.
    #[knob(count, 1..=100, default = 1, random = [1, 1, 20])]
    pub slow: u32,
    /// After how long the last subscriber subscribes.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 0, 500], extreme = [2000])]
    pub late: Span,
    /// How long a node waits for an acknowledgement before it sends a message again.
    #[knob(millis, 1..=60_000, default = 100, random = [40, 100], extreme = [15, 300])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// Whether the acknowledgement of an event is followed by a release and its confirmation. Only
    /// on the highest level.
    #[knob(switch, extreme = [true])]
    #[computed(second_handshake && level.recognises())]
    pub second_handshake: bool,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The broker acknowledges an event before it is on disk.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub confirm_early: bool,
    /// Subscribers acknowledge an event before they have processed it.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub acknowledge_early: bool,
    /// Subscribers keep the numbers of their events only in memory.
    #[knob(breaks = property::id::PROCESSED_ONCE)]
    pub forget_numbers: bool,
    /// The broker delivers every event to every subscriber.
    #[knob(breaks = property::id::ONLY_SUBSCRIBED)]
    pub ignore_filters: bool,
    /// The broker sends each event to a subscriber only once.
    #[knob(breaks = property::id::ARRIVES_IN_TIME)]
    pub send_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            PUBLISHER => &[],
            BROKER => &[property::id::NOTHING_LOST, property::id::ORDER_KEPT],
            _ => &[property::id::ORDER_KEPT],
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        let subscribers = FIRST_SUBSCRIBER..FIRST_SUBSCRIBER + self.subscribers;
        let (publisher, broker) = (0..1, 1..2);
        let mut members = Vec::new();
        add_group(&mut members, "publisher", &publisher, &[&broker]);
        add_group(&mut members, "broker", &broker, &[&publisher, &subscribers]);
        add_group(&mut members, "subscriber", &subscribers, &[&broker]);
        members
    }
}

/// The publisher.
pub(super) const PUBLISHER: NodeId = NodeId(0);
/// The broker.
pub(super) const BROKER: NodeId = NodeId(1);
/// After them come the subscribers.
const FIRST_SUBSCRIBER: u32 = 2;

impl Config {
    fn is_last(&self, subscriber: NodeId) -> bool {
        subscriber.0 + 1 == FIRST_SUBSCRIBER + self.subscribers
    }

    /// All subscribers.
    pub(super) fn subscriber_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(FIRST_SUBSCRIBER..FIRST_SUBSCRIBER + self.subscribers)
    }

    /// Which events this subscriber wants.
    pub(super) fn filter_of(&self, subscriber: NodeId) -> Filter {
        let place = subscriber.0.saturating_sub(FIRST_SUBSCRIBER) as usize;
        Filter::ALL[place % Filter::ALL.len()]
    }

    /// How long this subscriber works on an event.
    pub(super) fn work_of(&self, subscriber: NodeId) -> Span {
        let times = if self.is_last(subscriber) { self.slow } else { 1 };
        Span(self.work.0 * u64::from(times))
    }

    /// After how long this subscriber subscribes.
    pub(super) fn subscribes_after(&self, subscriber: NodeId) -> Span {
        if self.is_last(subscriber) { self.late } else { Span::ZERO }
    }
}
