//! Clients and servers on lanes, with the update that each server has.

use super::Moment;
use crate::chain::protocol_info::{INFO, note};
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_lanes::{bar, timeline};
use crate::shared::presentation::state_bars::state_bars;
use crate::shared::replication::group_lanes::{self, LEAD, Stored};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, Lanes, Noted, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Value};

/// Among how many acknowledgements after an update its own is looked for.
const ACKS_MAX: usize = 3;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let config = moment.config;
    // No client waits for the acknowledgements if the head answers at once.
    let messages: &[&str] = match config.sabotage.answer_early {
        true => &["update", "copy"],
        false => &["update", "acknowledge", "ask-tail", "version", "copy"],
    };
    let mut lanes = timeline(config.group.servers().collect(), messages);
    // Any server may be asked, so both clients stand on the same side.
    lanes.clients_above = 2;
    lanes.bands = group_lanes::silences(&moment.notes(&[note::IS_SILENT])).collect();
    let is_write = |request: &PastRequest| INFO.requests[usize::from(request.kind)].id != "read";
    lanes.since = moment.past.requests().into_iter().rfind(is_write).map(|it| it.asked - LEAD);
    let notes = moment.notes(&[note::PASSES_ON, note::ANSWERS_EARLY]);
    let stored = group_lanes::stored(moment, &config.group, &notes, &[]);
    lanes.bars = state_bars(stored.iter().map(Stored::state), moment.past);
    if config.read_anywhere {
        for passed in notes.iter().filter(|note| note.kind == note::PASSES_ON) {
            add_pending(&mut lanes.bars, moment, &stored, passed);
        }
        lanes.arrows = config.group.servers().flat_map(|me| version(moment, &stored, me)).collect();
    }
    lanes
}

/// The bar of an update that its server has passed on is pending until that is acknowledged.
fn add_pending(bars: &mut Vec<Bar>, moment: &Moment<'_>, stored: &[Stored], passed: &Noted) {
    let &Noted { node, time: from, .. } = passed;
    let Some(own) = bars.iter_mut().find(|it| (it.node, it.from) == (node, from)) else { return };
    let acks = moment.arrived(node, &["acknowledge"]).into_iter().map(|ack| ack.time);
    let acks = acks.filter(|time| *time > from && own.until.is_none_or(|until| *time < until));
    let acknowledged = acks.take(ACKS_MAX).find(|time| {
        let upto = moment.carried_field(node, *time, "acknowledged");
        matches!(upto, Value::Number(upto) if Some(upto) >= passed.number("number"))
    });
    let words = match stored.iter().rfind(|it| it.node == node && it.time < from) {
        Some(old) => Phrase::new("has-both").with("old", old.update),
        None => Phrase::new("is-pending"),
    };
    let settled = acknowledged.map(|time| bar(node, time, own.until, own.cell.clone()));
    own.cell = Cell::new(words.with("update", passed.value("update")), Tint::Warning, false);
    own.until = acknowledged.or(own.until);
    bars.extend(settled);
}

/// The last answer of the tail to a server, with the update that it names by its number.
fn version(moment: &Moment<'_>, stored: &[Stored], me: NodeId) -> Option<LaneArrow> {
    let last = moment.arrived(me, &["version"]).pop()?;
    let number = moment.carried_field(me, last.time, "acknowledged");
    let update = stored.iter().rfind(|it| (it.node, it.number) == (last.from, number))?.update;
    let words = Phrase::new("tail-has").with("update", update);
    Some(LaneArrow::received(me, last.time, Some(words), hue_of(update)))
}
