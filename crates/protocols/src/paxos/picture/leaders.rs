//! Who takes itself for the leader along the time, and what the first acceptor says to the values
//! of the leaders on either side of it.

use super::super::Message;
use super::super::protocol_info::INFO;
use super::Moment;
use super::cards::{self, Rows};
use super::timeline::score;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::stages;
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Figure, FigurePlace, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase,
    Sign, Tint,
};
use faultline_kernel::{NodeId, Time};

/// While no more ballots have begun, phase 1 is drawn too.
const DETAILED_MAX: usize = 3;
/// Of how many of the latest deeds the messages are drawn.
const DEEDS_MAX: usize = 200;
const LEADER: NodeId = NodeId(0);

pub(super) fn show(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice], to: &mut Illustration) {
    to.cards = cards::all(moment, Rows::None);
    for card in &mut to.cards {
        card.is_filled = card.sign == Some(Sign::CROWN);
        card.rows.clear();
    }
    let mut lanes = lanes(moment, deeds, choices.first().map(|choice| choice.time));
    lanes.title = Some(score(deeds, choices));
    add_messages(moment, deeds, &mut lanes);
    to.stage_needed = (lanes.nodes.len() <= 3).then_some([820, 400]);
    (to.figure, to.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
}

/// The values on their way to the first acceptor. Heartbeats are drawn until a ballot begins, and
/// then only the one that ends a silence.
fn add_messages(moment: &Moment<'_>, deeds: &Deeds, lanes: &mut Lanes) {
    let roles = moment.config.roles;
    let acceptor = NodeId(roles.acceptors().start);
    let ballots = deeds.0.iter().filter(|it| it.act == Act::Starts).count();
    lanes.messages =
        if ballots == 0 { LaneMessages::Only(&["alive"]) } else { LaneMessages::Described };
    let has_votes = deeds.0.iter().any(|it| matches!(it.act, Act::Accepts(_)));
    let (is_detailed, mut deferred) = (ballots <= DETAILED_MAX, Vec::new());
    for deed in &deeds.0[deeds.0.len().saturating_sub(DEEDS_MAX)..] {
        let words = |id| Phrase::new(id).with("ballot", deed.ballot);
        let sent = |words, tint| LaneArrow::sent(deed.node, deed.time, words, tint);
        if let Act::Proposes(value) = deed.act {
            let words = is_detailed.then(|| words("proposed").with("value", value));
            lanes.arrows.push(sent(words, Tint::Of(value)).with_peer(acceptor));
        } else if deed.act == Act::Starts && is_detailed {
            lanes.arrows.push(sent(Some(words("prepare")), Tint::Plain).with_peer(acceptor));
        } else if matches!(deed.act, Act::Promises(_)) && is_detailed && deed.node == acceptor {
            let words = Some(words("has-promised"));
            lanes.events.push(LaneEvent::new(acceptor, deed.time, words, Tint::Plain));
        } else if deed.act == Act::Defers && !deferred.contains(&deed.node) {
            deferred.push(deed.node);
            let words = (!has_votes).then(|| Phrase::new("hands-over"));
            lanes.arrows.push(sent(words, Tint::Plain).with_peer(LEADER));
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    let words = || Some(Phrase::new("heartbeat"));
    for node in nodes(1..roles.proposers).filter(|_| ballots > 0) {
        let mut on_way = moment.in_flight.iter().filter(|it| (it.0, it.1) == (LEADER, node));
        match arrived(moment.past, &INFO, node, "alive").first() {
            Some(it) => lanes.arrows.push(LaneArrow::received(node, it.time, words(), Tint::Good)),
            None if !is_detailed && on_way.all(|it| *it.2 == Message::Heartbeat) => {
                lanes.arrows.push(LaneArrow::in_flight(LEADER, node, words(), Tint::Good));
            }
            None => {}
        }
    }
}

/// A lane for each proposer, and one for what the first acceptor says to their values.
fn lanes(moment: &Moment<'_>, deeds: &Deeds, chosen: Option<Time>) -> Lanes {
    let roles = moment.config.roles;
    let acceptor = NodeId(roles.acceptors().start);
    let proposers =
        moment.members.iter().map(|it| it.id).filter(|it| roles.proposes(*it) && *it != acceptor);
    let mut lanes = Lanes::new(proposers.collect());
    lanes.nodes.insert(lanes.nodes.len().min(1), acceptor);
    lanes.sets_others_aside = true;
    let has_leader = moment.config.leader_timeout.is_some() && !roles.shared;
    let cell = |id, tint, is_filled| Some(Cell::new(Phrase::new(id), tint, is_filled));
    let requests = latest(moment.past.requests());
    let tint = |node| requests.iter().rfind(|it| it.node == node).map(|it| Tint::Of(it.args[0]));
    for node in nodes(0..roles.proposers).filter(|_| has_leader) {
        let is_heard =
            moment.past.arrivals(node).iter().find(|it| it.from == LEADER).is_some_and(|heard| {
                deeds.0.iter().find(|it| it.node == node).is_none_or(|it| heard.time <= it.time)
            });
        let first = match node {
            LEADER => cell("leads", tint(node).unwrap_or_default(), true),
            _ => cell("silence", Tint::Quiet, false).filter(|_| !is_heard),
        };
        switch(&mut lanes.bars, node, Time::ZERO, first);
    }
    let (mut beginnings, mut rivals) = (Vec::new(), Vec::new());
    for &Deed { time, node, act, .. } in &deeds.0 {
        if node == acceptor {
            add_answer(&mut lanes, node, time, act);
        } else if !has_leader || node == LEADER {
        } else if act == Act::Starts && !rivals.contains(&node) {
            let leads = cell("leads-too", tint(node).unwrap_or_default(), true);
            switch(&mut lanes.bars, node, time, leads);
            beginnings.extend(rivals.is_empty().then_some((
                time,
                "hears-no-leader",
                Tint::Warning,
            )));
            rivals.push(node);
        } else if act == Act::Defers && rivals.contains(&node) {
            switch(&mut lanes.bars, node, time, cell("gives-way", Tint::Quiet, false));
            rivals.retain(|it| *it != node);
            beginnings.extend(rivals.is_empty().then_some((time, "hears-leader", Tint::Good)));
        }
    }
    let is_in_time = |it: &(Time, _, _)| chosen.is_none_or(|chosen| it.0 < chosen);
    let named = beginnings.into_iter().filter(is_in_time).map(|it| (it.0, Phrase::new(it.1), it.2));
    lanes.bands = stages(named.collect(), None);
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes
}

/// A cross for a refusal and a dot for a vote. Only the first refusal has words.
fn add_answer(lanes: &mut Lanes, node: NodeId, time: Time, act: Act) {
    if let Act::Refuses(value) = act {
        let words = lanes.events.is_empty().then(|| Phrase::new("refuses").with("value", value));
        lanes.events.push(LaneEvent::new(node, time, words, Tint::Of(value)).refusal());
    } else if let Act::Accepts(value) = act {
        let words = Phrase::new("has-voted").with("value", value);
        lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Of(value)));
    }
}
