//! The quorums of the last write and of the last read after it: their sizes, and their nodes.

use super::Moment;
use crate::leaderless::Config;
use crate::leaderless::node_state::RequestPhase;
use crate::leaderless::protocol_info::INFO;
use crate::shared::declare::service_lanes::arrivals;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, PastRequest, Phrase, Region, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// Among how many of the latest requests one that is still open counts as the last. An older one
/// may never be answered.
const OPEN_MAX: usize = 3;

/// The request of a kind that ends last, and how many nodes have to answer it: its client may have
/// said so.
fn last<'a>(
    config: &Config,
    requests: &'a [PastRequest],
    kind: &str,
) -> (Option<&'a PastRequest>, usize) {
    let about = |request: &PastRequest| &INFO.requests[usize::from(request.kind)];
    let of_kind = requests.iter().rev().filter(|request| about(request).id == kind);
    let end = |request: &PastRequest| request.answer.map_or(Time(u64::MAX), |(time, ..)| time);
    let request = of_kind.take(OPEN_MAX).max_by_key(|request| (end(request), request.asked));
    let usual = if kind == "read" { config.read_quorum } else { config.write_quorum };
    (request, request.and_then(|it| own_quorum(config, it)).unwrap_or(usual.enough) as usize)
}

pub(super) fn is_read(request: &PastRequest) -> bool {
    INFO.requests[usize::from(request.kind)].id == "read"
}

/// How many replicas the client of a request has asked for, if it has.
fn own_quorum(config: &Config, request: &PastRequest) -> Option<u32> {
    let place = INFO.requests[usize::from(request.kind)].args.len() - 1;
    let Value::Number(own) = request.args[place] else { return None };
    Some(u32::try_from(own).unwrap_or(u32::MAX).min(config.replica_count()))
}

/// When and where reads were answered whose clients asked for so few copies that these need not
/// meet a write quorum. Nobody has promised them the newest value.
pub(super) fn weak_reads(config: &Config, requests: &[PastRequest]) -> Vec<(Time, NodeId)> {
    let may_miss = |own: u32| own + config.write_quorum.enough <= config.replica_count();
    let weak =
        requests.iter().filter(|it| is_read(it) && own_quorum(config, it).is_some_and(may_miss));
    let answered = |request: &PastRequest| {
        let (time, kind, _) = request.answer?;
        INFO.answers[usize::from(kind)].done.then_some((time, request.node))
    };
    weak.filter_map(answered).collect()
}

/// Whether R + W > N, unless there are only reads.
pub(super) fn sizes(config: &Config, requests: &[PastRequest]) -> Phrase {
    let [reads, writes] = ["read", "write"].map(|kind| last(config, requests, kind));
    let (read, write, all) = (reads.1 as u64, writes.1 as u64, u64::from(config.replica_count()));
    let phrase = Phrase::new(match (reads.0, writes.0) {
        (Some(_), None) => "only-reads",
        _ if config.relaxations.sloppy => "sloppy",
        _ if read + write > all => "overlap",
        _ => "may-miss",
    });
    phrase.with("read", read).with("write", write).with("all", all)
}

pub(super) fn regions(moment: &Moment<'_>, requests: &[PastRequest]) -> Vec<Region> {
    let (write, write_size) = last(moment.config, requests, "write");
    let (read, read_size) = last(moment.config, requests, "read");
    // A read has to meet only the writes of its variable that came before it.
    let read = read.filter(|read| write.is_none_or(|write| write.asked <= read.asked));
    let write = write.filter(|write| read.is_none_or(|read| read.args[0] == write.args[0]));
    // After a handoff, who took part in a request no longer says who has the copy.
    let handoffs = moment
        .members
        .iter()
        .flat_map(|it| arrivals(moment.past, &INFO, it.id, &["handoff"]).pop());
    let handed_off = handoffs.map(|it| it.time).max();
    let [write, read] = [write, read].map(|it| it.filter(|it| Some(it.asked) > handed_off));
    let written = write.map(|write| {
        let [key, value, _] = write.args;
        let tint = if let Value::Number(value) = value { Tint::Hue(value) } else { Tint::Plain };
        let nodes = write_set(moment, write, write_size);
        Region::new(Phrase::new("write-set").with("key", key).with("value", value), nodes, tint)
    });
    let found = read.and_then(|read| {
        let replies = replies(moment, read, "found");
        // The question leaves when the request comes, so it is the earliest one.
        let asked = replies.iter().filter_map(|reply| reply.asked).min();
        let nodes = senders(moment.config, &replies, asked, read_size);
        (nodes.len() >= read_size).then(|| Region::new(Phrase::new("read-set"), nodes, Tint::Good))
    });
    written.filter(|it| it.nodes.len() >= write_size).into_iter().chain(found).collect()
}

/// The nodes that have confirmed a write. Once it is done, only its replies still tell.
fn write_set(moment: &Moment<'_>, write: &PastRequest, enough: usize) -> Vec<NodeId> {
    match write.answer {
        Some((_, kind, _)) if INFO.answers[usize::from(kind)].done => {
            let replies = replies(moment, write, "stored");
            let last = replies.iter().rev().find(|reply| moment.config.is_replica(reply.from));
            senders(moment.config, &replies, last.and_then(|reply| reply.asked), enough)
        }
        Some(_) => Vec::new(),
        None => {
            let node = moment.storages[write.node.index()].node.iter();
            let mut operations = node.flat_map(|node| node.operations.values());
            let own = operations.rfind(|operation| operation.request.value.is_some());
            let own = own.filter(|operation| operation.phase == RequestPhase::Storing);
            own.iter().flat_map(|operation| operation.stored.iter().copied()).collect()
        }
    }
}

/// The replies of a kind that a coordinator got to what it sent while a request was open.
fn replies(moment: &Moment<'_>, request: &PastRequest, kind: &str) -> Vec<Arrival> {
    let end = request.answer.map_or(moment.now, |(time, ..)| time);
    let mut replies = moment.past.arrivals(request.node);
    replies.retain(|reply| {
        let is_open = reply.asked >= Some(request.asked) && reply.time <= end;
        is_open && INFO.messages[usize::from(reply.kind)].id == kind
    });
    replies
}

/// The first nodes that replied to what was sent at this time. The stand-in is asked later.
fn senders(
    config: &Config,
    replies: &[Arrival],
    asked: Option<Time>,
    enough: usize,
) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for reply in replies.iter().filter(|it| it.asked == asked || !config.is_replica(it.from)) {
        if nodes.len() < enough && !nodes.contains(&reply.from) {
            nodes.push(reply.from);
        }
    }
    nodes
}
