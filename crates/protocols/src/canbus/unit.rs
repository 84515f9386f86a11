//! A control unit: it has a frame in every period, which should be sent before the next one.

use super::config::BUS;
use super::protocol_info::note;
use super::{CanBus, Message, Request, Timer, Unit};
use faultline_kernel::{Cx, Note, Span};

pub(super) fn start(cx: &mut impl Cx<CanBus>) -> Unit {
    let mut unit = Unit::default();
    on_period(&mut unit, cx);
    unit
}

pub(super) fn on_period(unit: &mut Unit, cx: &mut impl Cx<CanBus>) {
    if unit.is_babbling {
        offer(unit, cx);
        // Twice in each frame, so that it takes part in every arbitration.
        cx.set_timer(Timer::Period, Span(cx.config().frame.0 / 2));
    } else if let Some(period) = cx.config().period {
        if unit.sent < unit.due {
            unit.missed += 1;
            cx.note_timeout(Note::new(note::MISSES, &[period.into()]));
        }
        offer(unit, cx);
        unit.due = unit.offered;
        cx.set_timer(Timer::Period, period);
    }
}

pub(super) fn on_request(unit: &mut Unit, request: Request, cx: &mut impl Cx<CanBus>) {
    match request {
        Request::Send => offer(unit, cx),
        Request::Babble if !unit.is_babbling => {
            (unit.is_babbling, unit.due) = (true, 0);
            cx.note(|| Note::new(note::BABBLES, &[]));
            on_period(unit, cx);
        }
        Request::Repair if unit.is_babbling => {
            unit.is_babbling = false;
            cx.note(|| Note::new(note::RECOVERS, &[]));
        }
        Request::Babble | Request::Repair => {}
    }
}

pub(super) fn on_frame(unit: &mut Unit, id: u32, number: u32, cx: &mut impl Cx<CanBus>) {
    // A higher number than any that it has offered is from before a crash.
    if id == cx.me().0 && (unit.sent + 1..=unit.offered).contains(&number) {
        (unit.sent, unit.missed) = (number, 0);
    }
}

fn offer(unit: &mut Unit, cx: &mut impl Cx<CanBus>) {
    unit.offered += 1;
    cx.send(BUS, Message::Offer { id: cx.me().0, number: unit.offered });
}
