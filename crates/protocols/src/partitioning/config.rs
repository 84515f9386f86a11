//! The knobs, and which node is which: the router, then the servers.

use super::owner;
use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::ring_position::Position;
use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many servers there are, in the list or not.
    pub servers: u32,
    /// How many of them are in the list at first.
    pub first: u32,
    /// How many keys there are. They have the numbers from 1 on.
    pub keys: u32,
    /// Which server keeps which key.
    pub rule: Rule,
    /// How long a server works on a request; `None` if it answers at once.
    pub work: Option<Span>,
    /// How many of a hundred requests are for the key 1, if clients do not say which they want.
    pub hot: u32,
    /// How often a server joins or leaves without being asked to; `None` for never.
    pub churn: Option<Span>,
    /// How long the router waits before it repeats a message.
    pub retry: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
    /// The positions on the ring, in their order, each with the number of its server. Servers are
    /// numbered by the first position of each, so the ring in which they are drawn is the circle.
    pub(super) ring: Arc<[(Position, u32)]>,
    /// The position of each key, in their order.
    pub(super) positions: Arc<[Position]>,
}

/// How the owner of a key is found, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rule {
    /// By the remainder of a division.
    Modulo,
    /// By the next server on a ring: consistent hashing (Karger and others 1997).
    Ring,
    /// By the highest of the numbers made from the key and each server: rendezvous hashing (Thaler
    /// and Ravishankar 1998).
    Rendezvous,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// What is made from the name of a server is made from its place in the list instead.
    pub hash_places: bool,
    /// A server deletes keys before the new owner has them.
    pub delete_early: bool,
    /// A server never deletes the keys that it has given away.
    pub keep_copies: bool,
    /// The router passes requests by the new list while keys still move.
    pub switch_early: bool,
    /// The router repeats no message.
    pub send_once: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("rule", &["modulo", "ring", "rendezvous"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 2, 5, 32),
        Knob::count("first", 0, 0, 32),
        Knob::count("keys", 1, 20, 2_000),
        Knob::count("rule", 0, 0, 2),
        Knob::count("virtual_nodes", 1, 1, 200),
        Knob::millis("work_ms", 0, 0, 60_000),
        Knob::count("hot_percent", 0, 0, 100),
        Knob::millis("churn_ms", 0, 0, 60_000),
        Knob::millis("retry_ms", 1, 200, 60_000),
        Knob::sabotage("hash_places", "only-what-must"),
        Knob::sabotage("delete_early", "never-lost"),
        Knob::sabotage("keep_copies", "one-owner"),
        Knob::sabotage("switch_early", "found"),
        Knob::sabotage("send_once", "ends-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[3, 5, 8]),
        ("rule", &[0, 1, 1, 2, 2]),
        ("virtual_nodes", &[1, 4]),
        ("work_ms", &[0, 2]),
        ("churn_ms", &[80, 250]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[2, 3]),
        ("first", &[1, 2]),
        ("keys", &[1, 3, 60]),
        ("work_ms", &[30, 100]),
        ("hot_percent", &[100]),
        ("churn_ms", &[0, 20]),
        ("retry_ms", &[60, 500]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let servers = knobs.count("servers");
        let first = match knobs.count("first") {
            0 => servers,
            first => first,
        };
        if first > servers {
            return Err("first is above servers");
        }
        Ok(Self {
            servers,
            first,
            keys: knobs.count("keys"),
            rule: match knobs.number("rule") {
                0 => Rule::Modulo,
                1 => Rule::Ring,
                _ => Rule::Rendezvous,
            },
            work: knobs.optional_millis("work_ms"),
            hot: knobs.count("hot_percent"),
            churn: knobs.optional_millis("churn_ms"),
            retry: knobs.millis("retry_ms"),
            sabotage: Sabotage {
                hash_places: knobs.is_on("hash_places"),
                delete_early: knobs.is_on("delete_early"),
                keep_copies: knobs.is_on("keep_copies"),
                switch_early: knobs.is_on("switch_early"),
                send_once: knobs.is_on("send_once"),
            },
            ring: ring(servers, knobs.count("virtual_nodes")).into(),
            positions: (1..=knobs.count("keys")).map(owner::position).collect(),
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (router, servers) = (0..1, 1..self.servers + 1);
        let mut members = Vec::new();
        add_group(&mut members, "router", &router, &[&servers]);
        add_group(&mut members, "server", &servers, &[&router, &servers]);
        for member in &mut members {
            let me = member.id;
            member.links.iter_mut().for_each(|links| links.retain(|other| *other != me));
        }
        members
    }

    /// A key is on one server only.
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == ROUTER { &[] } else { &["never-lost", "found"] }
    }
}

/// All positions on the ring, in their order: so many for each server.
fn ring(servers: u32, virtual_nodes: u32) -> Vec<(Position, u32)> {
    let position = |number: u32| Position::of_number(u16::try_from(number).unwrap_or(u16::MAX));
    let mut firsts: Vec<Position> = (0..servers).map(position).collect();
    firsts.sort_unstable();
    let others =
        (servers..servers * virtual_nodes).map(|number| (position(number), number % servers));
    let mut ring: Vec<(Position, u32)> = firsts.into_iter().zip(0..).chain(others).collect();
    ring.sort_unstable();
    ring
}

/// The router.
pub(super) const ROUTER: NodeId = NodeId(0);

impl Config {
    /// All servers, in the list or not.
    pub(super) fn all_servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(1..self.servers + 1)
    }
}
