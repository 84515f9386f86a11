//! Who voted for whom: a column for each candidacy, with the answer of each server and its reason.

use super::super::protocol_info::note;
use super::super::quorum::majority;
use super::history::{CANDIDACIES, term_of};
use super::{Moment, all_servers, latest_notes, number, saying, voters};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};
use faultline_kernel::{NodeId, Note, Value};

/// How many candidacies are shown: the latest.
const COLUMNS_MAX: usize = 6;
/// By how many columns the space for them grows.
const SLOTS: usize = 3;
/// Only below so many servers do the timeouts have space; with fewer, the figure is narrow.
const TIMED_SERVERS: usize = 5;
/// The answers in an election, and to a server that only asks. Each begins with the candidate.
const VOTES: [u8; 4] =
    [note::GRANTS_VOTE, note::HAS_VOTED, note::CANDIDATE_IS_BEHIND, note::IGNORES_CANDIDATE];
const PRE_VOTES: [u8; 3] = [note::WOULD_VOTE, note::WOULD_KEEP_LEADER, note::WOULD_REFUSE_LOG];

/// A candidate, and its term unless it only asks.
type Candidacy = (Value, Option<u64>);

pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let others = [note::STARTS_PRE_VOTE, note::BECOMES_LEADER];
    let kinds = [&CANDIDACIES[..], &VOTES, &PRE_VOTES, &others].concat();
    let has_timeouts = !moment.config.pre_vote && moment.members.len() == TIMED_SERVERS;
    let mut all: Vec<(Candidacy, Column)> = Vec::new();
    for (_, node, note) in latest_notes(moment, &kinds) {
        let own = (node.into(), (note.kind != note::STARTS_PRE_VOTE).then(|| term_of(&note)));
        if CANDIDACIES.contains(&note.kind) || note.kind == note::STARTS_PRE_VOTE {
            // Of a server's questions, only the last one matters, and that until it stands.
            all.retain(|it| it.0 != (own.0, None));
            let mut column = column(moment, node, own.1);
            column.cells.extend(has_timeouts.then(|| timeout(node, &note)));
            all.push((own, column));
            continue;
        }
        let candidacy = match note.kind {
            note::BECOMES_LEADER => own,
            kind => (note.args[0], VOTES.contains(&kind).then(|| number(note.args[1]))),
        };
        let Some((_, column)) = all.iter_mut().find(|it| it.0 == candidacy) else { continue };
        if note.kind == note::BECOMES_LEADER {
            column.quorum = Some((Vec::new(), Phrase::new("elected")));
        } else {
            column.cells[node.index()] = Some(answer(&note, candidacy.1));
        }
    }
    let voters = voters::in_force(moment).1.voters.count();
    let title = saying("ballots", majority(voters)).with("whole", voters);
    let mut grid = Grid::new(title, &all_servers(moment));
    grid.slots = SLOTS;
    grid.rows.extend(has_timeouts.then(|| (Phrase::new("timeout"), None)));
    for (_, mut column) in all.drain(all.len().saturating_sub(COLUMNS_MAX)..) {
        if let Some((rows, _)) = &mut column.quorum {
            let is_yes = |cell: &Cell| cell.filled;
            let cells = &column.cells;
            rows.extend((0..cells.len()).filter(|row| cells[*row].as_ref().is_some_and(is_yes)));
        }
        grid.columns.push(column);
    }
    grid
}

/// A candidacy with the candidate's own vote.
fn column(moment: &Moment<'_>, candidate: NodeId, term: Option<u64>) -> Column {
    let mut cells = vec![None; moment.members.len()];
    let mut own = yes(candidate.into(), term);
    own.above = Some(Phrase::new("own-vote"));
    cells[candidate.index()] = Some(own);
    let heading = saying(if term.is_some() { "candidacy" } else { "pre-vote" }, candidate);
    Column::new(heading.with("term", term.unwrap_or(0)), cells)
}

/// For how long a candidate had waited when its election timer ran out.
fn timeout(candidate: NodeId, note: &Note) -> Option<Cell> {
    let mut cell = Cell::new(Phrase::of(note.args[0]), Tint::node(candidate), false);
    cell.above = Some(saying("ran-out", candidate));
    matches!(note.kind, note::STARTS_ELECTION | note::STARTS_ANOTHER_ELECTION).then_some(cell)
}

/// A vote is filled, and the promise of one hollow.
fn yes(candidate: Value, term: Option<u64>) -> Cell {
    let tint = if let (Value::Node(node), Some(_)) = (candidate, term) {
        Tint::node(node)
    } else {
        Tint::Good
    };
    Cell::new(saying("for", candidate), tint, term.is_some())
}

fn answer(note: &Note, term: Option<u64>) -> Cell {
    let reason = match note.kind {
        note::GRANTS_VOTE | note::WOULD_VOTE => return yes(note.args[0], term),
        note::HAS_VOTED => "has-voted",
        note::CANDIDATE_IS_BEHIND | note::WOULD_REFUSE_LOG => "has-more",
        _ => "has-leader",
    };
    let mut cell = Cell::new(Phrase::new(reason), Tint::Warning, false);
    cell.above = Some(Phrase::new("no"));
    cell
}
