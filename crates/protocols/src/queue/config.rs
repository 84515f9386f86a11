//! The knobs, and which node is which: the producer, the broker, the consumers, the ledger.

use super::Account;
use super::protocol_info::property;
use crate::shared::declare::role_groups::add_group;
use crate::shared::delivery::DeliveryLevel;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How often a payment may take effect.
    #[knob(
        choice, default = AtLeastOnce,
        random = [AtMostOnce, AtLeastOnce, AtLeastOnce, EffectivelyOnce, EffectivelyOnce],
    )]
    pub level: DeliveryLevel,
    /// How many consumers there are.
    #[knob(count, 1..=20, default = 2, random = [1, 2, 4], extreme = [1, 6])]
    pub consumers: u32,
    /// Into how many partitions the queue is divided.
    #[knob(count, 1..=4, default = 4, random = [1, 2, 4])]
    pub partitions: u32,
    /// How long a consumer works on a payment.
    #[knob(millis, 1..=60_000, default = 20, random = [2, 10], extreme = [1, 150, 500])]
    pub work: Span,
    /// How many times as long the last consumer works on it.
    #[knob(count, 1..=100, default = 1, random = [1, 1, 20])]
    pub slow: u32,
    /// How long a delivered payment is hidden from the other consumers.
    #[knob(millis, 1..=600_000, default = 200, random = [60, 200], extreme = [10, 1000])]
    pub visibility: Span,
    /// After how many deliveries without an acknowledgement a payment goes to the dead letters;
    /// `None` if it never does.
    #[knob(count, 0..=100, default = 0, random = [0, 3, 5], extreme = [1, 2])]
    pub deliveries_max: Option<u32>,
    /// How many payments the queue can hold; `None` if there is no limit.
    #[knob(count, 0..=10_000, default = 0, random = [0, 0, 20], extreme = [1, 2])]
    pub capacity: Option<u32>,
    /// How long producer and consumers wait for a reply.
    #[knob(millis, 1..=60_000, default = 100, extreme = [20, 300])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The broker confirms a payment before it is on disk.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub confirm_early: bool,
    /// Consumers acknowledge a payment before they work on it.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub acknowledge_early: bool,
    /// The ledger keeps the numbers of its payments only in memory.
    #[knob(breaks = property::id::RECORDED_ONCE)]
    pub forget_numbers: bool,
    /// The broker delivers a payment while an earlier one of its partition is not done.
    #[knob(breaks = property::id::ORDER_KEPT)]
    pub ignore_partitions: bool,
    /// The broker never delivers a payment again.
    #[knob(breaks = property::id::DONE_IN_TIME)]
    pub deliver_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == BROKER || node == self.ledger() { &[property::id::NOTHING_LOST] } else { &[] }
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
