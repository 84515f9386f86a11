//! Each property can break, and is reported when it does.

use super::*;
use crate::paxos::disk::DiskWrite;
use crate::paxos::node_state::Phase;
use crate::paxos::node_state::{Node, start};
use crate::paxos::test_helpers::{RecordingCx, decree, vote};
use crate::paxos::{Config, Quorum};
use crate::shared::consensus::quorum::Acceptors;
use faultline_kernel::{
    NodeSpec, NodeStorage, ProtocolConfig, Span, StablePeriod, Time, content_bytes,
};

/// Two proposers (0 and 1), three acceptors (2 to 4) and a learner (5). A test changes their memory
/// and disks directly.
struct TestCluster {
    config: Config,
    members: Vec<NodeSpec>,
    storages: Vec<NodeStorage<Paxos>>,
    state: CheckerState,
    now: Time,
    stable_period: Option<StablePeriod>,
}

impl TestCluster {
    fn new() -> Self {
        Self::with(&[])
    }

    /// The acceptors begin with these votes on their disks.
    fn with(accepted: &[(u32, Vote)]) -> Self {
        let config = RecordingCx::new(0).config;
        let storage = |me: u32| {
            let mut disk = Disk::default();
            let written = accepted.iter().filter(|(acceptor, _)| *acceptor == me);
            written.for_each(|(_, vote)| disk.write(&DiskWrite::Accept(*vote)));
            NodeStorage { node: Some(start(&disk, &mut RecordingCx::new(me))), disk }
        };
        let mut fixture = Self {
            members: config.members(),
            storages: (0..6).map(storage).collect(),
            config,
            state: CheckerState::default(),
            now: Time::ZERO,
            stable_period: None,
        };
        (0..6).for_each(|node| assert_eq!(fixture.check_node(node), []));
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

    fn change(&mut self, node: u32, change: impl FnOnce(&mut Node, &mut Disk)) -> Vec<u8> {
        let storage = &mut self.storages[node as usize];
        change(storage.node.as_mut().expect("no test lets a node crash"), &mut storage.disk);
        self.check_node(node)
    }

    /// A proposer whose client wants this value goes through phase 1 and proposes it.
    fn propose(&mut self, node: u32, proposed: Vote) -> Vec<u8> {
        self.prepare(node, proposed);
        self.change(node, |node, _| {
            let proposer = node.proposer.as_mut().expect("it is a proposer");
            let quorum = Quorum { enough: 2, of: 3 };
            let accepted = Acceptors::default();
            proposer.phase = Phase::Proposing { value: proposed.value, accepted, quorum };
        })
    }

    fn prepare(&mut self, node: u32, wanted: Vote) {
        let found = self.change(node, |node, _| {
            let proposer = node.proposer.as_mut().expect("it is a proposer");
            proposer.tried = wanted.ballot;
            proposer.client_value.get_or_insert(wanted.value);
            proposer.phase = Phase::Preparing {
                promised: Acceptors::default(),
                reported: None,
                quorum: Quorum { enough: 2, of: 3 },
            };
        });
        assert_eq!(found, []);
    }

    fn promise(&mut self, acceptor: u32, ballot: u64) -> Vec<u8> {
        self.change(acceptor, |node, disk| {
            node.acceptor.as_mut().expect("it is an acceptor").promised = Ballot(ballot);
            disk.write(&DiskWrite::Promise(Ballot(ballot)));
        })
    }

    fn accept(&mut self, acceptor: u32, accepted: Vote) -> Vec<u8> {
        self.change(acceptor, |node, disk| {
            let acceptor = node.acceptor.as_mut().expect("it is an acceptor");
            acceptor.promised = acceptor.promised.max(accepted.ballot);
            let promised = disk.promised.max(accepted.ballot);
            disk.write(&DiskWrite::Accept(accepted));
            disk.promised = promised;
        })
    }
}

#[test]
fn two_ballots_with_the_same_value_break_nothing() {
    let mut fixture = TestCluster::new();
    for (proposer, ballot) in [(0, 1), (1, 2)] {
        let blue = vote(ballot, "blue");
        fixture.prepare(proposer, blue);
        (2..5).for_each(|acceptor| assert_eq!(fixture.promise(acceptor, ballot), []));
        assert_eq!(fixture.propose(proposer, blue), []);
        (2..5).for_each(|acceptor| assert_eq!(fixture.accept(acceptor, blue), []));
        assert_eq!(fixture.change(5, |node, _| node.chosen = Some(blue)), []);
    }
}

#[test]
fn a_second_chosen_value_is_reported() {
    let mut fixture = TestCluster::with(&[(2, vote(1, "blue")), (3, vote(1, "blue"))]);
    assert!(fixture.propose(1, vote(2, "red")).contains(&property::LATER_BALLOTS_AGREE));
    assert_eq!(fixture.accept(3, vote(2, "red")), [property::VOTES_ARE_SAFE]);
    assert_eq!(
        fixture.accept(4, vote(2, "red")),
        [property::VOTES_ARE_SAFE, property::ONE_VALUE_CHOSEN]
    );
}

#[test]
fn a_chosen_value_that_no_client_wanted_is_reported() {
    let mut fixture = TestCluster::new();
    fixture.prepare(0, vote(1, "blue"));
    (2..5).for_each(|acceptor| assert_eq!(fixture.promise(acceptor, 1), []));
    assert_eq!(fixture.accept(2, vote(1, "green")), []);
    assert_eq!(fixture.accept(3, vote(1, "green")), [property::CHOSEN_WAS_PROPOSED]);
}

#[test]
fn a_promise_that_decreases_in_memory_or_on_disk_is_reported() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.promise(2, 5), []);
    let forget = |node: &mut Node, _: &mut Disk| {
        node.acceptor.as_mut().expect("it is an acceptor").promised = Ballot::NONE;
    };
    assert_eq!(fixture.change(2, forget), [property::PROMISE_ONLY_RISES]);
    assert_eq!(fixture.promise(2, 4), [property::PROMISE_ONLY_RISES]);
}

