//! Learning the chosen value (Paxos made simple §2.3).

use super::node_state::{ClientAnswer, Node, Phase, Proposer, Timer};
use super::protocol_info::note;
use super::{Message, Paxos, prepare};
use crate::shared::consensus::ballot::Vote;
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{Cx, NodeId, Note, Value};

/// A learner hears what an acceptor has accepted: "the obvious algorithm is to have each acceptor,
/// whenever it accepts a proposal, respond to all learners".
///
/// A learner keeps only the last vote of each acceptor. So it may miss that a value was chosen, if
/// one acceptor goes on to a higher ballot before the message of another arrives. The higher ballot
/// has the same value, and the learner can learn it there.
pub(super) fn on_accepted(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<Paxos>) {
    let Some(learner) = &mut node.learner else { return };
    let heard = learner.heard.entry(from).or_insert(vote);
    if heard.ballot > vote.ballot {
        return;
    }
    *heard = vote;
    let supporters = learner.supporters(vote);
    if learner.quorum.is_reached_by(supporters) {
        learn_chosen(node, vote, supporters.count(), cx);
    } else if node.chosen.is_none() {
        cx.set_timer(Timer::CatchUp, cx.config().retry);
    }
}

/// A learner that has just started, or has waited for a quorum, may have missed messages: "the
/// learner could ask the acceptors what proposals they have accepted".
pub(super) fn request_catch_up(node: &Node, cx: &mut impl Cx<Paxos>) {
    if node.learner.is_none() || node.chosen.is_some() {
        return;
    }
    cx.note(|| Note::new(note::ASKS, &[]));
    for acceptor in nodes(cx.config().roles.acceptors()) {
        cx.send(acceptor, Message::CatchUp);
    }
}

/// The learner has heard of a vote, but not of a quorum since. The last votes of the acceptors may
/// be from different ballots; then only a new ballot helps: "it can have a proposer issue a
/// proposal".
///
/// That is the proposer on its own node, the leader, or else one drawn at random: several proposers
/// would preempt one another.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<Paxos>) {
    request_catch_up(node, cx);
    let proposers = cx.config().roles.proposers();
    if node.proposer.is_some() {
        learn_by_ballot(node, cx);
    } else if cx.config().leader_timeout.is_some() {
        nodes(proposers).for_each(|proposer| cx.send(proposer, Message::CatchUp));
    } else {
        let one = proposers.start + cx.choose(proposers.end - proposers.start);
        cx.send(NodeId(one), Message::CatchUp);
    }
    cx.set_timer(Timer::CatchUp, cx.config().retry);
}

/// An idle proposer starts a ballot to find out which value is chosen.
fn learn_by_ballot(node: &mut Node, cx: &mut impl Cx<Paxos>) {
    let idle = |proposer: &Proposer| proposer.phase == Phase::Idle;
    if node.chosen.is_none() && node.proposer.as_ref().is_some_and(idle) {
        prepare::begin(node, cx);
    }
}

/// A learner asks. An acceptor answers with its last vote, and a proposer with the chosen value or
/// with a new ballot.
pub(super) fn on_catch_up(node: &mut Node, from: NodeId, cx: &mut impl Cx<Paxos>) {
    let accepted = node.acceptor.as_ref().and_then(|acceptor| acceptor.accepted);
    if let Some(vote) = accepted {
        cx.send(from, Message::Accepted(vote));
    }
    // Where roles share nodes, every learner has a proposer of its own to start a ballot.
    if node.proposer.is_none() || node.acceptor.is_some() {
        return;
    }
    match node.chosen {
        Some(vote) => cx.send(from, Message::Chosen(vote)),
        None => learn_by_ballot(node, cx),
    }
}

/// The node has heard of a quorum, of `count` acceptors. A learner tells the proposers, so that
/// they stop competing; where roles share nodes, every node learns the value from the acceptors.
pub(super) fn learn_chosen(node: &mut Node, vote: Vote, count: u32, cx: &mut impl Cx<Paxos>) {
    if node.chosen.is_some() {
        return;
    }
    let of = cx.config().phase2_quorum.of;
    let args: [Value; 4] = [vote.value.into(), vote.ballot.into(), count.into(), of.into()];
    cx.note(|| Note::new(note::LEARNS, &args));
    set_chosen(node, vote, cx);
    if node.learner.is_none() || cx.config().roles.shared {
        return;
    }
    for proposer in nodes(cx.config().roles.proposers()) {
        cx.send(proposer, Message::Chosen(vote));
    }
}

/// A learner or the leader tells a proposer the chosen value.
pub(super) fn on_chosen(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<Paxos>) {
    if node.chosen.is_none() {
        cx.note(|| Note::new(note::IS_TOLD, &[from.into(), vote.value.into()]));
        set_chosen(node, vote, cx);
    }
}

