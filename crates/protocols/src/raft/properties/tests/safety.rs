//! What must never happen: contradictions between logs, terms, votes and commits.

use super::super::{Disk, Node, NodeId, Rc, Vec, property};
use super::TestCluster;
use crate::raft::tests::helpers::{client, command_id, follower, log_of, put};
use crate::raft::{
    Command, Configuration, Entry, Key, Log, Read, ServedRead, Snapshot, StateMachine,
};
use faultline_kernel::RequestId;

#[test]
fn two_leaders_in_one_term_violate_election_safety_even_one_after_the_other() {
    let mut cluster = TestCluster::new();
    assert_eq!(cluster.elect(0, 3), []);
    assert_eq!(cluster.elect(1, 4), []);
    cluster.storages[0].node = None;
    assert_eq!(cluster.check_server(0), []);
    assert_eq!(cluster.elect(2, 3), [property::ELECTION_SAFETY]);
}

#[test]
fn a_leader_that_deletes_an_entry_violates_leader_append_only() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1, 1]));
    cluster.elect(0, 1);
    assert_eq!(cluster.log(0, &log_of(&[1])), [property::LEADER_APPEND_ONLY]);
}

#[test]
fn different_entries_with_the_same_index_and_term_violate_log_matching() {
    let mut cluster = TestCluster::new();
    assert_eq!(cluster.log(0, &Log::from_iter([put(1, 5), put(2, 6)])), []);
    assert_eq!(cluster.log(1, &Log::from_iter([put(1, 5), put(3, 6)])), []);
    assert_eq!(cluster.log(2, &Log::from_iter([put(1, 9)])), [property::LOG_MATCHING]);
    assert_eq!(cluster.other, Some(NodeId(0)), "it had the first of the two entries");
    assert_eq!(cluster.log(0, &Log::from_iter([put(2, 5), put(3, 6)])), [property::LOG_MATCHING]);
}

#[test]
fn an_unchecked_append_that_leaves_the_end_of_the_log_as_it_was_violates_log_matching() {
    for (before, after) in [(&[1, 2, 3], &[1, 1, 3][..]), (&[2, 3, 3], &[1, 3, 3, 3])] {
        let mut cluster = TestCluster::new();
        cluster.config.sabotage.skip_consistency = true;
        assert_eq!(cluster.log(0, &log_of(before)), []);
        assert_eq!(cluster.log(0, &log_of(after)), [property::LOG_MATCHING]);
    }
}

#[test]
fn a_new_leader_that_is_missing_a_committed_entry_violates_leader_completeness() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1]));
    cluster.log(1, &log_of(&[1]));
    cluster.elect(0, 1);
    assert_eq!(cluster.commit(0, 1), []);
    assert_eq!(cluster.elect(2, 2), [property::LEADER_COMPLETENESS]);
    assert_eq!(cluster.other, Some(NodeId(0)), "it committed the entry");
}

#[test]
fn a_leader_elected_late_in_an_old_term_may_be_missing_later_entries() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[5]));
    cluster.log(1, &log_of(&[5]));
    cluster.elect(0, 5);
    assert_eq!(cluster.commit(0, 1), []);
    assert_eq!(cluster.elect(2, 4), []);
}

#[test]
fn a_commit_that_a_later_leader_is_missing_violates_leader_completeness() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1]));
    cluster.log(1, &log_of(&[1]));
    cluster.elect(0, 1);
    cluster.elect(2, 2);
    assert_eq!(cluster.commit(0, 1), [property::LEADER_COMPLETENESS]);
    assert_eq!(cluster.other, Some(NodeId(2)), "the later leader");
}

/// Lets a server commit and apply its log up to this index.
fn apply_up_to(cluster: &mut TestCluster, server: u32, last: u64) -> Vec<u8> {
    cluster.broken_by(server, |node, _| {
        for (index, entry) in
            (node.last_applied + 1..=last).zip(node.log.iter_from(node.last_applied + 1))
        {
            Rc::make_mut(&mut node.machine).apply(index, &entry);
        }
        (node.commit_index, node.last_applied) = (last, last);
    })
}

/// What a read reports that n1 answers with this value. n1 leads term 1, and has only x = 5. n2
/// leads term 2 with a no-op and x = 6, and has applied `came_after` entries when the read comes.
fn read_by_old_leader(came_after: u64, key: Key, value: Option<u32>) -> Vec<u8> {
    let mut cluster = TestCluster::new();
    cluster.config.parallel_writes = true;
    let log = Log::from_iter([put(1, 5), Entry::new(2, Command::NoOp), put(2, 6)]);
    (0..2).for_each(|server| assert_eq!(cluster.log(server, &Log::from_iter([put(1, 5)])), []));
    cluster.elect(0, 1);
    cluster.elect(1, 2);
    (1..3).for_each(|server| assert_eq!(cluster.log(server, &log), []));
    assert_eq!(apply_up_to(&mut cluster, 1, came_after), []);
    let client = RequestId(1);
    cluster.broken_by(0, |node, _| {
        let reads = &mut node.leader_state_mut().expect("it leads").reads;
        reads.waiting.push_back(Read { client, key, index: 1, round: 0 });
        reads.received_count += 1;
    });
    assert_eq!(apply_up_to(&mut cluster, 1, 3), []);
    cluster.broken_by(0, |node, _| {
        let reads = &mut node.leader_state_mut().expect("it leads").reads;
        reads.waiting.clear();
        reads.served.push_back(ServedRead { client, key, value, applied: 1 });
        reads.served_count += 1;
    })
}

