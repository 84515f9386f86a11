//! The times in which the heartbeats of a leader bind a server, and how each of them ended.

use super::{Moment, arrivals, notes};
use crate::multipaxos::protocol_info::note;
use crate::shared::presentation::periods::rounded;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Bar, Cell, LaneEvent, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// A lease that a server has granted and then renewed without a break.
struct Grant {
    leader: NodeId,
    from: Time,
    renewed: Time,
    until: Time,
}

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, server: NodeId, length: Span) {
    let may_break = moment.config.sabotage.break_lease;
    let lease = moment.memory(server).and_then(|node| node.granted_lease);
    let running = lease.filter(|lease| lease.until > moment.clocks[server.index()]);
    let crashes = moment.past.crashes();
    let grants = grants(moment, server, length);
    for (place, &Grant { leader, from, renewed, until }) in grants.iter().enumerate() {
        let bound = Phrase::new("is-bound").with("leader", leader);
        let mut bar = Bar::new(server, from, Cell::new(bound, Tint::node(leader), false));
        let is_broken = may_break && until <= moment.now && until < renewed + length;
        let is_last = place + 1 == grants.len();
        let lasts = is_last && !is_broken && running.is_some_and(|it| it.leader == Some(leader));
        let end = until.min(moment.now);
        let crash =
            crashes.iter().find(|(time, node)| *node == server && (renewed..=end).contains(time));
        if let Some((time, _)) = crash {
            bar.until = Some(*time);
        } else if is_broken {
            bar.until = Some(end);
            let early = Span::millis((renewed + length).since(end).0 / 1_000);
            let words = Some(Phrase::new("was-broken").with("early", early));
            lanes.events.push(LaneEvent::new(server, end, words, Tint::Warning).refusal());
        } else if !lasts {
            bar.until = Some(renewed);
            let mut rest = Bar::new(server, renewed, ended(leader, end.since(renewed), length));
            rest.until = Some(end);
            lanes.bars.push(rest);
        }
        if bar.until != Some(from) {
            lanes.bars.push(bar);
        }
    }
}

/// A grant that has ended says how long it lasted after its last renewal.
fn ended(leader: NodeId, lasted: Span, length: Span) -> Cell {
    let (id, tint) = if lasted < length {
        ("was-short", Tint::Warning)
    } else {
        ("was-bound", Tint::node(leader))
    };
    Cell::new(Phrase::new(id).with("length", length).with("lasted", rounded(lasted)), tint, false)
}

/// A grant ends after its length, or when its server takes part in the ballot of another.
fn grants(moment: &Moment<'_>, server: NodeId, length: Span) -> Vec<Grant> {
    let mut own = notes(moment, &[note::PREPARES, note::PROMISES, note::PROMISES_AND_REPORTS]);
    own.retain(|noted| noted.node == server);
    let refusals = notes(moment, &[note::REFUSES]);
    let mut grants: Vec<Grant> = Vec::new();
    for Arrival { time, from: leader, .. } in arrivals(moment, server, "heartbeat") {
        if refusals.iter().any(|refusal| refusal.node == server && refusal.time == time) {
            continue;
        }
        let end = own.iter().find(|it| it.time > time && it.node_id("candidate") != Some(leader));
        let until = end.map_or(time + length, |end| end.time.min(time + length));
        let renews = |last: &mut Grant| last.leader == leader && last.until >= time;
        let from = grants.pop_if(renews).map_or(time, |last| last.from);
        if let Some(last) = grants.last_mut() {
            last.until = last.until.min(from);
        }
        grants.push(Grant { leader, from, renewed: time, until });
    }
    grants
}
