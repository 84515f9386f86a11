//! The knobs, and which nodes must let a node in.

use super::protocol_info::property;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many nodes share the critical section.
    #[knob(count, 2..=NODES_MAX, default = 4, random = [3, 4, 5, 7], extreme = [2, 2, 9, 13])]
    pub nodes: u32,
    /// By which rules they take turns.
    #[knob(
        choice, default = Coordinator,
        random = [Coordinator, TokenRing, Lamport, RicartAgrawala, Maekawa],
    )]
    pub algorithm: Algorithm,
    /// How long a node stays in the critical section.
    #[knob(millis, 1..=60_000, default = 40, random = [40, 5], extreme = [1, 300])]
    pub stay: Span,
    /// How long a node waits before it takes a message to be lost and sends it again.
    #[knob(millis, 1..=60_000, default = 500, extreme = [20, 100])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// The algorithms, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Algorithm {
    /// One node lets the others in, one after the other.
    Coordinator,
    /// A token goes round, and only the node that has it may enter (Le Lann, 1977).
    TokenRing,
    /// All nodes keep the same queue of requests (Lamport, 1978).
    Lamport,
    /// A node that wants to enter itself delays its reply (Ricart and Agrawala, 1981).
    RicartAgrawala,
    /// A node asks only a few others, which are different ones for each node (Maekawa, 1985).
    Maekawa,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A coordinator lets the next node in when it has heard nothing from the last one for long.
    #[knob(breaks = property::id::ONE_AT_A_TIME)]
    pub take_back: bool,
    /// A node accepts a token that it has already passed on.
    #[knob(breaks = property::id::ONE_AT_A_TIME)]
    pub accept_old_token: bool,
    /// In Lamport's algorithm, a node enters before all others have acknowledged its request.
    #[knob(breaks = property::id::IN_ORDER)]
    pub skip_acknowledgements: bool,
    /// A node that restarts begins with its logical clock at 0.
    #[knob(breaks = property::id::ONE_AT_A_TIME)]
    pub forget_clock: bool,
    /// In Maekawa's algorithm, a node never gives back a permission before it was inside.
    #[knob(breaks = property::id::ENTERS_IN_TIME)]
    pub keep_permissions: bool,
}

/// The most nodes: for so many there are the sets of [`distances`].
const NODES_MAX: u64 = 13;

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let member = |index| NodeSpec {
            links: Some(self.links(NodeId(index))),
            ..NodeSpec::peer(index, "server")
        };
        (0..self.nodes).map(member).collect()
    }

    /// Without its disk a node forgets whom it has let in, and uses the numbers of requests and
    /// tokens again.
    fn needs_disk(&self, _: NodeId) -> &'static [&'static str] {
        match self.algorithm {
            Algorithm::Coordinator | Algorithm::TokenRing | Algorithm::Maekawa => {
                &[property::id::ONE_AT_A_TIME]
            }
            Algorithm::RicartAgrawala => &[property::id::ONE_AT_A_TIME, property::id::IN_ORDER],
            Algorithm::Lamport => {
                &[property::id::ONE_AT_A_TIME, property::id::IN_ORDER, property::id::ENTERS_IN_TIME]
            }
        }
    }
}

impl Config {
    /// The nodes whose permission this node needs. On a ring there are none: the token is the
    /// permission.
    pub(super) fn permitters(&self, node: NodeId) -> Vec<NodeId> {
        let at = |distance: &u32| NodeId((node.0 + distance) % self.nodes);
        let mut permitters: Vec<NodeId> = match self.algorithm {
            Algorithm::Coordinator => [COORDINATOR].into(),
            Algorithm::TokenRing => Vec::new(),
            Algorithm::Lamport | Algorithm::RicartAgrawala => {
                nodes(0..self.nodes).filter(|other| *other != node).collect()
            }
            Algorithm::Maekawa => distances(self.nodes).iter().map(at).collect(),
        };
        permitters.sort_unstable();
        permitters
    }

    /// The nodes to which this node may send messages.
    pub(super) fn links(&self, node: NodeId) -> Vec<NodeId> {
        let asks = |one, other| self.permitters(one).contains(&other);
        if self.algorithm == Algorithm::TokenRing {
            return [self.successor(node)].into();
        }
        let linked = |other: &NodeId| *other != node && (asks(node, *other) || asks(*other, node));
        nodes(0..self.nodes).filter(linked).collect()
    }

    /// Whether timestamps decide which request goes first.
    pub(super) fn has_clocks(&self) -> bool {
        match self.algorithm {
            Algorithm::Coordinator | Algorithm::TokenRing => false,
            Algorithm::Lamport | Algorithm::RicartAgrawala | Algorithm::Maekawa => true,
        }
    }

    /// The next node on the ring.
    pub(super) fn successor(&self, node: NodeId) -> NodeId {
        NodeId((node.0 + 1) % self.nodes)
    }
}

/// The node that lets the others in, if there is a coordinator.
pub(super) const COORDINATOR: NodeId = NodeId(0);

/// How far the nodes that a node asks are from it, by Maekawa's algorithm: 0 is the node itself.
///
/// Any two nodes have one in common that both ask, because every distance between two nodes is the
/// difference of two numbers of the set. These sets are as small as possible: K numbers are enough
/// for K (K - 1) + 1 nodes (Maekawa 1985, on finite projective planes).
fn distances(nodes: u32) -> &'static [u32] {
    match nodes {
        ..=3 => &[0, 1],
        4..=7 => &[0, 1, 3],
        8..=11 => &[0, 1, 2, 5],
        12 => &[0, 1, 3, 7],
        _ => &[0, 1, 3, 9],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn any_two_nodes_ask_a_common_one_and_all_are_asked_equally_often() {
        for count in 2..=NODES_MAX {
            let config: Config =
                config_with(&[("nodes", count), ("algorithm", 4)]).expect("they fit together");
            let sets: Vec<_> = nodes(0..config.nodes).map(|node| config.permitters(node)).collect();
            for (one, other) in sets.iter().flat_map(|one| sets.iter().map(move |it| (one, it))) {
                assert!(one.iter().any(|node| other.contains(node)), "{count}: {one:?} {other:?}");
            }
            for node in nodes(0..config.nodes) {
                let asked_by = sets.iter().filter(|set| set.contains(&node)).count();
                assert_eq!(asked_by, sets[0].len(), "{count}");
            }
        }
    }
}
