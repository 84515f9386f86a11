//! The rules: send a request, reply to one, accept a reply, send the request again.

use super::protocol_info::note;
use super::{ClientAnswer, Disk, Echo, Message, Node, Timer};
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// Starts a node. If it crashed while it waited for a number, it asks for that number again.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Echo>) -> Node {
    let node = Node { asking: disk.asking, client: None, echoes: 0 };
    send_request(&node, cx);
    node
}

/// A client gives the node a number. The node waits for one number at a time.
pub(super) fn on_request(node: &mut Node, id: RequestId, number: u32, cx: &mut impl Cx<Echo>) {
    if node.asking.is_some() {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    node.asking = Some(number);
    node.client = Some(id);
    // What is sent after a save leaves the node only when the write is on disk.
    cx.save(Disk { asking: Some(number) });
    let neighbour = neighbour(cx);
    cx.note(|| Note::new(note::ASKS, &[number.into(), neighbour.into()]));
    send_request(node, cx);
}

/// An echo request: the node sends the number back.
pub(super) fn on_ask(from: NodeId, number: u32, cx: &mut impl Cx<Echo>) {
    cx.send(from, Message::Reply { number });
}

/// An echo reply. The request may have been sent twice, so a second reply is ignored.
pub(super) fn on_reply(node: &mut Node, number: u32, cx: &mut impl Cx<Echo>) {
    if node.asking != Some(number) {
        return;
    }
    node.asking = None;
    node.echoes += 1;
    cx.cancel_timer(Timer::Retry);
    cx.save(Disk { asking: None });
    cx.note(|| Note::new(note::ECHOED, &[number.into()]));
    if let Some(client) = node.client.take() {
        cx.answer(client, ClientAnswer::Echoed);
    }
}

/// No reply came in time: the request or the reply may be lost, so the node asks again.
pub(super) fn on_retry_timeout(node: &Node, cx: &mut impl Cx<Echo>) {
    let Some(number) = node.asking else { return };
    let retry_after = cx.config().retry_after;
    cx.note_timeout(Note::new(note::ASKS_AGAIN, &[number.into(), retry_after.into()]));
    send_request(node, cx);
}

fn send_request(node: &Node, cx: &mut impl Cx<Echo>) {
    let Some(number) = node.asking else { return };
    cx.send(neighbour(cx), Message::Ask { number });
    cx.set_timer(Timer::Retry, cx.config().retry_after);
}

/// The next node of the ring.
fn neighbour(cx: &impl Cx<Echo>) -> NodeId {
    NodeId((cx.me().0 + 1) % cx.config().nodes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::{RecordingCx, default_config};

    /// The context of the last of three nodes: its neighbour is the first.
    fn last_of_three() -> RecordingCx<Echo> {
        RecordingCx::with(2, default_config())
    }

    #[test]
    fn a_word_is_saved_sent_to_the_neighbour_and_answered_when_it_comes_back() {
        let (mut cx, mut node) = (last_of_three(), Node::default());
        on_request(&mut node, RequestId(5), 7, &mut cx);
        assert_eq!(cx.saved, [Disk { asking: Some(7) }]);
        assert_eq!(cx.sent, [(NodeId(0), Message::Ask { number: 7 })]);
        on_reply(&mut node, 7, &mut cx);
        on_reply(&mut node, 7, &mut cx);
        assert_eq!(
            cx.answered,
            [(RequestId(5), ClientAnswer::Echoed)],
            "a second reply is ignored"
        );
        assert_eq!(node.echoes, 1);
    }

    #[test]
    fn a_node_that_waits_for_a_word_takes_no_other() {
        let (mut cx, mut node) = (last_of_three(), Node::default());
        on_request(&mut node, RequestId(5), 7, &mut cx);
        on_request(&mut node, RequestId(6), 8, &mut cx);
        assert_eq!(cx.answered, [(RequestId(6), ClientAnswer::Busy)]);
        on_reply(&mut node, 8, &mut cx);
        assert_eq!(node.asking, Some(7));
    }

    #[test]
    fn a_request_is_sent_again_after_a_timeout_and_after_a_crash() {
        let mut cx = last_of_three();
        let node = boot(&Disk { asking: Some(7) }, &mut cx);
        on_retry_timeout(&node, &mut cx);
        let request = (NodeId(0), Message::Ask { number: 7 });
        assert_eq!(cx.sent, [request.clone(), request]);
        assert_eq!(cx.timers.last(), Some(&(Timer::Retry, Some(cx.config.retry_after))));
    }
}
