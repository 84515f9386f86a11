//! Areas around the quorums, and what follows from the acceptors that they have in common.

use super::{Moment, graph, sources, traffic};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, CastVote, Deed};
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::consensus::ballot_regions::QuorumRegions;
use crate::shared::presentation::picture_parts::fix_places;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Content, Density, Illustration, Phrase, Region, Row, SideCount, Tint,
};
use faultline_kernel::{NodeId, NodeSpec};

/// The most acceptors that stand in a zigzag. More of them stand in a column or a ring.
const ZIGZAG_MAX: u32 = 7;
/// So few leave space to magnify them.
const FEW_ACCEPTORS: u32 = 4;
/// The row of the upper acceptors, and how far the others stand below them.
const ZIGZAG_TOP: u32 = 5;
const ZIGZAG_DEPTH: u32 = 3;

/// The graph with the seats of the proposers, and the areas.
pub(super) fn in_graph(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let mut picture = graph::with_reports(moment, ballots);
    let quorums = quorums(moment, ballots, Tint::Plain);
    let choices = quorums.choices();
    picture.regions = quorums.regions(moment);
    // The seats say which promises were counted, so the area has all whose boxes show the ballot.
    for region in picture.regions.iter_mut().filter(|region| !choices.contains(region)) {
        let promises = || moment.nodes().map(|(member, _, disk)| (member.id, disk.promised));
        let own = promises().filter(|(id, _)| region.nodes.contains(id)).map(|it| it.1).max();
        let ballot = own.filter(|ballot| ballots.starts().all(|it| it.ballot <= *ballot));
        let others = promises().filter(|it| Some(it.1) == ballot && !region.nodes.contains(&it.0));
        let others = Vec::from_iter(others.map(|(id, _)| id));
        region.nodes.extend(others);
    }
    let choosers = Vec::from_iter(choices.into_iter().flat_map(|region| region.nodes));
    traffic::add(moment, ballots, &choosers, &mut picture);
    picture
}

fn quorums<'a>(
    moment: &Moment<'_>,
    ballots: &'a Ballots,
    promised_tint: Tint,
) -> QuorumRegions<'a> {
    let (phase_1, phase_2) = (moment.config.phase1_quorum, moment.config.phase2_quorum);
    QuorumRegions { ballots, phase_1, phase_2, promised_tint }
}

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let (config, mut picture) = (moment.config, graph::quiet_nodes(moment, ballots));
    let quorums = quorums(moment, ballots, Tint::Good);
    if let Some(graph) = &mut picture.graph
        && quorums.phase_1.enough != quorums.phase_2.enough
    {
        // “Too few” would be true of only one phase.
        graph.count = SideCount::None;
    }
    let majority = config.roles.acceptors / 2 + 1;
    let are_majorities = [quorums.phase_1.enough, quorums.phase_2.enough] == [majority; 2];
    picture.tally = (!are_majorities).then(|| (quorums.sizes(), Tint::Plain));
    picture.regions = quorums.regions(moment);
    // Arrows say whose votes an area has if rivals have raced for a majority.
    let first_choice = ballots.choices.first().map(|choice| choice.time);
    let has_raced = ballots.starts().count() > 1
        && ballots.starts().all(|start| Some(start.time) < first_choice);
    let mut trails = sources(ballots);
    if !(has_raced && are_majorities) {
        trails.retain(|trail| ballots.choices.iter().all(|it| Tint::Of(it.value) != trail.tint));
    }
    picture.trails = Some(trails);
    for (card, member) in picture.cards.iter_mut().zip(moment.members) {
        card.rows.extend(binding_report(moment, ballots, member.id));
        card.rows.extend(news(ballots, member.id));
    }
    add_doubt(&mut picture, moment, ballots);
    if config.roles.acceptors <= ZIGZAG_MAX {
        let is_small = config.roles.acceptors <= FEW_ACCEPTORS;
        picture.density = Some(if is_small { Density::Medium } else { Density::Dense });
        if !config.roles.shared {
            let places = moment.members.iter().map(|member| place(moment, member));
            fix_places(&mut picture, places.collect());
        }
    }
    picture
}

