//! Paxos Commit: who has reached how many of the acceptors.

use super::Moment;
use crate::commit::config::COORDINATOR;
use crate::commit::disk::TransactionState;
use crate::commit::node_state::{Node, Waiting};
use crate::commit::protocol_info::{INFO, note};
use crate::shared::consensus::ballot_deeds::distinct;
use crate::shared::consensus::quorum::majority;
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Content, Illustration, Phrase, Region, Row, Structure, Tint};
use faultline_kernel::{NodeId, VoteCount};

/// Puts the acceptors between those who vote and the one who counts, with their areas.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    for (card, (member, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
        match member.class {
            "coordinator" => card.rows.push(coordinator_row(moment, node)),
            "participant" => {
                card.box_lines = None;
                card.rows.extend(participant_row(moment, member.id, node));
            }
            _ => {}
        }
    }
    let tiers =
        [config.participants().collect(), config.acceptors().collect(), [COORDINATOR].into()];
    picture.structure = Structure::Tiers(tiers.into());
    // The coordinator is only one of those who may decide, so no line leads to it.
    picture.trails = Some(Vec::new());
    picture.has_quiet_clients = true;
    let region = |id, nodes: Vec<NodeId>, tint| {
        let name = Phrase::new(id).with("count", nodes.len() as u64).with("all", config.acceptors);
        Region::new(name, nodes, tint)
    };
    let deciding = deciding(moment).unwrap_or_default();
    let is_apart = |few: &Vec<NodeId>| {
        let is_few = !few.is_empty() && !config.is_majority(few.len());
        is_few && few.iter().all(|acceptor| !deciding.contains(acceptor))
    };
    let blocked = moment.nodes().filter(|(_, node, _)| node.is_some_and(|node| node.blocked));
    let few = blocked.filter_map(|(member, ..)| heard(moment, member.id)).find(is_apart);
    picture
        .regions
        .extend((!deciding.is_empty()).then(|| region("majority", deciding, Tint::Good)));
    picture.regions.extend(few.map(|few| region("minority", few, Tint::Warning)));
}

/// The majority of the acceptors that was heard last in this transaction.
fn deciding(moment: &Moment<'_>) -> Option<Vec<NodeId>> {
    const KINDS: &[u8] = &[
        note::BEGINS,
        note::FINDS_ALL_VOTES,
        note::LACKS_VOTES,
        note::YES_IS_CHOSEN,
        note::NO_IS_CHOSEN,
    ];
    let last = moment.notes(KINDS).pop()?;
    let reply = match last.kind {
        note::BEGINS => return None,
        note::FINDS_ALL_VOTES | note::LACKS_VOTES => "promise",
        _ => "accepted",
    };
    let replies = arrived(moment.past, &INFO, last.node, reply);
    let senders =
        distinct(replies.iter().rev().filter(|it| it.time <= last.time).map(|it| it.from));
    senders.get(..majority(moment.config.acceptors) as usize).map(Vec::from)
}

/// The acceptors that a node has heard from since it asked them in its last ballot.
fn heard(moment: &Moment<'_>, me: NodeId) -> Option<Vec<NodeId>> {
    let mut notes = moment.notes(&[note::STARTS_BALLOT, note::VOTES_YES]).into_iter();
    let asked =
        notes.rfind(|noted| noted.node == me).filter(|it| it.kind == note::STARTS_BALLOT)?;
    let promises = arrived(moment.past, &INFO, me, "promise");
    Some(distinct(promises.iter().filter(|it| it.time >= asked.time).map(|it| it.from)))
}

fn reached(moment: &Moment<'_>, yes: Vec<NodeId>) -> Content {
    let of = moment.config.acceptors;
    Content::Votes(VoteCount { yes, no: Vec::new(), of, enough: majority(of) })
}

/// The acceptors that have answered it in its present ballot.
fn coordinator_row(moment: &Moment<'_>, node: Option<&Node>) -> Row {
    let answered = node.and_then(|node| {
        if let Waiting::Acceptances { by, .. } = &node.waiting {
            Some(by.iter().copied().collect())
        } else if let Waiting::Promises(by) = &node.waiting {
            Some(by.keys().copied().collect())
        } else {
            node.blocked.then(|| heard(moment, COORDINATOR).unwrap_or_default())
        }
    });
    Row::memory("acceptors", answered.map(|yes| reached(moment, yes)).unwrap_or_default())
}

/// The acceptors that it has heard from while it is in doubt.
fn participant_row(moment: &Moment<'_>, me: NodeId, node: Option<&Node>) -> Option<Row> {
    let is_in_doubt = node?.state() == TransactionState::Prepared;
    let row = Row::memory("acceptors", reached(moment, heard(moment, me)?));
    is_in_doubt.then_some(row)
}
