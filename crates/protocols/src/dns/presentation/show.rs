//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::dns::node_state::{Disk, Node, Resolver};
use crate::dns::protocol_info::role;
use crate::dns::{Address, Config, Zone};
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeId, NodeView, ShortText, StripCell, Value};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, id: NodeId) -> NodeView {
    let role = match config.zone_of(id) {
        Some(Zone::Root) => role::ROOT,
        Some(Zone::Org) => role::ORG,
        Some(Zone::Example) => role::EXAMPLE,
        None if Some(id) == config.stranger() => role::STRANGER,
        None => role::RESOLVER,
    };
    match node {
        Some(Node::Resolver(resolver)) => resolver_view(resolver),
        Some(Node::NameServer(..) | Node::Stranger) | None => {
            let addresses = disk.addresses.iter();
            let fields = addresses.flat_map(|(name, address)| {
                [Field::disk("name", *name), Field::disk("address", *address)]
            });
            NodeView { role, fields: fields.collect(), ..NodeView::default() }
        }
    }
}

fn resolver_view(resolver: &Resolver) -> NodeView {
    let waiting = resolver.lookups.values().map(|lookup| lookup.clients.len()).sum::<usize>();
    let mut fields = Vec::from([
        Field::memory("answers", resolver.answers),
        Field::memory("waiting", waiting as u32),
    ]);
    for entry in resolver.addresses.entries() {
        fields.push(Field::memory("name", entry.key));
        fields.push(Field::memory("address", address_value(entry.value)));
    }
    let zones = resolver.zones.entries().iter();
    fields.extend(zones.map(|entry| Field::memory("zone", entry.key.word())));
    let entries = resolver.addresses.entries().iter();
    NodeView {
        role: if waiting > 0 { role::ASKING } else { role::RESOLVER },
        strip: entries.map(|entry| cell(entry.value)).collect(),
        fields,
        ..NodeView::default()
    }
}

/// The end of an address that the resolver remembers.
fn cell(address: Option<Address>) -> StripCell {
    let number = address.map_or(0, |Address(number)| number);
    let text = match address {
        Some(Address(number)) => ShortText::format(format_args!(".{number}")),
        None => ShortText::new("–"),
    };
    StripCell { hue: number.into(), text, state: CellState::Settled }
}

pub(crate) fn address_value(address: Option<Address>) -> Value {
    address.map_or(Value::Word("none"), Into::into)
}
