//! Events over time: how long the broker keeps them, and what each subscriber does with them.

use super::{FEW_SUBSCRIBERS, Moment, about, queue_for, session, subscribers};
use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::protocol_info::note;
use crate::pubsub::{Filter, Topic};
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_lanes::{bar, timeline};
use crate::shared::presentation::state_bars::{sampled_bars, state_bars};
use alloc::vec::Vec;
use core::cmp::Reverse;
use faultline_kernel::illustration::{Cell, LaneArrow, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// For how many events the lane of the broker has bars.
const KEPT_MAX: usize = 12;
const ORDER: Tint = Tint::Hue(1);
const PRICE: Tint = Tint::Hue(2);

/// The time in which the broker has kept an event for the subscribers that are shown.
struct Stay {
    event: Value,
    from: Time,
    until: Option<Time>,
}

pub(super) fn of_one(moment: &Moment<'_>) -> Lanes {
    // Unless the subject says otherwise, it is the one that subscribes last.
    let mut candidates = subscribers(moment);
    candidates.sort_by_key(|node| Reverse(moment.config.subscribes_after(*node)));
    let shown = moment.subject.choose(&candidates, 1);
    let publisher = moment.subject.first_of(&[PUBLISHER]);
    lanes(moment, [publisher.as_slice(), &[BROKER], &shown].concat(), &shown)
}

pub(super) fn of_several(moment: &Moment<'_>) -> Lanes {
    let shown = moment.subject.choose(&subscribers(moment), FEW_SUBSCRIBERS);
    // The broker stands among the subscribers, so that its arrows cross fewer lanes.
    let mut nodes = shown.clone();
    nodes.insert(shown.len() / 2, BROKER);
    lanes(moment, nodes, &shown)
}

fn lanes(moment: &Moment<'_>, nodes: Vec<NodeId>, shown: &[NodeId]) -> Lanes {
    let mut lanes = timeline(nodes, &["publish", "deliver", "acknowledge"]);
    let mut work = moment.latest_notes(&[note::PROCESSES, note::PROCESSES_AGAIN, note::RECOGNISES]);
    work.retain(|note| shown.contains(&note.node));
    let passed = moment.notes(&[note::PASSES_ON, note::PASSES_TO_ALL]);
    let passed = newest(&passed, KEPT_MAX);
    add_arrows(&mut lanes, moment);
    add_broker(&mut lanes, moment, passed, &stays(moment, shown, passed, &work));
    for &node in shown {
        let own: Vec<Noted> = work.iter().copied().filter(|note| note.node == node).collect();
        add_work(&mut lanes, moment, &own);
        add_absence(&mut lanes, moment, node, passed, &own);
        if moment.config.level.recognises() {
            add_known_numbers(&mut lanes, moment, &own);
        }
    }
    lanes
}

fn is_price(note: &Noted) -> bool {
    note.value("topic") == Topic::Price.into()
}

/// An event has its number, or what it is about if there are both orders and prices.
fn add_arrows(lanes: &mut Lanes, moment: &Moment<'_>) {
    let kinds = [note::PUBLISHES, note::PASSES_ON, note::SENDS_AGAIN, note::HAS_RETAINED];
    let notes = moment.latest_notes(&kinds);
    let has_prices = notes.iter().any(is_price);
    for note in &notes {
        let (words, tint) = match note.kind {
            note::SENDS_AGAIN => (about("sent-again", note.value("event")), ORDER),
            _ if is_price(note) => (Phrase::new("the-price"), PRICE),
            _ if has_prices => (Phrase::new("an-order"), ORDER),
            _ => (about("the-event", note.value("event")), ORDER),
        };
        lanes.arrows.push(LaneArrow::sent(note.node, note.time, Some(words), tint));
    }
}

fn stays(moment: &Moment<'_>, shown: &[NodeId], passed: &[Noted], work: &[Noted]) -> Vec<Stay> {
    let acknowledgements = moment.arrived(BROKER, &["acknowledge"]);
    let stay = |note: &Noted| {
        let event = note.value("event");
        let mut queued = shown.iter().flat_map(|node| queue_for(moment, *node));
        let done =
            work.iter().filter(|it| it.kind == note::PROCESSES && it.value("event") == event);
        let acknowledged = done.filter_map(|done| {
            acknowledgements.iter().find(|it| it.from == done.node && it.time >= done.time)
        });
        let is_kept = queued.any(|queued| event == queued.number.into());
        let until = if is_kept { None } else { Some(acknowledged.map(|it| it.time).max()?) };
        Some(Stay { event, from: note.time, until })
    };
    passed.iter().filter(|note| !is_price(note)).filter_map(stay).collect()
}

/// The oldest order that the broker keeps, or else the price that it retains for newcomers.
fn add_broker(lanes: &mut Lanes, moment: &Moment<'_>, passed: &[Noted], stays: &[Stay]) {
    let first_price = passed.iter().find(|note| is_price(note)).map(|note| note.time);
    let changes = stays.iter().flat_map(|stay| [Some(stay.from), stay.until]);
    let times = changes.chain([first_price]).flatten().collect();
    lanes.bars.extend(sampled_bars(BROKER, &times, |time| {
        let lasts = |stay: &&Stay| stay.from <= time && stay.until.is_none_or(|end| time < end);
        let retains = first_price.is_some_and(|first| first <= time);
        match stays.iter().find(lasts) {
            Some(stay) => Some(Cell::new(about("keeps", stay.event), ORDER, true)),
            None => retains.then(|| Cell::new(Phrase::new("retains"), PRICE, true)),
        }
    }));
    let Some(order) = passed.iter().rfind(|note| !is_price(note)) else { return };
    if !moment.config.level.acknowledges() {
        lanes.add_dot(BROKER, order.time, Phrase::new("keeps-nothing"), Tint::Warning);
    } else if first_price.is_some() && stays.iter().all(|stay| stay.from != order.time) {
        lanes.add_refusal(BROKER, order.time, Phrase::new("not-retained"), ORDER);
    }
}

/// What a subscriber has done with each event.
fn add_work(lanes: &mut Lanes, moment: &Moment<'_>, own: &[Noted]) {
    for (place, note) in own.iter().enumerate() {
        // A subscriber that has forgotten an event does not know that it repeats it.
        let is_repeated = note.kind == note::PROCESSES_AGAIN
            || own[..place].iter().any(|earlier| earlier.value("event") == note.value("event"));
        let mails = moment.config.filter_of(note.node) == Filter::NewOrders;
        let is_recognised = note.kind == note::RECOGNISES;
        let (id, tint) = match (mails, is_repeated) {
            (true, _) if is_recognised => ("sends-no-email", Tint::Good),
            (false, _) if is_recognised => ("recognises", Tint::Good),
            (true, false) => ("sends-email", Tint::Good),
            (true, true) => ("sends-second-email", Tint::Warning),
            (false, false) => ("processes", Tint::Good),
            (false, true) => ("processes-again", Tint::Warning),
        };
        lanes.add_stamp(note.node, note.time, Cell::new(Phrase::new(id), tint, !is_recognised));
    }
}

/// Why a subscriber lacks an event: it subscribed too late, or it was down and no copy is kept.
fn add_absence(
    lanes: &mut Lanes,
    moment: &Moment<'_>,
    node: NodeId,
    passed: &[Noted],
    own: &[Noted],
) {
    let (Some(first), Some(last)) = (passed.first(), passed.last()) else { return };
    let replies = moment.arrived(node, &["subscribed"]);
    let asked: Vec<Time> = replies.iter().filter_map(|reply| reply.asked).collect();
    let subscribed = asked.first().copied();
    if subscribed.map_or(session(moment, node).is_none(), |time| time > first.time) {
        let cell = Cell::new(Phrase::new("has-no-subscription"), Tint::Quiet, false);
        lanes.bars.push(bar(node, Time::ZERO, subscribed, cell));
        let words = Some(Phrase::new("subscribes"));
        let arrow = subscribed.map(|time| LaneArrow::sent(node, time, words, Tint::Plain));
        lanes.arrows.extend(arrow.map(LaneArrow::stressed));
        return;
    }
    let is_missed = !moment.config.level.acknowledges()
        && last.value("topic") == Topic::NewOrder.into()
        && own.iter().all(|note| note.value("event") != last.value("event"));
    if let Some(&back) = asked.last().filter(|back| is_missed && **back > last.time) {
        let mails = moment.config.filter_of(node) == Filter::NewOrders;
        let words =
            about(if mails { "has-missed-email" } else { "has-missed" }, last.value("event"));
        lanes.bars.push(bar(node, back, None, Cell::new(words, Tint::Warning, false)));
    }
}

/// The number by which a subscriber would recognise its last event.
fn add_known_numbers(lanes: &mut Lanes, moment: &Moment<'_>, own: &[Noted]) {
    let state = |note: &Noted, id| Some(Cell::new(about(id, note.value("event")), ORDER, false));
    let done = own.iter().filter(|note| note.kind != note::RECOGNISES);
    if !moment.config.sabotage.forget_numbers {
        done.for_each(|it| switch(&mut lanes.bars, it.node, it.time, state(it, "knows-on-disk")));
        return;
    }
    let mut restarts = moment.latest_notes(&[note::FORGETS_NUMBERS]);
    restarts.retain(|it| own.first().is_some_and(|own| own.node == it.node && own.time < it.time));
    let empty = Cell::new(Phrase::new("knows-nothing"), Tint::Quiet, false);
    let restarts = restarts.iter().map(|it| (it.time, it.node, Some(empty.clone())));
    let changes = done.map(|it| (it.time, it.node, state(it, "knows-in-memory")));
    lanes.bars.extend(state_bars(changes.chain(restarts), moment.past));
}
