//! Each node with what it is doing. The figure has what the acceptors hold.

use super::super::show;
use super::Moment;
use crate::fastpaxos::node_state::{Acceptor, Coordinator, Node, Phase, Role};
use crate::fastpaxos::{Config, Disk};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{fill, name};
use alloc::vec::Vec;
use faultline_kernel::NodeSpec;
use faultline_kernel::illustration::{Card, Phrase, Sign, Tint};

pub(super) fn all(moment: &Moment<'_>) -> Vec<Card> {
    moment.nodes().map(|(member, node, disk)| card(moment.config, member, node, disk)).collect()
}

fn card(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let (sign, id, count) = match member.class {
        "proposer" => (Sign::new("Megaphone"), "proposer", config.roles.proposers),
        "acceptor" => (Sign::new("Stamp"), "acceptor", config.roles.acceptors),
        "learner" => (Sign::new("BookOpen"), "learner", config.roles.learners),
        _ => (Sign::new("Gavel"), "coordinator", config.roles.coordinators),
    };
    let concern = match node.map(|node| &node.role) {
        Some(Role::Proposer(proposer)) => proposer.client_value,
        Some(Role::Coordinator(Coordinator { phase: Phase::Proposing(value, _), .. })) => {
            Some(*value)
        }
        Some(Role::Coordinator(_) | Role::Acceptor(_) | Role::Learner(_)) | None => None,
    };
    let mut card = Card::new(sign, Some(name(id, member).with("count", count)));
    card.status = node.map(status);
    card.tint = Some(concern.map_or(Tint::Plain, |value| Tint::Of(value.into())));
    if let Some(Role::Acceptor(acceptor)) = node.map(|node| &node.role)
        && acceptor.promised < disk.promised
        && disk.accepted.is_none()
    {
        card.status = Some(Phrase::new("forgets").with("ballot", disk.promised));
        card.tint = Some(Tint::Warning);
    }
    fill(&mut card, node.and_then(|node| node.chosen).or(disk.accepted));
    card
}

fn status(node: &Node) -> Phrase {
    if let Some(vote) = node.chosen {
        return Phrase::new("knows").with("value", vote.value);
    }
    match &node.role {
        Role::Proposer(proposer) => match proposer.client_value {
            Some(value) => Phrase::new("wants").with("value", value),
            None => Phrase::new("is-idle"),
        },
        Role::Learner(_) => Phrase::new("undecided"),
        Role::Acceptor(acceptor) => acceptor_status(acceptor),
        Role::Coordinator(coordinator) => {
            let phrase = match coordinator.phase {
                Phase::Idle => Phrase::new("stands-by"),
                Phase::Preparing(_) => Phrase::new("prepares"),
                Phase::FastRoundOpen(_) => Phrase::new("has-opened"),
                Phase::Proposing(value, _) => Phrase::new("proposes").with("value", value),
                Phase::Preempted(_) => Phrase::new("preempted"),
            };
            phrase.with("ballot", coordinator.tried)
        }
    }
}

fn acceptor_status(acceptor: &Acceptor) -> Phrase {
    match (acceptor.accepted, acceptor.promised) {
        _ if show::may_accept_any(acceptor) => Phrase::new("takes-any"),
        (Some(vote), _) => Phrase::new("holds").with("value", vote.value),
        (None, Ballot::NONE) => Phrase::new("no-promise"),
        (None, promised) => Phrase::new("has-promised").with("ballot", promised),
    }
}
