//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::cache::config::ORIGIN;
use crate::cache::node_state::{Disk, Edge, Node, Origin};
use crate::cache::protocol_info::role;
use faultline_kernel::{CellState, Field, NodeId, NodeView, ShortText, StripCell};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, id: NodeId) -> NodeView {
    let view = match node {
        Some(Node::Origin(node)) => origin_view(node),
        Some(Node::Edge(node)) => edge_view(node),
        None => {
            let role = if id == ORIGIN { role::ORIGIN } else { role::EDGE };
            NodeView { role, ..NodeView::default() }
        }
    };
    let pages = disk.pages.iter();
    let pages = pages.map(|(page, version)| Field::disk("page", with_version(*page, *version)));
    NodeView { fields: view.fields.iter().cloned().chain(pages).collect(), ..view }
}

fn origin_view(origin: &Origin) -> NodeView {
    let state = |place| if place == 0 { CellState::Settled } else { CellState::Tentative };
    let queue = origin.queue.iter().enumerate();
    NodeView {
        role: role::ORIGIN,
        strip: queue.map(|(place, (.., page))| cell(*page, 1, state(place))).collect(),
        strip_is_queue: true,
        fields: [Field::memory("queue", origin.queue.len() as u32)].into(),
        ..NodeView::default()
    }
}

fn edge_view(edge: &Edge) -> NodeView {
    let entries = edge.cache.entries();
    let copies = entries.iter().map(|it| Field::memory("copy", with_version(it.key, it.value)));
    let unsent = edge.writes.values().filter(|write| write.is_answered).count();
    let fields = [
        Field::memory("hits", edge.hits),
        Field::memory("misses", edge.misses),
        Field::memory("waiting", edge.reads.len() as u32),
        Field::memory("unsent", unsent as u32),
    ];
    NodeView {
        role: if edge.reads.is_empty() { role::EDGE } else { role::ASKING },
        strip: entries.iter().map(|it| cell(it.key, it.value, CellState::Settled)).collect(),
        strip_is_queue: true,
        fields: fields.into_iter().chain(copies).collect(),
        ..NodeView::default()
    }
}

/// A page; its colour tells the version.
fn cell(page: u32, version: u32, state: CellState) -> StripCell {
    StripCell { hue: version.into(), text: ShortText::format(format_args!("{page}")), state }
}

pub(crate) fn with_version(page: u32, version: u32) -> ShortText {
    ShortText::format(format_args!("{page}, version {version}"))
}
