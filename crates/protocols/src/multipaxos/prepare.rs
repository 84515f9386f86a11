//! Phase 1, once for all slots (Paxos made simple §3): "a newly chosen leader executes phase 1 for
//! infinitely many instances of the consensus algorithm", with a single message.

use super::disk::DiskWrite;
use super::election::{self, others, reset_election_timer};
use super::log::Vote;
use super::message::Promise;
use super::node_state::{Candidate, CatchUpSource, Leader, Node, Role, Timer};
use super::protocol_info::note;
use super::{Message, MultiPaxos, lease, propose};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::kv::kv_store::Command;
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note};

/// Phase 1 (a): the server starts a ballot of its own, higher than all it has heard of.
///
/// It promises the ballot itself, and this promise is on disk before the others are asked. So it
/// never uses the number again. If its own promise is a quorum, it sends that to itself, because
/// the message waits for the disk too.
pub(super) fn begin(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let ballot = next_ballot(node.highest_seen.max(node.promised), cx);
    let me = cx.me();
    node.highest_seen = ballot;
    node.promised = ballot;
    node.leader = None;
    node.role = Role::Candidate(Candidate {
        ballot,
        promised: Acceptors::from_iter([me]),
        reported: node.log.accepted().collect(),
        chosen: CatchUpSource { upto: node.log.chosen(), known_to: me },
    });
    cx.save(DiskWrite::Promise(ballot));
    cx.note(|| Note::new(note::PREPARES, &[ballot.into(), (node.log.chosen() + 1).into()]));
    for other in others(cx) {
        cx.send(other, Message::Prepare { ballot });
    }
    cx.set_timer(Timer::Heartbeat, cx.config().heartbeat);
    if cx.config().phase1_quorum.enough == 1 {
        cx.send(me, Message::Promise(Promise { ballot, chosen: 0, votes: Rc::default() }));
    }
    reset_election_timer(node, cx);
}

fn next_ballot(after: Ballot, cx: &impl Cx<MultiPaxos>) -> Ballot {
    match cx.config().sabotage.share_ballots {
        true => after.next(0, 1),
        false => after.next(cx.me().0, cx.config().servers),
    }
}

/// Asks the servers that have not promised again: messages may be lost.
pub(super) fn resend_prepare(node: &Node, cx: &mut impl Cx<MultiPaxos>) {
    let Role::Candidate(candidate) = &node.role else { return };
    for other in others(cx).filter(|other| !candidate.promised.contains(*other)) {
        cx.send(other, Message::Prepare { ballot: candidate.ballot });
    }
    cx.set_timer(Timer::Heartbeat, cx.config().heartbeat);
}

/// Phase 1 (b): a promise for all slots, with the votes in those that are not known to be chosen.
/// For the chosen slots their number is enough, because the candidate will not propose anything
/// there.
pub(super) fn on_prepare(
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    cx: &mut impl Cx<MultiPaxos>,
) {
    if ballot < node.promised {
        election::refuse(node, from, ballot, cx);
        return;
    }
    if ballot > node.promised {
        if lease::blocks_candidate(node, from, cx) {
            return;
        }
        election::promise(node, from, ballot, cx);
    }
    let votes: Rc<[(u64, Vote)]> = node.log.accepted().collect();
    let chosen = node.log.chosen();
    cx.note(|| promise_note(from, ballot, chosen, &votes));
    cx.send(from, Message::Promise(Promise { ballot, chosen, votes }));
}

fn promise_note(candidate: NodeId, ballot: Ballot, chosen: u64, votes: &[(u64, Vote)]) -> Note {
    match votes {
        [] => Note::new(note::PROMISES, &[candidate.into(), ballot.into(), chosen.into()]),
        [(first, _), ..] => {
            let count = votes.len() as u64;
            let args = [candidate.into(), ballot.into(), count.into(), (*first).into()];
            Note::new(note::PROMISES_AND_REPORTS, &args)
        }
    }
}

