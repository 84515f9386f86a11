//! A leader's lease, and the time for which each follower has promised to elect no other, as bars
//! in true time (diss. Figure 6.3). A lease is safe if it ends before the promises of a majority.

use super::super::super::protocol_info::{INFO, note};
use super::super::past::{self, heard_from_leaders, number};
use super::super::servers::{Server, running};
use super::super::{Moment, cards};
use super::hollow;
use crate::shared::collections::order::OrderBy;
use crate::shared::declare::clock_picture::{clock_row, window_for_ends};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use crate::shared::declare::past_messages::arrived;
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::{
    Arrival, Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Row, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// A smaller difference from the true time is not drawn.
const TOLERANCE: Span = Span::millis(1);

/// A leader's lease, in true time.
#[derive(Clone, Copy)]
struct Lease {
    leader: NodeId,
    /// When it began, with the reply that completed a majority after a time without one.
    from: Time,
    /// When the heartbeat that renewed it last was sent.
    asked: Time,
    /// The reply that completed the majority for that heartbeat.
    reply: Arrival,
    /// When the leader's clock ends it.
    until: Time,
}

/// A server's copy, what is left of its lease or of its promise, and its clock.
pub(super) fn rows(moment: &Moment<'_>, me: NodeId) -> Vec<Row> {
    let node = moment.memory(me);
    let clock = moment.clocks[me.index()];
    let whole = moment.config.election_timeout.min;
    let (label, until) = match node.and_then(|node| Some(&node.leader_state()?.heartbeat_rounds)) {
        Some(rounds) => ("lease-left", (!rounds.lease_void).then_some(rounds.lease_until)),
        None => ("promise-left", node.and_then(|node| Some(node.last_heard_leader? + whole))),
    };
    let left = cards::countdown(label, until.map_or(Span::ZERO, |end| end.since(clock)), whole);
    vec![cards::variables(moment, me, "its-copy"), left, clock_row(clock, moment.now)]
}

/// The latest lease of each leader and the promises of each server, from the heartbeat on that
/// renewed the oldest of these leases last.
pub(super) fn add(moment: &Moment<'_>, lanes: &mut Lanes) {
    let config = moment.config;
    lanes.messages = LaneMessages::Described;
    lanes.is_to_scale = true;
    let starts: Vec<_> = lanes.bars.iter().map(|bar| (bar.from, bar.node)).collect();
    let mut leases = Vec::new();
    for server in running(moment) {
        let mut promises = promises(moment, server, &mut lanes.events);
        end_at(&mut promises, &starts);
        let reign = lanes.bars.iter_mut().rfind(|bar| bar.node == server.id && bar.cell.filled);
        if let Some(reign) = reign
            && let Some(lease) = lease(moment, server, reign.from)
        {
            // The lease follows the victory within a round trip, which has no space for words.
            reign.cell.text = Phrase::default();
            add_lease(moment, lanes, lease, Tint::Hue(server.node.current_term.into()));
            leases.push(lease);
        }
        lanes.bars.splice(0..0, promises);
    }
    let oldest = leases.into_iter().min_by_key(|lease| lease.asked);
    let renewal = oldest.map_or(0, |lease| lease.asked.0.saturating_sub(config.heartbeat.0 / 4));
    let since = Time(renewal.max(moment.now.0.saturating_sub(3 * config.election_timeout.min.0)));
    lanes.since = Some(since);
    lanes.bars.order_by(|bar| bar.from);
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
    // Once there are two leaders, only the end of the older lease is worth the space ahead.
    let is_later = |bar: &&mut Bar| oldest.is_some_and(|lease| lease.leader != bar.node);
    for bar in lanes.bars.iter_mut().filter(is_later).filter(|_| !lanes.bands.is_empty()) {
        bar.until.take_if(|end| *end > moment.now);
    }
    lanes.window = window_for_ends(&lanes.bars, since, moment.now);
    // An election of a few milliseconds has no space for words.
    for bar in &mut lanes.bars {
        if bar.until.is_some_and(|end| end.since(bar.from).0 < config.heartbeat.0 / 4) {
            bar.cell.text = Phrase::default();
        }
    }
    if let Some(lease) = oldest {
        add_renewal(moment, lanes, lease);
    }
    add_answers(moment, lanes, since);
    add_elections(moment, lanes, since);
}

/// The lease takes the place of the leader's bar. Its end is known ahead only by a true clock.
fn add_lease(moment: &Moment<'_>, lanes: &mut Lanes, lease: Lease, tint: Tint) {
    let Lease { leader, from, asked, until, .. } = lease;
    switch(&mut lanes.bars, leader, from, Some(Cell::new(Phrase::new("has-lease"), tint, true)));
    let due = asked + moment.config.lease();
    let is_late = due + TOLERANCE < until;
    if until <= moment.now {
        switch(&mut lanes.bars, leader, until, Some(hollow("lease-over", Tint::Quiet)));
    } else if !is_late {
        switch(&mut lanes.bars, leader, until, None);
    }
    if is_late && due <= moment.now {
        let words = Some(Phrase::new("lease-overdue"));
        lanes.events.push(LaneEvent::new(leader, due, words, Tint::Warning));
    }
}

/// The heartbeat and the reply that renewed a lease, the last heartbeat that each server has had
/// from its leader, and the time by which the promise outlasted the lease.
fn add_renewal(moment: &Moment<'_>, lanes: &mut Lanes, lease: Lease) {
    let Lease { leader, reply, .. } = lease;
    for Server { id, .. } in running(moment) {
        let mut heard = heard_from_leaders(moment, id);
        heard.retain(|arrival| arrival.from == leader && arrival.time > lease.asked);
        let answered = heard.iter().rfind(|arrival| id == reply.from && arrival.time < reply.time);
        if let Some(arrival) = answered {
            let kind =
                if past::kind_of(arrival) == "heartbeat" { "heartbeat" } else { "new-entry" };
            lanes.arrows.push(LaneArrow::received(
                id,
                arrival.time,
                Some(Phrase::new(kind)),
                Tint::Plain,
            ));
        }
        let last = heard.last().filter(|last| Some(*last) != answered);
        lanes.arrows.extend(last.map(|last| LaneArrow::received(id, last.time, None, Tint::Plain)));
    }
    lanes.arrows.push(LaneArrow::received(leader, reply.time, None, Tint::Good));
    let is_promise = |bar: &&Bar| bar.node == reply.from && bar.cell.text.id == Some("promise");
    let promise = lanes.bars.iter().filter(is_promise).rfind(|bar| bar.from <= reply.time);
    let end = promise.and_then(|bar| bar.until);
    if end.is_some_and(|end| (lease.until..=moment.now).contains(&end)) {
        let mut band = Band::new(lease.until, Phrase::new("margin"), Tint::Good);
        band.until = end;
        lanes.bands.push(band);
    }
}

/// What clients were told, on the lane of the server that they asked. Each answer stands once.
fn add_answers(moment: &Moment<'_>, lanes: &mut Lanes, since: Time) {
    for request in latest(moment.past.requests()).into_iter().filter(|it| it.asked > since) {
        let [key, written, _] = request.args;
        let is_done = |answer: u8| INFO.answers[usize::from(answer)].id == "done";
        let (time, id, value) = match (INFO.requests[usize::from(request.kind)].id, request.answer)
        {
            ("read", None) => (request.asked, "read-waits", Value::Nothing),
            ("read", Some((time, _, read @ Value::Number(_)))) => (time, "was-read", read),
            ("write", Some((time, answer, _))) if is_done(answer) => (time, "was-written", written),
            _ => continue,
        };
        let tint = if let Value::Number(value) = value { Tint::Hue(value) } else { Tint::Warning };
        let words = Phrase::new(id).with("key", key).with("value", value);
        let mut event = LaneEvent::new(request.node, time, None, tint);
        event.stamp.push(Cell::new(words, tint, true));
        lanes.events.retain(|earlier| earlier.node != event.node || earlier.stamp != event.stamp);
        lanes.events.push(event);
    }
}

/// The votes, and the elections that promises have prevented.
fn add_elections(moment: &Moment<'_>, lanes: &mut Lanes, since: Time) {
    let kinds = [note::WAITS_FOR_LEASE, note::IGNORES_CANDIDATE, note::GRANTS_VOTE];
    for note in past::notes(moment, &kinds).into_iter().filter(|note| note.time > since) {
        let Noted { node, time, .. } = note;
        let event = |words| LaneEvent::new(node, time, Some(words), Tint::Warning);
        let tint = Tint::Hue(number(&note, "term"));
        let ignores = event(Phrase::new("ignores").with("candidate", note.value("candidate")));
        if note.kind == note::GRANTS_VOTE {
            lanes.arrows.push(LaneArrow::received(node, time, None, tint));
            lanes.arrows.push(LaneArrow::sent(node, time, None, tint));
        } else if note.kind == note::WAITS_FOR_LEASE {
            lanes.events.push(event(Phrase::new("must-wait")));
        } else if lanes.events.iter().all(|it| it.node != node || it.words != ignores.words) {
            lanes.arrows.push(LaneArrow::received(
                node,
                time,
                Some(Phrase::new("vote-for-me")),
                tint,
            ));
            lanes.events.push(ignores.refusal());
        }
    }
}

/// How long a time by a server's clock truly is, by the clock's mean speed since it showed `shown`
/// at the true time `then`.
fn true_length(moment: &Moment<'_>, me: NodeId, [then, shown]: [Time; 2], length: Span) -> Span {
    let passed = moment.now.since(then);
    let counted = moment.clocks[me.index()].since(shown);
    passed.0.saturating_mul(length.0).checked_div(counted.0).map_or(length, Span)
}

/// Each message of a leader renews a promise for the shortest election timeout. A fast clock ends
/// it before that.
fn promises(moment: &Moment<'_>, server: Server<'_>, events: &mut Vec<LaneEvent>) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    let heard = latest(heard_from_leaders(moment, server.id));
    let Some((last, shown)) = heard.last().zip(server.node.last_heard_leader) else { return bars };
    let whole = moment.config.election_timeout.min;
    let length = true_length(moment, server.id, [last.time, shown], whole);
    let is_true = length.0.abs_diff(whole.0) <= TOLERANCE.0;
    for (place, arrival) in heard.iter().enumerate() {
        if bars.last().is_none_or(|bar| bar.until.is_some()) {
            bars.push(Bar::new(server.id, arrival.time, hollow("promise", Tint::Good)));
        }
        let end = arrival.time + length;
        let next = heard.get(place + 1).map(|next| next.time);
        let has_ended = end < next.unwrap_or(moment.now);
        if has_ended || (next.is_none() && is_true) {
            switch(&mut bars, server.id, end, None);
        }
        if has_ended && !is_true && length < whole {
            let took = Span::millis((length.0 + 500) / 1000);
            let words =
                Phrase::new("promise-cut-short").with("promised", whole).with("duration", took);
            events.push(LaneEvent::new(server.id, end, Some(words), Tint::Warning));
        }
    }
    bars
}

