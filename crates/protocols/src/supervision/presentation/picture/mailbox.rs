//! The orders at one worker: they wait in its mailbox, and one at a time changes its counter.

use super::{Moment, RUNNING, has_failed, running_worker, workers};
use crate::shared::presentation::board::{add_box, bare, captioned, in_line, signed, slot};
use crate::shared::presentation::service_cards::{counted, newest};
use crate::supervision::Order;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, PastRequest, Phrase, Sign, Tint, Tree};

/// How many clients, orders and changes of the counter are shown.
const SHOWN: usize = 5;

/// The worker is the one that the subject requires, or else the one that was asked last.
pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (workers, mut requests) = (workers(moment), moment.past.requests());
    let asked = requests.iter().map(|request| request.node).rfind(|node| workers.contains(node));
    let required = moment.subject.required.iter().copied().find(|node| workers.contains(node));
    let actor = required.or(asked).unwrap_or(moment.config.last_worker());
    requests.retain(|request| request.node == actor);
    let worker = running_worker(moment, actor);
    let mut orders = worker.iter().flat_map(|worker| &worker.mailbox);
    let (current, done) = (orders.next(), worker.map_or(0, |worker| worker.done));
    let mut board = Tree::new(Phrase::new("one-at-a-time").with("worker", actor));

    let name = Cell::new(Phrase::new("clients"), Tint::Quiet, false);
    let chips = newest(&requests, SHOWN).iter().map(client).collect();
    let clients = add_box(&mut board, [0, 0, 18, 66], name, chips, None);

    let name = Cell::new(Phrase::new("the-mailbox"), RUNNING, false);
    let count = Some(counted("in-mailbox", orders.clone().count()));
    let chips = in_line(orders.map(|order| envelope(order, false)), SHOWN);
    let mailbox = add_box(&mut board, [24, 14, 46, 34], name, chips, count);

    let state = match worker {
        Some(_) if current.is_some() => update("updates", done),
        Some(_) => Phrase::new("has-no-order"),
        None if moment.memory(actor).is_none() => Phrase::new("has-crashed"),
        None if has_failed(moment, actor) => Phrase::new("has-failed"),
        None => Phrase::new("is-stopped"),
    };
    let name = Cell::new(Phrase::of(actor), RUNNING, worker.is_some());
    let chips = Vec::from([current.map_or_else(slot, |order| envelope(order, true))]);
    let work = add_box(&mut board, [76, 10, 24, 42], name, chips, Some(state));

    let name = Cell::new(Phrase::new("counter").with("count", done), Tint::Good, true);
    let owner = Some(Phrase::new("is-private").with("worker", actor));
    let counter =
        add_box(&mut board, [40, 64, 60, 36], name, turns(done, current.is_some()), owner);

    board.arrows.push((clients, mailbox, bare(Tint::Plain)));
    board.arrows.push((mailbox, work, bare(RUNNING)));
    board.arrows.push((work, counter, bare(Tint::Good)));
    board
}

fn envelope(order: &Order, filled: bool) -> Cell {
    let tint = if order.faulty { Tint::Warning } else { RUNNING };
    signed(Cell::new(Phrase::of(order.number()), tint, filled), Sign::new("Mail"))
}

fn client(request: &PastRequest) -> Cell {
    let cell = match request.answer {
        Some(_) => Cell::new(Phrase::new("answered"), Tint::Good, true),
        None if request.failed.is_some() => {
            Cell::new(Phrase::new("no-answer"), Tint::Warning, false)
        }
        None => Cell::new(Phrase::new("waits"), Tint::Plain, false),
    };
    signed(cell, Sign::new("User"))
}

fn update(id: &'static str, before: u32) -> Phrase {
    Phrase::new(id).with("before", before).with("after", before + 1)
}

/// The latest changes of the counter. One that is under way is hollow.
fn turns(done: u32, is_working: bool) -> Vec<Cell> {
    let turn = |before: u32| {
        let change = Cell::new(update("counts", before), Tint::Good, before < done);
        captioned(change, Some(Phrase::new("turn").with("number", before + 1)))
    };
    let count = done + u32::from(is_working);
    let mut turns: Vec<Cell> = (count.saturating_sub(SHOWN as u32)..count).map(turn).collect();
    turns.resize_with(SHOWN, slot);
    turns
}
