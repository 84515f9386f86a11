//! The orders at the first worker, turn by turn: one is done, and the others wait in the mailbox.

use super::{FIRST_WORKER, Moment};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::arrivals;
use crate::supervision::node_state::Node;
use crate::supervision::protocol_info::{INFO, note};
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};

/// How many orders have a row, and so how many turns are shown.
const ORDERS: usize = 5;

/// When each order came into the mailbox, the latest last.
fn entries(moment: &Moment<'_>) -> Vec<Time> {
    let lost = latest(moment.past.notes(&[note::IS_NOT_RUNNING, note::ADDRESS_IS_GONE]));
    let asked = latest(moment.past.requests()).into_iter().filter(|it| it.node == FIRST_WORKER);
    let passed = arrivals(moment.past, &INFO, FIRST_WORKER, &["pass"]).into_iter();
    let mut all: Vec<Time> = asked.map(|it| it.asked).chain(passed.map(|it| it.time)).collect();
    all.retain(|time| !lost.iter().any(|it| (it.0, it.1) == (*time, FIRST_WORKER)));
    all.sort_unstable();
    all
}

pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let (done, waiting) = match &moment.storages[FIRST_WORKER.index()].node {
        Some(Node::Worker(it)) if it.life.is_running() => (it.done as usize, it.mailbox.len()),
        Some(_) | None => (0, 0),
    };
    // The orders of its present life are counted from 0, and shown in groups.
    let (turns, entries) = (done + waiting.min(1), entries(moment));
    let first = turns.saturating_sub(1) / ORDERS * ORDERS;
    let number = |order: usize| order as u64 + 1;
    let name = |order| (Phrase::new("nth-order").with("order", number(order)), None);
    let title = Phrase::new("counter").with("worker", FIRST_WORKER);
    let mut grid = Grid::with_rows(title, (first..first + ORDERS).map(name).collect());
    let ends = latest(moment.past.notes(&[note::COMPLETES]));
    let came = |order: usize| entries.iter().rev().nth((done + waiting).checked_sub(order + 1)?);
    for turn in first..turns {
        let end = done.checked_sub(turn + 1).and_then(|back| ends.iter().rev().nth(back));
        let cell = |order: usize| {
            let counts =
                Phrase::new("counts").with("before", turn as u64).with("after", number(turn));
            let has_come = *came(order)? <= end.map_or(moment.now, |it| it.0);
            match order == turn {
                true if turn < done => Some(Cell::new(counts, Tint::Good, true)),
                true => Some(Cell::new(Phrase::new("is-on"), Tint::Hue(1), true)),
                false => (order > turn && has_come)
                    .then(|| Cell::new(Phrase::new("waits"), Tint::Hue(1), false)),
            }
        };
        let heading = Phrase::new("turn").with("number", number(turn));
        grid.columns.push(Column::new(heading, (first..first + ORDERS).map(cell).collect()));
    }
    let look = |id, tint, filled| Cell::new(Phrase::new(id), tint, filled);
    grid.key = [look("in-mailbox", Tint::Hue(1), false), look("counted", Tint::Good, true)].into();
    grid.slots = ORDERS;
    grid
}
