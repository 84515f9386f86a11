//! The partial views: the neighbours of each node, and its spares.

use super::super::protocol_info::note;
use super::super::{Broadcast, Node};
use super::links;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// How many of the first nodes have a row, and how many places of a view a column.
const ROWS_MAX: usize = 12;
const PLACES_MAX: u32 = 5;
/// How many of the latest ends of new links are looked at.
const REPAIRS_MAX: usize = 32;
/// The focus whose two rows stand beside the nodes, and have no space for headings.
const BESIDE: &str = "views-n6";

/// With `other`, only the first node and that one have a row.
pub(super) fn illustrate(
    moment: &Illustrated<'_, Broadcast>,
    other: Option<NodeId>,
) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(_, node, _)| disc(moment, node)).collect();
    let mut links = links(moment, &[]);
    links.retain(|it| !has_dropped(moment, it.from, it.to) && !has_dropped(moment, it.to, it.from));
    for link in &mut links {
        link.is_weak = is_down(moment, link.from) || is_down(moment, link.to);
        link.tint = if link.is_weak { Tint::Warning } else { Tint::Good };
        let lacks = |one: NodeId, other| {
            moment.storages[one.index()].node.as_ref().is_some_and(|it| !it.has_neighbour(other))
        };
        if !link.is_weak && (lacks(link.from, link.to) || lacks(link.to, link.from)) {
            (link.tint, link.words) = (Tint::Quiet, Some(Phrase::new("one-sided")));
        }
    }
    mark_repairs(moment, &mut links);
    // The legend shows the first one.
    links.sort_by_key(|link| link.words.is_some());
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    (picture.discs, picture.traces) = (true, Some(links));
    picture.figure = Some(Figure::Grid(grid(moment, other)));
    (picture.figure_place, picture.stage_needed) = match other {
        Some(_) if moment.focus == BESIDE => (FigurePlace::Right(42), Some([840, 490])),
        Some(_) => (FigurePlace::Below(28), Some([780, 470])),
        None => (FigurePlace::Right(48), Some([840, 490])),
    };
    if other.is_some() && moment.config.sabotage.overlap {
        show_from_first(moment, &mut picture);
    }
    picture
}

/// Only the links of the first node, and what each other node is to it.
fn show_from_first(moment: &Illustrated<'_, Broadcast>, picture: &mut Illustration) {
    let (first, all) = (moment.members[0].id, || moment.members.iter().map(|it| it.id));
    let node = moment.storages[first.index()].node.as_ref();
    let is_neighbour = |id: &NodeId| node.is_some_and(|it| it.has_neighbour(*id));
    let is_spare = |id: &NodeId| node.is_some_and(|it| it.passive_view.contains(id));
    for (card, id) in picture.cards.iter_mut().zip(all()) {
        let (status, tint, is_filled) = match (is_neighbour(&id), is_spare(&id)) {
            (true, true) => ("both", Tint::Warning, true),
            (true, false) => ("neighbour", Tint::Good, true),
            (false, true) => ("passive", Tint::Quiet, true),
            (false, false) => ("node", Tint::Plain, false),
        };
        (card.status, card.tint, card.is_filled) =
            (Some(Phrase::new(status)), Some(tint), is_filled);
    }
    let card = &mut picture.cards[first.index()];
    (card.status, card.tint, card.is_filled) =
        (Some(Phrase::new("owner")), Some(Tint::Hue(1)), true);
    picture.traces.get_or_insert_default().retain(|it| it.from == first && is_neighbour(&it.to));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Below(36), Some([720, 440]));
}

/// The links that were made since the last crash stand out.
fn mark_repairs(moment: &Illustrated<'_, Broadcast>, links: &mut [Trace]) {
    let Some((crashed, _)) = moment.past.crashes().pop() else { return };
    let notes = moment.past.notes(&[note::LINKS]).into_iter().rev().take(REPAIRS_MAX);
    for (_, node, made) in notes.take_while(|it| it.0 > crashed) {
        let Value::Node(peer) = made.args[0] else { continue };
        let is_it = |it: &&mut Trace| (it.from, it.to) == (node.min(peer), node.max(peer));
        if let Some(link) = links.iter_mut().find(is_it).filter(|it| !it.is_weak) {
            (link.tint, link.words) = (Tint::Hue(2), Some(Phrase::new("new-link")));
        }
    }
}

