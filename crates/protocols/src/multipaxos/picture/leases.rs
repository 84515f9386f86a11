//! Leases along the time, each in the colour of its leader. It is safe while the bar of a leader
//! lies within the bars of those who granted it.
//!
//! No note says when a lease ended. It is taken to have lasted its time by a true clock, unless its
//! server has acted earlier or is still bound.

use super::super::lease;
use super::super::protocol_info::note;
use super::{Moment, arrivals, notes, servers, timeline, tint_of};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The least time that is shown, and the most in leases.
const WINDOW_MIN: Span = Span::millis(100);
const LEASES_SHOWN: u64 = 4;
/// How many of the latest leaderships have their leases drawn.
const LEADERSHIPS_MAX: usize = 8;
/// Among more servers, a Prepare and the marks of waiting would hide the bars.
const ARROWS_SERVERS_MAX: u32 = 3;
/// Up to so many servers, the heartbeats that have arrived are drawn: each renews a lease.
const ARRIVED_SERVERS_MAX: u32 = 5;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(servers(moment));
    let length = moment.config.lease.unwrap_or(moment.config.election_timeout.max);
    let is_few = moment.config.servers <= ARROWS_SERVERS_MAX;
    let shown = length.0.saturating_mul(LEASES_SHOWN);
    lanes.window = Some(Span(moment.now.0.min(shown)).max(WINDOW_MIN));
    lanes.messages = LaneMessages::None;
    lanes.bars = timeline::leaderships(moment, false);
    lanes.events = events(moment);
    if moment.config.servers <= ARRIVED_SERVERS_MAX {
        for node in servers(moment) {
            let mut words = Some(Phrase::new("heartbeat"));
            for (time, ..) in latest(arrivals(moment, node, &["heartbeat"])) {
                // The first that is shown stands for all.
                let words = words.take_if(|_| moment.now.since(time).0 < shown);
                lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain).stressed());
            }
        }
    }
    // The latest ballot after the first is the one that a lease has to hold back.
    let challenge = notes(moment, &[note::PREPARES]).pop().filter(|_| is_few);
    if let Some((time, node, told)) = challenge.filter(|it| it.2.args[0] != Value::Number(1)) {
        let words = Phrase::new("prepare").with("ballot", told.args[0]);
        lanes.arrows.push(LaneArrow::sent(node, time, Some(words), Tint::node(node)).stressed());
    }
    let Some(length) = moment.config.lease else { return lanes };
    let leaderships = &lanes.bars[lanes.bars.len().saturating_sub(LEADERSHIPS_MAX)..];
    let mut bars: Vec<Bar> = leaderships.iter().flat_map(|it| held(moment, it, length)).collect();
    bars.sort_by_key(|bar| bar.from);
    lanes.bands = overlaps(&bars, "two-leases");
    bars.extend(servers(moment).into_iter().flat_map(|node| granted(moment, node, length)));
    end_at(&mut bars, &latest(moment.past.crashes()));
    lanes.bars.append(&mut bars);
    lanes.bars.sort_by_key(|bar| bar.from);
    lanes
}

/// Adds a time to the last bar if it goes on from that, or else as a new one.
fn extend(bars: &mut Vec<Bar>, mut bar: Bar, until: Time) {
    bar.until = Some(until);
    match bars.last_mut().filter(|last| last.until >= Some(bar.from)) {
        Some(last) if last.cell == bar.cell => last.until = bar.until,
        Some(last) => {
            last.until = Some(bar.from);
            bars.push(bar);
        }
        None => bars.push(bar),
    }
}

/// The last bar lasts if the lease runs by the clock of its server; otherwise it has ended by now.
fn settle(moment: &Moment<'_>, bars: &mut [Bar], until: Option<Time>) {
    if let Some(last) = bars.last_mut() {
        let runs = until.is_some_and(|until| until > moment.clocks[last.node.index()]);
        last.until = last.until.filter(|_| !runs).map(|until| until.min(moment.now));
    }
}

