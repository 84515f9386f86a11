//! The logs aligned by index, as in Figures 6 to 8 of the paper, and below them the copies of each
//! entry that may be committed next.

use super::super::quorum::{ServerSet, majority};
use super::super::server_set_names::server_ranges;
use super::super::{Command, Configuration, Entry, Log, Node, Raft, StateMachine};
use super::{Moment, all_servers, leader, running, saying};
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};
use faultline_kernel::{NodeId, NodeStorage};

/// How many of the last indexes the grid has; no stage has space for more.
pub(super) const INDEXES_MAX: u64 = 24;

/// Below more logs than these, the counts of copies have no space.
const COUNTED_LOGS_MAX: usize = 5;

/// Changes the cell of a server at an index.
pub(super) type Look<'a> = &'a dyn Fn(NodeId, u64, &mut Option<Cell>);

/// The log of a server, and up to which index it knows it to be committed.
pub(super) fn log_of(storage: &NodeStorage<Raft>) -> (&Log, u64) {
    storage.node.as_ref().map_or((&storage.disk.log, 0), |node| (&node.log, node.commit_index))
}

/// The highest index that a server knows to be committed.
pub(super) fn committed(moment: &Moment<'_>) -> u64 {
    moment.storages.iter().map(|it| log_of(it).1).max().unwrap_or(0)
}

pub(super) fn usual(moment: &Moment<'_>) -> Grid {
    let line = committed(moment);
    let mut grid = with_values(moment, grid(moment, line, Some(line), &|_, _, _| {}));
    grid.slots = 4;
    grid
}

/// The logs with the commit line behind `line`, and with the copies from the index `counted` on.
pub(super) fn grid(moment: &Moment<'_>, line: u64, counted: Option<u64>, look: Look<'_>) -> Grid {
    let all = || moment.storages.iter().map(|it| log_of(it).0);
    let last = all().map(Log::last_index).max().unwrap_or(0);
    let kept = all().map(|log| log.before().index).min().unwrap_or(0);
    let (first, servers) = (kept.max(last.saturating_sub(INDEXES_MAX) + 1), all_servers(moment));
    let mut grid =
        Grid::new(Phrase::new("logs"), &servers).with_key("is-committed", "not-committed");

    if counted.is_some() && servers.len() <= COUNTED_LOGS_MAX {
        let names = if moment.config.joint { &["old-list", "new-list"][..] } else { &["copies"] };
        grid.rows.extend(names.iter().map(|name| (Phrase::new(name), None)));
    }

    for index in first..=last {
        let mut cells = Vec::new();
        for server in &servers {
            let mut cell = cell(&moment.storages[server.index()], index);
            look(*server, index, &mut cell);
            cells.push(cell);
        }
        let counts = counted.filter(|it| index >= *it).and_then(|_| copies(moment, index, line));
        cells.extend(counts.unwrap_or_default());
        cells.truncate(grid.rows.len());
        let mut column = Column::new(Phrase::of(index), cells);
        column.line_after = (line == index).then(|| Phrase::new("commit-line"));
        grid.columns.push(column);
    }
    grid
}

pub(super) fn with_values(moment: &Moment<'_>, mut grid: Grid) -> Grid {
    let values = |node: Option<&Node>| node.map(|it| values_of(&it.machine)).unwrap_or_default();
    let mut results: Vec<_> = moment.nodes().map(|it| values(it.1)).collect();
    if results.iter().any(|variables| !variables.is_empty()) {
        results.resize(grid.rows.len(), Vec::new());
        grid.results = Some((Phrase::new("values"), results));
    }
    grid
}

fn cell(storage: &NodeStorage<Raft>, index: u64) -> Option<Cell> {
    let (log, committed) = log_of(storage);
    let Some(entry) = log.entry(index) else {
        // A snapshot stands at its last index, with its values if they are few.
        let snapshot = storage.disk.snapshot.as_ref().filter(|it| it.index == index)?;
        let values = Some(values_of(&snapshot.machine)).filter(|it| (1..=2).contains(&it.len()));

        let mut cell = Cell::new(values.map_or(Phrase::of(index), Phrase::list), Tint::Good, true);
        cell.above = Some(saying("in-snapshot", index));
        return Some(cell);
    };
    let mut cell = Cell::new(text(log, index, entry), Tint::Hue(entry.term.into()), false);
    (cell.above, cell.filled) = (Some(saying("term", entry.term)), index <= committed);
    if let Some(list) = entry.command.configuration() {
        cell.above = Some(Phrase::new(if list.learners.is_empty() { "voters" } else { "learner" }));
    }
    if !is_saved(storage, index, entry.term) {
        (cell.above, cell.tint) = (Some(Phrase::new("unsaved")), Tint::Warning);
    }
    Some(cell)
}

