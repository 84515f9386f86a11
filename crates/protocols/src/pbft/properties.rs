//! What must hold at every moment, checked whenever a node has changed. It is promised if at most f
//! replicas are traitors, and the checker looks at the others only.

use super::node_state::{Client, Disk, Replica, Slot};
use super::protocol_info::property;
use super::{Config, Node, Pbft};
use crate::shared::collections::shared_map::SharedMap;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::kv::kv_store::{Command, KvStore};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The request of each number, and the first correct replica that has executed it there. A
    /// replica that has lost its disk begins with number 1 again, so none is forgotten.
    executed: SharedMap<u64, (Command, NodeId)>,
    /// The variables after all these.
    store: KvStore,
    /// Up to which number each replica was compared with that.
    compared: Vec<u64>,
    /// For each replica what it has executed and does not count yet.
    unsaved: Vec<VecDeque<Execution>>,
    /// For each client the first request of its queue, and since when that has been the first.
    first_requests: Vec<Option<(RequestId, Time)>>,
    /// For each client the most changes of the view in a row that a replica had behind it when the
    /// time for that request began to count.
    changes: Vec<u32>,
}

impl PropertyChecker<Pbft> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Pbft>,
        violations: &mut Violations,
    ) {
        self.compared.resize(cluster.storages.len(), 0);
        self.unsaved.resize(cluster.storages.len(), VecDeque::new());
        self.first_requests.resize(cluster.storages.len(), None);
        self.changes.resize(cluster.storages.len(), 0);
        match cluster.node(changed) {
            Some(Node::Replica(replica)) if !cluster.config.is_traitor(changed) => {
                compare_order(self, changed, replica, cluster.disk(changed), violations);
            }
            Some(Node::Client(client)) => {
                check_answer(self, changed, client, violations);
                check_progress(self, changed, client, cluster, violations);
            }
            Some(Node::Replica(_)) | None => {}
        }
    }
}

/// No two correct replicas execute different requests under the same number.
fn compare_order(
    state: &mut CheckerState,
    changed: NodeId,
    replica: &Replica,
    disk: &Disk,
    violations: &mut Violations,
) {
    let (compared, unsaved) =
        (&mut state.compared[changed.index()], &mut state.unsaved[changed.index()]);
    // After a crash it may execute the last ones again.
    let first = replica.executed.min(*compared) + 1;
    *compared = replica.executed;
    unsaved.retain(|execution| execution.number < first);
    let slots = replica.log.range(first..=replica.executed.max(first));
    unsaved.extend(slots.filter_map(|(number, slot)| Execution::of(*number, slot)));
    while let Some(Execution { number, command, .. }) = unsaved.pop_front_if(|it| it.counts(disk)) {
        match state.executed.get(number) {
            Some((other, node)) if *other != command => {
                violations.report(property::SAME_ORDER, number, changed, Some(*node));
            }
            Some(_) => {}
            None if number == state.executed.len() as u64 + 1 => {
                state.executed.insert(number, (command, changed));
                state.store.apply(command, true);
            }
            None => {}
        }
    }
}

/// A request that a replica has executed.
#[derive(Clone, Hash, Debug)]
struct Execution {
    number: u64,
    command: Command,
    /// The view of the replica's own vote, if it has counted one.
    own_vote: Option<u64>,
}

impl Execution {
    fn of(number: u64, slot: &Slot) -> Option<Self> {
        let view = slot.committed.or(slot.prepared).map(|decided| decided.view);
        let own_vote = view.filter(|view| has_vote(slot, *view));
        Some(Self { number, command: slot.executed?, own_vote })
    }

    /// Not while the replica's own vote is on the way to its disk. Nothing leaves the replica
    /// before that, and a crash undoes the execution with the vote.
    fn counts(&self, disk: &Disk) -> bool {
        let Some(view) = self.own_vote else { return true };
        disk.replica.as_deref().is_some_and(|saved| {
            saved.executed >= self.number
                || saved.log.get(&self.number).is_some_and(|slot| has_vote(slot, view))
        })
    }
}

fn has_vote(slot: &Slot, view: u64) -> bool {
    slot.prepared.is_some_and(|own| own.view >= view)
}

