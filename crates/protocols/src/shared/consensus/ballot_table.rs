//! The table of ballots, after Figure 1 of "The part-time parliament": a row for each acceptor, and
//! a column for each phase of a ballot, with an outline around its quorum.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deeds};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Phrase, Tint};
use faultline_kernel::{NodeId, Value};

/// How many of the highest ballots it has; no stage has space for more.
const BALLOTS_MAX: usize = 8;

/// What the columns are made of.
pub(crate) struct BallotTable<'a> {
    pub(crate) deeds: &'a Deeds,
    pub(crate) acceptors: &'a [NodeId],
    pub(crate) choices: &'a [Choice],
}

impl BallotTable<'_> {
    /// The highest ballots in which something has happened, the lowest first.
    pub(crate) fn ballots(&self) -> Vec<Ballot> {
        let mut all: BTreeSet<Ballot> = self.deeds.0.iter().map(|deed| deed.ballot).collect();
        all.remove(&Ballot::NONE);
        all.iter().skip(all.len().saturating_sub(BALLOTS_MAX)).copied().collect()
    }

    /// The rows of these acceptors.
    pub(crate) fn rows(&self, nodes: &[NodeId]) -> Vec<usize> {
        (0..self.acceptors.len()).filter(|row| nodes.contains(&self.acceptors[*row])).collect()
    }

    /// For each acceptor that has promised a ballot, what it has reported with that.
    pub(crate) fn reports(&self, ballot: Ballot) -> Vec<Option<Option<(Ballot, Value)>>> {
        let report = |acceptor: &NodeId| {
            let mut own = self.deeds.in_ballot(ballot).filter(|deed| deed.node == *acceptor);
            own.find_map(|deed| if let Act::Promises(it) = deed.act { Some(it) } else { None })
        };
        self.acceptors.iter().map(report).collect()
    }

    /// Phase 2 of a ballot: who has accepted which value, and who has refused.
    pub(crate) fn votes(&self, ballot: Ballot, heading: Phrase) -> Column {
        let cell = |acceptor: &NodeId| {
            let (mut values, mut has_refused) = (Vec::new(), false);
            for deed in self.deeds.in_ballot(ballot).filter(|deed| deed.node == *acceptor) {
                has_refused |= matches!(deed.act, Act::Refuses(_));
                if let Act::Accepts(value) = deed.act
                    && !values.contains(&value)
                {
                    values.push(value);
                }
            }
            vote_cell(&values, has_refused)
        };
        let mut column = Column::new(heading, self.acceptors.iter().map(cell).collect());
        let choice = self.choices.iter().find(|choice| choice.ballot == ballot);
        column.quorum = choice
            .map(|it| (self.rows(&it.acceptors), Phrase::new("is-chosen").with("value", it.value)));
        column.quorum_tint = choice.map_or(Tint::Good, |it| Tint::Of(it.value));
        column
    }
}

/// A promise, in the colour of the value that it reports.
pub(crate) fn promise_cell(report: Option<(Ballot, Value)>, is_ignored: bool) -> Cell {
    let Some((_, value)) = report else {
        return Cell::new(Phrase::new("no-report"), Tint::Plain, false);
    };
    let mut cell = Cell::new(Phrase::of(value), Tint::Of(value), false);
    cell.above = Some(Phrase::new(if is_ignored { "ignored" } else { "reports" }));
    cell.is_struck = is_ignored;
    cell
}

fn vote_cell(accepted: &[Value], has_refused: bool) -> Option<Cell> {
    match *accepted {
        [] => has_refused.then(|| Cell::new(Phrase::new("refused"), Tint::Warning, false)),
        [value] => Some(Cell::new(Phrase::of(value), Tint::Of(value), true)),
        // Only if proposers share a ballot, which breaks a rule.
        [first, .., last] => {
            let both = Phrase::new("two-values").with("first", first).with("last", last);
            Some(Cell::new(both, Tint::Plain, true))
        }
    }
}
