//! Raft at the scale of whole terms. A log is the list of the terms of its entries.

use crate::state::{Presence, Server};

pub(super) type Log = Vec<u32>;

/// All that the leader of one term does.
#[derive(Clone, Debug)]
pub(super) struct Round {
    pub(super) term: u32,
    pub(super) leader: usize,
    /// Its log after it has appended its entries.
    pub(super) log: Log,
    /// The followers whose logs change, each with the length of the prefix that it receives.
    pub(super) sends: Vec<(usize, usize)>,
}

impl Round {
    pub(super) fn apply(&self, logs: &mut [Log]) {
        logs[self.leader].clone_from(&self.log);
        for &(follower, length) in &self.sends {
            logs[follower] = self.log[..length].to_vec();
        }
    }
}

pub(super) fn majority(servers: usize) -> usize {
    servers / 2 + 1
}

pub(super) fn last_term(log: &[u32]) -> u32 {
    log.last().copied().unwrap_or(0)
}

/// How up to date a log is (§5.4.1).
pub(super) fn rank(log: &[u32]) -> (u32, usize) {
    (last_term(log), log.len())
}

/// The positions of the items that pass a test.
pub(super) fn those<T>(items: &[T], test: impl Fn(&T) -> bool) -> Vec<usize> {
    (0..items.len()).filter(|at| test(&items[*at])).collect()
}

/// The servers that would vote for a candidate in a new term, including itself.
pub(super) fn voters(logs: &[Log], candidate: usize) -> Vec<usize> {
    those(logs, |log| rank(log) <= rank(&logs[candidate]))
}

/// The servers that are up and can reach each other.
pub(super) fn present(servers: &[Server]) -> Vec<usize> {
    those(servers, |server| server.presence == Presence::Up)
}

pub(super) fn can_win(logs: &[Log], candidate: usize) -> bool {
    voters(logs, candidate).len() >= majority(logs.len())
}

/// The entries from before a term. If the log has one of that term, its leader won with these.
pub(super) fn before(log: &[u32], term: u32) -> &[u32] {
    &log[..log.partition_point(|it| *it < term)]
}

/// How many entries two logs share at their beginning.
pub(super) fn shared(one: &[u32], other: &[u32]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Every entry once, as the log that ends with it, in the order of indexes.
pub(super) fn entries(logs: &[Log]) -> Vec<&[u32]> {
    let mut entries = Vec::new();
    for index in 1..=logs.iter().map(Vec::len).max().unwrap_or(0) {
        for entry in logs.iter().filter_map(|log| log.get(..index)) {
            if !entries.contains(&entry) {
                entries.push(entry);
            }
        }
    }
    entries
}

/// The ends of the branches that the entries from before a term form. Since these entries still
/// exist, each branch was on a different server when that term began.
pub(super) fn branches(logs: &[Log], term: u32) -> Vec<&[u32]> {
    let mut ends: Vec<&[u32]> = Vec::new();
    for end in logs.iter().map(|log| before(log, term)) {
        if !ends.iter().any(|known| known.starts_with(end)) {
            ends.retain(|known| !end.starts_with(known));
            ends.push(end);
        }
    }
    ends
}

/// The highest term that a situation mentions.
pub(super) fn highest_term(servers: &[Server]) -> u32 {
    servers.iter().flat_map(|it| it.log.iter().copied().chain(it.term)).max().unwrap_or(0)
}

/// For whom a server is known to have voted in a term. A candidate has voted for itself.
pub(super) fn known_vote(servers: &[Server], voter: usize, term: u32) -> Option<usize> {
    let is_candidate = servers.iter().any(|it| it.vote_in(term) == Some(voter));
    if is_candidate { Some(voter) } else { servers[voter].vote_in(term) }
}

/// The servers whose terms and votes allow that they voted for a candidate in a term.
pub(super) fn electorate(servers: &[Server], candidate: usize, term: u32) -> Vec<usize> {
    let mut voters = those(servers, |server| server.may_have_reached(term));
    voters.retain(|voter| known_vote(servers, *voter, term).is_none_or(|it| it == candidate));
    voters
}
