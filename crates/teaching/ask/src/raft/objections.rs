//! Reasons in the paper's terms why a situation cannot occur. None of them needs a search.

use super::rules::{
    before, branches, electorate, highest_term, last_term, majority, rank, shared, those,
};
use crate::answer::{Column, Place};
use crate::state::{Logs, node_id};
use crate::texts::{list, text};

const TERM: Column = Column::Field("current_term");
const VOTE: Column = Column::Field("voted_for");

/// A reason, and the cells that it is about.
pub(super) struct Objection {
    pub(super) text: String,
    pub(super) marked: Vec<Place>,
}

impl Objection {
    fn new(text: String, cells: impl IntoIterator<Item = (usize, Column)>) -> Self {
        let place = |(server, column)| Place { node: node_id(server), column };
        Self { text, marked: cells.into_iter().map(place).collect() }
    }
}

pub(super) fn any(logs: &Logs) -> Option<Objection> {
    at_any_size(logs)
        .or_else(|| (1..=highest_term(&logs.servers)).rev().find_map(|it| no_majority(logs, it)))
}

/// The reasons that do not count votes.
pub(super) fn at_any_size(logs: &Logs) -> Option<Objection> {
    to_replication(logs)
        .or_else(|| pairs(logs).find_map(|pair| two_leaders(logs, pair)))
        .or_else(|| (0..logs.servers.len()).find_map(|voter| unasked_vote(logs, voter)))
}

/// Why the servers cannot even start.
pub(super) fn to_starting(logs: &Logs) -> Option<Objection> {
    logs.servers.iter().enumerate().find_map(|(at, server)| {
        let (name, last) = (logs.name(at), last_term(&server.log));
        if let Some(index) = server.log.windows(2).position(|it| it[0] > it[1]).map(|it| it + 2) {
            let text = text!("ask-raft-terms-fall", server = name, index = index);
            return Some(Objection::new(
                text,
                [index - 1, index].map(|it| (at, Column::Entry(it))),
            ));
        }
        let term = server.term.filter(|term| *term < last)?;
        let text = text!("ask-raft-term-too-low", server = name, term = term, last = last);
        Some(Objection::new(text, [(at, TERM), (at, Column::Entry(server.log.len()))]))
    })
}

/// The same, or why an index and a term do not identify an entry.
pub(super) fn to_replication(logs: &Logs) -> Option<Objection> {
    to_starting(logs).or_else(|| pairs(logs).find_map(|pair| mismatch(logs, pair)))
}

fn pairs(logs: &Logs) -> impl Iterator<Item = [usize; 2]> {
    (0..logs.servers.len()).flat_map(|other| (0..other).map(move |one| [one, other]))
}

fn mismatch(logs: &Logs, pair: [usize; 2]) -> Option<Objection> {
    let [one, other] = pair.map(|server| &logs.servers[server].log);
    let first = shared(one, other) + 1;
    let index = (first..=one.len().min(other.len())).find(|it| one[it - 1] == other[it - 1])?;
    let text = text!(
        "ask-raft-mismatch",
        servers = logs.listed(&pair),
        index = index,
        term = one[index - 1],
        count = index - first,
        differing = list(first..index),
    );
    let cells = (first..=index).flat_map(|index| pair.map(|it| (it, Column::Entry(index))));
    Some(Objection::new(text, cells))
}

fn two_leaders(logs: &Logs, pair: [usize; 2]) -> Option<Objection> {
    let [one, other] = pair.map(|server| &logs.servers[server].log);
    let differs = |term: &u32| other.contains(term) && before(one, *term) != before(other, *term);
    let term = one.iter().copied().find(differs)?;
    let starts = [one, other].map(|log| before(log, term).len() + 1);
    let text = text!(
        "ask-raft-two-leaders",
        term = term,
        one = logs.name(pair[0]),
        other = logs.name(pair[1]),
        first = starts[0],
        second = starts[1],
    );
    Some(Objection::new(text, pair.into_iter().zip(starts.map(Column::Entry))))
}

fn unasked_vote(logs: &Logs, voter: usize) -> Option<Objection> {
    let term = logs.servers[voter].term?;
    let candidate = logs.servers[voter].vote_in(term)?;
    let (id, cell) = if term == 0 {
        ("ask-raft-vote-in-term-zero", (voter, TERM))
    } else if !logs.servers[candidate].may_have_reached(term) {
        ("ask-raft-candidate-behind", (candidate, TERM))
    } else {
        logs.servers[candidate].vote_in(term).filter(|vote| *vote != candidate)?;
        ("ask-raft-candidate-voted", (candidate, VOTE))
    };
    let text = text!(id, voter = logs.name(voter), candidate = logs.name(candidate), term = term);
    Some(Objection::new(text, [(voter, VOTE), cell]))
}

/// Why nobody can have won a term of which there is an entry.
fn no_majority(logs: &Logs, term: u32) -> Option<Objection> {
    let (servers, all) = (&logs.servers, logs.logs());
    let holder = all.iter().position(|log| log.contains(&term))?;
    let (base, needed) = (before(&all[holder], term), majority(all.len()));
    let reached = those(servers, |server| server.may_have_reached(term));
    // These logs are no prefix of the leader's, and no later leader has touched them.
    let is_ahead = |log: &[u32]| last_term(log) < term && rank(log) > rank(base);
    let ahead = those(servers, |server| server.term == Some(term) && is_ahead(&server.log));
    let rivals = branches(&all, term).into_iter().filter(|end| is_ahead(end));
    let rivals: Vec<usize> =
        rivals.filter_map(|end| all.iter().position(|log| log.starts_with(end))).collect();
    let (id, named) = if reached.len() < needed {
        ("ask-raft-term-not-reached", reached)
    } else if (0..all.len()).all(|candidate| electorate(servers, candidate, term).len() < needed) {
        ("ask-raft-votes-split", those(servers, |server| server.vote_in(term).is_some()))
    } else if reached.len() - ahead.len() < needed {
        ("ask-raft-voters-ahead", ahead)
    } else if all.len() - rivals.len() < needed {
        ("ask-raft-branches-ahead", rivals)
    } else {
        return None;
    };
    let text = text!(
        id,
        holder = logs.name(holder),
        term = term,
        needed = needed,
        servers = logs.listed(&named),
        count = named.len(),
        index = base.len() + 1,
    );
    Some(Objection::new(text, [(holder, Column::Entry(base.len() + 1))]))
}
