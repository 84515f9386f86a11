//! What the page shows of servers and messages.

use crate::multipaxos::log::Vote;
use crate::multipaxos::node_state::{Node, Role};
use crate::multipaxos::protocol_info::role;
use crate::multipaxos::{Config, Disk, Log};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::Quorum;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::{
    CellState, Field, NodeId, NodeView, NumberBadge, ShortText, StatusWord, StripCell, Time,
    VoteCount,
};

/// How many slots are drawn next to a server.
const STRIP_MAX: u64 = 8;

/// A server, or its disk while it is down.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, disk: &Disk) -> NodeView {
    let log = node.map_or(&disk.log, |node| &node.log);
    let promised = node.map_or(disk.promised, |node| node.promised);
    let first = log.last().saturating_sub(STRIP_MAX).max(log.collected()) + 1;
    NodeView {
        role: node.map_or(role::FOLLOWER, |node| node.role.kind()),
        badge: (promised != Ballot::NONE).then_some(NumberBadge { number: promised.0 }),
        vote_count: node.and_then(|node| vote_count(node, config)),
        strip: cells(node, log, first),
        strip_before: first - 1,
        marks: node.map_or_else(Vec::new, marks),
        fields: fields(node, disk),
        ..NodeView::default()
    }
}

/// Promises for a candidate; for a leader the acceptances in its first open slot.
pub(crate) fn vote_count(node: &Node, config: &Config) -> Option<VoteCount> {
    let (yes, quorum) = match &node.role {
        Role::Candidate(candidate) => (candidate.promised, config.phase1_quorum),
        Role::Leader(leader) => (leader.proposals.front()?.accepted, config.phase2_quorum),
        Role::Follower | Role::Preempted { .. } => return None,
    };
    let Quorum { of, enough } = quorum;
    Some(VoteCount { yes: yes.iter().collect(), no: Vec::new(), of, enough })
}

/// All slots of the log.
pub(crate) fn all_cells(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
    let log = node.map_or(&disk.log, |node| &node.log);
    cells(node, log, log.collected() + 1)
}

fn cells(node: Option<&Node>, log: &Log, first: u64) -> Vec<StripCell> {
    let cell = |slot: u64| match log.vote(slot) {
        Some(vote) => vote_cell(vote, slot <= log.chosen() || leader_knows_chosen(node, slot)),
        None => StripCell { hue: 0, text: ShortText::new("hole"), state: CellState::Tentative },
    };
    (first..=log.last()).map(cell).collect()
}

fn vote_cell(vote: Vote, chosen: bool) -> StripCell {
    let state = if chosen { CellState::Settled } else { CellState::Tentative };
    StripCell { hue: vote.ballot.0, text: vote.command.label(), state }
}

/// Whether a leader knows that a slot after a hole is chosen.
pub(crate) fn leader_knows_chosen(node: Option<&Node>, slot: u64) -> bool {
    let Some(leader) = node.and_then(Node::leading) else { return false };
    let mut proposals = leader.proposals.iter();
    proposals.any(|proposal| proposal.slot == slot && proposal.chosen)
}

fn marks(node: &Node) -> Vec<StatusWord> {
    let by = match node.role {
        Role::Preempted { by } => Some(StatusWord { id: "outbid-by", about: Some(by) }),
        Role::Follower | Role::Candidate(_) | Role::Leader(_) => None,
    };
    let chosen = node.leading().map_or(node.leader_chosen, |leader| leader.chosen.upto);
    let behind = chosen > node.log.chosen();
    let behind = behind.then_some(StatusWord { id: "behind", about: None });
    by.into_iter().chain(behind).collect()
}

fn fields(node: Option<&Node>, disk: &Disk) -> Vec<Field> {
    let mut fields = alloc::vec![
        Field::disk("promised", disk.promised),
        Field::disk("chosen-slots", disk.log.chosen()),
        Field::disk("collected-slots", disk.log.collected()),
        Field::disk("last-slot", disk.log.last()),
    ];
    let Some(node) = node else { return fields };
    fields.push(Field::memory("variables", node.store.label()));
    fields.push(Field::memory("leader", node.leader));
    if let Some(lease) = node.granted_lease {
        let until = Field::memory("lease-until", lease.until.since(Time::ZERO));
        fields.push(Field { of: lease.leader, ..until });
    }
    let Some(leader) = node.leading() else { return fields };
    fields.push(Field::memory("next-slot", leader.next_slot));
    fields.push(Field::memory("clients", leader.queue.len() as u64));
    for (server, sent) in (0..).map(NodeId).zip(&leader.last_grant) {
        if let Some(sent) = sent {
            let sent = Field::memory("lease-asked", sent.since(Time::ZERO));
            fields.push(sent.about(server));
        }
    }
    fields
}

pub(crate) fn whole_field(node: Option<&Node>, disk: &Disk, id: &str) -> Option<Vec<WholeValue>> {
    match id {
        "variables" => Some(node?.store.whole_values()),
        "newest" => Some(newest_values(node, disk)),
        _ => None,
    }
}

/// The variables after all accepted commands, chosen or not.
fn newest_values(node: Option<&Node>, disk: &Disk) -> Vec<WholeValue> {
    let (mut store, log, applied) = match node {
        Some(node) => (node.store.clone(), &node.log, node.log.chosen()),
        None => ((*disk.store).clone(), &disk.log, disk.log.collected()),
    };
    for vote in (applied + 1..=log.last()).filter_map(|slot| log.vote(slot)) {
        store.apply(vote.command, true);
    }
    store.whole_values()
}

pub(crate) fn log_indexes(node: Option<&Node>, disk: &Disk) -> Range<u64> {
    let log = node.map_or(&disk.log, |node| &node.log);
    log.collected() + 1..log.last() + 1
}

pub(crate) fn log_entry(node: Option<&Node>, disk: &Disk, slot: u64) -> Option<LogEntry> {
    let log = node.map_or(&disk.log, |node| &node.log);
    let vote = log.vote(slot)?;
    let is_chosen = slot <= log.chosen() || leader_knows_chosen(node, slot);
    Some(LogEntry::new(vote.ballot.0, vote.command.in_log(), is_chosen))
}

#[cfg(test)]
mod tests;
