//! The knobs, and which node is which: the producer, the broker, the consumers, the ledger.

use super::Account;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::add_group;
use crate::shared::delivery::DeliveryLevel;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How often a payment may take effect.
    pub level: DeliveryLevel,
    /// How many consumers there are.
    pub consumers: u32,
    /// Into how many partitions the queue is divided.
    pub partitions: u32,
    /// How long a consumer works on a payment.
    pub work: Span,
    /// How many times as long the last consumer works on it.
    pub slow: u32,
    /// How long a delivered payment is hidden from the other consumers.
    pub visibility: Span,
    /// After how many deliveries without an acknowledgement a payment goes to the dead letters;
    /// `None` if it never does.
    pub deliveries_max: Option<u32>,
    /// How many payments the queue can hold; `None` if there is no limit.
    pub capacity: Option<u32>,
    /// How long producer and consumers wait for a reply.
    pub retry: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The broker confirms a payment before it is on disk.
    pub confirm_early: bool,
    /// Consumers acknowledge a payment before they work on it.
    pub acknowledge_early: bool,
    /// The ledger keeps the numbers of its payments only in memory.
    pub forget_numbers: bool,
    /// The broker delivers a payment while an earlier one of its partition is not done.
    pub ignore_partitions: bool,
    /// The broker never delivers a payment again.
    pub deliver_once: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("level", &["at-most-once", "at-least-once", "effectively-once"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("level", 0, 1, 2),
        Knob::count("consumers", 1, 2, 20),
        Knob::count("partitions", 1, 4, 4),
        Knob::millis("work_ms", 1, 20, 60_000),
        Knob::count("slow", 1, 1, 100),
        Knob::millis("visibility_ms", 1, 200, 600_000),
        Knob::count("deliveries_max", 0, 0, 100),
        Knob::count("capacity", 0, 0, 10_000),
        Knob::millis("retry_ms", 1, 100, 60_000),
        Knob::sabotage("confirm_early", "nothing-lost"),
        Knob::sabotage("acknowledge_early", "nothing-lost"),
        Knob::sabotage("forget_numbers", "recorded-once"),
        Knob::sabotage("ignore_partitions", "order-kept"),
        Knob::sabotage("deliver_once", "done-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("level", &[0, 1, 1, 2, 2]),
        ("consumers", &[1, 2, 4]),
        ("partitions", &[1, 2, 4]),
        ("work_ms", &[2, 10]),
        ("slow", &[1, 1, 20]),
        ("visibility_ms", &[60, 200]),
        ("deliveries_max", &[0, 3, 5]),
        ("capacity", &[0, 0, 20]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("consumers", &[1, 6]),
        ("work_ms", &[1, 150, 500]),
        ("visibility_ms", &[10, 1000]),
        ("deliveries_max", &[1, 2]),
        ("capacity", &[1, 2]),
        ("retry_ms", &[20, 300]),
    ];

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == BROKER || node == self.ledger() { &["nothing-lost"] } else { &[] }
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            level: DeliveryLevel::from_number(knobs.number("level")),
            consumers: knobs.count("consumers"),
            partitions: knobs.count("partitions"),
            work: knobs.millis("work_ms"),
            slow: knobs.count("slow"),
            visibility: knobs.millis("visibility_ms"),
            deliveries_max: knobs.is_on("deliveries_max").then(|| knobs.count("deliveries_max")),
            capacity: knobs.is_on("capacity").then(|| knobs.count("capacity")),
            retry: knobs.millis("retry_ms"),
            sabotage: Sabotage {
                confirm_early: knobs.is_on("confirm_early"),
                acknowledge_early: knobs.is_on("acknowledge_early"),
                forget_numbers: knobs.is_on("forget_numbers"),
                ignore_partitions: knobs.is_on("ignore_partitions"),
                deliver_once: knobs.is_on("deliver_once"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (producer, broker, consumers) = (0..1, 1..2, self.consumer_numbers());
        let ledger = consumers.end..consumers.end + 1;
        let mut members = Vec::new();
        add_group(&mut members, "producer", &producer, &[&broker]);
        add_group(&mut members, "broker", &broker, &[&producer, &consumers]);
        add_group(&mut members, "consumer", &consumers, &[&broker, &ledger]);
        add_group(&mut members, "ledger", &ledger, &[&consumers]);
        members
    }
}

/// The producer.
pub(super) const PRODUCER: NodeId = NodeId(0);
/// The broker.
pub(super) const BROKER: NodeId = NodeId(1);

impl Config {
    fn consumer_numbers(&self) -> Range<u32> {
        2..self.consumers + 2
    }

    /// The ledger.
    pub(super) fn ledger(&self) -> NodeId {
        NodeId(self.consumer_numbers().end)
    }

    /// How long this consumer works on a payment.
    pub(super) fn work_of(&self, consumer: NodeId) -> Span {
        let is_last = consumer.0 + 1 == self.consumer_numbers().end;
        if is_last { Span(self.work.0 * u64::from(self.slow)) } else { self.work }
    }

    /// How long a consumer waits for a payment before it asks again: there may be none for long.
    pub(super) fn fetch_again(&self) -> Span {
        Span(5 * self.retry.0)
    }

    /// The partition for the payments of this account.
    pub(super) fn partition(&self, account: Account) -> u32 {
        account as u32 % self.partitions
    }
}
