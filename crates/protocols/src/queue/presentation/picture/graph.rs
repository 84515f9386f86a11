//! The graph: where each payment is now, and which deliveries are not acknowledged.

use super::{
    Moment, about, cell, consumers, is_between_payments, is_full, payment_at, queued_cells, record,
    recorded,
};
use crate::queue::config::{BROKER, PRODUCER};
use crate::queue::protocol_info::note;
use crate::queue::{Broker, ConsumerState, Node};
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{cells, counted, log};
use crate::shared::presentation::service_graph::{
    last_deed, linked, needing_each, number_row, queue_row, set_status,
};
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Content, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, NodeSpec};

const CONSUMER_DEEDS: &[(u8, &str, Tint)] =
    &[(note::FAILS, "failed-on", Tint::Warning), (note::GIVES_UP, "had-no-receipt", Tint::Warning)];
const LEDGER_DEEDS: &[(u8, &str, Tint)] = &[
    (note::RECORDS, "has-recorded", Tint::Good),
    (note::RECORDS_AGAIN, "has-duplicate", Tint::Warning),
    (note::RECOGNISES, "ignored-copy", Tint::Good),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (ledger, consumers) = (moment.config.ledger(), consumers(moment));
    let card = |member: &NodeSpec| match member.id {
        PRODUCER => producer_card(moment),
        BROKER => broker_card(moment),
        node if node == ledger => ledger_card(moment),
        _ => consumer_card(moment, member),
    };
    let quiet = |from, to| Trail::arrow(from, to, Tint::Quiet);
    let mut links = vec![quiet(PRODUCER, BROKER)];
    for &consumer in &consumers {
        links.push(open_delivery(moment, consumer).unwrap_or(quiet(BROKER, consumer)));
        links.push(quiet(consumer, ledger));
    }
    let mut graph = needing_each(3, &[vec![PRODUCER], vec![BROKER], vec![ledger], consumers]);
    graph.routine = Some(Phrase::new("fetches"));
    linked(moment.members.iter().map(card).collect(), links, places_in_three_columns(moment), graph)
}

/// The producer is above the broker, because four columns would leave no space for messages.
fn places_in_three_columns(moment: &Moment<'_>) -> Structure {
    let count = moment.config.consumers as u8;
    let middle = count.max(2);
    let consumers = (0..count).map(|rank| [1, middle + 1 - count + 2 * rank]);
    Structure::Places(
        [[0, 0], [0, middle]].into_iter().chain(consumers).chain([[2, middle]]).collect(),
    )
}

fn broker<'a>(moment: &Moment<'a>) -> Option<&'a Broker> {
    if let Node::Broker(broker) = moment.memory(BROKER)? { Some(broker) } else { None }
}

fn producer_card(moment: &Moment<'_>) -> Card {
    let oldest = match moment.memory(PRODUCER) {
        Some(Node::Producer(producer)) => producer.open.iter().next().map(|(_, sent)| sent),
        Some(_) | None => None,
    };
    let (status, tint) = match oldest {
        Some(sent) if sent.attempts > 1 => {
            (about("resends", sent.content.1.label()), Tint::Warning)
        }
        Some(sent) => (about("has-sent", sent.content.1.label()), Tint::Plain),
        None => (Phrase::new("sends"), Tint::Plain),
    };
    let mut card = named(Sign::new("Send"), Phrase::new("producer"), status, Some(tint));
    card.box_lines = Some(1);
    card
}

fn broker_card(moment: &Moment<'_>) -> Card {
    let mut card = Card::new(Sign::new("ListOrdered"), Some(Phrase::new("broker")));
    let record = record(moment);
    let queue = queue_row(queued_cells(moment, |_| true), record.queue.len());
    card.rows = vec![queue.showing(&["queue"])];
    if is_full(moment) {
        warn(&mut card, Phrase::new("is-full"));
    } else {
        let timer = timeout(moment);
        let status = if record.queue.is_empty() { "has-nothing" } else { "has-work" };
        card.status = timer.is_none().then(|| Phrase::new(status));
        card.rows.extend(timer);
    }
    if moment.config.deliveries_max.is_some() {
        let dead = record.dead_letters.iter().map(|queued| cell(queued.payment, true));
        card.rows.push(Row::disk("dead-letters", cells(dead, record.dead_letters.len())));
    } else {
        card.box_lines = Some(2);
    }
    card
}

