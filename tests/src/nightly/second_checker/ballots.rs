//! The properties that Paxos and Multi-Paxos share. Paxos has a single slot.
//!
//! A promise or an acceptance counts once it is on disk, and for the rest of the run. A proposal
//! counts once its proposer has decided to send it.

use super::history::{Verdicts, first_conflict, verdicts};
use faultline_kernel::NodeId;
use std::collections::BTreeSet;

/// A value in a ballot, for a slot.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Proposal<V> {
    pub(super) slot: u64,
    pub(super) ballot: u64,
    pub(super) value: V,
}

/// What an acceptor has promised at a moment.
pub(super) struct Promise {
    pub(super) at: usize,
    pub(super) acceptor: NodeId,
    pub(super) in_memory: Option<u64>,
    pub(super) on_disk: u64,
}

/// The facts of a run, in the order of time and each with the number of its moment.
pub(super) struct Ballots<V> {
    pub(super) acceptors: Vec<NodeId>,
    /// How many acceptors choose a value.
    pub(super) quorum: usize,
    pub(super) requested: Vec<(usize, V)>,
    pub(super) proposed: Vec<(usize, Proposal<V>)>,
    pub(super) accepted: Vec<(usize, NodeId, Proposal<V>)>,
    pub(super) promises: Vec<Promise>,
    /// The values that nodes take to be chosen, each with its slot.
    pub(super) learned: Vec<(usize, (u64, V))>,
}

impl<V: Copy + PartialEq> Ballots<V> {
    pub(super) fn new(acceptors: impl Iterator<Item = u32>, quorum: u32) -> Self {
        Self {
            acceptors: acceptors.map(NodeId).collect(),
            quorum: quorum as usize,
            requested: Vec::new(),
            proposed: Vec::new(),
            accepted: Vec::new(),
            promises: Vec::new(),
            learned: Vec::new(),
        }
    }

    /// Adds a proposal, unless it only repeats one.
    pub(super) fn propose(&mut self, at: usize, proposal: Proposal<V>) {
        if self.proposed.iter().rev().all(|(_, known)| *known != proposal) {
            self.proposed.push((at, proposal));
        }
    }

    pub(super) fn verdicts(&self) -> Verdicts {
        let chosen = self.chosen();
        let differ = |one: &Proposal<V>, other: &Proposal<V>| {
            one.slot == other.slot && one.value != other.value
        };
        let unwanted = chosen.iter().find(|(at, chosen)| {
            !self.requested.iter().any(|(when, value)| when <= at && *value == chosen.value)
        });
        let fallen = self.promises.iter().find(|promise| {
            let lowest = promise.on_disk.min(promise.in_memory.unwrap_or(u64::MAX));
            lowest < self.promised_before(promise.acceptor, promise.at + 1)
        });
        let mut accepted = self.accepted.iter();
        let unkept = accepted
            .clone()
            .find(|(at, node, vote)| vote.ballot < self.promised_before(*node, *at));
        let unsafe_vote = accepted.find(|(at, _, vote)| !self.is_safe(*at, *vote));
        let shared =
            first_conflict(&self.proposed, |one, two| one.ballot == two.ballot && differ(one, two));
        let contradictions = chosen.iter().flat_map(|(chosen_at, chosen)| {
            let later = self.proposed.iter().filter(|(_, it)| it.ballot > chosen.ballot);
            later.filter(|(_, it)| differ(it, chosen)).map(|(at, _)| *at.max(chosen_at))
        });
        let unfounded = self.learned.iter().find(|(at, learned)| {
            !chosen.iter().any(|(when, it)| when <= at && (it.slot, it.value) == *learned)
        });
        verdicts([
            ("one-value-chosen", first_conflict(&chosen, differ)),
            ("chosen-was-proposed", unwanted.map(|(at, _)| *at)),
            ("promise-only-rises", fallen.map(|promise| promise.at)),
            ("promise-kept", unkept.map(|(at, ..)| *at)),
            ("one-value-per-ballot", shared),
            ("votes-are-safe", unsafe_vote.map(|(at, ..)| *at)),
            ("later-ballots-agree", contradictions.min()),
            ("learned-is-chosen", unfounded.map(|(at, _)| *at)),
        ])
    }

    /// The proposals that a quorum has accepted.
    fn chosen(&self) -> Vec<(usize, Proposal<V>)> {
        let chosen = self.accepted.iter().filter(|(at, _, vote)| {
            let has_accepted = |node: &&NodeId| self.has_accepted(**node, *at, |it| it == *vote);
            self.acceptors.iter().filter(has_accepted).count() >= self.quorum
        });
        chosen.map(|(at, _, vote)| (*at, *vote)).collect()
    }

    fn has_accepted(&self, node: NodeId, at: usize, is_it: impl Fn(Proposal<V>) -> bool) -> bool {
        self.accepted.iter().any(|(when, by, vote)| *by == node && *when <= at && is_it(*vote))
    }

    /// The highest promise that was on this acceptor's disk before a moment.
    fn promised_before(&self, acceptor: NodeId, at: usize) -> u64 {
        let earlier = self.promises.iter().filter(|it| it.acceptor == acceptor && it.at < at);
        earlier.map(|promise| promise.on_disk).max().unwrap_or(0)
    }

    /// Whether no other value has been chosen or can be chosen in any lower ballot, if from now on
    /// the acceptors keep their promises and nobody proposes a second value in a ballot.
    fn is_safe(&self, at: usize, vote: Proposal<V>) -> bool {
        let proposed =
            self.proposed.iter().filter(|(when, it)| *when <= at && it.slot == vote.slot);
        // Of consecutive unused ballots, the highest one is ruled out by the fewest promises.
        let lower = proposed.clone().flat_map(|(_, it)| [it.ballot, it.ballot - 1]);
        let lower = BTreeSet::from_iter(lower.filter(|ballot| (1..vote.ballot).contains(ballot)));
        lower.into_iter().all(|ballot| {
            let is_free = |node: NodeId| {
                self.promised_before(node, at + 1) <= ballot
                    && !self
                        .has_accepted(node, at, |it| (it.slot, it.ballot) == (vote.slot, ballot))
            };
            let can_be_chosen = |rival: Option<Proposal<V>>| {
                let counts = |node: &&NodeId| {
                    is_free(**node) || self.has_accepted(**node, at, |it| Some(it) == rival)
                };
                self.acceptors.iter().filter(counts).count() >= self.quorum
            };
            let mut there = proposed.clone().filter(|(_, it)| it.ballot == ballot).peekable();
            match there.peek() {
                None => !can_be_chosen(None),
                Some(_) => there.all(|(_, it)| it.value == vote.value || !can_be_chosen(Some(*it))),
            }
        })
    }
}

/// Adds an acceptor's promise, if it differs from its last one.
pub(super) fn note_promise(promises: &mut Vec<Promise>, new: Promise) {
    let last = promises.iter().rfind(|promise| promise.acceptor == new.acceptor);
    if last.is_none_or(|last| (last.in_memory, last.on_disk) != (new.in_memory, new.on_disk)) {
        promises.push(new);
    }
}
