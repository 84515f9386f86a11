//! The knobs, and the way that a mail takes.

use super::protocol_info::property;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use core::cmp::Ordering;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many servers there are.
    #[knob(count, 2..=9, default = 3, random = [2, 3, 4], extreme = [2, 9])]
    pub servers: u32,
    /// The time between two attempts to pass a mail on.
    #[knob(millis, 1..=86_400_000, default = 300, random = [300, 50], extreme = [20, 500])]
    pub retry: Span,
    /// After this time a server returns a mail that it could not pass on.
    #[knob(
        millis, 2..=864_000_000, default = 3_000, random = [3_000, 600],
        extreme = [60, 400, 20_000],
    )]
    pub give_up: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The server of the recipient does not recognise a mail that it already has.
    #[knob(breaks = property::id::ONCE)]
    pub ignore_ids: bool,
    /// A server deletes a mail as soon as it has sent it.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub delete_early: bool,
    /// A server accepts a mail before it has it on disk.
    #[knob(breaks = property::id::NOTHING_LOST)]
    pub accept_early: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[property::id::NOTHING_LOST]
    }

    fn members(&self) -> Vec<NodeSpec> {
        let member = |index: u32| {
            let neighbours = [index.checked_sub(1), Some(index + 1)].into_iter().flatten();
            let links = neighbours.filter(|other| *other < self.servers).map(NodeId);
            NodeSpec { links: Some(links.collect()), ..NodeSpec::peer(index, "server") }
        };
        (0..self.servers).map(member).collect()
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.give_up > config.retry, "give_up_ms is not above retry_ms")
}

impl Config {
    pub(super) fn exists(&self, server: NodeId) -> bool {
        nodes(0..self.servers).any(|other| other == server)
    }
}

/// The neighbour that is nearer to the recipient's server; `None` if this is that server.
pub(super) fn next_server(here: NodeId, to: NodeId) -> Option<NodeId> {
    match to.cmp(&here) {
        Ordering::Less => Some(NodeId(here.0 - 1)),
        Ordering::Equal => None,
        Ordering::Greater => Some(NodeId(here.0 + 1)),
    }
}
