//! The hold-back queue: a server that has received a message delivers it when its turn has come.
//!
//! In FIFO order that is after all earlier messages of the same sender, and in causal order also
//! after all that its sender had delivered before (Birman, Schiper and Stephenson 1991). In a total
//! order every message has a place, and the servers deliver in the order of the places.

use super::config::{Config, Order};
use super::message::{GroupMessage, MessageId};
use super::node_state::{ClientAnswer, Disk, DiskWrite, Node, save};
use super::protocol_info::note;
use super::{Multicast, agreed_timestamps, sequencer};
use crate::shared::causality::incarnation::node_of;
use faultline_kernel::{Cx, NodeId, Note, Value};

/// A message is new here, sent by this server or by another one; or a crash has interrupted this.
pub(super) fn on_new_message(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    match cx.config().order {
        Order::Arrival | Order::Fifo | Order::Causal => {}
        Order::Sequencer => sequencer::number_messages(node, cx),
        Order::AgreedTimestamps => agreed_timestamps::propose(node, cx),
    }
    deliver_all_ready(node, cx);
}

/// Delivers every message whose turn has come.
pub(super) fn deliver_all_ready(node: &mut Node, cx: &mut impl Cx<Multicast>) {
    while let Some(id) = next(&node.durable, cx.config()) {
        deliver(node, id, cx);
    }
}

/// The message whose turn it is.
fn next(disk: &Disk, config: &Config) -> Option<MessageId> {
    let mut held_back = disk.held_back.iter().copied();
    let follows_sender = |id: &MessageId| id.number <= disk.delivered.of(id.sender) + 1;
    match config.order {
        Order::Arrival => held_back.next(),
        Order::Fifo => held_back.find(|id| follows_sender(id) || config.sabotage.skip_missing),
        Order::Causal => held_back.find(|id| {
            let has_causes = || disk.missing_cause(&disk.messages[id]).is_none();
            follows_sender(id) && (config.sabotage.ignore_causes || has_causes())
        }),
        Order::Sequencer => sequencer::next(disk, config),
        Order::AgreedTimestamps => agreed_timestamps::next(disk),
    }
}

fn deliver(node: &mut Node, id: MessageId, cx: &mut impl Cx<Multicast>) {
    let message = &node.durable.messages[&id];
    let text = message.content.label().into();
    match id.sender == node.name {
        true => cx.note(|| Note::new(note::DELIVERS_OWN, &[text])),
        false => cx.note(|| Note::new(note::DELIVERS, &[text, id.server().into()])),
    }
    if let Some(of) = node.durable.missing_cause(message) {
        explain_mistake(message, of, cx);
    }
    if let Some(number) = sequencer::skipped_to(&node.durable, id, cx.config()) {
        cx.note(|| Note::new(note::SKIPS_NUMBER, &[text, number.into()]));
    }
    save(node, DiskWrite::Deliver(id), cx);
    if let Some(client) = node.clients.remove(&id) {
        cx.answer(client, ClientAnswer::Delivered);
    }
}

/// A message was delivered before one of its causes, which `of` has sent.
fn explain_mistake(message: &GroupMessage, of: NodeId, cx: &mut impl Cx<Multicast>) {
    let (text, by): (Value, _) = (message.content.label().into(), message.id.sender);
    let Config { order, sabotage, .. } = *cx.config();
    let is_from_sender = of == by;
    let (by, of) = (node_of(by), node_of(of));
    let skips = is_from_sender && sabotage.skip_missing && order == Order::Fifo;
    let ignores = sabotage.ignore_causes && order == Order::Causal;
    cx.note(|| match is_from_sender {
        true if skips => Note::new(note::SKIPS_MISSING, &[text, by.into()]),
        _ if ignores => Note::new(note::IGNORES_CAUSE, &[text, by.into(), of.into()]),
        true => Note::new(note::OVERTAKES, &[text, by.into()]),
        false => Note::new(note::LACKS_CAUSE, &[text, by.into(), of.into()]),
    });
}

/// Says why a message that has arrived is not delivered yet.
pub(super) fn explain_wait(node: &Node, id: MessageId, cx: &mut impl Cx<Multicast>) {
    let disk = &node.durable;
    if !disk.held_back.contains(&id) {
        return;
    }
    let message = &disk.messages[&id];
    let (text, by) = (message.content.label().into(), id.server().into());
    let missing = disk.missing_cause(message).filter(|_| !cx.config().is_total());
    match missing {
        _ if id.number > disk.received.of(id.sender) => {
            cx.note(|| Note::new(note::WAITS_FOR_EARLIER, &[text, by]));
        }
        Some(of) if of != id.sender => {
            cx.note(|| Note::new(note::WAITS_FOR_CAUSE, &[text, by, node_of(of).into()]));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{CAUSAL, FIFO, TestServer};

    /// What the third server has delivered after the answer of the second one has overtaken the
    /// question of the first one, and what after both have come.
    fn delivered(order: u64) -> [&'static [&'static str]; 2] {
        let mut servers = [0, 1, 2].map(|me| TestServer::new(me, &[("order", order)]));
        let question = servers[0].post("Tea?");
        servers[1].receive(0, question[0].clone());
        let answer = servers[1].post("Yes");
        servers[2].receive(1, answer[0].clone());
        let first = servers[2].texts();
        servers[2].receive(0, question[0].clone());
        let known: [&'static [&'static str]; 4] =
            [&[], &["Yes"], &["Yes", "Tea?"], &["Tea?", "Yes"]];
        [first, servers[2].texts()].map(|texts| {
            known.into_iter().find(|known| texts.iter().eq(*known)).expect("one of these")
        })
    }

    #[test]
    fn an_answer_waits_for_its_question_only_in_causal_order() {
        assert_eq!(delivered(FIFO), [&["Yes"][..], &["Yes", "Tea?"]]);
        assert_eq!(delivered(CAUSAL), [&[][..], &["Tea?", "Yes"]]);
    }

    #[test]
    fn two_messages_of_one_sender_stay_in_order() {
        for (order, texts) in [(0, ["8 pm", "7 pm"]), (FIFO, ["7 pm", "8 pm"])] {
            let [mut one, mut other] = [0, 1].map(|me| TestServer::new(me, &[("order", order)]));
            let sent = ["7 pm", "8 pm"].map(|text| one.post(text)[0].clone());
            other.receive(0, sent[1].clone());
            other.receive(0, sent[0].clone());
            assert_eq!(other.texts(), texts);
        }
    }
}
