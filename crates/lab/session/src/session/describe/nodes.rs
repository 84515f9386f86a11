//! The nodes at the shown moment: their names, their table and their inspectors.

use crate::run::inspector;
use crate::run::node_table::NodeTable;
use crate::session::timeline::Timeline;
use faultline_kernel::NodeId;
use faultline_scenario::NodePanel;

/// What the nodes are called in pictures and sentences, in the order of their ids.
#[must_use]
pub fn node_names(timeline: &Timeline) -> Vec<String> {
    timeline.names().all().to_vec()
}

/// The logs of all nodes, or their fields, in at most so many columns.
#[must_use]
pub fn node_table(timeline: &Timeline, columns_max: usize) -> NodeTable {
    NodeTable::of(timeline.about(), &timeline.branch_run().play, columns_max)
}

/// The inspector of a node.
#[must_use]
pub fn node_panel(timeline: &Timeline, node: NodeId) -> Option<NodePanel> {
    let known = node.index() < timeline.nodes();
    known.then(|| {
        inspector::node(timeline.about(), &timeline.branch_run().play, timeline.moment(), node)
    })
}
