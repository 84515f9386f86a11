//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::dht::config::Config;
use crate::dht::lookup::Purpose;
use crate::dht::node_state::{Node, Stage};
use crate::dht::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::{Field, NodeId, NodeView, OverlayLink};

/// A node, with its neighbours, and with its fingers while it looks up something.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, id: NodeId) -> NodeView {
    let position = Field::disk("position", config.position(id));
    let Some(node) = node else {
        return NodeView { fields: Vec::from([position]), ..NodeView::default() };
    };
    let for_client = |purpose| matches!(purpose, Purpose::Client(..));
    let searches = node.lookups.values().any(|lookup| for_client(lookup.purpose));
    let mut fields = Vec::from([position]);
    fields.extend(fields_of(config, node, id));
    NodeView {
        role: match node.stage {
            Stage::Member if searches => role::SEARCHING,
            Stage::Member => role::MEMBER,
            Stage::Joining(_) => role::JOINING,
            Stage::Outside => role::OUTSIDE,
        },
        overlay_links: Some(links(node, searches)),
        fields,
        ..NodeView::default()
    }
}

/// The links to its neighbours are strong: if two nodes agree on being neighbours, the link between
/// them is a part of the ring.
fn links(node: &Node, searches: bool) -> Vec<OverlayLink> {
    let neighbours = [node.successors.first().copied(), node.predecessor];
    let fingers = node.known().filter(|_| searches);
    let mut shown: Vec<NodeId> = neighbours.into_iter().flatten().chain(fingers).collect();
    shown.sort_unstable();
    shown.dedup();
    let link = |to| OverlayLink { to, strong: neighbours.contains(&Some(to)) };
    shown.into_iter().map(link).collect()
}

fn fields_of(config: &Config, node: &Node, id: NodeId) -> Vec<Field> {
    let found = node.last_found;
    let mut fields = Vec::from([
        Field::memory("predecessor", node.predecessor),
        Field::memory("successor", node.successors.first().copied()),
    ]);
    let others = node.successors.iter().skip(1);
    fields.extend(others.map(|other| Field::memory("next-successor", *other)));
    let mut fingers: Vec<NodeId> = node.fingers.iter().flatten().copied().collect();
    fingers.sort_by_key(|finger| config.position(id).distance_to(config.position(*finger)));
    fingers.dedup();
    fields.extend(fingers.into_iter().map(|finger| Field::memory("finger", finger)));
    fields.push(Field::memory("found", found.map(|found| found.text.label())));
    fields.push(Field::memory("owner", found.map(|found| found.owner)));
    fields.push(Field::memory("hops", found.map(|found| found.hops)));
    fields
}
