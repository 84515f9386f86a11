//! Unit tests of the rules.

use super::node_state::{Caller, Disk, Server};
use super::{ClientAnswer, Key, Message, Node, RemoteCalls, Request, Timer};
use crate::shared::test_helpers::config_with;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Span, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<RemoteCalls>;

const SERVER: NodeId = NodeId(1);

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    RecordingCx::with(me, config_with(knobs).expect("they fit together"))
}

fn call(order: u32) -> Message {
    Message::Call { key: Key { order, attempt: 0 }, time_left: None }
}

/// The lengths of all timers that a caller sets until its attempt of this number.
fn waits(knobs: &[(&str, u64)], attempts: usize) -> Vec<u64> {
    let mut cx = cx(0, knobs);
    let mut node = Node::Caller(Caller::default());
    RemoteCalls::on_request(&mut node, RequestId(0), Request::Pay, &mut cx);
    for _ in 1..attempts {
        RemoteCalls::on_timer(&mut node, Timer::Retry(1), &mut cx);
    }
    assert_eq!(cx.sent, vec![(SERVER, call(1)); attempts], "every attempt has the same key");
    cx.timers.iter().filter_map(|(_, after)| Some(after.as_ref()?.0 / 1_000)).collect()
}

#[test]
fn pauses_double_up_to_a_limit_and_jitter_makes_them_shorter() {
    assert_eq!(waits(&[], 3), [100, 100, 100]);
    let doubled = [200, 300, 500, 900, 1_700, 1_700];
    assert_eq!(waits(&[("back_off", 1)], 6), doubled);
    // The context of the tests draws the shortest time.
    assert_eq!(waits(&[("back_off", 1), ("jitter", 1)], 3), [100, 100, 100]);
}

#[test]
fn a_caller_gives_up_at_its_deadline() {
    let mut cx = cx(0, &[("deadline_ms", 150)]);
    let mut node = Node::Caller(Caller::default());
    RemoteCalls::on_request(&mut node, RequestId(0), Request::Pay, &mut cx);
    cx.now = Time(100_000);
    RemoteCalls::on_timer(&mut node, Timer::Retry(1), &mut cx);
    assert_eq!(cx.timers.last(), Some(&(Timer::Retry(1), Some(Span::millis(50)))));
    cx.now = Time(150_000);
    RemoteCalls::on_timer(&mut node, Timer::Retry(1), &mut cx);
    assert_eq!(cx.answered, [(RequestId(0), ClientAnswer::GivenUp)]);
    RemoteCalls::on_message(&mut node, SERVER, Message::Reply { order: 1 }, &mut cx);
    assert_eq!(cx.answered.len(), 1, "the reply is too late");
}

#[test]
fn with_keys_an_order_is_paid_once_also_after_a_restart() {
    for (keys, payments) in [(0, 2), (1, 1)] {
        let mut cx = cx(1, &[("keys", keys)]);
        let mut node = Node::Server(Server::default());
        for _ in 0..2 {
            RemoteCalls::on_message(&mut node, NodeId(0), call(1), &mut cx);
            RemoteCalls::on_timer(&mut node, Timer::Work, &mut cx);
        }
        assert_eq!(cx.saved.len(), payments);
        assert_eq!(cx.sent, vec![(NodeId(0), Message::Reply { order: 1 }); 2]);
    }
    let mut cx = cx(1, &[("keys", 1)]);
    let disk = Disk { payments: vec![Key { order: 1, attempt: 0 }] };
    let mut node = RemoteCalls::boot(&disk, &cx.config.members()[1], &mut cx);
    RemoteCalls::on_message(&mut node, NodeId(0), call(1), &mut cx);
    assert_eq!(cx.sent, [(NodeId(0), Message::Reply { order: 1 })]);
}

#[test]
fn a_server_refuses_what_it_cannot_queue_and_leaves_out_what_is_too_late() {
    let mut cx = cx(1, &[("queue_max", 2)]);
    let mut node = Node::Server(Server::default());
    let time_left = Some(Span::millis(5));
    let short = Message::Call { key: Key { order: 2, attempt: 0 }, time_left };
    for message in [call(1), short, call(3)] {
        RemoteCalls::on_message(&mut node, NodeId(0), message, &mut cx);
    }
    assert_eq!(cx.sent, [(NodeId(0), Message::Refuse { order: 3 })]);
    cx.now = Time(10_000);
    RemoteCalls::on_timer(&mut node, Timer::Work, &mut cx);
    let Node::Server(server) = &node else { panic!("n2 is the server") };
    assert!(server.queue.is_empty(), "no client waits for order 2 any more");
    assert_eq!(cx.saved.len(), 1);
}
