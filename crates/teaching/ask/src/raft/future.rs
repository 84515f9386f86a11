//! Who can ever become the leader with the log that it has now. This needs no search: see “The
//! future” in the README.

use super::rules::{Log, Round, can_win, majority, rank, shared, those, voters};

/// Elections in a row, and the logs after them.
pub(super) struct Future {
    logs: Vec<Log>,
    rounds: Vec<Round>,
    /// The highest term so far.
    term: u32,
}

impl Future {
    pub(super) fn new(logs: &[Log], term: u32) -> Self {
        Self { logs: logs.to_vec(), rounds: Vec::new(), term }
    }

    /// Holds the elections after which a candidate can win with its log unchanged, if any can.
    pub(super) fn in_favour_of(mut self, candidate: usize) -> Option<Self> {
        let servers = 0..self.logs.len();
        while !can_win(&self.logs, candidate) {
            let winners = servers.clone().filter(|server| can_win(&self.logs, *server));
            let pairs = winners.clone().flat_map(|one| winners.clone().map(move |it| (one, it)));
            let (oldest, holder, rival) = pairs.filter_map(|pair| self.fork(pair)).min()?;
            let can_be_helped = |server: &usize| rank(&self.logs[*server]) >= oldest;
            let has_older_fork = |server: &usize| {
                self.fork((holder, *server)).is_some_and(|(entry, ..)| entry < oldest)
            };
            let next = Some(candidate).filter(can_be_helped);
            let next = next.or(servers.clone().filter(can_be_helped).find(has_older_fork))?;
            self.set_back(next, holder, rival);
        }
        Some(self)
    }

    /// Where two logs first conflict: the rank of the older entry, its holder, and the other one.
    fn fork(&self, (one, other): (usize, usize)) -> Option<((u32, usize), usize, usize)> {
        let index = shared(&self.logs[one], &self.logs[other]) + 1;
        let entry = |server: usize| self.logs[server].get(..index).map(rank);
        Some((entry(one)?, one, other).min((entry(other)?, other, one)))
    }

    /// Makes logs end with the holder's entry at the fork, until the candidate can win.
    fn set_back(&mut self, candidate: usize, holder: usize, rival: usize) {
        let index = shared(&self.logs[holder], &self.logs[rival]) + 1;
        let missing = majority(self.logs.len()) - voters(&self.logs, candidate).len();
        let mut ahead = those(&self.logs, |log| rank(log) > rank(&self.logs[candidate]));
        ahead.retain(|server| *server != holder);
        let has_entry = |it: &usize| self.logs[*it].starts_with(&self.logs[holder][..index]);
        let (mut same, mut different): (Vec<_>, Vec<_>) = ahead.into_iter().partition(has_entry);
        different.truncate(missing);
        same.truncate(missing - different.len());
        // A follower deletes entries only after a conflict, which the rival has to create first.
        if !same.is_empty() {
            if rank(&self.logs[rival][..index]) > rank(&self.logs[holder]) {
                self.lead(holder, 1, &[], 0);
            }
            self.lead(rival, 0, &same, index);
        }
        self.lead(holder, 0, &[different, same].concat(), index);
    }

    /// A server wins the next term, appends entries, and sends its log up to an index.
    fn lead(&mut self, leader: usize, appends: usize, to: &[usize], index: usize) {
        self.term += 1;
        let log = [self.logs[leader].clone(), vec![self.term; appends]].concat();
        let sends = to.iter().map(|follower| (*follower, index)).collect();
        let round = Round { term: self.term, leader, log, sends };
        round.apply(&mut self.logs);
        self.rounds.push(round);
    }

    /// A server wins the next term, and commits a new entry with its whole log in a group.
    pub(super) fn take_over(mut self, leader: usize, group: &[usize]) -> Vec<Round> {
        let others: Vec<usize> = group.iter().copied().filter(|it| *it != leader).collect();
        self.lead(leader, 1, &others, self.logs[leader].len() + 1);
        self.rounds
    }
}