/// The lease of a server that has led since a time.
fn lease(
    moment: &Moment<'_>,
    Server { id: leader, node }: Server<'_>,
    since: Time,
) -> Option<Lease> {
    let rounds = &node.leader_state()?.heartbeat_rounds;
    let length = moment.config.lease();
    let list = node.configuration();
    let mut confirmed = vec![Time::ZERO; moment.members.len()];
    let mut last: Option<Lease> = None;
    for reply in arrived(moment.past, &INFO, leader, "append-accepted") {
        let Some(asked) = reply.asked.filter(|asked| *asked >= since) else { continue };
        *confirmed.get_mut(reply.from.index())? = asked;
        let follows = |server: &NodeId| *server == leader || confirmed[server.index()] >= asked;
        if list.is_quorum(list.all_voters().iter().filter(follows).collect()) {
            let unbroken = last.filter(|last| reply.time <= last.until);
            let from = unbroken.map_or(reply.time, |last| last.from);
            last = Some(Lease { leader, from, asked, reply, until: asked + length });
        }
    }
    let lease = last.filter(|_| !rounds.lease_void && rounds.lease_until > Time::ZERO)?;
    let began = Time(rounds.lease_until.0.saturating_sub(length.0));
    let until = lease.asked + true_length(moment, leader, [lease.asked, began], length);
    Some(Lease { until, ..lease })
}
