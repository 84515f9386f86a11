//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::mail::message::{Mail, MailKind};
use crate::mail::node_state::{Disk, Node};
use crate::mail::protocol_info::role;
use faultline_kernel::{CellState, Field, NodeView, StripCell};

/// How many mails are drawn beside a server.
const CELLS_MAX: usize = 8;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk) -> NodeView {
    let durable = node.map_or(disk, |node| &node.durable);
    let cell = |mail: Mail| StripCell {
        hue: u64::from(mail.id.from.0) * 16 + u64::from(mail.id.number),
        text: mail.text,
        state: match mail.kind {
            MailKind::Original => CellState::Tentative,
            MailKind::Bounce => CellState::Settled,
        },
    };
    let mails = durable.queue.iter().map(|queued| cell(queued.mail));
    let count = |list: &[Mail]| list.len() as u64;
    NodeView {
        role: if durable.queue.is_empty() { role::SERVER } else { role::WAITING },
        strip: mails.take(CELLS_MAX).collect(),
        strip_is_queue: true,
        fields: [
            Field::disk("queued", durable.queue.len() as u64),
            Field::disk("mailbox", node.map_or(count(&disk.mailbox), |node| node.mailbox_len)),
            Field::disk("newest", durable.mailbox.last().map(|mail| mail.text)),
            Field::disk("undeliverable", count(&durable.undeliverable)),
        ]
        .into(),
        ..NodeView::default()
    }
}
