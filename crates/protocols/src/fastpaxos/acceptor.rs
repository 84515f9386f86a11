//! The acceptor (§2.2.1, §3.1).

use super::disk::DiskWrite;
use super::node_state::{Acceptor, Node};
use super::protocol_info::note;
use super::{FastPaxos, Message};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{Cx, NodeId, Note};

/// Phase 1b: the acceptor promises to accept nothing in a lower round, and reports its last vote.
pub(super) fn on_prepare(
    node: &mut Node,
    from: NodeId,
    round: Ballot,
    cx: &mut impl Cx<FastPaxos>,
) {
    let Some(acceptor) = node.acceptor() else { return };
    if round < acceptor.promised {
        refuse(acceptor, from, round, cx);
        return;
    }
    if round > acceptor.promised {
        acceptor.promised = round;
        cx.save(DiskWrite::Promise(round));
    }
    let accepted = acceptor.accepted;
    cx.note(|| match accepted {
        None => Note::new(note::PROMISES, &[from.into(), round.into()]),
        Some(vote) => {
            let args = [from.into(), round.into(), vote.value.into(), vote.ballot.into()];
            Note::new(note::PROMISES_AND_REPORTS, &args)
        }
    });
    cx.send(from, Message::Promise { round, accepted });
}

fn refuse(acceptor: &Acceptor, from: NodeId, round: Ballot, cx: &mut impl Cx<FastPaxos>) {
    let promised = acceptor.promised;
    cx.note(|| Note::new(note::REFUSES, &[from.into(), round.into(), promised.into()]));
    cx.send(from, Message::Refused { round, promised });
}

/// Phase 2a of a fast round: the acceptor may accept any value that a proposer sends, or that one
/// has already sent.
pub(super) fn on_any(node: &mut Node, from: NodeId, round: Ballot, cx: &mut impl Cx<FastPaxos>) {
    let Some(acceptor) = node.acceptor() else { return };
    if round < acceptor.promised {
        refuse(acceptor, from, round, cx);
        return;
    }
    acceptor.open_round = round;
    if let Some(value) = acceptor.first_proposed {
        accept_any(acceptor, value, cx);
    }
}

/// A proposer sends its value directly to the acceptors, which saves one message delay.
pub(super) fn on_propose(node: &mut Node, value: Decree, cx: &mut impl Cx<FastPaxos>) {
    let Some(acceptor) = node.acceptor() else { return };
    let first = *acceptor.first_proposed.get_or_insert(value);
    accept_any(acceptor, first, cx);
    let open_round = acceptor.open_round;
    let earlier = acceptor.accepted.filter(|vote| vote.ballot >= open_round && vote.value != value);
    if let Some(Vote { ballot, value: accepted }) = earlier.filter(|_| open_round != Ballot::NONE) {
        let args = [value.into(), accepted.into(), ballot.into()];
        cx.note(|| Note::new(note::DECLINES, &args));
    }
}

/// Phase 2b of a fast round: the proposer's message is treated "as if it were an ordinary round i
/// phase 2a message" (§3.1), unless the acceptor has accepted a value in this round or promised a
/// higher one.
fn accept_any(acceptor: &mut Acceptor, value: Decree, cx: &mut impl Cx<FastPaxos>) {
    let round = acceptor.open_round;
    let voted = acceptor.accepted.is_some_and(|vote| vote.ballot >= round);
    if round == Ballot::NONE || voted || acceptor.promised > round {
        return;
    }
    accept(acceptor, Vote { ballot: round, value }, note::ACCEPTS_FAST, cx);
}

/// Phase 2b: the acceptor accepts the value unless it has promised a higher round, or accepted
/// another value in this one.
pub(super) fn on_accept(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    let Some(acceptor) = node.acceptor() else { return };
    if vote.ballot < acceptor.promised {
        refuse(acceptor, from, vote.ballot, cx);
        return;
    }
    match acceptor.accepted {
        Some(accepted) if accepted == vote => announce_accepted(vote, cx),
        Some(accepted) if accepted.ballot >= vote.ballot => {}
        _ => accept(acceptor, vote, note::ACCEPTS, cx),
    }
}

