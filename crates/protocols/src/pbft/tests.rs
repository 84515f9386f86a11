//! Unit tests of the rules.

use super::message::{Assignment, Checkpoint, ViewChange};
use super::node_state::Disk;
use super::protocol_info::note;
use super::{
    ClientAnswer, Command, CommandId, Key, Message, Node, Operation, Outcome, Pbft, Replica, Timer,
};
use crate::shared::test_helpers::config_with;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Pbft>;

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    RecordingCx::with(me, config_with(knobs).expect("they fit together"))
}

fn put(value: u32) -> Command {
    let operation = Operation::Put { key: Key::sample(0), value };
    Command { operation, command_id: Some(CommandId { client: value, serial: 1 }) }
}

fn vote(view: u64, number: u64, value: u32) -> Assignment {
    Assignment { view, number, command: put(value) }
}

/// A replica after these messages, with their senders.
fn replica_after(messages: &[(u32, Message)], cx: &mut RecordingCx) -> Replica {
    let mut node = Node::Replica(Replica::default());
    for (from, message) in messages {
        Pbft::on_message(&mut node, NodeId(*from), message.clone(), cx);
    }
    let Node::Replica(replica) = node else { panic!("it is a replica") };
    replica
}

#[test]
fn a_request_is_executed_when_three_of_four_have_prepared_it() {
    let mut cx = cx(1, &[]);
    let one = vote(0, 1, 1);
    let before = [(0, Message::PrePrepare(one)), (2, Message::Commit(one))];
    let replica = replica_after(&before, &mut cx);
    assert!(replica.log[&1].prepared.is_none(), "only n1 and n2 have said that it is number 1");
    let prepared = [&before[..], &[(2, Message::Prepare(one))]].concat();
    let replica = replica_after(&prepared, &mut cx);
    assert_eq!((replica.log[&1].prepared, replica.executed), (Some(one), 0));
    let committed = [&prepared[..], &[(3, Message::Commit(one))]].concat();
    assert_eq!(replica_after(&committed, &mut cx).executed, 1);
}

#[test]
fn a_second_story_of_the_primary_is_ignored_and_gaps_are_waited_for() {
    let mut cx = cx(1, &[]);
    let (one, other) = (vote(0, 1, 1), vote(0, 1, 2));
    let replica =
        replica_after(&[(0, Message::PrePrepare(one)), (0, Message::PrePrepare(other))], &mut cx);
    assert_eq!(replica.log[&1].proposal, Some(one.command));
    assert!(cx.noted.contains(&note::FINDS_CONTRADICTION));
    let two = vote(0, 2, 2);
    let replica = replica_after(&[(2, Message::Committed(two))], &mut cx);
    assert_eq!(replica.executed, 0, "number 1 comes first");
}

fn view_change(from: u32, prepared: &[Assignment]) -> ViewChange {
    let stable = Checkpoint::default();
    ViewChange { from: NodeId(from), view: 5, stable, prepared: prepared.into() }
}

#[test]
fn a_new_view_keeps_what_was_prepared_last_and_fills_the_gaps() {
    let mut cx = cx(3, &[]);
    let changes: Rc<[ViewChange]> = [
        view_change(1, &[vote(0, 1, 1), vote(2, 3, 3)]),
        view_change(2, &[vote(1, 1, 2)]),
        view_change(3, &[]),
    ]
    .into();
    let early = (1, Message::PrePrepare(vote(5, 4, 4)));
    let replica = replica_after(&[early, (1, Message::NewView { view: 5, changes })], &mut cx);
    let proposals: Vec<_> = replica.log.values().filter_map(|slot| slot.proposal).collect();
    assert_eq!(proposals, [put(2), Command::NO_OP, put(3), put(4)]);
}

#[test]
fn a_replica_knows_after_a_crash_what_it_has_said() {
    let mut cx = cx(1, &[]);
    replica_after(&[(0, Message::PrePrepare(vote(0, 1, 1)))], &mut cx);
    let mut disk = Disk::default();
    for write in cx.saved.drain(..) {
        disk.write(write);
    }
    let member = &cx.config.members()[1];
    let Node::Replica(replica) = Pbft::boot(&disk, member, &mut cx) else {
        panic!("n2 is a replica")
    };
    assert_eq!(replica.log[&1].proposal, Some(put(1)));
    assert!(cx.timers.contains(&(Timer::Patience, Some(cx.config.patience))));
}

#[test]
fn a_client_believes_a_result_that_two_replicas_give() {
    let mut cx = cx(4, &[]);
    let mut node = Node::Client(super::Client::default());
    let read = Command { operation: Operation::Get { key: Key::sample(0) }, command_id: None };
    Pbft::on_request(&mut node, RequestId(7), read.into(), &mut cx);
    let reply = |value| Message::Reply {
        view: 0,
        command_id: CommandId { client: 1, serial: 1 },
        outcome: Outcome::Read(value),
    };
    for (from, value) in [(3, Some(0)), (0, Some(5)), (0, Some(5))] {
        Pbft::on_message(&mut node, NodeId(from), reply(value), &mut cx);
    }
    assert!(cx.answered.is_empty(), "n1 has only repeated its reply");
    Pbft::on_message(&mut node, NodeId(1), reply(Some(5)), &mut cx);
    let result = ClientAnswer::Result(Outcome::Read(Some(5)));
    assert_eq!(cx.answered, [(RequestId(7), result)]);
}
