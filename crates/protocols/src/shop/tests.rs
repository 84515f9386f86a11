//! Unit tests of the rules.

use super::config::{DATABASE, GATEWAY, PAYMENT};
use super::node_state::{Disk, DiskWrite, Orders};
use super::{
    ClientAnswer, Message, Node, OrderState, Payment, Purchase, Request, Shop, Step, Timer,
};
use crate::shared::test_helpers::config_with;
use alloc::collections::BTreeMap;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Shop>;

const ORDER: Purchase = Purchase { number: 1, can_pay: true };

fn cx(me: NodeId, knobs: &[(&str, u64)]) -> RecordingCx {
    RecordingCx::with(me.0, config_with(knobs).expect("they fit together"))
}

/// The order service with one order, after these replies.
fn orders_after(replies: &[(Step, bool)], cx: &mut RecordingCx) -> Node {
    let mut node = Node::Orders(Orders::default());
    Shop::on_message(&mut node, GATEWAY, Message::Call(Step::Order, ORDER), cx);
    for (step, is_done) in replies {
        Shop::on_message(&mut node, DATABASE, Message::Reply(*step, ORDER, *is_done), cx);
    }
    node
}

#[test]
fn an_order_without_a_reply_about_its_payment_is_cancelled_and_the_money_returned() {
    let mut cx = cx(super::config::ORDERS, &[]);
    let mut node = orders_after(&[(Step::Reserve, true)], &mut cx);
    assert_eq!(cx.sent.last(), Some(&(PAYMENT, Message::Call(Step::Charge, ORDER))));
    Shop::on_timer(&mut node, Timer(1), &mut cx);
    let late = Message::Reply(Step::Charge, ORDER, true);
    Shop::on_message(&mut node, PAYMENT, late, &mut cx);
    assert_eq!(cx.sent.last(), Some(&(DATABASE, Message::Call(Step::Cancel, ORDER))));
    Shop::on_message(&mut node, DATABASE, Message::Reply(Step::Cancel, ORDER, true), &mut cx);
    assert_eq!(cx.sent.last(), Some(&(PAYMENT, Message::Call(Step::Refund, ORDER))));
    Shop::on_timer(&mut node, Timer(1), &mut cx);
    assert_eq!(cx.sent.last(), Some(&(PAYMENT, Message::Call(Step::Refund, ORDER))), "again");
    Shop::on_message(&mut node, PAYMENT, Message::Reply(Step::Refund, ORDER, true), &mut cx);
    assert!(matches!(cx.saved.last(), Some(DiskWrite::Close(1))));
}

#[test]
fn money_that_was_returned_is_not_charged_again() {
    let mut cx = cx(PAYMENT, &[]);
    let mut node = Node::Payment(BTreeMap::new());
    for step in [Step::Refund, Step::Charge] {
        Shop::on_message(&mut node, super::config::ORDERS, Message::Call(step, ORDER), &mut cx);
    }
    assert_eq!(node, Node::Payment([(1, Payment::Returned)].into()));
    assert!(matches!(cx.sent.last(), Some((_, Message::Reply(Step::Charge, _, false)))));
}

#[test]
fn a_cancelled_order_cannot_be_completed_nor_a_complete_one_cancelled() {
    let mut cx = cx(DATABASE, &[("items", 1)]);
    let mut node = Node::Database(BTreeMap::new());
    let other = Purchase { number: 2, can_pay: true };
    for (step, purchase) in [
        (Step::Reserve, ORDER),
        (Step::Reserve, other),
        (Step::Cancel, other),
        (Step::Finish, ORDER),
        (Step::Cancel, ORDER),
        (Step::Finish, other),
    ] {
        let call = Message::Call(step, purchase);
        Shop::on_message(&mut node, super::config::ORDERS, call, &mut cx);
    }
    let replies = cx.sent.iter().map(|(_, it)| matches!(it, Message::Reply(_, _, true)));
    assert!(replies.eq([true, false, true, true, false, false]));
    let states = [(1, OrderState::Complete), (2, OrderState::Cancelled)];
    assert_eq!(node, Node::Database(states.into()));
}

#[test]
fn a_breaker_opens_after_some_failures_and_then_lets_a_single_call_try() {
    let mut cx = cx(super::config::ORDERS, &[("breaker", 2), ("breaker_ms", 100)]);
    let mut breaker = super::Breaker::default();
    breaker.failed(&mut cx);
    assert!(breaker.lets_pass(&mut cx));
    breaker.failed(&mut cx);
    assert!(!breaker.lets_pass(&mut cx));
    cx.now = Time(100_000);
    assert!(breaker.lets_pass(&mut cx) && !breaker.lets_pass(&mut cx));
    breaker.failed(&mut cx);
    assert!(!breaker.lets_pass(&mut cx), "it stays open for as long again");
    cx.now = Time(200_000);
    assert!(breaker.lets_pass(&mut cx));
    breaker.succeeded(&mut cx);
    assert!(breaker.lets_pass(&mut cx) && breaker.lets_pass(&mut cx));
}

#[test]
fn a_gateway_that_is_full_lets_customers_wait() {
    let mut cx = cx(GATEWAY, &[("workers", 1)]);
    let mut node = Node::Gateway(super::Gateway::default());
    for id in 0..2 {
        Shop::on_request(&mut node, RequestId(id), Request::Look, &mut cx);
    }
    assert_eq!(cx.sent.len(), 1);
    Shop::on_message(&mut node, NodeId(2), Message::Reply(Step::Look, ORDER, true), &mut cx);
    assert_eq!(cx.answered, [(RequestId(0), ClientAnswer::Goods)]);
    assert_eq!(cx.sent.len(), 2);
}

#[test]
fn an_order_that_was_open_in_a_crash_is_taken_back() {
    let mut cx = cx(super::config::ORDERS, &[]);
    let disk = Disk { open: [(1, ORDER)].into(), ..Disk::default() };
    let member = &cx.config.members()[3];
    Shop::boot(&disk, member, &mut cx);
    assert_eq!(cx.sent, [(DATABASE, Message::Call(Step::Cancel, ORDER))]);
}
