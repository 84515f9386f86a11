//! The way of a value along the time, with a band for each message delay. Only the messages that a
//! node waited for have arrows.

use super::Moment;
use crate::fastpaxos::coordinator::is_fast;
use crate::fastpaxos::protocol_info::INFO;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, Deed, distinct, last_of};
use crate::shared::consensus::ballot_lanes::{begin_band, end_band, just_before};
use crate::shared::declare::role_groups::nodes;
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the latest deeds are drawn.
const DEEDS_MAX: usize = 64;
/// How many proposers have a lane, unless only one matters or the reader asks for more.
const PROPOSERS_MAX: usize = 2;
/// The message delays of a fast round, and those of one with a collision.
const FAST_DELAYS: usize = 2;
const DELAYS_MAX: usize = 4;

pub(super) fn lanes(moment: &Moment<'_>, ballots: &Ballots) -> Lanes {
    let roles = moment.config.roles;
    let proposers = Vec::from_iter(nodes(roles.proposers()));
    // Only a story, which has no decisive event, knows in advance that one proposer is enough.
    let named = proposers.iter().filter(|it| moment.subject.nodes.contains(it)).count();
    let count = if named == 1 && moment.subject.event.is_none() { 1 } else { PROPOSERS_MAX };
    let mut order = moment.subject.choose(&proposers, count);
    // Further proposers stand below the acceptors, so that their arrows cross no others.
    order.splice(1..1, ballots.acceptors.iter().copied());
    order.extend(nodes(roles.coordinators()).chain(nodes(roles.learners())));
    let mut lanes = Lanes::new(order);
    lanes.messages = LaneMessages::Described;
    lanes.is_to_scale = true;
    lanes.sets_others_aside = true;
    lanes.bands = delays(ballots);
    lanes.since = lanes.bands.first().map(|band| just_before(band.from));
    lanes.title = Some(score(moment, ballots));
    let deeds = last_of(&ballots.deeds, DEEDS_MAX);
    let has_rivals = distinct(deeds.iter().filter_map(Deed::vote)).len() > 1;
    for (place, deed) in deeds.iter().enumerate() {
        let later = &deeds[place + 1..];
        if let Act::Sends(value) = deed.act {
            add_sending(&mut lanes, moment, deed, value, later);
        } else if deed.begins_phase_2() && Some(deed.time) >= lanes.since {
            add_proposal(&mut lanes, ballots, deed);
        } else if let Some(value) = deed.vote() {
            add_vote(&mut lanes, moment, deed, later, has_rivals.then_some(value));
        }
    }
    let learners: Vec<NodeId> = nodes(roles.learners()).collect();
    for learner in moment.subject.choose(&learners, 1) {
        add_learning(&mut lanes, moment, deeds, learner);
    }
    lanes
}

fn sent(deed: &Deed, to: NodeId, words: Option<Phrase>, tint: Tint) -> LaneArrow {
    LaneArrow::sent(deed.node, deed.time, words, tint).with_peer(to)
}

/// A value on its way from a proposer to the acceptors that take it.
fn add_sending(lanes: &mut Lanes, moment: &Moment<'_>, deed: &Deed, value: Value, later: &[Deed]) {
    let is_for = |vote: &Deed| vote.vote() == Some(value) && is_fast(vote.ballot);
    let is_over = later.iter().any(Deed::begins_phase_2);
    // Once another round has begun, the way of its last vote stands for all.
    let last = later.iter().rfind(|vote| is_over && is_for(vote));
    for acceptor in nodes(moment.config.roles.acceptors()) {
        let vote = later.iter().find(|it| it.node == acceptor && it.vote().is_some());
        if vote.is_none_or(is_for) {
            let arrow = sent(deed, acceptor, Some(Phrase::of(value)), Tint::Of(value)).stressed();
            lanes.arrows.extend(last.is_none_or(|last| last.node == acceptor).then_some(arrow));
        } else if !is_over && lanes.events.iter().all(|event| !event.is_refusal) {
            // It was turned away. One example is enough.
            let arrivals = moment.past.arrivals(acceptor);
            let late = arrivals.iter().find(|it| it.from == deed.node && it.time > deed.time);
            let Some(late) = late else { continue };
            lanes.arrows.push(sent(deed, acceptor, None, Tint::Quiet));
            let words = Some(Phrase::new("too-late").with("value", value));
            let event = LaneEvent::new(acceptor, late.time, words, Tint::Of(value));
            lanes.events.push(event.refusal());
        }
    }
}

/// A coordinator opens a fast round, or proposes a value itself.
fn add_proposal(lanes: &mut Lanes, ballots: &Ballots, deed: &Deed) {
    let value = deed.proposal().unwrap_or(Value::Nothing);
    let words = |id| Some(Phrase::new(id).with("ballot", deed.ballot).with("value", value));
    let has_phase_1 = ballots.starts().any(|start| start.ballot == deed.ballot);
    let (message, event, tint) = match deed.proposal() {
        None => ("take-any", "opens", Tint::Plain),
        Some(_) if has_phase_1 => ("accept", "proposes", Tint::Plain),
        Some(_) => ("accept", "sees-collision", Tint::Warning),
    };
    lanes.events.push(LaneEvent::new(deed.node, deed.time, words(event), tint));
    let arrow = |to: &NodeId| sent(deed, *to, words(message), Tint::Of(value)).stressed();
    lanes.arrows.extend(ballots.acceptors.iter().map(arrow));
}

