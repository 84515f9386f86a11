//! The roles and fields of nodes. The ids used here have their texts in `en.ftl`.

use crate::canbus::config::BUS;
use crate::canbus::protocol_info::role;
use crate::canbus::{Node, Unit};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::{Field, NodeSpec, NodeView};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, member: &NodeSpec) -> NodeView {
    let (role, fields) = match node {
        Some(Node::Bus(bus)) => {
            let sending = Field::memory("sending", bus.sender().map(|unit| unit.0));
            (role::BUS, vec![sending, Field::memory("waiting", bus.waiting.len() as u64)])
        }
        Some(Node::Unit(unit)) => {
            let id = Field::memory("id", member.id.0);
            (role_of(unit), vec![id, Field::memory("missed", unit.missed)])
        }
        None if member.id == BUS => (role::BUS, vec![]),
        None => (role::UNIT, vec![]),
    };
    NodeView { role, fields, ..NodeView::default() }
}

/// A unit that babbles can have missed a deadline too.
pub(crate) fn hidden_roles(node: Option<&Node>) -> Vec<u8> {
    let is_late = matches!(node, Some(Node::Unit(Unit { missed: 1.., .. })));
    Vec::from_iter(is_late.then_some(role::LATE))
}

pub(super) fn role_of(unit: &Unit) -> u8 {
    match unit {
        Unit { is_babbling: true, .. } => role::BABBLING,
        Unit { missed: 1.., .. } => role::LATE,
        _ => role::UNIT,
    }
}
