//! Phase 2, for each slot (Paxos made simple §2.2, §3): the leader proposes a command, and servers
//! accept it.

use super::disk::DiskWrite;
use super::durable_sends::send_as_leader;
use super::election::{self, others};
use super::log::{OPEN_SLOTS_MAX, Vote};
use super::node_state::{Node, Proposal};
use super::protocol_info::note;
use super::{Message, MultiPaxos, learn};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::kv::kv_store::Command;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// Phase 2 (a): the leader proposes a command for its next slot.
///
/// It accepts the command itself, and the others are asked only when that is on disk. So it can
/// count its own vote at once: when an answer arrives, the vote is on disk. If its own vote is a
/// quorum, or the others are asked earlier (`parallel_writes`), it sends Accepted to itself, and
/// that waits for the disk.
///
/// If the leader is missing so many chosen slots that this one is beyond the end of its log, it
/// does not accept the command before it has caught up: see [`accept_own`].
pub(super) fn propose(
    node: &mut Node,
    command: Command,
    client: Option<RequestId>,
    cx: &mut impl Cx<MultiPaxos>,
) {
    let me = cx.me();
    let Some(leader) = node.leading() else { return };
    let (slot, ballot) = (leader.next_slot, leader.ballot);
    let vote = Vote { ballot, command };
    let stored = node.log.accept(slot, vote);
    let counts_later = cx.config().phase2_quorum.enough == 1 || cx.config().parallel_writes;
    let accepted = Acceptors::from_iter((stored && !counts_later).then_some(me));
    let Some(leader) = node.leading_mut() else { return };
    leader.next_slot += 1;
    leader.proposals.push_back(Proposal {
        slot,
        command,
        accepted,
        client,
        chosen: false,
        overdue: false,
    });
    let accepts = stored.then_some(1_u32);
    let args = [command.value(), slot.into(), ballot.into(), accepts.into()];
    cx.note(|| Note::new(note::PROPOSES, &args));
    if stored {
        cx.save(DiskWrite::Accept { slot, vote });
    }
    for other in others(cx) {
        send_as_leader(other, Message::Accept { slot, vote }, cx);
    }
    if stored && counts_later {
        cx.send(me, Message::Accepted { ballot, slot });
    }
}

/// The leader has caught up with some slots, and accepts its own proposals that were beyond the end
/// of its log before. They count when they are on disk, which its message to itself waits for.
pub(super) fn accept_own(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let me = cx.me();
    let Some(leader) = node.leading() else { return };
    let ballot = leader.ballot;
    let others = leader.proposals.iter().filter(|proposal| !proposal.accepted.contains(me));
    let votes: Vec<(u64, Vote)> = others
        .map(|proposal| (proposal.slot, Vote { ballot, command: proposal.command }))
        .collect();
    for (slot, vote) in votes {
        if node.log.vote(slot) != Some(vote) && node.log.accept(slot, vote) {
            cx.save(DiskWrite::Accept { slot, vote });
            cx.send(me, Message::Accepted { ballot, slot });
        }
    }
}

/// Repeats proposals that are older than a heartbeat, to the servers that have not accepted them:
/// messages may be lost.
pub(super) fn propose_again(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let Some(leader) = node.leading_mut() else { return };
    for proposal in &mut leader.proposals {
        if !core::mem::replace(&mut proposal.overdue, true) {
            continue;
        }
        let vote = Vote { ballot: leader.ballot, command: proposal.command };
        for other in others(cx).filter(|other| !proposal.accepted.contains(*other)) {
            send_as_leader(other, Message::Accept { slot: proposal.slot, vote }, cx);
        }
    }
}

/// Phase 2 (b): a server accepts the command unless it has promised a higher ballot.
pub(super) fn on_accept(
    node: &mut Node,
    from: NodeId,
    slot: u64,
    vote: Vote,
    cx: &mut impl Cx<MultiPaxos>,
) {
    if !election::follow(node, from, vote.ballot, cx) {
        return;
    }
    if slot <= node.log.chosen() {
        // The leader does not know yet that this slot is chosen.
        learn::send_chosen(node, from, slot, cx);
        return;
    }
    if slot > node.log.chosen() + OPEN_SLOTS_MAX {
        // This slot is beyond the end of the log. The server has to catch up first; the leader
        // repeats this.
        return;
    }
    if node.log.vote(slot) != Some(vote) {
        node.log.accept(slot, vote);
        let args = [vote.command.value(), slot.into(), vote.ballot.into(), from.into()];
        cx.note(|| Note::new(note::ACCEPTS, &args));
        cx.save(DiskWrite::Accept { slot, vote });
    }
    cx.send(from, Message::Accepted { ballot: vote.ballot, slot });
}

