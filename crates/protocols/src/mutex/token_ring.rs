//! A token goes round the ring, and only the node that has it may enter (Le Lann, 1977).
//!
//! There must always be exactly one token. So a node has it on disk, and passes it on with a
//! number that rises: if it does not come round in time it may be lost, and the node sends it
//! again. Had it arrived all the same, the next node knows the number and ignores the copy.

use super::config::Algorithm;
use super::critical_section::enter;
use super::node_state::{Node, Timer};
use super::protocol_info::note;
use super::{Message, Mutex};
use faultline_kernel::{Cx, NodeId, Note};

/// The first node starts with the token. A node that had it when it crashed still has it.
pub(super) fn start(node: &mut Node, cx: &mut impl Cx<Mutex>) {
    if cx.config().algorithm != Algorithm::TokenRing {
        return;
    }
    if node.durable.has_token || (node.durable.token == 0 && cx.me() == NodeId(0)) {
        pass(node, cx);
    } else {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}

/// The token arrives. A node that does not want to enter passes it on at once.
pub(super) fn on_token(node: &mut Node, number: u64, cx: &mut impl Cx<Mutex>) {
    if number <= node.durable.token {
        if !cx.config().sabotage.accept_old_token {
            cx.note(|| Note::new(note::IGNORES_OLD_TOKEN, &[number.into()]));
            return;
        }
        cx.note(|| Note::new(note::ACCEPTS_OLD_TOKEN, &[number.into()]));
    }
    node.durable.token = number;
    node.durable.has_token = true;
    cx.save(node.durable);
    match node.own {
        Some(_) => enter(node, cx),
        None => pass(node, cx),
    }
}

/// Passes the token on.
pub(super) fn pass(node: &mut Node, cx: &mut impl Cx<Mutex>) {
    node.durable.token = node.durable.token.saturating_add(1);
    node.durable.has_token = false;
    node.passed_at = cx.now();
    cx.save(node.durable);
    send(node, cx);
}

/// The token has not come round in time.
pub(super) fn pass_again(node: &Node, cx: &mut impl Cx<Mutex>) {
    if !node.durable.has_token && node.durable.token > 0 {
        let args = [cx.config().successor(cx.me()).into(), cx.now().since(node.passed_at).into()];
        cx.note(|| Note::new(note::PASSES_AGAIN, &args));
        send(node, cx);
    }
}

fn send(node: &Node, cx: &mut impl Cx<Mutex>) {
    cx.send(cx.config().successor(cx.me()), Message::Token { number: node.durable.token });
    cx.set_timer(Timer::Retry, cx.config().retry);
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, TOKEN_RING, TestNode};
    use super::super::{Disk, Message, Timer};
    use super::*;

    #[test]
    fn the_token_is_kept_while_the_node_is_inside() {
        let mut node = TestNode::new(1, TOKEN_RING);
        assert_eq!(
            node.receive(0, Message::Token { number: 1 }),
            [(2, Message::Token { number: 2 })]
        );
        node.ask();
        assert_eq!(node.receive(0, Message::Token { number: 4 }), []);
        assert!(node.is_inside());
        assert_eq!(node.fire(Timer::Leave), [(2, Message::Token { number: 5 })]);
    }

    #[test]
    fn a_token_may_be_sent_twice_and_is_accepted_once() {
        let mut node = TestNode::new(1, TOKEN_RING);
        node.receive(0, Message::Token { number: 1 });
        assert_eq!(node.fire(Timer::Retry), [(2, Message::Token { number: 2 })]);
        node.ask();
        node.receive(0, Message::Token { number: 1 });
        assert!(!node.is_inside());
    }

    #[test]
    fn a_crash_destroys_no_token() {
        let mut cx: RecordingCx = TestNode::new(1, TOKEN_RING).cx;
        let disk = Disk { token: 4, has_token: true, ..Disk::default() };
        super::super::node_state::boot(&disk, &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::Token { number: 5 })]);
    }
}