/// The acceptors stand in a zigzag, so that an area around any two of three avoids the third. Above
/// them, the learners stand between the first proposer and the others.
fn place(moment: &Moment<'_>, member: &NodeSpec) -> [u8; 2] {
    let (roles, rank) = (moment.config.roles, member.rank);
    let lower_gaps = (roles.acceptors - 1).max(1);
    let upper_gaps = (roles.proposers + roles.learners - 1).max(1);
    let place = match member.class {
        "acceptor" => [rank * upper_gaps, ZIGZAG_TOP + ZIGZAG_DEPTH * (rank % 2)],
        "learner" => [(rank + 1) * lower_gaps, 0],
        _ if rank == 0 => [0, 0],
        _ => [(rank + roles.learners) * lower_gaps, 0],
    };
    place.map(|number| u8::try_from(number).unwrap_or(u8::MAX))
}

/// The report that has decided what a proposer proposes in its last ballot.
fn binding_report(moment: &Moment<'_>, ballots: &Ballots, proposer: NodeId) -> Option<Row> {
    let start = ballots.starts().rfind(|start| start.node == proposer)?;
    let vote =
        highest_report(ballots, start.ballot, &ballots.phase_1(moment, start.ballot).counted)?;
    let words = Phrase::new("reported").with("value", vote.value);
    Some(Row::new(ballot_phrase(vote.ballot), Content::Words(words, Tint::Of(vote.value))).detail())
}

/// The vote from the highest ballot among those that these acceptors have reported.
pub(super) fn highest_report(
    ballots: &Ballots,
    ballot: Ballot,
    counted: &[NodeId],
) -> Option<CastVote> {
    let report = |acceptor: &NodeId| ballots.promise(ballot, *acceptor)?.report();
    counted.iter().filter_map(report).max_by_key(|vote| vote.ballot)
}

/// Why the latest proposer has adopted a value that is not chosen: the acceptors that have reported
/// it and those that it has not heard would be a quorum.
fn add_doubt(picture: &mut Illustration, moment: &Moment<'_>, ballots: &Ballots) {
    let (Some(start), []) = (ballots.starts().next_back(), &ballots.choices[..]) else { return };
    let phase_1 = ballots.phase_1(moment, start.ballot);
    let Some(vote) = highest_report(ballots, start.ballot, &phase_1.counted) else { return };
    let mut possible = ballots.acceptors.clone();
    possible.retain(|acceptor| {
        let report = ballots.promise(start.ballot, *acceptor).and_then(Deed::report);
        !phase_1.counted.contains(acceptor) || report == Some(vote)
    });
    if !phase_1.has_succeeded || possible.len() < moment.config.phase2_quorum.enough as usize {
        return;
    }
    for acceptor in &possible {
        let (id, tint) = match phase_1.counted.contains(acceptor) {
            true => ("reported", Tint::Of(vote.value)),
            false => ("unheard", Tint::Warning),
        };
        let words = Phrase::new(id).with("value", vote.value);
        picture.cards[acceptor.index()].rows.push(remark(words, tint));
    }
    let name = Phrase::new("may-have-chosen").with("proposer", start.node);
    let region = Region::new(name.with("value", vote.value), possible, Tint::Warning);
    picture.regions.push(region.tight());
}

/// That an acceptor has just refused a value, or what has come of a promise that it has lost.
fn news(ballots: &Ballots, acceptor: NodeId) -> Option<Row> {
    if let Act::Refuses(value) = ballots.of_node(acceptor).next_back()?.act {
        return Some(remark(Phrase::new("has-refused").with("value", value), Tint::Plain));
    }
    let lost = graph::lost_promise(ballots, acceptor)?;
    let mut votes = ballots.of_node(acceptor).filter(|deed| deed.vote().is_some());
    let has_voted = votes.any(|vote| vote.time > lost.time);
    let id = if has_voted { "broke-promise" } else { "has-restarted" };
    Some(remark(Phrase::new(id), Tint::Warning))
}

/// A row for which a box has no line, so that it stands beside it.
fn remark(words: Phrase, tint: Tint) -> Row {
    Row::new(Phrase::default(), Content::Words(words, tint))
}
