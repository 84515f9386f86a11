//! The names under which a node numbers its updates or messages.
//!
//! A node that has lost its disk does not know which numbers it has used. If it used one again, the
//! others would take something new for a copy of something old. So it goes on under a new name, an
//! *incarnation*. Its first name is its own id.

use faultline_kernel::{NodeId, Time};

/// The most nodes. A name is the id of its node plus a multiple of this.
pub(crate) const NODES_MAX: u32 = 8;

/// A name for a node that starts now, and finds none on its disk. It is higher than those of
/// earlier milliseconds.
pub(crate) fn new_name(node: NodeId, now: Time) -> NodeId {
    let millis = u32::try_from(now.0.div_ceil(1_000)).unwrap_or(u32::MAX);
    NodeId(node.0 + NODES_MAX * millis.min(u32::MAX / NODES_MAX))
}

/// The node that has this name.
pub(crate) fn node_of(name: NodeId) -> NodeId {
    NodeId(name.0 % NODES_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_begins_under_its_own_id_and_each_later_name_is_higher() {
        let names = [0, 1, 2_000, u64::MAX].map(|now| new_name(NodeId(7), Time(now)));
        assert_eq!(names[0], NodeId(7));
        assert!(names.is_sorted_by(|earlier, later| earlier < later));
        assert_eq!(names.map(node_of), [NodeId(7); 4]);
    }
}
