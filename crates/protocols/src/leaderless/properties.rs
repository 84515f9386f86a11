//! What must hold, checked whenever a node has changed.
//!
//! The first three properties are promised only if R + W > N, and unless a switch of
//! [`super::Relaxations`] names them. They are checked always, to show where they break. A request
//! that says itself how many replicas have to answer can break them, too.
//!
//! Real time decides here what is newer, not versions: a write is newer than another if it began
//! after the other one was done.

use super::node_state::{ClientAnswer, Disk, FinishedRequest, Request, RequestPhase};
use super::protocol_info::property;
use super::versions::{Stamp, Version, Versions};
use super::{Config, Leaderless};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::kv::kv_store::{Command, Key, Operation};
use crate::shared::kv::stale_reads::{StaleReads, Staleness};
use alloc::collections::{BTreeMap, BTreeSet};
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, ProtocolAnswer, RequestId, Span, StablePeriod, Time,
    Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    reads: StaleReads,
    /// The requests that have no answer yet, by the node that coordinates them.
    open: BTreeMap<(NodeId, RequestId), UnansweredRequest>,
    variables: BTreeMap<Key, VariableHistory>,
    /// The counter on the disk of each node that has written to it.
    counters: BTreeMap<NodeId, u64>,
    /// The same when a disk was last lost. No hint may be left for versions up to these counters,
    /// and there is none for those with which a run begins.
    without_hints: BTreeMap<NodeId, u64>,
    /// Whether it has seen the disks with which the run begins.
    has_begun: bool,
}

/// What was true when a request began.
#[derive(Clone, Hash, Debug)]
struct UnansweredRequest {
    began: Time,
    /// See [`VariableHistory::returned`].
    returned: Versions,
}

/// What has happened to a variable.
#[derive(Clone, Hash, Debug, Default)]
struct VariableHistory {
    /// What every replica had when the run began, which counts as a write that is done.
    initial: Versions,
    /// The newest copy that a read has returned.
    returned: Versions,
    /// A copy that not all replicas have yet.
    spreading: Option<SpreadingCopy>,
}

#[derive(Clone, Hash, Debug)]
struct SpreadingCopy {
    versions: Versions,
    since: Time,
    missing: BTreeSet<NodeId>,
}

impl PropertyChecker<Leaderless> for CheckerState {
    const WATCHES_CLIENTS: bool = true;

    fn on_request(&mut self, id: RequestId, &Request { key, value, .. }: &Request) {
        let operation = value.map_or(Operation::Get { key }, |value| Operation::Put { key, value });
        self.reads.begin(id, Command { operation, command_id: None });
    }

    fn on_answer(
        &mut self,
        node: NodeId,
        (id, answer): (RequestId, &ClientAnswer),
        cluster: &ClusterState<'_, Leaderless>,
        violations: &mut Violations,
    ) {
        let ClientAnswer::Found(versions) = answer else {
            return self.reads.end(id, answer.outcome());
        };
        let staleness = self.end_read(id, versions, cluster.config);
        if staleness.misses_write {
            violations.report(property::FRESH_READS, versions.counter(), node, None);
        }
        if staleness.goes_back {
            violations.report(property::READS_GO_FORWARD, versions.counter(), node, None);
        }
    }

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Leaderless>,
        violations: &mut Violations,
    ) {
        if !core::mem::replace(&mut self.has_begun, true) {
            self.begin(cluster);
        }
        self.observe_disk(changed, cluster.disk(changed));
        let node = cluster.node(changed);
        if let Some(finished) = node.and_then(|node| node.finished.as_ref())
            && let Some(open) = self.open.remove(&(changed, finished.id))
        {
            check_finished(self, &open, finished, changed, cluster, violations);
        }
        let operations = || node.into_iter().flat_map(|node| &node.operations);
        let waiting =
            || operations().filter(|(_, operation)| operation.phase != RequestPhase::Answered);
        let ids: BTreeSet<RequestId> = waiting().map(|(id, _)| *id).collect();
        self.open.retain(|(at, id), _| *at != changed || ids.contains(id));
        for (id, operation) in waiting() {
            let history = self.variables.entry(operation.request.key).or_default();
            self.open.entry((changed, *id)).or_insert_with(|| UnansweredRequest {
                began: cluster.now,
                returned: history.returned.clone(),
            });
        }
        if cluster.config.is_replica(changed) {
            check_agreement(self, changed, cluster, violations);
        }
    }
}

impl CheckerState {
    /// A read returns these versions.
    fn end_read(&mut self, id: RequestId, versions: &Versions, config: &Config) -> Staleness {
        if !config.siblings {
            // An early read may return a value that the next write does not find.
            let confirms = !config.relaxations.early_reads;
            return self.reads.end_read(id, versions.iter().find_map(written_value), confirms);
        }
        // Siblings have no order, so one of them that is new enough will do.
        let is_old = |value| self.reads.staleness(id, value).misses_write;
        let misses_write = is_old(None) && versions.iter().map(written_value).all(is_old);
        self.reads.end(id, faultline_kernel::Outcome::Unknown);
        Staleness { misses_write, goes_back: false }
    }

