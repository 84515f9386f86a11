//! The finite model of a situation's past: which logs can have existed, and what the leader of each
//! term can have done. See “The past” in the README.

use super::log_set::LogSet;
use super::rules::{Log, before, branches, entries, highest_term, last_term, shared, those};
use crate::state::Server;

/// Which histories a model has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// Those in which every entry that was ever appended is still in some log.
    Plain,
    /// All of them, and a few that Raft does not allow.
    Complete,
}

/// A log that a server can have had.
pub(super) struct Shape {
    /// The entries that still exist, and one more in the place of any that have vanished.
    pub(super) log: Log,
    /// How many entries still exist.
    surviving: usize,
    /// The logs that can turn into this one when a leader sends it.
    replaces: LogSet,
    /// The logs that are no more up to date, and those that are no less.
    pub(super) behind: LogSet,
    pub(super) ahead: LogSet,
}

/// A term that the situation mentions, or all the terms between two of those or after the last.
#[derive(Default)]
pub(super) struct Era {
    pub(super) first: u32,
    /// How many terms it has; `None` if it has no end.
    pub(super) terms: Option<u32>,
    pub(super) has_entries: bool,
    pub(super) reigns: Vec<Reign>,
    /// The logs that can exist at its end.
    pub(super) existing: LogSet,
    /// For each of the [`branches`] at its beginning, the logs that contain it.
    pub(super) branches: Vec<LogSet>,
}

/// What a leader can have done.
#[derive(Clone, Copy)]
pub(super) struct Reign {
    /// Its log when it won, and at the end of its term.
    pub(super) from: usize,
    pub(super) to: usize,
    /// What it can send.
    prefixes: LogSet,
}

pub(super) struct Model {
    pub(super) servers: Vec<Server>,
    pub(super) scope: Scope,
    /// The empty log is the first, and each log comes after its prefixes.
    pub(super) shapes: Vec<Shape>,
    /// The first one is term 0, in which nothing happens.
    pub(super) eras: Vec<Era>,
}

impl Shape {
    fn new(log: Log, surviving: usize) -> Self {
        let none = LogSet::default();
        Self { log, surviving, replaces: none, behind: none, ahead: none }
    }

    fn stem(&self) -> &[u32] {
        &self.log[..self.surviving]
    }

    fn has_vanished(&self) -> bool {
        self.surviving < self.log.len()
    }

    /// Logs that end with vanished entries of the same era count as equally up to date.
    fn rank(&self) -> (u32, usize) {
        (last_term(&self.log), if self.has_vanished() { usize::MAX } else { self.log.len() })
    }
}

impl Model {
    /// `None` if there are too many logs. There must be no objection to the servers.
    pub(super) fn new(servers: Vec<Server>, scope: Scope) -> Option<Self> {
        let logs: Vec<Log> = servers.iter().map(|server| server.log.clone()).collect();
        let eras = eras(&servers);
        let stems = [vec![&[][..]], entries(&logs)].concat();
        let mut shapes: Vec<_> = stems.iter().map(|it| Shape::new(it.to_vec(), it.len())).collect();
        for era in eras[1..].iter().filter(|_| scope == Scope::Complete) {
            let longest = stems.iter().rfind(|stem| last_term(stem) == era.first);
            for stem in &stems {
                if longest.map_or(last_term(stem) < era.first, |longest| longest == stem) {
                    shapes.push(Shape::new([stem, &[era.first][..]].concat(), stem.len()));
                }
            }
        }
        if shapes.len() > LogSet::CAPACITY {
            return None;
        }
        let mut model = Self { servers, scope, shapes, eras };
        (0..model.shapes.len()).for_each(|shape| model.relate(shape));
        (0..model.eras.len()).for_each(|era| model.fill(era, &logs));
        Some(model)
    }

    fn all(&self, test: impl Fn(&Shape) -> bool) -> LogSet {
        LogSet::of(those(&self.shapes, test))
    }

    fn relate(&mut self, at: usize) {
        let shape = &self.shapes[at];
        let replaces = self.all(|it| shape.has_vanished() || !it.log.starts_with(&shape.log));
        let behind = self.all(|it| it.rank() <= shape.rank());
        let ahead = self.all(|it| it.rank() >= shape.rank());
        let shape = &mut self.shapes[at];
        (shape.replaces, shape.behind, shape.ahead) = (replaces, behind, ahead);
    }

    fn fill(&mut self, at: usize, logs: &[Log]) {
        let first = self.eras[at].first;
        let holders = |end: &[u32]| self.all(|it| it.log.starts_with(end));
        self.eras[at].branches = branches(logs, first).into_iter().map(holders).collect();
        self.eras[at].existing = self.all(|it| last_term(&it.log) <= first);
        self.eras[at].reigns = self.reigns(&self.eras[at]);
    }

    fn reigns(&self, era: &Era) -> Vec<Reign> {
        let own = those(&self.shapes, |it| last_term(&it.log) == era.first);
        if let Some(longest) = own.iter().rposition(|it| !self.shapes[*it].has_vanished()) {
            let from = self.number(before(&self.shapes[own[longest]].log, era.first));
            return own[longest..].iter().map(|to| self.reign(from, *to)).collect();
        }
        let older = those(&self.shapes, |it| last_term(&it.log) < era.first);
        let mut reigns: Vec<Reign> = older.iter().rev().map(|it| self.reign(*it, *it)).collect();
        for to in own {
            let again = (era.terms != Some(1)).then_some(to);
            let fits = |from: &usize| self.shapes[*from].stem() == self.shapes[to].stem();
            let starts = older.iter().copied().filter(fits).chain(again);
            reigns.extend(starts.map(|from| self.reign(from, to)));
        }
        reigns
    }

    fn reign(&self, from: usize, to: usize) -> Reign {
        let (start, end) = (&self.shapes[from], &self.shapes[to]);
        let is_inherited = |it: &Shape| it.stem() == start.stem() && it.rank() <= start.rank();
        Reign {
            from,
            to,
            prefixes: self.all(|it| end.log.starts_with(&it.log) || is_inherited(it)),
        }
    }

    /// The number of the shape that stands for a log of some history in the model.
    pub(super) fn number(&self, log: &[u32]) -> usize {
        let surviving = self.servers.iter().map(|it| shared(&it.log, log)).max().unwrap_or(0);
        let mut shape = log[..surviving].to_vec();
        let era = self.eras.iter().rfind(|era| era.first <= last_term(log));
        shape.extend(era.filter(|_| surviving < log.len()).map(|era| era.first));
        self.shapes.iter().position(|it| it.log == shape).expect("leaders create no other logs")
    }

    /// The logs from which a follower can get to one of these during a reign. The longest prefix
    /// replaces all the logs that a shorter one does.
    pub(super) fn sources(&self, logs: LogSet, reign: &Reign) -> LogSet {
        (logs & reign.prefixes).last().map_or(logs, |prefix| logs | self.shapes[prefix].replaces)
    }
}

fn eras(servers: &[Server]) -> Vec<Era> {
    let mut eras = vec![Era::default()];
    let mut next = 1;
    for term in 1..=highest_term(servers) {
        let has_entries = servers.iter().any(|server| server.log.contains(&term));
        if has_entries || servers.iter().any(|server| server.term == Some(term)) {
            if next < term {
                eras.push(Era { first: next, terms: Some(term - next), ..Era::default() });
            }
            eras.push(Era { first: term, terms: Some(1), has_entries, ..Era::default() });
            next = term + 1;
        }
    }
    if servers.iter().any(|server| server.term.is_none()) {
        eras.push(Era { first: next, ..Era::default() });
    }
    eras
}