#[test]
fn a_promise_that_was_never_on_disk_may_be_lost_in_a_crash() {
    let mut fixture = TestCluster::new();
    fixture.promise(2, 3);
    let ahead = |ballot| {
        move |node: &mut Node, _: &mut Disk| {
            node.acceptor.as_mut().expect("it is an acceptor").promised = Ballot(ballot);
        }
    };
    assert_eq!(fixture.change(2, ahead(5)), []);
    assert_eq!(fixture.change(2, ahead(3)), []);
}

#[test]
fn an_acceptance_below_the_promise_is_reported() {
    let mut fixture = TestCluster::new();
    fixture.promise(2, 5);
    fixture.promise(3, 4);
    assert_eq!(fixture.accept(2, vote(4, "blue")), [property::PROMISE_KEPT]);
}

#[test]
fn a_second_value_in_a_ballot_is_reported() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.propose(0, vote(1, "blue")), []);
    assert_eq!(fixture.propose(1, vote(1, "red")), [property::ONE_VALUE_PER_BALLOT]);
}

#[test]
fn a_vote_is_unsafe_while_another_value_can_still_be_chosen_in_a_lower_ballot() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.propose(0, vote(1, "blue")), []);
    fixture.promise(2, 2);
    fixture.propose(1, vote(2, "red"));
    assert_eq!(
        fixture.accept(2, vote(2, "red")),
        [property::VOTES_ARE_SAFE],
        "n4 and n5 can still choose blue"
    );
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.propose(0, vote(1, "blue")), []);
    fixture.promise(2, 2);
    fixture.promise(3, 2);
    fixture.propose(1, vote(2, "red"));
    assert_eq!(fixture.accept(2, vote(2, "red")), [], "n5 alone is no quorum");
}

#[test]
fn a_conflicting_proposal_in_a_higher_ballot_is_reported_when_the_value_is_chosen() {
    let mut fixture = TestCluster::new();
    assert_eq!(fixture.propose(0, vote(1, "blue")), []);
    assert_eq!(fixture.propose(1, vote(2, "red")), []);
    assert_eq!(fixture.accept(2, vote(1, "blue")), []);
    assert_eq!(fixture.accept(3, vote(1, "blue")), [property::LATER_BALLOTS_AGREE]);
}