    fn begin(&mut self, cluster: &ClusterState<'_, Leaderless>) {
        let disks = || cluster.config.replicas().map(|replica| cluster.disk(replica));
        for (key, copy) in disks().flat_map(|disk| &disk.copies) {
            if disks().all(|disk| disk.copies.get(key).is_some_and(|own| own.covers(copy))) {
                self.variables.entry(*key).or_default().initial.merge(copy);
            }
        }
    }

    fn observe_disk(&mut self, node: NodeId, disk: &Disk) {
        if *disk != Disk::default() {
            self.counters.insert(node, disk.counter);
        } else if self.counters.contains_key(&node) {
            for (node, counter) in &self.counters {
                let known = self.without_hints.entry(*node).or_default();
                *known = (*counter).max(*known);
            }
            self.counters.remove(&node);
            self.variables.values_mut().for_each(|history| history.spreading = None);
        }
    }
}

/// The value of a version, unless the run began with it.
fn written_value(version: &Version) -> Option<u32> {
    (version.stamp != Stamp::default()).then_some(version.value)
}

/// A request is over. Its versions are compared with those of the beginning and of earlier reads.
fn check_finished(
    state: &mut CheckerState,
    open: &UnansweredRequest,
    finished: &FinishedRequest,
    node: NodeId,
    cluster: &ClusterState<'_, Leaderless>,
    violations: &mut Violations,
) {
    let Some(versions) = &finished.versions else {
        if answers_are_due(open.began, cluster) {
            violations.report(property::ALL_ANSWERED, finished.id.0.into(), node, None);
        }
        return;
    };
    if finished.request.value.is_some() {
        return;
    }
    let history = state.variables.entry(finished.request.key).or_default();
    let is_initial = versions.iter().find_map(written_value).is_none();
    if is_initial && !versions.covers(&history.initial) {
        violations.report(property::FRESH_READS, versions.counter(), node, None);
    }
    if !versions.covers(&open.returned) {
        violations.report(property::READS_GO_FORWARD, versions.counter(), node, None);
    }
    history.returned.merge(versions);
}

/// Whether a request that began then must have found a quorum: all nodes run, no message is lost,
/// and a node waits for longer than two exchanges of messages take.
fn answers_are_due(began: Time, cluster: &ClusterState<'_, Leaderless>) -> bool {
    const MESSAGES: u64 = 4;
    stable_period(cluster).is_some_and(|period| {
        period.since <= began && cluster.config.timeout.0 > MESSAGES * period.max_delay.0
    })
}

/// Soon after the last fault, all replicas have each copy that was written, or a newer one.
fn check_agreement(
    state: &mut CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Leaderless>,
    violations: &mut Violations,
) {
    let has = |replica: NodeId, key: Key, versions: &Versions| {
        cluster.disk(replica).copies.get(&key).is_some_and(|copy| copy.covers(versions))
    };
    for (key, copy) in &cluster.disk(changed).copies {
        let history = state.variables.entry(*key).or_default();
        if history.spreading.is_none() {
            let has_hints = |version: &&Version| {
                let Stamp { counter, by } = version.stamp;
                counter > state.without_hints.get(&by).copied().unwrap_or(0)
            };
            let lacks = |version: &&Version| {
                let holds = |it| cluster.disk(it).copies.get(key).is_some_and(|it| it.has(version));
                !cluster.config.replicas().all(holds)
            };
            history.spreading =
                copy.iter().filter(has_hints).find(lacks).map(|version| SpreadingCopy {
                    versions: Versions::of(version.clone()),
                    since: cluster.now,
                    missing: cluster.config.replicas().collect(),
                });
        }
        let Some(spreading) = &mut history.spreading else { continue };
        spreading.missing.retain(|replica| !has(*replica, *key, &spreading.versions));
        if spreading.missing.is_empty() {
            history.spreading = None;
        }
    }
    let Some(period) = stable_period(cluster) else { return };
    let within = within(cluster.config, period);
    for spreading in state.variables.values().filter_map(|history| history.spreading.as_ref()) {
        if is_late(cluster.now, period, spreading.since, within) {
            let missing = spreading.missing.first().copied();
            violations.report(property::ALL_AGREE, spreading.versions.counter(), changed, missing);
        }
    }
}

/// A copy that was lost is sent again after the timeout, at the latest.
fn within(config: &Config, period: StablePeriod) -> Span {
    Span(2 * config.timeout.0 + 4 * period.max_delay.0)
}

#[cfg(test)]
mod tests {
    use super::super::node_state::{CoordinatedRequest, Node};
    use super::*;
    use crate::shared::test_helpers::default_config;
    use alloc::vec::Vec;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// A checker that has seen nothing, and its cluster.
    struct TestCluster {
        state: CheckerState,
        storages: Vec<NodeStorage<Leaderless>>,
        now: Time,
        requests: u32,
    }

    const STABLE: StablePeriod = StablePeriod { since: Time::ZERO, max_delay: Span::millis(15) };

