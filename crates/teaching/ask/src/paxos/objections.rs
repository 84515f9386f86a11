//! Reasons why a situation cannot occur that need no search.

use super::disks::{Disks, Vote, members};
use crate::texts::text;

pub(super) fn first(disks: &Disks) -> Option<String> {
    let votes = || disks.votes.iter().enumerate().filter_map(|(at, vote)| Some((at, (*vote)?)));
    [above_promise, two_values, too_few_promises, against_choice]
        .iter()
        .find_map(|check| votes().find_map(|(acceptor, vote)| check(disks, acceptor, vote)))
        .or_else(|| foreign_ballot(disks))
        .or_else(|| never_started(disks))
}

/// Whether there is a reason that does not count acceptors.
pub(super) fn holds_at_any_size(disks: &Disks) -> bool {
    let mut votes = disks.votes.iter().enumerate().filter_map(|(at, vote)| Some((at, (*vote)?)));
    votes.any(|(at, vote)| above_promise(disks, at, vote).or(two_values(disks, at, vote)).is_some())
        || foreign_ballot(disks).or_else(|| never_started(disks)).is_some()
}

fn above_promise(disks: &Disks, acceptor: usize, vote: Vote) -> Option<String> {
    let promised = disks.promised[acceptor].filter(|promised| *promised < vote.ballot)?;
    Some(text!(
        "ask-paxos-above-promise",
        acceptor = disks.table.acceptor_name(acceptor),
        ballot = disks.table.label(vote.ballot),
        promised = disks.table.label(promised),
    ))
}

fn two_values(disks: &Disks, _: usize, vote: Vote) -> Option<String> {
    let mut votes = disks.votes.iter().flatten();
    let other = votes.find(|it| it.ballot == vote.ballot && it.value != vote.value)?;
    Some(text!(
        "ask-paxos-two-values",
        ballot = disks.table.label(vote.ballot),
        value = &*disks.values[vote.value],
        other = &*disks.values[other.value],
    ))
}

fn too_few_promises(disks: &Disks, _: usize, vote: Vote) -> Option<String> {
    let (reached, [enough, _]) = (disks.reached_by(vote.ballot), disks.table.quorum_sizes());
    (members(reached).count() < enough).then(|| {
        text!(
            "ask-paxos-too-few-promises",
            ballot = disks.table.label(vote.ballot),
            enough = enough,
            acceptors = disks.names(reached),
        )
    })
}

fn against_choice(disks: &Disks, acceptor: usize, vote: Vote) -> Option<String> {
    let (chosen, voters) = disks.chosen()?;
    (vote.ballot > chosen.ballot && vote.value != chosen.value).then(|| {
        text!(
            "ask-paxos-against-choice",
            value = &*disks.values[chosen.value],
            ballot = disks.table.label(chosen.ballot),
            acceptors = disks.names(voters),
            acceptor = disks.table.acceptor_name(acceptor),
            other = &*disks.values[vote.value],
            later = disks.table.label(vote.ballot),
        )
    })
}

fn foreign_ballot(disks: &Disks) -> Option<String> {
    let table = &disks.table;
    disks.tried.iter().enumerate().find_map(|(proposer, tried)| {
        let ballot = tried.filter(|it| *it > 0 && table.owner(*it) != proposer)?;
        Some(text!(
            "ask-paxos-foreign-ballot",
            proposer = table.proposer_name(proposer),
            ballot = table.label(ballot),
            owner = table.proposer_name(table.owner(ballot)),
        ))
    })
}

fn never_started(disks: &Disks) -> Option<String> {
    let ballot = disks.known_ballots().into_iter().find(|it| !disks.may_be_started(*it))?;
    let owner = disks.table.proposer_name(disks.table.owner(ballot));
    Some(text!("ask-paxos-never-started", ballot = disks.table.label(ballot), owner = owner))
}
