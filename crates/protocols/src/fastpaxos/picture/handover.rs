//! The way of a value through the rounds: from a coordinator to the votes of its round, and from
//! these by a report to the next coordinator.

use super::super::coordinator::is_fast;
use super::Moment;
use super::rounds::{Report, client_wish, counted_reports, votes};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::Act;
use crate::shared::consensus::ballot_table::BallotTable;
use crate::shared::declare::board::{add_box, bare, captioned, slot};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Value};

/// How many rounds have space, one below the other.
const ROUNDS_MAX: usize = 3;

pub(super) fn board(moment: &Moment<'_>, table: &BallotTable<'_>) -> Tree {
    let (fast, classic) = (moment.config.fast_quorum.enough, moment.config.classic_quorum.enough);
    let title = Phrase::new(if fast == classic { "all-rounds" } else { "rounds" });
    let mut board = Tree::new(title.with("fast", fast).with("classic", classic));
    let mut rounds = table.ballots();
    // A round of which no acceptor knows has no part in the way.
    let is_known = |it| table.deeds.in_ballot(it).any(|it| table.acceptors.contains(&it.node));
    rounds.retain(|it| is_known(*it));
    let last = rounds.last().copied().unwrap_or(Ballot(1));
    let has_votes = |it| table.deeds.in_ballot(it).any(|it| matches!(it.act, Act::Accepts(_)));
    rounds.retain(|it| *it != last && has_votes(*it));
    rounds.push(last);
    let (latest_reports, has_decided) = counted_reports(moment, table, last);
    let doubted = latest(&latest_reports).filter(|it| !has_decided && is_fast(it.1));
    let mut places: Vec<(Ballot, usize)> = Vec::new();
    for (row, round) in rounds.iter().skip(rounds.len().saturating_sub(ROUNDS_MAX)).enumerate() {
        let doubt = doubted.filter(|it| it.1 == *round).map(|it| (&latest_reports[..], it.2));
        let place = add_round(&mut board, moment, table, (*round, row * 36), *round == last, doubt);
        places.push((*round, place));
        let leads = |act| matches!(act, Act::Starts | Act::Proposes(_));
        let Some(start) = table.deeds.in_ballot(*round).find(|it| leads(it.act)) else { continue };
        let proposal = table.deeds.proposals(*round).map(|it| it.1).next();
        let proposal = proposal.filter(|it| *it != Value::Nothing);
        let wish = client_wish(moment, start.node).filter(|_| *round == last);
        let from = add_coordinator(&mut board, (start.node, row * 36), wish, proposal);
        if let Some(value) = proposal {
            board.arrows.push((from, place, bare(Tint::Of(value))));
        }
        if let Some((witness, earlier, value)) = latest(&counted_reports(moment, table, *round).0)
            && let Some((_, source)) = places.iter().find(|it| it.0 == earlier)
        {
            let words = Phrase::new("witness").with("acceptor", table.acceptors[witness]);
            let mut arrow = Cell::new(words.with("value", value), Tint::Of(value), true);
            arrow.is_struck = proposal.is_some() && moment.config.sabotage.ignore_accepted;
            board.arrows.push((*source, from, arrow));
        }
    }
    board
}

/// The row of an acceptor that reports the most frequent vote of the latest round, and that vote.
fn latest(reports: &[Report]) -> Option<(usize, Ballot, Value)> {
    let votes = reports.iter().enumerate().filter_map(|(row, it)| Some((row, it.flatten()?)));
    let count = |vote| reports.iter().filter(|it| it.flatten() == Some(vote)).count();
    votes.max_by_key(|(_, vote)| (vote.0, count(*vote))).map(|(row, it)| (row, it.0, it.1))
}

/// A coordinator with what its client wants, which is struck out once it has proposed another.
fn add_coordinator(
    board: &mut Tree,
    (node, top): (NodeId, usize),
    wish: Option<Value>,
    proposal: Option<Value>,
) -> usize {
    let chip = |value| Cell::new(Phrase::of(value), Tint::Of(value), false);
    let wished = wish.filter(|it| Some(*it) != proposal).map(|value| {
        let mut cell = captioned(chip(value), Some(Phrase::new("client-wants")));
        cell.is_struck = proposal.is_some();
        cell
    });
    let proposed = captioned(proposal.map_or_else(slot, chip), Some(Phrase::new("hands-on")));
    let chips = wished.into_iter().chain([proposed]).collect();
    let tint = proposal.map_or(Tint::Plain, Tint::Of);
    let heading = Cell::new(Phrase::of(Value::from(node)), tint, false);
    add_box(board, [0, top, 28, 27], heading, chips, None)
}

/// The votes of a round. While a coordinator weighs its reports of a value in it, the acceptors
/// that it has not heard count as possible votes. The last round says who is down.
fn add_round(
    board: &mut Tree,
    moment: &Moment<'_>,
    table: &BallotTable<'_>,
    (round, top): (Ballot, usize),
    is_last: bool,
    doubt: Option<(&[Report], Value)>,
) -> usize {
    let column = votes(moment, table, round);
    let mut chips = Vec::new();
    for (row, (vote, node)) in column.cells.into_iter().zip(table.acceptors).enumerate() {
        let guess = doubt.filter(|it| it.0[row].is_none()).map(|(_, value)| {
            Cell::new(Phrase::new("perhaps").with("value", value), Tint::Of(value), false)
        });
        let caption = if guess.is_some() {
            Phrase::new("unheard")
        } else if is_last && moment.storages[node.index()].node.is_none() {
            Phrase::new("is-down")
        } else {
            Phrase::of(Value::from(*node))
        };
        chips.push(captioned(vote.or(guess).unwrap_or_else(slot), Some(caption)));
    }
    let is_chosen = column.quorum.as_ref().is_some_and(|it| !it.0.is_empty());
    let sum = doubt.filter(|_| !is_chosen).map(|(reports, value)| {
        let may_be = |it: &&Report| it.is_none_or(|it| it == Some((round, value)));
        let sum =
            Phrase::new("best-case").with("count", reports.iter().filter(may_be).count() as u64);
        sum.with("enough", moment.config.quorum(round).enough)
    });
    let tint = if is_chosen { column.quorum_tint } else { Tint::Plain };
    let line = sum.or(column.quorum.map(|it| it.1));
    add_box(board, [48, top, 52, 27], Cell::new(column.heading, tint, is_chosen), chips, line)
}
