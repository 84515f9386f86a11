//! The logs aligned by index, as in Figures 6 to 8 of the paper.

use super::servers::{is_saved, log_of, logs, running};
use super::{Moment, past};
use crate::raft::extensions::server_set_names::server_ranges;
use crate::raft::quorum::ServerSet;
use crate::raft::{Command, Configuration, Entry, Log, StateMachine};
use alloc::{format, vec::Vec};
use core::ops::Range;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};

/// How many of the last indexes the grid has; no stage has space for more.
pub(super) const INDEXES_MAX: u64 = 24;

/// The indexes of the grid's columns.
pub(super) fn indexes(moment: &Moment<'_>) -> Range<u64> {
    let last = logs(moment).map(Log::last_index).max().unwrap_or(0);
    let kept = logs(moment).map(|log| log.before().index).min().unwrap_or(0);
    kept.max(last.saturating_sub(INDEXES_MAX) + 1)..last + 1
}

/// The logs, with the commit line behind the index `committed`.
pub(super) fn grid(moment: &Moment<'_>, committed: u64) -> Grid {
    let servers = moment.node_ids();
    let mut grid = Grid::new(Phrase::new("logs"), &servers);
    grid.key = key(moment);
    let committed_log = committed_log(moment, committed);
    let commits = past::commit_indexes(moment);
    for index in indexes(moment) {
        let cell = |server: &NodeId| cell(moment, *server, index, index <= commits[server.index()]);
        let cells = servers.iter().map(cell).collect();
        let mut column = Column::new(Phrase::of(index), cells);
        column.line_after = (index == committed).then(|| Phrase::new("commit-line"));
        if let Some(term) = committed_log.and_then(|log| log.term_at(index)) {
            let differs = |log: &Log| log.term_at(index).is_some_and(|own| own != term);
            let stale = logs(moment).enumerate().filter(|(_, log)| differs(log));
            column.outside_line = stale.map(|(row, _)| row).collect();
        }
        grid.columns.push(column);
    }
    grid
}

/// What the looks of entries mean.
pub(super) fn key(moment: &Moment<'_>) -> Vec<Cell> {
    let look = |id, is_filled| Cell::new(Phrase::new(id), Tint::Plain, is_filled);
    let mut key = Vec::from([look("is-committed", true), look("not-committed", false)]);
    if !moment.config.skip_no_op {
        let mut no_op = look("start", true);
        no_op.is_narrow = true;
        key.push(no_op);
    }
    key
}

/// A deleted entry is struck out: above the one that has replaced it, or else in its place.
pub(super) fn mark_lost(place: &mut Option<Cell>, lost: Phrase) {
    if let Some(cell) = place {
        cell.above = Some(lost);
        cell.is_above_struck = true;
        cell.is_narrow = false;
    } else {
        place.insert(Cell::new(lost, Tint::Warning, false)).is_struck = true;
    }
}

/// The log of a server that has committed up to an index. Other servers may have entries of other
/// terms at the same indexes, and those are not committed.
fn committed_log<'a>(moment: &Moment<'a>, committed: u64) -> Option<&'a Log> {
    let knowing = running(moment).find(|server| server.node.commit_index >= committed);
    let crashed = || Some(past::notes(moment, &past::COMMITS).pop()?.node);
    Some(log_of(moment, knowing.map(|server| server.id).or_else(crashed)?))
}

/// Whether an entry comes from an exam, which gives only terms and leaves the no-op out.
pub(super) fn is_only_a_term(moment: &Moment<'_>, entry: Entry) -> bool {
    moment.config.skip_no_op && entry.command == Command::NoOp
}

fn cell(moment: &Moment<'_>, server: NodeId, index: u64, is_committed: bool) -> Option<Cell> {
    let log = log_of(moment, server);
    let Some(entry) = log.entry(index) else {
        // A snapshot stands at its last index, with its values if they are few.
        let disk = &moment.storages[server.index()].disk;
        let snapshot = disk.snapshot.as_ref().filter(|snapshot| snapshot.index == index)?;
        let values = values_of(&snapshot.machine);
        let mut cell = Cell::new(Phrase::new("snapshot").with("index", index), Tint::Good, true);
        if matches!(values.len(), 1 | 2) {
            cell.above = Some(core::mem::replace(&mut cell.text, Phrase::list(values)));
        }
        return Some(cell);
    };
    let mut cell = Cell::new(text(log, index, entry), Tint::Hue(entry.term.into()), is_committed);
    cell.above = Some(match entry.command.configuration() {
        Some(list) => Phrase::new(if list.learners.is_empty() { "voters" } else { "learner" }),
        None => term(entry.term),
    });
    if is_only_a_term(moment, entry) {
        (cell.above, cell.text) = (None, Phrase::of(entry.term));
    } else {
        cell.is_narrow = entry.command == Command::NoOp;
    }
    if !is_saved(moment, server, index, entry.term) {
        cell.above = Some(Phrase::new("unsaved"));
        cell.tint = Tint::Warning;
        cell.is_narrow = false;
    }
    Some(cell)
}

/// What an entry says.
pub(super) fn text(log: &Log, index: u64, entry: Entry) -> Phrase {
    if let Command::Get { key } = entry.command {
        return Phrase::new("read").with_phrase("key", Phrase::text(format!("{key}")));
    }
    match entry.command.configuration() {
        Some(list) if list.learners.is_empty() => list_name(list),
        Some(list) => names(list.learners),
        None if entry.command != Command::NoOp => Phrase::of(entry.command.label()),
        None if log.term_at(index - 1) == Some(entry.term) => Phrase::new("no-op"),
        None => Phrase::new("start"),
    }
}

pub(super) fn term(term: u32) -> Phrase {
    Phrase::new("term").with("term", term)
}

pub(super) fn list_name(list: Configuration) -> Phrase {
    if list.is_joint() { Phrase::new("both-lists") } else { names(list.voters) }
}

fn names(servers: ServerSet) -> Phrase {
    Phrase::text(format!("{}", server_ranges(servers)))
}

pub(super) fn values_of(machine: &StateMachine) -> Vec<Phrase> {
    let variables = machine.variables.iter();
    variables.map(|(key, value)| Phrase::text(format!("{key}\u{a0}=\u{a0}{value}"))).collect()
}
