//! The places of the queue between those who fill it and those who empty it, and below it what the
//! broker has refused or set aside.

use super::timeline::DELIVERIES;
use super::{FEW, Moment, WAITING, about, cell, consumers, is_between_payments, is_full};
use super::{payment_at, record, recorded};
use crate::queue::Payment;
use crate::queue::config::PRODUCER;
use crate::queue::protocol_info::note;
use crate::shared::presentation::board::{
    add_box, bare, captioned, in_line, part, signed, slot, struck,
};
use crate::shared::presentation::service_cards::{counted, newest};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// How many payments a box shows.
const CHIPS_MAX: usize = 48;
/// The left edge and the width of the queue, and of the boxes below it.
const QUEUE_COLUMN: [usize; 2] = [19, 43];

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let mut board = Tree::new(Phrase::new("places"));
    let sends = Some(Phrase::new("sends"));
    let producer = add_box(&mut board, [0, 25, 14, 26], name(PRODUCER), Vec::new(), sends);
    let queue = add_queue(&mut board, moment);
    board.arrows.push((producer, queue, bare(WAITING)));
    add_rejects(&mut board, moment, queue);
    let named = recorded(moment).iter().filter(|_| are_few(moment)).take(CHIPS_MAX);
    let chips = named.map(|queued| cell(queued.payment, true)).collect();
    let heading = Cell::new(Phrase::of(moment.config.ledger()), Tint::Good, false);
    let count = Some(counted("recorded", recorded(moment).len()));
    let ledger = add_box(&mut board, [87, 18, 13, 40], heading, chips, count);
    let shown = moment.subject.choose(&consumers(moment), FEW);
    for (place, &consumer) in shown.iter().enumerate() {
        let [top, height] = part([0, 76], place, shown.len(), 12);
        let own = add_consumer(&mut board, moment, consumer, [66, top, 17, height]);
        board.arrows.extend([(queue, own, bare(Tint::Quiet)), (own, ledger, bare(Tint::Quiet))]);
    }
    board
}

fn name(node: NodeId) -> Cell {
    Cell::new(Phrase::of(node), Tint::Quiet, false)
}

fn are_few(moment: &Moment<'_>) -> bool {
    record(moment).stored as usize <= FEW
}

fn banknote(tint: Tint, filled: bool) -> Cell {
    signed(Cell::new(Phrase::default(), tint, filled), Sign::new("Banknote"))
}

/// Among many payments, all have one colour and no name.
fn chip(moment: &Moment<'_>, payment: Payment) -> Cell {
    let tint = if payment.faulty { Tint::Warning } else { WAITING };
    if are_few(moment) { cell(payment, true) } else { banknote(tint, true) }
}

/// Which payment this one waits for, or else how many of its deliveries are used up.
fn progress(moment: &Moment<'_>, payment: Payment) -> Option<Phrase> {
    let config = moment.config;
    let limit = config.deliveries_max.filter(|_| are_few(moment))?;
    let mut queue = record(moment).queue.iter().map(|queued| queued.payment);
    let first =
        queue.find(|it| config.partition(it.account) == config.partition(payment.account))?;
    if first != payment && !config.sabotage.ignore_partitions {
        return Some(about("behind", first.label()));
    }
    let deliveries = moment.notes(&DELIVERIES);
    let tries = deliveries.iter().filter(|it| it.value("payment") == payment.label().into());
    Some(counted("tries", tries.count()).with("limit", limit))
}

fn add_queue(board: &mut Tree, moment: &Moment<'_>) -> usize {
    let queue = &record(moment).queue;
    let (places, line) = match moment.config.capacity {
        Some(max) => (max as usize, counted("of-places", queue.len()).with("places", max)),
        None => (queue.len().max(FEW), counted("queued", queue.len())),
    };
    let chips =
        queue.iter().map(|it| captioned(chip(moment, it.payment), progress(moment, it.payment)));
    let name = Phrase::new(if is_full(moment) { "full-queue" } else { "the-queue" });
    let heading = Cell::new(name, WAITING, is_full(moment));
    let [left, width] = QUEUE_COLUMN;
    let chips = in_line(chips, places.min(CHIPS_MAX));
    add_box(board, [left, 19, width, 38], heading, chips, Some(line))
}

/// What a consumer works on, after its latest failures.
fn add_consumer(board: &mut Tree, moment: &Moment<'_>, node: NodeId, area: [usize; 4]) -> usize {
    if moment.memory(node).is_none() {
        return add_box(board, area, struck(name(node)), Vec::new(), Some(Phrase::new("is-down")));
    }
    let mut failures = moment.notes(&[note::FAILS]);
    failures.retain(|failure| failure.node == node);
    let failed = newest(&failures, FEW).iter().map(|failure| Phrase::of(failure.value("payment")));
    let mut chips: Vec<Cell> =
        failed.map(|it| struck(Cell::new(it, Tint::Warning, false))).collect();
    let mut line = (!failures.is_empty()).then(|| counted("failures", failures.len()));
    chips.extend(payment_at(moment, node).map(|payment| chip(moment, payment)));
    if chips.is_empty() {
        line = is_between_payments(moment, node).then(|| Phrase::new("gets-next"));
        chips.push(if line.is_some() { banknote(WAITING, false) } else { slot() });
    }
    add_box(board, area, name(node), chips, line)
}

/// What the broker has refused, and its dead letters.
fn add_rejects(board: &mut Tree, moment: &Moment<'_>, queue: usize) {
    let mut boxes = Vec::new();
    let refused = moment.notes(&[note::REFUSES]).len();
    if refused > 0 {
        let chips = vec![banknote(Tint::Warning, false); refused.min(CHIPS_MAX)];
        boxes.push((counted("were-refused", refused), chips, Phrase::new("try-later")));
    }
    if let Some(last) = moment.notes(&[note::SETS_ASIDE]).pop() {
        let dead = record(moment).dead_letters.iter().take(CHIPS_MAX);
        let chips = dead.map(|queued| cell(queued.payment, true)).collect();
        let reason = Phrase::new("after-tries").with("count", last.value("deliveries"));
        boxes.push((Phrase::new("the-dead-letters"), chips, reason));
    }
    let (count, warning) = (boxes.len(), |words| Cell::new(words, Tint::Warning, true));
    for (place, (name, chips, reason)) in boxes.into_iter().enumerate() {
        let [left, width] = part(QUEUE_COLUMN, place, count, 8);
        let own = add_box(board, [left, 69, width, 31], warning(name), chips, None);
        board.arrows.push((queue, own, warning(reason)));
    }
}
