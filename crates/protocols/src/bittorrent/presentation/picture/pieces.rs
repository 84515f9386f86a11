//! The table of who has which piece.

use super::{Moment, file, overdue, under_way};
use alloc::collections::BTreeSet;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};

/// `look` gives the colour of a sound piece at a running peer, and whether it is filled.
pub(super) fn grid(
    moment: &Moment<'_>,
    title: Phrase,
    look: impl Fn(NodeId, u32) -> (Tint, bool),
) -> Grid {
    let (peers, late) = (moment.node_ids(), overdue(moment));
    let mut asked: BTreeSet<_> = under_way(moment).map(|it| (it.to, it.piece)).collect();
    for (peer, node, _) in moment.nodes() {
        for (&other, known) in node.into_iter().flat_map(|node| &node.peers) {
            // A request that is on its way, or waits for its turn, has no cell yet.
            let Some(((piece, _), sender)) = known.asked.zip(moment.memory(other)) else {
                continue;
            };
            let is_waiting = sender.uploads.contains(&(peer.id, piece))
                || moment.in_flight.iter().any(|&(from, to, _)| (from, to) == (peer.id, other));
            asked.extend((!is_waiting).then_some((peer.id, piece)));
        }
    }
    let cell = |peer: NodeId, piece: u32| {
        let file = file(moment, peer);
        let (words, (tint, is_filled)) = match file.pieces.contains(&piece) {
            true if file.damaged.contains(&piece) => (Phrase::new("cross"), (Tint::Warning, true)),
            true if moment.memory(peer).is_none() => (Phrase::of(piece), (Tint::Quiet, false)),
            true => (Phrase::of(piece), look(peer, piece)),
            false if late.iter().any(|it| (it.to, it.piece) == (peer, piece)) => {
                (Phrase::new("is-missing"), (Tint::Warning, true))
            }
            false if asked.contains(&(peer, piece)) => {
                (Phrase::new("is-coming"), (Tint::Quiet, false))
            }
            false => return None,
        };
        Some(Cell::new(words, tint, is_filled))
    };
    let mut grid = Grid::new(title, &peers);
    for piece in 1..=moment.config.pieces {
        let cells = peers.iter().map(|peer| cell(*peer, piece));
        grid.columns.push(Column::new(Phrase::of(piece), cells.collect()));
    }
    grid
}
