//! The graph, from which every view starts: each peer as a disc, with the pieces that it has.

use super::{
    FROM_OTHERS, FROM_SEED, GRID_MAX, Moment, all_have_file, file, has_file, overdue, peer_disc,
    swarm, tint_from, under_way,
};
use crate::bittorrent::config::FIRST_SEED;
use crate::shared::presentation::picture_parts::{key_of_discs, labelled, show};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Graph, Grid, Illustration, Phrase, Row, SideCount,
    Structure, Tint,
};

/// A disc has space for so many pieces beside it, and its status for the numbers of so many.
const CELLS_MAX: u32 = 6;
const NAMED_MAX: usize = 3;

/// The peers with what they lack, and who is sending to whom. A few pieces stand in a table, or
/// beside the discs where that has no space.
pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, nodes(moment));
    let uploads = under_way(moment).map(|it| it.arrow("piece", tint_from(it.from)));
    picture.trails = (!all_have_file(moment)).then(|| uploads.collect());
    let Some(graph) = &mut picture.graph else { return picture };
    graph.count =
        SideCount::Nodes(moment.members.iter().map(|it| has_file(moment, it.id)).collect());
    if config.pieces > CELLS_MAX || config.leechers >= GRID_MAX {
        return picture;
    }
    let grid = swarm::grid(moment);
    for (card, peer) in picture.cards.iter_mut().zip(moment.node_ids()) {
        card.status = lack(moment, peer).or(card.status.take());
        card.rows = [pieces(moment, peer, &grid)].into();
    }
    (graph.disc_lines, graph.figure_has_logs, graph.ring) = (2, true, None);
    graph.key.clone_from(&grid.key);
    graph.key.push(labelled("missing", Tint::Quiet, false));
    show(&mut picture, Figure::Grid(grid), FigurePlace::Right(38));
    picture
}

/// Bare discs in a circle, each with a ring for its share of the file.
pub(super) fn nodes(moment: &Moment<'_>) -> Illustration {
    let late = overdue(moment);
    let card = |peer| card(moment, peer, late.iter().any(|transfer| transfer.to == peer));
    let (mut picture, mut graph) = (Illustration::default(), Graph::default());
    picture.cards = moment.node_ids().into_iter().map(card).collect();
    graph.key = key_of_discs(&picture.cards);
    graph.ring = Some(Phrase::new("share"));
    picture.graph = Some(graph);
    picture.structure = Structure::Ring;
    picture.has_much_traffic = true;
    picture
}

fn card(moment: &Moment<'_>, peer: NodeId, is_waiting: bool) -> Card {
    let (config, file) = (moment.config, file(moment, peer));
    let mut card = match peer {
        _ if config.damages == Some(peer) => peer_disc("damages", FROM_SEED, true),
        _ if !file.damaged.is_empty() => peer_disc("has-damage", Tint::Warning, true),
        FIRST_SEED if config.damages.is_none() => {
            peer_disc(if config.swarm { "first-seed" } else { "server" }, FROM_SEED, true)
        }
        _ if is_waiting => peer_disc("waits", Tint::Warning, true),
        _ if has_file(moment, peer) => peer_disc("has-file", FROM_OTHERS, true),
        _ if config.free_rider == Some(peer) => peer_disc("free-rider", Tint::Warning, false),
        _ => peer_disc("leecher", Tint::Quiet, false),
    };
    if !has_file(moment, peer) {
        let share = Content::Meter(file.pieces.len() as u64, config.pieces.into(), FROM_OTHERS);
        card.rows.push(Row::new(Phrase::default(), share).on_disk());
    }
    card
}

/// The pieces that an ordinary leecher lacks.
fn lack(moment: &Moment<'_>, peer: NodeId) -> Option<Phrase> {
    let (config, file) = (moment.config, file(moment, peer));
    let missing = (1..=config.pieces).filter(|piece| !file.pieces.contains(piece));
    let is_special = [config.damages, config.free_rider].contains(&Some(peer));
    match missing.clone().count() {
        _ if is_special || !file.damaged.is_empty() => None,
        0 => None,
        1..=NAMED_MAX => {
            Some(Phrase::new("lacks").with_phrase("pieces", Phrase::list(missing.map(Phrase::of))))
        }
        count => Some(Phrase::new("lacks-many").with("count", count as u64)),
    }
}

/// The row of a peer in the table.
fn pieces(moment: &Moment<'_>, peer: NodeId, grid: &Grid) -> Row {
    let cells = (1..).zip(&grid.columns).map(|(piece, column)| match &column.cells[peer.index()] {
        Some(cell) if file(moment, peer).pieces.contains(&piece) => {
            Cell::new(cell.text.clone(), cell.tint, true)
        }
        _ => Cell::new(Phrase::of(piece), Tint::Quiet, false),
    });
    Row::new(Phrase::default(), Content::Log(cells.collect(), 0)).on_disk()
}
