//! Each property can break, and is reported when it does.

use super::*;
use crate::multipaxos::Config;
use crate::multipaxos::disk::DiskWrite;
use crate::multipaxos::node_state::{CatchUpSource, Leader, Proposal, start};
use crate::multipaxos::test_helpers::{RecordingCx, put, vote};
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::kv::kv_store::Key;
use alloc::collections::VecDeque;
use faultline_kernel::{
    NodeSpec, NodeStorage, ProtocolConfig, RequestId, Span, StablePeriod, Time, content_bytes,
};

/// Three servers. A test changes their memory and disks directly.
struct TestCluster {
    config: Config,
    members: Vec<NodeSpec>,
    storages: Vec<NodeStorage<MultiPaxos>>,
    state: CheckerState,
    now: Time,
    stable_period: Option<StablePeriod>,
}

impl TestCluster {
    fn new() -> Self {
        Self::with(&[])
    }

    /// The servers begin with these votes for slot 1 on their disks.
    fn with(accepted: &[(u32, Vote)]) -> Self {
        let config = RecordingCx::new(0).config;
        let storage = |me: u32| {
            let mut disk = Disk::default();
            for (_, vote) in accepted.iter().filter(|(acceptor, _)| *acceptor == me) {
                disk.write(&DiskWrite::Promise(vote.ballot));
                disk.write(&DiskWrite::Accept { slot: 1, vote: *vote });
            }
            NodeStorage { node: Some(start(&disk, &mut RecordingCx::new(me))), disk }
        };
        let mut fixture = Self {
            members: config.members(),
            storages: (0..3).map(storage).collect(),
            config,
            state: CheckerState::default(),
            now: Time::ZERO,
            stable_period: None,
        };
        (0..3).for_each(|node| assert_eq!(fixture.check_node(node), []));
        fixture
    }

    fn check_node(&mut self, node: u32) -> Vec<u8> {
        let cluster = ClusterState {
            config: &self.config,
            members: &self.members,
            storages: &self.storages,
            now: self.now,
            stable_period: self.stable_period,
            faults: faultline_kernel::Connectivity::NONE,
        };
        let mut violations = Violations::default();
        self.state.check(NodeId(node), &cluster, &mut violations);
        violations.take().iter().map(|violation| violation.property).collect()
    }

    /// There are no faults from this time on.
    fn end_faults(&mut self, now_ms: u64) {
        self.stable_period =
            Some(StablePeriod { since: Time(now_ms * 1_000), max_delay: Span::millis(15) });
    }

    fn change(&mut self, node: u32, change: impl FnOnce(&mut Node, &mut Disk)) -> Vec<u8> {
        let storage = &mut self.storages[node as usize];
        change(storage.node.as_mut().expect("no test lets a server crash here"), &mut storage.disk);
        self.check_node(node)
    }

    fn promise(&mut self, node: u32, ballot: u64) -> Vec<u8> {
        self.change(node, |node, disk| {
            node.promised = Ballot(ballot);
            disk.write(&DiskWrite::Promise(Ballot(ballot)));
        })
    }

    /// The server is a leader, and proposes this command for slot 1.
    fn propose(&mut self, node: u32, vote: Vote, has_client: bool) -> Vec<u8> {
        self.change(node, |node, _| {
            let proposal = Proposal {
                slot: 1,
                command: vote.command,
                accepted: Acceptors::default(),
                client: has_client.then_some(RequestId(0)),
                chosen: false,
                overdue: false,
            };
            node.role = Role::Leader(Leader {
                ballot: vote.ballot,
                since: Time::ZERO,
                next_slot: 2,
                recovered_upto: 0,
                chosen: CatchUpSource { upto: 0, known_to: NodeId(0) },
                proposals: VecDeque::from([proposal]),
                queue: VecDeque::new(),
                last_grant: Vec::new(),
            });
        })
    }

    fn accept(&mut self, node: u32, vote: Vote) -> Vec<u8> {
        self.change(node, |node, disk| {
            node.promised = node.promised.max(vote.ballot);
            disk.promised = disk.promised.max(vote.ballot);
            disk.write(&DiskWrite::Accept { slot: 1, vote });
        })
    }

    /// The server takes this command to be chosen in its next slot, and applies it.
    fn learn(&mut self, node: u32, vote: Vote) -> Vec<u8> {
        self.change(node, |node, disk| {
            let first = disk.log.chosen() + 1;
            disk.log.append_chosen(first, &[vote]);
            node.log.append_chosen(first, &[vote]);
            node.store.apply(vote.command, true);
        })
    }
}

