//! Paxos Commit: the votes that each acceptor keeps, and who has reached how many of them.

use super::{LISTED_VOTES_MAX, word};
use crate::commit::config::COORDINATOR;
use crate::commit::disk::{Disk, TransactionState};
use crate::commit::node_state::Node;
use crate::commit::protocol_info::{INFO, note};
use crate::commit::{Commit, Config};
use crate::shared::consensus::quorum::majority;
use crate::shared::declare::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Illustrated, Illustration, Phrase, Region, Row, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, VoteCount};

/// Puts the acceptors between those who vote and the one who counts, and adds their areas.
pub(super) fn add(moment: &Illustrated<'_, Commit>, picture: &mut Illustration) {
    let config = moment.config;
    if config.acceptors == 0 {
        return;
    }
    let acceptors = moment.members.iter().filter(|it| it.class == "acceptor").map(|it| it.id);
    let tiers = [config.participants().collect(), acceptors.collect(), [COORDINATOR].into()];
    picture.structure = Structure::Tiers(tiers.into());
    let deciding = deciding_acceptors(moment);
    let blocked = moment.nodes().filter(|it| it.1.is_some_and(|node| node.blocked));
    let is_apart = |few: &Vec<NodeId>| {
        let is_few = (1..majority(config.acceptors) as usize).contains(&few.len());
        is_few && deciding.iter().all(|it| few.iter().all(|node| !it.nodes.contains(node)))
    };
    let few = blocked.filter_map(|it| heard(moment, it.0.id)).find(is_apart).map(|nodes| {
        let name = Phrase::new("minority").with("count", nodes.len() as u64);
        Region::new(name.with("all", config.acceptors), nodes, Tint::Warning)
    });
    picture.regions.extend(deciding.into_iter().chain(few));
}

/// The majority of the acceptors that was heard last in this transaction.
fn deciding_acceptors(moment: &Illustrated<'_, Commit>) -> Option<Region> {
    const FINDS: [u8; 2] = [note::FINDS_ALL_VOTES, note::LACKS_VOTES];
    let kinds = [FINDS[0], FINDS[1], note::YES_IS_CHOSEN, note::NO_IS_CHOSEN, note::BEGINS];
    let (time, node, last) = moment.past.notes(&kinds).pop()?;
    let reply = match last.kind {
        note::BEGINS => return None,
        kind if FINDS.contains(&kind) => "promise",
        _ => "accepted",
    };
    let (all, mut nodes) = (moment.config.acceptors, Vec::new());
    for arrival in moment.past.arrivals(node).iter().rev().filter(|it| it.time <= time) {
        let is_reply = INFO.messages[usize::from(arrival.kind)].id == reply;
        if is_reply && nodes.len() < majority(all) as usize && !nodes.contains(&arrival.from) {
            nodes.push(arrival.from);
        }
    }
    let name = Phrase::new("majority").with("count", majority(all)).with("all", all);
    (nodes.len() == majority(all) as usize).then(|| Region::new(name, nodes, Tint::Good))
}

/// The acceptors that a node has heard from since it asked them in its last ballot.
pub(super) fn heard(moment: &Illustrated<'_, Commit>, me: NodeId) -> Option<Vec<NodeId>> {
    let mut notes = moment.past.notes(&[note::STARTS_BALLOT, note::VOTES_YES]).into_iter();
    let asked = notes.rfind(|it| it.1 == me).filter(|it| it.2.kind == note::STARTS_BALLOT)?;
    let mut all = Vec::new();
    for arrival in arrived(moment.past, &INFO, me, "promise") {
        all.extend(
            (arrival.time >= asked.0 && !all.contains(&arrival.from)).then_some(arrival.from),
        );
    }
    Some(all)
}

/// The acceptors that a participant has heard from while it is in doubt, or else its vote.
pub(super) fn reached(moment: &Illustrated<'_, Commit>, me: NodeId, node: Option<&Node>) -> Row {
    let state = node.map(Node::state);
    let Some(yes) = heard(moment, me).filter(|_| state == Some(TransactionState::Prepared)) else {
        let has_voted =
            matches!(state, Some(TransactionState::Prepared | TransactionState::Committed));
        return Row::memory(
            "voted",
            if has_voted { Content::plain(Phrase::new("yes")) } else { Content::Nothing },
        );
    };
    let (of, enough) = (moment.config.acceptors, majority(moment.config.acceptors));
    Row::memory("acceptors", Content::Votes(VoteCount { yes, no: Vec::new(), of, enough }))
}

/// It has a row for the vote of each participant.
pub(super) fn card(config: &Config, member: &NodeSpec, disk: &Disk) -> Card {
    let name = Phrase::new("acceptor").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Stamp"), Some(name));
    let yes: Vec<NodeId> = disk.ballots.yes.iter().copied().collect();
    if config.participants <= LISTED_VOTES_MAX {
        let vote =
            |voter| if yes.contains(&voter) { word("yes", Tint::Good) } else { Content::Nothing };
        let row = |voter| Row::new(Phrase::of(voter), vote(voter)).on_disk();
        card.rows = config.participants().map(row).collect();
    } else {
        let (of, enough) = (config.participants, config.participants);
        let votes = Content::Votes(VoteCount { yes, no: Vec::new(), of, enough });
        card.rows.push(Row::disk("yes-votes", votes));
    }
    (card.status, card.tint) = (Some(Phrase::new("keeps-votes")), Some(Tint::Plain));
    card
}
