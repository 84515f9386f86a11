//! How sites are drawn. The ids used here have their texts in `en.ftl`.

use crate::antientropy::Config;
use crate::antientropy::item::{Item, Key, Store};
use crate::antientropy::node_state::{Disk, Node};
use crate::antientropy::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{CellState, Field, NodeSpec, NodeView, ShortText, StripCell};

/// The limit on cells under a site, and the keys that have a line in the inspector.
const CELLS_MAX: usize = 8;
pub(crate) const NAMED_KEYS: [&str; 4] = ["a", "b", "c", "d"];

/// A site; while it is down, the content of its disk.
pub(crate) fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
    let items = node.map_or(&disk.items, |node| &node.items);
    let durable = |key: &Key, item: &Item| disk.items.get(key) == Some(item);
    let cell = |(key, item): (&Key, &Item)| StripCell {
        hue: u64::from(item.timestamp.by.0) + 1,
        text: text(item),
        state: if durable(key, item) { CellState::Settled } else { CellState::Tentative },
    };
    let before = items.len().saturating_sub(CELLS_MAX);
    NodeView {
        role: role(items),
        strip: items.iter().skip(before).map(cell).collect(),
        strip_before: before as u64,
        fields: fields(node, items),
        ..NodeView::default()
    }
}

/// A site has a value even if the latest change has deleted another key.
pub(crate) fn hidden_roles(items: &Store) -> Vec<u8> {
    let has_value = items.values().any(|item| !item.is_certificate());
    Vec::from_iter(has_value.then_some(role::HOLDS_VALUE))
}

/// The kind of the latest version.
fn role(items: &Store) -> u8 {
    match items.values().max_by_key(|item| item.timestamp) {
        None => role::EMPTY,
        Some(item) if item.is_certificate() => role::DELETED,
        Some(_) => role::HOLDS_VALUE,
    }
}

/// The value, or a dagger for a death certificate.
pub(crate) fn text(item: &Item) -> ShortText {
    item.value.map_or(ShortText::new("†"), |value| value.label())
}

/// All items, each like `a=blue`. The panel has only the first.
pub(crate) fn whole_field(items: &Store, id: &str) -> Option<Vec<WholeValue>> {
    let item = |(key, item): (&Key, &Item)| {
        WholeValue::new([key.label(), ShortText::new("="), text(item)])
    };
    (id == "database").then(|| items.iter().map(item).collect())
}

fn fields(node: Option<&Node>, items: &Store) -> Vec<Field> {
    let count = |items: &Store| items.len() as u64;
    let named = NAMED_KEYS.iter().zip((0..).map(Key));
    let mut fields: Vec<Field> =
        named.map(|(id, key)| Field::disk(id, items.get(&key).map(text))).collect();
    fields.extend([
        Field::disk("items", count(items)),
        Field::memory("asleep", node.map(|node| count(&node.dormant))),
        Field::memory("sent", node.map(|node| node.bytes_sent)),
    ]);
    fields
}
