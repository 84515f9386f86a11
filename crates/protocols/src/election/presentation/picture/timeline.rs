//! Lanes that show who leads when, with the highest server at the top.

use super::{Moment, tint};
use crate::election::Message;
use crate::election::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::{latest, latest_states, overlaps};
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::service_lanes::bar;
use crate::shared::presentation::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the highest servers, which are the likeliest leaders, have a lane.
const CANDIDATES: usize = 2;
/// How many checks at each server are drawn: the latest.
const CHECKS_MAX: usize = 8;
/// The time of how many checks the axis has at most.
const WINDOW_CHECKS: u64 = 6;

/// The highest servers, those that the reader cares about, and one whose checks stand for all.
pub(super) fn leaders(moment: &Moment<'_>) -> Lanes {
    let mut servers = by_rank(moment);
    let (highest, others) = servers.split_at(CANDIDATES.min(servers.len() - 1));
    let can_watch = |server: &NodeId| others.contains(server) && moment.memory(*server).is_some();
    let required = moment.subject.required.iter().copied().find(can_watch);
    let lowest = servers[servers.len() - 1];
    let witness = required.unwrap_or(lowest);
    let shown = [highest, &moment.subject.required, &[lowest]].concat();
    servers.retain(|server| shown.contains(server));
    let mut lanes = with_terms(moment, servers);
    lanes.sets_others_aside = true;
    lanes.messages = LaneMessages::Described;
    let mut misses = latest(moment.notes(&[note::MISSES_LEADER]));
    misses.retain(|miss| miss.node == witness);
    lanes.events.extend(misses.iter().map(warning));
    add_announcements(&mut lanes, moment, witness);
    add_timeout(&mut lanes, moment, misses.last());
    let missed = misses.last().and_then(|miss| miss.node_id("leader"));
    // Once one of two leaders has given way, only what has led to that matters.
    match lanes.bands.last().filter(|band| band.until.is_some()).map(|band| band.from) {
        Some(since) => keep_outcome(&mut lanes, moment, missed, since),
        None => add_checks(&mut lanes, moment, witness, missed),
    }
    lanes
}

fn by_rank(moment: &Moment<'_>) -> Vec<NodeId> {
    let mut servers = moment.node_ids();
    servers.sort_by_key(|server| moment.config.servers - moment.config.number(*server));
    servers
}

fn warning(noted: &Noted) -> LaneEvent {
    LaneEvent::new(noted.node, noted.time, Some(Phrase::new("no-answer")), Tint::Warning)
}

/// A server leads until it follows another, becomes a candidate or crashes.
fn with_terms(moment: &Moment<'_>, servers: Vec<NodeId>) -> Lanes {
    let notes = latest_states(moment.notes(&[note::LEADS, note::FOLLOWS, note::STARTS]));
    let changes = notes.iter().map(|noted| {
        let cell = Cell::new(Phrase::new("leads"), tint(moment.config, noted.node), true);
        (noted.time, noted.node, (noted.kind == note::LEADS).then_some(cell))
    });
    let mut lanes = Lanes::new(servers);
    for term in state_bars(changes, moment.past) {
        // A leader that only says again that it leads has one bar.
        match lanes.bars.iter_mut().rfind(|it| it.node == term.node && it.until == Some(term.from))
        {
            Some(before) => before.until = term.until,
            None => lanes.bars.push(term),
        }
    }
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
    lanes.bars.retain(|bar| lanes.nodes.contains(&bar.node));
    lanes
}

/// The messages that have made the witness or a former leader follow another server.
fn add_announcements(lanes: &mut Lanes, moment: &Moment<'_>, witness: NodeId) {
    let mut leaders = alloc::vec![None; moment.members.len()];
    for noted in latest(moment.notes(&[note::LEADS, note::FOLLOWS])) {
        let Noted { time, node, .. } = noted;
        let leader = noted.node_id("leader").unwrap_or(node);
        let is_news = leaders[node.index()].replace(leader) != Some(leader) && leader != node;
        let has_led = lanes.bars.iter().any(|bar| bar.node == node && bar.from < time);
        if is_news && (node == witness || has_led) {
            let (words, tint) = (Some(Phrase::new("sent-leader")), tint(moment.config, leader));
            lanes.arrows.push(LaneArrow::received(node, time, words, tint).with_peer(leader));
        }
    }
}

/// The last time that the witness waited in vain, and its call to those that have led. The axis is
/// even, and begins with this wait.
fn add_timeout(lanes: &mut Lanes, moment: &Moment<'_>, miss: Option<&Noted>) {
    let watch = moment.config.watch;
    let since = miss.map_or(0, |miss| moment.now.since(miss.time).0);
    lanes.window = Some(Span((since + watch.0 + watch.0 / 10).min(WINDOW_CHECKS * watch.0)));
    let Some(&Noted { time, node, .. }) = miss else { return };
    let call = LaneArrow::sent(node, time, Some(Phrase::new("sent-election")), Tint::Warning);
    lanes.arrows.extend(lanes.bars.iter().map(|term| call.clone().with_peer(term.node)));
    let Some(waited) = moment.past.waited(node, &["watch"], time) else { return };
    let cell = Cell::new(Phrase::new("waits").with("span", waited), Tint::Warning, false);
    lanes.bars.push(bar(node, time - waited, Some(time), cell));
}

/// Keeps the call to the leader that was missed, and its first announcement to each since a time.
fn keep_outcome(lanes: &mut Lanes, moment: &Moment<'_>, missed: Option<NodeId>, since: Time) {
    lanes.arrows.retain(|arrow| arrow.peer == missed && (arrow.is_sent || arrow.time > since));
    lanes.arrows.iter_mut().for_each(|arrow| arrow.is_stressed = arrow.is_sent);
    // An answer arrives together with an announcement, so only its kind tells them apart.
    lanes.messages = LaneMessages::Only(&["leader"]);
    for &server in &lanes.nodes {
        for arrival in latest(arrived(moment.past, &INFO, server, "leader")) {
            if !lanes.arrows.iter().any(|kept| kept.node == server && kept.time == arrival.time) {
                let repeat = LaneArrow::received(server, arrival.time, None, Tint::Quiet);
                lanes.arrows.insert(0, repeat.hidden());
            }
        }
    }
}

/// The checks of the witness that have arrived or are on their way, and their answers. Once it has
/// missed a leader, only those to that one.
fn add_checks(lanes: &mut Lanes, moment: &Moment<'_>, witness: NodeId, missed: Option<NodeId>) {
    let [check, alive] = ["sent-check", "sent-alive"].map(|id| Some(Phrase::new(id)));
    for &server in lanes.nodes.iter().filter(|server| missed.is_none_or(|it| it == **server)) {
        let arrivals = arrived(moment.past, &INFO, server, "check");
        for arrival in arrivals.iter().rev().filter(|it| it.from == witness).take(CHECKS_MAX) {
            let asked = LaneArrow::received(server, arrival.time, check.clone(), Tint::Plain);
            let answer = LaneArrow::sent(server, arrival.time, alive.clone(), Tint::Plain);
            lanes.arrows.extend([asked, answer].map(|arrow| arrow.with_peer(witness)));
        }
        let mut on_way =
            moment.in_flight.iter().filter(|(from, to, _)| [*from, *to] == [witness, server]);
        if on_way.all(|(.., message)| **message == Message::AreYouThere) {
            lanes.arrows.push(LaneArrow::in_flight(witness, server, check.clone(), Tint::Plain));
        }
    }
}
