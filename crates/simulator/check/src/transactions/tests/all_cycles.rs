//! A search that compares every two micro-operations, and lists every cycle.

use super::super::ConsistencyModel::{self, StrictSerializable, StrongSessionSerializable};
use super::super::*;
use super::{check_as, random};
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u64 = 8_000;

#[test]
fn every_cycle_is_real_and_the_most_severe_kind_is_found_at_its_shortest() {
    let mut kinds_seen = BTreeSet::new();
    for seed in 0..SEEDS {
        let data_type = if seed % 3 == 0 { DataType::Register } else { DataType::List };
        let history = match seed % 12 {
            1 => random::ring(seed),
            _ => random::history(seed, data_type),
        };
        let orders =
            [(StrongSessionSerializable, Order::Process), (StrictSerializable, Order::RealTime)];
        for (model, order) in orders {
            let report = check_as(&history, data_type, model);
            let kinds = report.forbidden.iter().chain(&report.tolerated).map(Anomaly::kind);
            let kinds: BTreeSet<_> = kinds.collect();
            if !kinds.contains(&AnomalyKind::CyclicVersions) {
                compare(seed, &Naive { history: &history, data_type, order }, &report);
            }
            kinds_seen.extend(kinds);
        }
    }
    // A missing order of the writes is no single cycle, and the tests of executions reach it.
    // These models report a fractured read as one of the other kinds.
    let kinds = AnomalyKind::all().filter(|kind| {
        !matches!(kind, AnomalyKind::NoVersionOrder(_) | AnomalyKind::FracturedRead { .. })
    });
    let missed: Vec<_> = kinds.filter(|kind| !kinds_seen.contains(kind)).collect();
    assert_eq!(missed, [], "the random histories must reach every kind");
}

fn compare(seed: u64, naive: &Naive<'_>, report: &Report) {
    let dependencies = naive.dependencies();
    let mut expected = BTreeMap::new();
    for first in &dependencies {
        naive.extend_path(&dependencies, &mut vec![*first], &mut expected);
    }
    let mut found = BTreeMap::new();
    for anomaly in &report.forbidden {
        let Anomaly::Cycle { kind, dependencies: cycle } = anomaly else { continue };
        assert!(cycle.iter().all(|it| dependencies.contains(it)), "seed {seed}: {cycle:?}");
        let mut neighbours = cycle.iter().zip(cycle.iter().cycle().skip(1));
        assert!(neighbours.all(|(one, next)| one.to == next.from), "seed {seed}");
        assert_eq!(anomaly.transactions().len(), cycle.len(), "seed {seed}");
        assert_eq!(naive.kind_of(cycle), *kind, "seed {seed}");
        note_len(&mut found, *kind, cycle.len());
    }
    assert_eq!(found.first_key_value(), expected.first_key_value(), "seed {seed}");
    // Each kind that was not reported is made up for by a more severe one.
    for kind in expected.keys() {
        assert!(found.keys().any(|it| kind.includes(*it)), "seed {seed}: {kind:?}");
    }
    if seed.is_multiple_of(100) {
        compare_models(seed, naive, &expected);
    }
}

/// Every model is broken by a cycle exactly if it forbids one that needs no order.
fn compare_models(seed: u64, naive: &Naive<'_>, expected: &BTreeMap<CycleKind, usize>) {
    let is_plain_cycle = |kind| matches!(kind, AnomalyKind::Cycle(it) if it.order == Order::None);
    for &model in ConsistencyModel::ALL {
        let mut kinds = expected.keys().map(|kind| AnomalyKind::Cycle(*kind));
        let is_broken = kinds.any(|kind| is_plain_cycle(kind) && model.forbids(kind));
        let forbidden = check_as(naive.history, naive.data_type, model).forbidden;
        let is_reported = forbidden.iter().any(|anomaly| is_plain_cycle(anomaly.kind()));
        // A model that allows dirty lists also takes the order of appends from them.
        let is_dirty_g0 = !model.forbids(AnomalyKind::AbortedRead)
            && forbidden.iter().any(|anomaly| is_cycle_of_appends(naive, anomaly));
        assert_eq!(is_reported, is_broken || is_dirty_g0, "seed {seed}, {model:?}");
    }
}

