//! Protection against servers that disturb a leader: PreVote (diss. §9.6) and CheckQuorum (diss.
//! §4.2.3, §6.2).
//!
//! A server that is cut off, or that was removed and does not know it, hears from no leader. It
//! would start one election after the other, in ever higher terms, and each time the leader would
//! have to step down. With PreVote it first asks whether a majority would vote for it, and keeps
//! its term until then. With CheckQuorum, servers that hear from a leader ignore candidates; in
//! return a leader that does not hear from a majority steps down.
//!
//! PreVote alone can stop a cluster when only some links are cut: a leader that reaches no majority
//! keeps the followers that it does reach, and those refuse every other candidate.

use super::heartbeat_rounds;
use crate::raft::election::{self, ElectionTrigger};
use crate::raft::voting::is_up_to_date;
use crate::raft::{Candidate, Config, Message, Node, Raft, ReadMode, Role, ServerSet, Timer, note};
use faultline_kernel::{Cx, NodeId, Note, Span};

/// Handles the messages whose term must not be adopted. Returns whether this is one of them.
pub(crate) fn intercepts(
    node: &Node,
    from: NodeId,
    message: &Message,
    cx: &mut impl Cx<Raft>,
) -> bool {
    if let Message::PreVote { term, last_log_index, last_log_term } = *message {
        on_pre_vote(node, from, term, last_log_index, last_log_term, cx);
        return true;
    }
    ignores_candidate(node, from, message, cx)
}

/// The election timeout ran out. Returns whether the server first waits for a lease to end, or asks
/// for pre-votes.
pub(crate) fn postpones_election(node: &mut Node, cx: &mut impl Cx<Raft>) -> bool {
    if let Some(left) = lease_left(node, cx) {
        cx.note(|| Note::new(note::WAITS_FOR_LEASE, &[left.into()]));
        cx.set_timer(Timer::Election, left);
        return true;
    }
    if cx.config().pre_vote {
        start_pre_vote(node, cx);
        return true;
    }
    false
}

/// A server whose election timeout has passed no longer [hears a leader](hears_leader). A lease is
/// a promise about real time, so it is never cut short.
pub(crate) fn skipped_wait(config: &Config, timer: Timer) -> Option<fn(&mut Node)> {
    let protects_leader = config.pre_vote || config.check_quorum;
    if timer == Timer::Election && protects_leader && config.read_mode != ReadMode::Lease {
        Some(|node| node.last_heard_leader = None)
    } else {
        None
    }
}

/// Before a crash the server may have answered a leader, which may still hold a lease because of
/// that.
pub(crate) fn on_restart(node: &mut Node, cx: &impl Cx<Raft>) {
    if cx.config().read_mode == ReadMode::Lease {
        node.last_heard_leader = Some(cx.now());
    }
}

/// Makes a leader step down if it does not hear from a majority. Returns whether it did.
pub(crate) fn steps_down_without_quorum(node: &mut Node, cx: &mut impl Cx<Raft>) -> bool {
    if !heartbeat_rounds::has_lost_quorum(node, cx) {
        return false;
    }
    let (term, longest) = (node.current_term, cx.config().election_timeout.max);
    cx.note(|| Note::new(note::LOSES_QUORUM, &[term.into(), longest.into()]));
    election::become_follower(node, None, cx);
    true
}

/// Whether it has heard from a leader so recently that no election is needed: "within the minimum
/// election timeout" (diss. §4.2.3).
fn hears_leader<C: Cx<Raft>>(node: &Node, cx: &C) -> bool {
    let shortest = cx.config().election_timeout.min;
    match node.role {
        Role::Leader(_) => true,
        Role::Follower | Role::Candidate(_) => {
            node.last_heard_leader.is_some_and(|heard| cx.now().since(heard) < shortest)
        }
    }
}

