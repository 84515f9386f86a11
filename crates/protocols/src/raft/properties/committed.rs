//! The properties of committed entries.

use super::applied::Branch;
use super::reference_state_machine::checksum;
use super::{CheckerState, NodeCheck, ReferenceStateMachine};
use crate::raft::protocol_info::property;
use crate::raft::{Entry, Log, Node, ServerSet};
use crate::shared::kv::fresh_reads::Effect;
use alloc::rc::Rc;
use faultline_kernel::NodeId;

/// A server has taken an entry to be committed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Commit {
    index: u64,
    /// The entry; `None` if the run began with a snapshot that includes it.
    pub(super) entry: Option<Entry>,
    /// The server's term. The entry was committed in that term or before.
    known_in_term: u32,
    /// The server.
    pub(super) known_by: NodeId,
}

/// The first entry that was committed at an index, and what it does after those before it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct CommittedEntry {
    pub(super) commit: Commit,
    /// How many writes the state machine has applied up to this entry.
    pub(super) changes: u64,
    /// The [`checksum`] of its variables after this entry.
    pub(super) checksum: u64,
    pub(super) effect: Effect,
}

/// A leader, with its log at the beginning of its term. It may be long gone when the leader of an
/// earlier term commits an entry that this log lacks.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct ElectedLeader {
    term: u32,
    server: NodeId,
    log: Log,
    /// What its snapshot was made from, unless it was made from the first commits.
    branch: Option<Rc<Branch>>,
}

impl NodeCheck<'_> {
    /// Whether the last committed entry stands for all before it, as it does by log matching.
    fn last_is_enough(&self, checker_state: &CheckerState) -> bool {
        self.broken == 0 && !checker_state.branches.exist()
    }

    /// Election safety, and leader completeness at the moment of an election.
    ///
    /// Entries that were committed in this term or a later one do not count: the last vote for this
    /// leader may have arrived late.
    pub(super) fn check_leader(&mut self, node: &Node, checker_state: &mut CheckerState) {
        let (term, server) = (self.after.term, self.server);
        if term <= checker_state.highest_term
            && let Some(other) =
                checker_state.leaders.iter().find(|it| it.term == term && it.server != server)
        {
            self.broken_with(property::ELECTION_SAFETY, term.into(), Some(other.server));
        }
        let branch = checker_state.branches.of_snapshot(server, node.snapshot.as_ref()).cloned();
        checker_state.leaders.push(ElectedLeader {
            term,
            server,
            log: node.log.clone(),
            branch: branch.clone(),
        });
        checker_state.highest_term = checker_state.highest_term.max(term);
        if self.is_broken(property::LEADER_COMPLETENESS) {
            return;
        }
        let lacks = |commit: &Commit| !checker_state.holds(&node.log, branch.as_ref(), commit);
        let last_is_enough = self.last_is_enough(checker_state);
        let is_earlier = |commit: &Commit| commit.known_in_term < term;
        let others = checker_state.other_commits.iter().copied().filter(is_earlier);
        let first_commits = checker_state.first_commits(1).filter(is_earlier);
        let mut earlier =
            first_commits.take(if last_is_enough { 1 } else { usize::MAX }).chain(others);
        if let Some(commit) = earlier.find(lacks) {
            self.broken_with(property::LEADER_COMPLETENESS, commit.index, Some(commit.known_by));
        }
    }

    /// State machine safety: no two servers commit, and so apply, different entries at one index.
    pub(super) fn check_committed(&mut self, node: &Node, checker_state: &mut CheckerState) {
        checker_state.begin_after_snapshot(node, self.server);
        let repeats = self.cluster.config.sabotage.apply_duplicates;
        let (mut first_new, mut lacking_leader) = (None, None);
        // Entries in a snapshot were checked when the server that took it committed them.
        let first = self.before.commit_index.max(node.log.before().index) + 1;
        for (index, entry) in (first..=self.after.commit_index).zip(node.log.iter_from(first)) {
            let (known_in_term, known_by) = (self.after.term, self.server);
            let commit = Commit { index, entry: Some(entry), known_in_term, known_by };
            let (mut known_since, mut rival) = (None, None);
            for other in checker_state.commits_at(index) {
                if other.entry.is_some_and(|other| other != entry) {
                    rival.get_or_insert(other.known_by);
                } else if known_since.is_none_or(|term| other.known_in_term < term) {
                    known_since = Some(other.known_in_term);
                }
            }
            if rival.is_some() {
                self.broken_with(property::STATE_MACHINE_SAFETY, index, rival);
            }
            if known_since.is_none() {
                first_new.get_or_insert(index);
            }
            let is_next = index == checker_state.committed.len() as u64 + 1;
            if is_next || known_since.is_none_or(|term| known_in_term < term) {
                checker_state.record_commit(commit, repeats);
                lacking_leader = checker_state.later_leader_without(&commit).or(lacking_leader);
            }
        }
        if let Some((index, leader)) = lacking_leader {
            self.broken_with(property::LEADER_COMPLETENESS, index, Some(leader));
        }
        if let Some(first_new) = first_new {
            let before = core::mem::replace(&mut checker_state.configuration, node.configuration());
            self.check_durable(
                if before == node.configuration() { first_new } else { 1 },
                checker_state,
            );
        }
    }

    /// The committed entries from index `first` on are on the disks of a majority of the
    /// configuration in which the newest entry was committed.
    ///
    /// A follower acknowledges an entry only when it is on its disk, and a leader counts its own
    /// copy only then too, or when it sent the entry after it was. So this holds from the moment of
    /// the commit. It is checked then, and whenever a disk loses entries.
    pub(super) fn check_durable(&mut self, first: u64, checker_state: &CheckerState) {
        if self.is_broken(property::COMMITTED_DURABLE) {
            return;
        }
        let last_is_enough = self.last_is_enough(checker_state);
        let count = if last_is_enough { 1 } else { usize::MAX };
        let others = checker_state.other_commits_from(first).iter().copied();
        let voters = checker_state.configuration.all_voters();
        for commit in checker_state.first_commits(first).chain(others).take(count) {
            let has_it = |server: &NodeId| {
                let disk = self.cluster.disk(*server);
                let branch = checker_state.branches.of_snapshot(*server, disk.snapshot.as_ref());
                checker_state.holds(&disk.log, branch, &commit)
            };
            let having: ServerSet = voters.iter().filter(has_it).collect();
            if !checker_state.configuration.is_quorum(having) {
                let other = voters.without(having).iter().find(|server| *server != self.server);
                return self.broken_with(property::COMMITTED_DURABLE, commit.index, other);
            }
        }
    }
}

