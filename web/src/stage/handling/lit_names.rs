//! A node and its names in the texts light each other. Both have its id in `data-node`.

use super::closest;
use crate::diagram::svg_element::toggle;
use faultline_kernel::NodeId;
use web_sys::Event;

/// The node on whose button or name an event happens.
pub(super) fn node_of(event: &Event) -> Option<NodeId> {
    let id = closest(event, "[data-node]")?.get_attribute("data-node")?;
    Some(NodeId(id.strip_prefix('n')?.parse::<u32>().ok()?.checked_sub(1)?))
}

/// Lights the names of this node, and no others.
pub(super) fn light(node: Option<NodeId>) {
    let id = node.map(|node| node.to_string());
    let names = gloo::utils::document().get_elements_by_class_name("node-name");
    for name in (0..names.length()).filter_map(|place| names.item(place)) {
        toggle(&name, "lit", name.get_attribute("data-node") == id);
    }
}
