//! Each property can be violated.

use super::*;
use crate::detector::{Disk, heartbeats};
use crate::shared::test_helpers::{RecordingCx, default_config};
use faultline_kernel::{NodeSpec, NodeStorage, ProtocolConfig, Span};

/// Four nodes that have just started.
struct TestCluster {
    config: Config,
    members: Vec<NodeSpec>,
    storages: Vec<NodeStorage<Detector>>,
    state: CheckerState,
}

impl TestCluster {
    fn new() -> Self {
        let config: Config = default_config();
        let boot =
            |me| heartbeats::boot(&Disk::default(), &mut RecordingCx::with(me, default_config()));
        let mut cluster = Self {
            members: config.members(),
            storages: (0..4)
                .map(|me| NodeStorage { node: Some(boot(me)), disk: Disk { generation: 1 } })
                .collect(),
            config,
            state: CheckerState::default(),
        };
        (0..4).for_each(|node| assert_eq!(cluster.check_node(node), []));
        cluster
    }

    fn check_node(&mut self, node: u32) -> Vec<u8> {
        let cluster = ClusterState {
            config: &self.config,
            members: &self.members,
            storages: &self.storages,
            now: Time::ZERO,
            stable_period: None,
            faults: faultline_kernel::Connectivity::NONE,
        };
        let mut violations = Violations::default();
        self.state.check(NodeId(node), &cluster, &mut violations);
        violations.take().iter().map(|violation| violation.property).collect()
    }

    /// Changes the memory of node 0.
    fn change(&mut self, change: impl FnOnce(&mut Node)) -> Vec<u8> {
        change(self.storages[0].node.as_mut().expect("node 0 never crashes"));
        self.check_node(0)
    }

    /// Lets node 0 count a heartbeat of node 2.
    fn receive(&mut self, at: u64, sequence: u32) -> Vec<u8> {
        self.change(|node| {
            node.peers[2].last_heartbeat = Heartbeat { generation: 1, sequence };
            node.peers[2].received_at = Time(at);
        })
    }
}

#[test]
fn a_heartbeat_that_is_not_newer_must_not_count() {
    let mut cluster = TestCluster::new();
    assert_eq!(cluster.receive(10, 1), []);
    assert_eq!(cluster.receive(20, 3), []);
    assert_eq!(cluster.receive(30, 3), [property::FRESH_HEARTBEATS]);
    assert_eq!(cluster.receive(40, 2), [property::FRESH_HEARTBEATS]);
    assert_eq!(cluster.receive(40, 2), [], "nothing has arrived since");
}

#[test]
fn a_crashed_node_must_be_suspected_in_time() {
    let mut cluster = TestCluster::new();
    let pass = |intervals| move |node: &mut Node| node.intervals += intervals;
    assert_eq!(cluster.change(pass(100)), [], "all nodes are up");
    assert_eq!(cluster.change(|node| node.peers[2].received_interval = 100), []);
    cluster.storages[2].node = None;
    assert_eq!(cluster.check_node(2), []);
    assert_eq!(cluster.change(pass(5)), [], "two intervals of the timeout, and three more");
    assert_eq!(cluster.change(pass(1)), [property::CRASH_SUSPECTED]);
    assert_eq!(cluster.change(|node| node.peers[2].suspected = true), []);
    assert_eq!(cluster.change(pass(9)), []);
}

#[test]
fn a_longer_suspicion_timeout_gives_more_time() {
    let mut cluster = TestCluster::new();
    cluster.storages[2].node = None;
    let wait = |node: &mut Node| {
        node.peers[2].suspicion_timeout = Span::millis(900);
        node.intervals += 12;
    };
    assert_eq!(cluster.change(wait), []);
    assert_eq!(cluster.change(|node| node.intervals += 1), [property::CRASH_SUSPECTED]);
}