/// How long it must wait before it starts an election, because the leader that it last heard from
/// may still hold a lease (diss. §6.4.1). Only a timer that is made to run out early comes so soon.
fn lease_left<C: Cx<Raft>>(node: &Node, cx: &C) -> Option<Span> {
    let heard = node.last_heard_leader.filter(|_| cx.config().read_mode == ReadMode::Lease)?;
    let until = heard + cx.config().election_timeout.min;
    Some(until.since(cx.now())).filter(|left| *left > Span::ZERO)
}

/// Whether a candidate is ignored: "the server does not update its term or grant its vote" (diss.
/// §4.2.3). Leases depend on this (diss. §6.4.1). A candidate that was told to take over by the
/// leader itself is not ignored (diss. §3.10).
fn ignores_candidate(
    node: &Node,
    candidate: NodeId,
    message: &Message,
    cx: &mut impl Cx<Raft>,
) -> bool {
    let Message::RequestVote { transfer: false, term, .. } = message else {
        return false;
    };
    let is_ignored =
        cx.config().checks_quorum() && *term > node.current_term && hears_leader(node, cx);
    if is_ignored {
        cx.note(|| Note::new(note::IGNORES_CANDIDATE, &[candidate.into(), (*term).into()]));
    }
    is_ignored
}

/// Becomes a pre-candidate: it keeps its term until a majority would vote for it (diss. §9.6).
fn start_pre_vote(node: &mut Node, cx: &mut impl Cx<Raft>) {
    let waited = cx.now().since(node.election_timer_set_at);
    let (me, configuration) = (cx.me(), node.configuration());
    let granted = ServerSet::only(me);
    let candidate = Candidate { granted, is_pre_vote: true, ..Candidate::default() };
    node.leader = None;
    node.role = Role::Candidate(candidate);
    let term = node.current_term;
    cx.note(|| Note::new(note::STARTS_PRE_VOTE, &[waited.into(), term.into()]));
    if configuration.is_quorum(granted) {
        election::start_election(node, ElectionTrigger::PreVoteWon, cx);
        return;
    }
    election::reset_election_timer(node, cx);
    election::request_votes(node, cx);
}

/// A server asks whether it would get a vote in the next term. The reply promises nothing, and no
/// term is adopted.
fn on_pre_vote(
    node: &Node,
    from: NodeId,
    term: u32,
    last_log_index: u64,
    last_log_term: u32,
    cx: &mut impl Cx<Raft>,
) {
    let current = node.current_term;
    let why_not = if term < current {
        Some(Note::new(note::REJECTS_OLD_TERM, &[from.into(), term.into(), current.into()]))
    } else if hears_leader(node, cx) {
        Some(Note::new(note::WOULD_KEEP_LEADER, &[from.into()]))
    } else if !is_up_to_date(node, last_log_index, last_log_term) {
        Some(Note::new(note::WOULD_REFUSE_LOG, &[from.into()]))
    } else {
        None
    };
    let granted = why_not.is_none();
    cx.note(|| why_not.unwrap_or(Note::new(note::WOULD_VOTE, &[from.into()])));
    cx.send(from, Message::PreVoteAnswer { term: term.max(current), granted });
}

