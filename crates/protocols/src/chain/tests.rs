//! The rules, one node at a time. Nodes 0, 1 and 2 are the servers, and 3 is the view service.

use super::*;
use crate::shared::kv::kv_store::{Key, Operation, Outcome};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::Protocol;

type RecordingCx = crate::shared::test_helpers::RecordingCx<Chain>;

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    let Ok(config) = config_with(knobs) else { panic!("the knobs fit together") };
    RecordingCx::with(me, config)
}

fn start(cx: &mut RecordingCx) -> Node {
    let member = &cx.config.group.members()[cx.me.index()];
    let node = Chain::boot(&Disk::default(), member, cx);
    cx.clear();
    node
}

fn update(value: u32) -> Update {
    let operation = Operation::Put { key: Key::sample(0), value };
    Update { command: Command { operation, command_id: None }, client: RequestId(value) }
}

fn receive(node: &mut Node, from: u32, message: Message, cx: &mut RecordingCx) {
    Chain::on_message(node, NodeId(from), message, cx);
}

/// Sends the node the updates with these values, from number 1 on.
fn receive_updates(node: &mut Node, view: u64, values: &[u32], cx: &mut RecordingCx) {
    for (number, value) in (1..).zip(values) {
        receive(node, 0, Message::Update { view, number, update: update(*value) }, cx);
    }
}

fn read(node: &mut Node, cx: &mut RecordingCx) {
    let operation = Operation::Get { key: Key::sample(0) };
    Chain::on_request(node, RequestId(77), Command { operation, command_id: None }, cx);
}

/// The messages that were sent, and to whom.
fn sent(cx: &mut RecordingCx) -> Vec<(u32, Message)> {
    cx.sent.drain(..).map(|(to, message)| (to.0, message)).collect()
}

fn view(number: u64, ready: &[u32], joining: &[u32]) -> View {
    let nodes = |list: &[u32]| list.iter().copied().map(NodeId).collect();
    View { number, ready: nodes(ready), joining: nodes(joining) }
}

/// The clients that got an answer.
fn clients(cx: &RecordingCx) -> Vec<u32> {
    cx.answered.iter().map(|(client, _)| client.0).collect()
}

#[test]
fn an_update_goes_down_the_chain_and_the_tail_answers() {
    let cx = &mut cx(0, &[]);
    let mut head = start(cx);
    let Update { command, client } = update(5);
    Chain::on_request(&mut head, client, command, cx);
    let message = Message::Update { view: 1, number: 1, update: update(5) };
    assert_eq!((sent(cx), clients(cx)), ([(1, message.clone())].into(), Vec::new()));
    cx.me = NodeId(2);
    let mut tail = start(cx);
    receive(&mut tail, 1, message.clone(), cx);
    assert_eq!(sent(cx), [(1, Message::Acknowledge { view: 1, number: 1 })]);
    assert_eq!(clients(cx), [5]);
    receive(&mut tail, 1, message, cx);
    assert_eq!(sent(cx).len(), 1, "the acknowledgement may have been lost");
    assert_eq!(clients(cx), [5]);
}

#[test]
fn the_server_in_front_of_a_gap_sends_again_what_may_not_have_reached_the_tail() {
    for no_resend in [0, 1] {
        let cx = &mut cx(0, &[("no_resend", no_resend)]);
        let mut head = start(cx);
        for value in [5, 6] {
            let Update { command, client } = update(value);
            Chain::on_request(&mut head, client, command, cx);
        }
        receive(&mut head, 1, Message::Acknowledge { view: 1, number: 1 }, cx);
        cx.clear();
        receive(&mut head, 3, Message::NewView(view(2, &[0, 2], &[])), cx);
        let rest = (2, Message::Update { view: 2, number: 2, update: update(6) });
        assert_eq!(sent(cx), if no_resend == 0 { [rest].into() } else { Vec::new() });
    }
}

#[test]
fn a_new_tail_gets_the_data_and_answers_what_the_old_one_had_not() {
    let cx = &mut cx(1, &[]);
    let mut old = start(cx);
    receive_updates(&mut old, 1, &[5, 6], cx);
    receive(&mut old, 2, Message::Acknowledge { view: 1, number: 1 }, cx);
    cx.clear();
    receive(&mut old, 3, Message::NewView(view(2, &[1], &[0])), cx);
    let messages = sent(cx);
    let [(0, copy @ Message::Copy { confirmed: 1, .. })] = &messages[..] else {
        panic!("{messages:?}");
    };
    cx.me = NodeId(0);
    let mut new = start(cx);
    receive(&mut new, 3, Message::NewView(view(2, &[1], &[0])), cx);
    read(&mut new, cx);
    assert_eq!(clients(cx), [], "it has no data yet");
    receive(&mut new, 1, copy.clone(), cx);
    assert_eq!(clients(cx), [6, 77]);
    assert_eq!(cx.answered[1].1, ClientAnswer::Applied(Outcome::Read(Some(6))));
}

#[test]
fn another_server_answers_reads_if_its_copy_is_clean_and_else_asks_the_tail() {
    let cx = &mut cx(1, &[("read_anywhere", 1)]);
    let mut middle = start(cx);
    receive_updates(&mut middle, 1, &[5], cx);
    receive(&mut middle, 2, Message::Acknowledge { view: 1, number: 1 }, cx);
    read(&mut middle, cx);
    let value = |value| ClientAnswer::Applied(Outcome::Read(Some(value)));
    assert_eq!(cx.answered, [(RequestId(77), value(5))]);
    receive(&mut middle, 0, Message::Update { view: 1, number: 2, update: update(6) }, cx);
    cx.clear();
    read(&mut middle, cx);
    let id = RequestId(77);
    assert_eq!(sent(cx), [(2, Message::AskTail { view: 1, read: id })]);
    receive(&mut middle, 2, Message::Version { view: 1, read: id, number: 1 }, cx);
    assert_eq!(cx.answered, [(id, value(5))], "the new value has not reached the tail");
}

#[test]
fn without_that_a_read_is_sent_to_the_tail() {
    let cx = &mut cx(1, &[]);
    let mut middle = start(cx);
    read(&mut middle, cx);
    let hint = Some(NodeId(2));
    assert_eq!(cx.answered, [(RequestId(77), ClientAnswer::Elsewhere { hint })]);
}