/// Counts an acceptance. If a quorum has accepted the command, it is chosen.
pub(super) fn on_accepted(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    slot: u64,
    cx: &mut impl Cx<MultiPaxos>,
) {
    let quorum = cx.config().phase2_quorum;
    let chosen = node.log.chosen();
    let Some(leader) = node.leading_mut().filter(|leader| leader.ballot == ballot) else { return };
    let mut proposals = leader.proposals.iter_mut();
    let Some(proposal) = proposals.find(|proposal| proposal.slot == slot) else { return };
    proposal.accepted.insert(from);
    if proposal.chosen || !quorum.is_reached_by(proposal.accepted) {
        return;
    }
    proposal.chosen = true;
    let (count, command) = (proposal.accepted.count(), proposal.command.value());
    cx.note(|| Note::new(note::IS_CHOSEN, &[count.into(), quorum.of.into(), command, slot.into()]));
    if slot > chosen + 1 {
        cx.note(|| Note::new(note::WAITS_FOR_A_HOLE, &[slot.into(), (chosen + 1).into()]));
    }
    announce_chosen(node, cx);
}

/// Applies the chosen commands after the last applied slot, up to the first gap, and tells the
/// others.
pub(super) fn announce_chosen(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let first = node.log.chosen() + 1;
    let Some(leader) = node.leading() else { return };
    let ballot = leader.ballot;
    let slots = (first..).zip(&leader.proposals);
    let chosen = slots.take_while(|(slot, proposal)| proposal.slot == *slot && proposal.chosen);
    let votes: Rc<[Vote]> =
        chosen.map(|(_, proposal)| Vote { ballot, command: proposal.command }).collect();
    if votes.is_empty() {
        return;
    }
    for other in others(cx) {
        send_as_leader(other, Message::Chosen { first, votes: Rc::clone(&votes) }, cx);
    }
    learn::learn(node, first, &votes, cx);
    fill_window(node, cx);
}

/// Proposes the commands of waiting clients, up to `window` slots ahead of the chosen ones (α in
/// Paxos made simple §3, WINDOW in "Paxos made moderately complex" §2.1). If the leader crashes, it
/// leaves at most that many gaps for the next one to fill.
pub(super) fn fill_window(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let window = cx.config().window;
    loop {
        let chosen = node.log.chosen();
        let Some(leader) = node.leading_mut() else { return };
        if leader.next_slot > chosen.max(leader.chosen.upto) + window {
            return;
        }
        let Some((client, command)) = leader.queue.pop_front() else { return };
        propose(node, command, Some(client), cx);
    }
}

#[cfg(test)]
mod tests {
    use super::super::node_state::CatchUpSource;
    use super::super::node_state::ClientAnswer;
    use super::super::request::on_request;
    use super::super::test_helpers::{RecordingCx, follower, leader, put, vote};
    use super::*;
    use crate::shared::kv::kv_store::Outcome;

    /// A leader with this many clients, each with a command.
    fn leader_with_clients(count: u32, cx: &mut RecordingCx) -> Node {
        let mut node = leader();
        (1..=count).for_each(|value| on_request(&mut node, RequestId(value), put(value), cx));
        node
    }

    #[test]
    fn a_leader_accepts_its_own_proposal_and_sends_it_to_the_others() {
        let mut cx = RecordingCx::new(0);
        let node = leader_with_clients(1, &mut cx);
        assert_eq!(cx.saved, [DiskWrite::Accept { slot: 1, vote: vote(4, 1) }]);
        let accept = Message::Accept { slot: 1, vote: vote(4, 1) };
        assert_eq!(cx.sent, [1, 2].map(|to| (NodeId(to), accept.clone())));
        assert_eq!(node.log.chosen(), 0);
    }

    #[test]
    fn with_parallel_writes_a_leader_counts_its_own_vote_when_it_is_on_disk() {
        let mut cx = RecordingCx::new(0);
        cx.config.parallel_writes = true;
        let mut node = leader_with_clients(1, &mut cx);
        let accepted = (NodeId(0), Message::Accepted { ballot: Ballot(4), slot: 1 });
        assert_eq!(cx.sent.last(), Some(&accepted), "this message waits for the disk");
        on_accepted(&mut node, NodeId(1), Ballot(4), 1, &mut cx);
        assert_eq!(node.log.chosen(), 0, "one of three servers is no quorum");
        on_accepted(&mut node, NodeId(0), Ballot(4), 1, &mut cx);
        assert_eq!(node.log.chosen(), 1);
    }

