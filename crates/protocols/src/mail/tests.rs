//! The rules, one node at a time. The mail is on its way from node 0 to node 2.

use super::*;
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{Protocol, ShortText, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<StoreAndForward>;

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    let Ok(config) = config_with(knobs) else { panic!("the knobs fit together") };
    RecordingCx::with(me, config)
}

fn mail(kind: MailKind, to: u32) -> Mail {
    let id = MailId { from: NodeId(0), number: 1 };
    Mail { id, kind, to: NodeId(to), text: ShortText::new("Lunch?") }
}

const ORIGINAL: MailKind = MailKind::Original;

fn accepted(kind: MailKind) -> Message {
    Message::Accepted { id: MailId { from: NodeId(0), number: 1 }, kind }
}

fn receive(node: &mut Node, from: u32, message: Message, cx: &mut RecordingCx) {
    StoreAndForward::on_message(node, NodeId(from), message, cx);
}

/// The messages that were sent, and to whom.
fn sent(cx: &mut RecordingCx) -> Vec<(u32, Message)> {
    cx.sent.drain(..).map(|(to, message)| (to.0, message)).collect()
}

#[test]
fn a_server_keeps_a_mail_until_the_next_one_has_accepted_it() {
    let cx = &mut cx(0, &[]);
    let mut node = Node::default();
    let request = Request { to: NodeId(2), text: ShortText::new("Lunch?") };
    StoreAndForward::on_request(&mut node, RequestId(7), request, cx);
    assert_eq!(cx.answered, [(RequestId(7), ClientAnswer::Accepted)]);
    let handed_over = || [(1, Message::Mail(mail(ORIGINAL, 2)))];
    assert_eq!(sent(cx), handed_over());
    StoreAndForward::on_timer(&mut node, Timer::Retry, cx);
    assert_eq!(sent(cx), handed_over());
    receive(&mut node, 1, accepted(ORIGINAL), cx);
    assert!(node.durable.queue.is_empty());
    let request = Request { to: NodeId(9), text: ShortText::new("Lunch?") };
    StoreAndForward::on_request(&mut node, RequestId(8), request, cx);
    assert_eq!(cx.answered[1], (RequestId(8), ClientAnswer::Unknown));
}

#[test]
fn a_mail_that_comes_again_is_accepted_again_but_delivered_once() {
    for ignore_ids in [0, 1] {
        let cx = &mut cx(2, &[("ignore_ids", ignore_ids)]);
        let mut node = Node::default();
        for _ in 0..2 {
            receive(&mut node, 1, Message::Mail(mail(ORIGINAL, 2)), cx);
            assert_eq!(sent(cx), [(1, accepted(ORIGINAL))]);
        }
        assert_eq!(node.mailbox_len, 1 + ignore_ids);
    }
}

#[test]
fn a_mail_goes_back_after_some_time_and_its_return_does_not() {
    let cx = &mut cx(1, &[]);
    let mut node = Node::default();
    receive(&mut node, 0, Message::Mail(mail(ORIGINAL, 2)), cx);
    let mut wait = |node: &mut Node, seconds: u64| {
        cx.clear();
        cx.now = Time(seconds * 1_000_000);
        StoreAndForward::on_timer(node, Timer::Retry, cx);
        sent(cx)
    };
    assert_eq!(wait(&mut node, 3), [(0, Message::Mail(mail(MailKind::Bounce, 0)))]);
    assert_eq!(wait(&mut node, 6), []);
    assert_eq!((node.durable.queue.len(), node.durable.undeliverable.len()), (0, 1));
}

#[test]
fn a_set_of_mails_tells_numbers_and_kinds_apart() {
    let ids = [1, 63, 64, 65].map(|number| MailId { from: NodeId(0), number });
    let mut set = MailSet::default();
    for id in ids {
        assert!(set.insert(id, ORIGINAL) && !set.insert(id, ORIGINAL));
        assert!(set.contains(id, ORIGINAL) && !set.contains(id, MailKind::Bounce));
    }
    assert!(set.into_ids().eq(ids));
}
