//! The coordinator: it starts rounds, and proposes a value where it has to (§2.2.1, §3.1).

use super::disk::DiskWrite;
use super::node_state::{Coordinator, Node, Phase, Timer};
use super::pick_value::{ValueConstraint, pick_value};
use super::protocol_info::note;
use super::{FastPaxos, Message};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Span, SpanRange, Value};

/// Odd rounds are fast, even ones classic. A fast round and the classic one after it belong to the
/// same coordinator, so that it can resolve a collision there at once.
pub(super) fn is_fast(round: Ballot) -> bool {
    round.0 % 2 == 1
}

/// The fast round of this coordinator's next pair of rounds after `after`.
fn next_pair(after: Ballot, cx: &impl Cx<FastPaxos>) -> Ballot {
    let (rank, coordinators) = match cx.config().sabotage.share_ballots {
        true => (0, 1),
        false => (cx.me().0, cx.config().roles.coordinators),
    };
    pair_after(after, rank, coordinators)
}

fn pair_after(after: Ballot, rank: u32, coordinators: u32) -> Ballot {
    let pair = Ballot(after.0.div_ceil(2)).next(rank, coordinators);
    Ballot(pair.0 * 2 - 1)
}

/// Phase 1a: the coordinator starts a round. The first one is fast, and starts before any client
/// has a value.
pub(super) fn begin(node: &mut Node, fast: bool, cx: &mut impl Cx<FastPaxos>) {
    let Some(coordinator) = node.coordinator() else { return };
    let pair = next_pair(coordinator.tried.max(coordinator.highest_seen), cx);
    let round = if fast { pair } else { Ballot(pair.0 + 1) };
    coordinator.tried = round;
    coordinator.phase = Phase::Preparing(BTreeMap::new());
    cx.save(DiskWrite::BeginRound(round));
    let kind = if fast { note::PREPARES_FAST } else { note::PREPARES };
    cx.note(|| Note::new(kind, &[round.into()]));
    for acceptor in nodes(cx.config().roles.acceptors()) {
        cx.send(acceptor, Message::Prepare { round });
    }
    set_retry_timer(coordinator, cx);
}

/// Sets the time for a round. It differs a little between coordinators, so that they do not preempt
/// one another forever.
pub(super) fn set_retry_timer(coordinator: &mut Coordinator, cx: &mut impl Cx<FastPaxos>) {
    let (retry, backoff) = (cx.config().retry, cx.config().backoff);
    coordinator.waiting_since = cx.now();
    let timeout = cx.span(SpanRange::new(retry, retry + backoff));
    cx.set_timer(Timer::Retry, timeout);
}

/// Counts a promise. With a classic quorum of them phase 2 begins.
pub(super) fn on_promise(
    node: &mut Node,
    from: NodeId,
    round: Ballot,
    accepted: Option<Vote>,
    cx: &mut impl Cx<FastPaxos>,
) {
    let Some(coordinator) = node.coordinator() else { return };
    let tried = coordinator.tried;
    let Phase::Preparing(reports) = &mut coordinator.phase else { return };
    if round != tried {
        return;
    }
    reports.insert(from, accepted);
    if reports.len() < cx.config().classic_quorum.enough as usize {
        return;
    }
    let reports = core::mem::take(reports);
    match pick_value(&reports, cx.config()) {
        ValueConstraint::Bound { value, last, .. } if cx.config().sabotage.ignore_accepted => {
            ignore_votes(coordinator, value, last, cx);
        }
        ValueConstraint::Bound { value, last, candidates } => {
            cx.note(|| bound_note(round, value, last, candidates));
            propose(coordinator, value, cx);
        }
        ValueConstraint::Free { most_voted } => begin_unconstrained(coordinator, most_voted, cx),
    }
}

/// The rule of [`pick_value`] is broken on purpose: the coordinator proposes its own value, or lets
/// the acceptors accept any.
fn ignore_votes(
    coordinator: &mut Coordinator,
    told: Decree,
    last: Ballot,
    cx: &mut impl Cx<FastPaxos>,
) {
    let (round, own) = (coordinator.tried, coordinator.client_value);
    let args = [round.into(), own.into(), told.into(), last.into()];
    cx.note(|| Note::new(note::IGNORES, &args));
    match own {
        Some(value) => propose(coordinator, value, cx),
        None if is_fast(round) => send_any(coordinator, cx),
        None => coordinator.phase = Phase::Idle,
    }
}

fn bound_note(round: Ballot, value: Decree, last: Ballot, candidates: u32) -> Note {
    let args: [Value; 4] = [round.into(), value.into(), last.into(), candidates.into()];
    match candidates {
        0 => Note::new(note::ADOPTS_THE_ONLY, &args[..3]),
        1 => Note::new(note::ADOPTS, &args),
        _ => Note::new(note::MUST_GUESS, &args),
    }
}

