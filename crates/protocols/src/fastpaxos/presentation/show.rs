//! What the page shows of nodes and messages.

use crate::fastpaxos::disk::Disk;
use crate::fastpaxos::node_state::{Acceptor, Coordinator, Node, Phase, Role};
use crate::fastpaxos::protocol_info::role;
use crate::fastpaxos::{Config, coordinator};
use crate::shared::consensus::ballot::{Ballot, Vote};
use crate::shared::consensus::quorum::Quorum;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, NumberBadge, StatusWord, StripCell, VoteCount,
};

/// A node, or its disk while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let round = node.map_or(disk.tried.max(disk.promised), round_of);
    NodeView {
        role: role_of(node, member),
        badge: (round != Ballot::NONE).then_some(NumberBadge { number: round.0 }),
        vote_count: node.and_then(|node| vote_count(node, config)),
        strip: strip(node, disk),
        marks: node.map_or_else(Vec::new, marks),
        fields: fields(node, disk, member),
        ..NodeView::default()
    }
}

fn role_of(node: Option<&Node>, member: &NodeSpec) -> u8 {
    match (node.map(|node| &node.role), member.class) {
        (Some(Role::Coordinator(coordinator)), _) => match coordinator.phase {
            Phase::Idle => role::COORDINATOR,
            Phase::Preparing(_) => role::PREPARING,
            Phase::FastRoundOpen(_) => role::FAST,
            Phase::Proposing(..) if coordinator::is_fast(coordinator.tried) => role::FAST,
            Phase::Proposing(..) => role::CLASSIC,
            Phase::Preempted(_) => role::PREEMPTED,
        },
        (_, "coordinator") => role::COORDINATOR,
        (_, "proposer") => role::PROPOSER,
        (_, "acceptor") => role::ACCEPTOR,
        _ => role::LEARNER,
    }
}

/// The round next to the node.
fn round_of(node: &Node) -> Ballot {
    match &node.role {
        Role::Coordinator(coordinator) => coordinator.tried,
        Role::Proposer(_) => Ballot::NONE,
        Role::Acceptor(acceptor) => acceptor.promised,
        Role::Learner(learner) => {
            learner.heard.values().max().map(|vote| vote.ballot).unwrap_or_default()
        }
    }
}

/// Promises for a coordinator in phase 1, and acceptances for it in phase 2 and for a learner. In a
/// fast round those of the value with most votes count as yes.
pub(crate) fn vote_count(node: &Node, config: &Config) -> Option<VoteCount> {
    let (yes, no, quorum): (Vec<NodeId>, Vec<NodeId>, Quorum) = match &node.role {
        Role::Coordinator(Coordinator { phase: Phase::Preparing(reports), .. }) => {
            (reports.keys().copied().collect(), Vec::new(), config.classic_quorum)
        }
        Role::Coordinator(Coordinator { phase: Phase::Proposing(_, yes), tried, .. }) => {
            (yes.clone(), Vec::new(), config.quorum(*tried))
        }
        Role::Coordinator(Coordinator { phase: Phase::FastRoundOpen(votes), .. }) => {
            let votes: Vec<_> = votes.iter().map(|(from, value)| (*from, *value)).collect();
            let (yes, no) = split_by_leading_value(&votes);
            (yes, no, config.fast_quorum)
        }
        Role::Learner(learner) if node.chosen.is_none() => {
            let last = learner.heard.values().map(|vote| vote.ballot).max()?;
            let votes = learner.heard.iter().filter(|(_, vote)| vote.ballot == last);
            let votes: Vec<_> = votes.map(|(from, vote)| (*from, vote.value)).collect();
            let (yes, no) = split_by_leading_value(&votes);
            (yes, no, config.quorum(last))
        }
        Role::Coordinator(_) | Role::Proposer(_) | Role::Acceptor(_) | Role::Learner(_) => {
            return None;
        }
    };
    Some(VoteCount { yes, no, of: quorum.of, enough: quorum.enough })
}

