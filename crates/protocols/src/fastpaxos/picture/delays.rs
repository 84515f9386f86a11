//! The way of a value along the time, with a band for each message delay. Only the messages that a
//! node waited for have arrows.

use super::super::coordinator::is_fast;
use super::Moment;
use crate::shared::consensus::ballot_deeds::{Act, Deed, Deeds};
use crate::shared::consensus::ballot_lanes::stages;
use crate::shared::declare::lane_bars::switch;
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
    // Further proposers stand below the acceptors, so that their arrows cross no others.
    let (all, is_one) = (roles.proposers(), moment.focus == "fast-path");
    let (first, others) = (all.start..all.start + 1, all.start + 1..all.end);
    let order = match is_one {
        true => [roles.coordinators(), first, roles.acceptors(), roles.learners(), 0..0],
        false => [first, roles.acceptors(), others, roles.coordinators(), roles.learners()],
    };
    let mut lanes = Lanes::new(order.into_iter().flat_map(nodes).collect());
    (lanes.messages, lanes.is_to_scale) = (LaneMessages::Described, true);
    lanes.sets_others_aside = true;
    lanes.bands = delays(deeds, roles.acceptors().len());
    lanes.since = lanes.bands.first().map(|band| Time(band.from.0.saturating_sub(MARGIN.0)));
    let shown = &deeds.0[deeds.0.len().saturating_sub(DEEDS_MAX)..];
    for (place, deed) in shown.iter().enumerate() {
        add(moment, &mut lanes, deed, &shown[place + 1..]);
    }
    for (count, node) in nodes(roles.learners()).enumerate() {
        count_votes(moment, &mut lanes, shown, node, count == 0);
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes.title = Some(score(moment, shown));
    lanes
}

fn add(moment: &Moment<'_>, lanes: &mut Lanes, deed: &Deed, later: &[Deed]) {
    let roles = moment.config.roles;
    let words = |id, value: Value| Phrase::new(id).with("ballot", deed.ballot).with("value", value);
    let next_round = later.iter().find(|it| matches!(it.act, Act::Proposes(_)));
    let is_settled = later.iter().any(|it| matches!(it.act, Act::Learns(_)));
    let sent =
        |words, tint, peer| LaneArrow::sent(deed.node, deed.time, words, tint).with_peer(peer);
    if let Act::Sends(value) = deed.act {
        let is_for = |it: &Deed| it.act == Act::Accepts(value) && is_fast(it.ballot);
        // Once another round has begun, the way of its last vote stands for all.
        let last = later.iter().rfind(|it| is_for(it)).filter(|_| next_round.is_some());
        for acceptor in nodes(roles.acceptors()) {
            let is_vote = |it: &&Deed| it.node == acceptor && matches!(it.act, Act::Accepts(_));
            if later.iter().find(is_vote).is_none_or(is_for) {
                let arrow = sent(Some(Phrase::of(value)), Tint::Of(value), acceptor).stressed();
                lanes.arrows.extend(last.is_none_or(|it| it.node == acceptor).then_some(arrow));
                continue;
            }
            // It was turned away. One example is enough, and only until the next round.
            let is_first = lanes.events.iter().all(|it| !it.is_refusal);
            let mut arrivals = moment.past.arrivals(acceptor).into_iter();
            let late = arrivals.find(|it| it.from == deed.node && it.time > deed.time);
            if let Some(late) = late.filter(|_| is_first && next_round.is_none()) {
                lanes.arrows.push(sent(None, Tint::Quiet, acceptor));
                let words = Some(words("too-late", value));
                let event = LaneEvent::new(acceptor, late.time, words, Tint::Of(value));
                lanes.events.push(event.refusal());
            }
        }
    } else if let Act::Proposes(value) = deed.act {
        if lanes.since.is_some_and(|since| deed.time < since) {
            return;
        }
        let (id, event) =
            if value == Value::Nothing { ("take-any", "opens") } else { ("accept", "settles") };
        // Once the value is known, the bars of the votes say it.
        let label = (!is_settled).then(|| words(id, value));
        let arrows = nodes(roles.acceptors()).map(|it| sent(label.clone(), Tint::Of(value), it));
        lanes.arrows.extend(arrows.map(LaneArrow::stressed));
        let tint = if value == Value::Nothing { Tint::Plain } else { Tint::Warning };
        lanes.events.push(LaneEvent::new(deed.node, deed.time, Some(words(event, value)), tint));
    } else if let Act::Accepts(value) = deed.act {
        let is_void = next_round.is_some_and(|it| it.ballot > deed.ballot);
        let id = if is_fast(deed.ballot) { "has-voted" } else { "has-accepted" };
        let cell = Cell::new(words(id, value), Tint::Of(value), !is_void);
        // With one value there is nothing to compare, and bars would hide its way.
        match moment.focus == "fast-path" {
            true => lanes.events.push(LaneEvent::new(deed.node, deed.time, None, cell.tint)),
            false => switch(&mut lanes.bars, deed.node, deed.time, Some(cell)),
        }
        // The votes that told a coordinator of a collision.
        if let Some(next) = next_round.filter(|it| it.ballot.0 == deed.ballot.0 + 1) {
            let mut heard = votes_heard(moment, next.node);
            let is_heard =
                heard.any(|it| it.1 == deed.node && it.0 > deed.time && it.0 <= next.time);
            let is_last = later.iter().all(|it| (it.act, it.ballot) != (deed.act, deed.ballot));
            let is_shown = is_heard && (is_last || !is_settled);
            lanes.arrows.extend(is_shown.then(|| sent(None, Tint::Of(value), next.node)));
        }
    }
}

