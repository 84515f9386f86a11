//! Unit tests of the rules.

use super::{
    ChildState, Disk, Life, LifeState, Message, Node, Request, Supervision, Timer, Worker,
};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Supervision>;

const WORKERS: [NodeId; 3] = [NodeId(2), NodeId(3), NodeId(4)];

/// Starts a supervisor, and lets its workers confirm everything until it is content.
fn supervisor(knobs: &[(&str, u64)]) -> (Node, RecordingCx) {
    let mut cx = RecordingCx::with(1, config_with(knobs).expect("they fit together"));
    let member = &cx.config.members()[1];
    let mut node = Supervision::boot(&Disk::default(), member, &mut cx);
    let start = Message::Start { address: Time(1), uses: None };
    Supervision::on_message(&mut node, NodeId(0), start, &mut cx);
    confirm_all(&mut node, &mut cx);
    (node, cx)
}

/// Confirms each start and stop, and returns them: `s3` for a start of n3, `t3` for a stop.
fn confirm_all(node: &mut Node, cx: &mut RecordingCx) -> Vec<(char, u32)> {
    let mut steps = Vec::new();
    while !cx.sent.is_empty() {
        for (to, message) in core::mem::take(&mut cx.sent) {
            cx.now = Time(cx.now.0 + 1_000);
            let (letter, reply) = match message {
                Message::Start { address, .. } => ('s', Message::Started { address }),
                Message::Stop { address } => ('t', Message::Stopped { address }),
                Message::Started { .. }
                | Message::Stopped { .. }
                | Message::Exited { .. }
                | Message::Remind { .. }
                | Message::Kill { .. }
                | Message::Pass { .. } => continue,
            };
            steps.push((letter, to.0 + 1));
            Supervision::on_message(node, to, reply, cx);
        }
    }
    steps
}

fn fail(node: &mut Node, worker: usize, cx: &mut RecordingCx) {
    let Node::Supervisor(supervisor) = &*node else { panic!("n2 is a supervisor") };
    let address = supervisor.children[worker].address;
    // It says so twice.
    for _ in 0..2 {
        Supervision::on_message(node, WORKERS[worker], Message::Exited { address }, cx);
    }
    cx.sent.dedup();
}

#[test]
fn each_strategy_restarts_the_actors_that_it_names() {
    let expected: [&[(char, u32)]; 3] = [
        &[('s', 4)],
        &[('t', 5), ('t', 3), ('s', 3), ('s', 4), ('s', 5)],
        &[('t', 5), ('s', 4), ('s', 5)],
    ];
    for (strategy, expected) in (0..).zip(expected) {
        let (mut node, mut cx) = supervisor(&[("strategy", strategy)]);
        fail(&mut node, 1, &mut cx);
        assert_eq!(confirm_all(&mut node, &mut cx), expected);
    }
}

#[test]
fn after_too_many_failures_a_supervisor_stops_its_actors_and_itself() {
    let (mut node, mut cx) = supervisor(&[("restarts_max", 1), ("period_ms", 1_000)]);
    fail(&mut node, 0, &mut cx);
    confirm_all(&mut node, &mut cx);
    let mut later = node.clone();
    fail(&mut node, 1, &mut cx);
    let Node::Supervisor(stopping) = &node else { panic!("n2 is a supervisor") };
    assert!(stopping.children.iter().all(|child| child.state != ChildState::Running));
    assert_eq!(confirm_all(&mut node, &mut cx), [('t', 5), ('t', 3)]);
    assert_eq!(node.life().state, LifeState::Failed);
    cx.now = Time(2_000_000);
    cx.clear();
    fail(&mut later, 1, &mut cx);
    assert_eq!(confirm_all(&mut later, &mut cx), [('s', 4)], "the first failure was long ago");
}

#[test]
fn a_worker_that_fails_loses_its_mailbox_and_does_nothing_until_it_is_started() {
    let mut cx = RecordingCx::with(4, config_with(&[]).expect("they fit together"));
    let life = Life { address: Time(9), state: LifeState::Running };
    let mut node = Node::Worker(Worker { life, uses: Some(Time(8)), ..Worker::default() });
    for (number, request) in (0..).zip([Request::Order, Request::Faulty, Request::Order]) {
        Supervision::on_request(&mut node, RequestId(number), request, &mut cx);
    }
    Supervision::on_timer(&mut node, Timer::Work, &mut cx);
    let order = Request::Order.order(RequestId(0));
    assert_eq!(cx.sent, [(WORKERS[1], Message::Pass { address: Time(8), order })]);
    Supervision::on_timer(&mut node, Timer::Work, &mut cx);
    assert_eq!(cx.sent[1], (NodeId(1), Message::Exited { address: Time(9) }));
    Supervision::on_request(&mut node, RequestId(3), Request::Order, &mut cx);
    Supervision::on_timer(&mut node, Timer::Work, &mut cx);
    let old = Message::Start { address: Time(9), uses: None };
    Supervision::on_message(&mut node, NodeId(1), old, &mut cx);
    assert_eq!(cx.sent.len(), 2, "it is not running, and the message to start is an old one");
    let start = Message::Start { address: Time(10), uses: None };
    Supervision::on_message(&mut node, NodeId(1), start, &mut cx);
    assert_eq!(cx.sent[2], (NodeId(1), Message::Started { address: Time(10) }));
}

#[test]
fn an_order_to_an_old_address_is_lost() {
    let mut cx = RecordingCx::with(2, config_with(&[]).expect("they fit together"));
    let life = Life { address: Time(9), state: LifeState::Running };
    let mut node = Node::Worker(Worker { life, ..Worker::default() });
    for (address, answers) in [(8, 0), (9, 1)] {
        let order = Request::Order.order(RequestId(0));
        let pass = Message::Pass { address: Time(address), order };
        Supervision::on_message(&mut node, WORKERS[1], pass, &mut cx);
        Supervision::on_timer(&mut node, Timer::Work, &mut cx);
        assert_eq!(cx.answered.len(), answers);
    }
}
