//! How peers are drawn. The ids used here have their texts in `en.ftl`.

use crate::bittorrent::protocol_info::role;
use crate::bittorrent::{Config, Disk, Node};
use faultline_kernel::{
    CellState, Field, NodeId, NodeView, NumberBadge, OverlayLink, ShortText, StatusWord, StripCell,
};

/// A peer, or its disk while it is down. A strong link is one between two that send to each other.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, me: NodeId) -> NodeView {
    let file = node.map_or(disk, |node| &node.file);
    let count = file.pieces.len() as u32;
    let sent = node.map(|node| Field::memory("sent", node.sent));
    let marks = [(config.free_rider, "free-rider"), (config.damages, "damages")];
    let marks = marks.into_iter().filter(|(node, _)| *node == Some(me));
    let unchoked = node.into_iter().flat_map(|node| &node.peers).filter(|(_, it)| it.unchoked);
    let links = unchoked.map(|(id, _)| OverlayLink { to: *id, strong: true });
    NodeView {
        role: match count {
            _ if count == config.pieces => role::SEED,
            0 => role::NEWCOMER,
            _ => role::LEECHER,
        },
        badge: Some(NumberBadge { number: count.into() }),
        strip: (1..=config.pieces).map(|piece| cell(piece, file)).collect(),
        marks: marks.map(|(_, id)| StatusWord { id, about: None }).collect(),
        overlay_links: Some(links.collect()),
        fields: [Field::disk("pieces", count)].into_iter().chain(sent).collect(),
        ..NodeView::default()
    }
}

/// A piece, by its number. It is hollow if the peer lacks it.
fn cell(piece: u32, file: &Disk) -> StripCell {
    let has = file.pieces.contains(&piece);
    StripCell {
        hue: piece.into(),
        // With this text in all cells, the numbers are shown.
        text: ShortText::new("–"),
        state: if has { CellState::Settled } else { CellState::Tentative },
    }
}
