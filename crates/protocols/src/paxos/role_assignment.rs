//! Which node plays which role.

use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{NodeId, NodeSpec};

/// How many nodes play each role, and whether they are the same nodes.
///
/// "In an implementation, a single process may act as more than one agent" (Paxos made simple
/// §2.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoleAssignment {
    /// The number of proposers.
    pub proposers: u32,
    /// The number of acceptors.
    pub acceptors: u32,
    /// The number of learners.
    pub learners: u32,
    /// Every acceptor is also a proposer and a learner, and there are no other nodes.
    pub shared: bool,
    /// Proposers exchange messages, to agree on a leader.
    pub elects_leader: bool,
}

impl RoleAssignment {
    /// Proposers have the lowest numbers, so the number of a proposer is also its rank in
    /// [`crate::shared::consensus::ballot::Ballot::next`].
    pub(super) fn proposers(self) -> Range<u32> {
        if self.shared { 0..self.acceptors } else { 0..self.proposers }
    }

    pub(super) fn acceptors(self) -> Range<u32> {
        let first = if self.shared { 0 } else { self.proposers };
        first..first + self.acceptors
    }

    pub(super) fn learners(self) -> Range<u32> {
        let first = self.acceptors().end;
        if self.shared { 0..self.acceptors } else { first..first + self.learners }
    }

    pub(super) fn proposes(self, node: NodeId) -> bool {
        self.proposers().contains(&node.0)
    }

    pub(super) fn accepts(self, node: NodeId) -> bool {
        self.acceptors().contains(&node.0)
    }

    pub(super) fn learns(self, node: NodeId) -> bool {
        self.learners().contains(&node.0)
    }

    /// All nodes, with the links between them.
    pub(super) fn members(self) -> Vec<NodeSpec> {
        if self.shared {
            return (0..self.acceptors).map(|index| NodeSpec::peer(index, "node")).collect();
        }
        let (proposers, acceptors, learners) =
            (self.proposers(), self.acceptors(), self.learners());
        let mut members = Vec::new();
        match self.elects_leader {
            true => add_group(
                &mut members,
                "proposer",
                &proposers,
                &[&proposers, &acceptors, &learners],
            ),
            false => add_group(&mut members, "proposer", &proposers, &[&acceptors, &learners]),
        }
        add_group(&mut members, "acceptor", &acceptors, &[&proposers, &learners]);
        add_group(&mut members, "learner", &learners, &[&proposers, &acceptors]);
        members
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::declare::role_groups::nodes;

    const SEPARATE: RoleAssignment = RoleAssignment {
        proposers: 2,
        acceptors: 3,
        learners: 1,
        shared: false,
        elects_leader: false,
    };

    #[test]
    fn proposers_have_the_lowest_numbers_then_acceptors_then_learners() {
        let members = SEPARATE.members();
        let seen: Vec<(u32, u32, u32)> =
            members.iter().map(|member| (member.id.0, member.group, member.rank)).collect();
        assert_eq!(seen, [(0, 0, 0), (1, 0, 1), (2, 1, 0), (3, 1, 1), (4, 1, 2), (5, 2, 0)]);
        let links = members[4].links.as_ref().expect("acceptors are not linked to one another");
        assert_eq!(links, &[NodeId(0), NodeId(1), NodeId(5)]);
    }

    #[test]
    fn shared_nodes_play_every_role() {
        let roles = RoleAssignment { shared: true, ..SEPARATE };
        assert_eq!(roles.members().len(), 3);
        for node in nodes(0..3) {
            assert!(roles.proposes(node) && roles.accepts(node) && roles.learns(node));
        }
    }

    #[test]
    fn without_learners_no_node_learns() {
        let roles = RoleAssignment { learners: 0, ..SEPARATE };
        assert_eq!(roles.members().len(), 5);
        assert!(!roles.learns(NodeId(4)) && roles.accepts(NodeId(4)));
    }
}
