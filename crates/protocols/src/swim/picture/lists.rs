//! The list that each member keeps, beside the groups that follow from these lists.

use super::super::protocol_info::note;
use super::super::{Node, Opinion, State};
use super::{CARDS_MAX, Moment};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Region, Tint,
};

/// Up to this size an area lies around each group.
const GROUPED_MAX: usize = 18;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(member, node, _)| disc(member.id, node)).collect();
    picture.discs = true;
    picture.traces = Some(Vec::new());
    if moment.members.len() <= GROUPED_MAX {
        picture.regions = groups(moment);
    }
    picture.figure = Some(Figure::Grid(grid(moment)));
    picture.figure_place = FigurePlace::Right(50);
    picture.density = (moment.members.len() <= CARDS_MAX).then_some(Density::Medium);
    picture.has_much_traffic = true;
    picture.has_quiet_clients = true;
    picture
}

/// A process outside the group is pale. A member has the look of its role.
fn disc(member: NodeId, node: Option<&Node>) -> Card {
    let mut card = Card::default();
    if node.is_some_and(|node| !node.is_member(member)) {
        card.status = Some(Phrase::new("outsider"));
        card.tint = Some(Tint::Quiet);
    }
    card
}

/// An area around the members that have one another on their lists, directly or through others.
fn groups(moment: &Moment<'_>) -> Vec<Region> {
    let lists = |one, other| {
        moment.memory(one).is_some_and(|node| node.is_member(one) && node.is_member(other))
    };
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for member in moment.node_ids() {
        let is_linked =
            |group: &Vec<NodeId>| group.iter().any(|it| lists(*it, member) && lists(member, *it));
        let (linked, others): (Vec<_>, _) = groups.into_iter().partition(is_linked);
        groups = others;
        groups.push(linked.into_iter().flatten().chain([member]).collect());
    }
    groups.retain(|group| group.len() > 1);
    let name = Phrase::new(if groups.len() == 1 { "group" } else { "one-of-groups" });
    groups.into_iter().map(|group| Region::new(name.clone(), group, Tint::Good).tight()).collect()
}

fn grid(moment: &Moment<'_>) -> Grid {
    let shown = moment.subject.choose(&moment.node_ids(), CARDS_MAX);
    let title = if shown.len() < moment.members.len() { "part-of-lists" } else { "lists" };
    let row = |member: &NodeId| (Phrase::new("list-of").with("member", *member), Some(*member));
    let mut grid = Grid::with_rows(Phrase::new(title), shown.iter().map(row).collect());
    let last_change = moment.notes(&[note::JOINS, note::LEAVES]).pop();
    let newest = last_change.filter(|note| note.kind == note::JOINS).map(|note| note.node);
    for &listed in &shown {
        let mut cells = Vec::new();
        for &keeper in &shown {
            let node = moment.memory(keeper).filter(|it| it.is_member(keeper) || keeper == listed);
            let opinion = node.map_or(Opinion::UNKNOWN, |node| node.opinion(listed));
            let look = look(opinion.state(), newest == Some(listed));
            if let Some(look) = look.as_ref().filter(|look| !grid.key.contains(look)) {
                grid.key.push(look.clone());
            }
            cells.push(look.map(|look| entry(look, listed, opinion)));
        }
        grid.columns.push(Column::new(Phrase::of(listed), cells));
    }
    grid
}

/// The look of a state, with its meaning as its text.
fn look(state: State, is_newest: bool) -> Option<Cell> {
    Some(match state {
        State::Unknown => return None,
        State::Alive if is_newest => Cell::new(Phrase::new("newest"), Tint::Good, true),
        State::Alive => Cell::new(Phrase::new("alive"), Tint::Good, false),
        State::Suspect => Cell::new(Phrase::new("suspected"), Tint::Warning, true),
        State::Faulty => Cell::new(Phrase::new("faulty"), Tint::Quiet, true),
        State::Left => Cell::new(Phrase::new("left"), Tint::Quiet, false),
    })
}

/// A name on a list, with its generation or else its incarnation number, once that has risen.
fn entry(mut cell: Cell, listed: NodeId, opinion: Opinion) -> Cell {
    cell.text = Phrase::of(listed);
    cell.is_struck = !opinion.is_member();
    if opinion.generation > 1 {
        cell.above = Some(Phrase::new("generation").with("number", opinion.generation));
    } else if opinion.is_member() && opinion.incarnation() > 0 {
        cell.above = Some(Phrase::new("incarnation").with("number", opinion.incarnation()));
    }
    cell
}
