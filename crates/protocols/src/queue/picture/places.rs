//! The places of the queue between those who fill it and those who empty it, and below it what the
//! broker has refused or set aside.

use super::{Moment, WAITING, about, cell};
use crate::queue::config::{BROKER, PRODUCER};
use crate::queue::protocol_info::note;
use crate::queue::{BrokerRecord, ConsumerState, Node, Payment, QueuedPayment};
use crate::shared::declare::board::{add_box, bare, captioned, in_line, part, slot, struck};
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// How many places the queue has at least and at most, and how many payments a heap.
const PLACES: [usize; 2] = [3, 48];
/// How many consumers are shown, how many of the failures of each, and how many payments by name.
const FEW: usize = 3;

/// Among many payments, all have one colour and no name.
fn chip(record: &BrokerRecord, payment: Payment, tint: Tint) -> Cell {
    if record.stored as usize <= FEW {
        return cell(payment, true);
    }
    let mut chip = bare(if payment.faulty { Tint::Warning } else { tint });
    chip.sign = Some(Sign::new("Banknote"));
    chip
}

fn add_queue(board: &mut Tree, moment: &Moment<'_>, record: &BrokerRecord) -> usize {
    let (config, sent) =
        (moment.config, moment.past.notes(&[note::DELIVERS, note::DELIVERS_AGAIN]));
    let waiting = |(place, it): (usize, &QueuedPayment)| {
        let words = config.deliveries_max.filter(|_| record.stored as usize <= FEW).map(|limit| {
            let own = config.partition(it.payment.account);
            let mut ahead = record.queue[..place].iter();
            let tries = sent.iter().filter(|told| told.2.args[0] == it.payment.label().into());
            match ahead.find(|it| config.partition(it.payment.account) == own) {
                Some(first) if !config.sabotage.ignore_partitions => {
                    about("behind", first.payment.label())
                }
                Some(_) | None => counted("tries", tries.count()).with("limit", limit),
            }
        });
        captioned(chip(record, it.payment, WAITING), words)
    };
    let places = config.capacity.map_or(record.queue.len().max(PLACES[0]), |it| it as usize);
    let chips = in_line(record.queue.iter().enumerate().map(waiting), places.min(PLACES[1]));
    let is_full = config.capacity.is_some_and(|max| record.queue.len() >= max as usize);
    let line = match config.capacity {
        Some(max) => counted("of-places", record.queue.len()).with("places", max),
        None => counted("queued", record.queue.len()),
    };
    let name = Phrase::new(if is_full { "full-queue" } else { "the-queue" });
    add_box(board, [19, 19, 43, 38], Cell::new(name, WAITING, is_full), chips, Some(line))
}

/// What a consumer works on, after its latest failures.
fn add_consumer(board: &mut Tree, moment: &Moment<'_>, id: NodeId, area: [usize; 4]) -> usize {
    let record = &moment.storages[BROKER.index()].disk.broker;
    let mut failures = moment.past.notes(&[note::FAILS]);
    failures.retain(|it| it.1 == id);
    let failed = failures[failures.len().saturating_sub(FEW)..].iter();
    let mut chips: Vec<Cell> = failed
        .map(|it| struck(Cell::new(Phrase::of(it.2.args[0]), Tint::Warning, false)))
        .collect();
    if let Some(Node::Consumer(consumer)) = &moment.storages[id.index()].node
        && let ConsumerState::Working(it) | ConsumerState::Recording(it) = consumer.state
    {
        chips.push(chip(record, it.payment, WAITING));
    }
    // Between two payments, its acknowledgement or the next payment is on the way.
    let is_between = chips.is_empty()
        && record.queue.len() > FEW
        && moment.in_flight.iter().any(|it| [(id, BROKER), (BROKER, id)].contains(&(it.0, it.1)));
    if is_between {
        let mut next = Cell::new(Phrase::default(), WAITING, false);
        next.sign = Some(Sign::new("Banknote"));
        chips.push(next);
    }
    chips.extend(chips.is_empty().then(slot));
    let line = (!failures.is_empty()).then(|| counted("failures", failures.len()));
    let line = line.or(is_between.then(|| Phrase::new("gets-next")));
    add_box(board, area, Cell::new(Phrase::of(id), Tint::Quiet, false), chips, line)
}

/// What the broker has refused, and its dead letters.
fn add_heaps(board: &mut Tree, moment: &Moment<'_>, record: &BrokerRecord, queue: usize) {
    let mut heaps = Vec::new();
    let refused = moment.past.notes(&[note::REFUSES]).len();
    if refused > 0 {
        let mut chip = Cell::new(Phrase::default(), Tint::Warning, false);
        chip.sign = Some(Sign::new("Banknote"));
        let chips = alloc::vec![chip; refused.min(PLACES[1])];
        heaps.push((counted("were-refused", refused), chips, Phrase::new("try-later")));
    }
    if let Some(last) = moment.past.notes(&[note::SETS_ASIDE]).pop() {
        let dead = record.dead_letters.iter().take(PLACES[1]).map(|it| cell(it.payment, true));
        let words = Phrase::new("after-tries").with("count", last.2.args[1]);
        heaps.push((Phrase::new("the-dead-letters"), dead.collect(), words));
    }
    let count = heaps.len();
    for (place, (name, chips, words)) in heaps.into_iter().enumerate() {
        let [left, width] = part([19, 43], place, count, 8);
        let heap = add_box(
            board,
            [left, 69, width, 31],
            Cell::new(name, Tint::Warning, true),
            chips,
            None,
        );
        board.arrows.push((queue, heap, Cell::new(words, Tint::Warning, true)));
    }
}

pub(super) fn board(moment: &Moment<'_>, record: &BrokerRecord) -> Tree {
    let mut board = Tree::new(Phrase::new("places"));
    let name = |node| Cell::new(Phrase::of(node), Tint::Quiet, false);
    let line = Some(Phrase::new("sends"));
    let producer = add_box(&mut board, [0, 25, 14, 26], name(PRODUCER), Vec::new(), line);
    let queue = add_queue(&mut board, moment, record);
    board.arrows.push((producer, queue, bare(WAITING)));
    add_heaps(&mut board, moment, record, queue);
    let ledger = moment.config.ledger();
    let recorded = &moment.storages[ledger.index()].disk.ledger;
    let named = recorded.iter().take(if record.stored as usize <= FEW { FEW } else { 0 });
    let (chips, line) =
        (named.map(|it| cell(it.payment, true)), counted("recorded", recorded.len()));
    let heading = Cell::new(Phrase::of(ledger), Tint::Good, false);
    let end = add_box(&mut board, [87, 18, 13, 40], heading, chips.collect(), Some(line));
    let consumers = moment.members.iter().filter(|it| it.class == "consumer").take(FEW);
    for (place, consumer) in consumers.clone().enumerate() {
        let [top, height] = part([0, 76], place, consumers.clone().count(), 12);
        let own = add_consumer(&mut board, moment, consumer.id, [66, top, 17, height]);
        board.arrows.extend([(queue, own, bare(Tint::Quiet)), (own, end, bare(Tint::Quiet))]);
    }
    board
}
