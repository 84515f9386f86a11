//! Requests of clients.

use super::node_state::{ClientAnswer, Node, Phase};
use super::protocol_info::note;
use super::{Paxos, prepare};
use crate::shared::consensus::ballot::Decree;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// How many clients may wait for one proposer.
pub(super) const CLIENTS_MAX: usize = 64;

/// A client wants this value to be chosen. A proposer proposes the value of its first client; later
/// clients wait until it has learned which value is chosen.
pub(super) fn on_request(node: &mut Node, id: RequestId, value: Decree, cx: &mut impl Cx<Paxos>) {
    let Some(proposer) = &mut node.proposer else {
        redirect_client(id, cx);
        return;
    };
    if let Some(vote) = node.chosen {
        cx.note(|| Note::new(note::KNOWS_ALREADY, &[vote.value.into()]));
        cx.answer(id, ClientAnswer::after_choice(value, vote.value));
        return;
    }
    if proposer.pending_requests.len() == CLIENTS_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    proposer.pending_requests.push((id, value));
    if let Some(client_value) = proposer.client_value {
        cx.note(|| Note::new(note::HAS_A_VALUE, &[client_value.into(), value.into()]));
        return;
    }
    proposer.client_value = Some(value);
    // A ballot that was started for a learner will propose this value if none is reported.
    if matches!(proposer.phase, Phase::Idle | Phase::Deferring { .. }) {
        prepare::begin(node, cx);
    }
}

/// Different nodes name different proposers, so that clients spread over them.
fn redirect_client(id: RequestId, cx: &mut impl Cx<Paxos>) {
    let proposers = cx.config().roles.proposers().end;
    let hint = NodeId(cx.me().0 % proposers);
    cx.note(|| Note::new(note::REFERS, &[hint.into()]));
    cx.answer(id, ClientAnswer::NotProposer { hint });
}

#[cfg(test)]
mod tests {
    use super::super::disk::Disk;
    use super::super::node_state::start;
    use super::super::test_helpers::{RecordingCx, acceptor, decree, proposer, vote};
    use super::*;

    #[test]
    fn a_proposer_proposes_the_value_of_its_first_client_and_the_second_waits() {
        let mut cx = RecordingCx::new(0);
        let mut node = start(&Disk::default(), &mut cx);
        on_request(&mut node, RequestId(0), decree("blue"), &mut cx);
        on_request(&mut node, RequestId(1), decree("red"), &mut cx);
        assert_eq!((cx.sent.len(), cx.saved.len()), (3, 1));
        assert_eq!(cx.noted, [note::PREPARES, note::HAS_A_VALUE]);
        let proposer = node.proposer.expect("it is a proposer");
        assert_eq!(
            (proposer.client_value, proposer.pending_requests.len()),
            (Some(decree("blue")), 2)
        );
    }

    #[test]
    fn a_proposer_that_has_learned_the_value_answers_at_once_and_an_acceptor_names_a_proposer() {
        let mut cx = RecordingCx::new(0);
        let mut node = proposer("blue");
        node.chosen = Some(vote(1, "red"));
        on_request(&mut node, RequestId(5), decree("red"), &mut cx);
        on_request(&mut node, RequestId(6), decree("blue"), &mut cx);
        cx.me = NodeId(3);
        on_request(&mut acceptor(0, None), RequestId(7), decree("blue"), &mut cx);
        let (red, hint) = (decree("red"), NodeId(1));
        let answers = [
            ClientAnswer::Chosen(red),
            ClientAnswer::OtherChosen(red),
            ClientAnswer::NotProposer { hint },
        ];
        assert!(cx.answered.iter().map(|(_, answer)| answer).eq(&answers));
        assert_eq!(cx.sent, []);
    }

    #[test]
    fn a_proposer_refuses_more_clients_than_may_wait() {
        let mut cx = RecordingCx::new(0);
        let mut node = start(&Disk::default(), &mut cx);
        for id in 0..=64 {
            on_request(&mut node, RequestId(id), decree("blue"), &mut cx);
        }
        assert_eq!(cx.answered, [(RequestId(64), ClientAnswer::Busy)]);
    }
}
