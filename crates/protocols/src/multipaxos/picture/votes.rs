//! One slot through the ballots: the votes in each, and what its leader was told before.

use super::super::protocol_info::note;
use super::{Moment, notes, servers, tint_of};
use crate::shared::consensus::ballot_deeds::ballot_of;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, PastNote, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// How many of the latest ballots it has.
const BALLOTS_MAX: usize = 3;

/// Of the slot of the latest proposal.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let mut votes = notes(moment, &[note::PROPOSES, note::ACCEPTS]);
    let last = votes.iter().rfind(|it| it.2.kind == note::PROPOSES);
    let slot = last.map_or(Value::Number(1), |it| it.2.args[1]);
    // A leader that has promised a higher ballot proposes without accepting.
    votes.retain(|it| it.2.args[1] == slot && it.2.args[3] != Value::Nothing);
    let (rows, starts) = (servers(moment), notes(moment, &[note::PREPARES]));
    let mut grid = Grid::new(Phrase::new("votes-for").with("slot", slot), &rows);
    // Without a column of reports, two ballots are enough to break a promise.
    grid.slots = if moment.config.sabotage.forget_promise { 2 } else { 3 };
    for start in &starts[starts.len().saturating_sub(BALLOTS_MAX)..] {
        let ballot = start.2.args[0];
        grid.columns.extend(reported(moment, start, &votes, slot));
        let vote = |node: &NodeId| {
            votes.iter().rfind(|it| it.1 == *node && it.2.args[2] == ballot).map(|it| it.2.args[0])
        };
        let commands: Vec<Option<Value>> = rows.iter().map(vote).collect();
        let Some(command) = commands.iter().flatten().next().copied() else { continue };
        let cells =
            commands.iter().map(|it| it.map(|it| Cell::new(Phrase::of(it), tint_of(it), true)));
        let mut column = Column::new(Phrase::new("ballot").with("ballot", ballot), cells.collect());
        if moment.config.sabotage.forget_promise {
            for (cell, node) in column.cells.iter_mut().zip(&rows) {
                *cell = cell.take().or_else(|| lock(moment, *node, ballot));
            }
        }
        let voters: Vec<usize> =
            (0..rows.len()).filter(|it| commands[*it] == Some(command)).collect();
        if voters.len() >= moment.config.phase2_quorum.enough as usize {
            column.quorum_tint = tint_of(command);
            column.quorum = Some((voters, Phrase::new("has-chosen").with("command", command)));
        }
        grid.columns.push(column);
    }
    grid
}

/// A lock where a server has promised not to vote in this ballot, open if it has forgotten that.
fn lock(moment: &Moment<'_>, node: NodeId, ballot: Value) -> Option<Cell> {
    let all = notes(moment, &[note::PROMISES, note::PROMISES_AND_REPORTS, note::FORGETS_PROMISE]);
    let told = all.iter().rfind(|it| it.1 == node)?.2;
    let is_forgotten = told.kind == note::FORGETS_PROMISE;
    let promised = told.args[usize::from(!is_forgotten)];
    let (id, tint, sign) = match is_forgotten {
        true => ("is-forgotten", Tint::Warning, Sign::new("LockOpen")),
        false => ("will-refuse", Tint::Plain, Sign::new("Lock")),
    };
    let mut cell = Cell::new(Phrase::new(id), tint, false);
    cell.above = Some(Phrase::new("has-promised").with("ballot", promised));
    (cell.sign, cell.is_above_struck) = (Some(sign), is_forgotten);
    (ballot_of(promised) > ballot_of(ballot)).then_some(cell)
}

/// The earlier votes of a candidate, and of those who have reported to it.
fn reported(
    moment: &Moment<'_>,
    start: &PastNote,
    votes: &[PastNote],
    slot: Value,
) -> Option<Column> {
    let (candidate, ballot) = (start.1, start.2.args[0]);
    let reports = notes(moment, &[note::PROMISES_AND_REPORTS]);
    let ignored = notes(moment, &[note::IGNORES]);
    let is_ignored =
        ignored.iter().any(|it| it.1 == candidate && it.0 >= start.0 && it.2.args[0] == slot);
    let cell = |node: &NodeId| {
        let has_told =
            *node == candidate || reports.iter().any(|it| it.1 == *node && it.2.args[1] == ballot);
        let is_earlier =
            |it: &&PastNote| it.1 == *node && ballot_of(it.2.args[2]) < ballot_of(ballot);
        let command = votes.iter().rfind(is_earlier).filter(|_| has_told)?.2.args[0];
        let tint = if is_ignored { Tint::Warning } else { tint_of(command) };
        let mut cell = Cell::new(Phrase::of(command), tint, false);
        cell.above = is_ignored.then(|| Phrase::new("ignored"));
        Some(cell)
    };
    let cells: Vec<_> = servers(moment).iter().map(cell).collect();
    let heading = Phrase::new("reported-to").with("leader", candidate);
    cells.iter().any(Option::is_some).then(|| Column::new(heading, cells))
}
