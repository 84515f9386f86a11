//! Which node plays which role.

use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::NodeSpec;

/// How many nodes play each role. Coordinators have the lowest numbers, then come proposers,
/// acceptors and learners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoleAssignment {
    /// The number of coordinators.
    pub coordinators: u32,
    /// The number of proposers.
    pub proposers: u32,
    /// The number of acceptors.
    pub acceptors: u32,
    /// The number of learners.
    pub learners: u32,
}

impl RoleAssignment {
    pub(super) fn coordinators(self) -> Range<u32> {
        0..self.coordinators
    }

    pub(super) fn proposers(self) -> Range<u32> {
        self.coordinators..self.coordinators + self.proposers
    }

    pub(super) fn acceptors(self) -> Range<u32> {
        let first = self.proposers().end;
        first..first + self.acceptors
    }

    pub(super) fn learners(self) -> Range<u32> {
        let first = self.acceptors().end;
        first..first + self.learners
    }

    /// All nodes. Nodes in the same role are not linked.
    pub(super) fn members(self) -> Vec<NodeSpec> {
        let (coordinators, proposers) = (self.coordinators(), self.proposers());
        let (acceptors, learners) = (self.acceptors(), self.learners());
        let mut members = Vec::new();
        add_group(&mut members, "coordinator", &coordinators, &[&proposers, &acceptors, &learners]);
        add_group(&mut members, "proposer", &proposers, &[&coordinators, &acceptors, &learners]);
        add_group(&mut members, "acceptor", &acceptors, &[&coordinators, &proposers, &learners]);
        add_group(&mut members, "learner", &learners, &[&coordinators, &proposers, &acceptors]);
        members
    }
}
