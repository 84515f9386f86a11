//! The bars on the lanes of payments: what the broker keeps, who works on what, and what the ledger
//! has.

use super::about;
use super::payment_lanes::{Payments, payment_of};
use crate::queue::Message;
use crate::queue::config::BROKER;
use crate::queue::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::service_lanes::{arrivals, bar, next_crash};
use crate::shared::delivery::DeliveryLevel;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneEvent, Lanes, PastNote, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// How many payments a bar lists.
const LISTED_MAX: usize = 3;

pub(super) fn add(payments: &Payments<'_>, lanes: &mut Lanes) {
    let (kept, moment) = (kept(payments), payments.moment);
    recorded(payments, &mut lanes.bars);
    for member in moment.members.iter().filter(|member| member.class == "consumer") {
        add_work(payments, member.id, lanes);
        // The price of the order: a consumer has nothing to do while the next payment is held back.
        let waits = kept.iter().filter(|it| it.cell.text.id == Some("holds-back"));
        for wait in waits.filter(|_| moment.config.deliveries_max.is_none()) {
            let is_during = |it: &Bar| {
                wait.until.is_none_or(|end| it.from < end)
                    && it.until.is_none_or(|end| end > wait.from)
            };
            if !lanes.bars.iter().any(|it| it.node == member.id && is_during(it)) {
                let idle = Cell::new(Phrase::new("is-idle"), Tint::Quiet, false);
                lanes.bars.push(bar(member.id, wait.from, wait.until, idle));
            }
        }
    }
    lanes.bars.extend(kept);
}

fn listed(id: &'static str, payments: &[Value]) -> Phrase {
    let last = &payments[payments.len().saturating_sub(LISTED_MAX)..];
    Phrase::new(id).with_phrase("payment", Phrase::list(last.iter().map(|it| Phrase::of(*it))))
}

fn has_same_account(one: Value, other: Value) -> bool {
    let (Value::Label(one), Value::Label(other)) = (one, other) else { return false };
    one.as_str().bytes().next() == other.as_str().bytes().next()
}

/// Each payment that has been in the queue, from when, and until when.
fn stays(payments: &Payments<'_>) -> Vec<(Value, Time, Option<Time>)> {
    let removals = payments.notes(&[note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE]);
    let crashes = payments.moment.past.crashes();
    let stay = |(from, _, told): PastNote| {
        let payment = told.args[0];
        let removal = removals.iter().find(|it| it.0 >= from && payment_of(it) == payment);
        let is_kept = payments.record.queue.iter().any(|it| payment == it.payment.label().into());
        let end = removal.map(|it| it.0).or_else(|| next_crash(&crashes, BROKER, from));
        Some((payment, from, if is_kept { None } else { Some(end?) }))
    };
    payments.notes(&[note::STORES]).into_iter().filter_map(stay).collect()
}

/// The bars of the broker: one for each thing that it has to say about its queue.
fn kept(payments: &Payments<'_>) -> Vec<Bar> {
    let (config, now, stays) = (payments.moment.config, payments.moment.now, stays(payments));
    let (again, dead) =
        (payments.notes(&[note::DELIVERS_AGAIN]), payments.notes(&[note::SETS_ASIDE]));
    let first = payments.notes(&[note::DELIVERS]);
    let times = stays.iter().flat_map(|it| [Some(it.1), it.2]).flatten();
    let times: BTreeSet<Time> = times.chain(again.iter().map(|it| it.0)).collect();
    let mut bars: Vec<Bar> = Vec::new();
    for &time in &times {
        let held = stays.iter().filter(|it| it.1 <= time && it.2.is_none_or(|until| time < until));
        let held: Vec<Value> = held.map(|it| it.0).collect();
        // Until it is clear that the next payment has to wait, it is only kept.
        let is_in_turn = !config.sabotage.ignore_partitions
            && (Some(&time) != times.last() || config.deliveries_max.is_some());
        let end = times.range(time..).nth(1);
        let overdue = again.iter().find(|it| Some(&it.0) == end).map(|it| it.2.args[2]);
        let is_awaited = end.is_none() && first.iter().any(|it| it.0 == time);
        let cell = match (&held[..], dead.iter().rfind(|it| it.0 <= time)) {
            ([] | [_], Some(letter)) => {
                Some(Cell::new(about("sets-aside", payment_of(letter)), Tint::Warning, true))
            }
            ([], None) => None,
            (&[one, next, ..], _) if is_in_turn && has_same_account(one, next) => {
                let words = about("holds-back", next).with("first", one);
                Some(Cell::new(words, payments.tint(next), false))
            }
            (&[one], _) => {
                let (waited, limit) = (now.since(time), config.visibility);
                let words = match overdue {
                    Some(waited) => about("no-acknowledgement", one).with("waited", waited),
                    None if is_awaited && waited.0 * 3 >= limit.0 && waited <= limit => {
                        about("awaits", one).with("waited", waited).with("limit", limit)
                    }
                    None => about("keeps", one),
                };
                let tint = if overdue.is_some() { Tint::Warning } else { payments.tint(one) };
                Some(Cell::new(words, tint, false))
            }
            _ => Some(Cell::new(listed("keeps", &held), Tint::Plain, false)),
        };
        if bars.last().filter(|it| it.until.is_none()).map(|it| &it.cell) != cell.as_ref() {
            switch(&mut bars, BROKER, time, cell);
        }
    }
    bars
}

