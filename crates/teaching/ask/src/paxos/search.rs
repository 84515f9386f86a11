//! Looks for the ballots that led to a situation, from the highest one down.
//!
//! A ballot with a value needs a quorum whose highest earlier vote is for that value, or which has
//! not voted. That *demand* stays open until a member of the quorum votes in a lower ballot. Votes
//! that were overwritten later can meet a demand, so ballots that left no trace are tried too, but
//! as few as possible. The search is complete.

use super::disks::{Disks, Set};
use std::collections::{BTreeMap, VecDeque};

/// How many partial histories are kept before the search gives up.
pub(super) const HISTORIES_MAX: usize = 200_000;

/// A ballot that reaches phase 2.
#[derive(Clone, Copy)]
pub(super) struct Proposal {
    pub(super) ballot: u32,
    pub(super) value: usize,
    /// Whose promises the proposer uses.
    pub(super) quorum: Set,
    /// Who accepts the value.
    pub(super) voters: Set,
}

/// A quorum, and the only value that its highest vote may have.
type Demand = (Set, u8);

/// At one of the known ballots, or in the gap before it.
type Position = Result<usize, usize>;

/// The ballots above `next`.
struct History {
    next: u32,
    demands: Vec<Demand>,
    /// Its lowest proposal, in [`Search::proposals`].
    lowest: Option<usize>,
}

pub(super) enum Outcome {
    /// The proposals, in rising order.
    Found(Vec<Proposal>),
    Exhausted,
    TooLarge,
}

pub(super) struct Search {
    known_ballots: Vec<u32>,
    /// Those with the fewest ballots that left no trace come first.
    waiting: VecDeque<History>,
    /// Each with the next higher one of its history.
    proposals: Vec<(Proposal, Option<usize>)>,
    /// Between two known ballots only the space that is left differs. This is the most space that
    /// some demands had at a place among the known ballots.
    seen: BTreeMap<(Position, Vec<Demand>), u32>,
}

impl Search {
    /// The situation must have passed the objections.
    pub(super) fn new(disks: &Disks) -> Self {
        let next = disks.votes.iter().flatten().max().map_or(0, |vote| vote.ballot);
        Self {
            known_ballots: disks.known_ballots(),
            waiting: VecDeque::from([History { next, demands: Vec::new(), lowest: None }]),
            proposals: Vec::new(),
            seen: BTreeMap::new(),
        }
    }

    /// Extends one history in every way.
    pub(super) fn step(&mut self, disks: &Disks) -> Option<Outcome> {
        let Some(history) = self.waiting.pop_front() else { return Some(Outcome::Exhausted) };
        let next = history.next;
        let Some(vote) = disks.highest_vote(disks.voters(|vote| vote.ballot <= next)) else {
            let chain = std::iter::successors(history.lowest, |at| self.proposals[*at].1);
            return Some(Outcome::Found(chain.map(|at| self.proposals[at].0).collect()));
        };
        if vote.ballot == next {
            self.propose(disks, &history, next, vote.value);
        } else {
            let below = self.known_below(next);
            if let Some(ballot) = (below + 1..=next).rfind(|it| disks.may_be_started(*it)) {
                for (_, value) in &history.demands {
                    self.propose(disks, &history, ballot, usize::from(*value));
                }
            }
            if self.is_new(below, &history.demands) {
                self.waiting.push_front(History { next: below, ..history });
            }
        }
        (self.seen.len().max(self.proposals.len()) > HISTORIES_MAX).then_some(Outcome::TooLarge)
    }

    /// Continues a history with this value in this ballot, once for each quorum.
    fn propose(&mut self, disks: &Disks, history: &History, ballot: u32, value: usize) {
        let lasting = disks.voters(|vote| vote.ballot == ballot);
        let others = history.demands.iter().filter(|demand| usize::from(demand.1) != value);
        let barred = others.fold(0, |set, demand| set | demand.0);
        // Meeting a demand never hurts, and one vote that is overwritten later is enough for it.
        let spare = disks.voters(|vote| vote.ballot > ballot) & !barred;
        let mut voters = lasting;
        for (quorum, _) in &history.demands {
            if quorum & voters == 0 && quorum & spare != 0 {
                voters |= 1 << (quorum & spare).trailing_zeros();
            }
        }
        if voters == 0 || voters & barred != 0 {
            return;
        }
        let reached = disks.reached_by(ballot);
        for &quorum in disks.quorums.iter().rev().filter(|quorum| **quorum & !reached == 0) {
            let mut demands = history.demands.clone();
            demands.retain(|demand| demand.0 & voters == 0);
            let demand = (quorum, value as u8);
            if let Err(place) = demands.binary_search(&demand) {
                demands.insert(place, demand);
            }
            if !self.is_new(ballot - 1, &demands) {
                continue;
            }
            let longer = History { next: ballot - 1, demands, lowest: Some(self.proposals.len()) };
            self.proposals.push((Proposal { ballot, value, quorum, voters }, history.lowest));
            match lasting {
                0 => self.waiting.push_back(longer),
                _ => self.waiting.push_front(longer),
            }
        }
    }

    /// Whether no history had these demands with as much space.
    fn is_new(&mut self, next: u32, demands: &[Demand]) -> bool {
        let place = self.known_ballots.binary_search(&next);
        let space = self.seen.entry((place, demands.to_vec())).or_default();
        let is_new = *space <= next;
        *space = (*space).max(next + 1);
        is_new
    }

    fn known_below(&self, ballot: u32) -> u32 {
        self.known_ballots.iter().copied().rfind(|known| *known < ballot).unwrap_or(0)
    }
}
