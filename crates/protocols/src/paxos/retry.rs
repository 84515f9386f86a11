//! Abandoning a ballot and starting another one (Paxos made simple §2.2, end, and §2.4).

use super::extensions::leader;
use super::node_state::{Node, Phase, Proposer, Timer};
use super::protocol_info::note;
use super::{Paxos, prepare, variants};
use crate::shared::consensus::ballot::Ballot;
use faultline_kernel::{Cx, NodeId, Note, Span, SpanRange};

/// An acceptor has promised a higher ballot: "it is probably a good idea to abandon a proposal if
/// some proposer has begun trying to issue a higher-numbered one".
///
/// Then the proposer waits for a random time. Otherwise two proposers may preempt each other
/// forever, and no value is ever chosen (§2.4).
pub(super) fn on_refused(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    promised: Ballot,
    cx: &mut impl Cx<Paxos>,
) {
    let Some(proposer) = &mut node.proposer else { return };
    proposer.highest_seen = proposer.highest_seen.max(promised);
    let is_active = matches!(proposer.phase, Phase::Preparing { .. } | Phase::Proposing { .. });
    let is_preempted = is_active && ballot == proposer.tried && promised > ballot;
    let is_preempted = variants::proposer::is_preempted(is_preempted, cx);
    if !is_preempted {
        return;
    }
    proposer.phase = Phase::Preempted { by: from };
    cx.note(|| Note::new(note::IS_PREEMPTED, &[ballot.into(), from.into(), promised.into()]));
    back_off(node, from, promised, cx);
}

/// Starts the next ballot after a random time, or at once if that time is zero.
fn back_off(node: &mut Node, by: NodeId, promised: Ballot, cx: &mut impl Cx<Paxos>) {
    let Some(proposer) = &mut node.proposer else { return };
    if variants::proposer::waits_for_timeout(proposer, by, promised, cx) {
        return;
    }
    let wait = cx.span(SpanRange::new(Span::ZERO, cx.config().backoff));
    if wait == Span::ZERO {
        prepare::begin(node, cx);
        return;
    }
    cx.note(|| Note::new(note::BACKS_OFF, &[wait.into()]));
    proposer.waiting_since = cx.now();
    cx.set_timer(Timer::Retry, wait);
}

/// The wait for a quorum, for the leader, or after a refusal is over.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<Paxos>) {
    let Some(proposer) = &node.proposer else { return };
    let waited = cx.now().since(proposer.waiting_since);
    let ballot = proposer.tried;
    match proposer.phase {
        Phase::Idle => return,
        Phase::Preparing { .. } => {
            cx.note(|| Note::new(note::LACKS_PROMISES, &[waited.into(), ballot.into()]));
        }
        Phase::Proposing { .. } => {
            cx.note(|| Note::new(note::LACKS_ACCEPTANCES, &[waited.into(), ballot.into()]));
        }
        Phase::Deferring { to } if leader::current_leader(proposer, cx) == cx.me() => {
            cx.note(|| Note::new(note::TAKES_OVER, &[to.into()]));
        }
        Phase::Preempted { .. } | Phase::Deferring { .. } => {}
    }
    prepare::begin(node, cx);
}

/// Sets the time for both phases of a ballot. It differs a little between proposers: electing one
/// "must use either randomness or real time" (§2.4). If the times were equal, and shorter than a
/// ballot takes, proposers could preempt one another forever.
pub(super) fn set_retry_timer(proposer: &mut Proposer, cx: &mut impl Cx<Paxos>) {
    let (retry, backoff) = (cx.config().retry, cx.config().backoff);
    proposer.waiting_since = cx.now();
    let timeout = cx.span(SpanRange::new(retry, retry + backoff));
    cx.set_timer(Timer::Retry, timeout);
}

#[cfg(test)]
mod tests {
    use super::super::Message;
    use super::super::disk::DiskWrite;
    use super::super::test_helpers::{RecordingCx, proposer, vote};
    use super::*;
    use crate::shared::consensus::ballot::Ballot;

    fn preparing(cx: &mut RecordingCx) -> Node {
        let mut node = proposer("blue");
        prepare::begin(&mut node, cx);
        cx.sent.clear();
        cx.timers.clear();
        node
    }

    #[test]
    fn a_preempted_proposer_waits_and_then_starts_a_ballot_above_the_promised_one() {
        let mut cx = RecordingCx::new(0);
        cx.longest_spans = true;
        let mut node = preparing(&mut cx);
        on_refused(&mut node, NodeId(2), Ballot(1), Ballot(6), &mut cx);
        on_refused(&mut node, NodeId(3), Ballot(1), Ballot(6), &mut cx);
        assert_eq!(cx.timers, [(Timer::Retry, Some(Span::millis(100)))]);
        assert_eq!(cx.sent, []);
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.saved.last(), Some(&DiskWrite::BeginBallot(Ballot(7))));
    }

    #[test]
    fn without_backoff_a_preempted_proposer_tries_again_at_once() {
        let mut cx = RecordingCx::new(0);
        cx.config.backoff = Span::ZERO;
        let mut node = preparing(&mut cx);
        on_refused(&mut node, NodeId(2), Ballot(1), Ballot(2), &mut cx);
        assert_eq!(cx.sent[0].1, Message::Prepare { ballot: Ballot(3) });
    }

    #[test]
    fn a_refusal_of_an_older_ballot_does_not_preempt_the_present_one() {
        let mut cx = RecordingCx::new(0);
        let mut node = preparing(&mut cx);
        prepare::begin(&mut node, &mut cx);
        cx.timers.clear();
        on_refused(&mut node, NodeId(2), Ballot(1), Ballot(8), &mut cx);
        assert_eq!(cx.timers, []);
        on_timeout(&mut node, &mut cx);
        assert_eq!(
            cx.saved.last(),
            Some(&DiskWrite::BeginBallot(Ballot(9))),
            "but it is remembered"
        );
    }

    #[test]
    fn a_proposer_that_has_learned_the_chosen_value_starts_no_more_ballots() {
        let mut cx = RecordingCx::new(0);
        let mut node = preparing(&mut cx);
        super::super::learn::on_chosen(&mut node, NodeId(5), vote(2, "red"), &mut cx);
        on_timeout(&mut node, &mut cx);
        on_refused(&mut node, NodeId(2), Ballot(1), Ballot(2), &mut cx);
        assert_eq!(cx.sent, []);
    }
}
