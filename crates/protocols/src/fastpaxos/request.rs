//! Requests of clients, and trying again.

use super::node_state::{ClientAnswer, Node, Proposer, Role, Timer};
use super::protocol_info::note;
use super::{FastPaxos, Message, coordinator, learn};
use crate::shared::consensus::ballot::Decree;
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// How many clients may wait for one proposer.
pub(super) const CLIENTS_MAX: usize = 64;

/// A client wants this value to be chosen. A proposer proposes the value of its first client; later
/// clients wait until it has learned which value is chosen.
pub(super) fn on_request(
    node: &mut Node,
    id: RequestId,
    value: Decree,
    cx: &mut impl Cx<FastPaxos>,
) {
    let Role::Proposer(proposer) = &mut node.role else {
        let proposers = cx.config().roles.proposers();
        let hint = NodeId(proposers.start + cx.me().0 % (proposers.end - proposers.start));
        cx.note(|| Note::new(note::REFERS, &[hint.into()]));
        cx.answer(id, ClientAnswer::NotProposer { hint });
        return;
    };
    if let Some(vote) = node.chosen {
        cx.answer(id, ClientAnswer::after_choice(value, vote.value));
        return;
    }
    if proposer.pending_requests.len() == CLIENTS_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    proposer.pending_requests.push((id, value));
    if proposer.client_value.is_none() {
        proposer.client_value = Some(value);
        let coordinators = nodes(cx.config().roles.coordinators()).count() as u64;
        cx.note(|| Note::new(note::SENDS_TO_ALL, &[value.into(), coordinators.into()]));
        propose(value, cx);
    }
}

/// Sends a value to acceptors and coordinators. When the timer runs out it is sent again.
fn propose(value: Decree, cx: &mut impl Cx<FastPaxos>) {
    let roles = cx.config().roles;
    for other in nodes(roles.acceptors()).chain(nodes(roles.coordinators())) {
        cx.send(other, Message::Propose { value });
    }
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The node has not learned the chosen value in time.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<FastPaxos>) {
    match &node.role {
        Role::Coordinator(_) => coordinator::on_timeout(node, cx),
        Role::Proposer(Proposer { client_value: Some(value), .. }) if node.chosen.is_none() => {
            propose(*value, cx);
        }
        Role::Learner(_) if node.chosen.is_none() => learn::retry_catch_up(node, cx),
        Role::Proposer(_) | Role::Acceptor(_) | Role::Learner(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::disk::Disk;
    use crate::fastpaxos::test_helpers::{RecordingCx, decree, started, vote};

    #[test]
    fn a_proposer_sends_its_first_value_again_until_it_has_learned_the_chosen_one() {
        let mut cx = RecordingCx::new(1);
        let mut node = started(&Disk::default(), &mut cx);
        on_request(&mut node, RequestId(0), decree("red"), &mut cx);
        on_request(&mut node, RequestId(1), decree("blue"), &mut cx);
        assert_eq!(cx.sent.len(), 6, "to five acceptors and the coordinator");
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.sent.len(), 12);
        learn::on_chosen(&mut node, NodeId(8), vote(1, "red"), &mut cx);
        on_timeout(&mut node, &mut cx);
        let red = decree("red");
        let told = [
            (RequestId(0), ClientAnswer::Chosen(red)),
            (RequestId(1), ClientAnswer::OtherChosen(red)),
        ];
        assert_eq!((cx.sent.len(), cx.answered), (12, told.into()));
    }

    #[test]
    fn a_proposer_refuses_more_clients_than_may_wait_and_an_acceptor_names_a_proposer() {
        let mut cx = RecordingCx::new(1);
        let mut node = started(&Disk::default(), &mut cx);
        for id in 0..=64 {
            on_request(&mut node, RequestId(id), decree("red"), &mut cx);
        }
        assert_eq!(cx.answered, [(RequestId(64), ClientAnswer::Busy)]);
        let mut cx = RecordingCx::new(4);
        let mut node = started(&Disk::default(), &mut cx);
        on_request(&mut node, RequestId(0), decree("red"), &mut cx);
        assert_eq!(cx.answered, [(RequestId(0), ClientAnswer::NotProposer { hint: NodeId(1) })]);
    }
}
