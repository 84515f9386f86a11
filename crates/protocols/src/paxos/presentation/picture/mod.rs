//! The views. All are drawn from the deeds of the run, which this file reads from the notes.

mod decision;
mod duel;
mod graph;
mod leadership;
mod quorums;
mod roles;
mod table;
mod timeline;
mod traffic;

use crate::paxos::Paxos;
use crate::paxos::protocol_info::note;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{
    Act, Ballots, CastVote, Deed, add_disk, ballot_in, read_deeds,
};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Density, Figure, FigurePlace, Illustrated, Illustration, Lanes, Noted, Tint, TokenReader, Trail,
};
use faultline_kernel::{Choice, NodeId};

type Moment<'a> = Illustrated<'a, Paxos>;

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// The proposers above the acceptors, on their sides of a partition.
    Graph,
    /// The nodes beside a table of what each acceptor has answered in each ballot.
    Ballots,
    /// The acceptors with their promises and votes, and areas around the quorums.
    Quorums,
    /// The ballots along the time, with their messages.
    Timeline,
    /// The latest ballots of competing proposers, as one acceptor sees them.
    Duel,
    /// What each node is asked for, and what it decides.
    Decision,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let ballots = ballots(moment);
    let mut picture = match moment.view() {
        View::Graph => quorums::in_graph(moment, &ballots),
        View::Ballots => table::picture(moment, &ballots),
        View::Quorums => quorums::picture(moment, &ballots),
        View::Timeline => timeline::picture(moment, &ballots),
        View::Duel => duel::picture(moment, &ballots),
        View::Decision => decision::picture(moment, &ballots),
    };
    if matches!(moment.view(), View::Graph) {
        picture.tokens = Some(TokenReader(traffic::token));
    } else {
        picture.cards.iter_mut().flat_map(|card| &mut card.rows).for_each(graph::put_in_words);
    }
    picture.has_much_traffic = true;
    picture.has_quiet_clients = true;
    picture.groups_by_side = true;
    picture
}

fn ballots(moment: &Moment<'_>) -> Ballots {
    const SAVED: &[u8] = &[note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS];
    const OTHERS: &[u8] = &[
        note::PREPARES,
        note::PROPOSES,
        note::ADOPTS,
        note::IGNORES,
        note::REFUSES_ACCEPT,
        note::IS_PREEMPTED,
        note::BACKS_OFF,
        note::DEFERS,
        note::HAS_ACCEPTED,
        note::FORGETS_PROMISE,
        note::LEARNS,
        note::IS_TOLD,
    ];
    let mut deeds = read_deeds(moment, SAVED, OTHERS, deed);
    for (member, _, disk) in moment.nodes() {
        add_disk(&mut deeds, member.id, moment.now, disk.promised, disk.accepted);
    }
    let acceptors = nodes(moment.config.roles.acceptors()).collect();
    Ballots::new(deeds, acceptors, &|_| moment.config.phase2_quorum.enough, Tint::Of)
}

fn deed(noted: &Noted) -> Deed {
    let (ballot, value) = (ballot_in(noted, "ballot"), noted.value("value"));
    let accepted = ballot_in(noted, "accepted");
    let (ballot, act) = match noted.kind {
        note::PREPARES => (ballot, Act::Starts),
        note::PROPOSES | note::ADOPTS | note::IGNORES => (ballot, Act::Proposes(value)),
        note::PROMISES => (ballot, Act::Promises(None)),
        note::PROMISES_AND_REPORTS => {
            (ballot, Act::Promises(Some(CastVote { ballot: accepted, value })))
        }
        note::ACCEPTS => (ballot, Act::Accepts(value)),
        note::HAS_ACCEPTED => (accepted, Act::Accepts(value)),
        note::REFUSES_ACCEPT => (ballot, Act::Refuses(value)),
        note::FORGETS_PROMISE => (ballot_in(noted, "promised"), Act::Forgets),
        note::LEARNS | note::IS_TOLD => (Ballot::NONE, Act::Learns(value)),
        note::BACKS_OFF => (ballot, Act::Waits),
        note::DEFERS => (ballot, Act::Defers),
        _ => (ballot, Act::Stops),
    };
    Deed::new(noted, ballot, act, noted.node_id("proposer").or(noted.node_id("leader")))
}

/// The first proposer, these acceptors, and then further proposers. So the arrows of two rivals do
/// not cross each other's lanes.
fn between_proposers(moment: &Moment<'_>, acceptors: Vec<NodeId>) -> Lanes {
    const PROPOSERS_MAX: usize = 3;
    let proposers: Vec<NodeId> = nodes(moment.config.roles.proposers()).collect();
    let mut order = moment.subject.choose(&proposers, PROPOSERS_MAX);
    order.retain(|proposer| !acceptors.contains(proposer));
    let after_first = order.len().min(1);
    order.splice(after_first..after_first, acceptors);
    if moment.config.roles.shared {
        order.sort_unstable();
    }
    let mut lanes = Lanes::new(order);
    lanes.sets_others_aside = true;
    lanes
}

fn of_lanes(moment: &Moment<'_>, ballots: &Ballots, mut lanes: Lanes) -> Illustration {
    lanes.events.sort_by_key(|event| event.time);
    lanes.bars.sort_by_key(|bar| bar.from);
    let mut picture = graph::quiet_nodes(moment, ballots);
    picture.density = match lanes.nodes.len() {
        ..=3 => Some(Density::Medium),
        4..=9 => Some(Density::Dense),
        _ => None,
    };
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// An arrow from each proposer to those that have accepted its value: in a ballot that has chosen
/// it, or else in the last one with a vote.
fn sources(ballots: &Ballots) -> Vec<Trail> {
    let last = ballots.deeds.iter().rfind(|deed| deed.vote().is_some()).map(|deed| deed.ballot);
    let choices = ballots.first_choices();
    let is_shown = |ballot| Some(ballot) == last || choices.iter().any(|it| it.ballot == ballot);
    let mut trails: Vec<Trail> = Vec::new();
    for vote in ballots.deeds.iter().rev().filter(|deed| is_shown(deed.ballot)) {
        let (Some(value), Some(proposer)) = (vote.vote(), vote.peer) else { continue };
        let is_new = trails.iter().all(|trail| trail.from != proposer || trail.to != vote.node);
        if is_new && proposer != vote.node {
            trails.push(Trail::arrow(proposer, vote.node, Tint::Of(value)));
        }
    }
    trails
}
