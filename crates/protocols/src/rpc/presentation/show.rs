//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::rpc::node_state::{Disk, Node};
use crate::rpc::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, NumberBadge, ShortText, StripCell};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
    let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    let is_server = member.class == "server";
    let payments = count(disk.payments.len());
    let (orders, mut fields): (Vec<u32>, Vec<Field>) = match node {
        Some(Node::Caller(node)) => (
            node.open.keys().copied().collect(),
            [Field::memory("waiting", count(node.open.len())), Field::memory("paid", node.paid)]
                .into(),
        ),
        Some(Node::Server(node)) => (
            node.queue.iter().map(|call| call.key.order).collect(),
            [Field::memory("queue", count(node.queue.len()))].into(),
        ),
        None => (Vec::new(), Vec::new()),
    };
    if is_server {
        fields.push(Field::disk("payments", payments));
    }
    NodeView {
        role: match () {
            () if is_server => role::SERVER,
            () if orders.is_empty() => role::IDLE,
            () => role::WAITING,
        },
        badge: is_server.then_some(NumberBadge { number: payments.into() }),
        strip: strip(&orders, is_server),
        strip_is_queue: true,
        fields,
        ..NodeView::default()
    }
}

/// The orders of a node. The server works on the first one.
fn strip(orders: &[u32], is_server: bool) -> Vec<StripCell> {
    let cell = |(place, order): (usize, &u32)| StripCell {
        hue: u64::from(*order),
        text: ShortText::format(format_args!("{order}")),
        state: if is_server && place == 0 { CellState::Settled } else { CellState::Tentative },
    };
    orders.iter().enumerate().map(cell).collect()
}
