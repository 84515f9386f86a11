//! The knobs, and which node is which.

use super::message::Step;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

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
#[derive(Clone, Debug)]
pub struct Config {
    /// How many requests the gateway works on at the same time.
    pub workers: usize,
    /// How many items there are.
    pub items: usize,
    /// How long a service waits for a reply.
    pub timeout: Span,
    /// After how many calls in a row without a reply the circuit breaker opens; `None` if there is
    /// no breaker.
    pub breaker: Option<u32>,
    /// How long the breaker remains open before a call may try again.
    pub breaker_pause: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// If the payment service does not reply, the order counts as paid.
    pub assume_paid: bool,
    /// If the payment service does not reply, the money is not returned.
    pub skip_refund: bool,
    /// After a crash, the order service does not know which orders were open.
    pub forget_orders: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("workers", 1, 4, 1_000),
        Knob::count("items", 1, 100, 10_000),
        Knob::millis("timeout_ms", 1, 300, 60_000),
        Knob::count("breaker", 0, 0, 100),
        Knob::millis("breaker_ms", 1, 1_000, 60_000),
        Knob::sabotage("assume_paid", "orders-are-paid"),
        Knob::sabotage("skip_refund", "cancelled-is-free"),
        Knob::sabotage("forget_orders", "settled-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[4, 1, 20]),
        ("items", &[100, 5]),
        ("timeout_ms", &[300, 60, 20]),
        ("breaker", &[0, 2]),
        ("breaker_ms", &[100, 500]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[1, 2]),
        ("items", &[1, 2]),
        ("timeout_ms", &[10, 1000]),
        ("breaker", &[1, 5]),
        ("breaker_ms", &[10, 2000]),
    ];

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            PAYMENT => &["orders-are-paid"],
            ORDERS | DATABASE => &["cancelled-is-free", "settled-in-time"],
            _ => &[],
        }
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            workers: knobs.count("workers") as usize,
            items: knobs.count("items") as usize,
            timeout: knobs.millis("timeout_ms"),
            breaker: knobs.is_on("breaker").then(|| knobs.count("breaker")),
            breaker_pause: knobs.millis("breaker_ms"),
            sabotage: Sabotage {
                assume_paid: knobs.is_on("assume_paid"),
                skip_refund: knobs.is_on("skip_refund"),
                forget_orders: knobs.is_on("forget_orders"),
            },
        })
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
