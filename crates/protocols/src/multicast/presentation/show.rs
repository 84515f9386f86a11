//! How servers are drawn. The ids used here have their texts in `en.ftl`.

use crate::multicast::config::{Config, Order, SEQUENCER};
use crate::multicast::message::GroupMessage;
use crate::multicast::node_state::Disk;
use crate::multicast::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{CellState, Field, NodeId, NodeView, NumberBadge, StatusWord, StripCell};

/// How many messages are shown beside a server.
const CELLS_MAX: usize = 8;

/// A server: the messages that it has delivered, and those that it holds back.
pub(crate) fn node_view(config: &Config, disk: &Disk, id: NodeId) -> NodeView {
    let mut strip = cells(disk, CELLS_MAX);
    strip.drain(..strip.len().saturating_sub(CELLS_MAX));
    let before = disk.deliveries as usize + disk.held_back.len() - strip.len();
    let numbers = config.order == Order::Sequencer && id == SEQUENCER;
    NodeView {
        role: match disk {
            _ if !disk.held_back.is_empty() => role::HOLDS_BACK,
            _ if disk.early > 0 => role::OUT_OF_ORDER,
            _ => role::IN_ORDER,
        },
        badge: disk.balance.map(|number| NumberBadge { number }),
        strip,
        strip_before: before as u64,
        marks: numbers.then_some(StatusWord { id: "sequencer", about: None }).into_iter().collect(),
        fields: fields(config, disk),
        ..NodeView::default()
    }
}

/// A server that has delivered a message too early can hold back another.
pub(crate) fn hidden_roles(disk: &Disk) -> Vec<u8> {
    Vec::from_iter((disk.early > 0).then_some(role::OUT_OF_ORDER))
}

/// All messages: delivered ones in this order, then those that are held back.
pub(crate) fn full_strip(disk: &Disk) -> Vec<StripCell> {
    cells(disk, usize::MAX)
}

/// Up to so many of the last delivered messages, then those that are held back.
fn cells(disk: &Disk, count: usize) -> Vec<StripCell> {
    let cell = |message: &GroupMessage, state| StripCell {
        hue: u64::from(message.id.server().0) + 1,
        text: message.content.label(),
        state,
    };
    let delivered = disk.last_deliveries(count).into_iter();
    let delivered = delivered.map(|message| cell(message, CellState::Settled));
    let held_back = disk.held_back.iter().filter_map(|id| disk.messages.get(id));
    delivered.chain(held_back.map(|message| cell(message, CellState::Tentative))).collect()
}

/// The messages themselves, of which the panel has only the number.
pub(crate) fn whole_field(disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    let text = |message: &GroupMessage| WholeValue::new([message.content.label()]);
    let held_back = disk.held_back.iter().filter_map(|id| disk.messages.get(id));
    match id {
        "deliveries" => Some(disk.deliveries().map(text).collect()),
        "hold-back-queue" => Some(held_back.map(text).collect()),
        "arrivals" => Some(disk.messages.values().map(text).collect()),
        _ => None,
    }
}

fn fields(config: &Config, disk: &Disk) -> Vec<Field> {
    let last = disk.deliveries().next_back();
    let held_back = u32::try_from(disk.held_back.len()).unwrap_or(u32::MAX);
    let mut fields = Vec::from([
        Field::disk("delivered", disk.deliveries),
        Field::disk("held-back", held_back),
        Field::disk("last", last.map(|message| message.content.label())),
        Field::disk("balance", disk.balance),
    ]);
    if config.is_total() {
        fields.push(Field::disk("clock", disk.clock));
    } else {
        fields.push(Field::disk("early", disk.early));
    }
    fields
}
