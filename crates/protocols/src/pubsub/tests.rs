//! Unit tests of the rules.

use super::{Disk, Event, Filter, Message, Node, Place, PubSub, Request, Stamp, Timer, Topic};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<PubSub>;

const PUBLISHER: NodeId = NodeId(0);
const BROKER: NodeId = NodeId(1);

fn start(me: u32, disk: &Disk, knobs: &[(&str, u64)]) -> (Node, RecordingCx) {
    let mut cx = RecordingCx::with(me, config_with(knobs).expect("they fit together"));
    let member = &cx.config.members()[me as usize];
    let node = PubSub::boot(disk, member, &mut cx);
    cx.clear();
    (node, cx)
}

const fn event(number: u32, topic: Topic) -> Event {
    Event { number, topic }
}

/// A broker with three subscribers, each with another filter.
fn broker(knobs: &[(&str, u64)]) -> (Node, RecordingCx) {
    let (mut node, mut cx) = start(1, &Disk::default(), knobs);
    for (subscriber, filter) in (2..).zip(Filter::ALL) {
        PubSub::on_message(&mut node, NodeId(subscriber), Message::Subscribe(filter), &mut cx);
    }
    cx.clear();
    (node, cx)
}

/// To which nodes events were sent since the last call, and their numbers.
fn deliveries(cx: &mut RecordingCx) -> Vec<(u32, u32)> {
    let delivery = |(to, message): (NodeId, Message)| {
        let (Message::Deliver(event) | Message::DeliverInOrder(event, _)) = message else {
            return None;
        };
        Some((to.0, event.number))
    };
    core::mem::take(&mut cx.sent).into_iter().filter_map(delivery).collect()
}

#[test]
fn an_event_goes_to_the_subscribers_of_its_topic() {
    for level in [0, 1] {
        let (mut node, mut cx) = broker(&[("level", level)]);
        let mut receivers = |number, topic| {
            let message = Message::Publish(event(number, topic));
            PubSub::on_message(&mut node, PUBLISHER, message, &mut cx);
            let receivers = deliveries(&mut cx);
            for (subscriber, _) in &receivers {
                let message = Message::Acknowledge(event(number, topic));
                PubSub::on_message(&mut node, NodeId(*subscriber), message, &mut cx);
            }
            receivers
        };
        assert_eq!(receivers(1, Topic::NewOrder), [(2, 1), (3, 1), (4, 1)]);
        assert_eq!(receivers(2, Topic::PaidOrder), [(3, 2), (4, 2)]);
        assert_eq!(receivers(3, Topic::Price), [(4, 3)]);
    }
}

#[test]
fn a_subscriber_gets_the_next_event_when_it_has_acknowledged_the_last_one() {
    let (mut node, mut cx) = broker(&[]);
    for number in [1, 2] {
        let message = Message::Publish(event(number, Topic::Price));
        PubSub::on_message(&mut node, PUBLISHER, message, &mut cx);
    }
    assert_eq!(deliveries(&mut cx), [(4, 1)]);
    cx.now = Time(100_000);
    PubSub::on_timer(&mut node, Timer::Retry, &mut cx);
    assert_eq!(deliveries(&mut cx), [(4, 1)], "it is sent again");
    for _ in 0..2 {
        let message = Message::Acknowledge(event(1, Topic::Price));
        PubSub::on_message(&mut node, NodeId(4), message, &mut cx);
    }
    assert_eq!(deliveries(&mut cx), [(4, 2)], "a second acknowledgement changes nothing");
}

#[test]
fn a_new_subscriber_gets_the_last_price_and_no_old_orders() {
    for level in [0, 1] {
        let (mut node, mut cx) = start(1, &Disk::default(), &[("level", level)]);
        for (number, topic) in [(2, Topic::Price), (1, Topic::Price), (3, Topic::NewOrder)] {
            let place = Place { stamp: Stamp(Time::ZERO, number), after: None };
            let message = Message::PublishInOrder(event(number, topic), place);
            PubSub::on_message(&mut node, PUBLISHER, message, &mut cx);
        }
        cx.clear();
        for _ in 0..2 {
            let message = Message::Subscribe(Filter::Everything);
            PubSub::on_message(&mut node, NodeId(4), message, &mut cx);
        }
        assert_eq!(deliveries(&mut cx), [(4, 2)], "once, and not the one that came late");
    }
}

#[test]
fn a_subscriber_recognises_an_event_only_if_it_is_told_to() {
    for (level, written) in [(1, 2), (2, 1)] {
        let (mut node, mut cx) = start(2, &Disk::default(), &[("level", level)]);
        let order = event(1, Topic::NewOrder);
        for _ in 0..2 {
            PubSub::on_message(&mut node, BROKER, Message::Deliver(order), &mut cx);
            PubSub::on_timer(&mut node, Timer::Work, &mut cx);
        }
        assert_eq!(cx.saved.len(), written);
        assert_eq!(cx.sent, [(BROKER, Message::Acknowledge(order)); 2]);
        let disk = Disk { processed: [order].into(), ..Disk::default() };
        let (mut node, mut cx) = start(2, &disk, &[("level", level)]);
        PubSub::on_message(&mut node, BROKER, Message::Deliver(order), &mut cx);
        assert_eq!(cx.sent.len(), written % 2, "the numbers are on its disk");
    }
}

#[test]
fn the_publisher_sends_an_event_until_the_broker_has_stored_it() {
    let (mut node, mut cx) = start(0, &Disk::default(), &[]);
    PubSub::on_request(&mut node, RequestId(0), Request::Order, &mut cx);
    cx.now = Time(100_000);
    PubSub::on_timer(&mut node, Timer::Retry, &mut cx);
    let order = event(1, Topic::NewOrder);
    let place = Place { stamp: Stamp(Time::ZERO, 0), after: None };
    assert_eq!(cx.sent, [(BROKER, Message::PublishInOrder(order, place)); 2]);
    assert!(cx.answered.is_empty());
    PubSub::on_message(&mut node, BROKER, Message::Stored(order), &mut cx);
    assert_eq!(cx.answered.len(), 1);
}
