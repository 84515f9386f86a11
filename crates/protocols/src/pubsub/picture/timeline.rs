//! Events over time: how long the broker keeps them, and what each subscriber does with them.

use super::{Focus, Moment, event_phrase};
use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::protocol_info::{INFO, note};
use crate::pubsub::{Filter, Node, Topic};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, bar, timeline};
use crate::shared::declare::state_bars::state_bars;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

const PROCESSING: [u8; 2] = [note::PROCESSES, note::PROCESSES_AGAIN];
/// For how many events the lane of the broker has bars.
const KEPT_MAX: usize = 12;
const PRICE: Tint = Tint::Hue(2);

pub(super) fn lanes(moment: &Moment<'_>, focus: Focus) -> Lanes {
    let mut subscribers: Vec<NodeId> = moment.config.subscriber_nodes().collect();
    match focus {
        Focus::First => subscribers.truncate(1),
        Focus::Last => drop(subscribers.drain(..subscribers.len().saturating_sub(1))),
        Focus::Usual | Focus::Topics | Focus::Deliveries | Focus::Work => {}
    }
    let mut notes = latest(moment.past.notes(&[&PROCESSING[..], &[note::RECOGNISES]].concat()));
    notes.retain(|it| subscribers.contains(&it.1));
    if focus == Focus::Work {
        return work(moment, &subscribers, &notes);
    }
    let mut lanes = match focus {
        Focus::Last => timeline(vec![PUBLISHER, BROKER], &["publish", "subscribe", "deliver"]),
        Focus::First if !moment.config.level.acknowledges() => {
            timeline(vec![PUBLISHER, BROKER], &["publish", "deliver"])
        }
        Focus::Usual | Focus::Topics | Focus::Deliveries | Focus::First | Focus::Work => {
            timeline(vec![BROKER], &["deliver", "acknowledge"])
        }
    };
    // Among several subscribers the first stands above the broker, so its arrows cross no lane.
    let above = usize::from(subscribers.len() > 1);
    lanes.nodes = [&subscribers[..above], &lanes.nodes, &subscribers[above..]].concat();
    lanes.bars = if focus == Focus::Last { retained(moment) } else { kept(moment, &notes) };
    if focus == Focus::First && moment.config.level.recognises() {
        lanes.bars.extend(known(moment, &notes));
    }
    let event = |(place, &(time, node, told)): (usize, &PastNote)| {
        // A subscriber that has forgotten an event does not know that it repeats it.
        let is_repeated = told.kind == note::PROCESSES_AGAIN
            || notes[..place].iter().any(|it| (it.1, it.2.args[0]) == (node, told.args[0]));
        let (id, tint) = match (moment.config.filter_of(node) == Filter::NewOrders, is_repeated) {
            _ if told.kind == note::RECOGNISES => ("recognises", Tint::Good),
            (true, false) => ("sends-email", Tint::Good),
            (true, true) => ("sends-another", Tint::Warning),
            (false, false) => ("processes", Tint::Good),
            (false, true) => ("processes-again", Tint::Warning),
        };
        let mut event = LaneEvent::new(node, time, None, tint);
        event.stamp.push(Cell::new(Phrase::new(id), tint, told.kind != note::RECOGNISES));
        event
    };
    lanes.events = notes.iter().enumerate().map(event).collect();
    name_arrows(&mut lanes, moment, focus);
    // The acknowledgement of what was done twice adds nothing.
    let repeats = lanes.events.iter().filter(|it| it.tint == Tint::Warning);
    lanes
        .arrows
        .extend(repeats.map(|it| LaneArrow::sent(it.node, it.time, None, Tint::Quiet).hidden()));
    for &node in &subscribers {
        match focus {
            Focus::Last => lanes.bars.extend(unsubscribed(moment, node)),
            Focus::First if !moment.config.level.acknowledges() => {
                add_missed(&mut lanes, moment, node, &notes)
            }
            Focus::Usual | Focus::Topics | Focus::Deliveries | Focus::First | Focus::Work => {}
        }
    }
    lanes
}

