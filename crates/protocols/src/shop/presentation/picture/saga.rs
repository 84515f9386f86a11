//! An order as a saga: the calls of the order service, what it knows of the charge, and what each
//! call has left on the disks of the database and of the payment service.

use super::{Moment, orders_at};
use crate::shared::presentation::lane_bars::{latest, switch};
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_lanes::{bar, timeline};
use crate::shop::config::{DATABASE, ORDERS, PAYMENT};
use crate::shop::protocol_info::note;
use crate::shop::{OrderState, Step};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::{Cell, LaneArrow, Lanes, Noted, Phrase, Tint};

const DOING: Tint = Tint::Hue(1);
const UNDOING: Tint = Tint::Hue(2);
const TIMEOUTS: [u8; 3] = [note::IS_IN_DOUBT, note::SKIPS_REFUND, note::ASSUMES_PAID];
/// The note of each step, the id of its call, and the id and the colour of its result.
const STEPS: [(u8, &str, &str, Tint); 8] = [
    (note::RESERVES, "call-reserve", "reserved", DOING),
    (note::IS_SOLD_OUT, "call-reserve", "sold-out", Tint::Warning),
    (note::CHARGES, "call-charge", "charged", DOING),
    (note::DECLINES, "call-charge", "declined", Tint::Warning),
    (note::COMPLETES, "call-complete", "complete", Tint::Good),
    (note::CANCELS, "call-cancel", "cancelled", UNDOING),
    (note::RETURNS_MONEY, "call-refund", "refunded", UNDOING),
    (note::WILL_NOT_CHARGE, "call-refund", "not-charged", UNDOING),
];

/// The bars are those of the first order that is half done, or else of the latest one.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let calls = &["reserve", "charge", "finish", "cancel", "refund", "yes", "no"];
    let mut lanes = timeline(vec![DATABASE, ORDERS, PAYMENT], calls);
    let orders = &moment.storages[DATABASE.index()].disk.orders;
    let half_done = orders.iter().find(|(_, state)| **state == OrderState::Reserved);
    let Some((&order, _)) = half_done.or(orders.last_key_value()) else { return lanes };
    let is_own = |note: &Noted| note.value("number") == order.into();
    let steps = latest(moment.notes_made_known(&STEPS.map(|(kind, ..)| kind)));
    let (own, others): (Vec<Noted>, Vec<Noted>) = steps.into_iter().partition(is_own);
    let timeout = moment.notes(&TIMEOUTS).into_iter().rfind(is_own);
    add_steps(&mut lanes, &own, timeout.is_some_and(|it| it.kind == note::SKIPS_REFUND));
    add_doubt(&mut lanes, moment, order, &own, timeout);
    let is_open = moment.storages[ORDERS.index()].disk.open.contains_key(&order);
    let is_later = |restart: &Noted| own.first().is_some_and(|first| first.time < restart.time);
    let restart = moment.notes(&[note::FORGETS_ORDERS]).into_iter().find(is_later);
    if let Some(restart) = restart.filter(|_| is_open) {
        switch(&mut lanes.bars, ORDERS, restart.time, warning("forgets"));
    }
    // The calls for other orders leave no arrows, and a reply that agrees needs no words.
    for Noted { node, time, .. } in others {
        lanes.arrows.push(LaneArrow::received(node, time, None, Tint::Quiet).hidden());
        lanes.arrows.push(LaneArrow::sent(node, time, None, Tint::Quiet).hidden());
    }
    for reply in moment.arrived(ORDERS, &["yes"]) {
        let last = own.iter().rfind(|step| step.node == reply.from && step.time <= reply.time);
        let is_own = last.is_some_and(|step| reply.asked.is_none_or(|asked| asked <= step.time));
        let mut arrow = LaneArrow::received(ORDERS, reply.time, None, Tint::Quiet);
        arrow.is_hidden = !is_own || timeout.is_some_and(|timeout| timeout.time < reply.time);
        lanes.arrows.push(arrow);
    }
    lanes
}

fn warning(id: &'static str) -> Option<Cell> {
    Some(Cell::new(Phrase::new(id), Tint::Warning, true))
}

/// Each step is an arrow and a bar in its colour. States that do not belong together are warnings.
fn add_steps(lanes: &mut Lanes, own: &[Noted], skips_refund: bool) {
    let is_charged = own.iter().any(|step| step.kind == note::CHARGES);
    for &Noted { time, node, kind, .. } in own {
        let step = STEPS.into_iter().find(|(known, ..)| *known == kind);
        let Some((_, call, result, tint)) = step else { continue };
        let call_tint = if tint == UNDOING { UNDOING } else { DOING };
        lanes.arrows.push(LaneArrow::received(node, time, Some(Phrase::new(call)), call_tint));
        if tint == Tint::Warning {
            lanes.arrows.push(LaneArrow::sent(node, time, Some(Phrase::new("refusal")), tint));
        }
        let mut cell = Some(Cell::new(Phrase::new(result), tint, true));
        if kind == note::COMPLETES && !is_charged {
            cell = warning("unpaid");
            switch(&mut lanes.bars, PAYMENT, time, warning("nothing-charged"));
        } else if kind == note::CANCELS && is_charged && skips_refund {
            switch(&mut lanes.bars, PAYMENT, time, warning("still-charged"));
        }
        switch(&mut lanes.bars, node, time, cell);
    }
}

/// A bar from the call to charge until its timeout or the present, if no reply has come.
fn add_doubt(
    lanes: &mut Lanes,
    moment: &Moment<'_>,
    order: u32,
    own: &[Noted],
    timeout: Option<Noted>,
) {
    let from = match timeout {
        Some(Noted { time, .. }) => {
            moment.past.waited(ORDERS, &["reply"], time).map(|it| time - it)
        }
        None => unanswered_since(moment, order, own),
    };
    let Some(from) = from else { return };
    let call = LaneArrow::sent(ORDERS, from, Some(Phrase::new("call-charge")), DOING);
    lanes.arrows.push(call.with_peer(PAYMENT));
    let cell = Cell::new(Phrase::new("in-doubt"), Tint::Warning, false);
    lanes.bars.push(bar(ORDERS, from, timeout.map(|timeout| timeout.time), cell).timed());
    let Some(Noted { time, kind, .. }) = timeout else { return };
    let words = match kind {
        note::ASSUMES_PAID => Phrase::new("assumes"),
        _ => Phrase::new("times-out").with("waited", time.since(from)),
    };
    lanes.add_dot(ORDERS, time, words, Tint::Warning);
}

/// When the order service called for a charge of which neither call nor reply is on its way.
fn unanswered_since(moment: &Moment<'_>, order: u32, own: &[Noted]) -> Option<Time> {
    let reserved = own.iter().find(|step| step.kind == note::RESERVES)?;
    let replies = moment.arrived(ORDERS, &["yes"]);
    let reply = replies.iter().find(|it| it.from == DATABASE && it.time >= reserved.time)?;
    let is_under_way = moment.in_flight.iter().any(|&(from, to, _)| [from, to].contains(&PAYMENT));
    (orders_at(moment, Step::Charge).contains(&order) && !is_under_way).then_some(reply.time)
}