/// The visibility timeout that runs out next. After a payment's last delivery it is no retry.
fn timeout(moment: &Moment<'_>) -> Option<Row> {
    let (config, now) = (moment.config, moment.clocks[BROKER.index()]);
    let open = broker(moment)?.delivered.iter().map(|(_, sent)| sent);
    let next =
        open.filter(|sent| !sent.is_overdue(now, config.visibility)).min_by_key(|sent| sent.at)?;
    if config.deliveries_max.is_some_and(|max| next.attempts >= max) {
        Some(Row::memory("gives-up-in", Content::Timer))
    } else {
        (!config.sabotage.deliver_once).then(|| Row::memory("retry-in", Content::Timer))
    }
}

/// The latest delivery that a consumer has not acknowledged.
fn open_delivery(moment: &Moment<'_>, consumer: NodeId) -> Option<Trail> {
    let own = broker(moment)?.delivered.iter().filter(|(_, sent)| sent.to == consumer);
    let (offset, sent) = own.max_by_key(|(_, sent)| sent.at)?;
    let queued = record(moment).queue.iter().find(|queued| queued.offset == offset)?;
    let label = about("delivery", queued.payment.label()).with("count", sent.attempts);
    let tint = if sent.attempts > 1 { Tint::Warning } else { Tint::Plain };
    Some(Trail::arrow(BROKER, consumer, tint).saying(label))
}

fn consumer_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let (node, name) = (member.id, Phrase::new("consumer").with("number", member.rank + 1));
    let mut card = Card::new(Sign::new("Cog"), Some(name));
    card.box_lines = Some(2);
    let Some(Node::Consumer(consumer)) = moment.memory(node) else { return card };
    let (status, tint) = match consumer.state {
        ConsumerState::Working(queued) => {
            let is_slow = moment.config.work_of(node) > moment.config.work;
            (about(if is_slow { "is-slow" } else { "works" }, queued.payment.label()), Tint::Plain)
        }
        ConsumerState::Recording(_) => (Phrase::new("awaits-receipt"), Tint::Plain),
        ConsumerState::Free(_) => {
            let id = if is_between_payments(moment, node) { "gets-next" } else { "is-idle" };
            last_failure(moment, node).unwrap_or((Phrase::new(id), Tint::Plain))
        }
    };
    set_status(&mut card, status, tint);
    card.rows.push(match payment_at(moment, node) {
        Some(payment) => {
            Row::memory("holds", Content::Cells(vec![cell(payment, true)], 0)).showing(&["payment"])
        }
        None => number_row("finished", consumer.done as usize),
    });
    card
}

/// The failure of a consumer, until the next payment arrives.
fn last_failure(moment: &Moment<'_>, node: NodeId) -> Option<(Phrase, Tint)> {
    let failure = moment.notes_of(node, &[note::FAILS, note::GIVES_UP]).pop()?;
    let delivery = moment.arrived(node, &["deliver"]).pop();
    if delivery.is_some_and(|delivery| delivery.time >= failure.time) {
        return None;
    }
    last_deed(moment, node, CONSUMER_DEEDS, "payment")
}

fn ledger_card(moment: &Moment<'_>) -> Card {
    let otherwise = (counted("recorded", recorded(moment).len()), Tint::Plain);
    let deed = last_deed(moment, moment.config.ledger(), LEDGER_DEEDS, "payment");
    let (status, tint) = deed.unwrap_or(otherwise);
    let mut card = named(Sign::new("BookText"), Phrase::new("ledger"), status, Some(tint));
    card.is_filled = tint == Tint::Warning;
    let paid = log(recorded(moment), |it| it.payment.number, |it| cell(it.payment, true));
    card.rows.push(Row::disk("entries", paid));
    card.box_lines = Some(2);
    card
}
