//! Members of a cluster that play different roles: which nodes form a group, and which groups
//! exchange messages.

use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{NodeId, NodeSpec};

/// The nodes with these numbers.
pub(crate) fn nodes(range: Range<u32>) -> impl Iterator<Item = NodeId> {
    range.map(NodeId)
}

/// Appends the members of one class, which are linked to the nodes of the `others`.
pub(crate) fn add_group(
    members: &mut Vec<NodeSpec>,
    class: &'static str,
    range: &Range<u32>,
    others: &[&Range<u32>],
) {
    let group = members.last().map_or(0, |last| last.group + 1);
    let links: Vec<NodeId> = others.iter().flat_map(|range| nodes((*range).clone())).collect();
    members.extend((0..).zip(nodes(range.clone())).map(|(rank, id)| NodeSpec {
        id,
        class,
        group,
        rank,
        links: Some(links.clone()),
    }));
}
