//! What clients are answered, derived from the log and the disk of each leader: reads are fresh.
//!
//! A leader answers a client when it applies the client's command, or at once if it reads from
//! memory. Without `parallel_writes` the answer waits for the leader's earlier writes, and a crash
//! before they are finished means that it is never given.

use super::{CheckerState, NodeCheck, ObservedNode, property};
use crate::multipaxos::log::{Log, Vote};
use crate::multipaxos::node_state::Node;
use crate::shared::kv::fresh_reads::{Answer, Application, Effect, FreshReads, WriteNumber};
use crate::shared::kv::kv_store::{Command, Operation};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::RequestId;

/// The clients of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Clients {
    /// Those that wait for a slot, each with the result of [`arrival`].
    queued: VecDeque<(RequestId, WriteNumber)>,
    /// Those whose commands are proposed: the slot, the proposal, and the result of [`arrival`].
    proposed: VecDeque<(u64, Vote, WriteNumber)>,
    /// The answers that matter and still wait for the disk.
    answers: VecDeque<(Saved, Answer)>,
}

/// What must be on the disk before an answer leaves.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Saved {
    chosen: u64,
    collected: u64,
    votes: Vec<(u64, Vote)>,
}

impl Saved {
    fn is_in(&self, disk: &Log) -> bool {
        let has =
            |(slot, vote): &(u64, Vote)| *slot <= disk.chosen() || disk.vote(*slot) == Some(*vote);
        disk.chosen() >= self.chosen
            && disk.collected() >= self.collected
            && self.votes.iter().all(has)
    }
}

/// What has to be remembered when a request arrives: for a read the oldest write whose value it may
/// return, and for a write the last one that cannot be its own.
fn arrival(command: Command, writes: &FreshReads<Command>) -> WriteNumber {
    if let Operation::Get { key } = command.operation {
        return writes.oldest_allowed(key.into());
    }
    // An earlier request with the same number in its session is the same write.
    if command.command_id.is_some() { 0 } else { writes.last_write() }
}

impl NodeCheck<'_> {
    /// Notes the requests that have arrived at a leader, and those that have got a slot.
    pub(super) fn note_requests(
        &self,
        before: &ObservedNode,
        after: &ObservedNode,
        state: &mut CheckerState,
    ) {
        let clients = &mut state.clients[self.node.index()];
        let ballot = |node: &ObservedNode| node.leads.map(|(ballot, _)| ballot);
        let next_slot = before.leads.filter(|_| ballot(before) == ballot(after)).map(|it| it.1);
        if next_slot.is_none() {
            clients.queued.clear();
            clients.proposed.clear();
        }
        let Some(leader) = self.cluster.node(self.node).and_then(Node::leading) else { return };
        for proposal in leader.proposals.iter().filter(|it| Some(it.slot) >= next_slot) {
            let Some(client) = proposal.client else { continue };
            let queued = clients.queued.pop_front_if(|(first, _)| *first == client);
            let arrived =
                queued.map_or_else(|| arrival(proposal.command, &state.writes), |it| it.1);
            let vote = Vote { ballot: leader.ballot, command: proposal.command };
            clients.proposed.push_back((proposal.slot, vote, arrived));
        }
        for (client, command) in leader.queue.iter().skip(clients.queued.len()) {
            clients.queued.push_back((*client, arrival(*command, &state.writes)));
        }
    }

    /// The server has applied this vote, and answers the client that waits for it, if any.
    pub(super) fn answer_client(
        &self,
        application: Application<Command>,
        vote: Vote,
        state: &mut CheckerState,
    ) {
        let (slot, clients) = (application.index, &mut state.clients[self.node.index()]);
        while clients.proposed.pop_front_if(|(earlier, ..)| *earlier < slot).is_some() {}
        let leader = self.cluster.node(self.node).and_then(Node::leading);
        let is_done = leader.is_some_and(|it| it.proposals.iter().all(|open| open.slot != slot));
        let call = clients.proposed.pop_front_if(|(awaited, ..)| *awaited == slot);
        let is_own = |own: Vote| {
            own == vote || own.command == vote.command && own.command.command_id.is_some()
        };
        let Some((_, own, arrived)) = call.filter(|(_, own, _)| is_done && is_own(*own)) else {
            return state.writes.apply(application);
        };
        let answer = if let Effect::Read(key, value) = application.effect {
            // A read that another leader proposed began before this server was asked.
            let is_stale = own == vote && !state.writes.is_fresh(arrived, key, value);
            is_stale.then_some(Answer::Misses(arrived))
        } else {
            state.writes.apply_for_client(application, arrived).map(Answer::Confirms)
        };
        clients.answers.extend(answer.map(|it| (Saved { chosen: slot, ..Saved::default() }, it)));
    }

    /// Checks a read from memory, and takes the answers that no longer wait for the disk as given.
    pub(super) fn check_answers(
        &mut self,
        before: &ObservedNode,
        after: &ObservedNode,
        state: &mut CheckerState,
    ) {
        let answers = &mut state.clients[self.node.index()].answers;
        let Some(node) = self.cluster.node(self.node) else { return answers.clear() };
        if let Some((key, value)) = node.local_reads.last.filter(|_| after.reads > before.reads) {
            let oldest = state.writes.oldest_allowed(key.into());
            if !state.writes.is_fresh(oldest, key.into(), value) {
                let (chosen, collected) = (node.log.chosen(), node.log.collected());
                let saved = Saved { chosen, collected, votes: node.log.accepted().collect() };
                answers.push_back((saved, Answer::Misses(oldest)));
            }
        }
        let (disk, never_waits) =
            (self.cluster.disk(self.node), self.cluster.config.parallel_writes);
        while let Some((_, answer)) =
            answers.pop_front_if(|it| never_waits || it.0.is_in(&disk.log))
        {
            if let Some((slot, server)) = state.writes.give(answer) {
                self.report(
                    property::READS_ARE_FRESH,
                    slot,
                    Some(server).filter(|it| *it != self.node),
                );
            }
        }
    }
}
