//! How generals are drawn. The ids used here have their texts in `en.ftl`.

use crate::generals::protocol_info::role;
use crate::generals::{Config, Node};
use alloc::vec;
use faultline_kernel::{Field, NodeSpec, NodeView, NumberBadge, Time};

/// A general; `node` is `None` while he is down.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, member: &NodeSpec) -> NodeView {
    let plan = node.and_then(|node| node.plan);
    NodeView {
        role: plan.map_or(role::IN_CAMP, |plan| match plan.attacked {
            Some(true) => role::ATTACKS,
            Some(false) => role::STAYS,
            None if plan.is_confirmed_for(member.id, config) => role::READY,
            None => role::UNSURE,
        }),
        badge: node.map(|node| NumberBadge { number: node.attacks.into() }),
        fields: vec![
            Field::memory("attack-at", plan.map(|plan| plan.attack_at.since(Time::ZERO))),
            Field::memory("confirmations", plan.map(|plan| plan.confirmations())),
            Field::memory("wanted", config.wanted[member.id.index()]),
            Field::memory("attacks", node.map(|node| node.attacks)),
        ],
        ..NodeView::default()
    }
}
