//! Clients and replicas on lanes: which copies each read has met.

use super::Moment;
use super::quorums::is_read;
use crate::leaderless::protocol_info::{INFO, note};
use crate::shared::declare::service_lanes::bar;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, LaneArrow, LaneEvent, Lanes, PastNote, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time};

/// Of how many of the latest requests the arrows are told apart.
const REQUESTS_MAX: usize = 12;
/// How many arrivals at a node the past has at most.
const ARRIVALS_KNOWN: usize = 512;
/// The messages that bring a copy to be stored.
const WRITES: [&str; 3] = ["store", "repair", "handoff"];

pub(super) fn lanes(
    moment: &Moment<'_>,
    requests: &[PastRequest],
    weak_reads: &[(Time, NodeId)],
) -> Lanes {
    let mut nodes: Vec<_> = moment.members.iter().map(|member| member.id).collect();
    if moment.focus == "choices" && nodes.len() == 3 {
        // The second replica stands next to the two clients below, who read there.
        nodes.swap(1, 2);
    }
    let mut lanes = kv_picture::history(nodes, &["found", "store", "repair", "handoff"]);
    for request in &requests[requests.len().saturating_sub(REQUESTS_MAX)..] {
        lanes.arrows.extend(unused_copies(moment, request));
    }
    if moment.focus == "choices" {
        lanes.clients_below = 2;
    }
    // What a read writes back would look like a write of its own.
    let back = |it: PastNote| LaneArrow::sent(it.1, it.0, None, Tint::Quiet).hidden();
    lanes.arrows.extend(moment.past.notes(&[note::WRITES_BACK]).into_iter().map(back));
    let cell = || Cell::new(Phrase::new("is-behind"), Tint::Warning, false);
    let behind = out_of_date(moment, requests).into_iter();
    lanes.bars.extend(behind.map(|(node, from, until)| bar(node, from, until, cell())));
    let weak = |&(time, node)| LaneEvent::new(node, time, Some(Phrase::new("weak")), Tint::Warning);
    let notes = moment.past.notes(&[note::WRITES_BY_CLOCK, note::IGNORES_OLDER]);
    lanes.events = notes.iter().map(event).collect();
    kv_picture::add_events(&mut lanes, weak_reads.iter().map(weak));
    kv_picture::add_events(&mut lanes, kv_picture::long_waits(requests));
    lanes
}

/// The replicas that no write had reached since the last confirmed one was asked for, each from
/// that confirmation until a write did reach it.
pub(super) fn out_of_date(
    moment: &Moment<'_>,
    requests: &[PastRequest],
) -> Vec<(NodeId, Time, Option<Time>)> {
    let confirmed = |write: &PastRequest| {
        let (time, kind, _) = write.answer.filter(|_| !is_read(write))?;
        INFO.answers[usize::from(kind)].done.then_some((write.asked, time))
    };
    let Some((asked, done)) = requests.iter().rev().find_map(confirmed) else { return Vec::new() };
    let gap = |node: NodeId| {
        let arrivals = moment.past.arrivals(node);
        let is_known = arrivals.len() < ARRIVALS_KNOWN || arrivals[0].time < asked;
        let mut since = arrivals.iter().filter(|it| it.time >= asked);
        let write = since.find(|it| WRITES.contains(&INFO.messages[usize::from(it.kind)].id));
        let until = write.map(|it| it.time);
        (is_known && until.is_none_or(|it| it > done)).then_some((node, done, until))
    };
    let all = moment.members.iter().map(|it| it.id);
    all.filter(|it| moment.config.is_replica(*it)).filter_map(gap).collect()
}

/// The copies that did not go into the answer of a read are left out.
fn unused_copies(moment: &Moment<'_>, request: &PastRequest) -> Vec<LaneArrow> {
    let is_late = |time| request.answer.is_some_and(|(answered, ..)| answered < time);
    let unused = moment.past.arrivals(request.node).into_iter().filter(|reply| {
        let is_copy = INFO.messages[usize::from(reply.kind)].id == "found";
        is_copy && reply.asked == Some(request.asked) && (!is_read(request) || is_late(reply.time))
    });
    let hidden = |time| LaneArrow::received(request.node, time, None, Tint::Quiet).hidden();
    unused.map(|reply| hidden(reply.time).with_peer(reply.from)).collect()
}

fn event((time, node, note): &PastNote) -> LaneEvent {
    let (words, tint) = match note.kind {
        note::WRITES_BY_CLOCK => (Phrase::new("stamps").with("time", note.args[1]), Tint::Plain),
        _ => (Phrase::new("ignores"), Tint::Warning),
    };
    LaneEvent::new(*node, *time, Some(words.with("copy", note.args[0])), tint)
}