/// No value can have been chosen in a lower round. In a fast round without any votes the acceptors
/// may accept any value. Otherwise the coordinator proposes a value that it has heard of; if there
/// were votes it should do so in a fast round too (§3.1, end).
fn begin_unconstrained(
    coordinator: &mut Coordinator,
    most_voted: Option<Decree>,
    cx: &mut impl Cx<FastPaxos>,
) {
    let round = coordinator.tried;
    if is_fast(round) && most_voted.is_none() {
        cx.note(|| Note::new(note::OPENS, &[round.into()]));
        send_any(coordinator, cx);
    } else if let Some(value) = coordinator.client_value.or(most_voted) {
        cx.note(|| Note::new(note::PROPOSES, &[round.into(), value.into()]));
        propose(coordinator, value, cx);
    } else {
        coordinator.phase = Phase::Idle;
    }
}

/// Phase 2a of a fast round.
fn send_any(coordinator: &mut Coordinator, cx: &mut impl Cx<FastPaxos>) {
    coordinator.phase = Phase::FastRoundOpen(BTreeMap::new());
    for acceptor in nodes(cx.config().roles.acceptors()) {
        cx.send(acceptor, Message::Any { round: coordinator.tried });
    }
}

/// Phase 2a with a value.
pub(super) fn propose(coordinator: &mut Coordinator, value: Decree, cx: &mut impl Cx<FastPaxos>) {
    coordinator.phase = Phase::Proposing(value, Vec::new());
    for acceptor in nodes(cx.config().roles.acceptors()) {
        cx.send(acceptor, Message::Accept(Vote { ballot: coordinator.tried, value }));
    }
}

/// A proposer sends its value to coordinators too: they propose it if no fast round chooses a value
/// in time. A coordinator that has learned the chosen value answers, because the proposer may have
/// missed it.
pub(super) fn on_propose(
    node: &mut Node,
    from: NodeId,
    value: Decree,
    cx: &mut impl Cx<FastPaxos>,
) {
    let chosen = node.chosen;
    let Some(coordinator) = node.coordinator() else { return };
    if let Some(vote) = chosen {
        cx.send(from, Message::Chosen(vote));
        return;
    }
    if coordinator.client_value.is_some() {
        return;
    }
    coordinator.client_value = Some(value);
    match coordinator.phase {
        Phase::Idle | Phase::FastRoundOpen(_) => set_retry_timer(coordinator, cx),
        Phase::Preparing(_) | Phase::Proposing(..) | Phase::Preempted(_) => {}
    }
}

/// A learner has not heard of a quorum. The coordinator answers with the chosen value. If it has
/// not learned it, it starts a round to find out, unless it will start one anyway.
pub(super) fn on_catch_up(node: &mut Node, from: NodeId, cx: &mut impl Cx<FastPaxos>) {
    let chosen = node.chosen;
    let Some(coordinator) = node.coordinator() else { return };
    if let Some(vote) = chosen {
        cx.send(from, Message::Chosen(vote));
        return;
    }
    let waits = matches!(coordinator.phase, Phase::Idle | Phase::FastRoundOpen(_));
    if waits && coordinator.client_value.is_none() {
        begin(node, false, cx);
    }
}

/// The time for a round is over. The next one is classic, unless this was the first round and no
/// client has a value yet.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<FastPaxos>) {
    if node.chosen.is_some() {
        return;
    }
    let Some(coordinator) = node.coordinator() else { return };
    let round = coordinator.tried;
    let waited = cx.now().since(coordinator.waiting_since);
    let open = matches!(coordinator.phase, Phase::FastRoundOpen(_));
    if coordinator.client_value.is_none() && open {
        return;
    }
    let is_active = !matches!(coordinator.phase, Phase::Idle | Phase::Preempted(_));
    if is_active {
        cx.note(|| Note::new(note::LACKS_A_QUORUM, &[waited.into(), round.into()]));
    }
    let is_first = matches!(coordinator.phase, Phase::Preparing(_))
        && is_fast(round)
        && coordinator.client_value.is_none();
    begin(node, is_first, cx);
}

