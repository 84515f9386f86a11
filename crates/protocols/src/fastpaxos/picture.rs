//! The picture: values go from the proposers straight to the acceptors, and on to learners and
//! coordinators; beside them the table of all rounds.

use super::coordinator::is_fast;
use super::node_state::{Acceptor, Coordinator, Node, Phase, Role};
use super::protocol_info::note;
use super::{Config, Disk, FastPaxos, show};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{BallotTable, acceptor_rows, name, value};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, Grid, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, Value};

pub(super) fn illustrate(moment: &Illustrated<'_, FastPaxos>) -> Illustration {
    let (mut picture, roles) = (Illustration::default(), moment.config.roles);
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(card(moment.config, member, node, disk));
    }
    picture.structure = Structure::Tiers(Vec::from([
        nodes(roles.proposers()).collect(),
        nodes(roles.acceptors()).collect(),
        nodes(roles.coordinators()).chain(nodes(roles.learners())).collect(),
    ]));
    picture.figure = Some(Figure::Grid(rounds(moment)));
    picture
}

fn card(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let role = node.map(|node| &node.role);
    let wish = if let Some(Role::Proposer(proposer)) = role { proposer.client_value } else { None };
    let progress = progress(config, node);
    let (sign, id, count, rows) = match member.class {
        "proposer" => {
            let rows = Vec::from([Row::memory("wants", value(wish)), progress]);
            (Sign::new("Megaphone"), "proposer", config.roles.proposers, rows)
        }
        "acceptor" => {
            let rows = acceptor_rows(disk.promised, disk.accepted).into();
            (Sign::new("Stamp"), "acceptor", config.roles.acceptors, rows)
        }
        "learner" => (Sign::new("BookOpen"), "learner", config.roles.learners, [progress].into()),
        _ => (Sign::new("Gavel"), "coordinator", config.roles.coordinators, [progress].into()),
    };
    let mut card = Card::new(sign, Some(name(id, member).with("count", count)));
    card.status = node.and_then(status);
    card.tint = Some(wish.map_or(Tint::Plain, |wish| Tint::Of(wish.into())));
    card.rows = rows;
    card
}

/// The replies that a node is counting, or else the chosen value. Of the votes in a fast round,
/// those for the leading value count.
fn progress(config: &Config, node: Option<&Node>) -> Row {
    let chosen = node.and_then(|node| node.chosen).map(|vote| vote.value);
    let Some(votes) = node.and_then(|node| show::vote_count(node, config)) else {
        return Row::memory("chosen", value(chosen));
    };
    let prepares = matches!(
        node.map(|node| &node.role),
        Some(Role::Coordinator(Coordinator { phase: Phase::Preparing(_), .. }))
    );
    Row::memory(if prepares { "promises" } else { "agree" }, Content::Votes(votes))
}

fn status(node: &Node) -> Option<Phrase> {
    match &node.role {
        _ if node.chosen.is_some() => Some(Phrase::new("knows")),
        Role::Proposer(_) => None,
        Role::Learner(_) => Some(Phrase::new("waits")),
        Role::Acceptor(acceptor) => Some(acceptor_status(acceptor)),
        Role::Coordinator(coordinator) => {
            let phrase = match coordinator.phase {
                Phase::Idle => Phrase::new("stands-by"),
                Phase::Preparing(_) => Phrase::new("prepares"),
                Phase::FastRoundOpen(_) => Phrase::new("has-opened"),
                Phase::Proposing(value, _) => Phrase::new("proposes").with("value", value),
                Phase::Preempted(_) => Phrase::new("preempted"),
            };
            Some(phrase.with("ballot", coordinator.tried))
        }
    }
}

fn acceptor_status(acceptor: &Acceptor) -> Phrase {
    match acceptor.promised {
        _ if show::may_accept_any(acceptor) => Phrase::new("takes-any"),
        Ballot::NONE => Phrase::new("is-free"),
        promised => Phrase::new("is-bound").with("ballot", promised),
    }
}

/// An acceptor remembers only its last promise and vote, so the earlier ones come from the notes.
fn rounds(moment: &Illustrated<'_, FastPaxos>) -> Grid {
    let (config, mut table) = (moment.config, BallotTable::default());
    let kinds = [note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS, note::ACCEPTS_FAST];
    for (_, acceptor, told) in moment.past.notes_made_known(&kinds) {
        let [first, round, ..] = told.args;
        let is_vote = [note::ACCEPTS, note::ACCEPTS_FAST].contains(&told.kind);
        table.add(round, acceptor, if is_vote { first } else { Value::Nothing });
    }
    for (member, _, disk) in moment.nodes() {
        table.add_disk(member.id, disk.promised, disk.accepted);
    }
    let acceptors: Vec<NodeId> = nodes(config.roles.acceptors()).collect();
    let title = Phrase::new("rounds").with("fast", config.fast_quorum.enough);
    let title = title.with("classic", config.classic_quorum.enough);
    table.grid(title, &acceptors, |round| {
        let heading = Phrase::new(if is_fast(round) { "fast" } else { "classic" });
        (heading.with("ballot", round), config.quorum(round).enough)
    })
}
