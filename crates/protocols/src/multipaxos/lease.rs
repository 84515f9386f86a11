//! Leases, with which a leader may answer reads from memory.
//!
//! Without leases the leader's memory may be out of date at any time: another leader may have been
//! elected, and commands chosen, without its knowledge. A lease is the promise of a server to the
//! leader that for some time it will promise no ballot to any other server. While a quorum has
//! granted leases, no other leader can be elected, because phase 1 needs one of these servers.
//!
//! A server counts the lease from the arrival of the heartbeat, the leader from when it sent it,
//! each by its own clock. So that the leader stops first, it counts on only a part of the lease:
//! the part that is left if its clock is the slowest and the server's the fastest. That clocks
//! differ by no more than [`super::Config::clock_ratio`] is an assumption.
//!
//! Sources: Gray and Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed file
//! cache consistency", 1989; Chandra, Griesemer, Redstone, "Paxos made live", 2007, §5.2; van
//! Renesse and Altinbuken, "Paxos made moderately complex", 2015, §4.5.

use super::disk::Disk;
use super::node_state::{GrantedLease, Leader, Node, Timer};
use super::protocol_info::note;
use super::{Config, MultiPaxos};
use crate::shared::consensus::ballot::Ballot;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Span, Time};

/// A server grants the leader a lease at its heartbeat. Returns `false` if there are no leases.
pub(super) fn grant(node: &mut Node, leader: NodeId, cx: &impl Cx<MultiPaxos>) -> bool {
    let Some(lease) = cx.config().lease else { return false };
    node.granted_lease = Some(GrantedLease { leader: Some(leader), until: cx.now() + lease });
    true
}

/// A server that restarts does not know whether it granted a lease before the crash, so it behaves
/// as if it had done so at the last moment.
pub(super) fn possible_lease_before_crash(
    disk: &Disk,
    cx: &impl Cx<MultiPaxos>,
) -> Option<GrantedLease> {
    let lease = cx.config().lease.filter(|_| disk.promised != Ballot::NONE)?;
    Some(GrantedLease { leader: None, until: cx.now() + lease })
}

/// The lease that prevents the server from promising a ballot to `candidate`, and how long it still
/// runs.
fn blocking_lease(
    node: &Node,
    candidate: NodeId,
    cx: &impl Cx<MultiPaxos>,
) -> Option<(GrantedLease, Span)> {
    let lease = node.granted_lease.filter(|lease| lease.leader != Some(candidate))?;
    let left = lease.until.since(cx.now());
    (left > Span::ZERO).then_some((lease, left))
}

/// Whether the server may not start a ballot of its own yet; then the election timer is set to the
/// end of the lease that it granted.
pub(super) fn blocks_own_ballot(node: &Node, cx: &mut impl Cx<MultiPaxos>) -> bool {
    let Some((lease, left)) = blocking_lease(node, cx.me(), cx) else { return false };
    if cx.config().sabotage.break_lease {
        return false;
    }
    cx.note(|| Note::new(note::WAITS_FOR_LEASE, &[left.into(), lease.leader.into()]));
    cx.set_timer(Timer::Election, left);
    true
}

/// Whether the server does not answer this candidate, because of the lease that it granted to
/// another server. The candidate will ask again.
pub(super) fn blocks_candidate(node: &Node, from: NodeId, cx: &mut impl Cx<MultiPaxos>) -> bool {
    let Some((lease, left)) = blocking_lease(node, from, cx) else { return false };
    let breaks = cx.config().sabotage.break_lease;
    let kind = if breaks { note::BREAKS_LEASE } else { note::KEEPS_LEASE };
    cx.note(|| Note::new(kind, &[from.into(), left.into(), lease.leader.into()]));
    !breaks
}

/// A server has answered the heartbeat that the leader sent at this time with a lease.
pub(super) fn on_granted(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    sent: Time,
    cx: &impl Cx<MultiPaxos>,
) {
    if cx.config().lease.is_none() {
        return;
    }
    let Some(leader) = node.leading_mut().filter(|leader| leader.ballot == ballot) else { return };
    let last_grant = &mut leader.last_grant[from.index()];
    *last_grant = (*last_grant).max(Some(sent));
}

/// When the last heartbeat was sent that a quorum has answered with leases. A quorum of phase 2 is
/// enough, because every quorum of phase 1 intersects it.
fn last_renewal(leader: &Leader, config: &Config) -> Option<Time> {
    let mut sent: Vec<Time> = leader.last_grant.iter().copied().flatten().collect();
    sent.sort_unstable();
    let quorum = config.phase2_quorum.enough as usize;
    sent.get(sent.len().checked_sub(quorum)?).copied()
}

/// Until when the leader may answer reads from memory, by its own clock.
pub(super) fn valid_until(node: &Node, config: &Config) -> Option<Time> {
    let lease = config.lease?;
    let renewed = last_renewal(node.leading()?, config)?;
    Some(renewed + Span(lease.0 / config.clock_ratio))
}