/// The bars of the ledger. They warn of a second record, and of one that has overtaken another.
fn recorded(payments: &Payments<'_>, bars: &mut Vec<Bar>) {
    let stored = payments.notes(&[note::STORES]);
    let place = |payment: Value| stored.iter().position(|it| payment_of(it) == payment);
    let (config, mut all) = (payments.moment.config, Vec::new());
    for (time, ledger, told) in payments.notes(&[note::RECORDS, note::RECORDS_AGAIN]) {
        let payment = told.args[0];
        let is_ahead =
            |it: &&Value| has_same_account(**it, payment) && place(**it) > place(payment);
        let ahead = all.last().filter(is_ahead).copied();
        all.push(payment);
        let (words, tint) = match ahead {
            _ if told.kind == note::RECORDS_AGAIN => {
                (about("has-duplicate", payment), Tint::Warning)
            }
            Some(ahead) => (about("overtaken", payment).with("ahead", ahead), Tint::Warning),
            None if config.level == DeliveryLevel::EffectivelyOnce => {
                (listed("remembers", &all), payments.tint(payment))
            }
            None => (listed("has", &all), payments.tint(payment)),
        };
        switch(bars, ledger, time, Some(Cell::new(words, tint, true)));
    }
}

/// Whether no queue, no ledger and no message has a payment.
fn is_gone(payments: &Payments<'_>, payment: Value) -> bool {
    let (moment, record) = (payments.moment, payments.record);
    let ledger = &moment.storages[moment.config.ledger().index()].disk.ledger;
    let sent = moment.in_flight.iter().filter_map(|(.., message)| {
        let (Message::Deliver(queued) | Message::Record(queued)) = message else { return None };
        Some(queued)
    });
    let mut copies = record.queue.iter().chain(&record.dead_letters).chain(ledger).chain(sent);
    !copies.any(|it| payment == it.payment.label().into())
}

/// The bars of a consumer, each from a delivery until it is free again, and what a crash has cost.
fn add_work(payments: &Payments<'_>, consumer: NodeId, lanes: &mut Lanes) {
    let (moment, config) = (payments.moment, payments.moment.config);
    let sent =
        payments.all_notes(&[note::DELIVERS, note::DELIVERS_AGAIN, note::DELIVERS_AND_DELETES]);
    let (ignored, crashes) = (payments.all_notes(&[note::IS_BUSY]), moment.past.crashes());
    let ends = payments.all_notes(&[note::FAILS, note::GIVES_UP]);
    let receipts = arrivals(moment.past, &INFO, consumer, &["recorded"]);
    let mut starts = arrivals(moment.past, &INFO, consumer, &["deliver"]);
    starts.retain(|start| !ignored.iter().any(|it| (it.0, it.1) == (start.time, consumer)));
    for from in starts.iter().map(|it| it.time) {
        let is_for_it = |it: &&PastNote| {
            let to = it.2.args[if it.2.kind == note::DELIVERS_AGAIN { 3 } else { 1 }];
            it.0 <= from && to == consumer.into()
        };
        let payment = sent.iter().rfind(is_for_it).map(payment_of);
        let Some(payment) = payment.filter(|it| payments.shows(*it)) else { continue };
        let end = ends.iter().find(|it| it.1 == consumer && it.0 > from);
        let receipt = receipts.iter().map(|it| it.time).find(|it| *it > from);
        let crash = next_crash(&crashes, consumer, from);
        let until = [end.map(|it| it.0), receipt, crash].into_iter().flatten().min();
        let is_slow = config.work_of(consumer) > config.work;
        let words = about(if is_slow { "works-slowly" } else { "works" }, payment);
        let mut cell = Cell::new(words, payments.tint(payment), true);
        if end.is_some_and(|it| Some(it.0) == until && it.2.kind == note::FAILS) {
            let tries = sent.iter().filter(|it| it.0 <= from && payment_of(it) == payment).count();
            cell.text = Phrase::new("fails").with("count", tries as u64);
        }
        lanes.bars.push(bar(consumer, from, until, cell));
        let Some(crash) = crash.filter(|it| Some(*it) == until) else { continue };
        if is_gone(payments, payment) {
            let words = Some(about("only-copy", payment));
            lanes.events.push(LaneEvent::new(consumer, crash, words, Tint::Warning));
            let cell = Cell::new(about("is-lost", payment), Tint::Warning, false);
            let next = lanes.bars.iter().find(|it| it.node == config.ledger() && it.from > crash);
            lanes.bars.push(bar(config.ledger(), crash, next.map(|it| it.from), cell));
        } else if config.level.acknowledges() && !config.sabotage.acknowledge_early {
            let words = Some(Phrase::new("no-ack-sent"));
            lanes.events.push(LaneEvent::new(consumer, crash, words, Tint::Warning));
        }
    }
}
