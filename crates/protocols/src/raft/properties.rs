//! The checker: what must hold at every moment, over the whole run.
//!
//! After each event it compares a few numbers of the server that was involved with those from
//! before. Most events change none of them, so the work is in proportion to what has changed. While
//! no property is violated it relies on log matching: index and term identify an entry and all
//! before it. Afterwards it takes no such shortcut, so that each further violation is found too.
//! Nor does it if followers skip the consistency check, on which log matching rests.
//!
//! Three properties are about disks. They look at writes that are durable. Memory may be ahead of
//! the disk, and a crash may take that back, because no other server has learned of it.
//! A server that loses its disk violates these properties, since Raft depends on stable storage.
//!
//! A violation names the server that was involved, and another one if its log, entry or answer
//! contradicts the first.

mod applied;
mod committed;
mod held_back;
mod find_connected_majority;
mod log_properties;
mod reference_state_machine;
mod liveness;
mod reads;
mod votes;

use super::config::BATCH_MAX;
use super::protocol_info::property;
use super::{Configuration, Disk, Entry, EntryId, Node, Raft, Role};
use crate::shared::kv::fresh_reads::FreshReads;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use applied::Branches;
use committed::{Commit, CommittedEntry, ElectedLeader};
use faultline_kernel::{ClusterState, CowVec, NodeId, PropertyChecker, Violations};
use held_back::HeldBack;
use liveness::LivenessState;
use log_properties::SeenEntry;
use reads::Clients;
use reference_state_machine::ReferenceStateMachine;
use votes::PastVotes;

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each server as it was after its last event.
    observed: Vec<ObservedNode>,
    /// What else is known of each server.
    servers: Vec<ServerRecord>,
    /// The properties that have been violated, as a set of bits.
    broken: u16,
    /// The leaders, in the order in which they were elected.
    leaders: CowVec<ElectedLeader, 4>,
    /// The highest of their terms.
    highest_term: u32,
    /// Every vote.
    votes: PastVotes,
    /// The first entry that was committed at each index.
    committed: CowVec<CommittedEntry>,
    /// The other commits, in the order of their indexes: of another entry, of the same one in an
    /// earlier term, or after a gap. There are few unless a rule is broken.
    other_commits: Rc<Vec<Commit>>,
    /// What the state machines must hold after the entries in `committed`.
    reference_model: Rc<ReferenceStateMachine>,
    /// What the servers have applied that have left that sequence.
    branches: Branches,
    /// The configuration of the server that was the first to commit the newest entry.
    configuration: Configuration,
    /// The writes that have taken effect, and which of them were acknowledged.
    writes: FreshReads<Entry>,
    /// The first entry that any log had at each index, and the server with that log.
    seen: CowVec<(SeenEntry, NodeId)>,
    /// The entries of other terms that logs had at an index; there are few.
    seen_in_other_terms: Rc<BTreeMap<(u64, u32), (SeenEntry, NodeId)>>,
    /// When there was progress last.
    progress: LivenessState,
}

/// The numbers by which a change of a server is noticed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct ObservedNode {
    up: bool,
    leads: bool,
    term: u32,
    vote: Option<NodeId>,
    log_end: EntryId,
    commit_index: u64,
    last_applied: u64,
    snapshot_index: u64,
    /// A checksum of its snapshot while it has applied nothing after it; otherwise 0. Under a
    /// broken rule a server may install another snapshot with the same index.
    restored: u64,
    changes: u64,
    reads_asked: u64,
    reads_served: u64,
    disk_term: u32,
    disk_vote: Option<NodeId>,
    disk_end: EntryId,
    disk_snapshot_index: u64,
}

/// What the checker remembers of a server beyond its present state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct ServerRecord {
    /// Its last vote, with the term, until its disk has a later term.
    vote: Option<(u32, NodeId)>,
    clients: Clients,
    /// Its votes and answers that wait for its disk.
    held_back: VecDeque<HeldBack>,
}

/// The server that was involved in an event, before and after.
struct NodeCheck<'a> {
    server: NodeId,
    before: ObservedNode,
    after: ObservedNode,
    cluster: &'a ClusterState<'a, Raft>,
    violations: &'a mut Violations,
    /// The properties that have been violated, as a set of bits.
    broken: u16,
}

impl PropertyChecker<Raft> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Raft>,
        violations: &mut Violations,
    ) {
        if self.observed.len() != cluster.storages.len() {
            self.servers.resize(cluster.storages.len(), ServerRecord::default());
            self.observed.resize(cluster.storages.len(), ObservedNode::default());
        }
        check_changes(self, changed, cluster, violations);
        liveness::check(self, changed, cluster, violations);
    }
}

fn check_changes(
    checker_state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Raft>,
    violations: &mut Violations,
) {
    let before = checker_state.observed[changed.index()];
    let node = cluster.node(changed);
    let after = ObservedNode::at(node, cluster.disk(changed), before);
    let broken = checker_state.broken;
    if before == after && !logs_may_change_unseen(broken, cluster) {
        return;
    }
    checker_state.observed[changed.index()] = after;
    let mut node_check = NodeCheck { server: changed, before, after, cluster, violations, broken };
    if let Some(node) = node {
        node_check.follow_snapshot(node, checker_state);
    }
    node_check.check_disk(checker_state);
    match node {
        Some(node) => node_check.check_node(node, checker_state),
        None => checker_state.servers[changed.index()].crash(),
    }
    checker_state.broken = node_check.broken;
}

