//! The roles of all nodes in past slices, within a memory budget.

use faultline_kernel::NodeId;
use faultline_sim::swarm::DynSwarm;
use std::rc::Rc;

/// How many bytes they take together. When there are more, every second slice is dropped.
const BYTES_MAX: usize = 48 << 20;

/// The roles of all nodes in one slice, four bits each.
pub(super) type PackedRoles = Rc<[u8]>;

/// How many roles are read at a time; an even number, so that each chunk fills whole bytes.
const NODES_PER_CHUNK: usize = 1 << 12;

/// Roles that are being read. For a million nodes that takes several steps.
#[derive(Default)]
pub(super) struct RolePacker(Vec<u8>);

impl RolePacker {
    /// Reads the roles of `nodes` more nodes, rounded up to whole chunks. Returns all roles after
    /// the last node.
    pub(super) fn step(&mut self, swarm: &dyn DynSwarm, nodes: u64) -> Option<PackedRoles> {
        let count = swarm.count() as usize;
        let mut cells = [0; NODES_PER_CHUNK];
        for _ in 0..nodes.div_ceil(NODES_PER_CHUNK as u64) {
            let read = self.0.len() * 2;
            let chunk = &mut cells[..NODES_PER_CHUNK.min(count.saturating_sub(read))];
            let first = u32::try_from(read).expect("there are at most a million nodes");
            swarm.write_roles(NodeId(first), chunk);
            self.0.extend(pack(chunk));
            if self.0.len() * 2 >= count {
                return Some(std::mem::take(&mut self.0).into());
            }
        }
        None
    }
}

/// The roles of past slices.
pub(super) struct RoleHistory {
    nodes: usize,
    /// By slice, in order.
    kept: Vec<(u32, PackedRoles)>,
    /// Only slices that are a multiple of this are kept.
    stride: u32,
    /// How many allocations there are: successive slices with the same roles share one.
    distinct: usize,
    bytes_max: usize,
}

impl RoleHistory {
    pub(super) fn new(nodes: u32) -> Self {
        let nodes = nodes as usize;
        Self { nodes, kept: Vec::new(), stride: 1, distinct: 0, bytes_max: BYTES_MAX }
    }

    /// Keeps the roles of a slice, unless the budget is used up.
    pub(super) fn keep(&mut self, slice: u32, packed_roles: &PackedRoles) {
        let known = self.kept.last().is_some_and(|(last, _)| *last >= slice);
        if known || !slice.is_multiple_of(self.stride) {
            return;
        }
        let same = self.kept.last().filter(|(_, last)| *last == *packed_roles);
        self.distinct += usize::from(same.is_none());
        let packed_roles = same.map_or(packed_roles, |(_, last)| last).clone();
        self.kept.push((slice, packed_roles));
        while self.heap_bytes() > self.bytes_max && self.kept.len() > 1 {
            self.stride *= 2;
            let stride = self.stride;
            self.kept.retain(|(slice, _)| slice.is_multiple_of(stride));
            self.count_distinct();
        }
    }

    /// The roles of a slice, if they are kept.
    pub(super) fn get(&self, slice: u32) -> Option<&PackedRoles> {
        let index = self.kept.binary_search_by_key(&slice, |(slice, _)| *slice).ok()?;
        Some(&self.kept[index].1)
    }

    /// Drops this slice and later ones.
    pub(super) fn forget_from(&mut self, slice: u32) {
        self.kept.retain(|(known, _)| *known < slice);
        self.count_distinct();
    }

    fn count_distinct(&mut self) {
        let differ = |pair: &[(u32, PackedRoles)]| !Rc::ptr_eq(&pair[0].1, &pair[1].1);
        let pairs = self.kept.windows(2).filter(|pair| differ(pair)).count();
        self.distinct = pairs + usize::from(!self.kept.is_empty());
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.distinct * self.nodes.div_ceil(2) + self.kept.len() * size_of::<(u32, PackedRoles)>()
    }
}

/// Two nodes in a byte, the first in the lower half.
fn pack(cells: &[u8]) -> impl Iterator<Item = u8> {
    cells.chunks(2).map(|pair| pair[0] & 15 | pair.get(1).map_or(0, |cell| cell << 4))
}

/// The inverse of [`pack`].
pub(super) fn unpack(packed_roles: &[u8], nodes: usize) -> impl Iterator<Item = u8> {
    packed_roles.iter().flat_map(|pair| [pair & 15, pair >> 4]).take(nodes)
}

/// The role of one node.
#[inline]
pub(super) fn role_of(packed_roles: &[u8], node: usize) -> Option<u8> {
    Some((packed_roles.get(node / 2)? >> (node % 2 * 4)) & 15)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unpacking_gives_the_roles_that_were_packed() {
        for cells in [vec![], vec![3], vec![0, 15, 7], vec![1, 2, 3, 4]] {
            let packed: Vec<u8> = pack(&cells).collect();
            let back: Vec<u8> = unpack(&packed, cells.len()).collect();
            assert_eq!(back, cells);
        }
    }

    #[test]
    fn when_the_budget_is_used_up_every_second_slice_is_dropped() {
        let mut role_history = RoleHistory::new(1_000);
        role_history.bytes_max = 10_000;
        for slice in 0..100_u32 {
            let role = u8::try_from(slice % 15).expect("it is below 15");
            role_history.keep(slice, &pack(&vec![role; 1_000]).collect());
            assert!(role_history.heap_bytes() <= role_history.bytes_max, "{slice}");
        }
        assert!(
            role_history.stride >= 8
                && role_history.get(0).is_some()
                && role_history.get(1).is_none()
        );
        let kept = 96 / role_history.stride * role_history.stride;
        assert_eq!(
            unpack(role_history.get(kept).expect("it is a multiple of the stride"), 1_000).next(),
            Some((kept % 15) as u8)
        );
        role_history.forget_from(kept);
        assert!(role_history.get(kept).is_none() && role_history.get(0).is_some());
    }

    #[test]
    fn slices_with_the_same_roles_share_memory() {
        let mut role_history = RoleHistory::new(1_000_000);
        let rest = pack(&vec![2; 1_000_000]).collect();
        (0..10_000).for_each(|slice| role_history.keep(slice, &rest));
        assert_eq!(role_history.stride, 1);
    }
}
