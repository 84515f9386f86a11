//! The orders at the first worker: they wait in its mailbox, and one at a time changes its counter.

use super::{FIRST_WORKER, Moment};
use crate::shared::declare::board::{add_box, bare, captioned, in_line, slot};
use crate::shared::declare::lane_bars::latest;
use crate::supervision::Order;
use crate::supervision::node_state::Node;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// How many clients, orders and changes of the counter are shown.
const SHOWN: usize = 5;

fn envelope(order: &Order, filled: bool) -> Cell {
    let tint = if order.faulty { Tint::Warning } else { Tint::Hue(1) };
    let mut cell = Cell::new(Phrase::of(order.number()), tint, filled);
    cell.sign = Some(Sign::new("Mail"));
    cell
}

/// The latest clients of the worker. Those that have their answer are filled.
fn clients(moment: &Moment<'_>) -> Vec<Cell> {
    let mut asked = latest(moment.past.requests());
    asked.retain(|it| it.node == FIRST_WORKER);
    let client = |is_answered: bool| {
        let (id, tint) =
            if is_answered { ("answered", Tint::Good) } else { ("waits", Tint::Plain) };
        let mut cell = Cell::new(Phrase::new(id), tint, is_answered);
        cell.sign = Some(Sign::new("User"));
        cell
    };
    asked[asked.len().saturating_sub(SHOWN)..]
        .iter()
        .map(|it| client(it.answer.is_some()))
        .collect()
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let worker = match &moment.storages[FIRST_WORKER.index()].node {
        Some(Node::Worker(it)) if it.life.is_running() => Some(it),
        Some(_) | None => None,
    };
    let (orders, done) = (worker.iter().flat_map(|it| &it.mailbox), worker.map_or(0, |it| it.done));
    let mut board = Tree::new(Phrase::new("one-at-a-time").with("worker", FIRST_WORKER));
    let named = |id, tint| Cell::new(Phrase::new(id).with("worker", FIRST_WORKER), tint, false);
    let senders =
        add_box(&mut board, [0, 0, 18, 66], named("clients", Tint::Quiet), clients(moment), None);
    let waiting = in_line(orders.clone().skip(1).map(|it| envelope(it, false)), SHOWN);
    let count = Phrase::new("in-mailbox").with("count", orders.clone().skip(1).count() as u64);
    let mailbox = add_box(
        &mut board,
        [24, 14, 46, 34],
        named("the-mailbox", Tint::Hue(1)),
        waiting,
        Some(count),
    );
    let current = orders.clone().next();
    let work = Phrase::new("updates").with("before", done).with("after", done + 1);
    let line = match worker {
        Some(_) if current.is_some() => work,
        Some(_) => Phrase::new("has-no-order"),
        None => Phrase::new("is-stopped"),
    };
    let name = Cell::new(Phrase::of(FIRST_WORKER), Tint::Hue(1), worker.is_some());
    let held = Vec::from([current.map_or_else(slot, |it| envelope(it, true))]);
    let actor = add_box(&mut board, [76, 10, 24, 42], name, held, Some(line));
    let change = |before: u32| {
        let words = Phrase::new("counts").with("before", before).with("after", before + 1);
        let turn = Phrase::new("turn").with("number", before + 1);
        captioned(Cell::new(words, Tint::Good, before < done), Some(turn))
    };
    let turns = done + u32::from(current.is_some());
    let changes = (turns.saturating_sub(SHOWN as u32)..turns).map(change);
    let changes = changes.chain(core::iter::repeat_with(slot)).take(SHOWN).collect();
    let heading = Cell::new(Phrase::new("counter").with("count", done), Tint::Good, true);
    let owner = Phrase::new("is-private").with("worker", FIRST_WORKER);
    let counter = add_box(&mut board, [40, 64, 60, 36], heading, changes, Some(owner));
    let ways = [
        (senders, mailbox, Tint::Plain),
        (mailbox, actor, Tint::Hue(1)),
        (actor, counter, Tint::Good),
    ];
    board.arrows.extend(ways.map(|(from, to, tint)| (from, to, bare(tint))));
    board
}
