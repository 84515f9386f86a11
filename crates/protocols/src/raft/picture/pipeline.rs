//! Writes that stream from a leader to its followers: which waited, which shared a message, and how
//! many round trips they took (diss. §10.2.2).

use super::super::{Log, Message};
use super::{Moment, latest_notes, leases, logs, note, number, saying};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// The colours of batches, in turn. A message with one entry has the first.
const HUES: [u64; 3] = [1, 2, 3];

pub(super) fn add(moment: &Moment<'_>, lanes: &mut Lanes) {
    (lanes.messages, lanes.is_to_scale) = (LaneMessages::Described, true);
    let oldest = Time(moment.now.0.saturating_sub(2 * moment.config.election_timeout.max.0));
    let mut writes = latest_notes(moment, &[note::APPENDS_ENTRY]);
    let Some(me) = writes.last().map(|it| it.1) else { return };
    writes.retain(|it| it.1 == me && it.0 >= oldest);
    let Some(first) = writes.first().map(|it| it.0) else { return };
    let lead = Span(moment.config.heartbeat.0 / 10);
    lanes.window = Some(Span(moment.now.since(first).0 + lead.0));
    let batches = add_messages(moment, lanes, me, first);
    let leader = moment.storages[me.index()].node.as_ref().and_then(|it| it.leader_state());
    let peers = leader.iter().flat_map(|it| &it.peers).filter(|it| !it.probing);
    let next = peers.map(|it| it.next_index).max().unwrap_or(u64::MAX);
    let waiting = writes.iter().filter(|it| number(it.2.args[0]) >= next).count() as u64;
    for (place, (time, _, it)) in writes.iter().enumerate() {
        let index = number(it.args[0]);
        let batch = batches.iter().find(|it| it.0 >= index).map_or(Tint::Hue(HUES[0]), |it| it.1);
        let tint = if index >= next { Tint::Warning } else { batch };
        let words = match waiting {
            0 => saying("writes", writes.len() as u64),
            _ => saying("wait", waiting),
        };
        let words = (place + 1 == writes.len()).then_some(words);
        lanes.events.push(LaneEvent::new(me, *time, words, tint));
        let words = Some(Phrase::of(it.args[2]));
        lanes.arrows.push(LaneArrow::sent(me, *time, words, tint).stressed());
    }
    add_round_trips(moment, lanes, me, &writes);
    lanes.events.sort_by_key(|it| it.time);
}

/// The messages that brought new entries, with their replies. Returns the last index and the colour
/// of each.
fn add_messages(
    moment: &Moment<'_>,
    lanes: &mut Lanes,
    me: NodeId,
    since: Time,
) -> Vec<(u64, Tint)> {
    let (log, mut batches) = (logs::log_of(&moment.storages[me.index()]).0, Vec::new());
    for (time, node, it) in latest_notes(moment, &[note::STORES_ENTRIES]) {
        if time < since || it.args[0] != me.into() {
            continue;
        }
        let (count, last) = (number(it.args[1]), number(it.args[2]));
        let known = batches.iter().find(|it: &&(u64, Tint)| it.0 == last).map(|it| it.1);
        let hue = if count > 1 { HUES[1 + batches.len() % 2] } else { HUES[0] };
        let tint = known.unwrap_or(Tint::Hue(hue));
        batches.extend(known.is_none().then_some((last, tint)));
        let words = carried(log, count, last).filter(|_| lanes.nodes.first() == Some(&node));
        lanes.arrows.push(LaneArrow::received(node, time, words, tint));
        let words = Some(Phrase::new("stored")).filter(|_| batches.len() == 1 && known.is_none());
        let leader = moment.storages[me.index()].node.as_ref().and_then(|it| it.leader_state());
        let is_back = leader.is_some_and(|it| it.peers[node.index()].match_index >= last);
        lanes.arrows.extend(is_back.then(|| LaneArrow::sent(node, time, words, Tint::Quiet)));
    }
    for (from, to, message) in &moment.in_flight {
        if let Message::AppendEntries { prev_log_index, entries, .. } = message
            && entries.count() > 1
            && *prev_log_index >= logs::log_of(&moment.storages[to.index()]).0.last_index()
        {
            lanes.arrows.push(LaneArrow::in_flight(*from, *to, None, Tint::Hue(HUES[1])));
        }
    }
    batches
}

/// The entries of a message, or the first and the last of many.
fn carried(log: &Log, count: u64, last: u64) -> Option<Phrase> {
    let text = |index| Some(logs::text(log, index, log.entry(index)?));
    let first = (last + 1).saturating_sub(count);
    if count > 3 {
        return Some(Phrase::list([text(first)?, Phrase::text("…".into()), text(last)?]));
    }
    (first..=last).map(text).collect::<Option<Vec<_>>>().map(Phrase::list)
}

/// A round trip lasts until the last commit of what was sent before its first one.
fn add_round_trips(moment: &Moment<'_>, lanes: &mut Lanes, me: NodeId, writes: &[PastNote]) {
    let mut replies = moment.past.arrivals(me);
    replies.retain(|it| leases::is_of(it, &["append-accepted"]));
    let (mut end, mut first_commit, mut count) = (writes[0].0, Time::ZERO, 0_u64);
    for (time, node, it) in latest_notes(moment, &[note::COMMITS]) {
        let done = writes.iter().filter(|write| number(write.2.args[0]) <= number(it.args[0]));
        let done = done.count() as u64;
        if node != me || done == 0 {
            continue;
        }
        let asked = replies.iter().rfind(|it| it.time == time).and_then(|it| it.asked);
        if count == 0 || asked >= Some(first_commit) {
            (first_commit, count) = (time, count + 1);
            let tint = if count.is_multiple_of(2) { Tint::Good } else { Tint::Quiet };
            lanes.bands.push(Band::new(end, saying("round-trip", count), tint));
        } else {
            lanes.events.pop();
        }
        end = time;
        lanes.bands.iter_mut().rev().take(1).for_each(|band| band.until = Some(end));
        lanes.events.push(LaneEvent::new(me, time, Some(saying("all-done", done)), Tint::Good));
    }
}
