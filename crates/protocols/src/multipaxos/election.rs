//! Who leads: a server that does not hear from a leader starts a ballot, and one that hears of a
//! higher ballot follows it.
//!
//! Safety does not depend on this: several servers may take themselves to be the leader. A single
//! leader is needed for progress (Paxos made simple §2.4), and to do phase 1 only once for all
//! slots (§3).

use super::disk::DiskWrite;
use super::durable_sends::{answer_client, send_as_leader};
use super::message::Heartbeat;
use super::node_state::{ClientAnswer, Node, Role, Timer};
use super::protocol_info::note;
use super::{Message, MultiPaxos, learn, lease, prepare, propose};
use crate::shared::consensus::ballot::Ballot;
use faultline_kernel::{Cx, NodeId, Note, Span, SpanRange};

/// All servers but this one.
pub(super) fn others<C: Cx<MultiPaxos>>(cx: &C) -> impl Iterator<Item = NodeId> + use<C> {
    let me = cx.me();
    (0..cx.config().servers).map(NodeId).filter(move |id| *id != me)
}

/// Sets the election timeout. It differs a little between servers: electing one proposer "must use
/// either randomness or real time" (Paxos made simple §2.4).
pub(super) fn reset_election_timer(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    node.waiting_since = cx.now();
    let timeout = cx.span(cx.config().election_timeout);
    cx.set_timer(Timer::Election, timeout);
}

/// The wait for a leader, for promises, after preemption, or for chosen slots that a new leader is
/// missing is over. The server starts a ballot, unless a lease that it granted still runs.
pub(super) fn on_timeout(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    if lease::blocks_own_ballot(node, cx) {
        return;
    }
    let waited = cx.now().since(node.waiting_since);
    let ballot = node.ballot().unwrap_or_default();
    match &node.role {
        Role::Follower => cx.note(|| Note::new(note::HEARS_NOTHING, &[waited.into()])),
        Role::Preempted { .. } => cx.note(|| Note::new(note::TRIES_AGAIN, &[])),
        Role::Candidate(_) => {
            cx.note(|| Note::new(note::LACKS_PROMISES, &[waited.into(), ballot.into()]));
        }
        Role::Leader(_) if learn::catch_up_source(node).is_none() => return,
        Role::Leader(_) => {
            cx.note(|| Note::new(note::LACKS_SLOTS, &[waited.into(), ballot.into()]));
        }
    }
    step_down(node, None, cx);
    prepare::begin(node, cx);
}

/// The server has become the leader. If it is missing chosen slots, it has to get them before the
/// election timeout.
pub(super) fn begin_leading(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    if learn::catch_up_source(node).is_some() {
        reset_election_timer(node, cx);
    } else {
        cx.cancel_timer(Timer::Election);
    }
    send_heartbeats(node, cx);
}

/// Repeats what was not answered, and sends the next heartbeats.
pub(super) fn on_heartbeat_due(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    if let Some(waited) = lease::lost_for(node, cx) {
        let ballot = node.ballot().unwrap_or_default();
        cx.note(|| Note::new(note::LOSES_LEASE, &[ballot.into(), waited.into()]));
        node.leader = None;
        step_down(node, None, cx);
        return;
    }
    match node.role {
        Role::Candidate(_) => prepare::resend_prepare(node, cx),
        Role::Leader(_) => {
            propose::propose_again(node, cx);
            send_heartbeats(node, cx);
        }
        Role::Follower | Role::Preempted { .. } => {}
    }
}

fn send_heartbeats(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let (me, sent) = (cx.me(), cx.now());
    let Some(ballot) = node.leading().map(|leader| leader.ballot) else { return };
    let chosen = node.log.chosen();
    for other in others(cx) {
        send_as_leader(other, Message::Heartbeat(Heartbeat { ballot, chosen, sent }), cx);
    }
    lease::grant(node, me, cx);
    lease::on_granted(node, me, ballot, sent, cx);
    if let Some(informed) = learn::catch_up_source(node) {
        send_as_leader(informed, Message::CatchUp { first: chosen + 1 }, cx);
    }
    cx.set_timer(Timer::Heartbeat, cx.config().heartbeat);
}