/// A client believes only what correct replicas have found out.
fn check_answer(
    state: &CheckerState,
    changed: NodeId,
    client: &Client,
    violations: &mut Violations,
) {
    let Some((command, believed)) = client.believed else { return };
    let Some(command_id) = command.command_id else { return };
    let is_right = match state.store.result(command_id) {
        Some(outcome) => outcome == believed,
        // A later request of the client has been executed since, or not even this one.
        None => state.store.is_duplicate(command),
    };
    if !is_right {
        violations.report(property::RIGHT_ANSWERS, command_id.serial.into(), changed, None);
    }
}

/// The first request of a client gets its answer in time.
fn check_progress(
    state: &mut CheckerState,
    changed: NodeId,
    client: &Client,
    cluster: &ClusterState<'_, Pbft>,
    violations: &mut Violations,
) {
    let first = client.queue.front().map(|(user, _)| *user);
    let observed = &mut state.first_requests[changed.index()];
    let known = observed.filter(|(user, _)| Some(*user) == first);
    *observed = known.or_else(|| first.map(|user| (user, cluster.now)));
    let (Some((user, since)), Some(period)) = (*observed, stable_period(cluster)) else { return };
    let changes = &mut state.changes[changed.index()];
    if cluster.now <= since.max(period.since) + cluster.config.retry {
        let of_replica = |node: &Node| match node {
            Node::Replica(replica) => replica.changes,
            Node::Client(_) => 0,
        };
        let nodes = cluster.storages.iter().filter_map(|storage| storage.node.as_ref());
        *changes = nodes.map(of_replica).max().unwrap_or(0);
    }
    let deadline = deadline(cluster.config, *changes, period);
    if deadline.is_some_and(|deadline| is_late(cluster.now, period, since, deadline)) {
        violations.report(property::ANSWERED_IN_TIME, user.0.into(), changed, None);
    }
}

/// Within which time a request is answered. `None` if messages are so slow that correct primaries
/// may be replaced again and again.
///
/// Each of f faulty primaries costs a change of the view, and so does the one that is still going
/// on when the last fault ends. After `changes` of them in a row, replicas wait for longer.
fn deadline(config: &Config, changes: u32, period: StablePeriod) -> Option<Span> {
    /// A change of the view, the three phases, and two repetitions.
    const MESSAGES: u64 = 10;
    let patience =
        config.patience(changes.saturating_add(config.f + 1)).max(config.usual_patience_max());
    let view = patience.0 + config.retry.0 + MESSAGES * period.max_delay.0;
    let is_long_enough =
        config.usual_patience_max().0 > 2 * config.retry.0 + MESSAGES * period.max_delay.0;
    is_long_enough.then_some(Span(view * u64::from(config.f + 1)))
}

#[cfg(test)]
mod tests {
    use super::super::Assignment;
    use super::super::{Key, Operation};
    use super::*;
    use alloc::rc::Rc;
    use alloc::vec;

    fn having_executed(command: Command) -> Replica {
        let prepared = Some(Assignment { view: 0, number: 1, command });
        let slot = Slot { prepared, executed: Some(command), ..Slot::default() };
        Replica { executed: 1, log: [(1, slot)].into(), ..Replica::default() }
    }

    /// Whether it is a violation that n1 executes a request before its vote is saved, n2 another
    /// one, and then n1 has this memory and disk.
    fn violates(memory: &Replica, saved: Option<Replica>) -> bool {
        let mut state = CheckerState {
            compared: vec![0; 2],
            unsaved: vec![VecDeque::new(); 2],
            ..CheckerState::default()
        };
        let disk = |saved: Option<Replica>| Disk { replica: saved.map(Rc::new), serial: 0 };
        let read = Operation::Get { key: Key::sample(0) };
        let other = having_executed(Command { operation: read, command_id: None });
        let mut violations = Violations::default();
        let own = having_executed(Command::NO_OP);
        compare_order(&mut state, NodeId(0), &own, &disk(None), &mut violations);
        compare_order(&mut state, NodeId(1), &other, &disk(Some(other.clone())), &mut violations);
        compare_order(&mut state, NodeId(0), memory, &disk(saved), &mut violations);
        violations.take().into_iter().next().is_some()
    }

    #[test]
    fn an_execution_counts_once_it_is_saved_even_if_a_checkpoint_has_cut_the_log() {
        let cut = Replica { executed: 2, ..Replica::default() };
        assert!(violates(&cut, Some(having_executed(Command::NO_OP))));
        assert!(!violates(&cut, None), "the write is still under way");
        assert!(!violates(&Replica::default(), None), "a crash has undone it");
    }
}
