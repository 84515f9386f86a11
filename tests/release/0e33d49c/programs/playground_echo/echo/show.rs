//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use super::protocol_info::role;
use super::{Disk, Node};
use alloc::vec;
use faultline_kernel::{Field, NodeView, NumberBadge};

/// A node; `node` is `None` while it is down.
pub(super) fn node_view(node: Option<&Node>, disk: &Disk) -> NodeView {
    let asking = node.and_then(|node| node.asking);
    NodeView {
        role: if asking.is_some() { role::ASKING } else { role::IDLE },
        badge: node.map(|node| NumberBadge { number: u64::from(node.echoes) }),
        fields: vec![
            Field::memory("waiting-for", asking),
            Field::memory("echoes", node.map(|node| node.echoes)),
            Field::disk("promised", disk.asking),
        ],
        ..NodeView::default()
    }
}