    impl TestCluster {
        fn new() -> Self {
            let storage = || NodeStorage { node: Some(Node::default()), disk: Disk::default() };
            let storages = [storage(), storage(), storage()].into();
            Self { state: CheckerState::default(), storages, now: Time::ZERO, requests: 0 }
        }

        /// The properties that break when this node has changed.
        fn check(&mut self, node: u32) -> Vec<u8> {
            self.check_with(node, None)
        }

        /// The same if it has given this answer.
        fn check_with(&mut self, node: u32, answer: Option<(RequestId, &ClientAnswer)>) -> Vec<u8> {
            self.now += Span(1);
            let config: Config = default_config();
            let mut violations = Violations::default();
            let cluster = ClusterState {
                config: &config,
                members: &config.members(),
                storages: &self.storages,
                now: self.now,
                stable_period: Some(STABLE),
                faults: Connectivity::NONE,
            };
            if let Some(answer) = answer {
                self.state.on_answer(NodeId(node), answer, &cluster, &mut violations);
            }
            self.state.check(NodeId(node), &cluster, &mut violations);
            let broken = violations.take().into_iter().map(|violation| violation.property);
            BTreeSet::from_iter(broken).into_iter().collect()
        }

        fn node(&mut self) -> &mut Node {
            self.storages[0].node.as_mut().expect("it runs")
        }

        /// A client begins a request at the first node.
        fn begin(&mut self, value: Option<u32>) -> RequestId {
            let id = RequestId(self.requests);
            self.requests += 1;
            let request = Request { key: Key::sample(0), value, replicas: None };
            self.state.on_request(id, &request);
            let operation = CoordinatedRequest {
                request,
                phase: RequestPhase::Reading,
                found: BTreeMap::new(),
                stored: BTreeSet::new(),
                versions: Versions::default(),
                is_sloppy: false,
            };
            self.node().operations.insert(id, operation);
            assert_eq!(self.check(0), []);
            id
        }

        /// It gets this version as the answer, or nothing. Returns what breaks.
        fn finish(&mut self, id: RequestId, counter: Option<u64>) -> Vec<u8> {
            let operation = self.node().operations.remove(&id).expect("it has begun");
            let versions = counter.map(version);
            let answer = match versions.clone() {
                None => ClientAnswer::NoQuorum,
                Some(_) if operation.request.value.is_some() => ClientAnswer::Stored,
                Some(found) => ClientAnswer::Found(found),
            };
            self.node().finished =
                Some(FinishedRequest { id, request: operation.request, versions });
            self.check_with(0, Some((id, &answer)))
        }
    }

    /// A version whose value is its counter.
    fn version(counter: u64) -> Versions {
        let stamp = Stamp { counter, by: NodeId(0) };
        Versions::of(Version {
            stamp,
            value: counter.try_into().expect("small"),
            clock: BTreeMap::new(),
        })
    }

    #[test]
    fn a_read_returns_the_last_write_that_was_done_before_or_a_newer_one() {
        let mut cluster = TestCluster::new();
        let first = cluster.begin(Some(1));
        assert_eq!(cluster.finish(first, Some(1)), []);
        let (early, second) = (cluster.begin(None), cluster.begin(Some(2)));
        assert_eq!(cluster.finish(second, Some(2)), []);
        let late = cluster.begin(None);
        assert_eq!(cluster.finish(early, Some(1)), [], "it began before the second write was done");
        assert_eq!(cluster.finish(late, Some(1)), [property::FRESH_READS]);
    }

    #[test]
    fn a_write_that_is_done_but_has_an_old_version_shows_in_the_next_read() {
        let mut cluster = TestCluster::new();
        for value in [9, 3] {
            let write = cluster.begin(Some(value));
            assert_eq!(cluster.finish(write, Some(value.into())), []);
        }
        let read = cluster.begin(None);
        assert_eq!(cluster.finish(read, Some(9)), [property::FRESH_READS]);
    }

    #[test]
    fn no_read_returns_less_than_an_earlier_one() {
        let mut cluster = TestCluster::new();
        let _writes = [1, 2].map(|value| cluster.begin(Some(value)));
        let (first, during) = (cluster.begin(None), cluster.begin(None));
        assert_eq!(cluster.finish(first, Some(2)), []);
        let after = cluster.begin(None);
        assert_eq!(cluster.finish(during, Some(1)), []);
        assert_eq!(cluster.finish(after, Some(1)), [property::READS_GO_FORWARD]);
    }

    #[test]
    fn a_request_needs_an_answer_and_a_copy_has_to_spread() {
        let mut cluster = TestCluster::new();
        let read = cluster.begin(None);
        assert_eq!(cluster.finish(read, None), [property::ALL_ANSWERED]);
        cluster.storages[1].disk.copies.insert(Key::sample(0), version(1));
        assert_eq!(cluster.check(1), []);
        cluster.now += Span::millis(1_000);
        assert_eq!(cluster.check(0), [property::ALL_AGREE]);
        for replica in [0, 2] {
            cluster.storages[replica].disk.copies.insert(Key::sample(0), version(2));
        }
        assert_eq!(cluster.check(1), []);
    }
}