#[test]
fn two_ballots_with_the_same_command_break_nothing() {
    let mut fixture = TestCluster::new();
    (0..3).for_each(|node| assert_eq!(fixture.promise(node, 1), []));
    assert_eq!(fixture.propose(0, vote(1, 9), true), []);
    (0..3).for_each(|node| assert_eq!(fixture.accept(node, vote(1, 9)), []));
    (0..3).for_each(|node| assert_eq!(fixture.promise(node, 2), []));
    assert_eq!(fixture.propose(1, vote(2, 9), false), [], "the same command in a higher ballot");
    (0..3).for_each(|node| assert_eq!(fixture.accept(node, vote(2, 9)), []));
    (0..3).for_each(|node| assert_eq!(fixture.learn(node, vote(2, 9)), []));
}

#[test]
fn a_slot_that_all_servers_have_learned_is_not_forgotten() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    (0..3).for_each(|node| assert_eq!(fixture.learn(node, vote(1, 9)), []));
    assert_eq!(fixture.propose(2, vote(2, 8), true), [property::LATER_BALLOTS_AGREE]);
}

#[test]
fn a_second_chosen_command_for_a_slot_is_reported() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    assert_eq!(fixture.propose(2, vote(2, 8), true), [property::LATER_BALLOTS_AGREE]);
    assert_eq!(fixture.accept(2, vote(2, 8)), [property::VOTES_ARE_SAFE]);
    assert_eq!(
        fixture.accept(1, vote(2, 8)),
        [property::VOTES_ARE_SAFE, property::ONE_VALUE_CHOSEN]
    );
}

#[test]
fn a_chosen_command_that_no_client_asked_for_is_reported() {
    let mut fixture = TestCluster::new();
    (0..3).for_each(|node| assert_eq!(fixture.promise(node, 1), []));
    assert_eq!(fixture.propose(0, vote(1, 9), false), []);
    assert_eq!(fixture.accept(0, vote(1, 9)), []);
    assert_eq!(fixture.accept(1, vote(1, 9)), [property::CHOSEN_WAS_PROPOSED]);
}

#[test]
fn a_promise_that_decreases_in_memory_or_on_disk_is_reported() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.promise(2, 5), []);
    let forgets = |node: &mut Node, _: &mut Disk| node.promised = Ballot::NONE;
    assert_eq!(fixture.change(2, forgets), [property::PROMISE_ONLY_RISES]);
    assert_eq!(fixture.promise(2, 4), [property::PROMISE_ONLY_RISES]);
}

#[test]
fn an_acceptance_below_the_promise_is_reported() {
    let mut fixture = TestCluster::new();
    fixture.promise(2, 5);
    fixture.promise(1, 4);
    assert_eq!(fixture.accept(2, vote(4, 9)), [property::PROMISE_KEPT]);
}

#[test]
fn a_second_command_for_a_slot_in_the_same_ballot_is_reported() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.propose(0, vote(1, 9), true), []);
    assert_eq!(fixture.propose(1, vote(1, 8), true), [property::ONE_VALUE_PER_BALLOT]);
}

#[test]
fn a_vote_is_unsafe_while_another_command_can_still_be_chosen_in_a_lower_ballot() {
    let mut fixture = TestCluster::new();
    fixture.propose(0, vote(1, 9), true);
    fixture.promise(2, 2);
    fixture.propose(1, vote(2, 8), true);
    assert_eq!(
        fixture.accept(2, vote(2, 8)),
        [property::VOTES_ARE_SAFE],
        "n1 and n2 can still choose the other"
    );
    let mut fixture = TestCluster::new();
    fixture.propose(0, vote(1, 9), true);
    fixture.promise(1, 2);
    fixture.promise(2, 2);
    fixture.propose(1, vote(2, 8), true);
    assert_eq!(fixture.accept(2, vote(2, 8)), [], "n1 alone is no quorum");
}

#[test]
fn a_conflicting_proposal_in_a_higher_ballot_is_reported_when_the_command_is_chosen() {
    let mut fixture = TestCluster::new();
    fixture.propose(0, vote(1, 9), true);
    fixture.propose(1, vote(2, 8), true);
    assert_eq!(fixture.accept(0, vote(1, 9)), []);
    assert_eq!(fixture.accept(2, vote(1, 9)), [property::LATER_BALLOTS_AGREE]);
}

#[test]
fn a_learned_command_that_is_not_chosen_is_reported() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9))]);
    assert_eq!(fixture.learn(0, vote(1, 9)), [property::LEARNED_IS_CHOSEN]);
    assert_eq!(
        fixture.learn(1, vote(1, 8)),
        [property::LEARNED_IS_CHOSEN, property::PREFIXES_AGREE]
    );
}

#[test]
fn a_request_that_is_applied_twice_is_reported() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    assert_eq!(fixture.learn(0, vote(1, 9)), []);
    let applies_twice = |node: &mut Node, disk: &mut Disk| {
        disk.log.append_chosen(1, &[vote(1, 9)]);
        node.log.append_chosen(1, &[vote(1, 9)]);
        node.store.apply(put(9), true);
        node.store.apply(put(9), true);
    };
    assert_eq!(fixture.change(1, applies_twice), [property::APPLIED_ONCE]);
}

