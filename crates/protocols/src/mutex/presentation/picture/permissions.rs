//! The servers beside a table of what lets them in: their queues, or the consent of others.

use super::{Moment, cards, density, holds_back, request_of, requests, tint, token, waiting};
use crate::mutex::config::{Algorithm, COORDINATOR};
use crate::mutex::protocol_info::note;
use crate::mutex::{OwnRequest, Timestamp};
use crate::shared::presentation::box_lines::keep_only_status;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::picture_parts::show;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Sign, Tint,
};

/// How many requests have a column: the latest.
const COLUMNS_MAX: usize = 13;
/// For how many requests a queue has space from the start.
const QUEUE_SLOTS: usize = 3;
/// The percentage of the stage that the table takes.
const TABLE_SHARE: u8 = 44;

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let table = match moment.config.algorithm {
        Algorithm::TokenRing => return token::add_board(picture, moment),
        Algorithm::Lamport => {
            mark_waiting(picture, moment);
            queues(moment)
        }
        Algorithm::Coordinator | Algorithm::RicartAgrawala | Algorithm::Maekawa => {
            picture.tally = Some((waiting::cost(moment), Tint::Plain));
            consents(moment)
        }
    };
    keep_only_status(picture);
    show(picture, Figure::Grid(table), FigurePlace::Right(TABLE_SHARE));
    picture.has_much_traffic = true;
    picture.trails = Some(waiting::trails(moment));
    picture.density = density(moment, Density::Medium);
}

/// A server that is not the first in its own queue says so.
fn mark_waiting(picture: &mut Illustration, moment: &Moment<'_>) {
    for request in requests(moment).filter(|request| !request.inside) {
        let node = request.at.node;
        if cards::queue(moment, node).first().is_some_and(|first| first.node != node) {
            picture.cards[node.index()].status = Some(Phrase::new("not-first"));
        }
    }
}

/// A column for each place in the queues. The request of a server that is inside is filled.
fn queues(moment: &Moment<'_>) -> Grid {
    let nodes = moment.node_ids();
    let queues: Vec<_> = nodes.iter().map(|node| cards::queue(moment, *node)).collect();
    let cell = |at: &Timestamp| {
        let is_inside = requests(moment).any(|request| request.at == *at && request.inside);
        let mut cell = Cell::new(Phrase::of(at.node), tint(at.node), is_inside);
        cell.above = Some(Phrase::new("time").with("clock", at.clock));
        cell
    };
    let mut grid = Grid::new(Phrase::new("queues"), &nodes);
    grid.slots = QUEUE_SLOTS;
    for place in 0..queues.iter().map(Vec::len).max().unwrap_or(0) {
        let cells = queues.iter().map(|queue| queue.get(place).map(cell)).collect();
        grid.columns.push(Column::new(Phrase::new("place").with("place", place as u64 + 1), cells));
    }
    if let Some(head) = queues.first().and_then(|queue| queue.first())
        && queues.iter().all(|queue| queue.first() == Some(head))
    {
        grid.columns[0].quorum = Some(((0..nodes.len()).collect(), Phrase::new("first-in-all")));
        grid.columns[0].quorum_tint = tint(head.node);
    }
    grid
}

/// A request, as the notes tell of it.
struct Turn<'a> {
    node: NodeId,
    /// Its timestamp, if the algorithm has clocks.
    clock: Option<u64>,
    has_entered: bool,
    /// What its server holds of it, until it has left.
    open: Option<&'a OwnRequest>,
}

/// The latest requests, without those that a crash has ended.
fn turns<'a>(moment: &Moment<'a>) -> Vec<Turn<'a>> {
    let mut turns: Vec<Turn<'a>> = Vec::new();
    for noted in latest(moment.notes(&[note::ASKS, note::REQUESTS, note::ENTERS])) {
        let node = noted.node;
        let previous = turns.iter_mut().rfind(|turn| turn.node == node);
        if noted.kind == note::ENTERS {
            previous.into_iter().for_each(|turn| turn.has_entered = true);
        } else {
            previous.into_iter().for_each(|turn| turn.open = None);
            let open = request_of(moment, node);
            turns.push(Turn { node, clock: noted.number("clock"), has_entered: false, open });
        }
    }
    turns.retain(|turn| turn.has_entered || turn.open.is_some());
    turns.split_off(turns.len().saturating_sub(COLUMNS_MAX))
}

/// A column for each request, in the order of timestamps, with the answers that it has.
fn consents(moment: &Moment<'_>) -> Grid {
    let config = moment.config;
    let mut rows = moment.node_ids();
    rows.retain(|node| config.algorithm != Algorithm::Coordinator || *node == COORDINATOR);
    let mut turns = turns(moment);
    turns.sort_by_key(|turn| turn.clock.map(|clock| Timestamp { clock, node: turn.node }));
    let is_undecided = turns.iter().all(|turn| !turn.has_entered);

    let mut grid = Grid::new(Phrase::new("who-agrees"), &rows);
    for (place, turn) in (1_u64..).zip(&turns) {
        let asked = config.permitters(turn.node);
        // The order of the timestamps recedes once a server has entered.
        let rank_tint = if is_undecided { tint(turn.node) } else { Tint::Quiet };
        let rank = Cell::new(Phrase::new("rank").with("place", place), rank_tint, is_undecided);
        let cell = |node: &NodeId| match asked.contains(node) {
            true => Some(answer(moment, turn, *node)),
            false => (*node == turn.node && turns.len() > 1).then(|| rank.clone()),
        };
        let heading = Phrase::new("asks").with("node", turn.node);
        let mut column = Column::new(heading, rows.iter().map(cell).collect());
        let outcome = Phrase::new(if turn.open.is_some() { "inside" } else { "got-in" });
        let quorum = (0..rows.len()).filter(|row| asked.contains(&rows[*row])).collect();
        column.quorum = turn.has_entered.then_some((quorum, outcome));
        column.quorum_tint = tint(turn.node);
        grid.columns.push(column);
    }
    grid
}

fn answer(moment: &Moment<'_>, turn: &Turn<'_>, from: NodeId) -> Cell {
    let hollow = |id, tint| Cell::new(Phrase::new(id), tint, false);
    match turn.open.filter(|request| !request.permissions.contains(&from)) {
        Some(_) if moment.memory(from).is_none() => hollow("down", Tint::Warning),
        Some(request) if holds_back(moment, from, request) => hollow("held-back", Tint::Warning),
        Some(_) => hollow("asked", tint(turn.node)),
        None => {
            let mut cell = Cell::new(Phrase::new("yes"), tint(turn.node), true);
            cell.sign = Some(Sign::new("Check"));
            cell
        }
    }
}