/// The leader is up. A server that is missing chosen slots asks for them.
pub(super) fn on_heartbeat(
    node: &mut Node,
    from: NodeId,
    heartbeat: Heartbeat,
    cx: &mut impl Cx<MultiPaxos>,
) {
    let Heartbeat { ballot, chosen, sent } = heartbeat;
    if !follow(node, from, ballot, cx) {
        return;
    }
    if lease::grant(node, from, cx) {
        cx.send(from, Message::Granted { ballot, sent });
    }
    // The Chosen messages of a heartbeat ago should have arrived by now; newer ones may not.
    let leader_chosen = core::mem::replace(&mut node.leader_chosen, chosen);
    if node.log.chosen() < leader_chosen.min(chosen) {
        learn::request_catch_up(node, from, cx);
    }
}

/// A message of a leader has arrived. The server refuses it if it has promised a higher ballot, and
/// returns `false`. Otherwise the sender is its leader from now on.
pub(super) fn follow(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    cx: &mut impl Cx<MultiPaxos>,
) -> bool {
    if ballot < node.promised {
        refuse(node, from, ballot, cx);
        return false;
    }
    if ballot > node.promised {
        promise(node, from, ballot, cx);
    }
    if node.leading().is_some() {
        // Two leaders in one ballot: servers use the same ballot numbers on purpose.
        return true;
    }
    if node.leader != Some(from) {
        cx.note(|| Note::new(note::FOLLOWS, &[from.into(), ballot.into()]));
    }
    node.leader = Some(from);
    if node.role != Role::Follower {
        node.role = Role::Follower;
        cx.cancel_timer(Timer::Heartbeat);
    }
    reset_election_timer(node, cx);
    true
}

/// Promises a higher ballot, which ends the server's own ballot.
pub(super) fn promise(node: &mut Node, from: NodeId, ballot: Ballot, cx: &mut impl Cx<MultiPaxos>) {
    if let Some(own) = node.ballot() {
        cx.note(|| Note::new(note::IS_PREEMPTED, &[own.into(), from.into(), ballot.into()]));
        step_down(node, Some(from), cx);
    } else if node.role == Role::Follower {
        reset_election_timer(node, cx);
    }
    node.promised = ballot;
    node.highest_seen = node.highest_seen.max(ballot);
    node.leader = None;
    cx.save(DiskWrite::Promise(ballot));
}

/// Tells the sender of a message that a higher ballot is promised.
pub(super) fn refuse(node: &Node, from: NodeId, ballot: Ballot, cx: &mut impl Cx<MultiPaxos>) {
    let promised = node.promised;
    cx.note(|| Note::new(note::REFUSES, &[from.into(), ballot.into(), promised.into()]));
    cx.send(from, Message::Refused { ballot, promised });
}

/// Another server has promised a higher ballot.
pub(super) fn on_refused(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    promised: Ballot,
    cx: &mut impl Cx<MultiPaxos>,
) {
    node.highest_seen = node.highest_seen.max(promised);
    if node.ballot() != Some(ballot) {
        return;
    }
    cx.note(|| Note::new(note::IS_PREEMPTED, &[ballot.into(), from.into(), promised.into()]));
    node.leader = None;
    step_down(node, Some(from), cx);
}

