//! The search for a history, backwards from the situation to empty logs.
//!
//! A state has a set of logs for each server, and any choice from these sets leads to the
//! situation. So a state is of no use if a known one has larger sets.

use super::log_set::LogSet;
use super::model::{Model, Reign, Scope};
use super::rules::{Log, Round, electorate, majority, rank, shared, those};
use std::cmp::{Reverse, min_by_key};
use std::collections::BinaryHeap;

/// How many states a search may keep, and how many it may compare.
const PAST_STATES_MAX: usize = 40_000;
const PAST_EFFORT_MAX: usize = 10_000_000;
/// The effort after which a slice ends, and that after which it gives up in the middle of a reign.
const SLICE: usize = 20_000;
const SLICE_MAX: usize = 1_000_000;
/// The effort of making a state, in comparisons.
const STATE_EFFORT: usize = 20;

pub(super) enum Ending {
    Found(Vec<Round>),
    /// The model has no history that leads to the situation.
    Exhausted,
    Undecided,
}

struct State {
    sets: Vec<LogSet>,
    era: usize,
    /// How many leaders of that era come after it.
    leaders: u32,
    /// The state that follows it in time, and who leads in between.
    next: usize,
    leader: Option<(usize, Reign)>,
    /// How many ways to get here have been tried: first without a leader, then each reign.
    tried: usize,
}

pub(super) struct Search {
    pub(super) model: Model,
    states: Vec<State>,
    /// For each era, the states that no other covers.
    best: Vec<Vec<usize>>,
    /// The states that have untried ways, by era and then by promise.
    open: BinaryHeap<Reverse<(usize, u32, usize)>>,
    /// The effort of this slice, and of the earlier ones.
    effort: usize,
    spent: usize,
}

impl Search {
    pub(super) fn new(model: Model) -> Self {
        let sets = model.servers.iter().map(|it| LogSet::of([model.number(&it.log)])).collect();
        let (era, best) = (model.eras.len() - 1, vec![Vec::new(); model.eras.len()]);
        let (states, open) = Default::default();
        let mut search = Self { model, states, best, open, effort: 0, spent: 0 };
        search.keep(State { sets, era, leaders: 0, next: 0, leader: None, tried: 0 });
        search
    }

    pub(super) fn states(&self) -> usize {
        self.states.len()
    }

    /// How far back the search has come.
    pub(super) fn earliest_term(&self) -> u32 {
        let era = self.best.iter().position(|states| !states.is_empty());
        self.model.eras[era.unwrap_or(0)].first
    }

    pub(super) fn advance(&mut self) -> Option<Ending> {
        self.spent += std::mem::take(&mut self.effort);
        while self.effort < SLICE {
            let Some(&Reverse((era, _, at))) = self.open.peek() else {
                return Some(Ending::Exhausted);
            };
            if era == 0 {
                return Some(self.plan(at).map_or(Ending::Undecided, Ending::Found));
            }
            self.effort += 1;
            let tried = self.states[at].tried;
            if tried > self.model.eras[era].reigns.len() {
                self.open.pop();
                continue;
            }
            self.states[at].tried += 1;
            if let Some(reign) = tried.checked_sub(1) {
                self.undo_reign(at, self.model.eras[era].reigns[reign]);
            } else if !self.model.eras[era].has_entries {
                self.undo_votes(at, None, self.states[at].sets.clone(), 0);
            }
        }
        (self.effort > SLICE_MAX
            || self.spent > PAST_EFFORT_MAX
            || self.states.len() > PAST_STATES_MAX)
            .then_some(Ending::Undecided)
    }

