//! Which updates or messages of each node another node has.

use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// For each node, how many of its updates or messages there are, from the first one on. Clones
/// share the counts, which are in the order of the nodes.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct VersionVector(Arc<Vec<(NodeId, u32)>>);

impl VersionVector {
    /// How many there are of this node.
    pub fn of(&self, node: NodeId) -> u32 {
        self.iter().find(|(known, _)| *known == node).map_or(0, |(_, count)| count)
    }

    /// How many there are in all.
    pub(crate) fn total(&self) -> u32 {
        self.iter().map(|(_, count)| count).sum()
    }

    /// The nodes, each with how many there are of it.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (NodeId, u32)> {
        self.0.iter().copied()
    }

    /// Adds those of a node up to this number.
    pub fn add(&mut self, node: NodeId, number: u32) {
        match self.0.binary_search_by_key(&node, |(known, _)| *known) {
            Ok(place) if self.0[place].1 >= number => {}
            Ok(place) => Arc::make_mut(&mut self.0)[place].1 = number,
            Err(place) => Arc::make_mut(&mut self.0).insert(place, (node, number)),
        }
    }

    /// Adds those of another vector.
    pub fn merge(&mut self, other: &Self) {
        other.iter().for_each(|(node, count)| self.add(node, count));
    }

    /// Whether it has all that the other one has.
    pub fn covers(&self, other: &Self) -> bool {
        other.iter().all(|(node, count)| self.of(node) >= count)
    }
}
