//! Chosen commands are applied in the order of slots, sent to servers that are missing them, and
//! replaced by snapshots (Paxos made simple §3; "Paxos made moderately complex" §2.1, §4.2).

use super::disk::DiskWrite;
use super::durable_sends::answer_client;
use super::log::{ConsecutiveVotes, Vote};
use super::node_state::{ClientAnswer, Node, Timer};
use super::protocol_info::note;
use super::{Message, MultiPaxos, propose};
use crate::shared::kv::kv_store::{KvStore, Outcome};
use alloc::rc::Rc;
use faultline_kernel::{Cx, NodeId, Note};

/// How many slots one answer to a catch-up request has.
const CATCH_UP_BATCH: usize = 16;

/// Applies these chosen commands. `first` is the first slot that the server did not know to be
/// chosen.
pub(super) fn learn(
    node: &mut Node,
    first: u64,
    votes: &ConsecutiveVotes,
    cx: &mut impl Cx<MultiPaxos>,
) {
    node.log.append_chosen(first, votes);
    cx.save(DiskWrite::AppendChosen { first, votes: Rc::clone(votes) });
    for (slot, vote) in (first..).zip(votes.iter()) {
        apply(node, slot, *vote, cx);
    }
    let collect_after = cx.config().collect_after;
    if collect_after > 0 && node.log.kept() >= collect_after {
        collect(node, cx);
    }
}

/// Applies one command, and answers the client that waits for it.
fn apply(node: &mut Node, slot: u64, vote: Vote, cx: &mut impl Cx<MultiPaxos>) {
    let twice = cx.config().sabotage.apply_twice;
    if let Some(command_id) =
        vote.command.command_id.filter(|_| node.store.is_duplicate(vote.command))
    {
        let kind = if twice { note::APPLIES_TWICE } else { note::SKIPS_DUPLICATE };
        let args = [vote.command.value(), slot.into(), command_id.client.into()];
        cx.note(|| Note::new(kind, &args));
    }
    let outcome = node.store.apply(vote.command, !twice);
    let Some(leader) = node.leading_mut() else { return };
    let Some(proposal) = leader.proposals.pop_front_if(|proposal| proposal.slot == slot) else {
        return;
    };
    // Another leader may have got an equal command chosen here, for another client. Only a session
    // shows that it is the same request.
    let is_own = vote.ballot == leader.ballot || vote.command.command_id.is_some();
    let client = proposal.client.filter(|_| is_own && proposal.command == vote.command);
    if let Some((client, outcome)) = client.zip(outcome) {
        if let Outcome::Read(value) = outcome {
            let args = [vote.command.value(), slot.into(), value.into()];
            cx.note(|| Note::new(note::READS, &args));
        }
        answer_client(client, ClientAnswer::Applied(outcome), cx);
    }
}

/// Replaces all applied slots by a snapshot of the variables. A server that asks for them gets the
/// snapshot.
///
/// An acceptor may delete its votes in these slots: its promises will say that they are chosen, so
/// no leader will propose anything there.
fn collect(node: &mut Node, cx: &mut impl Cx<MultiPaxos>) {
    let (count, upto) = (node.log.kept(), node.log.chosen());
    node.log.collect(upto);
    cx.note(|| Note::new(note::COLLECTS, &[count.into(), upto.into()]));
    cx.save(DiskWrite::Snapshot { upto, store: Rc::new(node.store.clone()) });
}

/// Another server sends chosen commands.
pub(super) fn on_chosen(
    node: &mut Node,
    from: NodeId,
    first: u64,
    votes: &ConsecutiveVotes,
    cx: &mut impl Cx<MultiPaxos>,
) {
    let next = node.log.chosen() + 1;
    let known = next.saturating_sub(first);
    let news: ConsecutiveVotes = match known {
        0 => Rc::clone(votes),
        _ => votes.iter().skip(usize::try_from(known).unwrap_or(usize::MAX)).copied().collect(),
    };
    if first > next {
        let (slot, count) = (first, votes.len() as u64);
        cx.note(|| Note::new(note::IGNORES_CHOSEN, &[slot.into(), next.into(), count.into()]));
        return;
    }
    if news.is_empty() {
        return;
    }
    let count = news.len() as u64;
    cx.note(|| Note::new(note::IS_TOLD, &[from.into(), count.into(), (next + count - 1).into()]));
    learn(node, next, &news, cx);
    continue_catch_up(node, from, cx);
}

