//! What the state machines and their snapshots must hold.
//!
//! As long as a server applies the entries that were committed first at each index, one reference
//! model serves all. A server that applies anything else gets a model of its own, which also
//! travels with its snapshots. So its data and its reads are still checked.

use super::reference_state_machine::checksum;
use super::{CheckerState, NodeCheck, ReferenceStateMachine};
use crate::raft::protocol_info::property;
use crate::raft::{Entry, Node, Snapshot};
use crate::shared::kv::fresh_reads::Effect;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{CowVec, NodeId};

/// The servers and snapshots that have left the sequence of the entries that were committed first.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Branches {
    /// For each server; empty until one of them leaves.
    of_servers: Vec<Option<Rc<Branch>>>,
    /// The snapshots that servers have taken or received since then. Equal ones may have been made
    /// from different entries.
    of_snapshots: CowVec<(NodeId, Rc<Snapshot>, Option<Rc<Branch>>), 4>,
    /// The model of the snapshot with which the run began, and the index of that snapshot.
    beginning: (Rc<ReferenceStateMachine>, u64),
}

/// What a server has applied since it left.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Branch {
    /// The index at which it left.
    first: u64,
    /// `None` where its commit index has passed the end of its log.
    entries: CowVec<Option<Entry>>,
    model: ReferenceStateMachine,
}

impl Branch {
    /// What was applied at an index, if the server had left by then.
    pub(super) fn applied(&self, index: u64) -> Option<Option<Entry>> {
        self.entries.get(usize::try_from(index.checked_sub(self.first)?).ok()?).copied()
    }
}

impl Branches {
    pub(super) fn exist(&self) -> bool {
        !self.of_servers.is_empty()
    }

    pub(super) fn has_left(&self, server: NodeId) -> bool {
        self.of_server(server).is_some()
    }

    pub(super) fn begin_with(&mut self, model: &Rc<ReferenceStateMachine>, index: u64) {
        self.beginning = (Rc::clone(model), index);
    }

    fn of_server(&self, server: NodeId) -> Option<&Rc<Branch>> {
        self.of_servers.get(server.index())?.as_ref()
    }

    /// What a server's snapshot was made from, unless it was made from the first commits.
    pub(super) fn of_snapshot(
        &self,
        server: NodeId,
        snapshot: Option<&Rc<Snapshot>>,
    ) -> Option<&Rc<Branch>> {
        let snapshot = snapshot?;
        let mut latest =
            (0..self.of_snapshots.len()).rev().filter_map(|it| self.of_snapshots.get(it));
        latest.find(|(owner, known, _)| *owner == server && known == snapshot)?.2.as_ref()
    }
}

/// A checksum of a server's snapshot, if it has applied nothing after it.
pub(super) fn restored_checksum(node: &Node) -> Option<u64> {
    let snapshot = node.snapshot.as_ref().filter(|it| it.index == node.last_applied)?;
    Some(checksum(&snapshot.machine.variables) ^ u64::from(snapshot.term))
}

