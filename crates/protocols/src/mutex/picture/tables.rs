//! Tables with a row for each node: whose permission each request needs, and the queues.

use super::super::config::{Algorithm, COORDINATOR};
use super::super::protocol_info::note;
use super::super::{Mutex, Timestamp};
use super::{blocker, queue, tint};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// How many requests have a column: the latest.
const COLUMNS_MAX: usize = 13;

fn nodes(moment: &Illustrated<'_, Mutex>) -> Vec<NodeId> {
    moment.members.iter().map(|member| member.id).collect()
}

/// A request, as the notes tell of it.
struct Turn {
    node: NodeId,
    /// Its timestamp, if the algorithm has clocks.
    clock: Option<u64>,
    has_entered: bool,
    /// Whether it has entered without its permissions.
    has_skipped: bool,
}

fn turns(moment: &Illustrated<'_, Mutex>) -> Vec<Turn> {
    let kinds = [note::ASKS, note::REQUESTS, note::ENTERS, note::SKIPS_ACKNOWLEDGEMENTS];
    let mut turns: Vec<Turn> = Vec::new();
    for (_, node, told) in latest(moment.past.notes(&kinds)) {
        if matches!(told.kind, note::ASKS | note::REQUESTS) {
            let clock = if let Value::Number(clock) = told.args[0] { Some(clock) } else { None };
            turns.push(Turn { node, clock, has_entered: false, has_skipped: false });
        } else if let Some(turn) = turns.iter_mut().rev().find(|turn| turn.node == node) {
            turn.has_entered = true;
            turn.has_skipped |= told.kind == note::SKIPS_ACKNOWLEDGEMENTS;
        }
    }
    turns.split_off(turns.len().saturating_sub(COLUMNS_MAX))
}

/// The nodes of the latest requests, each once, the latest first.
pub(super) fn latest_askers(moment: &Illustrated<'_, Mutex>) -> Vec<NodeId> {
    let mut askers = Vec::new();
    for turn in turns(moment).iter().rev() {
        if !askers.contains(&turn.node) {
            askers.push(turn.node);
        }
    }
    askers
}

/// A column for each request, with a cell for each node that must let it in.
pub(super) fn permissions(moment: &Illustrated<'_, Mutex>) -> Grid {
    let mut rows = nodes(moment);
    rows.retain(|it| moment.config.algorithm != Algorithm::Coordinator || *it == COORDINATOR);
    let (mut grid, turns) = (Grid::new(Phrase::new("who-agrees"), &rows), turns(moment));
    let is_ranked = moment.config.algorithm == Algorithm::RicartAgrawala && turns.len() > 1;
    let mut sorted: Vec<(usize, &Turn)> = turns.iter().enumerate().collect();
    if is_ranked {
        sorted.sort_by_key(|it| (it.1.clock, it.1.node));
    }
    let is_open = turns.iter().all(|it| !it.has_entered);
    for (place, turn) in sorted {
        let is_last = turns[place + 1..].iter().all(|later| later.node != turn.node);
        let node = moment.storages[turn.node.index()].node.as_ref();
        let own = node.and_then(|node| node.own.as_ref()).filter(|_| is_last);
        if own.is_none() && !turn.has_entered {
            // A crash has ended it.
            continue;
        }
        let answer = |from: NodeId| {
            let open = |id, tint| Cell::new(Phrase::new(id), tint, false);
            match own {
                _ if own.map_or(!turn.has_skipped, |own| own.permissions.contains(&from)) => {
                    let mut cell = Cell::new(Phrase::new("yes"), tint(turn.node), true);
                    cell.sign = Some(Sign::new("Check"));
                    cell
                }
                Some(_) if moment.storages[from.index()].node.is_none() => {
                    open("down", Tint::Warning)
                }
                Some(own) if blocker(moment, own, from).is_some() => {
                    let is_held = moment.config.algorithm == Algorithm::RicartAgrawala;
                    open(if is_held { "held-back" } else { "not-yet" }, Tint::Warning)
                }
                Some(_) | None => open("asked", tint(turn.node)),
            }
        };
        let asked = moment.config.permitters(turn.node);
        let own_cell = is_ranked.then(|| rank(turn, grid.columns.len(), is_open));
        let cells = rows.iter().map(|it| match asked.contains(it) {
            true => Some(answer(*it)),
            false => own_cell.clone(),
        });
        let mut column = Column::new(Phrase::new("asks").with("node", turn.node), cells.collect());
        let outcome = Phrase::new(if own.is_some() { "inside" } else { "got-in" });
        let rows = (0..rows.len()).filter(|row| asked.contains(&rows[*row])).collect();
        column.quorum = (turn.has_entered && !turn.has_skipped).then_some((rows, outcome));
        column.quorum_tint = tint(turn.node);
        grid.columns.push(column);
    }
    grid
}

/// The place of a request in the order of timestamps. It is filled until a server has entered.
fn rank(turn: &Turn, before: usize, is_open: bool) -> Cell {
    let words = Phrase::new("rank").with("place", before as u64 + 1);
    let mut cell = Cell::new(words, if is_open { tint(turn.node) } else { Tint::Quiet }, is_open);
    cell.above = turn.clock.filter(|_| is_open).map(|it| Phrase::new("at-time").with("of", it));
    cell
}

/// A column for each place in the queues. A request that may go on is filled.
pub(super) fn queues(moment: &Illustrated<'_, Mutex>) -> Grid {
    let (mut grid, config) = (Grid::new(Phrase::new("queues"), &nodes(moment)), moment.config);
    let queues: Vec<_> = moment.nodes().map(|it| queue(config, it.1)).collect();
    let cell = |&(at, is_granted): &(Timestamp, bool)| {
        let is_inside = super::requests(moment).any(|own| own.at == at && own.inside);
        let mut cell = Cell::new(Phrase::of(at.node), tint(at.node), is_granted || is_inside);
        cell.above = config.has_clocks().then(|| Phrase::new("at-time").with("of", at.clock));
        cell
    };
    for place in 0..queues.iter().map(Vec::len).max().unwrap_or(0).min(COLUMNS_MAX) {
        let cells = queues.iter().map(|queue| queue.get(place).map(cell)).collect();
        grid.columns.push(Column::new(Phrase::new("place").with("place", place as u64 + 1), cells));
    }
    let head = queues.first().and_then(|it| it.first()).map(|it| it.0);
    let head =
        head.filter(|head| queues.iter().all(|it| it.first().is_some_and(|it| it.0 == *head)));
    if let (Some(head), Some(column)) = (head, grid.columns.first_mut()) {
        column.quorum = Some(((0..queues.len()).collect(), Phrase::new("in-all")));
        column.quorum_tint = tint(head.node);
    }
    grid.slots = 3;
    grid
}
