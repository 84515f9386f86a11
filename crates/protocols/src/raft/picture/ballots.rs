//! Who voted for whom: a column for each candidacy, with the answer of each server and its reason.

use super::super::Message;
use super::super::quorum::majority;
use super::history::{CANDIDACIES, term_of};
use super::{
    Moment, all_servers, counts, latest_notes, logs, note, number, recently, saying, voters,
};
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};
use faultline_kernel::{NodeId, Note, Value};

/// How many candidacies are shown: the latest.
const COLUMNS_MAX: usize = 6;

/// The answers in an election, and to a server that only asks. Each begins with the candidate.
const VOTES: [u8; 4] =
    [note::GRANTS_VOTE, note::HAS_VOTED, note::CANDIDATE_IS_BEHIND, note::IGNORES_CANDIDATE];
const PRE_VOTES: [u8; 3] = [note::WOULD_VOTE, note::WOULD_KEEP_LEADER, note::WOULD_REFUSE_LOG];

/// A candidate, and its term unless it only asks.
type Candidacy = (Value, Option<u64>);

pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let others = [note::STARTS_PRE_VOTE, note::BECOMES_LEADER, note::LOSES_QUORUM];
    let kinds = [&CANDIDACIES[..], &VOTES, &PRE_VOTES, &others].concat();
    let mut all: Vec<(Candidacy, Column)> = Vec::new();
    for (time, node, note) in latest_notes(moment, &kinds) {
        // Where servers ask first, answers hold only while the same server leads.
        let is_old = note.kind == note::BECOMES_LEADER && moment.now.since(time) > recently(moment);
        if moment.config.pre_vote && (is_old || note.kind == note::LOSES_QUORUM) {
            all.clear();
        }
        if note.kind == note::LOSES_QUORUM {
            continue;
        }
        let own = (node.into(), (note.kind != note::STARTS_PRE_VOTE).then(|| term_of(&note)));
        if CANDIDACIES.contains(&note.kind) || note.kind == note::STARTS_PRE_VOTE {
            // Of a server's questions, only the last one matters, and that until it stands.
            all.retain(|it| it.0 != (own.0, None));
            all.push((own, column(moment, node, own.1, &note)));
            continue;
        }
        let candidacy = match note.kind {
            note::BECOMES_LEADER => own,
            kind => (note.args[0], VOTES.contains(&kind).then(|| number(note.args[1]))),
        };
        let Some((.., column)) = all.iter_mut().find(|it| it.0 == candidacy) else { continue };
        if note.kind == note::BECOMES_LEADER {
            column.quorum = Some((Vec::new(), Phrase::new("elected")));
        } else {
            column.cells[node.index()] = Some(answer(&note, candidacy.1));
        }
    }

    if moment.config.pre_vote {
        // Questions come again and again. Those that reach nobody, and earlier terms, are left out.
        let is_answered = |it: &(Candidacy, Column)| it.1.cells.iter().flatten().count() > 1;
        all.retain(is_answered);
        let won = all.iter().rposition(|it| it.1.quorum.is_some());
        all.drain(..won.map_or(0, |it| (it + 1).min(all.len() - 1)));
    }
    let voters = voters::in_force(moment).voters.count();
    let id = if moment.config.pre_vote { "it-takes" } else { "ballots" };
    let title = saying(id, majority(voters)).with("whole", voters);
    let mut grid = Grid::new(title, &all_servers(moment));
    grid.slots = 2;
    grid.columns.extend(last_write(moment).filter(|_| moment.config.pre_vote));
    for ((candidate, term), mut column) in all.drain(all.len().saturating_sub(COLUMNS_MAX)..) {
        // A vote is hollow, and does not count, while it is on its way.
        for (from, to, message) in &moment.in_flight {
            if let Message::Vote { term: of, granted: true } = message
                && (candidate, term) == ((*to).into(), Some((*of).into()))
                && !counts::votes(moment, *to).contains(*from)
                && let Some(cell) = &mut column.cells[from.index()]
            {
                (cell.filled, cell.above) = (false, Some(Phrase::new("on-its-way")));
            }
        }
        let counts = |it: &Cell| it.filled || it.tint == Tint::Good;
        let is_yes = |row: &usize| column.cells[*row].as_ref().is_some_and(counts);
        let rows: Vec<usize> = (0..column.cells.len()).filter(is_yes).collect();
        let count = saying("share", rows.len() as u64).with("whole", voters);
        column.quorum = Some(column.quorum.map_or((Vec::new(), count), |it| (rows, it.1)));
        grid.columns.push(column);
    }
    grid
}

/// Who has the last write of the foremost server, or before the first one who replies to it.
fn last_write(moment: &Moment<'_>) -> Option<Column> {
    let (me, node) = voters::foremost(moment)?;
    let index = node.log.last_index();
    let write = node.log.entry(index).filter(|it| counts::is_write(it.command));
    let (heading, text, these) = match write {
        Some(it) => {
            let text = logs::text(&node.log, index, it);
            (Phrase::new("last-write"), text, counts::holders(moment, node, index))
        }
        None => {
            let (peers, clock) = (&node.leader_state()?.peers, moment.clocks[me.index()]);
            if counts::is_new_leader(moment, me, node) {
                return None;
            }
            let replies = |it: &NodeId| {
                *it == me || clock.since(peers[it.index()].last_heard) < recently(moment)
            };
            let these = all_servers(moment).into_iter().filter(replies).collect();
            (Phrase::new("in-touch"), saying("backs", me), these)
        }
    };
    let (words, tint) = counts::verdict(node.configuration().voters, these, "are-enough");
    let cell = Cell::new(text, Tint::Hue(node.log.last_term().into()), tint == Tint::Good);
    let cells = all_servers(moment).into_iter().map(|it| these.contains(it).then(|| cell.clone()));
    let mut column = Column::new(heading, cells.collect());
    column.quorum = Some((these.iter().map(NodeId::index).collect(), words));
    (column.quorum_tint, column.is_quorum_open) = (tint, tint != Tint::Good);
    Some(column)
}

/// A candidacy with the candidate's own vote, and for how long it had waited.
fn column(moment: &Moment<'_>, candidate: NodeId, term: Option<u64>, note: &Note) -> Column {
    let mut cells = vec![None; moment.members.len()];
    let mut own = yes(candidate.into(), term);
    let is_timed = CANDIDACIES[..2].contains(&note.kind) && cells.len() > 3;
    own.above = Some(saying(if is_timed { "ran-out" } else { "own-vote" }, note.args[0]));
    cells[candidate.index()] = Some(own);
    let heading = saying(if term.is_some() { "candidacy" } else { "pre-vote" }, candidate);
    Column::new(heading.with("term", term.unwrap_or(0)), cells)
}

/// A vote is filled, and the promise of one hollow.
fn yes(candidate: Value, term: Option<u64>) -> Cell {
    let tint = if let Value::Node(node) = candidate { Tint::node(node) } else { Tint::Good };
    Cell::new(saying("for", candidate), term.map_or(Tint::Good, |_| tint), term.is_some())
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
