//! A member of a cluster: its function, and its place in the drawing.

use crate::NodeId;
use alloc::vec::Vec;

/// A member of a cluster, as its protocol defines it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeSpec {
    /// The node.
    pub id: NodeId,
    /// Its function (`server`, `client`, `acceptor`): an id of the message catalogue.
    pub class: &'static str,
    /// Members with the same number are drawn together.
    pub group: u32,
    /// Its place within the group, by which it is drawn.
    pub rank: u32,
    /// The nodes to which it may send messages; `None` means all.
    pub links: Option<Vec<NodeId>>,
}

impl NodeSpec {
    /// The members of a cluster in which all have the same function.
    #[must_use]
    pub fn peers(count: u32, class: &'static str) -> Vec<Self> {
        (0..count).map(|index| Self::peer(index, class)).collect()
    }

    /// One of them.
    #[must_use]
    pub fn peer(index: u32, class: &'static str) -> Self {
        Self { id: NodeId(index), class, group: 0, rank: index, links: None }
    }
}
