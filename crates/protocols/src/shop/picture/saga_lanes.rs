//! An order as a saga: the calls of the order service, and what each has left on the disks of the
//! database and of the payment service.

use super::{Moment, STEPS};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{band, timeline};
use crate::shop::OrderState;
use crate::shop::config::{DATABASE, ORDERS, PAYMENT};
use crate::shop::protocol_info::note;
use alloc::vec;
use faultline_kernel::illustration::{Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint};
use faultline_kernel::{Time, Value};

/// The bars are those of the first order that is half done, or else of the latest one.
/// While one is half done, the calls for other orders leave no arrows.
pub(super) fn lanes(moment: &Moment<'_>, steps: &[PastNote]) -> Lanes {
    let calls = &["reserve", "charge", "finish", "cancel", "refund", "yes", "no"];
    let mut lanes = timeline(vec![DATABASE, ORDERS, PAYMENT], calls);
    let orders = &moment.storages[DATABASE.index()].disk.orders;
    let half_done = orders.iter().find(|it| *it.1 == OrderState::Reserved);
    let shown = half_done.or(orders.last_key_value()).map_or(Value::Nothing, |it| (*it.0).into());
    for (time, node, told) in latest(steps.to_vec()) {
        let Some(&(_, id, tint)) = STEPS.iter().find(|it| it.0 == told.kind) else { continue };
        let (number, words) = (told.args[0], Phrase::new(id));
        if half_done.is_some() && number != shown {
            let call = LaneArrow::received(node, time, None, tint);
            let reply = LaneArrow::sent(node, time, None, tint);
            lanes.arrows.extend([call.hidden(), reply.hidden()]);
        }
        if number == shown {
            switch(&mut lanes.bars, node, time, Some(Cell::new(words, tint, true)));
        } else if matches!(told.kind, note::COMPLETES | note::CANCELS) {
            let words =
                Phrase::new("other-order").with("number", number).with_phrase("step", words);
            lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
        }
    }
    let kinds = [note::IS_IN_DOUBT, note::SKIPS_REFUND, note::ASSUMES_PAID, note::FORGETS_ORDERS];
    for (time, node, told) in latest(moment.past.notes(&kinds)) {
        let id = match told.kind {
            note::FORGETS_ORDERS => "forgets",
            note::ASSUMES_PAID => "assumes",
            _ => "times-out",
        };
        lanes.events.push(LaneEvent::new(node, time, Some(Phrase::new(id)), Tint::Warning));
        if told.kind != note::FORGETS_ORDERS && told.args.contains(&shown) {
            let timeout = moment.config.timeout;
            let from = Time(time.0.saturating_sub(timeout.0));
            lanes.bands.push(band(
                from,
                Some(time),
                Phrase::new("no-reply").with("waited", timeout),
            ));
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes
}
