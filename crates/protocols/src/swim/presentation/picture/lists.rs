//! The list that each member keeps, beside the groups that follow from these lists.

use super::{CARDS_MAX, Moment, SUSPECTING, graph};
use crate::shared::presentation::picture_parts::{key_of_discs, labelled, show};
use crate::swim::protocol_info::note;
use crate::swim::{Opinion, State};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Region, Tint,
};

/// Up to this size an area lies around each group.
const GROUPED_MAX: usize = 18;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::nodes_saying(moment, |_, node| match node.suspicions.is_empty() {
        true => (Phrase::new("role-member"), Tint::Plain, false),
        false => (Phrase::new("role-suspicious"), SUSPECTING, true),
    });
    // The table has the lists, so discs are enough, and leave space for the groups.
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = None;
        graph.key = key_of_discs(&picture.cards);
    }
    show(&mut picture, Figure::Grid(grid(moment)), FigurePlace::Right(50));
    if moment.members.len() <= GROUPED_MAX {
        picture.regions = groups(moment);
    }
    picture.density = (moment.members.len() <= CARDS_MAX).then_some(Density::Medium);
    picture.trails = Some(Vec::new());
    picture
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
        State::Alive if is_newest => labelled("newest", Tint::Good, true),
        State::Alive => labelled("alive", Tint::Good, false),
        State::Suspect => labelled("suspected", Tint::Warning, true),
        State::Faulty => labelled("faulty", Tint::Quiet, true),
        State::Left => labelled("left", Tint::Quiet, false),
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