/// Ends the server's own ballot, and with it the lease that it granted itself. Clients that wait
/// for a slot are told to ask another server. Those whose command is already proposed get no
/// answer: it may still be chosen.
///
/// In "Paxos made moderately complex" (Figure 7) a preempted leader tries again with a higher
/// ballot. Two servers may do so forever (§3), unless they wait for random times.
fn step_down(node: &mut Node, preempted_by: Option<NodeId>, cx: &mut impl Cx<MultiPaxos>) {
    let before = core::mem::replace(&mut node.role, Role::Follower);
    if let Role::Leader(leader) = before {
        for (client, _) in leader.queue {
            answer_client(client, ClientAnswer::NotLeader { hint: None }, cx);
        }
        node.granted_lease = node.granted_lease.filter(|lease| lease.leader != Some(cx.me()));
    }
    cx.cancel_timer(Timer::Heartbeat);
    match preempted_by.filter(|_| cx.config().insist) {
        Some(by) => {
            node.role = Role::Preempted { by };
            node.waiting_since = cx.now();
            let wait = cx.span(SpanRange::new(Span::ZERO, cx.config().backoff));
            if wait > Span::ZERO {
                cx.note(|| Note::new(note::BACKS_OFF, &[wait.into()]));
            }
            cx.set_timer(Timer::Election, wait);
        }
        None => reset_election_timer(node, cx),
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, follower, leader, put};
    use super::*;
    use faultline_kernel::{RequestId, Time};

    fn heartbeat(ballot: u64, chosen: u64) -> Heartbeat {
        Heartbeat { ballot: Ballot(ballot), chosen, sent: Time::ZERO }
    }

    #[test]
    fn a_server_that_does_not_hear_from_a_leader_starts_a_ballot() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(4, &[]);
        on_timeout(&mut node, &mut cx);
        assert_eq!(node.ballot(), Some(Ballot(5)));
        assert_eq!(cx.saved, [DiskWrite::Promise(Ballot(5))]);
        assert_eq!(cx.sent, [0, 2].map(|to| (NodeId(to), Message::Prepare { ballot: Ballot(5) })));
    }

    #[test]
    fn a_heartbeat_of_a_lower_ballot_is_refused_and_one_of_a_higher_is_followed() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(4, &[]);
        on_heartbeat(&mut node, NodeId(0), heartbeat(1, 0), &mut cx);
        let refused = Message::Refused { ballot: Ballot(1), promised: Ballot(4) };
        assert_eq!(cx.sent, [(NodeId(0), refused)]);
        assert_eq!(node.leader, None);
        on_heartbeat(&mut node, NodeId(2), heartbeat(6, 0), &mut cx);
        assert_eq!((node.leader, node.promised), (Some(NodeId(2)), Ballot(6)));
        assert_eq!(cx.saved, [DiskWrite::Promise(Ballot(6))]);
    }

    #[test]
    fn a_server_asks_for_slots_that_the_leader_knew_one_heartbeat_ago() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(1, &[]);
        on_heartbeat(&mut node, NodeId(0), heartbeat(1, 2), &mut cx);
        assert_eq!(cx.sent, [], "the Chosen messages may still arrive");
        on_heartbeat(&mut node, NodeId(0), heartbeat(1, 3), &mut cx);
        assert_eq!(cx.sent, [(NodeId(0), Message::CatchUp { first: 1 })]);
    }

    #[test]
    fn a_preempted_leader_tells_waiting_clients_to_ask_another_server() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader();
        node.leading_mut().expect("it is the leader").queue.push_back((RequestId(7), put(1)));
        on_refused(&mut node, NodeId(2), Ballot(1), Ballot(9), &mut cx);
        assert!(node.leading().is_some(), "the refusal was for an older ballot");
        on_refused(&mut node, NodeId(2), Ballot(4), Ballot(9), &mut cx);
        assert_eq!((&node.role, node.highest_seen), (&Role::Follower, Ballot(9)));
        assert_eq!(cx.answered, [(RequestId(7), ClientAnswer::NotLeader { hint: None })]);
    }

    #[test]
    fn a_preempted_server_waits_for_a_random_time_unless_it_hears_from_a_leader() {
        let mut cx = RecordingCx::new(0);
        (cx.config.insist, cx.longest_spans) = (true, true);
        let mut node = leader();
        promise(&mut node, NodeId(1), Ballot(5), &mut cx);
        assert_eq!(node.role, Role::Preempted { by: NodeId(1) });
        let wait = Some(cx.config.backoff);
        assert_eq!(cx.timers.last(), Some(&(Timer::Election, wait)));
        promise(&mut node, NodeId(2), Ballot(6), &mut cx);
        assert_eq!(cx.timers.last(), Some(&(Timer::Election, wait)), "a candidate is no leader");
        assert!(follow(&mut node, NodeId(2), Ballot(6), &mut cx));
        assert_eq!(node.role, Role::Follower);
    }
}
