//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::locks::Config;
use crate::locks::config::{LOCK_SERVICE, STORE};
use crate::locks::lock_service::LockRecord;
use crate::locks::node_state::{Disk, Node};
use crate::locks::protocol_info::role;
use crate::locks::store::StoreRecord;
use crate::locks::worker::WorkerTask;
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, NumberBadge, ShortText, StripCell};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    match (member.id, node) {
        (LOCK_SERVICE, Some(Node::LockService(service))) => lock_view(config, &service.record),
        (LOCK_SERVICE, _) => lock_view(config, &disk.lock),
        (STORE, Some(Node::Store(record))) => store_view(record),
        (STORE, _) => store_view(&disk.store),
        (_, Some(Node::Worker(Some(work)))) => work_view(work),
        _ => NodeView { role: role::IDLE, ..NodeView::default() },
    }
}

/// The holder of the lock is working too, once it has the value.
pub(crate) fn hidden_roles(node: Option<&Node>) -> Vec<u8> {
    let is_working = matches!(node, Some(Node::Worker(Some(work))) if work.value().is_some());
    Vec::from_iter(is_working.then_some(role::WORKING))
}

/// A token has the same colour everywhere.
fn badge(token: u64) -> Option<NumberBadge> {
    (token > 0).then_some(NumberBadge { number: token })
}

fn cell(hue: u64, text: ShortText, state: CellState) -> Vec<StripCell> {
    [StripCell { hue, text, state }].into()
}

/// The lock service, with the worker that has the lock.
fn lock_view(config: &Config, record: &LockRecord) -> NodeView {
    let holder = record.holder;
    let name = |holder| ShortText::format(format_args!("{holder}"));
    NodeView {
        role: match holder {
            _ if config.compare_and_set => role::IDLE,
            Some(_) => role::LOCK_IS_LENT,
            None => role::LOCK_IS_FREE,
        },
        badge: badge(record.token).filter(|_| !config.compare_and_set),
        strip: holder
            .map(|holder| cell(record.token, name(holder), CellState::Settled))
            .unwrap_or_default(),
        fields: [Field::disk("holder", holder), Field::disk("token", record.token)].into(),
        ..NodeView::default()
    }
}

/// The store, with its value.
fn store_view(record: &StoreRecord) -> NodeView {
    let value = ShortText::format(format_args!("{}", record.value));
    NodeView {
        role: role::STORE,
        badge: badge(record.highest_token),
        strip: cell(record.last_token, value, CellState::Settled),
        fields: [
            Field::disk("value", record.value),
            Field::disk("additions", record.additions),
            Field::disk("highest-token", record.highest_token),
        ]
        .into(),
        ..NodeView::default()
    }
}

/// A worker that works for a client, with the sum that it wants to write.
fn work_view(work: &WorkerTask) -> NodeView {
    let sum = |value| ShortText::format(format_args!("{value}+1"));
    let value = work.value();
    NodeView {
        role: match (work.lease, value) {
            (Some(_), _) => role::HOLDER,
            (None, Some(_)) => role::WORKING,
            (None, None) => role::WAITING,
        },
        badge: badge(work.token()),
        strip: value
            .map(|value| cell(work.token(), sum(value), CellState::Tentative))
            .unwrap_or_default(),
        fields: [
            Field::memory("read", value),
            Field::memory("token", Some(work.token()).filter(|token| *token > 0)),
        ]
        .into(),
        ..NodeView::default()
    }
}
