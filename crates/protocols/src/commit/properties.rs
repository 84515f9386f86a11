//! The checker of the properties. It looks at disks only: no message tells of a vote or an outcome
//! that is not on disk.

use super::config::COORDINATOR;
use super::disk::TransactionState;
use super::protocol_info::property;
use super::{Commit, Config, Node};
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    /// The last transaction on the disk of each node, and its state.
    last: Vec<Option<(u32, TransactionState)>>,
    /// The transaction whose outcome each node does not know, and since when.
    in_doubt_since: Vec<Option<(u32, Time)>>,
    /// The transactions that a node may still be concerned with.
    transactions: BTreeMap<u32, TransactionHistory>,
    /// All nodes have been past the transactions before this one.
    oldest: u32,
}

/// What has happened to a transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct TransactionHistory {
    /// The participants that have had their yes on disk.
    voted_yes: BTreeSet<NodeId>,
    /// The first node that has committed.
    committed: Option<NodeId>,
    /// The first node that has aborted.
    aborted: Option<NodeId>,
    /// The participants that are still in doubt about an earlier transaction with this number. Each
    /// has its outcome, and the first node that reached it.
    earlier_outcomes: BTreeMap<NodeId, (TransactionState, NodeId)>,
}

impl PropertyChecker<Commit> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Commit>,
        violations: &mut Violations,
    ) {
        if self.last.is_empty() {
            record_first_votes(self, cluster);
        }
        self.last.resize(cluster.storages.len(), None);
        self.in_doubt_since.resize(cluster.storages.len(), None);
        check_deadline(self, changed, cluster, violations);
        let disk = cluster.disk(changed);
        let (transaction, after) = (disk.transaction, disk.state);
        let before = self.last[changed.index()].replace((transaction, after));
        if before == Some((transaction, after)) {
            return;
        }
        // A node whose disk is lost has changed no outcome, and aborted nothing: it knows of none.
        if let Some((earlier, was)) = before.filter(|_| transaction > 0) {
            let is_same = earlier == transaction;
            if changed == COORDINATOR && !is_same && after == TransactionState::Prepared {
                begin_transaction(self, transaction, cluster);
            }
            if earlier > transaction || (is_same && was.outcome().is_some()) {
                violations.report(property::OUTCOME_IS_FINAL, earlier.into(), changed, None);
            }
            // A node that turns to the next transaction while in doubt has aborted the last one.
            if !is_same && was.is_in_doubt() {
                record(
                    self,
                    (earlier, TransactionState::Aborted),
                    changed,
                    cluster.config,
                    violations,
                );
            }
        }
        record(self, (transaction, after), changed, cluster.config, violations);
        // Acceptors do not commit, so it does not matter if one of them is far behind.
        let concerned = self.last.iter().take(1 + cluster.config.participants().count());
        let oldest = concerned.flatten().map(|(transaction, _)| *transaction).min();
        let oldest = oldest.unwrap_or_default();
        self.transactions = self.transactions.split_off(&oldest);
        self.oldest = self.oldest.max(oldest);
    }
}

/// The disks with which a run begins: a participant that has committed, or has gone on to a later
/// transaction, may have voted yes before that.
fn record_first_votes(state: &mut CheckerState, cluster: &ClusterState<'_, Commit>) {
    for transaction in cluster.storages.iter().map(|storage| storage.disk.transaction) {
        let has_voted = |node: &NodeId| {
            let disk = cluster.disk(*node);
            disk.transaction > transaction
                || (disk.transaction == transaction && disk.state != TransactionState::Aborted)
        };
        let voted_yes = cluster.config.participants().filter(has_voted).collect();
        state.transactions.entry(transaction).or_default().voted_yes = voted_yes;
    }
}

/// The coordinator begins a new transaction, even if a lost disk makes its number an old one.
fn begin_transaction(
    state: &mut CheckerState,
    transaction: u32,
    cluster: &ClusterState<'_, Commit>,
) {
    let history = state.transactions.entry(transaction).or_default();
    let TransactionHistory { committed, aborted, earlier_outcomes, .. } = core::mem::take(history);
    let committed = committed.map(|node| (TransactionState::Committed, node));
    let outcome = committed.or(aborted.map(|node| (TransactionState::Aborted, node)));
    for node in cluster.config.participants() {
        let disk = cluster.disk(node);
        if disk.transaction == transaction
            && disk.state.is_in_doubt()
            && let Some(outcome) = earlier_outcomes.get(&node).copied().or(outcome)
        {
            history.earlier_outcomes.insert(node, outcome);
        }
    }
}

/// A node has a new record on its disk.
fn record(
    state: &mut CheckerState,
    (transaction, reached): (u32, TransactionState),
    node: NodeId,
    config: &Config,
    violations: &mut Violations,
) {
    if transaction < state.oldest && !state.transactions.contains_key(&transaction) {
        // A late message has told a node without its disk of a transaction that is long over.
        return;
    }
    let history = state.transactions.entry(transaction).or_default();
    let place = transaction.into();
    if reached.outcome().is_some()
        && let Some((earlier, other)) = history.earlier_outcomes.remove(&node)
        && earlier != reached
    {
        violations.report(property::ONE_OUTCOME, place, node, Some(other));
    }
    match reached {
        TransactionState::Working => {}
        TransactionState::Prepared | TransactionState::PreCommitted => {
            history.voted_yes.insert(node);
        }
        TransactionState::Committed => {
            let no_vote = config.participants().find(|node| !history.voted_yes.contains(node));
            if no_vote.is_some() && history.committed.is_none() {
                violations.report(property::ALL_VOTED_YES, place, node, no_vote);
            }
            if history.aborted.is_some() {
                violations.report(property::ONE_OUTCOME, place, node, history.aborted);
            }
            history.committed.get_or_insert(node);
        }
        TransactionState::Aborted => {
            if history.committed.is_some() {
                violations.report(property::ONE_OUTCOME, place, node, history.committed);
            }
            history.aborted.get_or_insert(node);
        }
    }
}

