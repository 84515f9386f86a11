//! The partial views: the neighbours of each node, and its spares.

use super::{Moment, ROWS_MAX, joins, links};
use crate::broadcast::Node;
use crate::broadcast::protocol_info::note;
use crate::shared::presentation::picture_parts::{disc, key_of_discs, labelled, with_figure};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Column, Density, Figure, FigurePlace, Graph, Grid, Illustration, Noted, Phrase,
    Tint, Trail,
};

/// How many nodes have a row if the scenario or the reader names some. So few rows stand
/// below the nodes, and more beside them.
const NAMED_ROWS: usize = 2;
/// How many places of a view have a column.
const PLACES_MAX: u32 = 5;
/// How many of the latest ends of new links are looked at.
const REPAIRS_MAX: usize = 32;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let subject = &moment.subject;
    let are_named = !subject.required.is_empty() && subject.event.is_none();
    let rows = subject.choose(&moment.node_ids(), if are_named { NAMED_ROWS } else { ROWS_MAX });
    let is_below = rows.len() <= NAMED_ROWS;
    let cards = moment
        .nodes()
        .map(|(_, node, _)| node.map_or_else(Card::default, |node| look(moment, node)))
        .collect();
    let place = if is_below { FigurePlace::Below(28) } else { FigurePlace::Right(44) };
    let mut picture = with_figure(cards, Figure::Grid(grid(moment, &rows, is_below)), place);
    picture.density = Some(Density::Dense);
    let mut links = neighbours(moment);
    // If the subject is a single node, the discs say what each is to it, and only its links remain.
    if let [centre] = subject.required[..]
        && let Some(node) = moment.memory(centre)
    {
        links.retain(|link| node.active_view.iter().any(|peer| joins(link, centre, peer.id)));
        picture.cards = moment.node_ids().into_iter().map(|id| seen_by(node, id)).collect();
        picture.cards[centre.index()] = disc(Phrase::new("centre"), Tint::Hue(1), true);
        if is_below {
            picture.figure_place = FigurePlace::Below(36);
            picture.density = Some(Density::Medium);
        }
    }
    // No broadcast plays a part here, so the discs have other meanings than in the graph.
    let graph = Graph { key: key_of_discs(&picture.cards), ..Graph::default() };
    picture.graph = Some(graph);
    picture.trails = Some(links);
    picture.has_much_traffic = true;
    picture
}

/// The links, of which those stand out that are dead, one-sided, or newer than the last crash.
fn neighbours(moment: &Moment<'_>) -> Vec<Trail> {
    let crashed = moment.past.crashes().pop().map(|(time, _)| time);
    let made = moment.notes(&[note::LINKS]).into_iter().rev().take(REPAIRS_MAX);
    let repairs: Vec<Noted> =
        made.filter(|it| crashed.is_some_and(|time| time < it.time)).collect();
    let lacks = |node, other| moment.memory(node).is_some_and(|it| !it.has_neighbour(other));
    let is_newcomer = |node| {
        moment
            .memory(node)
            .is_some_and(|it| it.active_view.is_empty() && it.passive_view.is_empty())
    };
    let mut links = links(moment);
    for link in &mut links {
        let is_made =
            |it: &Noted| it.node_id("peer").is_some_and(|peer| joins(link, it.node, peer));
        let is_dead = moment.memory(link.from).is_none() || moment.memory(link.to).is_none();
        let (tint, words) = if is_dead {
            (Tint::Warning, None)
        } else if repairs.iter().any(is_made) {
            (Tint::Hue(2), Some("new-link"))
        } else if is_newcomer(link.from) || is_newcomer(link.to) {
            (Tint::Quiet, Some("one-sided"))
        } else if lacks(link.from, link.to) || lacks(link.to, link.from) {
            (Tint::Quiet, None)
        } else {
            (Tint::Good, None)
        };
        link.is_weak = is_dead;
        link.tint = tint;
        link.words = words.map(Phrase::new);
    }
    // The legend shows the first one.
    links.sort_by_key(|link| link.tint != Tint::Good);
    links
}

fn look(moment: &Moment<'_>, node: &Node) -> Card {
    let (wanted, peers) = (moment.config.active_view, &node.active_view);
    let has_dead = peers.iter().any(|peer| moment.memory(peer.id).is_none());
    let (status, tint, is_filled) = match peers.len() {
        0 => ("alone", Tint::Quiet, false),
        count if count < wanted as usize => ("too-few", Tint::Good, false),
        _ if has_dead => ("has-dead-links", Tint::Warning, false),
        _ => ("enough", Tint::Good, true),
    };
    disc(Phrase::new(status).with("count", wanted), tint, is_filled)
}

fn seen_by(node: &Node, other: NodeId) -> Card {
    match (node.has_neighbour(other), node.passive_view.contains(&other)) {
        (true, true) => disc(Phrase::new("both"), Tint::Warning, true),
        (true, false) => disc(Phrase::new("neighbour"), Tint::Good, true),
        (false, true) => disc(Phrase::new("spare"), Tint::Quiet, true),
        (false, false) => disc(Phrase::new("unknown"), Tint::Quiet, false),
    }
}

/// The neighbours and the spares of a node. One that is both stands out, and is the first spare.
fn cells(moment: &Moment<'_>, node: &Node) -> [Vec<Cell>; 2] {
    let cell = |id: NodeId| {
        let (tint, is_filled) = match (node.has_neighbour(id), node.passive_view.contains(&id)) {
            (true, true) => (Tint::Warning, true),
            _ if moment.memory(id).is_none() => (Tint::Warning, false),
            (true, false) => (Tint::Good, true),
            (false, _) => (Tint::Plain, false),
        };
        Cell::new(Phrase::of(id), tint, is_filled)
    };
    let mut spares: Vec<Cell> = node.passive_view.iter().copied().map(cell).collect();
    spares.sort_by_key(|cell| !cell.filled);
    [node.active_view.iter().map(|peer| cell(peer.id)).collect(), spares]
}

fn grid(moment: &Moment<'_>, nodes: &[NodeId], has_headings: bool) -> Grid {
    let config = moment.config;
    let rows: Vec<_> = nodes.iter().map(|id| Some(cells(moment, moment.memory(*id)?))).collect();
    let mut grid = Grid::new(Phrase::new("known"), nodes);
    let others = config.nodes.saturating_sub(config.active_view).max(2);
    let sizes = [config.active_view, config.passive_view.min(others)];
    for (view, size) in sizes.map(|size| size.min(PLACES_MAX) as usize).into_iter().enumerate() {
        for place in 0..size {
            let cells = rows.iter().map(|row| row.as_ref()?[view].get(place).cloned());
            let heading =
                (has_headings && place == 0).then(|| Phrase::new(["active", "spares"][view]));
            let mut column = Column::new(heading.unwrap_or_default(), cells.collect());
            column.line_after = (view == 0 && place + 1 == size).then(Phrase::default);
            grid.columns.push(column);
        }
    }
    grid.key =
        [labelled("neighbour", Tint::Good, true), labelled("spare", Tint::Plain, false)].into();
    let is_any_both = rows.iter().flatten().any(|[_, spares]| spares.iter().any(|it| it.filled));
    grid.key.extend(is_any_both.then(|| labelled("both", Tint::Warning, true)));
    let is_any_down = moment.nodes().any(|(_, node, _)| node.is_none());
    grid.key.extend(is_any_down.then(|| labelled("has-crashed", Tint::Warning, false)));
    grid
}
