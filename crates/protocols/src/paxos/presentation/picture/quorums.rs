//! The acceptors with their promises and votes, and areas around the quorums.

use super::super::show;
use super::{Moment, cards, sources, table};
use crate::paxos::disk::Disk;
use crate::paxos::node_state::{Node, Phase};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, CastVote, Deed};
use crate::shared::consensus::ballot_picture::{ballot_phrase, replies, value};
use crate::shared::consensus::ballot_regions::QuorumRegions;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Density, Illustration, Phrase, Region, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, NodeSpec};

/// The most acceptors that stand in a zigzag. More of them stand in a column or a ring.
const ZIGZAG_MAX: u32 = 7;
/// So few leave space to magnify them.
const FEW_ACCEPTORS: u32 = 4;
/// The row of the upper acceptors, and how far the others stand below them.
const ZIGZAG_TOP: u32 = 5;
const ZIGZAG_DEPTH: u32 = 3;

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let quorums = QuorumRegions {
        ballots,
        phase_1: config.phase1_quorum,
        phase_2: config.phase2_quorum,
        promised_tint: Tint::Good,
    };
    let majority = config.roles.acceptors / 2 + 1;
    let are_majorities = [quorums.phase_1.enough, quorums.phase_2.enough] == [majority; 2];
    picture.tally = (!are_majorities).then(|| (quorums.sizes(), Tint::Plain));
    picture.regions = quorums.regions(moment);
    // Arrows say whose votes an area has if rivals have raced for a majority.
    let first_choice = ballots.choices.first().map(|choice| choice.time);
    let has_raced = ballots.starts().count() > 1
        && ballots.starts().all(|start| Some(start.time) < first_choice);
    let mut traces = sources(ballots);
    if !(has_raced && are_majorities) {
        traces.retain(|trace| ballots.choices.iter().all(|it| Tint::Of(it.value) != trace.tint));
    }
    picture.traces = Some(traces);
    picture.cards = cards::in_graph(moment);
    for (card, (member, node, disk)) in picture.cards.iter_mut().zip(moment.nodes()) {
        if member.class == "proposer" {
            card.rows = proposer_rows(moment, ballots, member.id, node);
        } else if member.class == "acceptor" {
            card.rows = [promise(ballots, member.id, disk), votes(ballots, member.id)].into();
            if node.is_some() {
                add_news(card, ballots, member.id);
            }
        }
    }
    add_doubt(&mut picture, moment, ballots);
    if config.roles.acceptors <= ZIGZAG_MAX {
        let is_small = config.roles.acceptors <= FEW_ACCEPTORS;
        picture.density = Some(if is_small { Density::Medium } else { Density::Dense });
        if !config.roles.shared {
            let places = moment.members.iter().map(|member| place(moment, member));
            picture.structure = Structure::Places(places.collect());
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

/// A proposer's wish and ballot, and then its promises, a binding report, or what it has learned.
fn proposer_rows(
    moment: &Moment<'_>,
    ballots: &Ballots,
    me: NodeId,
    node: Option<&Node>,
) -> Vec<Row> {
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let start = ballots.starts().rfind(|start| start.node == me).filter(|_| node.is_some());
    let counted = |ballot| ballots.phase_1(moment, ballot).counted;
    let report = start.and_then(|it| highest_report(ballots, it.ballot, &counted(it.ballot)));
    let prepares = proposer.is_some_and(|it| matches!(it.phase, Phase::Preparing { .. }));
    let progress = match (node.and_then(show::vote_count).filter(|_| prepares), report) {
        (Some(promises), _) => Row::memory("promises", replies(&promises)),
        (None, Some(vote)) => {
            let words = Phrase::new("reported").with("value", vote.value);
            Row::new(ballot_phrase(vote.ballot), Content::Words(words, Tint::Of(vote.value)))
        }
        _ => Row::memory("learned", value(node.and_then(|it| it.chosen).map(|it| it.value))),
    };
    let wish = Row::memory("wants", value(proposer.and_then(|proposer| proposer.client_value)));
    [wish, table::last_ballot(ballots, me), progress].into()
}

/// The vote from the highest ballot among those that these acceptors have reported.
fn highest_report(ballots: &Ballots, ballot: Ballot, counted: &[NodeId]) -> Option<CastVote> {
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
    for acceptor in possible.iter().filter(|id| moment.memory(**id).is_some()) {
        let id = if phase_1.counted.contains(acceptor) { "reported" } else { "unheard" };
        picture.cards[acceptor.index()].status = Some(Phrase::new(id).with("value", vote.value));
    }
    let name = Phrase::new("may-have-chosen").with("proposer", start.node);
    let region = Region::new(name.with("value", vote.value), possible, Tint::Warning);
    picture.regions.push(region.tight());
}

/// An acceptor says that it has just refused a value, or that it has lost a promise.
fn add_news(card: &mut Card, ballots: &Ballots, me: NodeId) {
    if let Some(Act::Refuses(value)) = ballots.of_node(me).next_back().map(|deed| deed.act) {
        card.status = Some(Phrase::new("has-refused").with("value", value));
    } else if let Some(lost) = lost_promise(ballots, me) {
        card.sign = Some(Sign::new("RotateCcw"));
        if ballots.of_node(me).any(|deed| deed.time > lost.time && deed.vote().is_some()) {
            card.status = Some(Phrase::new("broke-promise"));
        } else {
            card.status = Some(Phrase::new("has-restarted"));
            card.tint = Some(Tint::Warning);
            card.is_filled = false;
        }
    }
}

/// The promise that an acceptor has forgotten, until it is bound as much again.
fn lost_promise(ballots: &Ballots, me: NodeId) -> Option<&Deed> {
    let lost = ballots.of_node(me).rfind(|deed| deed.act == Act::Forgets)?;
    let mut later = ballots.of_node(me).filter(|deed| deed.time > lost.time);
    let binds = |deed: &Deed| deed.is_promise() || deed.vote().is_some();
    (!later.any(|deed| deed.ballot >= lost.ballot && binds(deed))).then_some(lost)
}

fn promise(ballots: &Ballots, me: NodeId, disk: &Disk) -> Row {
    let content = match lost_promise(ballots, me) {
        Some(lost) => {
            Content::Words(Phrase::new("lost-promise").with("ballot", lost.ballot), Tint::Warning)
        }
        None if disk.promised == Ballot::NONE => Content::Nothing,
        None => Content::plain(ballot_phrase(disk.promised)),
    };
    Row::disk("promised", content)
}

/// The last value that an acceptor has accepted, after the one that this has replaced.
fn votes(ballots: &Ballots, me: NodeId) -> Row {
    let mut values = ballots.of_node(me).rev().filter_map(Deed::vote);
    let Some(last) = values.next() else { return Row::disk("accepted", Content::Nothing) };
    let cell = |value| Cell::new(Phrase::of(value), Tint::Of(value), value == last);
    let cells = values.find(|value| *value != last).into_iter().chain([last]).map(cell);
    Row::disk("accepted", Content::Log(cells.collect(), 0))
}
