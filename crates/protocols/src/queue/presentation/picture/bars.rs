//! The bars of a timeline: what the broker keeps, who works on what, and what the ledger has.

use super::timeline::{DELIVERIES, Payments, REMOVALS};
use super::{FEW, Moment, about, record, recorded, tint};
use crate::queue::Message;
use crate::queue::config::BROKER;
use crate::queue::protocol_info::note;
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{counted, newest};
use crate::shared::presentation::service_lanes::{bar, next_crash};
use crate::shared::presentation::state_bars::sampled_bars;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// The broker's bar counts the time once this percentage of the visibility timeout has passed.
const COUNTED_FROM_PERCENT: u64 = 33;

/// The time that a payment has spent in the queue.
struct Stay {
    payment: Value,
    from: Time,
    until: Option<Time>,
}

pub(super) fn add(lanes: &mut Lanes, payments: &Payments<'_>, consumers: &[NodeId]) {
    lanes.bars.extend(broker_bars(payments));
    add_records(lanes, payments);
    for &consumer in consumers {
        add_work(lanes, payments, consumer);
        if payments.moment.memory(consumer).is_some() {
            add_idle_times(lanes, consumer);
        }
    }
}

/// The price of the order: a consumer has nothing to do while the next payment is held back.
fn add_idle_times(lanes: &mut Lanes, consumer: NodeId) {
    let ends_after = |one: &Bar, other: &Bar| one.until.is_none_or(|end| end > other.from);
    let is_idle = |wait: &&Bar| {
        let mut work = lanes.bars.iter().filter(|bar| bar.node == consumer);
        !work.any(|work| ends_after(work, wait) && ends_after(wait, work))
    };
    let waits = lanes.bars.iter().filter(|bar| bar.cell.text.id == Some("holds-back"));
    let cell = Cell::new(Phrase::new("is-idle"), Tint::Quiet, false);
    let idle = waits.filter(is_idle).map(|wait| bar(consumer, wait.from, wait.until, cell.clone()));
    let idle: Vec<Bar> = idle.collect();
    lanes.bars.extend(idle);
}

fn listed(id: &'static str, payments: &[Value]) -> Phrase {
    let names = newest(payments, FEW).iter().map(|payment| Phrase::of(*payment));
    Phrase::new(id).with_phrase("payments", Phrase::list(names))
}

fn has_same_account(one: Value, other: Value) -> bool {
    let (Value::Label(one), Value::Label(other)) = (one, other) else { return false };
    one.as_str().bytes().next() == other.as_str().bytes().next()
}

fn stays(payments: &Payments<'_>) -> Vec<Stay> {
    let (removals, crashes) = (payments.notes(&REMOVALS), payments.moment.past.crashes());
    let queue = &record(payments.moment).queue;
    let stay = |stored: &Noted| {
        let (payment, from) = (stored.value("payment"), stored.time);
        let removal = removals.iter().find(|it| it.time >= from && it.value("payment") == payment);
        let until = match removal {
            Some(removal) => Some(removal.time),
            None if queue.iter().rev().any(|it| payment == it.payment.label().into()) => None,
            None => Some(next_crash(&crashes, BROKER, from)?),
        };
        Some(Stay { payment, from, until })
    };
    payments.notes(&[note::STORES]).iter().filter_map(stay).collect()
}

/// A bar for each thing that the broker has to say about its queue.
fn broker_bars(payments: &Payments<'_>) -> Vec<Bar> {
    let keeps_order = !payments.moment.config.sabotage.ignore_partitions;
    let (stays, dead) = (stays(payments), payments.notes(&[note::SETS_ASIDE]));
    let deliveries = payments.notes(&DELIVERIES);
    let repeats = payments.notes(&[note::DELIVERS_AGAIN]);
    let changes = stays.iter().flat_map(|stay| [Some(stay.from), stay.until]).flatten();
    let times: BTreeSet<Time> = changes.chain(repeats.iter().map(|it| it.time)).collect();
    sampled_bars(BROKER, &times, |time| {
        let lasts = |stay: &&Stay| stay.from <= time && stay.until.is_none_or(|end| time < end);
        let held: Vec<Value> = stays.iter().filter(lasts).map(|stay| stay.payment).collect();
        let end = times.range(time..).nth(1);
        if let Some(dead) = dead.iter().rfind(|it| it.time <= time && held.len() <= 1) {
            let words = about("sets-aside", dead.value("payment"));
            return Some(Cell::new(words, Tint::Warning, true));
        }
        let (words, tint) = match (&held[..], repeats.iter().find(|it| Some(&it.time) == end)) {
            ([], _) => return None,
            // Only the end of this time shows that the next payment had to wait.
            (&[first, next, ..], _)
                if keeps_order && end.is_some() && has_same_account(first, next) =>
            {
                (about("holds-back", next).with("first", first), tint(next))
            }
            (&[only], Some(repeat)) => {
                let words = about("no-acknowledgement", only);
                (words.with("waited", repeat.value("waited")), Tint::Warning)
            }
            (&[only], None) => {
                let is_awaited = end.is_none() && deliveries.iter().any(|it| it.time == time);
                let awaited = awaited(payments.moment, only, time).filter(|_| is_awaited);
                (awaited.unwrap_or_else(|| listed("keeps", &held)), tint(only))
            }
            _ => (listed("keeps", &held), Tint::Plain),
        };
        Some(Cell::new(words, tint, false))
    })
}

