//! What each proposer wants and each acceptor has promised and accepted.

use super::super::disk::Disk;
use super::super::node_state::{Node, Phase};
use super::super::show;
use super::Moment;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{acceptor_rows, fill, name, value};
use alloc::vec::Vec;
use faultline_kernel::NodeSpec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};

pub(super) fn all(moment: &Moment<'_>) -> Vec<Card> {
    moment.nodes().map(|(member, node, disk)| card(member, node, disk)).collect()
}

fn card(member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let wish = proposer.and_then(|proposer| proposer.client_value);
    let named = |id| Some(name(id, member));
    let saved = acceptor_rows(disk.promised, disk.accepted);
    let mut card = Card::default();
    (card.sign, card.name, card.rows) = match member.class {
        "proposer" => {
            let rows = [Row::memory("wants", value(wish)), progress(node)];
            (Some(Sign::new("Megaphone")), named("proposer"), rows.into())
        }
        "acceptor" => (Some(Sign::new("Stamp")), named("acceptor"), saved.into()),
        "learner" => (Some(Sign::new("BookOpen")), named("learner"), Vec::new()),
        _ => {
            let [promised, accepted] = saved;
            (Some(Sign::SERVER), None, [promised, accepted, progress(node)].into())
        }
    };
    card.status = node.map(|node| proposer_status(node).unwrap_or_else(|| status(node)));
    let concern = node.and_then(Node::proposal).map(|it| it.value).or(wish);
    card.tint = Some(concern.map_or(Tint::Plain, |value| Tint::Of(value.into())));
    fill(&mut card, node.and_then(|node| node.chosen).or(disk.accepted));
    card
}

/// The replies that a node is counting, or else the chosen value.
fn progress(node: Option<&Node>) -> Row {
    let Some(votes) = node.and_then(show::vote_count) else {
        return Row::memory("chosen", value(node.and_then(|it| it.chosen).map(|it| it.value)));
    };
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let prepares = proposer.is_some_and(|it| matches!(it.phase, Phase::Preparing { .. }));
    Row::memory(if prepares { "promises" } else { "accepted" }, Content::Votes(votes))
}

fn status(node: &Node) -> Phrase {
    match (node.chosen, &node.acceptor, &node.learner) {
        (Some(vote), ..) => Phrase::new("knows").with("value", vote.value),
        (_, Some(it), _) if it.promised == Ballot::NONE => Phrase::new("is-free"),
        (_, Some(it), _) => Phrase::new("is-bound").with("ballot", it.promised),
        (_, _, Some(_)) => Phrase::new("waits"),
        (_, _, None) => Phrase::new("is-idle"),
    }
}

fn proposer_status(node: &Node) -> Option<Phrase> {
    let proposer = node.proposer.as_ref()?;
    let phrase = match proposer.phase {
        Phase::Idle => return None,
        Phase::Preparing { .. } => Phrase::new("prepares").with("value", proposer.client_value),
        Phase::Proposing { value, .. } => Phrase::new("proposes").with("value", value),
        Phase::Preempted { .. } => Phrase::new("preempted"),
        Phase::Deferring { .. } => Phrase::new("gives-way"),
    };
    Some(phrase.with("ballot", proposer.tried))
}
