//! Who takes itself for the leader: the proposers above the acceptors, and below them a strip with
//! the times in which they led.

use super::cards::{self, Rows};
use super::timeline::score;
use super::{Moment, quorums};
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::stages;
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Figure, FigurePlace, Illustration, LaneEvent, LaneMessages, Lanes, Phrase, Sign, Tint,
};
use faultline_kernel::{NodeId, Time};

const LEADER: NodeId = NodeId(0);

pub(super) fn show(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice], to: &mut Illustration) {
    to.cards = cards::all(moment, Rows::None);
    for (card, member) in to.cards.iter_mut().zip(moment.members) {
        card.is_idle = member.class == "learner";
        card.is_filled |= card.sign == Some(Sign::CROWN);
    }
    to.regions = choices.iter().map(quorums::chose).collect();
    (to.traces, to.structure) = (Some(Vec::new()), quorums::structure(moment));
    let mut lanes = lanes(moment, deeds, choices.first().map(|choice| choice.time));
    lanes.title = Some(score(deeds, choices));
    (to.figure, to.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Below(40));
    to.stage_needed = Some([860, 510]);
}

/// A lane for each proposer, and one for what the first acceptor says to their values.
fn lanes(moment: &Moment<'_>, deeds: &Deeds, chosen: Option<Time>) -> Lanes {
    let roles = moment.config.roles;
    let acceptor = NodeId(roles.acceptors().start);
    let proposers =
        moment.members.iter().map(|it| it.id).filter(|it| roles.proposes(*it) && *it != acceptor);
    let mut lanes = Lanes::new(proposers.chain([acceptor]).collect());
    (lanes.messages, lanes.is_to_scale) = (LaneMessages::None, true);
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
