//! The latest ballots of competing proposers, as one acceptor sees them. Equal times have equal
//! widths, since a duel is a matter of rhythm.

use super::{Moment, between_proposers, leadership, of_lanes};
use crate::paxos::protocol_info::note;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, distinct, last_of};
use crate::shared::consensus::ballot_lanes::{Wording, add_ballots, chosen_bands};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::periods::rounded;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span};

/// The bars name the requests. Where they say who leads instead, the arrows name them.
const WORDING: Wording =
    Wording { phase_1: "prepare", phase_2: "accept-value", refusal: "value-refused" };
/// Of how many of the latest deeds the messages are drawn.
const DEEDS_MAX: usize = 120;
/// The axis begins with the time for two round trips.
const WINDOW_MIN: Span = Span::millis(50);
/// A shorter random wait would be a bar without width.
const WAIT_MIN: Span = Span::millis(1);

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    // The acceptors that the reader cares about, and one that stands for all others. Further ones
    // get the lanes of idle proposers.
    let idle = idle_proposers(moment, ballots);
    let required = moment.subject.choose(&ballots.acceptors, 0);
    let witnesses = moment.subject.choose(&ballots.acceptors, required.len() + 1 + idle.len());
    let has_leader = moment.config.leader_timeout.is_some() && !moment.config.roles.shared;
    let mut lanes = between_proposers(moment, witnesses.clone());
    lanes.nodes.retain(|node| !idle.contains(node) || witnesses.contains(node));
    lanes.messages = LaneMessages::Described;
    lanes.title = Some(score(ballots));
    lanes.bands = chosen_bands(ballots);
    add_ballots(&mut lanes, ballots, moment.past, &WORDING);
    // Once a duel of leaders repeats itself, it is shown as a whole, with only its proposals.
    let refusals = ballots.deeds.iter().filter(|deed| matches!(deed.act, Act::Refuses(_)));
    let is_whole = has_leader && distinct(refusals.map(|deed| deed.ballot)).len() > 1;
    for deed in last_of(&ballots.deeds, DEEDS_MAX) {
        if deed.begins_phase_2() || deed.act == Act::Starts && !is_whole {
            let tint = deed.proposal().map_or(Tint::Plain, Tint::Of);
            let id = if deed.begins_phase_2() { "accept" } else { "prepare" };
            let words = Phrase::new(id).with("ballot", deed.ballot).with("value", deed.proposal());
            let words = (has_leader && !is_whole).then_some(words);
            let request = LaneArrow::sent(deed.node, deed.time, words, tint);
            lanes.arrows.extend(witnesses.iter().map(|to| request.clone().with_peer(*to)));
        } else if let Some(vote) = deed.report()
            && witnesses.contains(&deed.node)
        {
            // Stories point at this id, although the Prepare succeeds.
            let words = Phrase::new("prepare-too-late").with("ballot", deed.ballot);
            let words = words.with("value", vote.value);
            lanes.events.push(LaneEvent::new(deed.node, deed.time, Some(words), Tint::Plain));
        }
    }
    if has_leader {
        leadership::replace_ballots(&mut lanes, moment, ballots);
    } else {
        add_waits(&mut lanes, moment);
    }
    if is_whole {
        lanes.bars.retain(|bar| bar.cell.filled || !witnesses.contains(&bar.node));
        let crosses = lanes.events.iter_mut().filter(|event| event.is_refusal);
        crosses.skip(1).for_each(|cross| cross.words = None);
    } else if let Some(first) = ballots.deeds.first() {
        // The axis grows until it has a ballot and a half. With random waits a few milliseconds
        // decide, so it has little more than one.
        let retry = moment.config.retry;
        let most = retry.0 + retry.0 / if moment.config.backoff == Span::ZERO { 2 } else { 8 };
        let window = moment.now.since(first.time).clamp(retry.min(WINDOW_MIN), Span(most));
        lanes.events.retain(|event| moment.now.since(event.time) <= window);
        lanes.window = Some(window);
    }
    of_lanes(moment, ballots, lanes)
}

/// The proposers with a lane that no client has asked, and that have started no ballot. There are
/// none before the first decisive event, and so none in a story, whose lanes must not move.
fn idle_proposers(moment: &Moment<'_>, ballots: &Ballots) -> Vec<NodeId> {
    if moment.subject.event.is_none() {
        return Vec::new();
    }
    let requests = moment.past.requests();
    let mut proposers = between_proposers(moment, Vec::new()).nodes;
    proposers.retain(|proposer| {
        !moment.subject.required.contains(proposer)
            && requests.iter().all(|request| request.node != *proposer)
            && ballots.starts().all(|start| start.node != *proposer)
    });
    proposers
}

/// How many ballots have begun and how many values are chosen, or the ballot that has succeeded.
fn score(ballots: &Ballots) -> Phrase {
    match ballots.first_choices()[..] {
        [choice] => Phrase::new("won").with("ballot", choice.ballot).with("value", choice.value),
        ref choices => Phrase::new("score")
            .with("ballots", ballots.starts().count() as u64)
            .with("chosen", choices.len() as u64),
    }
}

/// The random part of the time after which a proposer gave a ballot up, as the end of its bar.
fn add_waits(lanes: &mut Lanes, moment: &Moment<'_>) {
    for timeout in latest(moment.notes(&[note::LACKS_PROMISES, note::LACKS_ACCEPTANCES])) {
        let Some(waited) = timeout.span("waited") else { continue };
        let extra = Span(waited.0.saturating_sub(moment.config.retry.0));
        let from = timeout.time - extra;
        let is_ended = |bar: &&mut Bar| bar.node == timeout.node && bar.until == Some(timeout.time);
        let ballot = lanes.bars.iter_mut().find(is_ended);
        // A longer wait was not chosen at random: the timer was stopped, or the node paused.
        let is_random = (WAIT_MIN..=moment.config.backoff).contains(&extra);
        let Some(ballot) = ballot.filter(|bar| bar.from < from && is_random) else {
            continue;
        };
        ballot.until = Some(from);
        let words = Phrase::new("random-wait").with("time", rounded(extra));
        let mut wait = Bar::new(timeout.node, from, Cell::new(words, Tint::Good, true));
        wait.until = Some(timeout.time);
        lanes.bars.push(wait);
    }
}