/// For how long no quorum has renewed the leader's lease, if the leader has to stop because of
/// that.
///
/// The servers that it still reaches go on renewing the lease, and promise no ballot to any other
/// server. If the leader did not stop, they could prevent the election of another leader forever,
/// although a quorum is connected.
pub(super) fn lost_for(node: &Node, cx: &impl Cx<MultiPaxos>) -> Option<Span> {
    let patience = patience(cx.config())?;
    let leader = node.leading()?;
    let renewed =
        last_renewal(leader, cx.config()).map_or(leader.since, |sent| sent.max(leader.since));
    let not_renewed = cx.now().since(renewed);
    (not_renewed > patience).then_some(not_renewed)
}

/// How long a leader waits for a quorum to renew its lease before it stops. This is so long that a
/// few lost messages do no harm.
pub(super) fn patience(config: &Config) -> Option<Span> {
    Some(config.lease?.max(Span(2 * config.election_timeout.max.0)))
}

#[cfg(test)]
mod tests {
    use super::super::election::{on_heartbeat_due, on_timeout};
    use super::super::node_state::start;
    use super::super::prepare::on_prepare;
    use super::super::test_helpers::{RecordingCx, follower, leader};
    use super::*;

    fn cx_with_leases() -> RecordingCx {
        let mut cx = RecordingCx::new(1);
        cx.config.lease = Some(Span::millis(400));
        cx
    }

    #[test]
    fn while_a_lease_runs_a_server_answers_only_the_leader_that_holds_it() {
        let mut cx = cx_with_leases();
        let mut node = follower(4, &[]);
        assert!(grant(&mut node, NodeId(0), &cx));
        on_prepare(&mut node, NodeId(2), Ballot(6), &mut cx);
        assert_eq!((cx.sent.len(), node.promised), (0, Ballot(4)));
        on_prepare(&mut node, NodeId(0), Ballot(7), &mut cx);
        assert_eq!((cx.sent.len(), node.promised), (1, Ballot(7)));
        cx.now = Time(400_000);
        on_prepare(&mut node, NodeId(2), Ballot(9), &mut cx);
        assert_eq!((cx.sent.len(), node.promised), (2, Ballot(9)));
    }

    #[test]
    fn a_server_that_breaks_its_lease_answers_every_candidate() {
        let mut cx = cx_with_leases();
        cx.config.sabotage.break_lease = true;
        let mut node = follower(4, &[]);
        grant(&mut node, NodeId(0), &cx);
        on_prepare(&mut node, NodeId(2), Ballot(6), &mut cx);
        assert_eq!((cx.noted[0], node.promised), (note::BREAKS_LEASE, Ballot(6)));
    }

    #[test]
    fn after_a_restart_a_server_waits_as_if_it_had_just_granted_a_lease() {
        let mut cx = cx_with_leases();
        let disk = Disk { promised: Ballot(4), ..Disk::default() };
        let mut node = start(&disk, &mut cx);
        on_timeout(&mut node, &mut cx);
        assert_eq!((cx.sent.len(), node.ballot()), (0, None));
        on_prepare(&mut node, NodeId(2), Ballot(6), &mut cx);
        assert_eq!((cx.sent.len(), node.promised), (0, Ballot(4)));
        let first_start = possible_lease_before_crash(&Disk::default(), &cx);
        assert_eq!(first_start, None, "a new server has not granted any lease");
    }

    #[test]
    fn a_leader_counts_on_a_part_of_the_lease_from_when_it_sent_the_heartbeat() {
        let mut cx = cx_with_leases();
        let mut node = leader();
        on_granted(&mut node, NodeId(0), Ballot(4), Time(9_000), &cx);
        assert_eq!(valid_until(&node, &cx.config), None, "one of three servers is no quorum");
        on_granted(&mut node, NodeId(2), Ballot(4), Time(3_000), &cx);
        on_granted(&mut node, NodeId(2), Ballot(4), Time(2_000), &cx);
        on_granted(&mut node, NodeId(1), Ballot(1), Time(8_000), &cx);
        assert_eq!(valid_until(&node, &cx.config), Some(Time(103_000)));
        cx.config.clock_ratio = 1;
        assert_eq!(valid_until(&node, &cx.config), Some(Time(403_000)));
    }

    #[test]
    fn a_leader_whose_lease_is_not_renewed_by_a_quorum_stops_leading() {
        let mut cx = RecordingCx::new(0);
        cx.config.lease = Some(Span::millis(400));
        let mut node = leader();
        on_granted(&mut node, NodeId(0), Ballot(4), Time(200_000), &cx);
        on_granted(&mut node, NodeId(2), Ballot(4), Time(100_000), &cx);
        cx.now = Time(700_000);
        on_heartbeat_due(&mut node, &mut cx);
        assert!(node.leading().is_some(), "it waits for twice the longest election timeout");
        cx.now = Time(700_001);
        on_heartbeat_due(&mut node, &mut cx);
        assert!(node.leading().is_none() && cx.noted.contains(&note::LOSES_LEASE));
        on_prepare(&mut node, NodeId(2), Ballot(6), &mut cx);
        assert_eq!(node.promised, Ballot(6), "it holds no lease itself that would block others");
        cx.config.lease = None;
        let mut node = leader();
        on_heartbeat_due(&mut node, &mut cx);
        assert!(node.leading().is_some(), "without leases it blocks no other server");
    }
}
