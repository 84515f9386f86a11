//! The knobs, and which node is which.

use super::message::Step;
use super::protocol_info::property;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The gateway, which all customers ask.
pub(super) const GATEWAY: NodeId = NodeId(0);
/// The service that knows the customers.
pub(super) const LOGIN: NodeId = NodeId(1);
/// The service that shows the goods.
pub(super) const CATALOGUE: NodeId = NodeId(2);
/// The service that carries out orders.
pub(super) const ORDERS: NodeId = NodeId(3);
/// The service that charges cards.
pub(super) const PAYMENT: NodeId = NodeId(4);
/// The database of the shop, with the stock and the orders.
pub(super) const DATABASE: NodeId = NodeId(5);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many requests the gateway works on at the same time.
    #[knob(count, 1..=1_000, default = 4, random = [4, 1, 20], extreme = [1, 2])]
    pub workers: usize,
    /// How many items there are.
    #[knob(count, 1..=10_000, default = 100, random = [100, 5], extreme = [1, 2])]
    pub items: usize,
    /// How long a service waits for a reply.
    #[knob(millis, 1..=60_000, default = 300, random = [300, 60, 20], extreme = [10, 1000])]
    pub timeout: Span,
    /// After how many calls in a row without a reply the circuit breaker opens; `None` if there is
    /// no breaker.
    #[knob(count, 0..=100, default = 0, random = [0, 2], extreme = [1, 5])]
    pub breaker: Option<u32>,
    /// How long the breaker remains open before a call may try again.
    #[knob(
        millis, id = "breaker_ms", 1..=60_000, default = 1_000, random = [100, 500],
        extreme = [10, 2000],
    )]
    pub breaker_pause: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// If the payment service does not reply, the order counts as paid.
    #[knob(breaks = property::id::ORDERS_ARE_PAID)]
    pub assume_paid: bool,
    /// If the payment service does not reply, the money is not returned.
    #[knob(breaks = property::id::CANCELLED_IS_FREE)]
    pub skip_refund: bool,
    /// After a crash, the order service does not know which orders were open.
    #[knob(breaks = property::id::SETTLED_IN_TIME)]
    pub forget_orders: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            PAYMENT => &[property::id::ORDERS_ARE_PAID],
            ORDERS | DATABASE => &[property::id::CANCELLED_IS_FREE, property::id::SETTLED_IN_TIME],
            _ => &[],
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        let one = |node: NodeId| node.0..node.0 + 1;
        let [gateway, login, catalogue] = [GATEWAY, LOGIN, CATALOGUE].map(one);
        let [orders, payment, database] = [ORDERS, PAYMENT, DATABASE].map(one);
        let mut members = Vec::new();
        add_group(&mut members, "gateway", &gateway, &[&login, &catalogue, &orders]);
        add_group(&mut members, "login", &login, &[&gateway]);
        add_group(&mut members, "catalogue", &catalogue, &[&gateway, &database]);
        add_group(&mut members, "orders", &orders, &[&gateway, &payment, &database]);
        add_group(&mut members, "payment", &payment, &[&orders]);
        add_group(&mut members, "database", &database, &[&catalogue, &orders]);
        // Drawn in three columns: each service stands beside those that it calls.
        for member in &mut members {
            (member.group, member.rank) = match member.id {
                GATEWAY => (0, 0),
                LOGIN => (1, 0),
                CATALOGUE => (1, 1),
                ORDERS => (1, 2),
                DATABASE => (2, 0),
                _ => (2, 1),
            };
        }
        members
    }
}

impl Config {
    /// How long the gateway waits for a reply. An order takes several calls.
    pub(super) fn gateway_timeout(&self, step: Step) -> Span {
        const CALLS: u64 = 4;
        if step == Step::Order { Span(CALLS * self.timeout.0) } else { self.timeout }
    }
}
