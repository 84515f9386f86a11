//! What the page shows of nodes and messages.

use crate::commit::Config;
use crate::commit::disk::{Disk, TransactionState};
use crate::commit::node_state::{Node, Waiting};
use crate::commit::protocol_info::role;
use crate::shared::consensus::quorum::majority;
use alloc::vec::Vec;
use faultline_kernel::{
    CellState, Field, NodeSpec, NodeView, NumberBadge, ShortText, StatusWord, StripCell, Value,
    VoteCount,
};

/// A node, or its disk while it is down.
pub(crate) fn node_view(
    config: &Config,
    node: Option<&Node>,
    disk: &Disk,
    member: &NodeSpec,
) -> NodeView {
    let record = node.map_or(disk, |node| &node.record);
    let (transaction, state) = (record.transaction, record.state);
    NodeView {
        role: match (member.class, state) {
            ("coordinator", _) => role::COORDINATOR,
            ("acceptor", _) => role::ACCEPTOR,
            (_, TransactionState::Working) => role::PARTICIPANT,
            (_, _) if node.is_some_and(|node| node.blocked) => role::BLOCKED,
            (_, TransactionState::Prepared) => role::PREPARED,
            (_, TransactionState::PreCommitted) => role::PRE_COMMITTED,
            (_, TransactionState::Committed) => role::COMMITTED,
            (_, TransactionState::Aborted) => role::ABORTED,
        },
        badge: (transaction > 0).then_some(NumberBadge { number: transaction.into() }),
        vote_count: node.and_then(|node| vote_count(config, node, member)),
        strip: strip(transaction, state),
        marks: mark(state).filter(|_| member.class == "coordinator").into_iter().collect(),
        fields: fields(config, node, disk, member),
        ..NodeView::default()
    }
}

/// The votes that the coordinator or an acceptor has, or the acceptors that have accepted them.
fn vote_count(config: &Config, node: &Node, member: &NodeSpec) -> Option<VoteCount> {
    let all = config.participants;
    let (yes, of, enough) = if member.class == "acceptor" {
        (node.record.ballots.yes.iter().copied().collect(), all, all)
    } else if let Waiting::Votes(missing) = &node.waiting {
        (config.participants().filter(|node| !missing.contains(node)).collect(), all, all)
    } else if let Waiting::Acceptances { by, .. } = &node.waiting {
        (by.iter().copied().collect(), config.acceptors, majority(config.acceptors))
    } else {
        return None;
    };
    Some(VoteCount { yes, no: Vec::new(), of, enough })
}

/// The trip, unless the node has aborted it.
fn strip(transaction: u32, state: TransactionState) -> Vec<StripCell> {
    let cell_state = match state {
        TransactionState::Working | TransactionState::Aborted => return Vec::new(),
        TransactionState::Prepared | TransactionState::PreCommitted => CellState::Tentative,
        TransactionState::Committed => CellState::Settled,
    };
    [StripCell { hue: transaction.into(), text: ShortText::new("trip"), state: cell_state }].into()
}

fn mark(state: TransactionState) -> Option<StatusWord> {
    let id = match state {
        TransactionState::Working | TransactionState::Prepared | TransactionState::PreCommitted => {
            return None;
        }
        TransactionState::Committed => "committed",
        TransactionState::Aborted => "aborted",
    };
    Some(StatusWord { id, about: None })
}

fn fields(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> Vec<Field> {
    let transaction = (disk.transaction > 0).then_some(disk.transaction);
    let mut fields = Vec::from([Field::disk("transaction", transaction)]);
    let yes = u32::try_from(disk.ballots.yes.len()).unwrap_or(u32::MAX);
    match member.class {
        "acceptor" => fields.push(Field::disk("yes", yes)),
        _ => fields.push(Field::disk("state", word(disk.state))),
    }
    if config.acceptors > 0 {
        fields.push(Field::disk("ballot", disk.ballots.promised));
    }
    if member.class == "participant" {
        fields.push(Field::disk("booked", disk.booked));
        let free = node.map(|node| config.places.saturating_sub(node.record.booked));
        fields.push(Field::memory("free", free));
    }
    fields
}

pub(crate) fn word(state: TransactionState) -> Value {
    Value::Word(match state {
        TransactionState::Working => "working",
        TransactionState::Prepared => "prepared",
        TransactionState::PreCommitted => "precommitted",
        TransactionState::Committed => "committed",
        TransactionState::Aborted => "aborted",
    })
}