/// An event has the colour of its topic, and a repetition says that it is one.
fn name_arrows(lanes: &mut Lanes, moment: &Moment<'_>, focus: Focus) {
    let kinds = [note::PUBLISHES, note::PASSES_ON, note::SENDS_AGAIN, note::HAS_RETAINED];
    for (time, node, told) in latest(moment.past.notes(&kinds)) {
        let is_price = told.args.contains(&Topic::Price.into());
        let words = match told.kind {
            note::SENDS_AGAIN => event_phrase("sent-anew", told.args[1]),
            _ if is_price => Phrase::new("the-price"),
            _ if focus == Focus::Last => Phrase::new("an-order"),
            _ => event_phrase("the-event", told.args[0]),
        };
        let tint = if is_price { PRICE } else { Tint::Hue(1) };
        lanes.arrows.push(LaneArrow::sent(node, time, Some(words), tint));
        if focus == Focus::Last && told.kind == note::PASSES_ON && !is_price {
            let event = LaneEvent::new(node, time, Some(Phrase::new("not-retained")), tint);
            lanes
                .events
                .insert(lanes.events.partition_point(|it| it.time <= time), event.refusal());
        }
    }
    for it in arrivals(moment.past, &INFO, BROKER, &["subscribe"]) {
        let words = Some(Phrase::new("subscribes"));
        lanes.arrows.push(LaneArrow::received(BROKER, it.time, words, Tint::Plain));
    }
}

/// Until the broker first knew of a subscriber.
fn unsubscribed(moment: &Moment<'_>, node: NodeId) -> Option<Bar> {
    let notes = moment.past.notes(&[note::ADDS_SUBSCRIBER]);
    let asked = arrivals(moment.past, &INFO, node, &["subscribed"]).first().and_then(|it| it.asked);
    let added = notes.iter().find(|it| it.2.args[0] == node.into()).map(|it| it.0);
    let sessions = &moment.storages[BROKER.index()].disk.broker.sessions;
    let until = asked.or(added);
    let cell = Cell::new(Phrase::new("has-no-subscription"), Tint::Quiet, false);
    (until.is_some() || sessions.iter().all(|it| it.subscriber != node))
        .then(|| bar(node, Time::ZERO, until, cell))
}

/// The broker keeps nothing, so a subscriber that is back has not heard of the last event.
fn add_missed(lanes: &mut Lanes, moment: &Moment<'_>, node: NodeId, processed: &[PastNote]) {
    let Some(&(time, _, told)) = moment.past.notes(&[note::PASSES_ON]).last() else { return };
    let forgets = LaneEvent::new(BROKER, time, Some(Phrase::new("keeps-nothing")), Tint::Warning);
    lanes.events.insert(lanes.events.partition_point(|it| it.time <= time), forgets);
    let back = arrivals(moment.past, &INFO, node, &["subscribed"]).last().and_then(|it| it.asked);
    let is_missed = moment.storages[node.index()].node.is_some()
        && told.args[1] == Topic::NewOrder.into()
        && processed.iter().all(|it| it.2.args[0] != told.args[0]);
    if let Some(from) = back.filter(|it| *it > time && is_missed) {
        let cell = Cell::new(event_phrase("has-missed", told.args[0]), Tint::Warning, false);
        lanes.bars.push(bar(node, from, None, cell));
    }
}

/// A bar for each event until the last of the shown subscribers has acknowledged it.
fn kept(moment: &Moment<'_>, processed: &[PastNote]) -> Vec<Bar> {
    let sessions = &moment.storages[BROKER.index()].disk.broker.sessions;
    let acknowledgements = arrivals(moment.past, &INFO, BROKER, &["acknowledge"]);
    let stay = |&(from, _, told): &PastNote| {
        let event = told.args[0];
        let is_kept = sessions.iter().flat_map(|it| &it.queue).any(|it| event == it.number.into());
        let firsts =
            processed.iter().filter(|it| it.2.kind == note::PROCESSES && it.2.args[0] == event);
        let acknowledged = firsts.filter_map(|done| {
            acknowledgements.iter().find(|it| it.from == done.1 && it.time >= done.0)
        });
        let until = if is_kept { None } else { Some(acknowledged.map(|it| it.time).max()?) };
        Some(bar(BROKER, from, until, Cell::new(event_phrase("keeps", event), Tint::Hue(1), true)))
    };
    let passed = moment.past.notes(&[note::PASSES_ON, note::PASSES_TO_ALL]);
    passed[passed.len().saturating_sub(KEPT_MAX)..].iter().filter_map(stay).collect()
}

