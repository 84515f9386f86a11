//! A leader's lease, and the time for which each follower has promised to elect no other, as bars
//! in true time (diss. Figure 6.3). A lease is safe if it ends before the promises of a majority.

use super::super::protocol_info::{INFO, note};

use super::super::Node;
use super::{Moment, all_servers, latest_notes, number, running, saying};
use crate::shared::declare::clock_picture::window_for_ends;
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::{
    Arrival, Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// A smaller difference from the true time is not drawn.
const TOLERANCE: Span = Span::millis(1);

/// A leader's lease, in true time.
#[derive(Clone, Copy)]
struct Lease {
    /// When it began, with the reply that completed a majority after a time without one.
    from: Time,
    /// When the heartbeat that renewed it last was sent.
    asked: Time,
    /// The reply that completed the majority for that heartbeat.
    reply: Arrival,
    /// When a true clock would end it.
    due: Time,
    /// When the leader's clock does.
    until: Time,
}

/// The latest lease of each leader and the promises of each server, from the heartbeat on that
/// renewed the oldest of these leases last.
pub(super) fn lanes(moment: &Moment<'_>, roles: Vec<Bar>) -> Lanes {
    let (mut lanes, config) = (Lanes::new(all_servers(moment)), moment.config);
    (lanes.bars, lanes.messages, lanes.is_to_scale) = (roles, LaneMessages::Described, true);
    let starts: Vec<_> = lanes.bars.iter().map(|bar| (bar.from, bar.node)).collect();
    let mut oldest: Option<(NodeId, Lease)> = None;
    for (me, node) in running(moment) {
        let mut promises = promises(moment, me, node, &mut lanes.events);
        end_at(&mut promises, &starts);
        let bars = &mut lanes.bars;
        let reign = bars.iter().rposition(|bar| bar.node == me && bar.cell.filled);
        let lease = reign.and_then(|it| lease(moment, me, node, bars[it].from));
        if let Some((reign, lease)) = reign.zip(lease) {
            bars[reign].cell.text = Phrase::new("leader");
            add_lease(moment, &mut lanes, me, lease, Tint::Hue(node.current_term.into()));
            oldest = oldest.filter(|it| it.1.asked < lease.asked).or(Some((me, lease)));
        }
        lanes.bars.splice(0..0, promises);
    }
    let renewal = oldest.map_or(0, |it| it.1.asked.0.saturating_sub(config.heartbeat.0 / 4));
    let since = Time(renewal.max(moment.now.0.saturating_sub(3 * config.election_timeout.min.0)));
    (lanes.since, lanes.window) = (Some(since), window_for_ends(&lanes.bars, since, moment.now));
    lanes.bars.sort_by_key(|bar| bar.from);
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
    // An election of a few milliseconds has no space for words.
    let is_brief =
        |it: &&mut Bar| it.until.is_some_and(|end| end.since(it.from).0 < config.heartbeat.0 / 4);
    lanes.bars.iter_mut().filter(is_brief).for_each(|it| it.cell.text = Phrase::default());
    if let Some((me, lease)) = oldest {
        add_renewal(moment, &mut lanes, me, lease);
    }
    add_events(moment, &mut lanes, since);
    lanes.events.sort_by_key(|it| it.time);
    lanes
}

/// The lease takes the place of the leader's bar. Its end is known ahead only by a true clock.
fn add_lease(moment: &Moment<'_>, lanes: &mut Lanes, me: NodeId, lease: Lease, own: Tint) {
    let cell = |id, tint, filled| Some(Cell::new(Phrase::new(id), tint, filled));
    switch(&mut lanes.bars, me, lease.from, cell("has-lease", own, true));
    let is_late = lease.due + TOLERANCE < lease.until;
    if lease.until <= moment.now {
        switch(&mut lanes.bars, me, lease.until, cell("lease-over", Tint::Quiet, false));
    } else if !is_late {
        switch(&mut lanes.bars, me, lease.until, None);
    }
    if is_late && lease.due <= moment.now {
        let words = Some(Phrase::new("overdue"));
        lanes.events.push(LaneEvent::new(me, lease.due, words, Tint::Warning));
    }
}

/// The heartbeat and the reply that renewed a lease, the last heartbeat that each server has had
/// from its leader, and the time by which the promise outlasted the lease.
fn add_renewal(moment: &Moment<'_>, lanes: &mut Lanes, me: NodeId, lease: Lease) {
    for (server, _) in running(moment) {
        let mut heard = of_leaders(moment, server);
        heard.retain(|it| it.from == me && it.time > lease.asked);
        let is_answered = |it: &&Arrival| server == lease.reply.from && it.time < lease.reply.time;
        let first = heard.iter().rfind(is_answered);
        lanes.arrows.extend(first.map(|it| {
            let id = if is_of(it, &["heartbeat"]) { "heartbeat" } else { "new-entry" };
            LaneArrow::received(server, it.time, Some(Phrase::new(id)), Tint::Plain)
        }));
        let first = first.map(|it| it.time);
        let last = heard.last().map(|it| it.time).filter(|it| Some(*it) != first);
        lanes.arrows.extend(last.map(|it| LaneArrow::received(server, it, None, Tint::Plain)));
    }
    lanes.arrows.push(LaneArrow::received(me, lease.reply.time, None, Tint::Good));
    let is_promise = |it: &&Bar| it.node == lease.reply.from && it.cell.text.id == Some("promise");
    let promise = lanes.bars.iter().filter(is_promise).rfind(|it| it.from <= lease.reply.time);
    let end = promise.and_then(|it| it.until).filter(|it| (lease.until..=moment.now).contains(it));
    if let Some(end) = end {
        let mut band = Band::new(lease.until, Phrase::new("margin"), Tint::Good);
        band.until = Some(end);
        lanes.bands.push(band);
    }
}

/// What clients were told, each answer once, what promises prevented, and the votes.
fn add_events(moment: &Moment<'_>, lanes: &mut Lanes, since: Time) {
    for it in latest(moment.past.requests()).into_iter().filter(|it| it.asked > since) {
        let answer = it.answer.map(|it| (it.0, INFO.answers[usize::from(it.1)].id, it.2));
        let (time, id, value) = match (INFO.requests[usize::from(it.kind)].id, answer) {
            ("read", None) => (it.asked, "read-waits", Value::Nothing),
            ("read", Some((time, _, value @ Value::Number(_)))) => (time, "was-read", value),
            ("write", Some((time, "done", _))) => (time, "was-written", it.args[1]),
            _ => continue,
        };
        let tint = if answer.is_some() { Tint::Hue(number(value)) } else { Tint::Warning };
        let mut event = LaneEvent::new(it.node, time, None, tint);
        event.stamp.push(Cell::new(saying(id, value).with("key", it.args[0]), tint, true));
        lanes.events.retain(|it| (it.node, &it.stamp) != (event.node, &event.stamp));
        lanes.events.push(event);
    }
    let kinds = [note::WAITS_FOR_LEASE, note::IGNORES_CANDIDATE, note::GRANTS_VOTE];
    for (time, node, it) in latest_notes(moment, &kinds).into_iter().filter(|it| it.0 > since) {
        let id = if it.kind == note::WAITS_FOR_LEASE { "waits" } else { "ignores" };
        let event = LaneEvent::new(node, time, Some(saying(id, it.args[0])), Tint::Warning);
        let tint = Tint::Hue(number(it.args[1]));
        if it.kind == note::GRANTS_VOTE {
            lanes.arrows.push(LaneArrow::received(node, time, None, tint));
            lanes.arrows.push(LaneArrow::sent(node, time, None, tint));
        } else if it.kind == note::WAITS_FOR_LEASE {
            lanes.events.push(event);
        } else if lanes.events.iter().all(|it| it.node != node || it.words != event.words) {
            lanes.arrows.push(LaneArrow::received(
                node,
                time,
                Some(Phrase::new("vote-for-me")),
                tint,
            ));
            lanes.events.push(event.refusal());
        }
    }
}

pub(super) fn is_of(arrival: &Arrival, ids: &[&str]) -> bool {
    INFO.messages.get(usize::from(arrival.kind)).is_some_and(|kind| ids.contains(&kind.id))
}

/// How long a time by a server's clock truly is, by the clock's mean speed since it showed `shown`
/// at the true time `then`.
fn truly(moment: &Moment<'_>, me: NodeId, [then, shown]: [Time; 2], length: Span) -> Span {
    let (passed, counted) = (moment.now.since(then), moment.clocks[me.index()].since(shown));
    passed.0.saturating_mul(length.0).checked_div(counted.0).map_or(length, Span)
}

/// The arrivals from leaders, without those that the server has rejected for their old term.
pub(super) fn of_leaders(moment: &Moment<'_>, me: NodeId) -> Vec<Arrival> {
    let rejections = moment.past.notes(&[note::REJECTS_OLD_TERM]);
    let is_rejected = |arrival: &Arrival| {
        let since = &rejections[rejections.partition_point(|it| it.0 < arrival.time)..];
        let mut then = since.iter().take_while(|it| it.0 == arrival.time);
        then.any(|it| it.1 == me && it.2.args[0] == arrival.from.into())
    };
    let all = moment.past.arrivals(me).into_iter();
    all.filter(|it| is_of(it, &["heartbeat", "append-entries"]) && !is_rejected(it)).collect()
}

/// Each message of a leader renews a promise for the shortest election timeout. A fast clock ends
/// it before that.
fn promises(moment: &Moment<'_>, me: NodeId, node: &Node, events: &mut Vec<LaneEvent>) -> Vec<Bar> {
    let (mut bars, whole) = (Vec::<Bar>::new(), moment.config.election_timeout.min);
    let heard = latest(of_leaders(moment, me));
    let Some((last, shown)) = heard.last().zip(node.last_heard_leader) else { return bars };
    let length = truly(moment, me, [last.time, shown], whole);
    let is_short = length.0 + TOLERANCE.0 < whole.0;
    for (place, it) in heard.iter().enumerate() {
        if bars.last().is_none_or(|bar| bar.until.is_some()) {
            bars.push(Bar::new(me, it.time, Cell::new(Phrase::new("promise"), Tint::Good, false)));
        }
        let (end, next) = (it.time + length, heard.get(place + 1).map(|it| it.time));
        let has_ended = end < next.unwrap_or(moment.now);
        if has_ended || (next.is_none() && length.0.abs_diff(whole.0) <= TOLERANCE.0) {
            switch(&mut bars, me, end, None);
        }
        if has_ended && is_short {
            let took = Span::millis((length.0 + 500) / 1000);
            let words = saying("cut-short", took).with("whole", whole);
            events.push(LaneEvent::new(me, end, Some(words), Tint::Warning));
        }
    }
    bars
}

/// The lease of a server that has led since a time.
fn lease(moment: &Moment<'_>, me: NodeId, node: &Node, since: Time) -> Option<Lease> {
    let rounds = Some(&node.leader_state()?.heartbeat_rounds).filter(|it| !it.lease_void)?;
    let length = moment.config.lease();
    let mut confirmed = vec![Time::ZERO; moment.members.len()];
    let mut latest: Option<(Time, Time, Arrival)> = None;
    for reply in moment.past.arrivals(me).iter().filter(|it| is_of(it, &["append-accepted"])) {
        let Some(asked) = reply.asked.filter(|it| *it >= since) else { continue };
        *confirmed.get_mut(reply.from.index())? = asked;
        let follows = |it: &NodeId| *it == me || confirmed[it.index()] >= asked;
        let list = node.configuration();
        if list.is_quorum(list.all_voters().iter().filter(follows).collect()) {
            let unbroken = latest.filter(|(_, before, _)| reply.time <= *before + length);
            latest = Some((unbroken.map_or(reply.time, |it| it.0), asked, *reply));
        }
    }
    let (from, asked, reply) = latest.filter(|_| rounds.lease_until > Time::ZERO)?;
    let began = Time(rounds.lease_until.0.saturating_sub(length.0));
    let until = asked + truly(moment, me, [asked, began], length);
    Some(Lease { from, asked, reply, due: asked + length, until })
}