/// An acceptor has promised a higher round.
pub(super) fn on_refused(
    node: &mut Node,
    from: NodeId,
    round: Ballot,
    promised: Ballot,
    cx: &mut impl Cx<FastPaxos>,
) {
    let Some(coordinator) = node.coordinator() else { return };
    coordinator.highest_seen = coordinator.highest_seen.max(promised);
    let is_idle = matches!(coordinator.phase, Phase::Idle | Phase::Preempted(_));
    if is_idle || round != coordinator.tried {
        return;
    }
    coordinator.phase = Phase::Preempted(from);
    cx.note(|| Note::new(note::IS_PREEMPTED, &[round.into(), from.into(), promised.into()]));
    coordinator.waiting_since = cx.now();
    let wait = cx.span(SpanRange::new(Span::ZERO, cx.config().backoff));
    cx.set_timer(Timer::Retry, wait);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::disk::Disk;
    use crate::fastpaxos::test_helpers::{RecordingCx, decree, started, vote};

    #[test]
    fn a_fast_and_the_next_classic_round_belong_to_the_same_coordinator() {
        let pairs = |after: u64| [0, 1].map(|rank| pair_after(Ballot(after), rank, 2).0);
        assert_eq!(pairs(0), [1, 3]);
        assert_eq!(pairs(1), [5, 3], "round 2 is in the same pair as round 1, so it is skipped");
        assert_eq!(pairs(2), [5, 3]);
        assert_eq!(pairs(3), [5, 7]);
        assert!(is_fast(Ballot(1)) && !is_fast(Ballot(2)));
    }

    #[test]
    fn after_votes_a_coordinator_proposes_a_value_in_a_fast_round_too() {
        let mut cx = RecordingCx::new(0);
        let mut node = started(&Disk::default(), &mut cx);
        let reports = [Some(vote(1, "red")), None, Some(vote(1, "blue"))];
        let coordinator = node.coordinator().expect("it is a coordinator");
        coordinator.tried = Ballot(3);
        for (from, report) in (3..).map(NodeId).zip(reports) {
            on_promise(&mut node, from, Ballot(3), report, &mut cx);
        }
        assert_eq!(cx.sent[0], (NodeId(3), Message::Accept(vote(3, "red"))));
    }

    #[test]
    fn a_coordinator_that_ignores_reports_proposes_its_own_value() {
        let mut cx = RecordingCx::new(0);
        cx.config.sabotage.ignore_accepted = true;
        let mut node = started(&Disk::default(), &mut cx);
        on_propose(&mut node, NodeId(1), decree("blue"), &mut cx);
        begin(&mut node, false, &mut cx);
        cx.clear();
        for from in 3..6 {
            on_promise(&mut node, NodeId(from), Ballot(4), Some(vote(1, "red")), &mut cx);
        }
        assert_eq!(cx.sent[0], (NodeId(3), Message::Accept(vote(4, "blue"))));
        assert_eq!(cx.noted, [note::IGNORES]);
    }

    #[test]
    fn a_coordinator_starts_a_round_for_a_learner_that_hears_of_no_quorum() {
        let mut cx = RecordingCx::new(0);
        let mut node = started(&Disk::default(), &mut cx);
        on_catch_up(&mut node, NodeId(8), &mut cx);
        assert_eq!(cx.saved, [], "it is already in phase 1");
        node.coordinator().expect("it is a coordinator").phase = Phase::Idle;
        on_catch_up(&mut node, NodeId(8), &mut cx);
        assert_eq!(cx.saved, [DiskWrite::BeginRound(Ballot(4))]);
        cx.clear();
        for (from, report) in [(3, None), (4, Some(vote(1, "red"))), (5, None)] {
            on_promise(&mut node, NodeId(from), Ballot(4), report, &mut cx);
        }
        assert_eq!(cx.sent[0], (NodeId(3), Message::Accept(vote(4, "red"))));
    }

    #[test]
    fn a_coordinator_tells_the_chosen_value_to_a_proposer_that_has_missed_it() {
        let mut cx = RecordingCx::new(0);
        let mut node = started(&Disk::default(), &mut cx);
        node.chosen = Some(vote(1, "red"));
        on_propose(&mut node, NodeId(2), decree("blue"), &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::Chosen(vote(1, "red")))]);
    }

    #[test]
    fn the_first_round_is_fast_and_the_next_one_classic() {
        let mut cx = RecordingCx::new(0);
        let mut node = started(&Disk::default(), &mut cx);
        for from in 3..6 {
            on_promise(&mut node, NodeId(from), Ballot(1), None, &mut cx);
        }
        let any = Message::Any { round: Ballot(1) };
        assert_eq!(cx.sent, [3, 4, 5, 6, 7].map(|to| (NodeId(to), any.clone())));
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.saved, [], "no client has a value");
        on_propose(&mut node, NodeId(1), decree("red"), &mut cx);
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.saved, [DiskWrite::BeginRound(Ballot(4))]);
        cx.sent.clear();
        for from in 3..6 {
            on_promise(&mut node, NodeId(from), Ballot(4), None, &mut cx);
        }
        assert_eq!(cx.sent[0], (NodeId(3), Message::Accept(vote(4, "red"))));
    }

    #[test]
    fn a_preempted_coordinator_starts_a_round_above_the_promised_one() {
        let mut cx = RecordingCx::new(0);
        let mut node = started(&Disk::default(), &mut cx);
        on_refused(&mut node, NodeId(3), Ballot(2), Ballot(9), &mut cx);
        assert_eq!(cx.noted, [], "round 2 is not its present round");
        on_refused(&mut node, NodeId(3), Ballot(1), Ballot(9), &mut cx);
        on_timeout(&mut node, &mut cx);
        assert_eq!(cx.saved, [DiskWrite::BeginRound(Ballot(12))]);
    }
}
