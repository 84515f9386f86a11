//! Clients and servers on lanes, with the update that each server has.

use super::super::protocol_info::{INFO, note};
use super::{Moment, nodes, without_views};
use crate::shared::declare::service_lanes::{arrivals, bar};
use crate::shared::kv::kv_picture::{self, field};
use crate::shared::replication::group_lanes::{self, Stored};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Figure, FigurePlace, Illustration, LaneArrow, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Value};

/// Among how many acknowledgements after an update its own is looked for.
const ACKS_MAX: usize = 3;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = without_views(moment, nodes(moment));
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Alone;
    picture
}

fn lanes(moment: &Moment<'_>) -> Lanes {
    let config = moment.config;
    // No client waits for the acknowledgements if the head answers at once.
    let messages: &[&str] = match config.sabotage.answer_early {
        true => &["update", "copy"],
        false => &["update", "acknowledge", "ask-tail", "version", "copy"],
    };
    let mut lanes = kv_picture::history(config.group.servers().collect(), messages);
    // Any server may be asked, so both clients stand on the same side.
    lanes.clients_above = 2;
    lanes.clients_below = 0;
    lanes.sets_others_aside = true;
    lanes.bands = group_lanes::silences(&moment.notes(&[note::IS_SILENT])).collect();
    let mut writes = moment.past.requests();
    writes.retain(|request| INFO.requests[usize::from(request.kind)].id != "read");
    lanes.since = writes.last().map(|write| group_lanes::shortly_before(write.asked));
    let notes = moment.notes(&[note::PASSES_ON, note::ANSWERS_EARLY]);
    let stored = group_lanes::stored(moment, &config.group, &notes, &[]);
    lanes.bars = group_lanes::holdings(&stored, &moment.past.crashes());
    if config.read_anywhere {
        lanes.bars = lanes.bars.into_iter().flat_map(|bar| pending(moment, &stored, bar)).collect();
        lanes.arrows = config.group.servers().flat_map(|me| version(moment, &stored, me)).collect();
    }
    lanes
}

/// Splits the bar of an update that its server has passed on: it is pending until it is
/// acknowledged.
fn pending(moment: &Moment<'_>, stored: &[Stored], mut whole: Bar) -> Vec<Bar> {
    let Bar { node, from, until, .. } = whole;
    let is_passed_on = moment.notes(&[note::PASSES_ON]).iter().any(|note| note.time == from);
    let own = stored.iter().find(|it| (it.node, it.time) == (node, from) && is_passed_on);
    let Some(&Stored { number: Value::Number(number), update, .. }) = own else {
        return Vec::from([whole]);
    };
    let acks = arrivals(moment.past, &INFO, node, &["acknowledge"]).into_iter().map(|it| it.time);
    let acks = acks.filter(|time| *time > from && until.is_none_or(|until| *time < until));
    let acknowledged = acks.take(ACKS_MAX).find(|time| {
        let upto = field(&moment.past.carried(node, *time), "acknowledged");
        matches!(upto, Value::Number(upto) if upto >= number)
    });
    let words = match stored.iter().rfind(|it| it.node == node && it.time < from) {
        Some(old) => Phrase::new("has-both").with("old", old.update),
        None => Phrase::new("is-pending"),
    };
    let cell = Cell::new(words.with("update", update), Tint::Warning, false);
    let pending = bar(node, from, acknowledged.or(until), cell);
    let Some(time) = acknowledged else { return Vec::from([pending]) };
    whole.from = time;
    Vec::from([pending, whole])
}

/// The last answer of the tail to a server, with the update that it names by its number.
fn version(moment: &Moment<'_>, stored: &[Stored], me: NodeId) -> Option<LaneArrow> {
    let last = arrivals(moment.past, &INFO, me, &["version"]).pop()?;
    let number = field(&moment.past.carried(me, last.time), "acknowledged");
    let update = stored.iter().rfind(|it| (it.node, it.number) == (last.from, number))?.update;
    let words = Phrase::new("tail-has").with("update", update);
    Some(LaneArrow::received(me, last.time, Some(words), kv_picture::hue_of(update)))
}