/// Stops all timers that wait for the chosen value, and answers the clients.
fn set_chosen(node: &mut Node, vote: Vote, cx: &mut impl Cx<Paxos>) {
    node.chosen = Some(vote);
    if node.learner.is_some() {
        cx.cancel_timer(Timer::CatchUp);
    }
    let Some(proposer) = &mut node.proposer else { return };
    proposer.phase = Phase::Idle;
    cx.cancel_timer(Timer::Retry);
    for (client, value) in core::mem::take(&mut proposer.pending_requests) {
        cx.answer(client, ClientAnswer::after_choice(value, vote.value));
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, acceptor, decree, learner, proposer, vote};
    use super::*;
    use crate::shared::consensus::ballot::Ballot;
    use faultline_kernel::RequestId;

    #[test]
    fn a_learner_needs_a_quorum_in_one_ballot_and_then_tells_the_proposers_once() {
        let mut cx = RecordingCx::new(5);
        let mut node = learner();
        for (acceptor, ballot) in [(2, 1), (2, 1), (3, 3)] {
            on_accepted(&mut node, NodeId(acceptor), vote(ballot, "blue"), &mut cx);
        }
        assert_eq!(node.chosen, None, "votes of different ballots do not add up");
        on_accepted(&mut node, NodeId(3), vote(1, "blue"), &mut cx);
        assert_eq!(node.chosen, None, "an older vote that arrives late is ignored");
        on_accepted(&mut node, NodeId(4), vote(3, "blue"), &mut cx);
        on_accepted(&mut node, NodeId(2), vote(3, "blue"), &mut cx);
        assert_eq!(node.chosen, Some(vote(3, "blue")));
        let told = [0, 1].map(|to| (NodeId(to), Message::Chosen(vote(3, "blue"))));
        assert_eq!(cx.sent, told);
    }

    #[test]
    fn a_learner_that_hears_of_no_quorum_asks_until_it_has_learned_the_value() {
        let mut cx = RecordingCx::new(5);
        let mut node = learner();
        on_accepted(&mut node, NodeId(2), vote(1, "blue"), &mut cx);
        assert_eq!(cx.timers, [(Timer::CatchUp, Some(cx.config.retry))]);
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.timers.len(), 2, "it will ask again");
        assert_eq!(cx.sent, [2, 3, 4, 0].map(|to| (NodeId(to), Message::CatchUp)));
        on_accepted(&mut node, NodeId(3), vote(1, "blue"), &mut cx);
        assert_eq!(cx.timers.last(), Some(&(Timer::CatchUp, None)));
        cx.sent.clear();
        request_catch_up(&node, &mut cx);
        assert_eq!(cx.sent, []);
    }

    #[test]
    fn an_acceptor_answers_a_learner_only_if_it_has_accepted_a_value() {
        let mut cx = RecordingCx::new(2);
        on_catch_up(&mut acceptor(3, None), NodeId(5), &mut cx);
        assert_eq!(cx.sent, []);
        on_catch_up(&mut acceptor(3, Some(vote(2, "red"))), NodeId(5), &mut cx);
        assert_eq!(cx.sent, [(NodeId(5), Message::Accepted(vote(2, "red")))]);
    }

    /// A proposer without clients.
    fn idle_proposer() -> Node {
        let mut node = proposer("blue");
        node.proposer.as_mut().expect("it is a proposer").client_value = None;
        node
    }

    #[test]
    fn a_proposer_starts_a_ballot_for_a_learner_and_proposes_the_reported_value() {
        let mut cx = RecordingCx::new(0);
        let mut node = idle_proposer();
        on_catch_up(&mut node, NodeId(5), &mut cx);
        on_catch_up(&mut node, NodeId(5), &mut cx);
        assert_eq!(cx.saved.len(), 1, "one ballot is enough");
        cx.clear();
        prepare::on_promise(&mut node, NodeId(2), Ballot(1), None, &mut cx);
        prepare::on_promise(&mut node, NodeId(3), Ballot(1), Some(vote(0, "red")), &mut cx);
        assert_eq!(cx.sent[0], (NodeId(2), Message::Accept(vote(1, "red"))));
        node.chosen = Some(vote(1, "red"));
        cx.clear();
        on_catch_up(&mut node, NodeId(5), &mut cx);
        assert_eq!(cx.sent, [(NodeId(5), Message::Chosen(vote(1, "red")))]);
    }

    #[test]
    fn a_ballot_for_a_learner_ends_after_phase_1_if_no_value_is_reported() {
        let mut cx = RecordingCx::new(0);
        let mut node = idle_proposer();
        on_catch_up(&mut node, NodeId(5), &mut cx);
        prepare::on_promise(&mut node, NodeId(2), Ballot(1), None, &mut cx);
        prepare::on_promise(&mut node, NodeId(3), Ballot(1), None, &mut cx);
        assert_eq!(node.proposer.map(|proposer| proposer.phase), Some(Phase::Idle));
        assert_eq!(cx.timers.last(), Some(&(Timer::Retry, None)));
    }

    #[test]
    fn a_proposer_that_is_told_the_chosen_value_answers_all_its_clients() {
        let mut cx = RecordingCx::new(0);
        let mut node = proposer("blue");
        let state = node.proposer.as_mut().expect("it is a proposer");
        state.pending_requests.push((RequestId(1), decree("red")));
        on_chosen(&mut node, NodeId(5), vote(2, "red"), &mut cx);
        on_chosen(&mut node, NodeId(5), vote(2, "red"), &mut cx);
        let red = decree("red");
        let told = [
            (RequestId(0), ClientAnswer::OtherChosen(red)),
            (RequestId(1), ClientAnswer::Chosen(red)),
        ];
        assert_eq!(cx.answered, told);
        assert_eq!(cx.timers, [(Timer::Retry, None)]);
    }
}