/// How long the broker has been waiting for an acknowledgement, if that is worth saying.
fn awaited(moment: &Moment<'_>, payment: Value, delivered: Time) -> Option<Phrase> {
    let (waited, limit) = (moment.now.since(delivered), moment.config.visibility);
    let is_counted = (limit.0 * COUNTED_FROM_PERCENT / 100..=limit.0).contains(&waited.0);
    is_counted.then(|| about("awaits", payment).with("waited", waited).with("limit", limit))
}

/// The bars of the ledger. They warn of a second record, and of one that has overtaken another.
fn add_records(lanes: &mut Lanes, payments: &Payments<'_>) {
    let stored = payments.notes(&[note::STORES]);
    let place = |payment: Value| stored.iter().position(|it| it.value("payment") == payment);
    let id = if payments.moment.config.level.recognises() { "remembers" } else { "has" };
    let mut all: Vec<Value> = Vec::new();
    for note in payments.notes(&[note::RECORDS, note::RECORDS_AGAIN]) {
        let payment = note.value("payment");
        let is_ahead = |last: &Value| {
            has_same_account(*last, payment)
                && place(payment).is_some_and(|it| Some(it) < place(*last))
        };
        let ahead = all.last().copied().filter(is_ahead);
        all.push(payment);
        let (words, tint) = match ahead {
            _ if note.kind == note::RECORDS_AGAIN => {
                (about("has-duplicate", payment), Tint::Warning)
            }
            Some(ahead) => (about("overtaken", payment).with("ahead", ahead), Tint::Warning),
            None => (listed(id, &all), tint(payment)),
        };
        switch(&mut lanes.bars, note.node, note.time, Some(Cell::new(words, tint, true)));
    }
}

/// The bars of a consumer, each from a delivery until it is free again.
fn add_work(lanes: &mut Lanes, payments: &Payments<'_>, consumer: NodeId) {
    let moment = payments.moment;
    let (deliveries, crashes) = (moment.latest_notes(&DELIVERIES), moment.past.crashes());
    let own = moment.notes_of(consumer, &[note::IS_BUSY, note::FAILS, note::GIVES_UP]);
    let receipts = moment.arrived(consumer, &["recorded"]);
    let is_slow = moment.config.work_of(consumer) > moment.config.work;
    for from in moment.arrived(consumer, &["deliver"]).iter().map(|it| it.time) {
        let earlier = || deliveries.iter().filter(|delivery| delivery.time <= from);
        let delivery = earlier().rfind(|it| it.node_id("consumer") == Some(consumer));
        let Some(payment) = delivery.map(|delivery| delivery.value("payment")) else { continue };
        let is_ignored = own.iter().any(|it| it.kind == note::IS_BUSY && it.time == from);
        if is_ignored || !payments.shows(payment) {
            continue;
        }
        let end = own.iter().find(|it| it.kind != note::IS_BUSY && it.time > from);
        let receipt = receipts.iter().map(|it| it.time).find(|time| *time > from);
        let crash = next_crash(&crashes, consumer, from);
        let until = [end.map(|end| end.time), receipt, crash].into_iter().flatten().min();
        let cell = if end.is_some_and(|end| Some(end.time) == until && end.kind == note::FAILS) {
            let tries = earlier().filter(|it| it.value("payment") == payment).count();
            Cell::new(counted("fails", tries), Tint::Warning, true)
        } else {
            let id = if is_slow { "works-slowly" } else { "works" };
            Cell::new(about(id, payment), tint(payment), true)
        };
        lanes.bars.push(bar(consumer, from, until, cell));
        if let Some(crash) = crash.filter(|crash| Some(*crash) == until) {
            add_crash(lanes, moment, consumer, crash, payment);
        }
    }
}

/// What the crash of a busy consumer has cost: an acknowledgement, or the payment itself.
fn add_crash(lanes: &mut Lanes, moment: &Moment<'_>, node: NodeId, time: Time, payment: Value) {
    let (record, ledger) = (record(moment), moment.config.ledger());
    let sent = moment.in_flight.iter().filter_map(|(.., message)| {
        let (Message::Deliver(queued) | Message::Record(queued)) = message else { return None };
        Some(queued)
    });
    let kept = record.queue.iter().chain(&record.dead_letters).chain(recorded(moment));
    if kept.chain(sent).all(|copy| payment != copy.payment.label().into()) {
        lanes.add_dot(node, time, about("only-copy", payment), Tint::Warning);
        let cell = Cell::new(about("is-lost", payment), Tint::Warning, false);
        let next = lanes.bars.iter().find(|bar| bar.node == ledger && bar.from > time);
        lanes.bars.push(bar(ledger, time, next.map(|bar| bar.from), cell));
    } else if moment.config.level.acknowledges() && !moment.config.sabotage.acknowledge_early {
        lanes.add_dot(node, time, Phrase::new("no-ack-sent"), Tint::Warning);
    }
}