#[test]
fn a_learned_value_that_is_not_chosen_is_reported() {
    let mut fixture = TestCluster::with(&[(2, vote(1, "blue"))]);
    assert_eq!(
        fixture.change(5, |node, _| node.chosen = Some(vote(1, "blue"))),
        [property::LEARNED_IS_CHOSEN]
    );
    assert_eq!(
        fixture.change(0, |node, _| node.chosen = Some(vote(1, "red"))),
        [property::LEARNED_IS_CHOSEN]
    );
}

#[test]
fn the_memory_of_the_checker_is_bounded_if_proposers_preempt_each_other_forever() {
    let mut fixture = TestCluster::new();
    fixture.accept(2, vote(1, "blue"));
    for ballot in 2..500 {
        fixture.propose(u32::from(ballot % 2 == 0), vote(ballot, "red"));
    }
    let bytes = content_bytes(&fixture.state);
    assert!(bytes < 20_000, "{bytes}");
    fixture.accept(3, vote(1, "blue"));
    assert!(fixture.state.history.is_chosen(decree("blue")), "votes are not forgotten");
}

/// What the checker reports at this time if there has been no fault, and a client of proposer 0 has
/// wanted blue from the beginning.
fn without_faults_at(now_ms: u64, change: impl FnOnce(&mut Config)) -> Vec<u8> {
    let mut fixture = TestCluster::new();
    change(&mut fixture.config);
    fixture.prepare(0, vote(1, "blue"));
    fixture.stable_period = Some(StablePeriod { since: Time::ZERO, max_delay: Span::millis(15) });
    fixture.now = Time(now_ms * 1_000);
    fixture.check_node(0)
}

#[test]
fn a_proposer_with_a_client_has_to_learn_the_chosen_value_in_time_after_the_last_fault() {
    assert_eq!(without_faults_at(4_500, |_| {}), []);
    assert_eq!(without_faults_at(4_501, |_| {}), [property::SETTLED_IN_TIME]);
    let alike = |config: &mut Config| config.backoff = Span::ZERO;
    assert_eq!(without_faults_at(1_000_000, alike), [], "proposers may preempt each other forever");
    let led = |config: &mut Config| {
        alike(config);
        config.leader_timeout = Some(Span::millis(100));
    };
    assert_eq!(without_faults_at(2_300, led), []);
    assert_eq!(
        without_faults_at(2_301, led),
        [property::SETTLED_IN_TIME],
        "a leader prevents that"
    );
}

#[test]
fn a_learner_that_has_heard_of_a_vote_has_to_learn_the_chosen_value_in_time() {
    let blue = vote(1, "blue");
    let mut fixture = TestCluster::with(&[(2, blue), (3, blue)]);
    fixture.stable_period = Some(StablePeriod { since: Time::ZERO, max_delay: Span::millis(15) });
    fixture.now = Time(9_000_000);
    assert_eq!(fixture.check_node(5), [], "it has not heard of any vote");
    let hears = |node: &mut Node, _: &mut Disk| {
        node.learner.as_mut().expect("it is a learner").heard.insert(NodeId(2), blue);
    };
    assert_eq!(fixture.change(5, hears), []);
    fixture.now = Time(13_500_001);
    assert_eq!(fixture.check_node(5), [property::SETTLED_IN_TIME]);
}

#[test]
fn the_report_of_an_unsafe_vote_names_an_acceptor_of_the_other_value() {
    let mut fixture = TestCluster::with(&[(2, vote(1, "blue")), (3, vote(1, "blue"))]);
    fixture.prepare(0, vote(2, "red"));
    let storage = &mut fixture.storages[4];
    storage.disk.write(&DiskWrite::Accept(vote(2, "red")));
    storage.node = Some(start(&storage.disk, &mut RecordingCx::new(4)));
    let cluster = ClusterState {
        config: &fixture.config,
        members: &fixture.members,
        storages: &fixture.storages,
        now: Time::ZERO,
        stable_period: None,
        faults: faultline_kernel::Connectivity::NONE,
    };
    let mut violations = Violations::default();
    fixture.state.check(NodeId(4), &cluster, &mut violations);
    let found = violations.take();
    assert_eq!(found[0].property, property::VOTES_ARE_SAFE);
    assert_eq!(found[0].witnesses, [Some(NodeId(4)), Some(NodeId(2))]);
}
