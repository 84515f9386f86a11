//! The properties of committed entries.

use super::reference_state_machine::checksum;
use super::{CheckerState, NodeCheck, ReferenceStateMachine};
use crate::raft::protocol_info::property;
use crate::raft::{Entry, Key, Log, Node, ServedRead, ServerSet, Snapshot};
use alloc::rc::Rc;
use faultline_kernel::{CowVec, NodeId};

/// A committed entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct CommittedEntry {
    /// The entry; `None` if the run began with a snapshot that includes it.
    entry: Option<Entry>,
    /// The term of the first server that knew it to be committed. It was committed in that term or
    /// before.
    known_in_term: u32,
    /// That server.
    known_by: NodeId,
    /// How many writes the state machine has applied up to this entry.
    changes: u64,
    /// The [`checksum`] of its variables after this entry.
    checksum: u64,
    /// The variable that this entry writes, and its value after this entry.
    written: Option<(Key, Option<u32>)>,
}

impl NodeCheck<'_> {
    /// Election safety, and leader completeness at the moment of an election.
    ///
    /// By log matching only the last committed entry has to be compared. Entries that were
    /// committed in this term or a later one do not count: the last vote for this leader may have
    /// arrived late.
    pub(super) fn check_leader(&mut self, node: &Node, checker_state: &mut CheckerState) {
        let term = self.after.term;
        let other =
            checker_state.leaders.iter().find(|(led, who)| *led == term && *who != self.server);
        if let Some((_, other)) = other {
            self.violations.report(
                property::ELECTION_SAFETY,
                term.into(),
                self.server,
                Some(*other),
            );
        }
        checker_state.leaders.push((term, self.server));
        let mut index = checker_state.committed.len();
        while let Some(place) = index.checked_sub(1) {
            match checker_state.committed.get(place) {
                Some(last) if last.known_in_term >= term => index = place,
                Some(last) => {
                    if !holds(&node.log, index as u64, last.entry) {
                        self.broken_with(
                            property::LEADER_COMPLETENESS,
                            index as u64,
                            Some(last.known_by),
                        );
                    }
                    return;
                }
                None => return,
            }
        }
    }

    /// State machine safety: once an entry is committed at an index, no server ever has another
    /// there.
    pub(super) fn check_committed(
        &mut self,
        node: &Node,
        first: u64,
        checker_state: &mut CheckerState,
    ) {
        checker_state.begin_after_snapshot(node, self.server);
        let known = checker_state.committed.len() as u64;
        // Entries in a snapshot were checked when the snapshot was taken.
        for index in first.max(node.log.before().index + 1)..=self.after.commit_index {
            let entry = node.log.entry(index);
            let known = checker_state.committed_at(index);
            let fits = match (entry, known) {
                (Some(entry), None) => {
                    checker_state.record_commit(entry, self.after.term, self.server);
                    true
                }
                (_, Some(committed)) => holds(&node.log, index, committed.entry),
                (None, None) => false,
            };
            if !fits {
                let first = known.map(|committed| committed.known_by);
                self.broken_with(property::STATE_MACHINE_SAFETY, index, first);
                checker_state.observed[self.server.index()].diverged = true;
                return;
            }
        }
        if checker_state.committed.len() as u64 > known {
            checker_state.configuration = node.configuration();
            self.check_later_leaders(checker_state);
            self.check_durable(checker_state);
        }
    }

    /// Leader completeness at the moment of a commit: an old leader may learn that a majority has
    /// an entry when there is already a new leader.
    fn check_later_leaders(&mut self, checker_state: &CheckerState) {
        let index = checker_state.committed.len() as u64;
        let entry = checker_state.committed.last().and_then(|last| last.entry);
        let term = self.after.term;
        let storages = checker_state.observed.iter().zip(self.cluster.storages);
        for (id, (look, storage)) in (0..).map(NodeId).zip(storages) {
            let later = look.leads && look.term > term;
            let lacks = |node: &Node| !holds(&node.log, index, entry);
            if later && storage.node.as_ref().is_some_and(lacks) {
                self.broken_with(property::LEADER_COMPLETENESS, index, Some(id));
            }
        }
    }

    /// Committed entries are on the disks of a majority of the configuration in which they were
    /// committed.
    ///
    /// A follower acknowledges an entry only when it is on its disk, and a leader counts its own
    /// copy only then too, or when it sent the entry after it was. So this holds from the moment of
    /// the commit. It is checked then, and whenever a disk loses entries; the last entry is enough.
    pub(super) fn check_durable(&mut self, checker_state: &CheckerState) {
        let Some(last) = checker_state.committed.last() else {
            return;
        };
        let index = checker_state.committed.len() as u64;
        let has_it = |server: &NodeId| holds(&self.cluster.disk(*server).log, index, last.entry);
        let having: ServerSet =
            checker_state.configuration.all_voters().iter().filter(has_it).collect();
        if !checker_state.configuration.is_quorum(having) {
            let mut lacking = checker_state.configuration.all_voters().without(having).iter();
            let other = lacking.find(|server| *server != self.server);
            self.broken_with(property::COMMITTED_DURABLE, index, other);
        }
    }

    /// Every command of a session is applied once: each state machine has applied as many writes as
    /// it should have, and one that has applied all committed entries has the right variables.
    pub(super) fn check_applied(&mut self, node: &Node, checker_state: &CheckerState) {
        if checker_state.observed[self.server.index()].diverged {
            return;
        }
        let applied = self.after.last_applied;
        let known = if applied == 0 { None } else { checker_state.committed_at(applied) };
        let changes = known.map_or(0, |committed| committed.changes);
        let newest = applied == checker_state.committed.len() as u64;
        let differs = newest && node.machine.variables != checker_state.reference_model.variables;
        if self.after.changes != changes || differs {
            self.broken_with(
                property::APPLIED_ONCE,
                applied,
                known.map(|committed| committed.known_by),
            );
        }
    }

    /// A snapshot holds what its entries have produced, and all snapshots up to the same index are
    /// equal, whether they were taken or received.
    pub(super) fn check_snapshot(&mut self, node: &Node, checker_state: &CheckerState) {
        let Some(snapshot) = &node.snapshot else {
            return;
        };
        if checker_state.observed[self.server.index()].diverged {
            return;
        }
        let made = checker_state.committed_at(snapshot.index.max(1));
        let made = made.filter(|made| made.entry.is_some());
        if let Some(made) =
            made.filter(|made| made.checksum != checksum(&snapshot.machine.variables))
        {
            self.broken_with(property::APPLIED_ONCE, snapshot.index, Some(made.known_by));
        }
        let storages = (0..).map(NodeId).zip(self.cluster.storages);
        for (id, other) in storages.filter_map(|(id, storage)| Some((id, storage.node.as_ref()?))) {
            let same = |other: &Snapshot| other.machine == snapshot.machine;
            let differs = |other: &Snapshot| other.last() == snapshot.last() && !same(other);
            if id != self.server && other.snapshot.as_deref().is_some_and(differs) {
                self.broken_with(property::APPLIED_ONCE, snapshot.index, Some(id));
            }
        }
    }
}

