//! A duel among proposers that elect a leader: who takes itself for the leader, and why.

use super::Moment;
use crate::paxos::Message;
use crate::paxos::protocol_info::INFO;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, Deed};
use crate::shared::consensus::ballot_lanes::{begin_band, wish_of};
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::lane_bars::{end_at, latest, switch};
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Cell, LaneArrow, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// Gives the proposers bars that say who leads, in place of those of their ballots.
pub(super) fn replace_ballots(lanes: &mut Lanes, moment: &Moment<'_>, ballots: &Ballots) {
    // The proposer with the lowest number leads as long as the others hear it.
    let mut proposers = nodes(moment.config.roles.proposers());
    let Some(leader) = proposers.next() else { return };
    let requests = latest(moment.past.requests());
    let leads = |id, node| Cell::new(Phrase::new(id), wish_of(&requests, node, moment.now), true);
    let quiet = |id| Cell::new(Phrase::new(id), Tint::Quiet, false);
    let mut bars = Vec::new();
    switch(&mut bars, leader, Time::ZERO, Some(leads("leads", leader)));
    for proposer in proposers {
        let first_deed = ballots.of_node(proposer).next().map_or(moment.now, |deed| deed.time);
        let heartbeats = arrived(moment.past, &INFO, proposer, "alive");
        if heartbeats.first().is_none_or(|heartbeat| heartbeat.time > first_deed) {
            switch(&mut bars, proposer, Time::ZERO, Some(quiet("hears-no-heartbeat")));
        }
    }
    lanes.bands.clear();
    let mut rivals: Vec<NodeId> = Vec::new();
    for deed in ballots.deeds.iter().filter(|deed| deed.node != leader) {
        let band = |id, tint| Band::new(deed.time, Phrase::new(id), tint);
        if deed.act == Act::Starts && !rivals.contains(&deed.node) {
            switch(&mut bars, deed.node, deed.time, Some(leads("leads-too", deed.node)));
            if rivals.is_empty() && is_up_since_start(moment, leader, deed.time) {
                begin_band(&mut lanes.bands, band("two-leaders", Tint::Warning));
            }
            rivals.push(deed.node);
        } else if deed.act == Act::Defers && rivals.contains(&deed.node) {
            switch(&mut bars, deed.node, deed.time, Some(quiet("gives-way")));
            lanes.arrows.extend(giving_way(moment, deed));
            rivals.retain(|rival| *rival != deed.node);
            if rivals.is_empty() {
                begin_band(&mut lanes.bands, band("one-leader", Tint::Good));
            }
        }
    }
    for rival in rivals {
        let mut on_way =
            moment.in_flight.iter().filter(|(from, to, _)| [*from, *to] == [leader, rival]);
        if on_way.all(|(.., message)| **message == Message::Heartbeat) {
            let words = Some(Phrase::new("heartbeat"));
            lanes.arrows.push(LaneArrow::in_flight(leader, rival, words, Tint::Good));
        }
    }
    if ballots.starts().next().is_none() {
        lanes.messages = LaneMessages::Only(&["alive"]);
    }
    end_at(&mut bars, &latest(moment.past.crashes()));
    lanes.bars.retain(|bar| ballots.acceptors.contains(&bar.node));
    lanes.bars.extend(bars);
}

fn is_up_since_start(moment: &Moment<'_>, node: NodeId, until: Time) -> bool {
    !moment.past.crashes().iter().any(|(time, crashed)| *crashed == node && *time <= until)
}

/// The heartbeat that has made a rival give way, and the value that it hands to the leader.
fn giving_way(moment: &Moment<'_>, deed: &Deed) -> Vec<LaneArrow> {
    let Some(leader) = deed.peer else { return Vec::new() };
    let words = |id| Some(Phrase::new(id));
    let forward = LaneArrow::sent(deed.node, deed.time, words("hands-over"), Tint::Plain);
    let heartbeats = arrived(moment.past, &INFO, deed.node, "alive");
    let heartbeat = heartbeats.iter().rfind(|heartbeat| heartbeat.time <= deed.time);
    let heartbeat =
        heartbeat.map(|it| LaneArrow::received(deed.node, it.time, words("heartbeat"), Tint::Good));
    heartbeat.into_iter().chain([forward]).map(|arrow| arrow.with_peer(leader)).collect()
}