/// The copies of the entry that a server has committed at an index, or else of the leader's, among
/// the voters of that server. A leader counts those of its own term as they are confirmed to it.
fn copies(moment: &Moment<'_>, index: u64, line: u64) -> Option<[Option<Cell>; 2]> {
    let sure = running(moment).filter(|it| it.1.commit_index >= index);
    let (me, node) = sure.max_by_key(|it| it.1.leader_state().is_some()).or(leader(moment))?;
    let (entry, is_committed) = (node.log.entry(index)?, node.commit_index >= index);
    let counter = node.leader_state().filter(|_| entry.term == node.current_term);
    let has = |it: &NodeId| {
        let is_known = counter.is_none_or(|leader| leader.peers[it.index()].match_index >= index);
        (is_known || *it == me) && is_saved(&moment.storages[it.index()], index, entry.term)
    };
    let holders: ServerSet = moment.members.iter().map(|it| it.id).filter(has).collect();
    // Of what waits behind the next entry, and of what others have committed, nothing is said.
    let is_earlier =
        if is_committed { index < node.configurations.last()?.0 } else { index <= line };
    let is_later = index > line + 1 && holders.count() <= 1;
    let cell = |mut cell: Cell| {
        let id = match counter {
            Some(_) if !is_committed || cell.tint == Tint::Good => "confirmed",
            _ if is_committed && entry.command.written_key().is_some() => "write-on-disk",
            _ if is_committed => "on-disk",
            _ => "old-term",
        };
        cell.above = Some(Phrase::new(id).with_phrase("it", text(&node.log, index, entry)));
        cell.tint = if id == "old-term" { Tint::Warning } else { cell.tint };
        cell
    };
    (!is_earlier && !is_later).then(|| shares(moment, node, holders).map(|it| it.map(cell)))
}

/// How many of a server's voters are among these, in its one list or in the old and the new one.
fn shares(moment: &Moment<'_>, node: &Node, these: ServerSet) -> [Option<Cell>; 2] {
    let (since, Configuration { old, voters, .. }) =
        node.configurations.last().copied().unwrap_or_default();
    let lists = if moment.config.joint && since > 0 { [old, voters] } else { [voters, old] };
    lists.map(|list| {
        let (count, whole) = (list.intersection(these).count(), list.count());
        let tint = if count >= majority(whole) { Tint::Good } else { Tint::Warning };
        (whole > 0).then(|| Cell::new(saying("share", count).with("whole", whole), tint, false))
    })
}

/// Whether a server's disk has the entry of this term at an index, or a snapshot in its place.
pub(super) fn is_saved(storage: &NodeStorage<Raft>, index: u64, term: u32) -> bool {
    index <= storage.disk.log.before().index || storage.disk.log.term_at(index) == Some(term)
}

pub(super) fn text(log: &Log, index: u64, entry: Entry) -> Phrase {
    if let Command::Get { key } = entry.command {
        return Phrase::new("reads").with_phrase("it", Phrase::text(format!("{key}")));
    }
    match entry.command.configuration() {
        Some(list) if list.learners.is_empty() => list_name(list),
        Some(list) => Phrase::text(format!("{}", server_ranges(list.learners))),
        None if entry.command != Command::NoOp => Phrase::of(entry.command.label()),
        None if log.term_at(index - 1) == Some(entry.term) => Phrase::new("no-op"),
        None => Phrase::new("start"),
    }
}

pub(super) fn list_name(list: Configuration) -> Phrase {
    match list.is_joint() {
        true => Phrase::new("both-lists"),
        false => Phrase::text(format!("{}", server_ranges(list.voters))),
    }
}

pub(super) fn values_of(machine: &StateMachine) -> Vec<Phrase> {
    let variables = machine.variables.iter();
    variables.map(|(key, it)| Phrase::text(format!("{key}\u{a0}=\u{a0}{it}"))).collect()
}

/// A share that says whether it is a majority.
pub(super) fn with_verdict(mut share: Cell) -> Cell {
    share.above = Some(Phrase::new(if share.tint == Tint::Good { "majority" } else { "too-few" }));
    share
}
