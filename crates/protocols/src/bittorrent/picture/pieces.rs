//! The table of who has which piece. What the picture is about is filled, and the rest is pale.

use super::super::config::FIRST_SEED;
use super::super::protocol_info::note;
use super::super::{Disk, Message};
use super::{FROM_OTHERS, FROM_SEED, Moment, files, marks_seed, overdue, sent, under_way};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// The last piece of each peer that did not have the right hash.
fn discarded(moment: &Moment<'_>, rows: usize) -> Column {
    let mut cells = alloc::vec![None; rows];
    for (_, peer, discards) in moment.past.notes(&[note::DISCARDS]) {
        let mut cell = Cell::new(Phrase::of(discards.args[0]), Tint::Warning, true);
        cell.sign = Some(Sign::new("Trash2"));
        cells[peer.index()] = Some(cell);
    }
    Column::new(Phrase::new("discarded"), cells)
}

/// How many running leechers have a piece.
pub(super) fn copies(moment: &Moment<'_>, piece: u32) -> u64 {
    let running = moment.nodes().skip(1).filter_map(|(_, node, _)| node);
    running.filter(|it| it.file.pieces.contains(&piece)).count() as u64
}

/// Whether the picture is about this piece: it is rare, late, or the last that has spread.
fn is_subject(moment: &Moment<'_>, piece: u32) -> bool {
    let is_last = || {
        moment.past.notes(&[note::HAS_PIECE]).last().is_some_and(|it| it.2.args[0] == piece.into())
    };
    let is_over = files(moment).all(|it| it.1.pieces.len() >= moment.config.pieces as usize);
    match moment.focus {
        "copies" => copies(moment, piece) <= 1 || (is_over && is_last()),
        "late" => overdue(moment).first().map_or_else(is_last, |it| it.2 == piece),
        _ => moment.config.damages.is_none(),
    }
}

pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let peers: Vec<NodeId> = moment.members.iter().map(|peer| peer.id).collect();
    let mut coming: BTreeSet<_> = under_way(moment).map(|(_, to, piece)| (to, piece)).collect();
    for (_, to, message) in &moment.in_flight {
        if let Message::Piece { piece, .. } = message {
            coming.insert((*to, *piece));
        }
    }
    for (peer, node, _) in moment.nodes().filter(|_| moment.focus == "late") {
        let asked = node.into_iter().flat_map(|it| it.peers.values()).filter_map(|it| it.asked);
        coming.extend(asked.map(|it| (peer.id, it.0)));
    }
    let sends = moment.past.notes(&[note::SEED_SENDS]).into_iter().filter_map(|(.., sends)| {
        let [Value::Number(piece), Value::Node(to), ..] = sends.args else { return None };
        Some((to, piece))
    });
    let from_seed: BTreeSet<(NodeId, u64)> = sends.collect();
    let (late, marks_seed) = (overdue(moment), marks_seed(moment));
    let (mut grid, counts_copies) = (Grid::new(title(moment), &peers), moment.focus == "copies");
    grid.rows.extend(counts_copies.then(|| (Phrase::new("copies"), None)));
    for piece in 1..=moment.config.pieces {
        let is_subject = is_subject(moment, piece);
        let cell = |(peer, file): (NodeId, &Disk)| {
            let is_from_seed = peer == FIRST_SEED || from_seed.contains(&(peer, piece.into()));
            let (tint, filled) = match file.pieces.contains(&piece) {
                true if file.damaged.contains(&piece) => {
                    return Some(Cell::new(Phrase::new("cross"), Tint::Warning, true));
                }
                true if moment.storages[peer.index()].node.is_none() => (Tint::Quiet, false),
                true if marks_seed && is_from_seed => (FROM_SEED, true),
                true => (FROM_OTHERS, is_subject),
                false if late.iter().any(|it| (it.1, it.2) == (peer, piece)) => {
                    return Some(Cell::new(Phrase::new("is-missing"), Tint::Warning, true));
                }
                false if coming.contains(&(peer, piece)) => {
                    return Some(Cell::new(Phrase::new("is-coming"), Tint::Quiet, false));
                }
                false => return None,
            };
            Some(Cell::new(Phrase::of(piece), tint, filled))
        };
        let mut cells: Vec<_> = files(moment).map(cell).collect();
        cells.extend(counts_copies.then(|| {
            let count = copies(moment, piece);
            let tint = if count <= 1 { Tint::Warning } else { Tint::Plain };
            Some(Cell::new(Phrase::new("times").with("count", count), tint, count <= 1))
        }));
        grid.columns.push(Column::new(Phrase::of(piece), cells));
    }
    grid.key = key(moment);
    if moment.config.damages.is_some() && !moment.config.skip_hash {
        grid.columns.push(discarded(moment, grid.rows.len()));
    }
    grid
}

fn title(moment: &Moment<'_>) -> Phrase {
    match moment.focus {
        // On a phone this grid leaves no space for a line with the premise.
        "copies" if moment.config.rarest_first => Phrase::new("rarest-first"),
        "copies" => Phrase::new("at-random"),
        _ if marks_seed(moment) => sent(moment),
        _ => Phrase::new("who-has"),
    }
}

fn key(moment: &Moment<'_>) -> Vec<Cell> {
    let look = |id, tint, filled| Cell::new(Phrase::new(id).with("seed", FIRST_SEED), tint, filled);
    let mut key = Vec::new();
    if marks_seed(moment) {
        key.push(look("from-seed", FROM_SEED, true));
        key.extend(moment.config.swarm.then(|| look("from-others", FROM_OTHERS, true)));
    }
    key.extend(match moment.focus {
        "copies" => None,
        "late" => Some(look("asked-for", Tint::Quiet, false)),
        _ => Some(look("coming", Tint::Quiet, false)),
    });
    key.extend(match moment.config.damages {
        Some(_) if moment.config.skip_hash => Some(look("damaged", Tint::Warning, true)),
        Some(_) => Some(look("wrong-hash", Tint::Warning, true)),
        None => (moment.focus == "late").then(|| look("awaited", Tint::Warning, true)),
    });
    key
}
