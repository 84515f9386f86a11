//! Leases along the time, each in the colour of its leader. It is safe while the bar of a leader
//! lies within the bars of those who granted it.
//!
//! No note says when a lease ended. It is taken to have lasted its time by a true clock, unless its
//! server has acted earlier or is still bound.

use super::super::lease;
use super::super::protocol_info::note;
use super::{Moment, arrivals, clients, lease_events, notes, servers};
use crate::shared::declare::clock_picture::window_for_ends;
use crate::shared::declare::lane_bars::{end_at, latest, overlaps};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The most time that is shown, in leases.
const LEASES_SHOWN: u64 = 4;
/// How many of the latest leaderships have their leases drawn.
const LEADERSHIPS_MAX: usize = 8;
/// Among more servers, equal times need not have equal widths.
const TO_SCALE_SERVERS_MAX: u32 = 3;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(servers(moment));
    let length = moment.config.lease.unwrap_or(moment.config.election_timeout.max);
    let leaderships = clients::leaderships(moment, false);
    let leaderships = &leaderships[leaderships.len().saturating_sub(LEADERSHIPS_MAX)..];
    let oldest = Time(moment.now.0.saturating_sub(length.0.saturating_mul(LEASES_SHOWN)));
    let since = origin(moment, leaderships).max(oldest);
    (lanes.since, lanes.messages) = (Some(since), LaneMessages::Described);
    lanes.is_to_scale = moment.config.servers <= TO_SCALE_SERVERS_MAX;
    lease_events::add(moment, &mut lanes, leaderships, since);
    let Some(length) = moment.config.lease else {
        lanes.bars = leaderships.to_vec();
        return lanes;
    };
    let mut bars = Vec::new();
    for leadership in leaderships {
        let held = held(moment, leadership, length);
        // What is left of the leadership, if that is more than the time between two renewals.
        let mut rest = leadership.clone();
        rest.from = held.last().map_or(Some(rest.from), |it| it.until).unwrap_or(moment.now);
        rest.cell.text = Phrase::new("has-no-lease");
        let is_long =
            rest.until.unwrap_or(moment.now).since(rest.from).0 > moment.config.heartbeat.0 / 3;
        bars.extend(held.into_iter().chain(is_long.then_some(rest)));
    }
    bars.sort_by_key(|bar| bar.from);
    lanes.bands = overlaps(&bars, "two-leases");
    lanes.bands.extend(vacancies(moment, &bars));
    // What only reaches into the picture is left out, unless a lease in sight rests on it.
    let least = since + Span(moment.config.heartbeat.0 / 3);
    let is_stub = |bar: &Bar| bar.from < since && bar.until.is_some_and(|it| it <= least);
    bars.retain(|bar| !is_stub(bar));
    let is_held = bars.iter().any(|it| it.cell.filled && it.from < since);
    let grants = |node| granted(moment, node, length, (!is_held).then_some(since));
    bars.extend(servers(moment).into_iter().flat_map(grants));
    end_at(&mut bars, &latest(moment.past.crashes()));
    bars.retain(|bar| is_held || !is_stub(bar));
    bars.iter_mut().filter(|it| is_stub(it)).for_each(|it| it.cell.text = Phrase::default());
    // Once another server leads, the past matters more than how long the leases will run.
    let looks_ahead = leaderships.len() < 2;
    if moment.config.sabotage.break_lease {
        add_breaches(moment, &mut lanes, &mut bars, length, looks_ahead);
    }
    if looks_ahead {
        add_planned_ends(moment, &mut bars);
        lanes.window = window_for_ends(&bars, since, moment.now);
    }
    bars.sort_by_key(|bar| bar.from);
    lanes.bars = bars;
    lanes
}

/// A cross where a server breaks its grant, and a bar for the rest of that until it has another.
fn add_breaches(
    moment: &Moment<'_>,
    lanes: &mut Lanes,
    bars: &mut Vec<Bar>,
    length: Span,
    looks_ahead: bool,
) {
    let kinds = [note::PREPARES, note::PROMISES, note::PROMISES_AND_REPORTS];
    for (time, node, _) in notes(moment, &kinds) {
        let is_ended = |it: &Bar| it.node == node && it.until == Some(time) && !it.cell.filled;
        let heartbeats = arrivals(moment, node, &["heartbeat"]);
        let due = heartbeats.iter().rfind(|it| it.0 < time).map(|it| it.0 + length);
        let Some(due) = due.filter(|it| *it > time && bars.iter().any(is_ended)) else { continue };
        let early = Span::millis(due.since(time).0 / 1_000);
        let words = Phrase::new("was-broken").with("early", early);
        lanes.events.retain(|it| (it.node, it.time) != (node, time));
        lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Warning).refusal());
        let next = bars.iter().filter(|it| it.node == node && it.from >= time).map(|it| it.from);
        let mut rest = Bar::new(node, time, Cell::new(Phrase::new("broken"), Tint::Warning, false));
        rest.until = Some(next.fold(due, Time::min)).filter(|it| looks_ahead || *it <= moment.now);
        bars.push(rest);
    }
    lanes.events.sort_by_key(|it| it.time);
}