    #[test]
    fn a_command_is_chosen_by_a_quorum_and_then_the_client_is_answered() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader_with_clients(1, &mut cx);
        cx.clear();
        on_accepted(&mut node, NodeId(1), Ballot(1), 1, &mut cx);
        assert_eq!(node.log.chosen(), 0, "ballot 1 is not the leader's ballot");
        on_accepted(&mut node, NodeId(1), Ballot(4), 1, &mut cx);
        on_accepted(&mut node, NodeId(2), Ballot(4), 1, &mut cx);
        assert_eq!(node.log.chosen(), 1);
        assert_eq!(cx.answered, [(RequestId(1), ClientAnswer::Applied(Outcome::Done))]);
        let chosen = Message::Chosen { first: 1, votes: [vote(4, 1)].into() };
        assert_eq!(
            cx.sent,
            [1, 2].map(|to| (NodeId(to), chosen.clone())),
            "the second acceptance changes nothing"
        );
    }

    #[test]
    fn a_chosen_command_after_a_gap_is_applied_when_the_gap_is_chosen() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader_with_clients(2, &mut cx);
        on_accepted(&mut node, NodeId(1), Ballot(4), 2, &mut cx);
        assert_eq!((node.log.chosen(), cx.answered.len()), (0, 0));
        assert!(cx.noted.contains(&note::WAITS_FOR_A_HOLE));
        on_accepted(&mut node, NodeId(2), Ballot(4), 1, &mut cx);
        assert_eq!((node.log.chosen(), cx.answered.len()), (2, 2));
    }

    #[test]
    fn a_leader_does_not_propose_further_ahead_than_its_window() {
        let mut cx = RecordingCx::new(0);
        cx.config.window = 2;
        let mut node = leader_with_clients(3, &mut cx);
        assert_eq!(node.leading().map(|leader| leader.proposals.len()), Some(2));
        on_accepted(&mut node, NodeId(1), Ballot(4), 1, &mut cx);
        let slots = node.leading().map(|leader| leader.proposals.iter().map(|one| one.slot));
        assert!(slots.expect("it is the leader").eq([2, 3]));
    }

    #[test]
    fn a_leader_that_is_missing_many_slots_accepts_its_proposals_when_it_has_caught_up() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader();
        let leads = node.leading_mut().expect("it is the leader");
        leads.next_slot = 101;
        leads.chosen = CatchUpSource { upto: 100, known_to: NodeId(1) };
        on_request(&mut node, RequestId(1), put(9), &mut cx);
        assert_eq!(
            (cx.sent.len(), &*cx.saved),
            (2, &[][..]),
            "slot 101 is beyond the end of its log"
        );
        on_accepted(&mut node, NodeId(1), Ballot(4), 101, &mut cx);
        assert!(!cx.noted.contains(&note::IS_CHOSEN), "one of three servers is no quorum");
        let votes: Vec<Vote> = (1..=100).map(|value| vote(1, value)).collect();
        learn::on_chosen(&mut node, NodeId(1), 1, &votes.into(), &mut cx);
        assert!(cx.saved.contains(&DiskWrite::Accept { slot: 101, vote: vote(4, 9) }));
        let told = (NodeId(0), Message::Accepted { ballot: Ballot(4), slot: 101 });
        assert!(
            cx.sent.contains(&told) && node.log.chosen() == 100,
            "its own vote has to be on disk first"
        );
        on_accepted(&mut node, NodeId(0), Ballot(4), 101, &mut cx);
        assert_eq!(node.log.chosen(), 101);
        assert_eq!(cx.answered, [(RequestId(1), ClientAnswer::Applied(Outcome::Done))]);
    }

    #[test]
    fn a_proposal_is_repeated_to_the_servers_that_have_not_accepted_it() {
        let mut cx = RecordingCx::new(0);
        cx.config.phase2_quorum.enough = 3;
        let mut node = leader_with_clients(1, &mut cx);
        on_accepted(&mut node, NodeId(1), Ballot(4), 1, &mut cx);
        cx.clear();
        propose_again(&mut node, &mut cx);
        assert_eq!(cx.sent, [], "it was sent less than a heartbeat ago");
        propose_again(&mut node, &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::Accept { slot: 1, vote: vote(4, 1) })]);
    }

    #[test]
    fn a_server_refuses_lower_ballots_saves_a_vote_once_and_answers_with_chosen_commands() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(3, &[]);
        on_accept(&mut node, NodeId(2), 1, vote(2, 9), &mut cx);
        let refused = Message::Refused { ballot: Ballot(2), promised: Ballot(3) };
        assert_eq!((cx.sent.pop(), node.log.last()), (Some((NodeId(2), refused)), 0));
        for _ in 0..2 {
            on_accept(&mut node, NodeId(0), 1, vote(4, 9), &mut cx);
            let accepted = Message::Accepted { ballot: Ballot(4), slot: 1 };
            assert_eq!(cx.sent.pop(), Some((NodeId(0), accepted)));
        }
        let accept = DiskWrite::Accept { slot: 1, vote: vote(4, 9) };
        assert_eq!(
            cx.saved,
            [DiskWrite::Promise(Ballot(4)), accept],
            "the repeated Accept is not saved again"
        );
        node.log.append_chosen(1, &[vote(4, 9)]);
        on_accept(&mut node, NodeId(2), 1, vote(6, 9), &mut cx);
        let chosen = Message::Chosen { first: 1, votes: [vote(4, 9)].into() };
        assert_eq!(cx.sent.pop(), Some((NodeId(2), chosen)));
    }

    #[test]
    fn a_server_ignores_a_proposal_for_which_its_log_has_no_space() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(4, &[]);
        on_accept(&mut node, NodeId(0), OPEN_SLOTS_MAX + 1, vote(4, 9), &mut cx);
        assert_eq!((cx.sent.len(), node.log.last()), (0, 0));
    }
}
