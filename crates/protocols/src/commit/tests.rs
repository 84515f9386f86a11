//! The rules, one node at a time. Node 0 is the coordinator, 1 to 3 are participants.

use super::config::COORDINATOR;
use super::*;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{Protocol, ProtocolAnswer, RequestId};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Commit>;

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    let Ok(config) = config_with(knobs) else { panic!("the knobs fit together") };
    RecordingCx::with(me, config)
}

/// The node with this state of transaction 1 on its disk, which has not crashed since.
fn node(state: TransactionState, cx: &mut RecordingCx) -> Node {
    let mut node = node_state::start(&Disk::default(), cx);
    node.set_state(1, state, cx);
    cx.clear();
    node
}

fn receive(node: &mut Node, from: u32, content: Content, cx: &mut RecordingCx) {
    Commit::on_message(node, NodeId(from), Message { transaction: 1, content }, cx);
}

fn time_out(node: &mut Node, cx: &mut RecordingCx) {
    Commit::on_timer(node, Timer::Answer, cx);
}

/// The kinds of the messages that were sent, and to whom.
fn sent(cx: &mut RecordingCx) -> Vec<(u32, Content)> {
    cx.sent.drain(..).map(|(to, message)| (to.0, message.content)).collect()
}

/// A coordinator that has asked for the votes.
fn collecting(cx: &mut RecordingCx) -> Node {
    let mut node = node_state::start(&Disk::default(), cx);
    coordinator::on_request(&mut node, RequestId(7), cx);
    assert_eq!(sent(cx), [1, 2, 3].map(|to| (to, Content::Prepare)));
    node
}

const YES: Content = Content::Vote { yes: true };
const NO: Content = Content::Vote { yes: false };
const COMMITTED: Content = Content::Outcome { commit: true };
const ABORTED: Content = Content::Outcome { commit: false };

#[test]
fn the_coordinator_commits_when_all_have_voted_yes() {
    let cx = &mut cx(0, &[]);
    let mut node = collecting(cx);
    for participant in [1, 2, 2] {
        receive(&mut node, participant, YES, cx);
    }
    assert_eq!((sent(cx), node.state()), (Vec::new(), TransactionState::Prepared));
    receive(&mut node, 3, YES, cx);
    assert_eq!(sent(cx), [1, 2, 3].map(|to| (to, COMMITTED)));
    assert_eq!(cx.answered, [(RequestId(7), ClientAnswer::Committed)]);
    time_out(&mut node, cx);
    assert_eq!(sent(cx).len(), 3, "it goes on until all have acknowledged");
    coordinator::on_request(&mut node, RequestId(8), cx);
    assert_eq!(cx.answered[1], (RequestId(8), ClientAnswer::Busy));
}

#[test]
fn a_no_or_a_missing_vote_aborts() {
    let cx = &mut cx(0, &[]);
    let mut node = collecting(cx);
    receive(&mut node, 2, NO, cx);
    assert_eq!(sent(cx), [1, 2, 3].map(|to| (to, ABORTED)));
    let mut node = collecting(cx);
    time_out(&mut node, cx);
    assert_eq!((sent(cx).len(), node.state()), (3, TransactionState::Aborted));
}

#[test]
fn a_participant_without_a_place_votes_no_and_does_not_wait() {
    let cx = &mut cx(1, &[("places", 0)]);
    let mut node = node_state::start(&Disk::default(), cx);
    receive(&mut node, 0, Content::Prepare, cx);
    assert_eq!((sent(cx), node.state()), ([(0, NO)].into(), TransactionState::Aborted));
    assert_eq!(node.waiting, Waiting::Idle);
}

#[test]
fn with_two_phases_a_participant_that_has_voted_yes_waits_unless_another_node_helps() {
    let cx = &mut cx(1, &[]);
    let mut node = node_state::start(&Disk::default(), cx);
    receive(&mut node, 0, Content::Prepare, cx);
    assert_eq!(
        (sent(cx), &*cx.saved),
        ([(0, YES)].into(), &[DiskWrite::TransactionState(1, TransactionState::Prepared)][..])
    );
    time_out(&mut node, cx);
    assert_eq!(sent(cx), [0, 2, 3].map(|to| (to, Content::Inquire { leads: false })));
    let report = Content::Report { state: TransactionState::Prepared, recovered: false };
    receive(&mut node, 2, report, cx);
    time_out(&mut node, cx);
    assert!(node.blocked && node.state() == TransactionState::Prepared);
    receive(&mut node, 3, COMMITTED, cx);
    assert!(!node.blocked && node.state() == TransactionState::Committed);
    assert_eq!(sent(cx), [], "only the coordinator wants to know");
}

#[test]
fn a_participant_that_has_not_voted_aborts_when_it_is_asked() {
    let cx = &mut cx(2, &[]);
    let mut node = node_state::start(&Disk::default(), cx);
    receive(&mut node, 1, Content::Inquire { leads: false }, cx);
    receive(&mut node, 0, Content::Prepare, cx);
    assert_eq!((sent(cx), node.state()), ([(1, ABORTED)].into(), TransactionState::Aborted));
}