/// A lease that runs is drawn to its end, if the clock of its server is true.
fn add_planned_ends(moment: &Moment<'_>, bars: &mut [Bar]) {
    for bar in bars.iter_mut().filter(|it| it.until.is_none()) {
        let place = bar.node.index();
        let node = moment.storages[place].node.as_ref();
        let node = node.filter(|_| moment.clocks[place] == moment.now);
        bar.until = match bar.cell.text.id {
            Some("has-lease") => node.and_then(|it| lease::valid_until(it, moment.config)),
            Some("is-bound") => node.and_then(|it| Some(it.granted_lease?.until)),
            _ => None,
        };
        bar.until.take_if(|it| *it <= moment.now);
    }
}

/// The first heartbeat after the first write: what comes before only sets the scene.
fn origin(moment: &Moment<'_>, leaderships: &[Bar]) -> Time {
    let (Some(first), Some(write)) =
        (leaderships.first(), moment.past.notes(&[note::IS_CHOSEN]).first().copied())
    else {
        return Time::ZERO;
    };
    let period = moment.config.heartbeat.0.max(1);
    let heartbeat = first.from + Span(write.0.since(first.from).0.next_multiple_of(period));
    if heartbeat < moment.now { Time(heartbeat.0.saturating_sub(period / 100)) } else { Time::ZERO }
}

/// A band for each time of more than a heartbeat in which no server has a lease any more.
fn vacancies(moment: &Moment<'_>, bars: &[Bar]) -> Vec<Band> {
    let (mut bands, mut end) = (Vec::new(), None::<Time>);
    let leases = bars.iter().filter(|bar| bar.cell.filled).map(|it| (Some(it.from), it.until));
    for (from, until) in leases.chain([(None, None)]) {
        if let Some(end) =
            end.filter(|it| from.unwrap_or(moment.now).since(*it) > moment.config.heartbeat)
        {
            let mut band = Band::new(end, Phrase::new("no-leases"), Tint::Quiet);
            band.until = from;
            bands.push(band);
        }
        end = end.max(Some(until.unwrap_or(moment.now)));
    }
    bands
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

/// The times in which a server is bound by the heartbeats of another. A heartbeat soon after
/// `since` stands for the earlier ones.
fn granted(moment: &Moment<'_>, node: NodeId, length: Span, since: Option<Time>) -> Vec<Bar> {
    const KINDS: &[u8] =
        &[note::REFUSES, note::PREPARES, note::PROMISES, note::PROMISES_AND_REPORTS, note::LEADS];
    let mut own = notes(moment, KINDS);
    own.retain(|it| it.1 == node);
    let (mut bars, mut last_renewal) = (Vec::new(), Vec::new());
    let mut heartbeats = latest(arrivals(moment, node, &["heartbeat"]));
    let may_break = moment.config.sabotage.break_lease;
    if let Some(since) = since.filter(|_| !may_break)
        && heartbeats
            .iter()
            .any(|it| it.0 > since && it.0.since(since).0 < moment.config.heartbeat.0 / 3)
    {
        heartbeats.retain(|it| it.0 > since);
    }
    for (time, leader, _) in heartbeats {
        if own.iter().any(|it| it.0 == time && it.2.kind == note::REFUSES) {
            continue;
        }
        let end = own.iter().filter(|it| it.0 > time).find(|it| match it.2.kind {
            note::LEADS => true,
            note::REFUSES => false,
            _ => it.2.args[0] != Value::Node(leader),
        });
        let until = end.map_or(time + length, |end| end.0.min(time + length));
        let cell =
            Cell::new(Phrase::new("is-bound").with("leader", leader), Tint::node(leader), false);
        extend(&mut bars, Bar::new(node, time, cell), until);
        last_renewal.truncate(bars.len() - 1);
        last_renewal.push(time);
    }
    let lease = moment.storages[node.index()].node.as_ref().and_then(|it| it.granted_lease);
    let lease = lease.filter(|it| it.leader.is_some_and(|leader| leader != node));
    let has_broken = may_break && bars.last().is_some_and(|it| it.until <= Some(moment.now));
    settle(moment, &mut bars, lease.filter(|_| !has_broken).map(|it| it.until));
    let crashes = moment.past.crashes();
    let has_crashed = crashes.iter().any(|it| it.1 == node);
    let parts = |(bar, renewed)| with_end(moment, bar, renewed, length).into_iter().flatten();
    if has_crashed { bars } else { bars.into_iter().zip(last_renewal).flat_map(parts).collect() }
}

/// A grant that has ended says how long it lasted after its last renewal.
fn with_end(moment: &Moment<'_>, mut bar: Bar, renewed: Time, length: Span) -> [Option<Bar>; 2] {
    let lasted = bar.until.map(|until| until.since(renewed));
    let Some(lasted) = lasted.filter(|_| !moment.config.sabotage.break_lease) else {
        return [Some(bar), None];
    };
    let id = if lasted < length { "was-short" } else { "was-bound" };
    let mut last = bar.clone();
    last.from = renewed;
    last.cell.text.id = Some(id);
    if lasted < length {
        last.cell.tint = Tint::Warning;
    }
    last.cell.text = last
        .cell
        .text
        .with("length", length)
        .with("lasted", Span::millis((lasted.0 + 500) / 1_000));
    bar.until = Some(renewed);
    [Some(bar), Some(last)]
}