/// The times of a leadership in which the leader may answer reads from memory.
fn held(moment: &Moment<'_>, leadership: &Bar, length: Span) -> Vec<Bar> {
    let (config, leader) = (moment.config, leadership.node);
    let cell = Cell::new(Phrase::new("has-lease"), Tint::node(leader), true);
    // The leader grants itself a lease with every heartbeat.
    let others = config.phase2_quorum.enough as usize - 1;
    if others == 0 {
        let mut bar = leadership.clone();
        bar.cell = cell;
        return [bar].into();
    }
    let (mut bars, mut renewed) = (Vec::new(), alloc::vec![None; moment.members.len()]);
    let end = leadership.until.unwrap_or(Time(u64::MAX));
    for (time, from, sent) in arrivals(moment, leader, &["granted"]) {
        renewed[from.index()] = renewed[from.index()].max(sent);
        let is_renewed =
            |at: &Time| renewed.iter().filter(|it| **it >= Some(*at)).count() >= others;
        let renewal = renewed.iter().flatten().copied().filter(is_renewed).max();
        let until = renewal.filter(|it| *it >= leadership.from);
        let until = until.map(|it| end.min(it + Span(length.0 / config.clock_ratio)));
        if let Some(until) = until.filter(|until| *until > time) {
            extend(&mut bars, Bar::new(leader, time, cell.clone()), until);
        }
    }
    let node = moment.storages[leader.index()].node.as_ref().filter(|_| leadership.until.is_none());
    settle(moment, &mut bars, node.and_then(|node| lease::valid_until(node, config)));
    bars
}

/// The times in which a server is bound by the heartbeats of another.
fn granted(moment: &Moment<'_>, node: NodeId, length: Span) -> Vec<Bar> {
    const KINDS: &[u8] =
        &[note::REFUSES, note::PREPARES, note::PROMISES, note::PROMISES_AND_REPORTS, note::LEADS];
    let mut own = notes(moment, KINDS);
    own.retain(|it| it.1 == node);
    let mut bars = Vec::new();
    for (time, leader, _) in latest(arrivals(moment, node, &["heartbeat"])) {
        if own.iter().any(|it| it.0 == time && it.2.kind == note::REFUSES) {
            continue;
        }
        let end = own.iter().filter(|it| it.0 > time).find(|it| match it.2.kind {
            note::LEADS => true,
            note::REFUSES => false,
            _ => !moment.config.sabotage.break_lease && it.2.args[0] != Value::Node(leader),
        });
        let until = end.map_or(time + length, |end| end.0.min(time + length));
        let cell =
            Cell::new(Phrase::new("is-bound").with("leader", leader), Tint::node(leader), false);
        extend(&mut bars, Bar::new(node, time, cell), until);
    }
    let lease = moment.storages[node.index()].node.as_ref().and_then(|it| it.granted_lease);
    let lease = lease.filter(|it| it.leader.is_some_and(|leader| leader != node));
    settle(moment, &mut bars, lease.map(|it| it.until));
    bars
}

/// Reads and writes, and what leases prevent. Of repeated ballots only the latest is marked, and of
/// repeated obstacles only the latest has words.
fn events(moment: &Moment<'_>) -> Vec<LaneEvent> {
    const KINDS: &[u8] = &[
        note::READS_BY_LEASE,
        note::READS_WITHOUT_LEASE,
        note::IS_CHOSEN,
        note::PROPOSES,
        note::WAITS_FOR_LEASE,
        note::KEEPS_LEASE,
        note::BREAKS_LEASE,
        note::LOSES_LEASE,
        note::PREPARES,
    ];
    let mut events: Vec<LaneEvent> = Vec::new();
    for (time, node, told) in notes(moment, KINDS) {
        let [first, second, third, _] = told.args;
        let warning = |id| (Phrase::new(id), Tint::Warning);
        let is_read = matches!(first, Value::Label(it) if it.as_str().contains("read "));
        let (words, tint) = match told.kind {
            note::IS_CHOSEN => (Phrase::new("has-chosen").with("command", third), tint_of(third)),
            note::PROPOSES if is_read => warning("cannot-read"),
            note::PROPOSES => continue,
            note::PREPARES if first == Value::Number(1) => continue,
            note::PREPARES => (Phrase::new("starts"), Tint::Plain),
            // Among many servers, the bars say it.
            note::WAITS_FOR_LEASE if moment.config.servers > ARROWS_SERVERS_MAX => continue,
            note::WAITS_FOR_LEASE => warning("must-wait"),
            note::KEEPS_LEASE => warning("no-reply"),
            note::BREAKS_LEASE => warning("breaks"),
            note::LOSES_LEASE => warning("steps-down"),
            _ => (Phrase::new("answers").with("value", second), Tint::Good),
        };
        let is_repeat = |it: &LaneEvent| it.node == node && it.words.as_ref() == Some(&words);
        match events.iter().rposition(is_repeat) {
            Some(earlier) if tint == Tint::Plain => drop(events.remove(earlier)),
            Some(earlier) if tint == Tint::Warning => events[earlier].words = None,
            Some(_) | None => {}
        }
        events.push(LaneEvent::new(node, time, Some(words), tint));
    }
    events
}
