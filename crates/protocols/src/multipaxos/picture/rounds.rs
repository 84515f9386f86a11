//! Round trips along the time: one for the promises, and then one for each slot.

use super::super::protocol_info::note;
use super::{Moment, notes, servers, tint_of};
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use faultline_kernel::illustration::{Band, Cell, LaneArrow, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{Time, Value};

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    const KINDS: &[u8] = &[
        note::PREPARES,
        note::PROMISES,
        note::PROMISES_AND_REPORTS,
        note::LEADS,
        note::IS_PREEMPTED,
        note::PROPOSES,
        note::ACCEPTS,
        note::IS_CHOSEN,
    ];
    let mut lanes = Lanes::new(servers(moment));
    lanes.messages = LaneMessages::Only(&["prepare", "promise", "report", "accept", "accepted"]);
    // The first and the last slot of those that are under way together.
    let mut open: Option<[Value; 2]> = None;
    for (time, node, told) in notes(moment, KINDS) {
        let [first, second, _, fourth] = told.args;
        let sent = |words, tint| LaneArrow::sent(node, time, words, tint);
        match told.kind {
            note::PREPARES => {
                end_band(&mut lanes, time);
                open = None;
                lanes.bands.push(Band::new(time, Phrase::new("phase-1-once"), Tint::Warning));
                let words = Phrase::new("prepare").with("ballot", first);
                lanes.arrows.push(sent(Some(words), Tint::Warning));
                switch(&mut lanes.bars, node, time, None);
            }
            note::LEADS => {
                end_band(&mut lanes, time);
                let cell = Cell::new(Phrase::new("leads-all"), Tint::Plain, true);
                switch(&mut lanes.bars, node, time, Some(cell));
            }
            note::IS_PREEMPTED => switch(&mut lanes.bars, node, time, None),
            note::PROPOSES => {
                let words = Phrase::new("proposal").with("command", first);
                lanes.arrows.push(sent(Some(words), tint_of(first)));
                let begun = lanes.bands.pop_if(|band| open.is_some() && band.until.is_none());
                let lowest = open.map_or(second, |it| it[0]);
                open = Some([lowest, second]);
                let id = if lowest == second { "phase-2" } else { "phase-2-several" };
                let words = Phrase::new(id).with("slot", lowest).with("last", second);
                lanes.bands.push(Band::new(begun.map_or(time, |it| it.from), words, Tint::Good));
            }
            note::ACCEPTS => lanes.arrows.push(sent(None, tint_of(first))),
            note::IS_CHOSEN => {
                if open.take_if(|it| it[1] == fourth).is_some() {
                    end_band(&mut lanes, time);
                }
            }
            _ => {
                let words = (lanes.nodes.last() == Some(&node)).then(|| Phrase::new("promise"));
                lanes.arrows.push(sent(words, Tint::Warning));
            }
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes
}

fn end_band(lanes: &mut Lanes, time: Time) {
    if let Some(band) = lanes.bands.last_mut() {
        band.until.get_or_insert(time);
    }
}