/// Whether a log has the entry that was committed at `index`, or has it in its snapshot.
fn holds(log: &Log, index: u64, entry: Option<Entry>) -> bool {
    let covered = index <= log.before().index;
    match entry {
        Some(entry) => covered || log.entry(index) == Some(entry),
        None => index <= log.last_index(),
    }
}

/// Whether a read returned the value that its variable had after the entry at `floor`, or after a
/// later one.
pub(super) fn had_value_since(
    committed: &CowVec<CommittedEntry>,
    floor: u64,
    read: &ServedRead,
) -> bool {
    let at = |index: u64| usize::try_from(index).unwrap_or(usize::MAX).min(committed.len());
    let written = |entry: &CommittedEntry| {
        entry.written.filter(|(key, _)| *key == read.key).map(|(_, value)| value)
    };
    let (applied, floor) = (at(read.applied), at(floor));
    let missed = committed.iter_from(applied).take(floor.saturating_sub(applied));
    let mut later = committed.iter_from(floor).filter_map(written);
    missed
        .filter_map(written)
        .last()
        .is_none_or(|value| value == read.value || later.any(|value| value == read.value))
}

impl CheckerState {
    /// A run may begin with snapshots. The entries in them were committed before the run.
    fn begin_after_snapshot(&mut self, node: &Node, known_by: NodeId) {
        let Some(snapshot) = &node.snapshot else {
            return;
        };
        if snapshot.index <= self.committed.len() as u64 {
            return;
        }
        self.reference_model = Rc::new(ReferenceStateMachine::after(&snapshot.machine));
        self.configuration = node.configuration();
        let (known_in_term, changes) = (snapshot.term, snapshot.machine.changes);
        let checksum = checksum(&snapshot.machine.variables);
        while (self.committed.len() as u64) < snapshot.index {
            self.committed.push(CommittedEntry {
                entry: None,
                known_in_term,
                known_by,
                changes,
                checksum,
                written: None,
            });
        }
    }

    /// Records a committed entry, and applies it to the reference model.
    fn record_commit(&mut self, entry: Entry, known_in_term: u32, known_by: NodeId) {
        let reference_model = Rc::make_mut(&mut self.reference_model);
        reference_model.apply(entry);
        let (changes, checksum) = (reference_model.changes, reference_model.checksum);
        let written = entry.command.written_key();
        let written = written.map(|key| (key, reference_model.variables.get(&key).copied()));
        self.committed.push(CommittedEntry {
            entry: Some(entry),
            known_in_term,
            known_by,
            changes,
            checksum,
            written,
        });
    }

    /// The first server that knew this index to be committed.
    pub(super) fn committed_by(&self, index: u64) -> Option<NodeId> {
        self.committed_at(index.max(1)).map(|committed| committed.known_by)
    }

    fn committed_at(&self, index: u64) -> Option<CommittedEntry> {
        self.committed.get(usize::try_from(index - 1).ok()?).copied()
    }
}
