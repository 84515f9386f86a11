//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::pubsub::config::{BROKER, Config, PUBLISHER};
use crate::pubsub::node_state::{Disk, Node};
use crate::pubsub::protocol_info::role;
use crate::pubsub::{BrokerRecord, Event};
use alloc::collections::BTreeSet;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, ShortText, StripCell};

/// How many processed events are shown beside a subscriber.
const PROCESSED_MAX: usize = 6;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    if member.id == BROKER {
        return broker_view(&disk.broker);
    }
    if member.id == PUBLISHER {
        let publisher = match node {
            Some(Node::Publisher(publisher)) => Some(publisher),
            _ => None,
        };
        let open = publisher.into_iter().flat_map(|it| it.open.iter());
        return NodeView {
            role: role::PUBLISHER,
            strip: open.map(|(_, sent)| cell(sent.content.1, false)).collect(),
            strip_is_queue: true,
            fields: publisher.map(|it| Field::memory("stored", it.stored)).into_iter().collect(),
            ..NodeView::default()
        };
    }
    let subscriber = match node {
        Some(Node::Subscriber(subscriber)) => Some(subscriber),
        _ => None,
    };
    let before = disk.processed.len().saturating_sub(PROCESSED_MAX);
    let queue = subscriber.into_iter().flat_map(|it| &it.queue);
    let processed = disk.processed[before..].iter().map(|event| cell(*event, true));
    NodeView {
        role: match subscriber {
            Some(subscriber) if !subscriber.queue.is_empty() => role::BUSY,
            Some(subscriber) if subscriber.subscribed => role::IDLE,
            _ => role::UNKNOWN,
        },
        strip: processed.chain(queue.map(|event| cell(*event, false))).collect(),
        strip_before: before as u64,
        fields: [
            Field::memory("filter", config.filter_of(member.id)),
            Field::disk("processed", count(disk.processed.len())),
        ]
        .into(),
        ..NodeView::default()
    }
}

fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

/// The events that wait for a subscriber.
fn broker_view(record: &BrokerRecord) -> NodeView {
    let waiting: BTreeSet<Event> =
        record.sessions.iter().flat_map(|it| &it.queue).copied().collect();
    let queues = record
        .sessions
        .iter()
        .map(|session| Field::disk("queue", count(session.queue.len())).about(session.subscriber));
    let retained = record.retained.iter().map(|event| Field::disk("retained", event.number));
    NodeView {
        role: role::BROKER,
        strip: waiting.into_iter().map(|event| cell(event, false)).collect(),
        strip_is_queue: true,
        fields: queues.chain(retained).collect(),
        ..NodeView::default()
    }
}

/// An event in the colour of its topic.
fn cell(event: Event, settled: bool) -> StripCell {
    StripCell {
        hue: event.topic as u64 + 1,
        text: ShortText::format(format_args!("{}", event.number)),
        state: if settled { CellState::Settled } else { CellState::Tentative },
    }
}
