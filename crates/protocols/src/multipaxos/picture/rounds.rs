//! Round trips along the time: one for the promises, and then one for each slot.

use super::super::Message;
use super::super::protocol_info::note;
use super::{Moment, arrivals, notes, servers, tint_of};
use crate::shared::consensus::quorum::Quorum;
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use faultline_kernel::illustration::{
    Band, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    const KINDS: &[u8] =
        &[note::PREPARES, note::LEADS, note::IS_PREEMPTED, note::PROPOSES, note::IS_CHOSEN];
    let mut lanes = Lanes::new(servers(moment));
    lanes.messages = LaneMessages::Described;
    // The first and the last slot of those that are under way together.
    let mut open: Option<[Value; 2]> = None;
    for (time, node, told) in notes(moment, KINDS) {
        let [first, second, third, fourth] = told.args;
        let sent = |words, tint| LaneArrow::sent(node, time, words, tint);
        match told.kind {
            note::PREPARES => {
                end_band(&mut lanes, time);
                open = None;
                lanes.bands.push(Band::new(time, Phrase::new("phase-1-once"), Tint::Warning));
                let words = Phrase::new("prepare").with("ballot", first);
                lanes.arrows.push(sent(Some(words), Tint::Warning));
                switch(&mut lanes.bars, node, time, None);
                let replies = (&["promise", "report"][..], moment.config.phase1_quorum);
                add_replies(moment, &mut lanes, (node, time), replies, Tint::Warning);
            }
            note::LEADS => {
                end_band(&mut lanes, time);
                let cell = Cell::new(Phrase::new("leads-all"), Tint::Plain, false);
                switch(&mut lanes.bars, node, time, Some(cell));
                let words = Phrase::new("elects").with("count", moment.config.phase1_quorum.enough);
                let words = words.with("servers", moment.config.servers);
                lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Warning));
            }
            note::IS_PREEMPTED => switch(&mut lanes.bars, node, time, None),
            note::PROPOSES => {
                let words = Phrase::new("proposal").with("command", first);
                lanes.arrows.push(sent(Some(words), tint_of(first)));
                let replies = (&["accepted"][..], moment.config.phase2_quorum);
                add_replies(moment, &mut lanes, (node, time), replies, tint_of(first));
                let begun = lanes.bands.pop_if(|band| open.is_some() && band.until.is_none());
                let lowest = open.map_or(second, |it| it[0]);
                open = Some([lowest, second]);
                let id = if lowest == second { "phase-2" } else { "phase-2-several" };
                let words = Phrase::new(id).with("slot", lowest).with("last", second);
                lanes.bands.push(Band::new(begun.map_or(time, |it| it.from), words, Tint::Good));
            }
            _ => {
                // Of slots that are under way together, the last speaks for all.
                if open.take_if(|it| it[1] == fourth).is_some() {
                    end_band(&mut lanes, time);
                    let words = Phrase::new("enough").with("count", first).with("servers", second);
                    lanes.events.push(LaneEvent::new(node, time, Some(words), tint_of(third)));
                } else {
                    lanes.events.push(LaneEvent::new(node, time, None, tint_of(third)));
                }
            }
        }
    }
    for (from, to, message) in &moment.in_flight {
        let leader = moment.storages[to.index()].node.as_ref();
        let is_awaited = matches!(message, Message::Promise(_))
            && leader.is_some_and(|it| it.leading().is_none())
            || matches!(message, Message::Accepted { .. }) && open.is_some();
        let words = Some(Phrase::new("reply"));
        lanes
            .arrows
            .extend(is_awaited.then(|| LaneArrow::in_flight(*from, *to, words, Tint::Quiet)));
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes
}

/// The replies to what a server sent at a time, until it has a quorum with its own.
fn add_replies(
    moment: &Moment<'_>,
    lanes: &mut Lanes,
    (node, sent): (NodeId, Time),
    (ids, quorum): (&[&str], Quorum),
    tint: Tint,
) {
    let replies = arrivals(moment, node, ids).into_iter().filter(|it| it.2 == Some(sent));
    let mut words = ids.contains(&"promise").then(|| Phrase::new("reply-promise"));
    for (time, from, _) in replies.take(quorum.enough as usize - 1) {
        lanes.arrows.push(LaneArrow::received(node, time, words.take(), tint).with_peer(from));
    }
}

fn end_band(lanes: &mut Lanes, time: Time) {
    if let Some(band) = lanes.bands.last_mut() {
        band.until.get_or_insert(time);
    }
}
