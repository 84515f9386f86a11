//! Channels as the paper assumes them: what is sent arrives once, and in the order in which it was
//! sent.
//!
//! Messages have numbers. The sender repeats them until they are acknowledged, and the receiver
//! keeps what has overtaken an earlier message until that has come.

use super::node_state::{Node, Timer};
use super::protocol_info::note;
use super::{Content, GlobalSnapshot, Message, collect_parts, marker_rules, payments};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::BTreeMap;
use faultline_kernel::{Cx, NodeId, Note};

/// What a node knows of the channel to another one, and of that from it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ReliableChannel {
    /// How many messages it has sent.
    pub sent: u64,
    /// Those that have not been acknowledged.
    pub unacknowledged: BTreeMap<u64, Content>,
    /// How many messages have arrived without a gap.
    pub received: u64,
    /// Messages that have arrived after a gap.
    pub early: BTreeMap<u64, Content>,
    /// How many payments it has sent, and how many it has received. Only the checker needs this.
    pub payments: [u32; 2],
}

/// Sends something to another node when the handler calls [`save_and_send`], and then again until
/// it is acknowledged.
pub(super) fn send(
    node: &mut Node,
    to: NodeId,
    content: Content,
    cx: &mut impl Cx<GlobalSnapshot>,
) {
    if !node.waits_for_acknowledgements() {
        cx.set_timer(Timer::Resend, cx.config().retry);
    }
    let channel = &mut node.durable.channels[to.index()];
    channel.sent += 1;
    channel.unacknowledged.insert(channel.sent, content);
    node.outgoing.push((to, Message::InOrder { number: channel.sent, content }));
}

/// Ends a handler: all that it has changed is one write, so a crash undoes all of it or nothing.
/// Only then the messages leave.
pub(super) fn save_and_send(node: &mut Node, cx: &mut impl Cx<GlobalSnapshot>) {
    cx.save(node.durable.clone());
    for (to, message) in core::mem::take(&mut node.outgoing) {
        cx.send(to, message);
    }
}

/// A message has arrived, perhaps not for the first time.
pub(super) fn on_message(
    node: &mut Node,
    from: NodeId,
    number: u64,
    content: Content,
    cx: &mut impl Cx<GlobalSnapshot>,
) {
    let ignores_order = cx.config().sabotage.ignore_order;
    let channel = &mut node.durable.channels[from.index()];
    let is_new = number > channel.received && channel.early.insert(number, content).is_none();
    if is_new && number > channel.received + 1 {
        match ignores_order {
            true => {
                cx.note(|| Note::new(note::TAKES_EARLY, &[from.into()]));
                deliver(node, from, content, cx);
            }
            false => cx.note(|| Note::new(note::KEEPS_EARLY, &[from.into()])),
        }
    }
    while let Some(next) = node.next_in_order(from) {
        // Without the order, everything after a gap has been delivered before.
        if !ignores_order || node.durable.channels[from.index()].received == number {
            deliver(node, from, next, cx);
        }
    }
    let received = node.durable.channels[from.index()].received;
    node.outgoing.push((from, Message::Acknowledge { received }));
    save_and_send(node, cx);
}

fn deliver(node: &mut Node, from: NodeId, content: Content, cx: &mut impl Cx<GlobalSnapshot>) {
    match content {
        Content::Money { amount } => payments::on_money(node, from, amount, cx),
        Content::Marker { snapshot } => marker_rules::on_marker(node, from, snapshot, cx),
        Content::Report { snapshot, part } => {
            collect_parts::on_report(node, from, snapshot, part, cx)
        }
        Content::Question { snapshot } => collect_parts::on_question(node, snapshot, cx),
    }
}

/// The other node has received everything up to this number.
pub(super) fn on_acknowledge(
    node: &mut Node,
    from: NodeId,
    received: u64,
    cx: &mut impl Cx<GlobalSnapshot>,
) {
    let unacknowledged = &mut node.durable.channels[from.index()].unacknowledged;
    let before = unacknowledged.len();
    unacknowledged.retain(|number, _| *number > received);
    if unacknowledged.len() < before {
        save_and_send(node, cx);
        if !node.waits_for_acknowledgements() {
            cx.cancel_timer(Timer::Resend);
        }
    }
}

/// Sends again what has not been acknowledged.
pub(super) fn on_resend_timeout(node: &mut Node, cx: &mut impl Cx<GlobalSnapshot>) {
    if !node.waits_for_acknowledgements() {
        return;
    }
    cx.set_timer(Timer::Resend, cx.config().retry);
    for (to, channel) in nodes(0..cx.config().nodes).zip(&node.durable.channels) {
        if !channel.unacknowledged.is_empty() {
            cx.note(|| Note::new(note::SENDS_AGAIN, &[to.into()]));
        }
        for (number, content) in &channel.unacknowledged {
            cx.send(to, Message::InOrder { number: *number, content: *content });
        }
    }
}

impl Node {
    fn waits_for_acknowledgements(&self) -> bool {
        self.durable.channels.iter().any(|channel| !channel.unacknowledged.is_empty())
    }

    /// The next message of a channel, if it has arrived. From now on it counts as received.
    fn next_in_order(&mut self, from: NodeId) -> Option<Content> {
        let channel = &mut self.durable.channels[from.index()];
        let next = channel.early.remove(&(channel.received + 1))?;
        channel.received += 1;
        Some(next)
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;

    const fn money(amount: u32) -> Content {
        Content::Money { amount }
    }

    fn balance_after(knobs: &[(&str, u64)], received: &[u64]) -> u32 {
        let mut node = TestNode::new(0, knobs);
        for number in received {
            let amount = 10_u32.pow(u32::try_from(*number).expect("it is small"));
            on_message(&mut node.node, NodeId(1), *number, money(amount), &mut node.cx);
        }
        node.node.durable.balance
    }

    #[test]
    fn messages_are_delivered_once_and_in_order() {
        assert_eq!(balance_after(&[], &[1, 2]), 210);
        assert_eq!(balance_after(&[], &[1, 1, 2, 1]), 210);
        assert_eq!(balance_after(&[], &[2, 3, 2]), 100, "the first one is missing");
        assert_eq!(balance_after(&[], &[2, 3, 1]), 1_210);
    }

    #[test]
    fn without_the_order_they_are_still_delivered_once() {
        let balance = |received| balance_after(&[("ignore_order", 1)], received);
        assert_eq!(balance(&[2, 3, 2]), 1_200);
        assert_eq!(balance(&[2, 3, 1, 2, 3, 1]), 1_210);
        assert_eq!(balance(&[1, 3, 2]), 1_210);
    }

    #[test]
    fn a_message_is_sent_again_until_it_is_acknowledged() {
        let mut node = TestNode::new(0, &[]);
        for amount in [10, 20] {
            send(&mut node.node, NodeId(1), money(amount), &mut node.cx);
        }
        let mut again = |received| {
            on_acknowledge(&mut node.node, NodeId(1), received, &mut node.cx);
            node.cx.clear();
            on_resend_timeout(&mut node.node, &mut node.cx);
            node.cx.sent.len()
        };
        assert_eq!([again(0), again(1), again(2)], [2, 1, 0]);
    }
}