/// Asks for more chosen commands if some are still missing. A leader that has them all proposes the
/// commands of its clients.
fn continue_catch_up(node: &mut Node, from: NodeId, cx: &mut impl Cx<MultiPaxos>) {
    if node.leading().is_some() {
        propose::accept_own(node, cx);
        if let Some(informed) = catch_up_source(node) {
            cx.send(informed, Message::CatchUp { first: node.log.chosen() + 1 });
            return;
        }
        cx.cancel_timer(Timer::Election);
        propose::announce_chosen(node, cx);
        propose::fill_window(node, cx);
    } else if node.log.chosen() < node.leader_chosen {
        request_catch_up(node, from, cx);
    }
}

/// The server from which a new leader gets chosen slots that it is missing.
pub(super) fn catch_up_source(node: &Node) -> Option<NodeId> {
    let chosen = node.leading()?.chosen;
    (node.log.chosen() < chosen.upto).then_some(chosen.known_to)
}

/// Asks another server for the chosen commands that this one is missing.
pub(super) fn request_catch_up(node: &Node, whom: NodeId, cx: &mut impl Cx<MultiPaxos>) {
    let first = node.log.chosen() + 1;
    cx.note(|| Note::new(note::ASKS, &[whom.into(), first.into()]));
    cx.send(whom, Message::CatchUp { first });
}

/// Another server asks for chosen commands.
pub(super) fn on_catch_up(node: &Node, from: NodeId, first: u64, cx: &mut impl Cx<MultiPaxos>) {
    if first <= node.log.chosen() {
        send_chosen(node, from, first, cx);
    }
}

/// Sends the chosen commands from this slot on, or a snapshot if they are no longer in the log.
pub(super) fn send_chosen(node: &Node, to: NodeId, first: u64, cx: &mut impl Cx<MultiPaxos>) {
    if first > node.log.collected() {
        let votes = node.log.votes(first, CATCH_UP_BATCH);
        cx.send(to, Message::Chosen { first, votes });
        return;
    }
    let upto = node.log.chosen();
    cx.note(|| Note::new(note::SENDS_SNAPSHOT, &[to.into(), first.into(), upto.into()]));
    cx.send(to, Message::Snapshot { upto, store: Rc::new(node.store.clone()) });
}

/// Another server sends its variables after slot `upto`, which replace all slots up to there.
pub(super) fn on_snapshot(
    node: &mut Node,
    from: NodeId,
    upto: u64,
    store: &Rc<KvStore>,
    cx: &mut impl Cx<MultiPaxos>,
) {
    if upto <= node.log.chosen() {
        return;
    }
    cx.note(|| Note::new(note::INSTALLS, &[from.into(), upto.into()]));
    node.log.install(upto, store);
    node.store = KvStore::clone(store);
    if let Some(leader) = node.leading_mut() {
        leader.proposals.retain(|proposal| proposal.slot > upto);
    }
    cx.save(DiskWrite::Snapshot { upto, store: Rc::clone(store) });
    continue_catch_up(node, from, cx);
}

#[cfg(test)]
mod tests {
    use super::super::node_state::{CatchUpSource, start};
    use super::super::test_helpers::{RecordingCx, follower, leader, vote};
    use super::*;
    use alloc::vec::Vec;

    fn chosen(first: u64, values: core::ops::RangeInclusive<u32>) -> (u64, ConsecutiveVotes) {
        (first, values.map(|value| vote(1, value)).collect())
    }

