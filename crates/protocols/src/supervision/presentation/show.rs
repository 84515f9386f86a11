//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::supervision::Order;
use crate::supervision::node_state::{Disk, LifeState, Node};
use crate::supervision::protocol_info::role;
use faultline_kernel::{CellState, Field, NodeView, NumberBadge, ShortText, StripCell};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk) -> NodeView {
    let starts = disk.starts.into();
    let mut view = NodeView {
        role: match node.map(|node| (node.life().state, node)) {
            None | Some((LifeState::Stopped, _)) => role::STOPPED,
            Some((LifeState::Failed, _)) => role::FAILED,
            Some((LifeState::Running, Node::Supervisor(_))) => role::SUPERVISOR,
            Some((LifeState::Running, Node::Worker(worker))) => {
                if worker.mailbox.is_empty() {
                    role::IDLE
                } else {
                    role::BUSY
                }
            }
        },
        badge: (disk.starts > 0).then_some(NumberBadge { number: starts }),
        strip_is_queue: true,
        fields: [Field::disk("starts", disk.starts)].into(),
        ..NodeView::default()
    };
    match node {
        Some(Node::Worker(worker)) => {
            view.strip = worker.mailbox.iter().copied().enumerate().map(cell).collect();
            view.fields.push(Field::memory("done", worker.done));
        }
        Some(Node::Supervisor(supervisor)) => {
            let restarts = u32::try_from(supervisor.restarts.len()).unwrap_or(u32::MAX);
            view.fields.push(Field::memory("failures", restarts));
        }
        None => {}
    }
    view
}

/// An order in a mailbox. The worker works on the first one.
fn cell((place, order): (usize, Order)) -> StripCell {
    StripCell {
        hue: u64::from(order.number()),
        text: ShortText::format(format_args!("{}", order.number())),
        state: if place == 0 { CellState::Settled } else { CellState::Tentative },
    }
}
