//! The circuit breaker over time: its state is a bar on the lane of the order service, and the
//! calls for a charge leave that lane or stop at it.

use crate::shop::Shop;
use crate::shop::config::{DATABASE, ORDERS, PAYMENT};
use crate::shop::protocol_info::{INFO, note};
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, Phrase, Tint,
};
use faultline_kernel::{Span, Time};

/// How many pauses of the breaker the lanes show.
const WINDOW_PAUSES: u64 = 2;
/// How many dots have space for their words in the time of one pause.
const WORDS_IN_PAUSE: u64 = 9;
/// How many of the latest things of each kind are looked at.
const LATEST_MAX: usize = 48;
const CHARGE: Tint = Tint::Hue(2);

fn latest<T>(mut all: Vec<T>) -> Vec<T> {
    all.split_off(all.len().saturating_sub(LATEST_MAX))
}

pub(super) fn lanes(moment: &Illustrated<'_, Shop>) -> Lanes {
    let mut lanes = Lanes::new(vec![ORDERS, PAYMENT]);
    lanes.title = Some(Phrase::new("calls"));
    let pause = moment.config.breaker_pause;
    lanes.window = Some(Span(WINDOW_PAUSES * pause.0));
    lanes.bars = states(moment);
    // The calls that stop at an open breaker leave its bar no space for words.
    for bar in lanes.bars.iter_mut().filter(|bar| bar.cell.tint == Tint::Warning) {
        let mut band = Band::new(bar.from, Phrase::new("breaker-is-open"), Tint::Warning);
        band.until = bar.until;
        lanes.bands.push(band);
        bar.cell = Cell::new(Phrase::default(), Tint::Warning, false);
    }
    lanes.arrows = arrows(moment);
    for (time, node, told) in latest(moment.past.notes(&[note::IS_IN_DOUBT, note::FAILS_AT_ONCE])) {
        let is_open = |it: &Band| it.from < time && it.until.is_none_or(|until| time < until);
        let event = match told.kind {
            note::FAILS_AT_ONCE => Some(("is-blocked", CHARGE)),
            // An open breaker does not care about further timeouts.
            _ => (!lanes.bands.iter().any(is_open)).then_some(("times-out", Tint::Warning)),
        };
        let last = lanes.events.iter().rfind(|it| it.words.is_some());
        let has_space = last.is_none_or(|it| time.since(it.time).0 * WORDS_IN_PAUSE >= pause.0);
        let dot = |(id, tint)| LaneEvent::new(node, time, has_space.then(|| Phrase::new(id)), tint);
        lanes.events.extend(event.map(dot));
    }
    lanes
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

/// Charges have a colour. Refunds and replies are quiet.
fn arrows(moment: &Illustrated<'_, Shop>) -> Vec<LaneArrow> {
    let past = moment.past;
    let mut arrows = Vec::new();
    // A call follows a reply of the database: a refund that to a cancellation, a charge any other.
    let cancelled = latest(past.notes(&[note::TAKES_BACK, note::FINDS_OPEN_ORDER]));
    let replies = past.arrivals(ORDERS).into_iter().filter(|it| it.from == DATABASE);
    for reply in latest(replies.collect()) {
        let is_refund = cancelled.iter().any(|it| Some(it.0) == reply.asked);
        let tint = if is_refund { Tint::Quiet } else { CHARGE };
        arrows.push(LaneArrow::sent(ORDERS, reply.time, None, tint));
    }
    for call in latest(past.arrivals(PAYMENT)) {
        let is_charge = INFO.messages[usize::from(call.kind)].id == "charge";
        let tint = if is_charge { CHARGE } else { Tint::Quiet };
        arrows.push(LaneArrow::received(PAYMENT, call.time, None, tint));
        arrows.push(LaneArrow::sent(PAYMENT, call.time, None, Tint::Quiet));
    }
    arrows
}