/// Whether a node that runs has the other one only as a spare, and is not about to hear from it.
fn has_dropped(moment: &Illustrated<'_, Broadcast>, id: NodeId, other: NodeId) -> bool {
    let node = moment.storages[id.index()].node.as_ref();
    node.is_some_and(|it| !it.has_neighbour(other) && it.passive_view.contains(&other))
        && moment.in_flight.iter().all(|it| (it.0, it.1) != (other, id))
}

fn is_down(moment: &Illustrated<'_, Broadcast>, node: NodeId) -> bool {
    moment.storages[node.index()].node.is_none()
}

fn disc(moment: &Illustrated<'_, Broadcast>, node: Option<&Node>) -> Card {
    let config = moment.config;
    let has_dead = node.iter().flat_map(|it| &it.active_view).any(|it| is_down(moment, it.id));
    let (status, tint, is_filled) = match node.map_or(0, |node| node.active_view.len()) {
        0 => ("alone", Tint::Quiet, false),
        count if count < config.active_view as usize => ("too-few", Tint::Good, false),
        _ if has_dead => ("has-dead-links", Tint::Warning, false),
        _ => ("enough", Tint::Good, true),
    };
    let status = Phrase::new(status).with("count", config.active_view);
    let mut card = Card::default();
    (card.status, card.tint, card.is_filled) = (Some(status), Some(tint), is_filled);
    card
}

/// The neighbours and the spares of a node. One that is both stands out, and is the first spare.
fn cells(moment: &Illustrated<'_, Broadcast>, node: &Node) -> [Vec<Cell>; 2] {
    let cell = |id: NodeId, is_neighbour: bool| {
        let (tint, is_filled) = match is_neighbour {
            _ if node.has_neighbour(id) && node.passive_view.contains(&id) => (Tint::Warning, true),
            _ if is_down(moment, id) => (Tint::Warning, false),
            true => (Tint::Good, true),
            false => (Tint::Plain, false),
        };
        Cell::new(Phrase::of(id), tint, is_filled)
    };
    let mut spares: Vec<Cell> = node.passive_view.iter().map(|id| cell(*id, false)).collect();
    spares.sort_by_key(|cell| !cell.filled);
    [node.active_view.iter().map(|peer| cell(peer.id, true)).collect(), spares]
}

fn grid(moment: &Illustrated<'_, Broadcast>, other: Option<NodeId>) -> Grid {
    let has_row = |id: NodeId| other.is_none_or(|other| id == NodeId(0) || id == other);
    let shown = || moment.nodes().filter(|it| has_row(it.0.id)).take(ROWS_MAX);
    let ids: Vec<NodeId> = shown().map(|(member, ..)| member.id).collect();
    let rows: Vec<_> = shown().map(|(_, node, _)| node.map(|it| cells(moment, it))).collect();
    let mut grid = Grid::new(Phrase::new(if other.is_some() { "known" } else { "views" }), &ids);
    let others = moment.config.nodes.saturating_sub(moment.config.active_view + 1).max(1);
    let sizes = [moment.config.active_view, moment.config.passive_view.min(others + 1)];
    for (view, size) in sizes.map(|it| it.min(PLACES_MAX) as usize).into_iter().enumerate() {
        for place in 0..size {
            let cells = rows.iter().map(|row| row.as_ref()?[view].get(place).cloned());
            let is_named = place == 0 && other.is_some() && moment.focus != BESIDE;
            let heading = is_named.then(|| Phrase::new(["active", "spares"][view]));
            let mut column = Column::new(heading.unwrap_or_default(), cells.collect());
            column.line_after = (view == 0 && place + 1 == size).then(Phrase::default);
            grid.columns.push(column);
        }
    }
    let look = |id, tint, is_filled| Cell::new(Phrase::new(id), tint, is_filled);
    grid.key =
        Vec::from([look("neighbour", Tint::Good, true), look("passive", Tint::Plain, false)]);
    let is_any_both = rows.iter().flatten().any(|[_, spares]| spares.iter().any(|it| it.filled));
    grid.key.extend(is_any_both.then(|| look("both", Tint::Warning, true)));
    let is_any_down = moment.nodes().any(|(_, node, _)| node.is_none());
    grid.key.extend(is_any_down.then(|| look("has-crashed", Tint::Warning, false)));
    grid
}
