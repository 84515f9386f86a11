//! Leases along the time, each in the colour of its leader. It is safe while the bar of a leader
//! lies within the bars of those who granted it.
//!
//! No note says when a lease ended. It is taken to have lasted its time by a true clock, unless its
//! server has acted earlier or is still bound.

use super::super::lease;
use super::super::protocol_info::note;
use super::{Moment, arrivals, cards, grants, leaderships, lease_events, of_lanes};
use crate::shared::collections::order::OrderBy;
use crate::shared::consensus::ballot_deeds::last_of;
use crate::shared::consensus::ballot_lanes::just_before;
use crate::shared::declare::clock_picture::{clock_row, window_for_ends};
use crate::shared::declare::lane_bars::overlaps;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Bar, Cell, Illustration, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// The most time that is shown, in leases.
const LEASES_SHOWN: u64 = 4;
/// How many of the latest leaderships have their leases drawn.
const LEADERSHIPS_MAX: usize = 8;

pub(super) fn picture(moment: &Moment<'_>, length: Span) -> Illustration {
    let leaderships = leaderships(moment, "has-no-lease", false);
    let leaderships = last_of(&leaderships, LEADERSHIPS_MAX);
    let oldest = Time(moment.now.0.saturating_sub(length.0.saturating_mul(LEASES_SHOWN)));
    let since = origin(moment, leaderships).unwrap_or(Time::ZERO).max(oldest);
    let since = moment.subject.event.map_or(since, |event| since.min(event.caused_since));
    // A shorter bar would be a sliver: the time between two renewals, or a stub at the left edge.
    let sliver = Span(moment.config.heartbeat.0 / 3);
    let mut lanes = Lanes::new(moment.node_ids());
    lanes.since = Some(since);
    lanes.is_to_scale = true;
    for leadership in leaderships {
        let held = held(moment, leadership, length);
        let mut rest = leadership.clone();
        rest.from = held.last().map_or(rest.from, |last| last.until.unwrap_or(moment.now));
        let is_long = rest.until.unwrap_or(moment.now).since(rest.from) > sliver;
        lanes.bars.extend(held.into_iter().chain(is_long.then_some(rest)));
    }
    lanes.bars.order_by(|bar| bar.from);
    lanes.bands = overlaps(&lanes.bars, "two-leases");
    lanes.bands.extend(vacancies(moment, &lanes.bars));
    lease_events::add(&mut lanes, moment, leaderships, since);
    for server in moment.node_ids() {
        grants::add(&mut lanes, moment, server, length);
    }
    lanes.bars.retain(|bar| bar.from >= since || bar.until.is_none_or(|end| end > since + sliver));
    // Once another server leads, the past matters more than how long the leases will run.
    if leaderships.len() < 2 {
        for bar in lanes.bars.iter_mut().filter(|bar| bar.until.is_none()) {
            bar.until = planned_end(moment, bar.node);
        }
        lanes.window = window_for_ends(&lanes.bars, since, moment.now);
    }
    let cards = cards::with_rows(moment, |server, node, _| {
        let clock = moment.clocks[server.index()];
        let is_true = clock == moment.now;
        let second = if is_true { cards::variables(node) } else { clock_row(clock, moment.now) };
        [cards::lease(moment, server), second].into()
    });
    lanes.has_wide_cards = true;
    of_lanes(moment, lanes, cards)
}

/// The first heartbeat after the first write, before which there is nothing to read.
fn origin(moment: &Moment<'_>, leaderships: &[Bar]) -> Option<Time> {
    let (elected, write) = (leaderships.first()?.from, *moment.notes(&[note::IS_CHOSEN]).first()?);
    let period = moment.config.heartbeat.0.max(1);
    let heartbeat = elected + Span(write.time.since(elected).0.next_multiple_of(period));
    (heartbeat < moment.now).then(|| just_before(heartbeat))
}

/// When the lease that a server holds or has granted will end, if its clock is true.
fn planned_end(moment: &Moment<'_>, server: NodeId) -> Option<Time> {
    let node = moment.memory(server).filter(|_| moment.clocks[server.index()] == moment.now)?;
    let end = match node.leading() {
        Some(_) => lease::valid_until(node, moment.config),
        None => node.granted_lease.map(|lease| lease.until),
    };
    end.filter(|end| *end > moment.now)
}

/// A band for each time of more than a heartbeat in which no server has a lease any more.
fn vacancies(moment: &Moment<'_>, bars: &[Bar]) -> Vec<Band> {
    let (mut bands, mut last_end) = (Vec::new(), None::<Time>);
    for next in bars.iter().filter(|bar| bar.cell.filled).map(Some).chain([None]) {
        let until = next.map(|lease| lease.from);
        let is_long =
            |end: &Time| until.unwrap_or(moment.now).since(*end) > moment.config.heartbeat;
        if let Some(end) = last_end.filter(is_long) {
            let mut band = Band::new(end, Phrase::new("no-leases"), Tint::Quiet);
            band.until = until;
            bands.push(band);
        }
        last_end = last_end.max(next.map(|lease| lease.until.unwrap_or(moment.now)));
    }
    bands
}

/// The times of a leadership in which the leader may answer reads from memory.
fn held(moment: &Moment<'_>, leadership: &Bar, length: Span) -> Vec<Bar> {
    let (config, leader) = (moment.config, leadership.node);
    let mut whole = leadership.clone();
    whole.cell = Cell::new(Phrase::new("has-lease"), Tint::node(leader), true);
    // The leader grants itself a lease with every heartbeat.
    let others = config.phase2_quorum.enough as usize - 1;
    if others == 0 {
        return [whole].into();
    }
    let mut bars: Vec<Bar> = Vec::new();
    let mut answered = alloc::vec![None; moment.members.len()];
    for grant in arrivals(moment, leader, "granted") {
        answered[grant.from.index()] = answered[grant.from.index()].max(grant.asked);
        let mut heartbeats = answered.clone();
        heartbeats.sort_unstable();
        let renewed = heartbeats[heartbeats.len() - others].filter(|it| *it >= leadership.from);
        let end = renewed.map(|renewed| renewed + Span(length.0 / config.clock_ratio));
        let until = end.map(|end| leadership.until.map_or(end, |until| until.min(end)));
        if until <= Some(grant.time) {
            continue;
        }
        if bars.last().is_none_or(|last| last.until < Some(grant.time)) {
            bars.push(Bar::new(leader, grant.time, whole.cell.clone()));
        }
        if let Some(last) = bars.last_mut() {
            last.until = until;
        }
    }
    let node = moment.memory(leader).filter(|_| leadership.until.is_none());
    let valid_until = node.and_then(|node| lease::valid_until(node, config));
    if let Some(last) = bars.last_mut() {
        let has_ended = valid_until <= Some(moment.clocks[leader.index()]);
        last.until = last.until.filter(|_| has_ended).map(|until| until.min(moment.now));
    }
    bars
}