/// When a node heard of whose vote.
fn votes_heard(moment: &Moment<'_>, node: NodeId) -> impl Iterator<Item = (Time, NodeId)> {
    let kinds = <super::FastPaxos as faultline_kernel::Protocol>::INFO.messages;
    let votes = moment.past.arrivals(node).into_iter();
    votes.filter(|it| kinds[usize::from(it.kind)].id == "accepted").map(|it| (it.time, it.from))
}

/// The votes of the latest round on their way to a learner, until it has enough. Those of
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
    for vote in votes {
        let arrival = heard.iter().find(|it| it.1 == vote.node && it.0 > vote.time).map(|it| it.0);
        if learned.is_none_or(|end| arrival.is_some_and(|it| it <= end.time)) {
            let words = learned.is_none().then(|| Phrase::new("vote").with("value", value));
            let arrow = LaneArrow::sent(vote.node, vote.time, words, Tint::Of(value)).stressed();
            lanes.arrows.extend(has_arrows.then(|| arrow.with_peer(learner)));
        }
    }
    if let Some(learned) = learned.filter(|end| heard.iter().any(|it| it.0 == end.time)) {
        let words = Phrase::new("has-enough").with("count", moment.config.quorum(ballot).enough);
        let cell = Cell::new(words.with("value", value), Tint::Of(value), true);
        switch(&mut lanes.bars, learner, learned.time, Some(cell));
    }
}

/// The votes of the latest round that has any, and how many it needed once it is over.
fn score(moment: &Moment<'_>, deeds: &[Deed]) -> Phrase {
    let proposals = deeds.iter().filter(|it| matches!(it.act, Act::Proposes(_)));
    let Some(last) = proposals.map(|it| it.ballot).max() else { return Phrase::new("no-round") };
    let votes = deeds.iter().filter(|it| matches!(it.act, Act::Accepts(_)));
    let round = votes.map(|it| it.ballot).max().unwrap_or(last);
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
    let is_learned = deeds.iter().any(|it| matches!(it.act, Act::Learns(_)));
    let id = if round < last || is_learned { "final-score" } else { "score" };
    let title = Phrase::new(if counts.is_empty() { "no-votes" } else { id });
    let title = title.with("enough", moment.config.quorum(round).enough);
    let title = title.with_phrase("round", name.with("ballot", round));
    title.with_phrase("votes", Phrase::list(counts.into_iter().map(count)))
}

/// A band for each message delay from the first proposal on, until a node knows the chosen value or
/// a timeout starts another round. One to the acceptors ends with the last of their votes.
fn delays(deeds: &Deeds, acceptors: usize) -> Vec<Band> {
    let (mut beginnings, mut end, mut votes) = (Vec::new(), None, Vec::new());
    let mut begin = |time| {
        let number = beginnings.len() as u64 + 1;
        let tint = if number <= 2 { Tint::Good } else { Tint::Warning };
        beginnings.extend(
            (number <= 4).then(|| (time, Phrase::new("delay").with("number", number), tint)),
        );
    };
    let mut later = deeds.0.iter().skip_while(|deed| !matches!(deed.act, Act::Sends(_)));
    later.next().into_iter().for_each(|first| begin(first.time));
    for deed in later {
        let is_over = matches!(deed.act, Act::Learns(_) | Act::Starts);
        let is_proposal = matches!(deed.act, Act::Proposes(_));
        votes.extend(matches!(deed.act, Act::Accepts(_)).then_some(deed.time));
        if is_over || is_proposal || votes.len() >= acceptors {
            votes.drain(..).next_back().into_iter().for_each(&mut begin);
        }
        if is_over {
            end = Some(deed.time);
            break;
        } else if is_proposal {
            begin(deed.time);
        }
    }
    stages(beginnings, end)
}
