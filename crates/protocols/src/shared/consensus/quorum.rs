//! Sets of acceptors, and how many of them are a quorum.

use core::ops::Range;
use faultline_kernel::NodeId;

/// The smallest number that is more than half of `count`.
pub(crate) fn majority(count: u32) -> u32 {
    count / 2 + 1
}

/// The size of a quorum: any `enough` of `of` acceptors.
///
/// Paxos is safe if every quorum of phase 1 intersects every quorum of phase 2. Two quorums of the
/// same phase need not intersect (Flexible Paxos).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Quorum {
    /// How many acceptors are a quorum.
    pub enough: u32,
    /// How many acceptors there are.
    pub of: u32,
}

impl Quorum {
    /// As a knob says it: 0 means a majority. `None` if there are not so many acceptors.
    pub(crate) fn of_knob(enough: u32, of: u32) -> Option<Self> {
        let enough = if enough == 0 { majority(of) } else { enough };
        (enough <= of).then_some(Self { enough, of })
    }

    /// Whether every quorum of this size intersects every quorum of the other size.
    pub(crate) fn intersects(self, other: Self) -> bool {
        self.enough + other.enough > self.of
    }

    pub(crate) fn is_reached_by(self, acceptors: Acceptors) -> bool {
        acceptors.count() >= self.enough
    }

    /// Whether a node reaches enough of the acceptors with these numbers.
    pub(crate) fn is_within_reach(self, all: Range<u32>, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        all.filter(|acceptor| reaches(NodeId(*acceptor))).count() >= self.enough as usize
    }
}

/// The largest cluster: a set of acceptors is one word of 64 bits.
pub(crate) const NODES_MAX: u32 = 64;

/// A set of acceptors.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Acceptors(u64);

impl Acceptors {
    pub(crate) fn insert(&mut self, acceptor: NodeId) {
        self.0 |= 1 << acceptor.0;
    }

    /// Inserts or removes an acceptor.
    pub(crate) fn set(&mut self, acceptor: NodeId, is_in: bool) {
        self.0 = self.0 & !(1 << acceptor.0) | u64::from(is_in) << acceptor.0;
    }

    pub(crate) fn contains(self, acceptor: NodeId) -> bool {
        self.0 & (1 << acceptor.0) != 0
    }

    pub(crate) fn count(self) -> u32 {
        self.0.count_ones()
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..NODES_MAX).map(NodeId).filter(move |acceptor| self.contains(*acceptor))
    }
}

impl FromIterator<NodeId> for Acceptors {
    fn from_iter<I: IntoIterator<Item = NodeId>>(acceptors: I) -> Self {
        let mut set = Self::default();
        acceptors.into_iter().for_each(|acceptor| set.insert(acceptor));
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quorums_intersect_if_together_they_have_more_members_than_there_are_acceptors() {
        let intersect =
            |one, other, of| Quorum { enough: one, of }.intersects(Quorum { enough: other, of });
        assert!((1..20).all(|of| intersect(majority(of), majority(of), of)));
        assert!(intersect(4, 1, 4) && intersect(3, 2, 4));
        assert!(!intersect(2, 2, 4) && !intersect(1, 3, 4));
    }

    #[test]
    fn a_set_counts_each_acceptor_once() {
        let set = Acceptors::from_iter([9, 2, 2].map(NodeId));
        assert_eq!(set.count(), 2);
        assert!(set.iter().eq([NodeId(2), NodeId(9)]));
        assert!(Quorum { enough: 2, of: 3 }.is_reached_by(set));
        let mut set = set;
        set.set(NodeId(9), false);
        set.set(NodeId(3), true);
        assert!(set.iter().eq([NodeId(2), NodeId(3)]));
    }
}