/// Counts a promise. With a quorum of them the candidate becomes the leader.
pub(super) fn on_promise(
    node: &mut Node,
    from: NodeId,
    promise: &Promise,
    cx: &mut impl Cx<MultiPaxos>,
) {
    let Role::Candidate(candidate) = &mut node.role else { return };
    if promise.ballot != candidate.ballot {
        return;
    }
    candidate.promised.insert(from);
    let reported = CatchUpSource { upto: promise.chosen, known_to: from };
    candidate.chosen = candidate.chosen.longer(reported);
    promise.votes.iter().for_each(|(slot, vote)| candidate.merge_vote(*slot, *vote));
    lead_if_quorum(node, cx);
}

impl Candidate {
    /// Keeps the vote with the highest ballot for each slot.
    fn merge_vote(&mut self, slot: u64, vote: Vote) {
        match self.reported.binary_search_by_key(&slot, |(known, _)| *known) {
            Ok(index) => {
                let (_, known) = &mut self.reported[index];
                *known = vote.max(*known);
            }
            Err(index) => self.reported.insert(index, (slot, vote)),
        }
    }
}

/// A new leader proposes the reported commands again, and in the slots between them a no-op, a
/// command "that leaves the state unchanged". After the last of these slots it may propose the
/// commands of its clients (Paxos made simple §3).
fn lead_if_quorum(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let Role::Candidate(candidate) = &mut node.role else { return };
    if !cx.config().phase1_quorum.is_reached_by(candidate.promised) {
        return;
    }
    let (ballot, promises) = (candidate.ballot, candidate.promised.count());
    let own = CatchUpSource { upto: node.log.chosen(), known_to: cx.me() };
    let chosen = candidate.chosen.longer(own);
    let mut reported = core::mem::take(&mut candidate.reported);
    reported.retain(|(slot, _)| *slot > chosen.upto);
    let last = reported.last().map_or(chosen.upto, |(slot, _)| *slot);
    let ignores_reports = cx.config().sabotage.ignore_accepted;
    let first_free = if ignores_reports { chosen.upto } else { last } + 1;
    node.leader = Some(cx.me());
    node.role = Role::Leader(Leader {
        ballot,
        since: cx.now(),
        next_slot: chosen.upto + 1,
        recovered_upto: last,
        chosen,
        proposals: VecDeque::new(),
        queue: VecDeque::new(),
        last_grant: alloc::vec![None; cx.config().servers as usize],
    });
    cx.note(|| Note::new(note::LEADS, &[ballot.into(), promises.into(), first_free.into()]));
    recover(node, &reported, last, cx);
    election::begin_leading(node, cx);
}

