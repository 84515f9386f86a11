//! The search for an order of each key's versions that adds no cycle to the known dependencies.
//!
//! Of two versions of a key, one is written and read for the last time before the other is written.
//! The search starts from an order of the transactions that follows real time, and makes a choice
//! only for two versions that overlap in that order. If a choice closes a cycle, the search goes
//! back to the latest choice in that cycle, and so never varies those that have nothing to do with
//! it (Prosser, "Hybrid algorithms for the constraint satisfaction problem", 1993).

use super::history::Place;
use super::phases::Phases;
use super::precedence::{Constraint, Precedence};
use super::versions::{Version, VersionList};
use std::collections::BTreeSet;

/// Why a search has found no order.
pub(super) enum Failure {
    /// There is none.
    Impossible(Conflict),
    /// There may be one.
    GivenUp,
}

/// A proof that some choices cannot all stand.
#[derive(Default)]
pub(super) struct Conflict {
    /// Their indices.
    choices: BTreeSet<usize>,
    /// The writes of which the proof has tried both orders.
    pub(super) writes: BTreeSet<Place>,
    /// The transactions in its cycles.
    pub(super) transactions: BTreeSet<usize>,
}

/// That one version of a key comes before another.
struct Choice<'a> {
    earlier: &'a Version,
    later: &'a Version,
    /// The index of the first constraint that it has added.
    first_constraint: usize,
    /// Why the opposite order has failed, if it was tried.
    opposite: Option<Conflict>,
}

pub(super) struct VersionSearch<'a> {
    phases: Phases,
    order: Precedence,
    versions: VersionList<'a>,
    choices: Vec<Choice<'a>>,
    /// The work that the order has not counted.
    own_steps: u64,
    steps_max: u64,
}

impl<'a> VersionSearch<'a> {
    pub(super) fn new(
        keys: &'a [Vec<Version>],
        transaction_count: usize,
        (phases, order): (Phases, Precedence),
        steps_max: u64,
    ) -> Self {
        let position = |transaction| order.position(phases.commit(transaction));
        let versions = VersionList::new(keys, transaction_count, position);
        Self { phases, order, versions, choices: Vec::new(), own_steps: 0, steps_max }
    }

    pub(super) fn steps(&self) -> u64 {
        self.own_steps + self.order.steps()
    }

    pub(super) fn run(&mut self) -> Result<(), Failure> {
        while let Some([earlier, later]) = self.versions.first_unchecked_pair() {
            self.spend(1 + earlier.reads.len())?;
            if constraints(self.phases, earlier, later).all(|it| self.order.satisfies(it)) {
                self.versions.accept_first_pair();
            } else {
                self.separate(earlier, later)?;
            }
        }
        Ok(())
    }

    fn spend(&mut self, steps: usize) -> Result<(), Failure> {
        self.own_steps += steps as u64;
        if self.steps() > self.steps_max { Err(Failure::GivenUp) } else { Ok(()) }
    }

    /// Chooses an order of two versions, or else reverses an earlier choice that prevents both.
    fn separate(&mut self, earlier: &'a Version, later: &'a Version) -> Result<(), Failure> {
        let mut result = self.choose(earlier, later, None);
        while let Err(mut conflict) = result {
            self.spend(conflict.choices.len() + conflict.transactions.len())?;
            let Some(latest) = conflict.choices.pop_last() else {
                return Err(Failure::Impossible(conflict));
            };
            self.choices.truncate(latest + 1);
            let undone = self.choices.pop().expect("a conflict names only choices that stand");
            self.order.truncate(undone.first_constraint);
            result = match undone.opposite {
                None => self.choose(undone.later, undone.earlier, Some(conflict)),
                Some(opposite) => {
                    conflict.choices.extend(opposite.choices);
                    conflict.transactions.extend(opposite.transactions);
                    conflict.writes.extend(opposite.writes);
                    conflict.writes.extend([undone.earlier.write, undone.later.write]);
                    Err(conflict)
                }
            };
        }
        Ok(())
    }

    /// Adds a choice. It stays also if it closes a cycle, and is then the latest in the conflict.
    fn choose(
        &mut self,
        earlier: &'a Version,
        later: &'a Version,
        opposite: Option<Conflict>,
    ) -> Result<(), Conflict> {
        let (phases, first_constraint) = (self.phases, self.order.constraints().len());
        self.choices.push(Choice { earlier, later, first_constraint, opposite });
        for constraint in constraints(phases, earlier, later) {
            self.own_steps += 1;
            let moved = self.order.add(constraint);
            let moved = moved.map_err(|path| self.conflict(constraint, &path))?;
            let moved = Vec::from_iter(moved.into_iter().filter_map(|it| phases.transaction(it)));
            self.versions.update(&moved, |it| self.order.position(phases.commit(it)));
        }
        Ok(())
    }

    /// The conflict of a constraint of the latest choice with those at these indices.
    fn conflict(&self, new: Constraint, path: &[usize]) -> Conflict {
        let choice_of = |index: &usize| {
            self.choices.partition_point(|choice| choice.first_constraint <= *index).checked_sub(1)
        };
        let cycle = path.iter().map(|index| self.order.constraints()[*index]).chain([new]);
        Conflict {
            choices: path.iter().filter_map(choice_of).chain([self.choices.len() - 1]).collect(),
            writes: BTreeSet::new(),
            transactions: cycle.filter_map(|it| self.phases.transaction(it.from)).collect(),
        }
    }
}

/// What follows if one version comes before another: its writer commits before the other's writer
/// reads, and its readers read before the other's writer commits.
fn constraints(
    phases: Phases,
    earlier: &Version,
    later: &Version,
) -> impl Iterator<Item = Constraint> {
    let overwriter = later.write.transaction;
    let from = phases.commit(earlier.write.transaction);
    let reads = earlier.reads.iter().filter(move |read| read.transaction != overwriter);
    let missed = reads.map(move |read| Constraint {
        from: phases.snapshot(read.transaction),
        to: phases.commit(overwriter),
    });
    std::iter::once(Constraint { from, to: phases.snapshot(overwriter) }).chain(missed)
}
