//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::shop::config::{DATABASE, GATEWAY, LOGIN, ORDERS, PAYMENT};
use crate::shop::node_state::{Disk, Gateway, Node, OrderState, Orders, Payment};
use crate::shop::protocol_info::role;
use crate::shop::{Config, services};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, ShortText, StripCell};

/// How many orders or payments are drawn next to a node.
const STRIP_MAX: usize = 8;

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    match (member.id, node) {
        (GATEWAY, Some(Node::Gateway(gateway))) => gateway_view(config, gateway),
        (GATEWAY, _) => NodeView::default(),
        (ORDERS, Some(Node::Orders(orders))) => orders_view(orders),
        (PAYMENT, _) => records_view(role::PAYMENT, &disk.payments, |payment| match payment {
            Payment::Charged => (1, CellState::Settled, "charged"),
            Payment::Returned => (2, CellState::Settled, "not-charged"),
        }),
        (DATABASE, _) => {
            let view = records_view(role::DATABASE, &disk.orders, |order| match order {
                OrderState::Reserved => (3, CellState::Tentative, "reserved"),
                OrderState::Complete => (1, CellState::Settled, "complete"),
                OrderState::Cancelled => (2, CellState::Settled, "cancelled"),
            });
            let left = config.items.saturating_sub(services::sold(&disk.orders));
            let left = Field::disk("items", left as u64);
            NodeView { fields: view.fields.into_iter().chain([left]).collect(), ..view }
        }
        (ORDERS, _) => NodeView { role: role::ORDERS, ..NodeView::default() },
        (LOGIN, _) => NodeView { role: role::LOGIN, ..NodeView::default() },
        _ => NodeView { role: role::CATALOGUE, ..NodeView::default() },
    }
}

/// The requests on which the gateway works, then those that wait.
fn gateway_view(config: &Config, gateway: &Gateway) -> NodeView {
    let cell = |number: u32, state| StripCell {
        hue: 1,
        text: ShortText::format(format_args!("{number}")),
        state,
    };
    let active = gateway.visits.keys().map(|number| cell(*number, CellState::Settled));
    let waiting = gateway.waiting.iter().map(|(id, _)| cell(id.0 + 1, CellState::Tentative));
    let is_full = gateway.visits.len() >= config.workers;
    NodeView {
        role: if is_full { role::FULL } else { role::GATEWAY },
        strip: active.chain(waiting).collect(),
        strip_is_queue: true,
        fields: Vec::from([
            Field::memory("active", gateway.visits.len() as u64),
            Field::memory("waiting", gateway.waiting.len() as u64),
        ]),
        ..NodeView::default()
    }
}

fn orders_view(orders: &Orders) -> NodeView {
    let cell = |number: &u32| StripCell {
        hue: 3,
        text: ShortText::format(format_args!("{number}")),
        state: CellState::Tentative,
    };
    let is_open = orders.breaker.open_until.is_some();
    NodeView {
        role: if is_open { role::BREAKER_OPEN } else { role::ORDERS },
        strip: orders.open.keys().map(cell).collect(),
        strip_is_queue: true,
        fields: Vec::from([
            Field::memory("open", orders.open.len() as u64),
            Field::memory("failures", orders.breaker.failures),
        ]),
        ..NodeView::default()
    }
}

/// The last orders or payments on a disk, and how many there are of each kind.
fn records_view<T: Copy>(
    role: u8,
    records: &BTreeMap<u32, T>,
    look: impl Fn(T) -> (u64, CellState, &'static str),
) -> NodeView {
    let hidden = records.len().saturating_sub(STRIP_MAX);
    let cell = |(number, record): (&u32, &T)| {
        let (hue, state, _) = look(*record);
        StripCell { hue, text: ShortText::format(format_args!("{number}")), state }
    };
    let mut counts: BTreeMap<&'static str, u64> = BTreeMap::new();
    for record in records.values() {
        *counts.entry(look(*record).2).or_default() += 1;
    }
    NodeView {
        role,
        strip: records.iter().skip(hidden).map(cell).collect(),
        strip_before: hidden as u64,
        fields: counts.into_iter().map(|(id, count)| Field::disk(id, count)).collect(),
        ..NodeView::default()
    }
}