/// A node that has voted yes has to learn the outcome in time after the last fault.
fn check_deadline(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Commit>,
    violations: &mut Violations,
) {
    let node = cluster.node(changed).filter(|node| node.state().is_in_doubt());
    let since = &mut state.in_doubt_since[changed.index()];
    *since = waiting_since(*since, node.map(Node::transaction), cluster.now);
    let Some((node, (_, since))) = node.zip(*since) else { return };
    let period = match needs_all_nodes(node, cluster) {
        true => stable_period(cluster),
        false => cluster.stable_period,
    };
    let Some(period) = period else { return };
    if within(cluster.config, period)
        .is_some_and(|within| is_late(cluster.now, period, since, within))
    {
        violations.report(property::DECIDED_IN_TIME, node.transaction().into(), changed, None);
    }
}

/// Two phases need the coordinator. With three, only a node that has crashed since it voted may
/// need others that are down. Paxos Commit needs a majority of the acceptors.
fn needs_all_nodes(node: &Node, cluster: &ClusterState<'_, Commit>) -> bool {
    let config = cluster.config;
    if config.acceptors == 0 {
        return !config.three_phases || node.recovered;
    }
    let running = config.acceptors().filter(|acceptor| cluster.node(*acceptor).is_some());
    !config.is_majority(running.count())
}

/// In the worst case each participant takes over and crashes, and the next one waits for longer.
/// Only in two-phase commit an answer counts however late it is.
fn within(config: &Config, period: StablePeriod) -> Option<Span> {
    let waits = u64::from(config.participants + 2).pow(2);
    let messages = 4 * period.max_delay.0;
    if config.timeout.0 > messages {
        return Some(Span(config.timeout.0 * waits));
    }
    let has_two_phases = !config.three_phases && config.acceptors == 0;
    has_two_phases.then(|| Span(config.timeout.0 * waits + messages))
}

#[cfg(test)]
mod tests {
    use super::super::disk::{Disk, DiskWrite};
    use super::*;
    use crate::shared::test_helpers::config_with;
    use TransactionState::{Aborted, Committed, PreCommitted, Prepared};
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// The properties that are broken when these nodes write these records, one after the other.
    fn broken(records: &[(u32, u32, TransactionState)]) -> Vec<u8> {
        let config: Config = config_with(&[("participants", 2)]).expect("it is a number");
        let members = config.members();
        let empty = || NodeStorage::<Commit> { node: None, disk: Disk::default() };
        let mut storages: Vec<_> = members.iter().map(|_| empty()).collect();
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        let first = (0..3).map(|node| (node, None));
        let then = records.iter().map(|(node, transaction, state)| {
            (*node, Some(DiskWrite::TransactionState(*transaction, *state)))
        });
        for (node, write) in first.chain(then) {
            if let Some(write) = write {
                storages[node as usize].disk.write(write);
            }
            let cluster = ClusterState {
                config: &config,
                members: &members,
                storages: &storages,
                now: Time::ZERO,
                stable_period: None,
                faults: Connectivity::NONE,
            };
            state.check(NodeId(node), &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    const VOTES: [(u32, u32, TransactionState); 3] =
        [(0, 1, Prepared), (1, 1, Prepared), (2, 1, Prepared)];

    #[test]
    fn all_commit_or_all_abort() {
        let after_votes = |more: &[(u32, u32, TransactionState)]| broken(&[&VOTES, more].concat());
        assert_eq!(after_votes(&[(0, 1, Committed), (1, 1, Committed), (2, 1, Committed)]), []);
        assert_eq!(after_votes(&[(0, 1, Aborted), (1, 1, Aborted), (2, 2, Prepared)]), []);
        let one_outcome = [property::ONE_OUTCOME];
        assert_eq!(after_votes(&[(0, 1, Committed), (1, 1, Aborted)]), one_outcome);
        assert_eq!(after_votes(&[(1, 1, Aborted), (0, 1, Committed)]), one_outcome);
        assert_eq!(
            after_votes(&[(0, 1, Committed), (1, 2, Prepared)]),
            one_outcome,
            "a participant that turns to the next transaction has not committed this one"
        );
    }

    #[test]
    fn a_commit_needs_every_vote_on_disk() {
        assert_eq!(broken(&[VOTES[0], VOTES[1], (0, 1, Committed)]), [property::ALL_VOTED_YES]);
        let pre_committed = [(1, 1, PreCommitted), VOTES[2], (2, 1, Committed)];
        assert_eq!(broken(&pre_committed), []);
    }

    #[test]
    fn an_outcome_is_final() {
        let changes = [VOTES[1], (1, 1, Aborted), (1, 1, Prepared)];
        assert_eq!(broken(&changes), [property::OUTCOME_IS_FINAL]);
    }
}
