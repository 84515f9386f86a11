//! The round trips of a single ballot: one for the promises, and then one for each slot.

use super::{Moment, arrivals, leaderships, notes};
use crate::multipaxos::protocol_info::note;
use crate::shared::consensus::ballot_lanes::{begin_band, end_band};
use crate::shared::consensus::quorum::Quorum;
use crate::shared::kv::kv_picture::hue_of;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Band, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};

/// The slots that are under way together.
struct Batch {
    first: Value,
    last: Value,
}

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>) {
    let config = moment.config;
    let count = |id, quorum: Quorum| {
        Phrase::new(id).with("count", quorum.enough).with("servers", config.servers)
    };
    lanes.bars = leaderships(moment, "leads-all", false);
    let mut batch: Option<Batch> = None;
    for noted in notes(moment, &[note::PREPARES, note::LEADS, note::PROPOSES, note::IS_CHOSEN]) {
        let Noted { time, node, .. } = noted;
        let (command, slot) = (noted.value("command"), noted.value("slot"));
        match noted.kind {
            note::PREPARES => {
                lanes.bands.push(Band::new(time, Phrase::new("phase-1-once"), Tint::Warning));
                let words = Phrase::new("prepare").with("ballot", noted.value("ballot"));
                lanes.arrows.push(LaneArrow::sent(node, time, Some(words), Tint::Warning));
                add_replies(lanes, moment, &noted);
            }
            note::LEADS => {
                end_band(&mut lanes.bands, time);
                let words = count("enough-promises", config.phase1_quorum);
                lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Warning));
            }
            note::PROPOSES => {
                let words = Phrase::new("accept").with("command", command);
                lanes.arrows.push(LaneArrow::sent(node, time, Some(words), hue_of(command)));
                add_replies(lanes, moment, &noted);
                let begun = lanes.bands.pop_if(|_| batch.is_some()).map_or(time, |band| band.from);
                let first = batch.map_or(slot, |batch| batch.first);
                batch = Some(Batch { first, last: slot });
                let words = Phrase::new(if first == slot { "phase-2" } else { "phase-2-several" });
                let words = words.with("slot", first).with("last", slot);
                begin_band(&mut lanes.bands, Band::new(begun, words, Tint::Good));
            }
            _ => {
                // The last slot of a batch speaks for all.
                let is_last = batch.take_if(|batch| batch.last == slot).is_some();
                if is_last {
                    end_band(&mut lanes.bands, time);
                }
                let words = is_last.then(|| count("enough-votes", config.phase2_quorum));
                lanes.events.push(LaneEvent::new(node, time, words, hue_of(command)));
            }
        }
    }
}

/// The replies to a Prepare or an Accept, until they are a quorum with the leader's own.
fn add_replies(lanes: &mut Lanes, moment: &Moment<'_>, request: &Noted) {
    let config = moment.config;
    let (kind, quorum, mut words, tint) = match request.kind {
        note::PREPARES => {
            ("promise", config.phase1_quorum, Some(Phrase::new("promise")), Tint::Warning)
        }
        _ => ("accepted", config.phase2_quorum, None, hue_of(request.value("command"))),
    };
    let mut replies = arrivals(moment, request.node, kind);
    replies.retain(|reply| reply.asked == Some(request.time));
    for reply in replies.iter().take(quorum.enough as usize - 1) {
        let arrow = LaneArrow::received(request.node, reply.time, words.take(), tint);
        lanes.arrows.push(arrow.with_peer(reply.from));
    }
}