impl CheckerState {
    /// Whether a log has a committed entry, or the snapshot before the log was made from it.
    fn holds(&self, log: &Log, branch: Option<&Rc<Branch>>, commit: &Commit) -> bool {
        let Commit { index, entry, .. } = *commit;
        if entry.is_none() {
            return index <= log.last_index();
        }
        if index > log.before().index {
            return log.entry(index) == entry;
        }
        match branch.and_then(|branch| branch.applied(index)) {
            Some(applied) => applied == entry,
            None => self
                .committed_at(index)
                .and_then(|it| it.commit.entry)
                .is_none_or(|it| Some(it) == entry),
        }
    }

    /// Leader completeness at the moment of a commit: an old leader may learn that a majority has
    /// an entry when there has already been a new leader. Returns the index and that leader.
    fn later_leader_without(&self, commit: &Commit) -> Option<(u64, NodeId)> {
        if commit.known_in_term >= self.highest_term {
            return None;
        }
        let later = self.leaders.iter().filter(|leader| leader.term > commit.known_in_term);
        let lacking = later.filter(|it| !self.holds(&it.log, it.branch.as_ref(), commit));
        lacking.last().map(|leader| (commit.index, leader.server))
    }

    /// A run may begin with snapshots. The entries in them were committed before the run.
    fn begin_after_snapshot(&mut self, node: &Node, known_by: NodeId) {
        let Some(snapshot) = &node.snapshot else {
            return;
        };
        if snapshot.index <= self.committed.len() as u64 || self.branches.has_left(known_by) {
            return;
        }
        self.reference_model = Rc::new(ReferenceStateMachine::after(&snapshot.machine));
        self.branches.begin_with(&self.reference_model, snapshot.index);
        self.configuration = node.configuration();
        let (changes, checksum) = (snapshot.machine.changes, checksum(&snapshot.machine.variables));
        for index in self.committed.len() as u64 + 1..=snapshot.index {
            let commit = Commit { index, entry: None, known_in_term: snapshot.term, known_by };
            self.committed.push(CommittedEntry {
                commit,
                changes,
                checksum,
                effect: Effect::Nothing,
            });
        }
    }

    /// Records a commit. The entry at the next index is also applied to the reference model.
    fn record_commit(&mut self, commit: Commit, repeats: bool) {
        let is_next = commit.index == self.committed.len() as u64 + 1;
        let Some(entry) = commit.entry.filter(|_| is_next) else {
            let position =
                self.other_commits.len() - self.other_commits_from(commit.index + 1).len();
            return Rc::make_mut(&mut self.other_commits).insert(position, commit);
        };
        let reference_model = Rc::make_mut(&mut self.reference_model);
        let effect = reference_model.apply(entry, repeats);
        let (changes, checksum) = (reference_model.changes, reference_model.checksum);
        self.committed.push(CommittedEntry { commit, changes, checksum, effect });
    }

    /// The leader of a term.
    pub(super) fn leader_of(&self, term: u32) -> Option<NodeId> {
        self.leaders.iter().find(|leader| leader.term == term).map(|leader| leader.server)
    }

    /// Whether any server has committed this entry at this index.
    pub(super) fn is_committed(&self, index: u64, entry: Entry) -> bool {
        self.commits_at(index).any(|commit| commit.entry.is_none_or(|other| other == entry))
    }

    pub(super) fn committed_at(&self, index: u64) -> Option<&CommittedEntry> {
        self.committed.get(usize::try_from(index.checked_sub(1)?).ok()?)
    }

    /// The first commit at each index from `first` on, the last one first.
    fn first_commits(&self, first: u64) -> impl Iterator<Item = Commit> {
        let indexes = (first..self.committed.len() as u64 + 1).rev();
        indexes.filter_map(|index| Some(self.committed_at(index)?.commit))
    }

    fn commits_at(&self, index: u64) -> impl Iterator<Item = &Commit> {
        let others = self.other_commits_from(index).iter().take_while(move |it| it.index == index);
        self.committed_at(index).map(|first| &first.commit).into_iter().chain(others)
    }

    fn other_commits_from(&self, first: u64) -> &[Commit] {
        &self.other_commits[self.other_commits.partition_point(|commit| commit.index < first)..]
    }
}
