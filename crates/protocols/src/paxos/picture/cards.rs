//! What each proposer wants and each acceptor has promised and accepted.

use super::super::disk::Disk;
use super::super::node_state::{Node, Phase, Proposer};
use super::super::{Config, show};
use super::Moment;
use super::votes::as_proposer;
use crate::shared::consensus::ballot::{Ballot, Decree};
use crate::shared::consensus::ballot_picture::{fill, name, replies, value};
use alloc::vec::Vec;
use faultline_kernel::NodeSpec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};

/// Which rows the cards have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rows {
    /// None: a figure has the values.
    None,
    /// The vote of an acceptor, and the replies that a proposer counts.
    Few,
    /// The same, and what a proposer wants.
    All,
}

pub(super) fn all(moment: &Moment<'_>, rows: Rows) -> Vec<Card> {
    let card = |(member, node, disk)| {
        let mut card = card(moment.config, (member, node, disk), rows);
        match rows {
            _ if moment.config.roles.shared => {}
            Rows::None => card.rows.clear(),
            Rows::Few => card.rows.retain(|row| row.label != Phrase::new("wants")),
            Rows::All => {}
        }
        card
    };
    moment.nodes().map(card).collect()
}

fn card(
    config: &Config,
    (member, node, disk): (&NodeSpec, Option<&Node>, &Disk),
    rows: Rows,
) -> Card {
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let wish = proposer.and_then(|proposer| proposer.client_value);
    let named = |id| Some(name(id, member));
    let mut card = Card::default();
    card.status = node.map(|node| proposer_status(node).unwrap_or_else(|| status(node)));
    (card.sign, card.name, card.rows) = match member.class {
        "proposer" => {
            let rows = [Row::memory("wants", value(wish)), progress(node)];
            (Some(Sign::new("Megaphone")), named("proposer"), rows.into())
        }
        "acceptor" => (
            Some(Sign::new("Stamp")),
            named("acceptor"),
            [Row::disk("accepted", value(disk.accepted.map(|vote| vote.value)))].into(),
        ),
        "learner" => (Some(Sign::new("BookOpen")), named("learner"), Vec::new()),
        _ => {
            let own = |turn| member.rank + 1 + turn * config.roles.acceptors;
            let ballots = Phrase::new("own-ballots").with("first", own(0)).with("second", own(1));
            card.status = node.map(|_| ballots.with("third", own(2)));
            card.status.take_if(|_| config.sabotage.share_ballots);
            (Some(Sign::SERVER), None, roles(node, disk))
        }
    };
    card.is_idle = member.class == "learner" && rows != Rows::None;
    let is_active = |it: &Proposer| !matches!(it.phase, Phase::Idle | Phase::Deferring { .. });
    if config.leader_timeout.is_some()
        && proposer.is_some_and(|it| member.rank == 0 || is_active(it))
    {
        let words = if member.rank == 0 { "leads" } else { "leads-too" };
        (card.sign, card.status) = (Some(Sign::CROWN), Some(Phrase::new(words)));
    }
    let concern = node.and_then(Node::proposal).map(|it| it.value).or(wish);
    card.tint = Some(concern.map_or(Tint::Plain, |value| Tint::Of(value.into())));
    fill(&mut card, node.and_then(|node| node.chosen).or(disk.accepted));
    card
}

/// A row for each role of a server that has all three.
fn roles(node: Option<&Node>, disk: &Disk) -> Vec<Row> {
    let said = |id, value: Option<Decree>| {
        value.map_or(Content::Nothing, |it| {
            Content::Words(Phrase::new(id).with("value", it), Tint::Of(it.into()))
        })
    };
    let held = match disk.accepted {
        None if disk.promised != Ballot::NONE => {
            Content::plain(Phrase::new("has-promised").with("ballot", disk.promised))
        }
        accepted => said("holds", accepted.map(|vote| vote.value)),
    };
    let learned = node.and_then(|node| node.chosen).map(|vote| vote.value);
    Vec::from([
        Row::memory("as-proposer", as_proposer(node)),
        Row::disk("as-acceptor", held),
        Row::memory("as-learner", said("knows", learned)),
    ])
}

/// The promises that a node is counting, or else the chosen value.
fn progress(node: Option<&Node>) -> Row {
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let prepares = proposer.is_some_and(|it| matches!(it.phase, Phase::Preparing { .. }));
    match node.and_then(show::vote_count).filter(|_| prepares) {
        Some(votes) => Row::memory("promises", replies(&votes)),
        None => Row::memory("chosen", value(node.and_then(|it| it.chosen).map(|it| it.value))),
    }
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