    #[test]
    fn chosen_commands_are_applied_in_order_and_once() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(1, &[1, 1, 1]);
        for (first, votes) in [chosen(3, 3..=3), chosen(1, 1..=2), chosen(1, 1..=2)] {
            on_chosen(&mut node, NodeId(0), first, &votes, &mut cx);
        }
        assert_eq!((node.log.chosen(), node.store.label().as_str()), (2, "x=2"));
        assert_eq!(cx.saved.len(), 1, "commands after a gap and repeated ones are not saved");
    }

    #[test]
    fn a_server_that_has_received_only_a_part_asks_for_the_rest() {
        let mut cx = RecordingCx::new(1);
        let mut node = follower(1, &[]);
        node.leader_chosen = 5;
        let (first, votes) = chosen(1, 1..=3);
        on_chosen(&mut node, NodeId(2), first, &votes, &mut cx);
        assert_eq!(cx.sent, [(NodeId(2), Message::CatchUp { first: 4 })]);
    }

    #[test]
    fn a_catch_up_request_is_answered_with_commands_or_with_a_snapshot() {
        let mut cx = RecordingCx::new(1);
        cx.config.collect_after = 3;
        let mut node = follower(1, &[]);
        let (first, votes) = chosen(1, 1..=2);
        learn(&mut node, first, &votes, &mut cx);
        on_catch_up(&node, NodeId(2), 2, &mut cx);
        on_catch_up(&node, NodeId(2), 3, &mut cx);
        let commands = Message::Chosen { first: 2, votes: [vote(1, 2)].into() };
        assert_eq!(cx.sent, [(NodeId(2), commands)], "it does not know slot 3 yet");
        cx.clear();
        let (first, votes) = chosen(3, 3..=3);
        learn(&mut node, first, &votes, &mut cx);
        assert_eq!((node.log.collected(), node.log.kept()), (3, 0));
        on_catch_up(&node, NodeId(2), 2, &mut cx);
        let store = Rc::new(node.store.clone());
        let snapshot = Message::Snapshot { upto: 3, store: Rc::clone(&store) };
        assert_eq!(cx.sent, [(NodeId(2), snapshot)]);
        let mut behind = follower(1, &[1, 1, 1, 1]);
        on_snapshot(&mut behind, NodeId(1), 3, &store, &mut cx);
        on_snapshot(&mut behind, NodeId(1), 2, &Rc::default(), &mut cx);
        assert_eq!((behind.log.chosen(), behind.log.last()), (3, 4));
        assert_eq!(behind.store, node.store);
    }

    #[test]
    fn after_a_restart_a_server_has_the_same_log_and_variables() {
        let mut cx = RecordingCx::new(1);
        cx.config.collect_after = 4;
        let mut node = follower(0, &[]);
        for (first, votes) in [chosen(1, 1..=3), chosen(4, 4..=4), chosen(5, 5..=6)] {
            on_chosen(&mut node, NodeId(0), first, &votes, &mut cx);
        }
        let mut disk = super::super::Disk::default();
        let writes: Vec<DiskWrite> = core::mem::take(&mut cx.saved);
        writes.iter().for_each(|write| disk.write(write));
        let again = start(&disk, &mut cx);
        assert_eq!((&again.log, &again.store), (&node.log, &node.store));
        assert_eq!(disk.log.collected(), 4);
    }

    #[test]
    fn a_new_leader_asks_until_it_has_all_chosen_slots() {
        let mut cx = RecordingCx::new(0);
        let mut node = leader();
        let state = node.leading_mut().expect("it is the leader");
        state.chosen = CatchUpSource { upto: 3, known_to: NodeId(2) };
        let (first, votes) = chosen(1, 1..=2);
        on_chosen(&mut node, NodeId(2), first, &votes, &mut cx);
        assert_eq!(
            (cx.sent.clone(), catch_up_source(&node)),
            ([(NodeId(2), Message::CatchUp { first: 3 })].into(), Some(NodeId(2)),)
        );
        let (first, votes) = chosen(3, 3..=3);
        on_chosen(&mut node, NodeId(2), first, &votes, &mut cx);
        assert_eq!((cx.sent.len(), catch_up_source(&node)), (1, None));
    }
}