/// Whether a log can change although it still has the entry with which it ended.
fn logs_may_change_unseen(broken: u16, cluster: &ClusterState<'_, Raft>) -> bool {
    broken & 1 << property::LOG_MATCHING != 0 || cluster.config.sabotage.skip_consistency
}

impl ServerRecord {
    fn crash(&mut self) {
        *self = Self { vote: self.vote, ..Self::default() };
    }
}

impl ObservedNode {
    /// A server that is down keeps term and log of before: if it restarts with the same ones, they
    /// need not be checked again.
    fn at(node: Option<&Node>, disk: &Disk, before: Self) -> Self {
        let (term, log_end) = match node {
            Some(node) => (node.current_term, node.log.last()),
            None => (before.term, before.log_end),
        };
        let reads = node.and_then(Node::leader_state).map(|leader| &leader.reads);
        Self {
            up: node.is_some(),
            leads: node.is_some_and(|node| matches!(node.role, Role::Leader(_))),
            term,
            vote: node.and_then(|node| node.voted_for),
            log_end,
            commit_index: node.map_or(0, |node| node.commit_index),
            last_applied: node.map_or(0, |node| node.last_applied),
            snapshot_index: node.map_or(0, |node| node.log.before().index),
            restored: node.and_then(applied::restored_checksum).unwrap_or(0),
            changes: node.map_or(0, |node| node.machine.changes),
            reads_asked: reads.map_or(0, |reads| reads.received_count),
            reads_served: reads.map_or(0, |reads| reads.served_count),
            disk_term: disk.current_term,
            disk_vote: disk.voted_for,
            disk_end: disk.log.last(),
            disk_snapshot_index: disk.log.before().index,
        }
    }
}

impl NodeCheck<'_> {
    /// Reports a violation that concerns this server alone.
    fn broken(&mut self, property: u8, place: u64) {
        self.broken_with(property, place, None);
    }

    /// Reports a violation together with another server, if there is one.
    fn broken_with(&mut self, property: u8, place: u64, other: Option<NodeId>) {
        let other = other.filter(|other| *other != self.server);
        self.violations.report(property, place, self.server, other);
        self.broken |= 1 << property;
    }

    fn is_broken(&self, property: u8) -> bool {
        self.broken & 1 << property != 0
    }

    fn log_may_change_unseen(&self) -> bool {
        logs_may_change_unseen(self.broken, self.cluster)
    }

    /// Checks that a crash has taken nothing back.
    fn check_disk(&mut self, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        if after.disk_term < before.disk_term {
            self.broken(property::TERM_MONOTONE, before.disk_term.into());
        }
        self.check_saved_vote(checker_state);
        let grew = before.disk_end == after.disk_end
            || self.cluster.disk(self.server).log.has(before.disk_end);
        if before.disk_snapshot_index != after.disk_snapshot_index && checker_state.branches.exist()
        {
            self.check_durable(1, checker_state);
        } else if !grew || self.log_may_change_unseen() {
            self.check_durable(first_changed(before.disk_end, after.disk_end), checker_state);
        }
    }

    fn check_node(&mut self, node: &Node, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        let earlier_term = if before.up { before.term } else { after.disk_term };
        if after.term < earlier_term {
            self.broken(property::TERM_MONOTONE, earlier_term.into());
        }
        let fell = after.commit_index < before.commit_index
            || after.last_applied < before.last_applied
            || after.last_applied > after.commit_index;
        if before.up && fell {
            self.broken(property::COMMIT_MONOTONE, before.commit_index);
        }
        self.note_unsaved_vote(checker_state);
        let may_be_new = before.log_end != after.log_end || self.log_may_change_unseen();
        let first_new = may_be_new.then(|| self.check_log(node, checker_state));
        let still_leads = before.leads && before.term == after.term;
        if after.leads && !still_leads {
            self.check_leader(node, checker_state);
        }
        if before.commit_index < after.commit_index {
            self.check_committed(node, checker_state);
        }
        if let Some(first_new) = first_new {
            self.check_one_change(node, first_new, checker_state);
        }
        self.note_requests(node, checker_state);
        if (before.last_applied, before.changes) != (after.last_applied, after.changes) {
            self.check_applied(node, checker_state);
        }
        if before.snapshot_index != after.snapshot_index {
            self.check_snapshot(node, checker_state);
        }
        self.check_reads(node, checker_state);
        self.release_held_back(checker_state);
    }
}

/// The first index at which a log may have changed in one event, if it has not only grown. A
/// message has at most [`BATCH_MAX`] entries, and those that replace others end the log.
fn first_changed(end_before: EntryId, end_after: EntryId) -> u64 {
    end_before.index.min(end_after.index.saturating_sub(BATCH_MAX)) + 1
}

#[cfg(test)]
mod tests;