/// A vote is a bar where there are values to compare, and else a dot, which hides no arrow.
fn add_vote(
    lanes: &mut Lanes,
    moment: &Moment<'_>,
    vote: &Deed,
    later: &[Deed],
    bar: Option<Value>,
) {
    let tint = vote.vote().map_or(Tint::Plain, Tint::Of);
    let next_round = later.iter().find(|deed| deed.begins_phase_2() && deed.ballot > vote.ballot);
    if let Some(value) = bar {
        let in_round = Phrase::new("has-accepted").with("ballot", vote.ballot).with("value", value);
        let words = if is_fast(vote.ballot) { Phrase::of(value) } else { in_round };
        let cell = Cell::new(words, tint, next_round.is_none());
        switch(&mut lanes.bars, vote.node, vote.time, Some(cell));
    } else {
        lanes.events.push(LaneEvent::new(vote.node, vote.time, None, tint));
    }
    // The votes that told a coordinator of a collision. In the end, one of each value is enough.
    if let Some(next) = next_round.filter(|next| next.ballot.0 == vote.ballot.0 + 1) {
        let is_last = !later.iter().any(|it| it.act == vote.act && it.ballot == vote.ballot);
        if is_heard(moment, vote, next) && (is_last || !later.iter().any(Deed::is_learning)) {
            lanes.arrows.push(sent(vote, next.node, None, tint));
        }
    }
}

/// Whether a node had heard of a vote when it did this deed.
fn is_heard(moment: &Moment<'_>, vote: &Deed, deed: &Deed) -> bool {
    let heard = arrived(moment.past, &INFO, deed.node, "accepted");
    heard.iter().any(|it| it.from == vote.node && it.time > vote.time && it.time <= deed.time)
}

/// The votes of the latest round on their way to a learner, until it has enough. Those of a
/// collision tell it nothing.
fn add_learning(lanes: &mut Lanes, moment: &Moment<'_>, deeds: &[Deed], learner: NodeId) {
    let end = deeds.iter().position(|deed| deed.node == learner && deed.is_learning());
    let (before, learning) = (&deeds[..end.unwrap_or(deeds.len())], end.map(|end| &deeds[end]));
    let round = before.iter().filter(|deed| deed.begins_phase_2()).map(|deed| deed.ballot).max();
    let Some(round) = round else { return };
    let votes = || before.iter().filter(|deed| deed.ballot == round && deed.vote().is_some());
    let [value] = distinct(votes().filter_map(Deed::vote))[..] else { return };
    for vote in votes().filter(|vote| learning.is_none_or(|end| is_heard(moment, vote, end))) {
        let words = learning.is_none().then(|| Phrase::new("vote").with("value", value));
        lanes.arrows.push(sent(vote, learner, words, Tint::Of(value)).stressed());
    }
    if let Some(learning) = learning.filter(|end| end.act == Act::Learns(value)) {
        let words = Phrase::new("enough-votes").with("count", moment.config.quorum(round).enough);
        let cell = Cell::new(words.with("value", value), Tint::Of(value), true);
        switch(&mut lanes.bars, learner, learning.time, Some(cell));
    }
}

/// The votes of the latest round that has any, and how many a value needs.
fn score(moment: &Moment<'_>, ballots: &Ballots) -> Phrase {
    let highest =
        |test: fn(&&Deed) -> bool| ballots.deeds.iter().filter(test).map(|it| it.ballot).max();
    let Some(last) = highest(|deed| deed.begins_phase_2()) else { return Phrase::new("no-round") };
    let round = highest(|deed| deed.vote().is_some()).unwrap_or(last);
    let votes = || ballots.in_ballot(round).filter_map(Deed::vote);
    let count = |value: Value| {
        let count = votes().filter(|vote| *vote == value).count() as u64;
        Phrase::new("votes-for").with("value", value).with("count", count)
    };
    let [fast, classic] = match votes().next() {
        None => ["no-fast-votes", "no-classic-votes"],
        Some(_) => ["final-fast-score", "final-classic-score"],
    };
    Phrase::new(if is_fast(round) { fast } else { classic })
        .with("ballot", round)
        .with("enough", moment.config.quorum(round).enough)
        .with_phrase("votes", Phrase::list(distinct(votes()).into_iter().map(count)))
}

/// A band for each message delay from the first proposal on, until a node knows the chosen value or
/// a timeout starts another round. One to the acceptors ends with the last of their votes.
fn delays(ballots: &Ballots) -> Vec<Band> {
    let mut deeds = ballots.deeds.iter().skip_while(|deed| !matches!(deed.act, Act::Sends(_)));
    let mut beginnings = Vec::from_iter(deeds.next().map(|first| first.time));
    let (mut votes, mut end) = (Vec::<Time>::new(), None);
    for deed in deeds {
        let is_over = deed.is_learning() || deed.act == Act::Starts;
        votes.extend(deed.vote().map(|_| deed.time));
        if is_over || deed.begins_phase_2() || votes.len() >= ballots.acceptors.len() {
            beginnings.extend(votes.drain(..).next_back());
        }
        if is_over {
            end = Some(deed.time);
            break;
        } else if deed.begins_phase_2() {
            beginnings.push(deed.time);
        }
    }
    beginnings.retain(|time| end.is_none_or(|end| *time < end));
    let mut bands = Vec::new();
    for (number, time) in (1..=DELAYS_MAX).zip(beginnings) {
        let tint = if number <= FAST_DELAYS { Tint::Good } else { Tint::Warning };
        let words = Phrase::new("delay").with("number", number as u64);
        begin_band(&mut bands, Band::new(time, words, tint));
    }
    if let Some(end) = end {
        end_band(&mut bands, end);
    }
    bands
}