/// Proposes a command for every slot up to the last reported one.
fn recover(node: &mut Node, reported: &[(u64, Vote)], last: u64, cx: &mut impl Cx<MultiPaxos>) {
    if cx.config().sabotage.ignore_accepted {
        for (slot, vote) in reported {
            let args = [(*slot).into(), vote.command.value(), vote.ballot.into()];
            cx.note(|| Note::new(note::IGNORES, &args));
        }
        return;
    }
    let first = node.leading().map_or(last + 1, |leader| leader.next_slot);
    let slots: Vec<(u64, Option<Vote>)> = (first..=last)
        .map(|slot| {
            (slot, reported.iter().find(|(known, _)| *known == slot).map(|(_, vote)| *vote))
        })
        .collect();
    for (slot, vote) in slots {
        cx.note(|| match vote {
            Some(vote) => {
                let args = [slot.into(), vote.command.value(), vote.ballot.into()];
                Note::new(note::ADOPTS, &args)
            }
            None => Note::new(note::FILLS, &[slot.into()]),
        });
        let command = vote.map_or(Command::NO_OP, |vote| vote.command);
        propose::propose(node, command, None, cx);
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{RecordingCx, follower, vote};
    use super::*;

    /// The second of three servers as a candidate in ballot 5, with these votes (see [`follower`]).
    fn candidate(votes: &[u64], cx: &mut RecordingCx) -> Node {
        let mut node = follower(4, votes);
        begin(&mut node, cx);
        cx.clear();
        node
    }

    fn promise(ballot: u64, chosen: u64, votes: &[(u64, Vote)]) -> Promise {
        Promise { ballot: Ballot(ballot), chosen, votes: Rc::from(votes) }
    }

    fn proposed(cx: &RecordingCx) -> Vec<(u64, Command)> {
        let to_first = cx.sent.iter().filter(|(to, _)| *to == NodeId(0));
        let accept = to_first.filter_map(|(_, message)| {
            let Message::Accept { slot, vote } = message else { return None };
            Some((*slot, vote.command))
        });
        accept.collect()
    }

    #[test]
    fn a_promise_is_on_disk_and_reports_the_votes_in_slots_not_known_to_be_chosen() {
        let mut cx = RecordingCx::new(0);
        let mut node = follower(3, &[1, 0, 2]);
        node.log.append_chosen(1, &[vote(1, 1)]);
        on_prepare(&mut node, NodeId(1), Ballot(5), &mut cx);
        let votes = Rc::from([(3, vote(2, 3))]);
        let promise = Message::Promise(Promise { ballot: Ballot(5), chosen: 1, votes });
        assert_eq!((cx.saved.len(), cx.sent), (1, [(NodeId(1), promise)].into()));
        assert_eq!(node.promised, Ballot(5));
    }

    #[test]
    fn a_lower_ballot_is_refused_and_changes_nothing() {
        let mut cx = RecordingCx::new(0);
        let mut node = follower(6, &[]);
        on_prepare(&mut node, NodeId(1), Ballot(5), &mut cx);
        let refused = Message::Refused { ballot: Ballot(5), promised: Ballot(6) };
        assert_eq!((cx.sent, cx.saved), ([(NodeId(1), refused)].into(), Vec::new()));
    }

    #[test]
    fn a_new_leader_proposes_the_reported_commands_again_and_no_ops_between_them() {
        let mut cx = RecordingCx::new(1);
        let mut node = candidate(&[1], &mut cx);
        let reported = [(1, vote(2, 10)), (3, vote(4, 30))];
        on_promise(&mut node, NodeId(2), &promise(2, 0, &reported), &mut cx);
        assert_eq!(node.leading(), None, "the promise was for another ballot");
        on_promise(&mut node, NodeId(2), &promise(5, 0, &reported), &mut cx);
        let again = [(1, vote(2, 10).command), (2, Command::NO_OP), (3, vote(4, 30).command)];
        assert_eq!(proposed(&cx), again, "for slot 1 the command with the higher ballot");
        assert_eq!(node.leading().map(|leader| leader.next_slot), Some(4));
    }

    #[test]
    fn a_new_leader_proposes_nothing_in_slots_that_another_server_knows_to_be_chosen() {
        let mut cx = RecordingCx::new(1);
        let mut node = candidate(&[1, 0, 1], &mut cx);
        on_promise(&mut node, NodeId(2), &promise(5, 2, &[]), &mut cx);
        assert_eq!(proposed(&cx), [(3, vote(1, 3).command)]);
        assert!(cx.sent.contains(&(NodeId(2), Message::CatchUp { first: 1 })));
    }

    #[test]
    fn a_leader_that_ignores_reports_treats_their_slots_as_free() {
        let mut cx = RecordingCx::new(1);
        cx.config.sabotage.ignore_accepted = true;
        let mut node = candidate(&[1], &mut cx);
        on_promise(&mut node, NodeId(2), &promise(5, 0, &[]), &mut cx);
        assert_eq!(proposed(&cx), []);
        assert_eq!(node.leading().map(|leader| leader.next_slot), Some(1));
    }

    #[test]
    fn a_candidate_asks_the_servers_again_that_have_not_promised() {
        let mut cx = RecordingCx::new(1);
        cx.config.phase1_quorum.enough = 3;
        let mut node = candidate(&[], &mut cx);
        on_promise(&mut node, NodeId(2), &promise(5, 0, &[]), &mut cx);
        resend_prepare(&node, &mut cx);
        assert_eq!(cx.sent, [(NodeId(0), Message::Prepare { ballot: Ballot(5) })]);
    }

    #[test]
    fn a_candidate_whose_own_promise_is_a_quorum_waits_for_its_disk() {
        let mut cx = RecordingCx::new(1);
        cx.config.phase1_quorum.enough = 1;
        let mut node = follower(4, &[]);
        begin(&mut node, &mut cx);
        assert_eq!(node.leading(), None);
        assert!(matches!(cx.sent.last(), Some((NodeId(1), Message::Promise(_)))));
    }
}
