//! The way of a value along the time, with a band for each message delay. Only the messages that a
//! node waited for have arrows.

use super::super::coordinator::is_fast;
use super::Moment;
use crate::shared::consensus::ballot_deeds::{Act, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::stages;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest deeds are drawn.
const DEEDS_MAX: usize = 64;
/// How much is shown of the time before the first proposal.
const MARGIN: Span = Span::millis(1);

pub(super) fn lanes(moment: &Moment<'_>, deeds: &Deeds) -> Lanes {
    let roles = moment.config.roles;
    let order = [roles.proposers(), roles.acceptors(), roles.learners(), roles.coordinators()];
    let mut lanes = Lanes::new(order.into_iter().flat_map(nodes).collect());
    lanes.messages = LaneMessages::Described;
    lanes.bands = delays(deeds, moment.config.classic_quorum.enough);
    lanes.since = lanes.bands.first().map(|band| Time(band.from.0.saturating_sub(MARGIN.0)));
    let shown = &deeds.0[deeds.0.len().saturating_sub(DEEDS_MAX)..];
    for (place, deed) in shown.iter().enumerate() {
        add(moment, &mut lanes, deed, &shown[place + 1..]);
    }
    for (count, node) in nodes(roles.learners()).enumerate() {
        count_votes(moment, &mut lanes, shown, node, count == 0);
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes.title = Some(score(shown));
    lanes
}

fn add(moment: &Moment<'_>, lanes: &mut Lanes, deed: &Deed, later: &[Deed]) {
    let roles = moment.config.roles;
    let words = |id, value: Value| Phrase::new(id).with("ballot", deed.ballot).with("value", value);
    let next_round = later.iter().find(|it| matches!(it.act, Act::Proposes(_)));
    let tint = |value| if next_round.is_some() { Tint::Quiet } else { Tint::Of(value) };
    let sent =
        |words, tint, peer| LaneArrow::sent(deed.node, deed.time, words, tint).with_peer(peer);
    if let Act::Sends(value) = deed.act {
        // A proposal that an acceptor turns away changes nothing.
        let is_taken = |node: &NodeId| {
            let vote =
                later.iter().find(|it| it.node == *node && matches!(it.act, Act::Accepts(_)));
            vote.is_none_or(|vote| vote.act == Act::Accepts(value) && is_fast(vote.ballot))
        };
        let takers = nodes(roles.acceptors()).filter(is_taken);
        lanes.arrows.extend(takers.map(|it| sent(Some(Phrase::of(value)), tint(value), it)));
    } else if let Act::Proposes(value) = deed.act {
        if lanes.since.is_some_and(|since| deed.time < since) {
            return;
        }
        let (id, event) =
            if value == Value::Nothing { ("accept-any", "opens") } else { ("accept", "settles") };
        let arrows =
            nodes(roles.acceptors()).map(|it| sent(Some(words(id, value)), tint(value), it));
        lanes.arrows.extend(arrows);
        let tint = if value == Value::Nothing { Tint::Plain } else { Tint::Warning };
        lanes.events.push(LaneEvent::new(deed.node, deed.time, Some(words(event, value)), tint));
    } else if let Act::Accepts(value) = deed.act {
        let mut event = LaneEvent::new(deed.node, deed.time, None, Tint::Of(value));
        event.stamp.push(Cell::new(Phrase::of(value), Tint::Of(value), next_round.is_none()));
        lanes.events.push(event);
        // The votes that told a coordinator of a collision.
        if let Some(next) = next_round.filter(|it| it.ballot.0 == deed.ballot.0 + 1) {
            let mut heard = votes_heard(moment, next.node);
            let is_heard =
                heard.any(|it| it.1 == deed.node && it.0 > deed.time && it.0 <= next.time);
            lanes.arrows.extend(is_heard.then(|| sent(None, Tint::Quiet, next.node)));
        }
    }
}

/// When a node heard of whose vote.
fn votes_heard(moment: &Moment<'_>, node: NodeId) -> impl Iterator<Item = (Time, NodeId)> {
    let kinds = <super::FastPaxos as faultline_kernel::Protocol>::INFO.messages;
    let votes = moment.past.arrivals(node).into_iter();
    votes.filter(|it| kinds[usize::from(it.kind)].id == "accepted").map(|it| (it.time, it.from))
}

/// The votes of the latest round on their way to a learner, numbered until it has enough. Those of
/// a collision tell it nothing.
fn count_votes(
    moment: &Moment<'_>,
    lanes: &mut Lanes,
    deeds: &[Deed],
    learner: NodeId,
    has_arrows: bool,
) {
    let learned = deeds.iter().find(|it| it.node == learner && matches!(it.act, Act::Learns(_)));
    let votes = deeds.iter().filter(|it| matches!(it.act, Act::Accepts(_)));
    let votes = votes.filter(|it| learned.is_none_or(|end| it.time < end.time));
    let round = deeds.iter().filter(|it| matches!(it.act, Act::Proposes(_)));
    let round =
        round.filter(|it| learned.is_none_or(|end| it.time < end.time)).map(|it| it.ballot).max();
    let votes: Vec<&Deed> = votes.filter(|it| Some(it.ballot) == round).collect();
    let Some(&&Deed { act: act @ Act::Accepts(value), ballot, .. }) = votes.first() else { return };
    if votes.iter().any(|it| it.act != act) {
        return;
    }
    let heard: Vec<_> = votes_heard(moment, learner).collect();
    let mut times = Vec::new();
    for vote in votes {
        let arrival = heard.iter().find(|it| it.1 == vote.node && it.0 > vote.time).map(|it| it.0);
        if learned.is_none_or(|end| arrival.is_some_and(|it| it <= end.time)) {
            let arrow = LaneArrow::sent(vote.node, vote.time, None, Tint::Of(value));
            lanes.arrows.extend(has_arrows.then(|| arrow.with_peer(learner)));
            times.extend(arrival);
        }
    }
    times.sort_unstable();
    for (count, time) in (1_u64..).zip(times) {
        let words = match learned.is_some_and(|it| it.time == time) {
            true => Phrase::new("has-enough")
                .with("count", moment.config.quorum(ballot).enough)
                .with("value", value),
            false => Phrase::of(count),
        };
        lanes.events.push(LaneEvent::new(learner, time, Some(words), Tint::Of(value)));
    }
}

/// The votes of the latest round.
fn score(deeds: &[Deed]) -> Phrase {
    let proposals = deeds.iter().filter(|it| matches!(it.act, Act::Proposes(_)));
    let Some(round) = proposals.map(|it| it.ballot).max() else { return Phrase::new("no-round") };
    let mut counts: Vec<(Value, u64)> = Vec::new();
    for deed in deeds.iter().filter(|it| it.ballot == round) {
        let Act::Accepts(value) = deed.act else { continue };
        match counts.iter_mut().find(|it| it.0 == value) {
            Some(known) => known.1 += 1,
            None => counts.push((value, 1)),
        }
    }
    let count = |(value, count): (Value, u64)| {
        Phrase::new("votes-for").with("value", value).with("count", count)
    };
    let name = Phrase::new(if is_fast(round) { "fast" } else { "classic-round" });
    let title = Phrase::new(if counts.is_empty() { "no-votes" } else { "score" });
    let title = title.with_phrase("round", name.with("ballot", round));
    title.with_phrase("votes", Phrase::list(counts.into_iter().map(count)))
}

/// A band for each message delay from the first proposal on, until a node knows the chosen value or
/// a timeout starts another round. One to the acceptors ends when a majority has voted.
fn delays(deeds: &Deeds, majority: u32) -> Vec<Band> {
    let (mut beginnings, mut end, mut votes) = (Vec::new(), None, 0);
    for deed in deeds.0.iter().skip_while(|deed| !matches!(deed.act, Act::Sends(_))) {
        votes += u32::from(matches!(deed.act, Act::Accepts(_)));
        let begins = match beginnings.len() {
            0 => true,
            2 => matches!(deed.act, Act::Proposes(_)),
            1 | 3 => votes >= majority,
            _ => false,
        };
        if matches!(deed.act, Act::Learns(_) | Act::Starts) {
            end = Some(deed.time);
            break;
        } else if begins {
            let number = beginnings.len() as u64 + 1;
            let tint = if number <= 2 { Tint::Good } else { Tint::Warning };
            beginnings.push((deed.time, Phrase::new("delay").with("number", number), tint));
            votes = 0;
        }
    }
    stages(beginnings, end)
}