impl NodeCheck<'_> {
    /// Notes where a new snapshot comes from. A server takes one just before it applies further
    /// entries; one that restarts or installs a snapshot has applied nothing after it.
    pub(super) fn follow_snapshot(&self, node: &Node, checker_state: &mut CheckerState) {
        let (before, after, branches) = (self.before, self.after, &mut checker_state.branches);
        let state = |it: super::ObservedNode| {
            (it.up, it.snapshot_index, it.last_applied, it.changes, it.restored)
        };
        if !branches.exist() || state(before) == state(after) {
            return;
        }
        let is_restored = after.last_applied == after.snapshot_index;
        if is_restored {
            let source = node.leader.unwrap_or(self.server);
            let branch = branches.of_snapshot(source, node.snapshot.as_ref()).cloned();
            branches.of_servers[self.server.index()] = branch;
        }
        if let Some(snapshot) = node.snapshot.clone()
            && (is_restored || before.snapshot_index != after.snapshot_index)
        {
            let branch = branches.of_server(self.server).cloned();
            branches.of_snapshots.push((self.server, snapshot, branch));
        }
    }

    /// Every command of a session is applied once: a state machine has applied as many writes as
    /// its entries call for, and has the variables that they produce.
    pub(super) fn check_applied(&mut self, node: &Node, checker_state: &mut CheckerState) {
        let applied = self.after.last_applied;
        for index in self.before.last_applied.max(node.log.before().index) + 1..=applied {
            let entry = node.log.entry(index);
            let effect = self.apply(index, entry, checker_state);
            if let Some(entry) = entry {
                self.answer_client(index, entry, effect, checker_state);
            }
        }
        let known = checker_state.committed_at(applied);
        let is_newest = applied == checker_state.committed.len() as u64;
        let own = checker_state.branches.of_server(self.server).map(|branch| &branch.model);
        let is_right = match (own.or(is_newest.then_some(&checker_state.reference_model)), known) {
            (Some(it), _) => {
                it.changes == self.after.changes && it.variables == node.machine.variables
            }
            (None, Some(it)) => it.commit.entry.is_none() || it.changes == self.after.changes,
            (None, None) => self.after.changes == 0,
        };
        if !is_right {
            self.broken_with(property::APPLIED_ONCE, applied, known.map(|it| it.commit.known_by));
        }
    }

    /// What this server's next entry does.
    fn apply(&self, index: u64, entry: Option<Entry>, checker_state: &mut CheckerState) -> Effect {
        let repeats = self.cluster.config.sabotage.apply_duplicates;
        if !checker_state.branches.has_left(self.server) {
            if let Some(first) = checker_state.committed_at(index)
                && first.commit.entry.is_none_or(|first| Some(first) == entry)
            {
                return first.effect;
            }
            self.leave(index, repeats, checker_state);
        }
        let branch = checker_state.branches.of_servers[self.server.index()].as_mut();
        let branch = Rc::make_mut(branch.expect("the server has left"));
        branch.entries.push(entry);
        entry.map_or(Effect::Nothing, |entry| branch.model.apply(entry, repeats))
    }

    /// Gives the server a model of its own, which has applied all entries before the index `first`.
    fn leave(&self, first: u64, repeats: bool, checker_state: &mut CheckerState) {
        let (model, applied) = &checker_state.branches.beginning;
        let mut model = ReferenceStateMachine::clone(model);
        for index in applied + 1..first {
            if let Some(entry) = checker_state.committed_at(index).and_then(|it| it.commit.entry) {
                model.apply(entry, repeats);
            }
        }
        let branch = Branch { first, entries: CowVec::default(), model };
        let of_servers = &mut checker_state.branches.of_servers;
        of_servers.resize(self.cluster.storages.len(), None);
        of_servers[self.server.index()] = Some(Rc::new(branch));
    }

    /// A snapshot holds what its entries have produced, and all snapshots of the same entries are
    /// equal, whether they were taken or received.
    pub(super) fn check_snapshot(&mut self, node: &Node, checker_state: &CheckerState) {
        let Some(snapshot) = &node.snapshot else {
            return;
        };
        // Such a snapshot is a copy of a state machine that was compared with its own model.
        let is_of_branch =
            |id, snapshot| checker_state.branches.of_snapshot(id, Some(snapshot)).is_some();
        if is_of_branch(self.server, snapshot) {
            return;
        }
        if let Some(made) = checker_state.committed_at(snapshot.index)
            && made.commit.entry.is_some()
            && made.checksum != checksum(&snapshot.machine.variables)
        {
            self.broken_with(property::APPLIED_ONCE, snapshot.index, Some(made.commit.known_by));
        }
        for (id, storage) in (0..).map(NodeId).zip(self.cluster.storages) {
            if let Some(other) = storage.node.as_ref().and_then(|node| node.snapshot.as_ref())
                && other.last() == snapshot.last()
                && other.machine != snapshot.machine
                && !is_of_branch(id, other)
            {
                self.broken_with(property::APPLIED_ONCE, snapshot.index, Some(id));
            }
        }
    }
}
