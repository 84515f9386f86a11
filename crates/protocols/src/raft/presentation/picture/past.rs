//! What no server remembers: who voted, who replied, and who heard from a leader.

use super::Moment;
use crate::raft::protocol_info::INFO;
use crate::raft::quorum::ServerSet;
use crate::raft::{Node, note};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::periods::{Period, unbroken};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Noted};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The notes with which a server begins an election.
pub(super) const CANDIDACIES: [u8; 4] = [
    note::STARTS_ELECTION,
    note::STARTS_ANOTHER_ELECTION,
    note::WINS_PRE_VOTE,
    note::OBEYS_TIMEOUT_NOW,
];
/// The notes with which a leader commits.
pub(super) const COMMITS: [u8; 2] = [note::COMMITS, note::COMMITS_OLD_TERM];

/// For how long a heartbeat or its reply counts as recent: until the next one is overdue.
pub(super) fn recently(moment: &Moment<'_>) -> Span {
    Span(moment.config.heartbeat.0 * 3 / 2)
}

pub(super) fn is_recent(moment: &Moment<'_>, time: Time) -> bool {
    moment.now.since(time) < recently(moment)
}

/// The latest notes of these kinds.
pub(super) fn notes(moment: &Moment<'_>, kinds: &[u8]) -> Vec<Noted> {
    latest(moment.notes(kinds))
}

/// A server's last note of these kinds.
pub(super) fn last_note(moment: &Moment<'_>, me: NodeId, kinds: &[u8]) -> Option<Noted> {
    notes(moment, kinds).into_iter().rfind(|note| note.node == me)
}

/// The commit index of each server. Of one that is down, it is the one that it last knew.
pub(super) fn commit_indexes(moment: &Moment<'_>) -> Vec<u64> {
    const OWN: [u8; 3] = [note::COMMITS, note::COMMITS_OLD_TERM, note::READS_DISK];
    let before_crash = |me| {
        // Until a follower has replied, its disk may still have the entries that it is replacing.
        let last = moment.past.note_before_crash(me, &OWN, &[note::LEARNS_COMMIT_INDEX]);
        match last.map(|(.., note)| (note.kind, note.args)) {
            Some((kind, [Value::Number(index), ..])) if kind != note::READS_DISK => index,
            Some(_) | None => 0,
        }
    };
    let index = |me| moment.memory(me).map_or_else(|| before_crash(me), |node| node.commit_index);
    moment.members.iter().map(|member| index(member.id)).collect()
}

/// An argument of a note that always has this number.
pub(super) fn number(note: &Noted, name: &str) -> u64 {
    note.number(name).unwrap_or(0)
}

/// A server, and those who have sent it a reply of this kind to what it asked since a time.
pub(super) fn repliers(moment: &Moment<'_>, me: NodeId, kind: &str, since: Time) -> ServerSet {
    let replies = arrived(moment.past, &INFO, me, kind).into_iter();
    replies.filter(|reply| reply.asked >= Some(since)).map(|reply| reply.from).chain([me]).collect()
}

/// A server, and those whose votes have reached it since it last started an election.
pub(super) fn votes(moment: &Moment<'_>, me: NodeId) -> ServerSet {
    let since = last_note(moment, me, &CANDIDACIES).map_or(Time::ZERO, |note| note.time);
    repliers(moment, me, "vote", since)
}

/// Whether a server has been elected a moment ago, and no follower has confirmed an entry yet.
pub(super) fn is_new_leader(moment: &Moment<'_>, me: NodeId) -> bool {
    let Some(leader) = moment.memory(me).and_then(Node::leader_state) else { return false };
    let mut peers = moment.members.iter().zip(&leader.peers);
    peers.all(|(member, peer)| member.id == me || peer.match_index == 0)
        && last_note(moment, me, &[note::BECOMES_LEADER])
            .is_some_and(|won| is_recent(moment, won.time))
}

pub(super) fn kind_of(arrival: &Arrival) -> &'static str {
    INFO.messages[usize::from(arrival.kind)].id
}

/// The arrivals from leaders, without those that the server has rejected for their old term.
pub(super) fn heard_from_leaders(moment: &Moment<'_>, me: NodeId) -> Vec<Arrival> {
    let rejections = moment.notes(&[note::REJECTS_OLD_TERM]);
    let is_rejected = |arrival: &Arrival| {
        let since = &rejections[rejections.partition_point(|note| note.time < arrival.time)..];
        let mut then = since.iter().take_while(|note| note.time == arrival.time);
        then.any(|note| note.node == me && note.node_id("from") == Some(arrival.from))
    };
    let mut all = moment.past.arrivals(me);
    all.retain(|it| matches!(kind_of(it), "heartbeat" | "append-entries") && !is_rejected(it));
    all
}

/// The times in which a server has heard from a leader at least once in every `length`.
pub(super) fn in_contact(moment: &Moment<'_>, me: NodeId, length: Span) -> Vec<Period> {
    let times = heard_from_leaders(moment, me).into_iter().map(|arrival| arrival.time);
    unbroken(times.map(|from| Period { from, renewed: from, until: from + length }))
}
