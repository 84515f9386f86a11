//! Unit tests of the rules.

use super::{Account, Message, MessageQueue, Node, Payment, QueuedPayment, Request, Timer};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<MessageQueue>;

const CONSUMERS: [NodeId; 2] = [NodeId(2), NodeId(3)];

fn start(me: u32, knobs: &[(&str, u64)]) -> (Node, RecordingCx) {
    let mut cx = RecordingCx::with(me, config_with(knobs).expect("they fit together"));
    let member = &cx.config.members()[me as usize];
    let node = MessageQueue::boot(&super::Disk::default(), member, &mut cx);
    cx.clear();
    (node, cx)
}

fn queued(offset: u32, account: Account) -> QueuedPayment {
    QueuedPayment { offset, payment: Payment { number: offset + 1, account, faulty: false } }
}

fn fetch(node: &mut Node, consumer: NodeId, cx: &mut RecordingCx) {
    let message = Message::Fetch { free_since: cx.now };
    MessageQueue::on_message(node, consumer, message, cx);
}

/// Which payments were delivered since the last call, by their offsets, and to which nodes.
fn deliveries(cx: &mut RecordingCx) -> Vec<(u32, u32)> {
    let delivery = |(to, message): (NodeId, Message)| {
        let Message::Deliver(queued) = message else { return None };
        Some((queued.offset, to.0))
    };
    core::mem::take(&mut cx.sent).into_iter().filter_map(delivery).collect()
}

#[test]
fn a_payment_is_delivered_again_until_it_is_acknowledged_or_a_dead_letter() {
    let (mut node, mut cx) = start(1, &[("deliveries_max", 2)]);
    let first = queued(0, Account::A);
    MessageQueue::on_message(&mut node, NodeId(0), Message::Put(first.payment), &mut cx);
    fetch(&mut node, CONSUMERS[0], &mut cx);
    fetch(&mut node, CONSUMERS[0], &mut cx);
    fetch(&mut node, CONSUMERS[1], &mut cx);
    assert_eq!(deliveries(&mut cx), [(0, 2)], "the others do not see it");
    cx.now = Time(200_000);
    MessageQueue::on_timer(&mut node, Timer::Visibility, &mut cx);
    assert_eq!(deliveries(&mut cx), [(0, 3)]);
    let mut acknowledged = node.clone();
    let message = Message::Acknowledge(first);
    MessageQueue::on_message(&mut acknowledged, CONSUMERS[0], message, &mut cx);
    cx.now = Time(400_000);
    MessageQueue::on_timer(&mut node, Timer::Visibility, &mut cx);
    for (node, dead_letters) in [(node, 1), (acknowledged, 0)] {
        let Node::Broker(broker) = node else { panic!("n2 is the broker") };
        assert!(broker.record.queue.is_empty());
        assert_eq!(broker.record.dead_letters.len(), dead_letters);
    }
}

#[test]
fn a_payment_waits_for_the_one_before_it_in_its_partition() {
    for (ignored, expected) in [(0, [(0, 2), (2, 3)]), (1, [(0, 2), (1, 3)])] {
        let (mut node, mut cx) = start(1, &[("ignore_partitions", ignored)]);
        for (offset, account) in (0..).zip([Account::A, Account::A, Account::B]) {
            let message = Message::Put(queued(offset, account).payment);
            MessageQueue::on_message(&mut node, NodeId(0), message, &mut cx);
        }
        CONSUMERS.into_iter().for_each(|consumer| fetch(&mut node, consumer, &mut cx));
        assert_eq!(deliveries(&mut cx), expected);
    }
}

#[test]
fn a_full_queue_refuses_payments_but_not_one_that_it_has() {
    let (mut node, mut cx) = start(1, &[("capacity", 1)]);
    let [one, other] = [0, 1].map(|offset| queued(offset, Account::A).payment);
    for payment in [one, other, one] {
        MessageQueue::on_message(&mut node, NodeId(0), Message::Put(payment), &mut cx);
    }
    let replies = [Message::Stored(one), Message::Full(other), Message::Stored(one)];
    assert_eq!(cx.sent, replies.map(|reply| (NodeId(0), reply)));
}

#[test]
fn the_ledger_recognises_a_payment_only_if_it_is_told_to() {
    for (level, written) in [(1, 2), (2, 1)] {
        let (mut node, mut cx) = start(4, &[("level", level)]);
        for consumer in CONSUMERS {
            let message = Message::Record(queued(0, Account::A));
            MessageQueue::on_message(&mut node, consumer, message, &mut cx);
        }
        assert_eq!((cx.saved.len(), cx.sent.len()), (written, 2));
    }
}

#[test]
fn a_consumer_acknowledges_after_the_payment_is_recorded_and_fails_at_a_faulty_one() {
    let (mut node, mut cx) = start(2, &[]);
    let good = queued(0, Account::A);
    MessageQueue::on_message(&mut node, NodeId(1), Message::Deliver(good), &mut cx);
    MessageQueue::on_timer(&mut node, Timer::Work, &mut cx);
    assert_eq!(cx.sent, [(NodeId(4), Message::Record(good))]);
    MessageQueue::on_message(&mut node, NodeId(4), Message::Recorded(good), &mut cx);
    assert_eq!(cx.sent[1], (NodeId(1), Message::Acknowledge(good)));
    let mut bad = queued(1, Account::A);
    bad.payment.faulty = true;
    cx.clear();
    MessageQueue::on_message(&mut node, NodeId(1), Message::Deliver(bad), &mut cx);
    MessageQueue::on_timer(&mut node, Timer::Work, &mut cx);
    assert_eq!(cx.sent, [(NodeId(1), Message::Fetch { free_since: cx.now })]);
}

#[test]
fn the_producer_answers_when_the_payment_is_in_the_queue() {
    for (level, answers) in [(0, 1), (1, 0)] {
        let (mut node, mut cx) = start(0, &[("level", level)]);
        MessageQueue::on_request(&mut node, RequestId(0), Request::AccountA, &mut cx);
        assert_eq!(cx.answered.len(), answers);
        cx.now = Time(100_000);
        MessageQueue::on_timer(&mut node, Timer::Retry, &mut cx);
        assert_eq!(cx.sent.len(), if level == 0 { 1 } else { 2 });
        let stored = Message::Stored(Request::AccountA.payment(RequestId(0)));
        MessageQueue::on_message(&mut node, NodeId(1), stored, &mut cx);
        assert_eq!(cx.answered.len(), 1);
    }
}