/// A server replied to `PreVote`. With a majority the election begins.
pub(crate) fn on_pre_vote_answer(
    node: &mut Node,
    voter: NodeId,
    granted: bool,
    cx: &mut impl Cx<Raft>,
) {
    let configuration = node.configuration();
    let Role::Candidate(candidate) = &mut node.role else {
        return;
    };
    if !candidate.is_pre_vote {
        return;
    }
    candidate.record_vote(voter, granted);
    if configuration.is_quorum(candidate.granted) {
        election::start_election(node, ElectionTrigger::PreVoteWon, cx);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::tests::helpers::{RecordingCx, follower};
    use faultline_kernel::Time;

    fn asked(node: &Node, term: u32, last_log_term: u32, cx: &mut RecordingCx) -> Message {
        on_pre_vote(node, NodeId(2), term, 1, last_log_term, cx);
        cx.sent.pop().expect("it replies to every PreVote").1
    }

    #[test]
    fn no_pre_vote_for_a_log_that_is_behind_or_while_there_is_a_leader() {
        let mut cx = RecordingCx::new(0, 3);
        let mut node = follower(5, &[4]);
        let answer = |granted| Message::PreVoteAnswer { term: 5, granted };
        assert_eq!(asked(&node, 5, 4, &mut cx), answer(true));
        assert_eq!(asked(&node, 5, 3, &mut cx), answer(false));
        assert_eq!(asked(&node, 4, 4, &mut cx), answer(false), "an older term");
        node.last_heard_leader = Some(Time::ZERO);
        cx.now = Time::ZERO + Span::millis(149);
        assert_eq!(asked(&node, 5, 4, &mut cx), answer(false));
        cx.now = Time::ZERO + Span::millis(150);
        assert_eq!(asked(&node, 5, 4, &mut cx), answer(true));
        assert_eq!(cx.saved, [], "the reply promises nothing");
    }

    #[test]
    fn with_a_majority_of_pre_votes_the_election_begins() {
        let mut cx = RecordingCx::new(0, 3);
        cx.config.pre_vote = true;
        let mut node = follower(5, &[4]);
        election::on_timeout(&mut node, &mut cx);
        let asks = Message::PreVote { term: 5, last_log_index: 1, last_log_term: 4 };
        assert_eq!(cx.sent, [(NodeId(1), asks.clone()), (NodeId(2), asks)]);
        assert_eq!((node.current_term, cx.saved.len()), (5, 0));
        on_pre_vote_answer(&mut node, NodeId(1), false, &mut cx);
        assert_eq!(node.current_term, 5);
        on_pre_vote_answer(&mut node, NodeId(2), true, &mut cx);
        assert_eq!((node.current_term, node.voted_for), (6, Some(NodeId(0))));
    }

    /// The timer runs out early only if it is made to; the lease must hold even then.
    #[test]
    fn a_server_starts_no_election_while_its_leader_may_hold_a_lease() {
        let mut cx = RecordingCx::new(0, 3);
        cx.config.read_mode = ReadMode::Lease;
        let mut node = follower(5, &[4]);
        node.last_heard_leader = Some(Time::ZERO);
        cx.now = Time::ZERO + Span::millis(100);
        election::on_timeout(&mut node, &mut cx);
        assert_eq!((node.current_term, cx.sent.len()), (5, 0));
        assert_eq!(cx.timers, [(Timer::Election, Some(Span::millis(50)))]);
        cx.now = Time::ZERO + Span::millis(150);
        election::on_timeout(&mut node, &mut cx);
        assert_eq!((node.current_term, cx.sent.len()), (6, 2));
        let mut node = follower(5, &[4]);
        node.last_heard_leader = Some(Time::ZERO);
        cx.now = Time::ZERO;
        cx.config.read_mode = ReadMode::Index;
        election::on_timeout(&mut node, &mut cx);
        assert_eq!(node.current_term, 6, "without leases there is no need to wait");
    }

    #[test]
    fn a_candidate_is_ignored_while_there_is_a_leader_unless_that_leader_told_it_to_take_over() {
        let mut cx = RecordingCx::new(0, 3);
        cx.config.check_quorum = true;
        let mut node = follower(5, &[4]);
        node.last_heard_leader = Some(Time::ZERO);
        let request = |transfer| Message::RequestVote {
            term: 6,
            last_log_index: 9,
            last_log_term: 4,
            transfer,
        };
        assert!(ignores_candidate(&node, NodeId(2), &request(false), &mut cx));
        assert!(!ignores_candidate(&node, NodeId(2), &request(true), &mut cx));
        cx.config.check_quorum = false;
        assert!(!ignores_candidate(&node, NodeId(2), &request(false), &mut cx));
    }
}