#[test]
fn a_read_is_stale_if_it_misses_a_write_that_was_acknowledged_when_it_came() {
    let (written, other) = (Key::sample(0), Key::sample(1));
    assert_eq!(read_by_old_leader(3, written, Some(5)), [property::READS_FRESH]);
    assert_eq!(read_by_old_leader(3, written, Some(6)), []);
    assert_eq!(read_by_old_leader(2, written, Some(5)), [], "only a no-op came before it");
    assert_eq!(read_by_old_leader(3, other, None), [], "another variable was written");
}

#[test]
fn a_later_leader_counts_even_if_it_has_crashed_before_the_commit() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1]));
    cluster.log(1, &log_of(&[1]));
    cluster.elect(0, 1);
    cluster.elect(2, 2);
    cluster.storages[2].node = None;
    assert_eq!(cluster.check_server(2), []);
    assert_eq!(cluster.commit(0, 1), [property::LEADER_COMPLETENESS]);
}

#[test]
fn two_entries_committed_at_one_index_violate_state_machine_safety() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &Log::from_iter([put(1, 5)]));
    cluster.log(1, &Log::from_iter([put(1, 5)]));
    cluster.log(2, &Log::from_iter([put(2, 6)]));
    assert_eq!(cluster.commit(0, 1), []);
    assert_eq!(cluster.commit(1, 1), []);
    assert_eq!(cluster.commit(2, 1), [property::STATE_MACHINE_SAFETY, property::COMMITTED_DURABLE]);
    assert_eq!(cluster.other, Some(NodeId(0)));
}

#[test]
fn a_replaced_entry_violates_state_machine_safety_once_the_new_one_is_applied() {
    let mut cluster = TestCluster::new();
    (0..3).for_each(|server| assert_eq!(cluster.log(server, &log_of(&[1])), []));
    assert_eq!(cluster.commit(0, 1), []);
    (0..2).for_each(|server| {
        assert!(!cluster.log(server, &log_of(&[2])).contains(&property::STATE_MACHINE_SAFETY))
    });
    assert_eq!(cluster.commit(1, 1), [property::STATE_MACHINE_SAFETY]);
}

#[test]
fn a_crash_may_take_back_what_is_only_in_memory_but_not_what_is_on_disk() {
    let mut cluster = TestCluster::new();
    let change = |node: &mut Node, disk: &mut Disk| {
        node.current_term = 5;
        disk.current_term = 4;
    };
    assert_eq!(cluster.broken_by(0, change), []);
    cluster.storages[0].node = None;
    assert_eq!(cluster.check_server(0), []);
    assert_eq!(cluster.broken_by(0, |node, _| node.current_term = 4), []);
    assert_eq!(cluster.broken_by(0, |node, _| node.current_term = 3), [property::TERM_MONOTONE]);
    assert_eq!(cluster.broken_by(0, |_, disk| disk.current_term = 2), [property::TERM_MONOTONE]);
}

#[test]
fn a_vote_that_changes_within_its_term_violates_one_vote_per_term() {
    let mut cluster = TestCluster::new();
    let mut vote = |current_term, voted_for: Option<u32>| {
        cluster.broken_by(0, |node, disk| {
            (node.current_term, disk.current_term) = (current_term, current_term);
            disk.voted_for = voted_for.map(NodeId);
        })
    };
    assert_eq!(vote(3, None), []);
    assert_eq!(vote(3, Some(1)), []);
    assert_eq!(vote(4, Some(2)), []);
    assert_eq!(vote(4, Some(1)), [property::VOTE_ONCE]);
    assert_eq!(cluster.other, Some(NodeId(1)));
}

#[test]
fn a_committed_entry_that_is_only_in_memory_is_not_durable() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1]));
    cluster.broken_by(1, |node, _| node.log = log_of(&[1]));
    assert_eq!(cluster.commit(0, 1), [property::COMMITTED_DURABLE]);
    assert_eq!(cluster.other, Some(NodeId(1)), "its disk does not have the entry");
}

#[test]
fn a_disk_that_loses_a_committed_entry_is_noticed() {
    let mut cluster = TestCluster::new();
    cluster.log(0, &log_of(&[1]));
    cluster.log(1, &log_of(&[1]));
    assert_eq!(cluster.commit(0, 1), []);
    assert_eq!(
        cluster.broken_by(1, |_, disk| disk.log = Log::default()),
        [property::COMMITTED_DURABLE]
    );
}