/// Whether each edge has a read with the earlier element, and the later one after it or not at all.
fn is_cycle_of_appends(naive: &Naive<'_>, anomaly: &Anomaly) -> bool {
    let Anomaly::Cycle { dependencies, .. } = anomaly else { return false };
    let op = |place: Place| &naive.history[place.transaction].ops[place.op];
    let position = |read, write| match (op(read), op(write)) {
        (MicroOp::Read { values, .. }, MicroOp::Write { value, .. }) => {
            values.iter().position(|it| it == value).unwrap_or(usize::MAX)
        }
        _ => usize::MAX,
    };
    naive.data_type == DataType::List
        && dependencies.iter().all(|dependency| match dependency.reason {
            Reason::WriteWrite { earlier, later, read } => {
                position(read, earlier) < position(read, later)
            }
            _ => false,
        })
}

fn note_len(shortest: &mut BTreeMap<CycleKind, usize>, kind: CycleKind, len: usize) {
    let known = shortest.entry(kind).or_insert(len);
    *known = len.min(*known);
}

struct Naive<'a> {
    history: &'a [Transaction],
    data_type: DataType,
    order: Order,
}

impl Naive<'_> {
    /// Notes the cycles that begin with this path, whose first transaction is their lowest.
    fn extend_path(
        &self,
        all: &[Dependency],
        path: &mut Vec<Dependency>,
        shortest: &mut BTreeMap<CycleKind, usize>,
    ) {
        let (start, end) = (path[0].from, path[path.len() - 1].to);
        if end == start {
            note_len(shortest, self.kind_of(path), path.len());
        } else if end > start && path.iter().all(|it| it.from != end) {
            for next in all.iter().filter(|it| it.from == end) {
                path.push(*next);
                self.extend_path(all, path, shortest);
                path.pop();
            }
        }
    }

    fn kind_of(&self, cycle: &[Dependency]) -> CycleKind {
        let letter = |dependency: &Dependency| match dependency.reason {
            Reason::WriteWrite { .. } => 'w',
            Reason::WriteRead { .. } => 'r',
            Reason::ReadWrite { .. } => 'a',
            Reason::Process | Reason::RealTime => 'o',
        };
        let word: String = cycle.iter().map(letter).collect();
        let shape = match word.matches('a').count() {
            0 if word.contains('r') => Shape::G1c,
            0 => Shape::G0,
            1 => Shape::GSingle,
            _ if word.repeat(2).contains("aa") => Shape::G2,
            _ => Shape::GNonadjacent,
        };
        CycleKind { shape, order: if word.contains('o') { self.order } else { Order::None } }
    }

    fn dependencies(&self) -> Vec<Dependency> {
        let mut dependencies = Vec::new();
        let indices = || 0..self.history.len();
        for (from, to) in indices().flat_map(|from| indices().map(move |to| (from, to))) {
            let mut reasons = self.order_between(from, to);
            for (first, second) in
                self.places(from).flat_map(|a| self.places(to).map(move |b| (a, b)))
            {
                if from != to && self.op(first).key() == self.op(second).key() {
                    reasons.extend(match self.data_type {
                        DataType::List => self.in_list(first, second),
                        DataType::Register => self.in_register(first, second),
                    });
                }
            }
            dependencies.extend(reasons.into_iter().map(|reason| Dependency { from, to, reason }));
        }
        dependencies
    }

    fn order_between(&self, from: usize, to: usize) -> Vec<Reason> {
        let (first, second) = (&self.history[from], &self.history[to]);
        let later = self.history.iter().filter(|it| it.start >= first.end);
        let own =
            later.filter(|it| it.process == first.process && it.outcome == Outcome::Committed);
        let is_next = own.min_by_key(|it| it.start).is_some_and(|next| std::ptr::eq(next, second));
        let is_later = self.order == Order::RealTime && first.end < second.start;
        let reasons = [is_next.then_some(Reason::Process), is_later.then_some(Reason::RealTime)];
        reasons.into_iter().flatten().filter(|_| first.outcome == Outcome::Committed).collect()
    }

    fn in_list(&self, first: Place, second: Place) -> Option<Reason> {
        let reads = (0..self.history.len()).flat_map(|it| self.same_key(it, first));
        let read = reads
            .filter(|it| self.read(*it).is_some())
            .max_by_key(|it| self.read(*it).map(<[u64]>::len))?;
        let mut order = Vec::new();
        for value in self.read(read)? {
            if !order.contains(value) {
                order.push(*value);
            }
        }
        let before = |value: u64| order.iter().take_while(|it| **it != value).last();
        let append = |place: Place| {
            self.written(place)
                .filter(|_| self.history[place.transaction].outcome != Outcome::Aborted)
        };
        match (append(first), self.read(first), append(second), self.read(second)) {
            (Some(earlier), _, Some(later), _) if before(later) == Some(&earlier) => {
                Some(Reason::WriteWrite { earlier: first, later: second, read })
            }
            (Some(value), _, _, Some(values)) if values.last() == Some(&value) => {
                Some(Reason::WriteRead { write: first, read: second })
            }
            (_, Some(values), Some(value), _) if before(value) == values.last() => {
                Some(Reason::ReadWrite { read: first, write: second })
            }
            _ => None,
        }
    }

    fn in_register(&self, first: Place, second: Place) -> Option<Reason> {
        let opening = |place: Place| self.same_key(place.transaction, place).next();
        let own_writes = |place: Place| {
            self.same_key(place.transaction, place).filter(|it| self.written(*it).is_some())
        };
        let external = |place: Place| {
            let is_own = |value: &u64| own_writes(place).any(|it| self.written(it) == Some(*value));
            let previous = self.same_key(place.transaction, place).filter(|it| *it < place).last();
            let repeats = previous.is_some_and(|it| self.read(it) == self.read(place));
            self.read(place).filter(|it| !repeats && !it.iter().any(is_own))
        };
        let installed = |place: Place| {
            let has_committed = self.has_committed(place.transaction);
            self.written(place).filter(|_| has_committed && own_writes(place).last() == Some(place))
        };
        let read = opening(second)?;
        let overwritten = external(read);
        match (installed(first), external(first), installed(second), external(second)) {
            (Some(value), _, Some(_), _) if overwritten == Some(&[value]) => {
                Some(Reason::WriteWrite { earlier: first, later: second, read })
            }
            (Some(value), _, _, Some(values)) if values == [value] => {
                Some(Reason::WriteRead { write: first, read: second })
            }
            (_, Some(values), Some(_), _) if values.is_empty() || overwritten == Some(values) => {
                Some(Reason::ReadWrite { read: first, write: second })
            }
            _ => None,
        }
    }

    /// Whether its client was told so, or it has no reply and one of its writes was read.
    fn has_committed(&self, transaction: usize) -> bool {
        let is_read = |write: Place| {
            let mut places = (0..self.history.len()).flat_map(|it| self.same_key(it, write));
            let value = self.written(write);
            value.is_some() && places.any(|it| self.read(it) == Some(value.as_slice()))
        };
        match self.history[transaction].outcome {
            Outcome::Unknown => self.places(transaction).any(is_read),
            outcome => outcome == Outcome::Committed,
        }
    }

    fn places(&self, transaction: usize) -> impl Iterator<Item = Place> + use<> {
        (0..self.history[transaction].ops.len()).map(move |op| Place { transaction, op })
    }

    /// The micro-operations of a transaction on the key of `like`.
    fn same_key(&self, transaction: usize, like: Place) -> impl Iterator<Item = Place> {
        self.places(transaction).filter(move |it| self.op(*it).key() == self.op(like).key())
    }

    fn op(&self, place: Place) -> &MicroOp {
        &self.history[place.transaction].ops[place.op]
    }

    fn read(&self, place: Place) -> Option<&[u64]> {
        match (self.op(place), self.history[place.transaction].outcome) {
            (MicroOp::Read { values, .. }, Outcome::Committed) => Some(values),
            _ => None,
        }
    }

    fn written(&self, place: Place) -> Option<u64> {
        match self.op(place) {
            MicroOp::Write { value, .. } => Some(*value),
            MicroOp::Read { .. } => None,
        }
    }
}