    /// Tries each server as the leader of this reign.
    fn undo_reign(&mut self, next: usize, reign: Reign) {
        let term = self.model.eras[self.states[next].era].first;
        // A reader expects the leader of a term to be a server that still has its entries.
        let able = those(&self.states[next].sets, |set| set.has(reign.to));
        let has_entries = |it: &usize| self.model.servers[*it].log.contains(&term);
        let (likely, others): (Vec<_>, Vec<_>) = able.into_iter().partition(has_entries);
        for leader in [likely, others].concat() {
            self.effort += STATE_EFFORT;
            let mut sets = self.states[next].sets.clone();
            for (set, server) in sets.iter_mut().zip(&self.model.servers) {
                if server.may_have_reached(term) {
                    *set = self.model.sources(*set, &reign);
                }
            }
            sets[leader] = LogSet::of([reign.from]);
            self.undo_votes(next, Some((leader, reign)), sets, 0);
        }
    }

    /// Narrows the sets so that the candidates from `first` on get the votes that are on disks.
    fn undo_votes(
        &mut self,
        next: usize,
        leader: Option<(usize, Reign)>,
        sets: Vec<LogSet>,
        first: usize,
    ) {
        let term = self.model.eras[self.states[next].era].first;
        let votes = self.model.servers.iter().map(|it| it.vote_in(term)).enumerate();
        let votes = votes.filter_map(|(voter, vote)| vote.filter(|it| *it != voter));
        let Some(candidate) = votes.filter(|it| *it >= first).min() else {
            return self.undo_election(next, leader, sets);
        };
        let voters = those(&self.model.servers, |it| it.vote_in(term) == Some(candidate));
        let of_voters = voters.iter().fold(LogSet::default(), |all, voter| all | sets[*voter]);
        // Some log is between those of the voters and the candidate's. Either side can name it.
        let logs = min_by_key(sets[candidate], of_voters, LogSet::len);
        for log in (0..self.model.shapes.len()).filter(|log| logs.has(*log)) {
            let (shape, mut sets) = (&self.model.shapes[log], sets.clone());
            sets[candidate] = sets[candidate] & shape.ahead;
            for &voter in voters.iter().filter(|voter| **voter != candidate) {
                sets[voter] = sets[voter] & shape.behind;
                // The request may have come after the leader had replaced the voter's entries.
                if let (Some((_, reign)), Scope::Complete) = (leader, self.model.scope) {
                    sets[voter] = self.model.sources(sets[voter], &reign);
                }
            }
            self.effort += STATE_EFFORT;
            if self.effort <= SLICE_MAX && self.is_viable(&sets, next) {
                self.undo_votes(next, leader, sets, candidate + 1);
            }
        }
    }

    /// Tries each majority for the leader, if there is one.
    fn undo_election(
        &mut self,
        next: usize,
        leader: Option<(usize, Reign)>,
        mut sets: Vec<LogSet>,
    ) {
        let State { era, leaders, .. } = self.states[next];
        let (term, terms) = (self.model.eras[era].first, self.model.eras[era].terms);
        let stays = leader.is_some() && terms != Some(leaders + 1);
        let (era, leaders) = if stays { (era, leaders + 1) } else { (era - 1, 0) };
        sets.iter_mut().for_each(|set| *set = *set & self.model.eras[era].existing);
        let state = |sets| State { sets, era, leaders, next, leader, tried: 0 };
        if !self.is_viable(&sets, next) {
            return;
        }
        let Some((winner, reign)) = leader else { return self.keep(state(sets)) };
        let behind = self.model.shapes[reign.from].behind;
        let mut voters = electorate(&self.model.servers, winner, term);
        if !voters.contains(&winner) {
            return;
        }
        let certain = voters.iter().filter(|voter| behind.covers(&sets[**voter])).count();
        let missing = majority(sets.len()).saturating_sub(certain);
        voters.retain(|voter| behind.meets(&sets[*voter]) && !behind.covers(&sets[*voter]));
        for chosen in (0..1_u32 << voters.len()).filter(|it| it.count_ones() as usize == missing) {
            let mut sets = sets.clone();
            for (_, &voter) in voters.iter().enumerate().filter(|(at, _)| chosen >> at & 1 == 1) {
                sets[voter] = sets[voter] & behind;
            }
            self.effort += STATE_EFFORT;
            if self.is_viable(&sets, next) {
                self.keep(state(sets));
            }
        }
    }

