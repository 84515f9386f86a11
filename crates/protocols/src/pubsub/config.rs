//! The knobs, and which node is which: the publisher, the broker, the subscribers.

use super::Filter;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::delivery::DeliveryLevel;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How often a subscriber may process an event.
    pub level: DeliveryLevel,
    /// How many subscribers there are.
    pub subscribers: u32,
    /// How long a subscriber works on an event.
    pub work: Span,
    /// How many times as long the last subscriber works on it.
    pub slow: u32,
    /// After how long the last subscriber subscribes.
    pub late: Span,
    /// How long a node waits for an acknowledgement before it sends a message again.
    pub retry: Span,
    /// Whether the acknowledgement of an event is followed by a release and its confirmation. Only
    /// on the highest level.
    pub second_handshake: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The broker acknowledges an event before it is on disk.
    pub confirm_early: bool,
    /// Subscribers acknowledge an event before they have processed it.
    pub acknowledge_early: bool,
    /// Subscribers keep the numbers of their events only in memory.
    pub forget_numbers: bool,
    /// The broker delivers every event to every subscriber.
    pub ignore_filters: bool,
    /// The broker sends each event to a subscriber only once.
    pub send_once: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("level", &["at-most-once", "at-least-once", "exactly-once"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("level", 0, 1, 2),
        Knob::count("subscribers", 1, 3, 20),
        Knob::millis("work_ms", 1, 10, 60_000),
        Knob::count("slow", 1, 1, 100),
        Knob::millis("late_ms", 0, 0, 60_000),
        Knob::millis("retry_ms", 1, 100, 60_000),
        Knob::sabotage("confirm_early", "nothing-lost"),
        Knob::sabotage("acknowledge_early", "nothing-lost"),
        Knob::sabotage("forget_numbers", "processed-once"),
        Knob::sabotage("ignore_filters", "only-subscribed"),
        Knob::sabotage("send_once", "arrives-in-time"),
        Knob::switch("second_handshake"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("level", &[0, 1, 1, 2, 2]),
        ("subscribers", &[1, 3, 4]),
        ("work_ms", &[2, 10]),
        ("slow", &[1, 1, 20]),
        ("late_ms", &[0, 0, 500]),
        ("retry_ms", &[40, 100]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("subscribers", &[1, 6]),
        ("work_ms", &[1, 150, 500]),
        ("late_ms", &[2000]),
        ("retry_ms", &[15, 300]),
        ("second_handshake", &[1]),
    ];

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            PUBLISHER => &[],
            BROKER => &["nothing-lost", "order-kept"],
            _ => &["order-kept"],
        }
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let level = DeliveryLevel::from_number(knobs.number("level"));
        Ok(Self {
            level,
            subscribers: knobs.count("subscribers"),
            work: knobs.millis("work_ms"),
            slow: knobs.count("slow"),
            late: knobs.millis("late_ms"),
            retry: knobs.millis("retry_ms"),
            second_handshake: knobs.is_on("second_handshake") && level.recognises(),
            sabotage: Sabotage {
                confirm_early: knobs.is_on("confirm_early"),
                acknowledge_early: knobs.is_on("acknowledge_early"),
                forget_numbers: knobs.is_on("forget_numbers"),
                ignore_filters: knobs.is_on("ignore_filters"),
                send_once: knobs.is_on("send_once"),
            },
        })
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