fn accept(acceptor: &mut Acceptor, vote: Vote, kind: u8, cx: &mut impl Cx<FastPaxos>) {
    acceptor.promised = vote.ballot;
    acceptor.accepted = Some(vote);
    cx.note(|| Note::new(kind, &[vote.value.into(), vote.ballot.into()]));
    cx.save(DiskWrite::Accept(vote));
    announce_accepted(vote, cx);
}

/// Coordinators are told too, so that they notice collisions.
fn announce_accepted(vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    let roles = cx.config().roles;
    for other in nodes(roles.coordinators()).chain(nodes(roles.learners())) {
        cx.send(other, Message::Accepted(vote));
    }
}

/// A learner asks; the acceptor answers if it has accepted a value.
pub(super) fn on_catch_up(node: &mut Node, from: NodeId, cx: &mut impl Cx<FastPaxos>) {
    if let Some(vote) = node.acceptor().and_then(|acceptor| acceptor.accepted) {
        cx.send(from, Message::Accepted(vote));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::disk::Disk;
    use crate::fastpaxos::test_helpers::{RecordingCx, decree, started, vote};
    use alloc::vec::Vec;

    fn accepted(cx: &RecordingCx) -> Vec<DiskWrite> {
        let accepts = |write: &&DiskWrite| matches!(write, DiskWrite::Accept(_));
        cx.saved.iter().filter(accepts).cloned().collect()
    }

    #[test]
    fn in_a_fast_round_an_acceptor_accepts_only_the_first_value_it_receives() {
        let mut cx = RecordingCx::new(3);
        let mut node = started(&Disk::default(), &mut cx);
        on_propose(&mut node, decree("red"), &mut cx);
        assert_eq!(accepted(&cx), [], "it has not received an “any” message");
        on_any(&mut node, NodeId(0), Ballot(1), &mut cx);
        on_propose(&mut node, decree("blue"), &mut cx);
        on_any(&mut node, NodeId(0), Ballot(1), &mut cx);
        assert_eq!(accepted(&cx), [DiskWrite::Accept(vote(1, "red"))]);
        let accepted = Message::Accepted(vote(1, "red"));
        assert_eq!(cx.sent, [(NodeId(0), accepted.clone()), (NodeId(8), accepted)]);
    }

    #[test]
    fn after_a_higher_promise_nothing_is_accepted_in_a_fast_round() {
        let mut cx = RecordingCx::new(3);
        let mut node = started(&Disk::default(), &mut cx);
        on_any(&mut node, NodeId(0), Ballot(1), &mut cx);
        on_prepare(&mut node, NodeId(0), Ballot(4), &mut cx);
        on_propose(&mut node, decree("red"), &mut cx);
        on_accept(&mut node, NodeId(0), vote(2, "red"), &mut cx);
        assert_eq!(accepted(&cx), []);
        let refused = Message::Refused { round: Ballot(2), promised: Ballot(4) };
        assert_eq!(cx.sent.last(), Some(&(NodeId(0), refused)));
        on_accept(&mut node, NodeId(0), vote(4, "red"), &mut cx);
        on_accept(&mut node, NodeId(0), vote(4, "blue"), &mut cx);
        assert_eq!(
            accepted(&cx),
            [DiskWrite::Accept(vote(4, "red"))],
            "only one value is accepted in a round"
        );
    }

    #[test]
    fn a_promise_is_on_disk_and_reports_the_last_vote() {
        let mut cx = RecordingCx::new(3);
        let disk = Disk { promised: Ballot(1), accepted: Some(vote(1, "red")), ..Disk::default() };
        let mut node = started(&disk, &mut cx);
        on_prepare(&mut node, NodeId(0), Ballot(2), &mut cx);
        assert_eq!(cx.saved, [DiskWrite::Promise(Ballot(2))]);
        let promise = Message::Promise { round: Ballot(2), accepted: Some(vote(1, "red")) };
        assert_eq!(cx.sent, [(NodeId(0), promise)]);
    }
}
