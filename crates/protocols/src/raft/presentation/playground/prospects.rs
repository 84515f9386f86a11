//! What a leader or a candidate can still achieve if no fault is repaired.
//!
//! Each function errs on the side of silence: a sentence predicts something only where that follows
//! under the rules of the run, and from what is still on its way.

use super::{Now, Server, servers};
use crate::raft::quorum::majority;
use crate::raft::{EntryId, Message, Node, Role, ServerSet};
use faultline_kernel::NodeId;
use faultline_kernel::playground::Fault;

/// The messages on their way from one server to another over an open link.
fn messages<'a>(now: &'a Now<'_>, from: NodeId, to: NodeId) -> impl Iterator<Item = &'a Message> {
    let is_open = !now.around.is_cut(from, to);
    let flights = now.in_flight.iter().filter(move |it| is_open && (it.0, it.1) == (from, to));
    flights.map(|(.., message)| *message)
}

/// The memory of a server that can still send to another one what waits for its disk.
fn sender<'a>(now: &Now<'a>, from: NodeId, to: NodeId) -> Option<&'a Node> {
    now.memory(from).filter(|_| now.around.is_running(from) && !now.around.is_cut(from, to))
}

/// The highest index that a voter has confirmed to a leader, or is about to.
fn confirmed_by(now: &Now<'_>, (id, node): Server<'_>, voter: NodeId) -> u64 {
    let known = node.leader_state().map_or(0, |leader| leader.peers[voter.index()].match_index);
    let replies = messages(now, voter, id).filter_map(|message| {
        let Message::AppendAccepted { term, match_index, .. } = *message else { return None };
        (term == node.current_term).then_some(match_index)
    });
    replies.fold(known, u64::max)
}

/// Whether a leader commits only what a majority of its voters has confirmed in its term.
pub(super) fn needs_majority(now: &Now<'_>, (id, node): Server<'_>) -> bool {
    let (sabotage, changes) = (now.config.sabotage, now.config.changes);
    let counts_itself = sabotage.count_removed && !node.configuration().voters.contains(id);
    let is_damaged = now.around.faults.iter().any(|(_, fault)| *fault == Fault::Damage(id));
    let miscounts = changes.commit_alone || changes.match_own_log || changes.use_old_replies;
    !(miscounts || counts_itself || is_damaged)
}

/// Whether a leader will never commit an index, if only some voters still take its entries.
pub(super) fn cannot_commit(
    now: &Now<'_>,
    leader @ (id, node): Server<'_>,
    index: u64,
    takes_entries: &dyn Fn(NodeId) -> bool,
) -> bool {
    let are_too_few = |voters: ServerSet, index: u64| {
        let entry = node.log.term_at(index).map(|term| EntryId { index, term });
        let may_confirm = |voter: &NodeId| {
            takes_entries(*voter)
                || confirmed_by(now, leader, *voter) >= index
                || sender(now, *voter, id).zip(entry).is_some_and(|(it, entry)| it.log.has(entry))
        };
        voters.iter().filter(may_confirm).count() < majority(voters.count()) as usize
    };
    // The old voters no longer count once the joint configuration is committed.
    let (joint_index, configuration) = node.configurations.last().copied().unwrap_or_default();
    let last_for_old = joint_index.max(node.commit_index + 1).min(index);
    let is_blocked = are_too_few(configuration.voters, index)
        || (configuration.is_joint() && are_too_few(configuration.old, last_for_old));
    let gains_voters = node.leader_state().is_some_and(|state| state.catching_up.is_some());
    is_blocked && !gains_voters && needs_majority(now, leader)
}

