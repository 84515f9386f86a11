//! Which nodes have lanes, and in which order.

use faultline_kernel::NodeId;
use faultline_kernel::illustration::Lanes;

/// Moves a node to the middle lane, so that its messages cross few others.
pub(crate) fn move_to_middle(lanes: &mut Lanes, node: NodeId) {
    if let Some(place) = lanes.nodes.iter().position(|other| *other == node) {
        let middle = (lanes.nodes.len() - 1) / 2;
        if middle > 0 {
            lanes.nodes.remove(place);
            lanes.nodes.insert(middle, node);
        }
    }
}

/// Names the nodes without a lane below the lanes, and leaves out their events and bars.
pub(crate) fn set_others_aside(lanes: &mut Lanes) {
    lanes.sets_others_aside = true;
    lanes.events.retain(|event| lanes.nodes.contains(&event.node));
    lanes.bars.retain(|bar| lanes.nodes.contains(&bar.node));
}
