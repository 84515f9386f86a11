//! The knobs, and which node is which: the router, then the servers.

use super::owner;
use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::ring_position::Position;
use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::{
    Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many servers there are, in the list or not.
    #[knob(count, 2..=32, default = 5, random = [3, 5, 8], extreme = [2, 3])]
    pub servers: u32,
    /// How many of them are in the list at first.
    #[knob(count, 0..=32, default = 0, extreme = [1, 2])]
    #[computed(if first == 0 { servers } else { first })]
    pub first: u32,
    /// How many keys there are. They have the numbers from 1 on.
    #[knob(count, 1..=2_000, default = 20, extreme = [1, 3, 60])]
    pub keys: u32,
    /// Which server keeps which key.
    #[knob(choice, default = Modulo, random = [Modulo, Ring, Ring, Rendezvous, Rendezvous])]
    pub rule: Rule,
    /// The positions on the ring, in their order, each with the number of its server. Servers are
    /// numbered by the first position of each, so the ring in which they are drawn is the circle.
    #[knob(count, id = "virtual_nodes", 1..=200, default = 1, random = [1, 4])]
    #[computed(ring(servers, virtual_nodes).into())]
    pub(super) ring: Arc<[(Position, u32)]>,
    /// The position of each key, in their order.
    #[computed((1..=keys).map(owner::position).collect())]
    pub(super) positions: Arc<[Position]>,
    /// How long a server works on a request; `None` if it answers at once.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 2], extreme = [30, 100])]
    pub work: Option<Span>,
    /// How many of a hundred requests are for the key 1, if clients do not say which they want.
    #[knob(count, id = "hot_percent", 0..=100, default = 0, extreme = [100])]
    pub hot: u32,
    /// How often a server joins or leaves without being asked to; `None` for never.
    #[knob(millis, 0..=60_000, default = 0, random = [80, 250], extreme = [0, 20])]
    pub churn: Option<Span>,
    /// How long the router waits before it repeats a message.
    #[knob(millis, 1..=60_000, default = 200, extreme = [60, 500])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// How the owner of a key is found, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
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
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// What is made from the name of a server is made from its place in the list instead.
    #[knob(breaks = property::id::ONLY_WHAT_MUST)]
    pub hash_places: bool,
    /// A server deletes keys before the new owner has them.
    #[knob(breaks = property::id::NEVER_LOST)]
    pub delete_early: bool,
    /// A server never deletes the keys that it has given away.
    #[knob(breaks = property::id::ONE_OWNER)]
    pub keep_copies: bool,
    /// The router passes requests by the new list while keys still move.
    #[knob(breaks = property::id::FOUND)]
    pub switch_early: bool,
    /// The router repeats no message.
    #[knob(breaks = property::id::ENDS_IN_TIME)]
    pub send_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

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
        if node == ROUTER { &[] } else { &[property::id::NEVER_LOST, property::id::FOUND] }
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.first <= config.servers, "first is above servers")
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