/// The price that the broker keeps for newcomers.
fn retained(moment: &Moment<'_>) -> Vec<Bar> {
    let mut bars = Vec::new();
    if !moment.storages[BROKER.index()].disk.broker.retained.is_empty() {
        for (time, _, told) in latest(moment.past.notes(&[note::PASSES_ON, note::PASSES_TO_ALL])) {
            if told.args[1] == Topic::Price.into() {
                let cell = Cell::new(Phrase::new("retains"), PRICE, true);
                switch(&mut bars, BROKER, time, Some(cell));
            }
        }
    }
    bars
}

/// The number by which a subscriber would recognise its last event.
fn known(moment: &Moment<'_>, notes: &[PastNote]) -> Vec<Bar> {
    let forgets = moment.config.sabotage.forget_numbers;
    let changes = notes.iter().filter(|it| it.2.kind != note::RECOGNISES).map(|it| {
        let words = event_phrase(if forgets { "knows-in-memory" } else { "knows" }, it.2.args[0]);
        (it.0, it.1, Some(Cell::new(words, Tint::Hue(1), false)))
    });
    if forgets {
        let empty = Cell::new(Phrase::new("knows-nothing"), Tint::Quiet, false);
        let first = notes.first().map(|it| (it.0, it.1));
        let starts = latest(moment.past.notes(&[note::FORGETS_NUMBERS])).into_iter();
        let starts =
            starts.filter(|it| first.is_some_and(|first| first.0 < it.0 && first.1 == it.1));
        let starts = starts.map(|it| (it.0, it.1, Some(empty.clone())));
        return state_bars(changes.chain(starts), moment.past);
    }
    let mut bars = Vec::new();
    changes.for_each(|(time, node, cell)| switch(&mut bars, node, time, cell));
    bars
}

/// An event in a colour of its own.
pub(super) fn numbered(event: Value, filled: bool) -> Cell {
    let hue = if let Value::Number(number) = event { number } else { 1 };
    Cell::new(Phrase::of(event), Tint::Hue(hue), filled)
}

/// A schedule: when the broker got each event, and how long each subscriber worked on it.
fn work(moment: &Moment<'_>, subscribers: &[NodeId], notes: &[PastNote]) -> Lanes {
    let mut lanes = timeline([&[BROKER], subscribers].concat(), &[]);
    lanes.messages = LaneMessages::None;
    lanes.title = Some(Phrase::new("schedule"));
    lanes.has_wide_cards = true;
    for (time, node, told) in latest(moment.past.notes(&[note::PASSES_ON, note::PASSES_TO_ALL])) {
        let Cell { text, tint, .. } = numbered(told.args[0], true);
        lanes.events.push(LaneEvent::new(node, time, Some(text), tint));
    }
    for &(time, node, told) in notes.iter().filter(|it| PROCESSING.contains(&it.2.kind)) {
        let from = Time(time.0.saturating_sub(moment.config.work_of(node).0));
        lanes.bars.push(bar(node, from, Some(time), numbered(told.args[0], true)));
    }
    for &node in subscribers {
        let Some(Node::Subscriber(it)) = &moment.storages[node.index()].node else { continue };
        let Some(event) = it.queue.front() else { continue };
        let done = notes.iter().rfind(|it| it.1 == node).map_or(Time::ZERO, |it| it.0);
        let earliest = Time(moment.now.0.saturating_sub(moment.config.work_of(node).0)).max(done);
        let deliveries = arrivals(moment.past, &INFO, node, &["deliver"]);
        let from = deliveries.iter().find(|it| it.time >= earliest).map_or(earliest, |it| it.time);
        lanes.bars.push(bar(node, from, None, numbered(event.number.into(), false)));
    }
    lanes
}
