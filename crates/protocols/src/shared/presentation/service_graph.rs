//! What the graphs of services have in common: boxes that say what each node did last.

use super::picture_parts::{last_crash, show};
use super::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Graph, Illustrated, Illustration, Phrase, Row, SideCount,
    Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, Protocol};

/// The graph of these boxes and links, which every view of a service starts from.
pub(crate) fn linked(
    mut cards: Vec<Card>,
    links: Vec<Trail>,
    structure: Structure,
    graph: Graph,
) -> Illustration {
    // A view may give one box more lines, and the others must not grow with it.
    cards.iter_mut().for_each(|card| card.box_lines = card.box_lines.or(graph.box_lines));
    Illustration {
        cards,
        trails: Some(links),
        structure,
        graph: Some(graph),
        ..Illustration::default()
    }
}

/// Shortens the boxes of all other nodes to their first line, because a figure says the rest.
pub(crate) fn keep_rows_of(picture: &mut Illustration, nodes: &[NodeId]) {
    for (card, node) in picture.cards.iter_mut().zip((0..).map(NodeId)) {
        if !nodes.contains(&node) {
            card.box_lines = Some(1);
            let kept = usize::from(card.status.is_none());
            card.rows.iter_mut().skip(kept).for_each(|row| row.is_detail = true);
        }
    }
    fit_lines(picture);
}

/// Gives a box these rows below its status, in place of its own.
pub(crate) fn set_rows(picture: &mut Illustration, node: NodeId, rows: Vec<Row>) {
    let card = &mut picture.cards[node.index()];
    card.box_lines = Some(u8::try_from(1 + rows.len()).unwrap_or(u8::MAX));
    card.rows = rows;
    fit_lines(picture);
}

fn fit_lines(picture: &mut Illustration) {
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = picture.cards.iter().filter_map(|card| card.box_lines).max();
    }
}

/// Gives a figure the whole stage, and each box one line.
pub(crate) fn fill_stage(picture: &mut Illustration, figure: Figure) {
    keep_rows_of(picture, &[]);
    show(picture, figure, FigurePlace::Alone);
}

/// A graph of boxes with so many lines, in which a side needs one running node of each group.
pub(crate) fn needing_each(lines: u8, groups: &[Vec<NodeId>]) -> Graph {
    let mut graph = Graph::of_boxes(lines);
    graph.count = SideCount::Quorums(groups.iter().map(|group| (group.clone(), 1)).collect());
    graph
}

/// Gives a box its status, and takes its filling away.
pub(crate) fn set_status(card: &mut Card, status: Phrase, tint: Tint) {
    (card.status, card.tint, card.is_filled) = (Some(status), Some(tint), false);
}

/// Describes the last note of a node since it started. Each deed is a kind of note with the id and
/// the colour of its phrase, which gets the note's `argument`.
pub(crate) fn last_deed<P: Protocol>(
    moment: &Illustrated<'_, P>,
    node: NodeId,
    deeds: &[(u8, &'static str, Tint)],
    argument: &'static str,
) -> Option<(Phrase, Tint)> {
    let kinds: Vec<u8> = deeds.iter().map(|(kind, ..)| *kind).collect();
    let noted = moment.notes(&kinds).into_iter().rfind(|noted| noted.node == node)?;
    let (_, id, tint) = deeds.iter().find(|(kind, ..)| *kind == noted.kind)?;
    let is_current = Some(noted.time) > last_crash(moment.past, node);
    is_current.then(|| (Phrase::new(id).with(argument, noted.value(argument)), *tint))
}

/// A value whose text has no arguments.
pub(crate) fn words(id: &'static str, tint: Tint) -> Content {
    Content::Words(Phrase::new(id), tint)
}

/// A count in memory.
pub(crate) fn number_row(label: &'static str, count: usize) -> Row {
    Row::memory(label, Content::plain(Phrase::of(count as u64)))
}

/// A queue on disk, whose label `in-queue` has its length.
pub(crate) fn queue_row(cells: Content, len: usize) -> Row {
    Row::new(counted("in-queue", len), if len == 0 { Content::Blank } else { cells }).on_disk()
}
