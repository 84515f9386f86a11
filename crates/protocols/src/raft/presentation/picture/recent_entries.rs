//! The ends of the logs in the graph: as a strip at each server, and as a plain table. The layout
//! draws the one for which the stage has space.

use super::servers::{self, log_of};
use super::{Moment, log_grid, past};
use crate::raft::presentation::deleted::{Deleted, deleted_entries};
use crate::raft::{Command, note};
use alloc::{vec, vec::Vec};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Content, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Tint,
};

/// How many of the last entries a strip or the table has, and how many deleted ones of a server.
const ENTRIES_MAX: u64 = 8;
const DELETED_MAX: usize = 2;
/// For how many election timeouts a deleted entry stays, unless a client asks for something new.
const DELETED_TIMEOUTS: u64 = 10;
/// More servers have no space beside a table, so it is not built.
const TABLE_SERVERS_MAX: usize = 12;
/// The table's share of the stage, in percent.
const TABLE_SHARE: u8 = 34;

pub(super) fn add(moment: &Moment<'_>, picture: &mut Illustration) {
    let deleted = recently_deleted(moment);
    let commits = past::commit_indexes(moment);
    for (member, card) in moment.members.iter().zip(&mut picture.cards) {
        card.rows.insert(0, strip(moment, member.id, commits[member.id.index()], &deleted));
    }
    let has_table = picture.cards.iter().filter(|it| !it.is_absent).count() <= TABLE_SERVERS_MAX;
    if has_table {
        picture.figure = Some(Figure::Grid(table(moment, &commits, &deleted)));
        picture.figure_place = FigurePlace::Right(TABLE_SHARE);
    }
    if let Some(graph) = &mut picture.graph {
        (graph.figure_has_logs, graph.has_indexed_logs) = (has_table, true);
        if servers::logs(moment).any(|log| log.last_index() > 0) {
            graph.key = log_grid::key(moment);
        }
    }
}

fn recently_deleted(moment: &Moment<'_>) -> Vec<Deleted> {
    let mut deleted = deleted_entries(moment);
    let lifetime = moment.config.election_timeout.max.0 * DELETED_TIMEOUTS;
    deleted.retain(|entry| moment.now.since(entry.time).0 <= lifetime);
    if !deleted.is_empty() {
        let asked = moment.past.requests().pop().map(|request| request.asked);
        deleted.retain(|entry| asked <= Some(entry.time));
    }
    deleted
}

/// The last entries of a server. One that it has just deleted stands before its replacement.
fn strip(moment: &Moment<'_>, me: NodeId, committed: u64, deleted: &[Deleted]) -> Row {
    let log = log_of(moment, me);
    let mut before = log.last_index().saturating_sub(ENTRIES_MAX).max(log.before().index);
    if before > 0 && before == log.last_index() {
        let mut cell = snapshot(before);
        cell.covers_earlier = true;
        return Row::disk("entries", Content::Log(vec![cell], before - 1));
    }
    let entries =
        (before + 1..=log.last_index()).filter_map(|index| cell(moment, me, index, committed));
    let mut cells: Vec<Cell> = entries.collect();
    let own = deleted.iter().rev().filter(|entry| entry.node == me && entry.index > before);
    let mut own: Vec<&Deleted> = own.take(DELETED_MAX).collect();
    // From the end, so that an insertion does not shift the position of the next.
    own.sort_by_key(|entry| core::cmp::Reverse(entry.index));
    for entry in own {
        let kept = (before + 1..entry.index.min(log.last_index() + 1)).count();
        cells.insert(kept, struck(entry));
    }
    if before > 0 && before == log.before().index {
        let mut cell = Cell::new(Phrase::new("compacted"), Tint::Plain, true);
        cell.covers_earlier = true;
        cells.insert(0, cell);
        before -= 1;
    }
    Row::disk("entries", Content::Log(cells, before)).showing(&["log-length", "commit-index"])
}

fn table(moment: &Moment<'_>, commits: &[u64], deleted: &[Deleted]) -> Grid {
    let servers = moment.node_ids();
    let mut grid = Grid::new(Phrase::new("logs"), &servers);
    grid.key = log_grid::key(moment);
    grid.slots = 4;
    let indexes = log_grid::indexes(moment);
    for index in indexes.start.max(indexes.end.saturating_sub(ENTRIES_MAX))..indexes.end {
        let cells = servers
            .iter()
            .map(|server| table_cell(moment, *server, index, commits[server.index()], deleted));
        grid.columns.push(Column::new(Phrase::of(index), cells.collect()));
    }
    grid
}

/// An entry below the one that it has just replaced, or its part of the snapshot.
fn table_cell(
    moment: &Moment<'_>,
    me: NodeId,
    index: u64,
    committed: u64,
    deleted: &[Deleted],
) -> Option<Cell> {
    let compacted = log_of(moment, me).before().index;
    if index == compacted {
        return Some(snapshot(index));
    } else if index < compacted {
        let mut part = Cell::new(Phrase::default(), Tint::Plain, true);
        part.joins_next = true;
        return Some(part);
    }
    let mut place = cell(moment, me, index, committed);
    if let Some(entry) = deleted.iter().rfind(|entry| entry.node == me && entry.index == index) {
        log_grid::mark_lost(&mut place, entry.label.clone());
    }
    place
}

fn cell(moment: &Moment<'_>, me: NodeId, index: u64, committed: u64) -> Option<Cell> {
    let log = log_of(moment, me);
    let entry = log.entry(index)?;
    let is_bare = log_grid::is_only_a_term(moment, entry);
    let text = if is_bare { Phrase::of(entry.term) } else { log_grid::text(log, index, entry) };
    let mut cell = Cell::new(text, Tint::Hue(entry.term.into()), index <= committed);
    cell.is_narrow = entry.command == Command::NoOp && !is_bare;
    let leads = moment.memory(me).is_some_and(|node| node.leader_state().is_some());
    cell.is_requested = leads && entry.command != Command::NoOp;
    Some(cell)
}

fn snapshot(index: u64) -> Cell {
    Cell::new(Phrase::new("snapshot").with("index", index), Tint::Plain, true)
}

fn struck(entry: &Deleted) -> Cell {
    let tint = entry.term.map_or(Tint::Plain, |term| Tint::Hue(term.into()));
    let mut cell = Cell::new(entry.label.clone(), tint, false);
    cell.is_struck = true;
    cell.is_narrow = entry.origin.is_some_and(|origin| origin.kind == note::APPENDS_NO_OP);
    cell
}
