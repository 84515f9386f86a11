//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::queue::broker::{Broker, BrokerRecord};
use crate::queue::config::{BROKER, PRODUCER};
use crate::queue::consumer::ConsumerState;
use crate::queue::node_state::{Disk, Node};
use crate::queue::protocol_info::role;
use crate::queue::{Payment, QueuedPayment};
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, NumberBadge, StripCell};

/// How many payments of the ledger are shown beside it.
const RECORDED_MAX: usize = 8;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
    match node {
        Some(Node::Producer(node)) => {
            let open = node.open.iter().map(|(_, sent)| cell(sent.content.1, false));
            let fields = [
                Field::memory("open", count(node.open.len())),
                Field::memory("stored", node.stored),
            ];
            NodeView {
                role: role::PRODUCER,
                strip: open.collect(),
                strip_is_queue: true,
                fields: fields.into(),
                ..NodeView::default()
            }
        }
        Some(Node::Broker(node)) => broker_view(&node.record, Some(node)),
        Some(Node::Consumer(node)) => {
            let payment = match node.state {
                ConsumerState::Free(_) => None,
                ConsumerState::Working(queued) | ConsumerState::Recording(queued) => Some(queued),
            };
            let label = payment.map(|queued| queued.payment.label());
            NodeView {
                role: if payment.is_some() { role::BUSY } else { role::IDLE },
                strip: payment.iter().map(|queued| cell(queued.payment, true)).collect(),
                fields: [Field::memory("payment", label), Field::memory("done", node.done)].into(),
                ..NodeView::default()
            }
        }
        None if member.id == PRODUCER => NodeView { role: role::PRODUCER, ..NodeView::default() },
        None if member.id == BROKER => broker_view(&disk.broker, None),
        None if member.class == "consumer" => NodeView { role: role::IDLE, ..NodeView::default() },
        Some(Node::Ledger(_)) | None => ledger_view(&disk.ledger),
    }
}

fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

/// The queue. Filled payments are at a consumer.
fn broker_view(record: &BrokerRecord, broker: Option<&Broker>) -> NodeView {
    let is_delivered = |queued: &QueuedPayment| {
        broker.is_some_and(|broker| broker.delivered.get(queued.offset).is_some())
    };
    NodeView {
        role: role::BROKER,
        strip: record.queue.iter().map(|it| cell(it.payment, is_delivered(it))).collect(),
        strip_is_queue: true,
        fields: [
            Field::disk("queue", count(record.queue.len())),
            Field::disk("dead-letters", count(record.dead_letters.len())),
        ]
        .into(),
        ..NodeView::default()
    }
}

/// The last payments that the ledger has recorded.
fn ledger_view(recorded: &[QueuedPayment]) -> NodeView {
    let before = recorded.len().saturating_sub(RECORDED_MAX);
    let payments = count(recorded.len());
    NodeView {
        role: role::LEDGER,
        badge: Some(NumberBadge { number: payments.into() }),
        strip: full_strip(&recorded[before..]),
        strip_before: before as u64,
        fields: [Field::disk("payments", payments)].into(),
        ..NodeView::default()
    }
}

/// All payments that the ledger has recorded.
pub(crate) fn full_strip(recorded: &[QueuedPayment]) -> Vec<StripCell> {
    recorded.iter().map(|queued| cell(queued.payment, true)).collect()
}

/// A payment in the colour of its account.
fn cell(payment: Payment, settled: bool) -> StripCell {
    StripCell {
        hue: payment.account as u64 + 1,
        text: payment.label(),
        state: if settled { CellState::Settled } else { CellState::Tentative },
    }
}