/// A server reads x from memory and returns this value.
fn reads(fixture: &mut TestCluster, node: u32, value: Option<u32>) -> Vec<u8> {
    fixture.change(node, |node, _| {
        node.local_reads.reads += 1;
        node.local_reads.last = Some((Key::sample(0), value));
    })
}

#[test]
fn a_read_that_is_older_than_an_answered_write_is_reported() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    assert_eq!(fixture.propose(0, vote(1, 9), true), []);
    assert_eq!(reads(&mut fixture, 2, None), [], "no client has been answered yet");
    let applies = |node: &mut Node, _: &mut Disk| {
        node.log.append_chosen(1, &[vote(1, 9)]);
        node.store.apply(put(9), true);
        node.leading_mut().expect("it leads").proposals.clear();
    };
    assert_eq!(fixture.change(0, applies), []);
    assert_eq!(reads(&mut fixture, 2, None), [], "the answer still waits for the disk");
    let saves = |_: &mut Node, disk: &mut Disk| disk.log.append_chosen(1, &[vote(1, 9)]);
    assert_eq!(fixture.change(0, saves), []);
    assert_eq!(reads(&mut fixture, 2, None), [property::READS_ARE_FRESH]);
    assert_eq!(
        reads(&mut fixture, 2, Some(8)),
        [property::READS_ARE_FRESH],
        "x never had this value"
    );
    assert_eq!(reads(&mut fixture, 2, Some(9)), []);
}

#[test]
fn a_leader_that_crashes_before_its_disk_has_the_slot_has_not_answered_the_client() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    assert_eq!(fixture.propose(0, vote(1, 9), true), []);
    let applies = |node: &mut Node, _: &mut Disk| {
        node.log.append_chosen(1, &[vote(1, 9)]);
        node.store.apply(put(9), true);
        node.leading_mut().expect("it leads").proposals.clear();
    };
    assert_eq!(fixture.change(0, applies), []);
    fixture.storages[0].node = None;
    assert_eq!(fixture.check_node(0), []);
    fixture.storages[0].disk.log.append_chosen(1, &[vote(1, 9)]);
    assert_eq!(fixture.check_node(0), []);
    assert_eq!(reads(&mut fixture, 2, None), []);
}

#[test]
fn a_leader_has_to_be_elected_in_time_after_the_last_fault() {
    let mut fixture = TestCluster::new();
    let at = |fixture: &mut TestCluster, now_ms: u64| {
        fixture.now = Time(now_ms * 1_000);
        fixture.check_node(2)
    };
    assert_eq!(at(&mut fixture, 9_000), [], "there may be faults");
    fixture.end_faults(9_000);
    assert_eq!(at(&mut fixture, 13_000), []);
    assert_eq!(at(&mut fixture, 13_001), [property::LED_IN_TIME]);
    assert_eq!(fixture.propose(0, vote(1, 9), true), [], "there is a leader now");
    let steps_down = |node: &mut Node, _: &mut Disk| node.role = Role::Follower;
    assert_eq!(fixture.change(0, steps_down), []);
    assert_eq!(at(&mut fixture, 17_001), []);
    assert_eq!(at(&mut fixture, 17_002), [property::LED_IN_TIME]);
    fixture.config.election_timeout.min = fixture.config.election_timeout.max;
    assert_eq!(at(&mut fixture, 99_000), [], "servers may preempt one another forever");
}

#[test]
fn every_server_has_to_learn_the_chosen_slots_in_time_after_the_last_fault() {
    let mut fixture = TestCluster::with(&[(0, vote(1, 9)), (1, vote(1, 9))]);
    fixture.end_faults(0);
    assert_eq!(fixture.learn(0, vote(1, 9)), []);
    assert_eq!(fixture.propose(0, vote(1, 9), true), []);
    let at = |fixture: &mut TestCluster, now_ms: u64, node: u32| {
        fixture.now = Time(now_ms * 1_000);
        fixture.check_node(node)
    };
    assert_eq!(at(&mut fixture, 1_000, 2), [], "it has been missing slot 1 since now");
    assert_eq!(at(&mut fixture, 5_640, 2), []);
    assert_eq!(at(&mut fixture, 5_641, 2), [property::GOES_ON_IN_TIME]);
    assert_eq!(at(&mut fixture, 5_641, 0), [], "the leader knows it");
    assert_eq!(fixture.learn(2, vote(1, 9)), []);
    assert_eq!(at(&mut fixture, 99_000, 2), []);
}

#[test]
fn the_memory_of_the_checker_is_bounded_if_leaders_preempt_one_another_forever() {
    let mut fixture = TestCluster::new();
    fixture.accept(2, vote(1, 9));
    for ballot in 2..500 {
        fixture.propose(u32::from(ballot % 2 == 0), vote(ballot, 8), true);
    }
    let bytes = content_bytes(&fixture.state.slots);
    assert!(bytes < 20_000, "{bytes}");
}