#[test]
fn the_commit_index_may_decrease_only_in_a_crash() {
    let mut cluster = TestCluster::new();
    (0..3).for_each(|server| assert_eq!(cluster.log(server, &log_of(&[1, 1])), []));
    assert_eq!(cluster.commit(0, 2), []);
    assert_eq!(cluster.commit(0, 1), [property::COMMIT_MONOTONE]);
    cluster.storages[0].node = None;
    assert_eq!(cluster.check_server(0), []);
    assert_eq!(cluster.commit(0, 0), []);
    assert_eq!(cluster.broken_by(0, |node, _| node.last_applied = 1), [property::COMMIT_MONOTONE]);
}

#[test]
fn a_command_that_is_applied_twice_is_noticed() {
    let mut cluster = TestCluster::new();
    let register = Entry::new(1, Command::Register { client: client(7) });
    let first = Entry { command_id: Some(command_id(7, 1)), ..put(1, 5) };
    let log = Log::from_iter([register, first, first]);
    (0..3).for_each(|server| assert_eq!(cluster.log(server, &log), []));
    let apply = |again: bool| {
        move |node: &mut Node, _: &mut Disk| {
            let machine = Rc::make_mut(&mut node.machine);
            for (index, entry) in (1..).zip(log_entries(&node.log)) {
                if machine.apply(index, &entry).duplicate && again {
                    machine.carry_out_in_session(index, command_id(7, 1), entry.command);
                }
            }
            (node.commit_index, node.last_applied) = (3, 3);
        }
    };
    assert_eq!(cluster.broken_by(0, apply(false)), []);
    assert_eq!(cluster.broken_by(1, apply(true)), [property::APPLIED_ONCE]);
    assert_eq!(cluster.other, Some(NodeId(0)));
}

#[test]
fn a_snapshot_with_missing_records_is_noticed() {
    let mut cluster = TestCluster::new();
    let other = Entry::new(1, Command::Register { client: client(7) });
    let log = Log::from_iter([put(1, 4), put(1, 5), other, put(1, 6)]);
    (0..2).for_each(|server| assert_eq!(cluster.log(server, &log), []));
    let mut machine = StateMachine::default();
    for (index, entry) in (1..).zip(log_entries(&log)).take(3) {
        machine.apply(index, &entry);
    }
    let taken = |machine: StateMachine| {
        move |node: &mut Node, disk: &mut Disk| {
            let configuration = Configuration::of_first(3);
            let snapshot = Rc::new(Snapshot { index: 3, term: 1, machine, configuration });
            node.compact_to(&snapshot);
            disk.log.compact_to(snapshot.last());
            node.machine = Rc::new(snapshot.machine.clone());
            (node.commit_index, node.last_applied) = (3, 3);
        }
    };
    assert_eq!(cluster.commit(0, 4), []);
    assert_eq!(cluster.broken_by(1, taken(machine.clone())), []);
    let mut without = machine.clone();
    without.sessions.clear();
    assert_eq!(cluster.broken_by(2, taken(without)), [property::APPLIED_ONCE], "another has it");
    assert_eq!(cluster.other, Some(NodeId(1)));
    let mut cluster = TestCluster {
        storages: cluster.storages,
        checker_state: cluster.checker_state,
        ..TestCluster::new()
    };
    cluster.storages[1].node = None;
    cluster.storages[2].node = Some(follower(0, &[]));
    cluster.check_server(2);
    machine.variables.clear();
    assert_eq!(
        cluster.broken_by(2, taken(machine)),
        [property::APPLIED_ONCE],
        "the entries made another"
    );
    assert_eq!(cluster.other, Some(NodeId(0)));
}

fn log_entries(log: &Log) -> Vec<Entry> {
    log.iter_from(1).collect()
}

/// This state machine opens a closed session again, and has forgotten which commands it applied.
#[test]
fn a_late_copy_that_is_applied_in_a_reopened_session_is_noticed() {
    let mut cluster = TestCluster::new();
    let register = |number| Entry::new(1, Command::Register { client: client(number) });
    let first = Entry { command_id: Some(command_id(1, 1)), ..put(1, 5) };
    let others = (2..34).map(register);
    let entries = [register(1), first].into_iter().chain(others).chain([register(1), first]);
    let log = Log::from_iter(entries);
    (0..3).for_each(|server| assert_eq!(cluster.log(server, &log), []));
    let apply = |forgets: bool| {
        move |node: &mut Node, _: &mut Disk| {
            let mut machine = StateMachine::default();
            for (index, entry) in (1..).zip(log_entries(&node.log)) {
                machine.apply(index, &entry);
                machine.highest_closed_client =
                    if forgets { 0 } else { machine.highest_closed_client };
            }
            node.machine = Rc::new(machine);
            let last = node.log.last_index();
            (node.commit_index, node.last_applied) = (last, last);
        }
    };
    assert_eq!(cluster.broken_by(0, apply(false)), []);
    assert_eq!(cluster.broken_by(1, apply(true)), [property::APPLIED_ONCE]);
}