#[test]
fn a_coordinator_that_restarts_aborts_unless_its_disk_says_commit() {
    let cx = &mut cx(0, &[]);
    let disk = |state| Disk { transaction: 1, state, ..Disk::default() };
    assert_eq!(
        node_state::start(&disk(TransactionState::Prepared), cx).state(),
        TransactionState::Aborted
    );
    assert_eq!(sent(cx), [1, 2, 3].map(|to| (to, ABORTED)));
    assert_eq!(
        node_state::start(&disk(TransactionState::Committed), cx).state(),
        TransactionState::Committed
    );
    assert_eq!(sent(cx), [1, 2, 3].map(|to| (to, COMMITTED)));
}

/// What participant 1 does in three-phase commit if nodes 2 and 3 report these states.
fn take_over(own: TransactionState, reports: [(TransactionState, bool); 2]) -> Vec<(u32, Content)> {
    let cx = &mut cx(1, &[("phases", 3)]);
    let mut node = node(own, cx);
    node.wait(Waiting::Outcome, termination::patience(cx), cx);
    time_out(&mut node, cx);
    sent(cx);
    for (from, (state, recovered)) in (2..).zip(reports) {
        receive(&mut node, from, Content::Report { state, recovered }, cx);
    }
    time_out(&mut node, cx);
    sent(cx)
}

#[test]
fn with_three_phases_a_participant_commits_if_a_running_node_knows_of_all_votes() {
    use TransactionState::{PreCommitted, Prepared};
    let pre_commits =
        |told: &[u32]| -> Vec<_> { told.iter().map(|to| (*to, Content::PreCommit)).collect() };
    let aborts = [0, 2, 3].map(|to| (to, ABORTED));
    assert_eq!(take_over(Prepared, [(Prepared, false); 2]), aborts);
    let one_knows = [(Prepared, false), (PreCommitted, false)];
    assert_eq!(take_over(Prepared, one_knows), pre_commits(&[2, 3]));
    let crashed = [(Prepared, false), (PreCommitted, true)];
    assert_eq!(take_over(Prepared, crashed), aborts, "a node that has crashed does not count");
    assert_eq!(take_over(PreCommitted, crashed), pre_commits(&[2]));
}

#[test]
fn a_node_that_has_crashed_decides_only_if_all_have() {
    let cx = &mut cx(1, &[("phases", 3)]);
    let disk = Disk { transaction: 1, state: TransactionState::Prepared, ..Disk::default() };
    let mut node = node_state::start(&disk, cx);
    let report = |state, recovered| Content::Report { state, recovered };
    receive(&mut node, 0, report(TransactionState::PreCommitted, true), cx);
    receive(&mut node, 2, report(TransactionState::Prepared, true), cx);
    time_out(&mut node, cx);
    assert!(node.blocked, "the third may know more");
    time_out(&mut node, cx);
    for from in [0, 2, 3] {
        receive(&mut node, from, report(TransactionState::PreCommitted, true), cx);
    }
    assert_eq!(node.state(), TransactionState::Committed);
}

#[test]
fn an_acceptor_accepts_no_vote_below_its_promise_and_reports_those_that_it_has() {
    let cx = &mut cx(4, &[("acceptors", 3)]);
    let mut node = node_state::start(&Disk::default(), cx);
    receive(&mut node, 1, YES, cx);
    receive(&mut node, 2, Content::NewBallot { ballot: Ballot(3) }, cx);
    receive(&mut node, 3, YES, cx);
    let yes = [NodeId(1)].into();
    let promise = Content::Promise { ballot: Ballot(3), accepted: Ballot::NONE, yes };
    assert_eq!(sent(cx), [(2, promise)]);
    receive(&mut node, 1, Content::Accept { ballot: Ballot(2), yes: [].into() }, cx);
    assert_eq!(sent(cx), [(1, Content::Refuse { promised: Ballot(3) })]);
    assert_eq!(node.record.ballots.yes, [NodeId(1)].into());
}

#[test]
fn who_takes_over_proposes_the_votes_of_the_highest_ballot_and_no_for_the_others() {
    let cx = &mut cx(1, &[("acceptors", 3)]);
    let proposed = |promises: [(u64, &[u32]); 2], cx: &mut RecordingCx| {
        let mut node = node(TransactionState::Prepared, cx);
        takeover::start_ballot(&mut node, cx);
        assert_eq!(sent(cx).len(), 3);
        for (from, (accepted, yes)) in (4..).zip(promises) {
            let yes = yes.iter().copied().map(NodeId).collect();
            let (ballot, accepted) = (Ballot(2), Ballot(accepted));
            receive(&mut node, from, Content::Promise { ballot, accepted, yes }, cx);
        }
        let Content::Accept { yes, .. } = sent(cx).swap_remove(0).1 else {
            panic!("with two promises it proposes the votes")
        };
        yes.into_iter().map(|node| node.0).collect::<Vec<_>>()
    };
    assert_eq!(proposed([(0, &[1, 2]), (0, &[2, 3])], cx), [1, 2, 3]);
    assert_eq!(proposed([(0, &[1, 2]), (0, &[2])], cx), [1, 2]);
    assert_eq!(proposed([(1, &[1]), (0, &[1, 2, 3])], cx), [1]);
}

#[test]
fn clients_of_other_nodes_are_sent_to_the_coordinator() {
    let cx = &mut cx(2, &[]);
    let mut node = node_state::start(&Disk::default(), cx);
    coordinator::on_request(&mut node, RequestId(7), cx);
    assert_eq!(cx.answered, [(RequestId(7), ClientAnswer::NotCoordinator)]);
    assert_eq!(ClientAnswer::NotCoordinator.redirect(), Some(COORDINATOR));
}
