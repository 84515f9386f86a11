//! An order as a saga: the calls of the order service, what it knows of the charge, and what each
//! call has left on the disks of the database and of the payment service.

use super::{Moment, STEPS, UNDOING};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, bar, next_crash, timeline};
use crate::shop::OrderState;
use crate::shop::config::{DATABASE, ORDERS, PAYMENT};
use crate::shop::protocol_info::{INFO, note};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{Time, Value};

const TIMEOUTS: [u8; 3] = [note::IS_IN_DOUBT, note::SKIPS_REFUND, note::ASSUMES_PAID];
/// How many more pixels each filled bar gets.
const FILLED_WIDTH: u8 = 50;

/// The bars are those of the first order that is half done, or else of the latest one.
/// While one is half done, the calls for other orders leave no arrows.
pub(super) fn lanes(moment: &Moment<'_>, steps: &[PastNote]) -> Lanes {
    let calls = &["reserve", "charge", "finish", "cancel", "refund", "yes", "no"];
    let mut lanes = timeline(vec![DATABASE, ORDERS, PAYMENT], calls);
    lanes.filled_width = FILLED_WIDTH;
    let orders = &moment.storages[DATABASE.index()].disk.orders;
    let half_done = orders.iter().find(|it| *it.1 == OrderState::Reserved);
    let shown = half_done.or(orders.last_key_value()).map_or(Value::Nothing, |it| (*it.0).into());
    let (own, others): (Vec<PastNote>, Vec<PastNote>) =
        latest(steps.to_vec()).into_iter().partition(|it| it.2.args[0] == shown);
    for &(time, node, _) in others.iter().filter(|_| half_done.is_some()) {
        let call = LaneArrow::received(node, time, None, Tint::Quiet);
        lanes
            .arrows
            .extend([call.hidden(), LaneArrow::sent(node, time, None, Tint::Quiet).hidden()]);
    }
    let timeouts = latest(moment.past.notes(&TIMEOUTS));
    let timeout = timeouts.iter().rfind(|it| it.2.args.contains(&shown));
    add_steps(&mut lanes, &own, timeout.map(|it| it.2.kind));
    if let Some(doubt) = doubt(moment, &own, timeout) {
        let words = Some(Phrase::new("call-charge"));
        let call = LaneArrow::sent(ORDERS, doubt.from, words, Tint::Hue(1));
        lanes.arrows.push(call.with_peer(PAYMENT));
        lanes.bars.push(doubt.timed());
    }
    if let Some(&(time, node, told)) = timeout {
        let id = if told.kind == note::ASSUMES_PAID { "assumes" } else { "times-out" };
        let words = Phrase::new(id).with("waited", moment.config.timeout);
        lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Warning));
    }
    let is_open = moment.storages[ORDERS.index()].disk.open.keys().any(|it| shown == (*it).into());
    let began = own.first().map(|it| it.0);
    let restarts = moment.past.notes(&[note::FORGETS_ORDERS]);
    if let Some(restart) = restarts.iter().find(|it| is_open && began.is_some_and(|at| at < it.0)) {
        let cell = Cell::new(Phrase::new("forgets").with("number", shown), Tint::Warning, true);
        switch(&mut lanes.bars, ORDERS, restart.0, Some(cell));
    }
    // A reply that arrives and agrees needs no words.
    let replies = arrivals(moment.past, &INFO, ORDERS, &["yes"]);
    let is_own = |asked: Time| {
        half_done.is_none()
            || !others.iter().any(|it| it.0 > asked && it.0.since(asked) < moment.config.timeout)
    };
    for reply in replies.iter().filter(|it| it.asked.is_none_or(is_own)) {
        let arrow = LaneArrow::received(ORDERS, reply.time, None, Tint::Quiet);
        let is_late = timeout.is_some_and(|it| it.0 < reply.time);
        lanes.arrows.push(if is_late { arrow.hidden() } else { arrow });
    }
    lanes
}

/// Each step is an arrow and a bar in its colour. States that do not belong together are warnings.
fn add_steps(lanes: &mut Lanes, own: &[PastNote], timeout: Option<u8>) {
    let is_charged = own.iter().any(|it| it.2.kind == note::CHARGES);
    let warning = |id, filled| Some(Cell::new(Phrase::new(id), Tint::Warning, filled));
    for &(time, node, told) in own {
        let Some(&(_, id, tint)) = STEPS.iter().find(|it| it.0 == told.kind) else { continue };
        let (call, call_tint) = match told.kind {
            note::RESERVES | note::IS_SOLD_OUT => ("call-reserve", Tint::Hue(1)),
            note::CHARGES | note::DECLINES => ("call-charge", Tint::Hue(1)),
            note::COMPLETES => ("call-complete", Tint::Hue(1)),
            note::CANCELS => ("call-cancel", UNDOING),
            _ => ("call-refund", UNDOING),
        };
        lanes.arrows.push(LaneArrow::received(node, time, Some(Phrase::new(call)), call_tint));
        if tint == Tint::Warning {
            lanes.arrows.push(LaneArrow::sent(node, time, Some(Phrase::new("refusal")), tint));
        }
        let mut cell = Some(Cell::new(Phrase::new(id), tint, true));
        match told.kind {
            note::COMPLETES if !is_charged => {
                cell = warning("unpaid", true);
                switch(&mut lanes.bars, PAYMENT, time, warning("nothing-charged", true));
            }
            note::CANCELS if is_charged && timeout == Some(note::SKIPS_REFUND) => {
                switch(&mut lanes.bars, PAYMENT, time, warning("still-charged", true));
            }
            _ => {}
        }
        switch(&mut lanes.bars, node, time, cell);
    }
}

/// From the call to charge until its timeout or the present, if no reply has come.
fn doubt(moment: &Moment<'_>, own: &[PastNote], timeout: Option<&PastNote>) -> Option<Bar> {
    let cell = Cell::new(Phrase::new("in-doubt"), Tint::Warning, false);
    if let Some(&(until, ..)) = timeout {
        let from = Time(until.0.saturating_sub(moment.config.timeout.0));
        return Some(bar(ORDERS, from, Some(until), cell));
    }
    let reserved = own.iter().find(|it| it.2.kind == note::RESERVES)?;
    let replies = arrivals(moment.past, &INFO, ORDERS, &["yes"]);
    let from = replies.iter().find(|it| it.from == DATABASE && it.time >= reserved.0)?.time;
    let is_waiting = super::charging(moment).any(|it| reserved.2.args[0] == it.into());
    let has_crashed = next_crash(&moment.past.crashes(), ORDERS, from).is_some();
    // While the call or its reply is on its way, the wait is an ordinary one.
    let is_under_way = moment.in_flight.iter().any(|it| it.0 == PAYMENT || it.1 == PAYMENT);
    (is_waiting && !has_crashed && !is_under_way).then(|| bar(ORDERS, from, None, cell))
}
