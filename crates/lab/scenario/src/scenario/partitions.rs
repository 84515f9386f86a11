//! Compares and combines partitions, each given as the groups of an input.

use faultline_kernel::NodeId;
use faultline_sim::Party;

/// The index of the group with this node. The nodes that no group names form one more side.
pub fn side_of(groups: &[Vec<Party>], node: NodeId) -> usize {
    groups.iter().position(|group| group.contains(&Party::Node(node))).unwrap_or(groups.len())
}

/// Whether `fine` separates any two of these nodes that `coarse` separates.
pub fn refines(fine: &[Vec<Party>], coarse: &[Vec<Party>], nodes: &[NodeId]) -> bool {
    let mut coarse_sides = vec![None; fine.len() + 1];
    nodes.iter().all(|node| {
        let side = side_of(coarse, *node);
        *coarse_sides[side_of(fine, *node)].get_or_insert(side) == side
    })
}

/// The partition that separates what either of two does. A client stays with the largest part of
/// its group.
pub fn combined(both: [&[Vec<Party>]; 2], nodes: &[NodeId]) -> Vec<Vec<Party>> {
    let mut parts: Vec<([usize; 2], Vec<Party>)> = Vec::new();
    for &node in nodes {
        let sides = both.map(|groups| side_of(groups, node));
        match parts.iter_mut().find(|(known, _)| *known == sides) {
            Some((_, part)) => part.push(Party::Node(node)),
            None => parts.push((sides, vec![Party::Node(node)])),
        }
    }
    for (which, groups) in both.into_iter().enumerate() {
        for (side, group) in groups.iter().enumerate() {
            for client in group.iter().filter(|party| matches!(party, Party::Client(_))) {
                if parts.iter().any(|(_, part)| part.contains(client)) {
                    continue;
                }
                let of_group = parts.iter_mut().filter(|(sides, _)| sides[which] == side);
                match of_group.max_by_key(|(_, part)| part.len()) {
                    Some((_, part)) => part.push(*client),
                    None => parts.push(([usize::MAX; 2], vec![*client])),
                }
            }
        }
    }
    parts.into_iter().map(|(_, part)| part).collect()
}