/// The acceptors of the value with most votes, and all others.
fn split_by_leading_value<V: PartialEq>(votes: &[(NodeId, V)]) -> (Vec<NodeId>, Vec<NodeId>) {
    let count = |value: &V| votes.iter().filter(|(_, other)| other == value).count();
    let most = votes.iter().map(|(_, value)| count(value)).max().unwrap_or(0);
    let leading = votes.iter().map(|(_, value)| value).find(|value| count(value) == most);
    let of = |yes: bool| {
        let side = votes.iter().filter(|(_, value)| (Some(value) == leading) == yes);
        side.map(|(from, _)| *from).collect()
    };
    (of(true), of(false))
}

/// The value it is concerned with, unless that is the chosen one, and then the chosen value.
fn strip(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
    let chosen = node.and_then(|node| node.chosen);
    let open = match node {
        None => disk.accepted,
        Some(node) => {
            current_vote(node).filter(|vote| chosen.is_none_or(|chosen| chosen.value != vote.value))
        }
    };
    let open = open.map(|vote| cell(vote, CellState::Tentative));
    open.into_iter().chain(chosen.map(|vote| cell(vote, CellState::Settled))).collect()
}

/// What it proposes, has a client for, has accepted, or has heard of.
fn current_vote(node: &Node) -> Option<Vote> {
    match &node.role {
        Role::Coordinator(coordinator) => match &coordinator.phase {
            Phase::Proposing(value, _) => Some(Vote { ballot: coordinator.tried, value: *value }),
            Phase::Idle | Phase::Preparing(_) | Phase::FastRoundOpen(_) | Phase::Preempted(_) => {
                None
            }
        },
        Role::Proposer(proposer) => {
            proposer.client_value.map(|value| Vote { ballot: Ballot::NONE, value })
        }
        Role::Acceptor(acceptor) => acceptor.accepted,
        Role::Learner(learner) => learner.heard.values().max().copied(),
    }
}

fn cell(vote: Vote, state: CellState) -> StripCell {
    StripCell { hue: vote.ballot.0, text: vote.value.label(), state }
}

fn marks(node: &Node) -> Vec<StatusWord> {
    let chosen = node.chosen.map(|_| StatusWord { id: "chosen", about: None });
    let own = match &node.role {
        Role::Coordinator(Coordinator { phase: Phase::Preempted(by), .. }) => {
            Some(StatusWord { id: "outbid-by", about: Some(*by) })
        }
        Role::Acceptor(acceptor) if may_accept_any(acceptor) => {
            Some(StatusWord { id: "any", about: None })
        }
        Role::Coordinator(_) | Role::Proposer(_) | Role::Acceptor(_) | Role::Learner(_) => None,
    };
    chosen.into_iter().chain(own).collect()
}

pub(crate) fn may_accept_any(acceptor: &Acceptor) -> bool {
    let voted = acceptor.accepted.map(|vote| vote.ballot).unwrap_or_default();
    acceptor.open_round > voted && acceptor.open_round >= acceptor.promised
}

fn fields(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> Vec<Field> {
    let mut fields = Vec::new();
    match member.class {
        "coordinator" => fields.push(Field::disk("tried", disk.tried)),
        "acceptor" => {
            fields.push(Field::disk("promised", disk.promised));
            fields.push(Field::disk("accepted-value", disk.accepted.map(|vote| vote.value)));
            fields.push(Field::disk("accepted-round", disk.accepted.map(|vote| vote.ballot)));
        }
        _ => {}
    }
    let Some(node) = node else { return fields };
    match &node.role {
        Role::Coordinator(coordinator) => {
            fields.push(Field::memory("wish", coordinator.client_value));
            fields.push(Field::memory("heard-of", coordinator.highest_seen));
            let proposal = current_vote(node).map(|vote| vote.value);
            fields.push(Field::memory("proposal", proposal));
        }
        Role::Proposer(proposer) => {
            fields.push(Field::memory("wish", proposer.client_value));
            let pending_requests =
                u32::try_from(proposer.pending_requests.len()).unwrap_or(u32::MAX);
            fields.push(Field::memory("clients", pending_requests));
        }
        Role::Acceptor(acceptor) => fields.push(Field::memory("open-round", acceptor.open_round)),
        Role::Learner(learner) => {
            for (acceptor, vote) in &learner.heard {
                fields.push(Field::memory("heard-value", vote.value).about(*acceptor));
            }
        }
    }
    fields.push(Field::memory("chosen", node.chosen.map(|vote| vote.value)));
    fields
}

#[cfg(test)]
mod tests;
