//! The graph: the latest event, the filters, and what is queued or processed for each subscriber.

use super::{
    Moment, about, at_work, event_cell, kept, last_event, processed, queue_for, record, session,
    subscriber, subscribers,
};
use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::protocol_info::note;
use crate::pubsub::{Event, Filter, Node};
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::service_cards::{counted, last_repeated, log};
use crate::shared::presentation::service_graph::{
    last_deed, linked, needing_each, number_row, set_status,
};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};

const BROKER_DEEDS: &[(u8, &str, Tint)] = &[
    (note::PASSES_ON, "matches", Tint::Plain),
    (note::PASSES_TO_ALL, "ignores-filters", Tint::Warning),
    (note::RECOGNISES, "ignored-copy", Tint::Good),
];
const SUBSCRIBER_DEEDS: &[(u8, &str, Tint)] = &[
    (note::PROCESSES, "did", Tint::Good),
    (note::PROCESSES_AGAIN, "did-again", Tint::Warning),
    (note::RECOGNISES, "ignored-copy", Tint::Good),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut cards = vec![publisher_card(moment), broker_card(moment)];
    let mut trails = vec![Trail::arrow(PUBLISHER, BROKER, Tint::Quiet)];
    for (rank, node) in subscribers(moment).into_iter().enumerate() {
        cards.push(subscriber_card(moment, node, rank));
        trails.push(match queue_for(moment, node).len() {
            _ if session(moment, node).is_none() => Trail::line(BROKER, node).weak(),
            0 => Trail::arrow(BROKER, node, Tint::Quiet),
            count => Trail::arrow(BROKER, node, Tint::Plain).saying(counted("in-queue", count)),
        });
    }
    let tiers = vec![vec![PUBLISHER], vec![BROKER], subscribers(moment)];
    let graph = needing_each(3, &tiers);
    linked(cards, trails, Structure::Tiers(tiers), graph)
}

fn publisher_card(moment: &Moment<'_>) -> Card {
    let mut card = Card::new(Sign::new("Store"), Some(Phrase::new("publisher")));
    card.box_lines = Some(2);
    let Some(Node::Publisher(publisher)) = moment.memory(PUBLISHER) else { return card };
    let repeated = publisher.open.iter().find(|(_, sent)| sent.attempts > 1);
    let (id, tint) =
        if repeated.is_some() { ("repeats", Tint::Warning) } else { ("published", Tint::Plain) };
    match repeated.map(|(_, sent)| sent.content.1).or(publisher.last_published) {
        Some(event) => {
            set_status(&mut card, about(id, event.number), tint);
            let topic = Content::Words(Phrase::of(event.topic), Tint::Hue(event.topic as u64 + 1));
            card.rows.push(Row::memory("topic", topic));
        }
        None => set_status(&mut card, Phrase::new("has-no-event"), Tint::Quiet),
    }
    card
}

fn broker_card(moment: &Moment<'_>) -> Card {
    let record = record(moment);
    let otherwise = (Phrase::new("passes-on"), Tint::Plain);
    let (status, tint) = last_deed(moment, BROKER, BROKER_DEEDS, "count").unwrap_or(otherwise);
    let mut card = named(Sign::new("Share2"), Phrase::new("broker"), status, Some(tint));
    if moment.config.level.acknowledges() {
        let queued: BTreeSet<Event> =
            record.sessions.iter().flat_map(|it| &it.queue).copied().collect();
        let behind: Vec<_> = record.sessions.iter().filter(|it| !it.queue.is_empty()).collect();
        if let [only] = behind[..]
            && moment.memory(only.subscriber).is_none()
        {
            set_status(
                &mut card,
                Phrase::new("awaits").with("subscriber", only.subscriber),
                Tint::Warning,
            );
        }
        card.rows.push(Row::disk("queued", kept(&Vec::from_iter(queued))));
    } else {
        card.rows.push(Row::disk("sends-once", Content::Blank));
    }
    card.rows.push(if record.retained.is_empty() {
        number_row("subscribers", record.sessions.len()).on_disk()
    } else {
        Row::disk("retained", kept(&record.retained))
    });
    card
}

/// It warns if the subscriber has got an event twice, or one that it does not want.
fn subscriber_card(moment: &Moment<'_>, node: NodeId, rank: usize) -> Card {
    let (filter, processed) = (moment.config.filter_of(node), processed(moment, node));
    let (sign, name, wanted) = match filter {
        Filter::NewOrders => (Sign::new("Mail"), "mailer", Phrase::of(filter)),
        Filter::Orders => (Sign::new("Package"), "warehouse", Phrase::of(filter)),
        Filter::Everything => (Sign::new("ChartColumn"), "analytics", Phrase::new("any-topic")),
    };
    let (status, tint) = if !subscriber(moment, node).is_some_and(|it| it.subscribed) {
        (Phrase::new("has-no-subscription"), Tint::Plain)
    } else if let Some(event) = at_work(moment, node) {
        (about("works", event.number), Tint::Plain)
    } else {
        let otherwise = (Phrase::new("is-subscribed"), Tint::Plain);
        last_deed(moment, node, SUBSCRIBER_DEEDS, "event").unwrap_or(otherwise)
    };
    let sign = if moment.past.is_named(node) { Sign::SERVER } else { sign };
    let mut card = Card::new(sign, Some(counted(name, rank / Filter::ALL.len() + 1)));
    let is_unwanted = last_event(moment, node).is_some_and(|it| !filter.matches(it.topic));
    if is_unwanted || last_repeated(processed, |event| event.number).is_some() {
        warn(&mut card, status);
    } else {
        set_status(&mut card, status, tint);
    }
    let done = log(processed, |event| event.number, |event| event_cell(*event, processed, true));
    card.rows = vec![Row::memory("wants", Content::plain(wanted)), Row::disk("done", done)];
    card
}
