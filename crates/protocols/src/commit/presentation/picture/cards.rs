//! Each node with what it waits for, and its most important row. The views add the others.

use super::Moment;
use crate::commit::config::COORDINATOR;
use crate::commit::disk::{Disk, TransactionState};
use crate::commit::message;
use crate::commit::node_state::{Node, Waiting};
use crate::commit::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeId, NodeSpec, VoteCount};

/// The companies, in the order of the participants. The texts select by their numbers.
const SIGNS: [Sign; 9] = [
    Sign::new("Plane"),
    Sign::new("Hotel"),
    Sign::new("Car"),
    Sign::new("TrainFront"),
    Sign::new("Ship"),
    Sign::new("Bus"),
    Sign::new("Landmark"),
    Sign::new("Drama"),
    Sign::new("Utensils"),
];
/// The votes of more participants are only counted.
pub(super) const LISTED_MAX: u32 = 4;
/// The colours of knowing that all have voted yes, and of an abort.
pub(super) const ALL_YES: Tint = Tint::Hue(1);
pub(super) const ABORT: Tint = Tint::Hue(2);

pub(super) fn all(moment: &Moment<'_>) -> Vec<Card> {
    let cards = moment.nodes().map(|(member, node, disk)| match member.class {
        "coordinator" => coordinator(moment, node, disk),
        "participant" => participant(moment, member, node, disk),
        _ => acceptor(member),
    });
    cards.collect()
}

pub(super) fn word(id: &'static str, tint: Tint) -> Content {
    Content::Words(Phrase::new(id), tint)
}

fn coordinator(moment: &Moment<'_>, node: Option<&Node>, disk: &Disk) -> Card {
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("coordinator")));
    let aborts = moment.in_flight.iter().any(|(from, _, sent)| {
        *from == COORDINATOR && sent.content == message::Content::Outcome { commit: false }
    });
    let at_rest = if aborts { "announces-abort" } else { "is-idle" };
    card.status = node.map(|node| Phrase::new(status(node).unwrap_or(at_rest)));
    let decision = match disk.state.outcome() {
        Some(true) => word("commit", Tint::Good),
        Some(false) => word("abort", ABORT),
        None => word("undecided", Tint::Quiet),
    };
    card.rows.push(Row::disk("decision", decision));
    card.is_filled = node.is_some_and(|node| node.blocked);
    card.tint = card.is_filled.then_some(Tint::Warning);
    card
}

fn participant(moment: &Moment<'_>, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let numbered = |id| Phrase::new(id).with("number", member.rank + 1);
    let sign = SIGNS.get(member.rank as usize).copied().unwrap_or(Sign::SERVER);
    let mut card = Card::new(sign, Some(numbered("company")));
    let record = node.map_or(disk, |node| &node.record);
    let state = current_state(moment, record);
    let place = match state {
        TransactionState::Prepared | TransactionState::PreCommitted => word("held", Tint::Warning),
        TransactionState::Committed => word("booked", Tint::Good),
        _ if record.booked >= moment.config.places => word("sold-out", Tint::Plain),
        TransactionState::Working | TransactionState::Aborted => word("free", Tint::Plain),
    };
    let row = Row::new(numbered("place"), place);
    card.rows.push(if record.state == disk.state { row.on_disk() } else { row });
    let Some(node) = node else { return card };
    let at_rest = (state == TransactionState::Working).then_some("has-not-voted");
    card.status = status(node).or(at_rest).map(Phrase::new);
    card.tint = match state {
        _ if state != record.state => Some(Tint::Plain),
        TransactionState::Aborted => Some(ABORT),
        TransactionState::PreCommitted => Some(ALL_YES),
        TransactionState::Working | TransactionState::Prepared | TransactionState::Committed => {
            None
        }
    };
    card.is_filled = node.blocked || state.outcome().is_some();
    card
}

/// The outcome of an earlier trip is left out, because it would look like that of the current one.
pub(super) fn current_state(moment: &Moment<'_>, record: &Disk) -> TransactionState {
    let is_earlier = record.transaction < moment.storages[COORDINATOR.index()].disk.transaction;
    if is_earlier && !record.state.is_in_doubt() { TransactionState::Working } else { record.state }
}

fn acceptor(member: &NodeSpec) -> Card {
    let name = Phrase::new("acceptor").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Stamp"), Some(name));
    card.status = Some(Phrase::new("keeps-votes"));
    card.tint = Some(Tint::Plain);
    card
}

/// What a node is waiting for.
fn status(node: &Node) -> Option<&'static str> {
    Some(match node.waiting {
        _ if node.blocked => "is-blocked",
        Waiting::Idle => return None,
        Waiting::Votes(_) => "collects-votes",
        Waiting::PreCommits(_) => "precommits",
        Waiting::Acknowledgements(_) => "announces",
        Waiting::Outcome if node.state() == TransactionState::PreCommitted => "knows-all-yes",
        Waiting::Outcome => "is-prepared",
        Waiting::Reports(_) => "inquires",
        Waiting::Promises(_) | Waiting::Acceptances { .. } => "needs-acceptors",
    })
}

/// A row for each vote as the coordinator knows it. Only its last note says which made it abort.
pub(super) fn votes(moment: &Moment<'_>) -> Vec<Row> {
    if moment.config.participants > LISTED_MAX {
        return [counted_votes(moment)].into();
    }
    let last = moment.notes(&[note::BEGINS, note::HEARS_NO, note::LACKS_VOTE]).pop();
    let vote = |node: &Node, voter| {
        let reason = last.filter(|noted| noted.node_id("participant") == Some(voter));
        match reason.map(|noted| noted.kind) {
            _ if has_yes(node, voter) => word("yes", Tint::Good),
            Some(note::HEARS_NO) => word("no", Tint::Warning),
            Some(note::LACKS_VOTE) => word("is-late", Tint::Warning),
            _ if matches!(node.waiting, Waiting::Votes(_)) => word("is-asked", Tint::Quiet),
            _ => Content::Nothing,
        }
    };
    let row = |voter| {
        let vote = moment.memory(COORDINATOR).map(|node| vote(node, voter));
        Row::new(Phrase::of(voter), vote.unwrap_or_default())
    };
    moment.config.participants().map(row).collect()
}

/// The yes votes that the coordinator has, unless a crash or an abort has made it forget them.
pub(super) fn counted_votes(moment: &Moment<'_>) -> Row {
    let began = moment.notes(&[note::BEGINS]).pop().map(|begins| begins.time);
    let crashes = moment.past.crashes();
    let has_crashed =
        crashes.iter().any(|(time, node)| *node == COORDINATOR && Some(*time) >= began);
    let node = moment.memory(COORDINATOR).filter(|node| node.state().outcome() != Some(false));
    let Some(node) = node.filter(|_| !has_crashed) else {
        return Row::memory("votes", Content::Nothing);
    };
    let yes = moment.config.participants().filter(|voter| has_yes(node, *voter));
    Row::memory("yes-votes", of_all(moment, yes.collect()))
}

/// These yes votes, where those of all participants are needed.
pub(super) fn of_all(moment: &Moment<'_>, yes: Vec<NodeId>) -> Content {
    let all = moment.config.participants;
    Content::Votes(VoteCount { yes, no: Vec::new(), of: all, enough: all })
}

/// Whether the coordinator knows that a participant has voted yes.
fn has_yes(node: &Node, voter: NodeId) -> bool {
    matches!(&node.waiting, Waiting::Votes(missing) if !missing.contains(&voter))
        || matches!(node.state(), TransactionState::PreCommitted | TransactionState::Committed)
}