/// Whether a running leader commits a new write, unless another election begins.
pub(super) fn can_commit(now: &Now<'_>, leader @ (id, node): Server<'_>) -> bool {
    let (config, configuration) = (now.config, node.configuration());
    let Some(state) = node.leader_state() else { return false };
    let is_leaving = state.transfer.is_some() || !configuration.voters.contains(id);
    let is_held_back = config.changes.stop_at_old_term
        && node.log.term_at(node.commit_index + 1).is_some_and(|term| term != node.current_term);
    let supporters = configuration.all_voters().iter().filter(|it| follows(now, leader, *it));
    configuration.is_quorum(supporters.collect())
        && !(is_leaving || is_held_back || state.catching_up.is_some())
        && !(config.changes.commit_on_all || now.around.loses_messages)
        // With this rule, a rival may win the leader's own term, even with the leader's vote.
        && !config.changes.keep_leading
        && !is_challenged(now, leader)
        && now.around.violations.is_empty()
}

/// Whether a leader can bring the log of a voter up to date, and counts it as present.
fn follows(now: &Now<'_>, leader @ (id, node): Server<'_>, voter: NodeId) -> bool {
    let (Some(state), Some(follower)) = (node.leader_state(), now.memory(voter)) else {
        return false;
    };
    // A leader never sends again what a follower has confirmed, even if that has lost it.
    let index = confirmed_by(now, leader, voter);
    let has_kept_log = match node.log.term_at(index) {
        Some(term) => follower.log.has(EntryId { index, term }),
        None => index <= follower.log.last_index().min(node.log.last_index()),
    };
    let silence = now.clocks[id.index()].since(state.peers[voter.index()].last_heard);
    let is_given_up = now.config.checks_quorum()
        && silence + now.config.heartbeat >= now.config.election_timeout.max;
    voter == id || (now.around.connected(id, voter) && has_kept_log && !is_given_up)
}

/// Whether a later term is about to reach a leader, or a server with which it is in contact.
fn is_challenged(now: &Now<'_>, (id, node): Server<'_>) -> bool {
    let reaches = |from, to| now.around.connected(id, to) && !now.around.is_cut(from, to);
    let begins_later_term = |message: &Message| {
        message.term() > node.current_term || matches!(message, Message::TimeoutNow { .. })
    };
    let is_rival = |&(other, memory): &Server<'_>| {
        memory.current_term > node.current_term
            && now.around.is_running(other)
            && now.node_ids().into_iter().any(|to| reaches(other, to))
    };
    now.in_flight.iter().any(|&(from, to, message)| reaches(from, to) && begins_later_term(message))
        || servers(now).iter().any(is_rival)
}

/// Whether a server has the vote of one with which it has lost contact, or is about to get it.
pub(super) fn has_early_vote(now: &Now<'_>, (id, node): Server<'_>, voter: NodeId) -> bool {
    let counts = |term: u32| term == node.current_term || now.config.changes.use_old_replies;
    let is_vote =
        |it: &Message| matches!(*it, Message::Vote { term, granted: true } if counts(term));
    let has_voted = |memory: &Node| memory.voted_for == Some(id) && counts(memory.current_term);
    matches!(&node.role, Role::Candidate(it) if !it.is_pre_vote && it.granted.contains(voter))
        || messages(now, voter, id).any(is_vote)
        || sender(now, voter, id).is_some_and(has_voted)
}

/// Whether a message of a former leader may still give a server other voters.
pub(super) fn may_change_voters(now: &Now<'_>) -> bool {
    now.in_flight.iter().any(|&(_, to, message)| {
        let Message::AppendEntries { entries, .. } = message else {
            return matches!(message, Message::InstallSnapshot { .. });
        };
        let may_lose_one = now.memory(to).is_some_and(|node| node.configurations.len() > 1);
        entries.as_slice().iter().any(|it| may_lose_one || it.command.configuration().is_some())
    })
}

/// Whether the servers other than this one could elect a leader by some configuration.
pub(super) fn has_possible_successor(now: &Now<'_>, leader: NodeId) -> bool {
    let others = ServerSet::first(now.config.servers).without(ServerSet::only(leader));
    servers(now).iter().any(|(_, node)| node.configuration().is_quorum(others))
}
