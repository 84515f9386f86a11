//! The circuit breaker over time: its state is a bar on the lane of the order service, and the
//! calls for a charge leave that lane or stop at it.

use crate::shared::declare::service_cards::counted;
use crate::shared::declare::service_lanes::{self, arrivals, timeline};
use crate::shop::config::{GATEWAY, ORDERS, PAYMENT};
use crate::shop::protocol_info::{INFO, note};
use crate::shop::{Message, Shop, Step};
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{Span, Time};

/// How many of the latest things of each kind are looked at.
const LATEST_MAX: usize = 48;

fn latest<T>(mut all: Vec<T>) -> Vec<T> {
    all.split_off(all.len().saturating_sub(LATEST_MAX))
}

pub(super) fn lanes(moment: &Illustrated<'_, Shop>) -> Lanes {
    let mut lanes = timeline(vec![GATEWAY, ORDERS, PAYMENT], &["charge"]);
    lanes.title = Some(Phrase::new("calls"));
    add_calls(&mut lanes, moment);
    let pause = moment.config.breaker_pause;
    lanes.messages = LaneMessages::Described;
    lanes.window = Some(Span((pause.0 + pause.0 / 4).min(moment.now.0).max(pause.0 / 2)));
    lanes.bars.extend(moment.config.breaker.map(|_| states(moment)).unwrap_or_default());
    // The calls that stop at an open breaker leave its bar no space for words.
    for bar in lanes.bars.iter_mut().filter(|it| it.cell.text.id == Some("breaker-is-open")) {
        let mut band = Band::new(bar.from, Phrase::new("blocks"), Tint::Warning);
        band.until = bar.until;
        lanes.bands.push(band);
        bar.cell = Cell::new(Phrase::default(), Tint::Warning, false);
    }
    let ended = lanes.bands.last().and_then(|it| it.until).map(|it| moment.now.since(it));
    if let Some(since) = ended.filter(|it| it.0 < pause.0 / 3) {
        // The trial is short, so it gets the space.
        lanes.window = Some(Span((2 * since.0).max(pause.0 / 3)));
    }
    if lanes.bands.last().is_some_and(|it| moment.now.since(it.from).0 > pause.0 / 2) {
        let opened = lanes.bands.last().map(|it| it.from);
        lanes.arrows.retain(|it| Some(it.time) > opened.map(|it| it + moment.config.timeout));
    }
    // A call that left before the breaker opened would seem to have passed it.
    let grace = Span(moment.config.timeout.0 / 10);
    let is_open = |time: Time| {
        lanes.bands.iter().any(|it| it.from + grace < time && it.until.is_none_or(|end| time < end))
    };
    lanes.arrows.retain(|it| !is_open(it.time));
    lanes.bars.extend(super::waiting::bars(moment));
    for (time, node, told) in latest(moment.past.notes(&[note::IS_IN_DOUBT, note::FAILS_AT_ONCE])) {
        let is_open = |it: &Band| it.from < time && it.until.is_none_or(|until| time < until);
        let event = match told.kind {
            note::FAILS_AT_ONCE => Some(("is-blocked", Tint::Plain)),
            // An open breaker does not care about further timeouts.
            _ => (!lanes.bands.iter().any(is_open)).then_some(("timeouts", Tint::Warning)),
        };
        let Some((id, tint)) = event else { continue };
        // Of like dots in a row, the last one has the words.
        let count = lanes.events.iter().rev().take_while(|it| it.tint == tint).count();
        if let Some(last) = lanes.events.last_mut().filter(|it| it.tint == tint) {
            last.words = None;
        }
        let mut event = LaneEvent::new(node, time, Some(counted(id, count + 1)), tint);
        event.is_refusal = told.kind == note::FAILS_AT_ONCE;
        lanes.events.push(event);
    }
    lanes
}

/// Calls that took long are warnings, and meanwhile Payment has a bar. A trial has words.
fn add_calls(lanes: &mut Lanes, moment: &Illustrated<'_, Shop>) {
    let trials = latest(moment.past.notes(&[note::TRIES_AGAIN]));
    let (mut before, mut was_slow) = (Time::ZERO, false);
    for call in arrivals(moment.past, &INFO, PAYMENT, &["charge"]) {
        let began = call.asked.filter(|it| 2 * call.time.since(*it).0 > moment.config.timeout.0);
        let is_trial = trials.iter().any(|it| before < it.0 && it.0 <= call.time);
        let tint = if began.is_some() { Tint::Warning } else { Tint::Good };
        let words = (is_trial && began.is_none()).then(|| Phrase::new("trial"));
        if words.is_some() {
            let reply = LaneArrow::sent(PAYMENT, call.time, Some(Phrase::new("in-time")), tint);
            lanes.arrows.push(reply.stressed());
        }
        lanes.arrows.push(LaneArrow::received(PAYMENT, call.time, words, tint));
        match (began, lanes.bars.last_mut()) {
            (Some(_), Some(slow)) if was_slow => slow.until = Some(call.time),
            (Some(from), last) => {
                let from = last.and_then(|it| it.until).map_or(from, |end| end.max(from));
                let cell = Cell::new(Phrase::new("is-slow"), Tint::Warning, true);
                lanes.bars.push(service_lanes::bar(PAYMENT, from, Some(call.time), cell));
            }
            (None, _) => {}
        }
        (before, was_slow) = (call.time, began.is_some());
    }

    let is_charge = |message: &Message| matches!(message, Message::Call(Step::Charge, _));
    let lasts = was_slow && trials.iter().all(|it| it.0 < before);
    if let Some(slow) =
        lanes.bars.last_mut().filter(|_| lasts && moment.in_flight.iter().any(|it| is_charge(it.2)))
    {
        slow.until = None;
    }
}

fn states(moment: &Illustrated<'_, Shop>) -> Vec<Bar> {
    let bar = |from, id, tint| Bar::new(ORDERS, from, Cell::new(Phrase::new(id), tint, true));
    let notes = latest(moment.past.notes(&[note::OPENS_BREAKER, note::CLOSES_BREAKER]));
    let start = (notes.len() < LATEST_MAX).then_some((Time::ZERO, false));
    let notes = notes.iter().map(|it| (it.0, it.2.kind == note::OPENS_BREAKER));
    // The breaker is in memory, so it is closed after a crash.
    let crashes = latest(moment.past.crashes()).into_iter().filter(|it| it.1 == ORDERS);
    let changes = start.into_iter().chain(notes).chain(crashes.map(|it| (it.0, false)));
    let changes: BTreeMap<Time, bool> = changes.collect();
    let mut bars: Vec<Bar> = Vec::new();
    let ends = changes.keys().skip(1).map(|it| Some(*it)).chain([None]);
    for ((&from, &opens), until) in changes.iter().zip(ends) {
        let half_open = from + moment.config.breaker_pause;
        let mut state = match opens {
            true => bar(from, "breaker-is-open", Tint::Warning),
            false if from > Time::ZERO => bar(from, "closed-again", Tint::Good),
            false => bar(from, "breaker-is-closed", Tint::Good),
        };
        if opens && half_open < until.unwrap_or(moment.now) {
            state.until = Some(half_open);
            bars.push(state);
            state = bar(half_open, "is-half-open", Tint::Hue(1));
        }
        state.until = until;
        bars.push(state);
    }
    if moment.storages[ORDERS.index()].node.is_none() {
        bars.pop();
    }
    bars
}