    /// Whether each server has a log, and enough of them can hold the entries of earlier eras.
    fn is_viable(&self, sets: &[LogSet], next: usize) -> bool {
        let branches = &self.model.eras[self.states[next].era].branches;
        let holders = sets.iter().filter(|set| branches.iter().any(|it| it.meets(set)));
        !sets.contains(&LogSet::default())
            && branches.iter().all(|branch| sets.iter().any(|set| set.meets(branch)))
            && holders.count() >= branches.len()
    }

    fn keep(&mut self, state: State) {
        let is_endless = self.model.eras[state.era].terms.is_none();
        let is_as_good = |known: &State| {
            (is_endless || known.leaders <= state.leaders) && covers(&known.sets, &state.sets)
        };
        let best = &mut self.best[state.era];
        let better = best.iter().rev().position(|known| is_as_good(&self.states[*known]));
        self.effort += better.unwrap_or(2 * best.len());
        if better.is_some() {
            return;
        }
        best.retain(|known| {
            let old = &self.states[*known];
            let is_outdone = state.leaders <= old.leaders && covers(&state.sets, &old.sets);
            if is_outdone {
                self.states[*known].tried = usize::MAX;
            }
            !is_outdone
        });
        best.push(self.states.len());
        // A server that can have had an empty log needs no further explanation.
        let unexplained: u32 = state.sets.iter().map(|set| u32::from(!set.has(0))).sum();
        self.open.push(Reverse((state.era, unexplained + state.leaders, self.states.len())));
        self.states.push(state);
    }

    /// The history from a state of empty logs on; `None` if only the model allows it.
    fn plan(&self, mut at: usize) -> Option<Vec<Round>> {
        let mut logs = vec![Log::new(); self.model.servers.len()];
        let mut rounds: Vec<Round> = Vec::new();
        while at > 0 {
            let State { next, leader, .. } = self.states[at];
            if let Some((leader, reign)) = leader {
                let earliest = rounds.last().map_or(1, |round| round.term + 1);
                let round = self.round(&logs, (leader, reign), earliest, &self.states[next])?;
                round.apply(&mut logs);
                rounds.push(round);
            }
            at = next;
        }
        Some(rounds)
    }

    /// What a leader has to do to get from these logs to a state.
    fn round(
        &self,
        logs: &[Log],
        (leader, reign): (usize, Reign),
        earliest: u32,
        next: &State,
    ) -> Option<Round> {
        let Model { servers, shapes, eras, .. } = &self.model;
        let first = eras[next.era].first;
        let term = first.max(earliest);
        let mut voters = electorate(servers, leader, term);
        voters.retain(|voter| rank(&logs[*voter]) <= rank(&logs[leader]));
        let appended = shapes[reign.to].log.iter().filter(|it| **it == first).map(|_| term);
        let log: Log = logs[leader].iter().copied().chain(appended).collect();
        let mut sends = Vec::new();
        for follower in those(servers, |it| it.may_have_reached(term)) {
            let fits = |log: &[u32]| next.sets[follower].has(self.model.number(log));
            let news = shared(&logs[follower], &log) + 1..=log.len();
            let mut lengths = news.rev().filter(|length| fits(&log[..*length]));
            // It looks most natural if a follower gets its final entries as early as it can.
            let early = lengths.clone().find(|it| servers[follower].log.starts_with(&log[..*it]));
            if follower != leader && (early.is_some() || !fits(&logs[follower])) {
                sends.push((follower, early.or_else(|| lengths.next())?));
            }
        }
        (voters.len() >= majority(logs.len())).then_some(Round { term, leader, log, sends })
    }
}

fn covers(larger: &[LogSet], smaller: &[LogSet]) -> bool {
    larger.iter().zip(smaller).all(|(larger, smaller)| larger.covers(smaller))
}
