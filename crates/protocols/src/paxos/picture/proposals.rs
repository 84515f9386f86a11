//! The acceptors between the proposers, beside a table with a column for each proposal. Two values
//! that the same acceptors have chosen stand side by side there.

use super::super::protocol_info::INFO;
use super::cards::{self, Rows};
use super::{Moment, votes};
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_table::{BallotTable, promise_cell};
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Structure, Tint,
};
use faultline_kernel::{NodeId, Value};

/// How many of the latest attempts have columns.
const ATTEMPTS_MAX: usize = 4;

pub(super) fn show(moment: &Moment<'_>, table: &BallotTable<'_>, to: &mut Illustration) {
    let config = moment.config;
    to.cards = cards::all(moment, Rows::None);
    for (card, member) in to.cards.iter_mut().zip(moment.members) {
        card.is_idle = member.class == "learner";
        if member.class == "acceptor" {
            // The table has its votes, of which the card could show only the last.
            (card.tint, card.is_filled) = (Some(Tint::Plain), false);
        } else if member.class == "proposer" {
            card.rows.push(votes::own_ballot(table.deeds, member.id));
        }
    }
    let roles = config.roles;
    if !roles.shared {
        to.traces = Some(votes::sources(table.deeds, table.choices));
        to.structure = match (roles.proposers, roles.acceptors, roles.learners) {
            (2, 3, 1) => Structure::Places([[1, 0], [1, 2], [0, 1], [1, 1], [2, 1], [0, 2]].into()),
            _ => votes::tiers(moment),
        };
    }
    let mut grid = Grid::new(Phrase::new("ballots"), table.acceptors);
    grid.slots = if config.sabotage.share_ballots { 2 } else { 3 };
    let starts: Vec<&Deed> = table.deeds.0.iter().filter(|it| it.act == Act::Starts).collect();
    for start in &starts[starts.len().saturating_sub(ATTEMPTS_MAX)..] {
        let value = table.deeds.proposals(start.ballot).find(|it| it.0 == start.node);
        let (value, reports) = (value.map(|it| it.1), table.reports(start.ballot));
        let has_reports = reports.iter().flatten().any(Option::is_some);
        if has_reports {
            let is_ignored = config.sabotage.ignore_accepted && value.is_some();
            let cells = reports.into_iter().map(|it| it.map(|it| promise_cell(it, is_ignored)));
            let heading = Phrase::new("reply-promise").with("ballot", start.ballot);
            grid.columns.push(Column::new(heading, cells.collect()));
        }
        let cell = |me: NodeId| {
            let promise = || promise(moment, table.deeds, start, me).filter(|_| !has_reports);
            value.and_then(|value| answer(table.deeds, start, me, value)).or_else(promise)
        };
        let heading = Phrase::new("ballot").with("ballot", start.ballot);
        let mut column = Column::new(heading, nodes(config.roles.acceptors()).map(cell).collect());
        let is_its = |it: &&Choice| (it.ballot, Some(it.value)) == (start.ballot, value);
        if let Some(choice) = table.choices.iter().find(is_its) {
            let words = Phrase::new("value-chosen").with("value", choice.value);
            column.quorum = Some((table.rows(&choice.acceptors), words));
            column.quorum_tint = Tint::Of(choice.value);
        }
        grid.columns.push(column);
    }
    (to.figure, to.figure_place) = (Some(Figure::Grid(grid)), FigurePlace::Right(42));
    to.stage_needed = (config.roles.acceptors <= 3).then_some([860, 500]);
}

/// What an acceptor has said to a value in the ballot of this attempt.
fn answer(deeds: &Deeds, start: &Deed, me: NodeId, value: Value) -> Option<Cell> {
    let has = |act| deeds.in_ballot(start.ballot).any(|it| it.node == me && it.act == act);
    if has(Act::Accepts(value)) {
        return Some(Cell::new(Phrase::of(value), Tint::Of(value), true));
    }
    has(Act::Refuses(value)).then(|| Cell::new(Phrase::new("refused"), Tint::Warning, false))
}

/// The promise that an acceptor has given to the proposer of this attempt.
fn promise(moment: &Moment<'_>, deeds: &Deeds, start: &Deed, me: NodeId) -> Option<Cell> {
    let requests = arrived(moment.past, &INFO, me, "prepare");
    let asked = requests.iter().find(|it| it.from == start.node && it.time >= start.time)?;
    let mut own = deeds.in_ballot(start.ballot).filter(|it| it.node == me && it.time >= asked.time);
    own.find(|it| matches!(it.act, Act::Promises(_)))?;
    let mut cell = Cell::new(Phrase::of(start.node), Tint::Plain, false);
    cell.above = Some(Phrase::new("promised-to"));
    Some(cell)
}
