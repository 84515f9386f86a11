//! Collisions: acceptors accept different values in a fast round (§3.2).

use super::disk::DiskWrite;
use super::node_state::{Node, Phase};
use super::pick_value::{ValueConstraint, pick_value};
use super::protocol_info::note;
use super::{FastPaxos, coordinator, learn};
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::collections::BTreeMap;
use faultline_kernel::{Cx, NodeId, Note};

/// A coordinator hears what an acceptor has accepted.
pub(super) fn on_accepted(node: &mut Node, from: NodeId, vote: Vote, cx: &mut impl Cx<FastPaxos>) {
    let enough = cx.config().quorum(vote.ballot).enough as usize;
    let Some(coordinator) = node.coordinator() else { return };
    coordinator.highest_seen = coordinator.highest_seen.max(vote.ballot);
    if vote.ballot != coordinator.tried {
        return;
    }
    let accepted = match &mut coordinator.phase {
        Phase::Proposing(value, acceptors) if *value == vote.value => {
            if !acceptors.contains(&from) {
                acceptors.push(from);
            }
            acceptors.len()
        }
        Phase::FastRoundOpen(votes) => {
            votes.insert(from, vote.value);
            count(votes, vote.value)
        }
        Phase::Idle | Phase::Preparing(_) | Phase::Proposing(..) | Phase::Preempted(_) => {
            return;
        }
    };
    if accepted >= enough {
        learn::learn_chosen(node, vote, accepted, cx);
        return;
    }
    recover(node, cx);
}

/// Whether no value can be chosen in a fast round any more: none would reach a fast quorum even if
/// all other acceptors accepted it.
fn collided(votes: &BTreeMap<NodeId, Decree>, fast_quorum: u32, acceptors: u32) -> bool {
    let known = u32::try_from(votes.len()).unwrap_or(u32::MAX);
    let most = votes.values().map(|value| count(votes, *value)).max().unwrap_or(0);
    let most = u32::try_from(most).unwrap_or(u32::MAX);
    most + (acceptors - known) < fast_quorum
}

/// How many acceptors have accepted this value.
fn count(votes: &BTreeMap<NodeId, Decree>, value: Decree) -> usize {
    votes.values().filter(|other| **other == value).count()
}

/// Coordinated recovery (§3.2): an Accepted message of round i tells the coordinator as much as a
/// Promise for round i + 1 would. Both rounds belong to it, so it skips phase 1 of the next round,
/// a classic one, and picks a value by the usual rule. If that allows any value, it takes the one
/// that most acceptors have accepted.
fn recover(node: &mut Node, cx: &mut impl Cx<FastPaxos>) {
    let (classic_quorum, fast_quorum) = (cx.config().classic_quorum, cx.config().fast_quorum);
    let Some(coordinator) = node.coordinator() else { return };
    let tried = coordinator.tried;
    let Phase::FastRoundOpen(votes) = &coordinator.phase else { return };
    let has_quorum = votes.len() >= classic_quorum.enough as usize;
    if !has_quorum || !collided(votes, fast_quorum.enough, classic_quorum.of) {
        return;
    }
    let vote = |(acceptor, value): (&NodeId, &Decree)| {
        (*acceptor, Some(Vote { ballot: tried, value: *value }))
    };
    let reports: BTreeMap<NodeId, Option<Vote>> = votes.iter().map(vote).collect();
    let value = match pick_value(&reports, cx.config()) {
        ValueConstraint::Bound { value, .. }
        | ValueConstraint::Free { most_voted: Some(value) } => value,
        ValueConstraint::Free { most_voted: None } => return,
    };
    let next = Ballot(tried.0 + 1);
    coordinator.tried = next;
    cx.save(DiskWrite::BeginRound(next));
    cx.note(|| Note::new(note::RECOVERS, &[tried.into(), next.into(), value.into()]));
    coordinator::propose(coordinator, value, cx);
    coordinator::set_retry_timer(coordinator, cx);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fastpaxos::Message;
    use crate::fastpaxos::disk::Disk;
    use crate::fastpaxos::test_helpers::{RecordingCx, decree, started, vote};

    /// A coordinator that has sent its “any” message in round 1.
    fn in_fast_round(cx: &mut RecordingCx) -> Node {
        let mut node = started(&Disk::default(), cx);
        for from in 3..6 {
            coordinator::on_promise(&mut node, NodeId(from), Ballot(1), None, cx);
        }
        cx.clear();
        node
    }

    #[test]
    fn a_collision_is_resolved_in_the_next_round_without_phase_1() {
        let mut cx = RecordingCx::new(0);
        let mut node = in_fast_round(&mut cx);
        for (from, value) in [(3, "red"), (4, "blue"), (5, "red")] {
            on_accepted(&mut node, NodeId(from), vote(1, value), &mut cx);
        }
        assert_eq!(cx.sent, [], "four acceptors may still accept red");
        on_accepted(&mut node, NodeId(6), vote(1, "blue"), &mut cx);
        assert_eq!(cx.saved, [DiskWrite::BeginRound(Ballot(2))]);
        assert_eq!(cx.sent[0], (NodeId(3), Message::Accept(vote(2, "red"))));
        for from in [3, 4, 4, 7] {
            assert_eq!(node.chosen, None);
            on_accepted(&mut node, NodeId(from), vote(2, "red"), &mut cx);
        }
        assert_eq!(node.chosen, Some(vote(2, "red")), "three acceptors are a classic quorum");
    }

    #[test]
    fn a_fast_quorum_chooses_a_value() {
        let mut cx = RecordingCx::new(0);
        let mut node = in_fast_round(&mut cx);
        for from in 3..7 {
            assert_eq!(node.chosen, None);
            on_accepted(&mut node, NodeId(from), vote(1, "red"), &mut cx);
        }
        assert_eq!(node.chosen, Some(vote(1, "red")));
    }

    #[test]
    fn values_have_collided_as_soon_as_none_can_reach_a_fast_quorum() {
        let have_collided = |values: &[&str]| {
            let votes = (0..).map(NodeId).zip(values.iter().map(|value| decree(value))).collect();
            collided(&votes, 4, 5)
        };
        assert!(!have_collided(&[]));
        assert!(!have_collided(&["red", "blue", "red"]), "four acceptors may still accept red");
        assert!(have_collided(&["red", "blue", "red", "blue"]));
        assert!(have_collided(&["red", "blue", "green"]));
    }
}
