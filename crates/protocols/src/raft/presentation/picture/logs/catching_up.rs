//! How a server that is far behind gets the data: in the parts of a snapshot, or in rounds.

use crate::raft::note;
use crate::raft::presentation::picture::Moment;
use crate::raft::presentation::picture::log_grid::{self, INDEXES_MAX};
use crate::raft::presentation::picture::past::{self, number};
use crate::raft::presentation::picture::servers::{self, Server};
use crate::shared::presentation::periods::rounded;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid, Noted, Phrase, Tint};

/// While a snapshot is sent in parts, and just after it: the parts that each server has.
pub(super) fn snapshot_parts(moment: &Moment<'_>) -> Option<Grid> {
    let is_sent = servers::running(moment).any(|server| {
        let installed = past::last_note(moment, server.id, &[note::INSTALLS_SNAPSHOT]);
        let is_last = |it: Noted| number(&it, "index") == server.node.log.last_index();
        server.node.partial_snapshot.is_some() || installed.is_some_and(is_last)
    });
    if moment.config.chunk == 0 || !is_sent {
        return None;
    }
    let servers = moment.node_ids();
    let rows: Vec<Vec<Cell>> = servers.iter().map(|server| parts_of(moment, *server)).collect();
    let mut grid = Grid::new(Phrase::new("parts"), &servers).with_key("is-whole", "not-whole");
    for place in 0..rows.iter().map(Vec::len).max().unwrap_or(0) {
        let heading = Phrase::new("part").with("number", place as u64 + 1);
        let cells = rows.iter().map(|row| row.get(place).cloned());
        grid.columns.push(Column::new(heading, cells.collect()));
    }
    Some(grid)
}

/// The first records of the snapshot that a server is being sent, or else of its own. They have the
/// colour of the server that took it.
fn parts_of(moment: &Moment<'_>, me: NodeId) -> Vec<Cell> {
    let partial = moment.memory(me).and_then(|node| node.partial_snapshot.as_ref());
    let whole = moment.storages[me.index()].disk.snapshot.iter();
    let records: Vec<_> = match partial {
        Some(partial) => partial.records.iter().take(INDEXES_MAX as usize).copied().collect(),
        None => whole.flat_map(|snapshot| snapshot.chunk(0, INDEXES_MAX as u32).records).collect(),
    };
    let arrival = if partial.is_some() { note::KEEPS_CHUNK } else { note::INSTALLS_SNAPSHOT };
    let source = past::last_note(moment, me, &[arrival]).and_then(|note| note.node_id("leader"));
    let cell = |text| Cell::new(text, Tint::node(source.unwrap_or(me)), partial.is_none());
    let mut row: Vec<Cell> = records.iter().map(|it| cell(Phrase::of(it.label()))).collect();
    if let Some(first) = row.first_mut() {
        first.text = Phrase::new("header");
    }
    let last_end = past::last_note(moment, me, &[note::DISCARDS_CHUNKS, note::INSTALLS_SNAPSHOT]);
    if let Some(discarded) =
        last_end.filter(|_| partial.is_some()).and_then(|it| it.number("stored"))
    {
        let count = row.len().max(discarded.min(INDEXES_MAX) as usize);
        row.resize(count, Cell::new(Phrase::new("deleted"), Tint::Warning, false));
    }
    row
}

/// A round in which a new server is sent the log up to an index.
struct Round {
    last_index: u64,
    cell: Cell,
}

/// Keeps only the logs of the leader and of the new server, and adds a row with a block for each
/// round of the latest catching up (diss. Figure 4.5).
pub(super) fn show_rounds(moment: &Moment<'_>, grid: &mut Grid) {
    let starts = [note::STARTS_CATCH_UP, note::STARTS_ROUND];
    let ends = [note::HAS_CAUGHT_UP, note::NEW_SERVER_IS_SILENT];
    let mut rounds: Vec<Round> = Vec::new();
    let notes = past::notes(moment, &[starts, ends].concat());
    for note in &notes {
        if note.kind == note::STARTS_CATCH_UP {
            rounds.clear();
        } else if let Some(round) = rounds.last_mut() {
            round.cell = outcome(note);
        }
        if starts.contains(&note.kind) {
            let name = Phrase::new("round").with("number", rounds.len() as u64 + 1);
            let cell = Cell::new(name, Tint::Plain, false);
            rounds.push(Round { last_index: number(note, "index"), cell });
        }
    }
    let silent = notes.last().and_then(|note| note.node_id("server"));
    let Some(pair) = leader_and_newcomer(moment, silent) else { return };
    grid.title = Phrase::new("round-limit").with("duration", moment.config.election_timeout.min);
    grid.rows = pair.iter().map(|server| grid.rows[server.index()].clone()).collect();
    grid.rows.push((Phrase::new("rounds"), None));
    for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
        column.line_after = None;
        column.cells = pair.iter().map(|server| column.cells[server.index()].clone()).collect();
        column.cells.push(rounds.iter().find(|round| index <= round.last_index).map(|round| {
            let mut cell = round.cell.clone();
            if index < round.last_index {
                cell.text = Phrase::default();
                cell.joins_next = true;
            }
            cell
        }));
    }
}

/// The leader, and the server that it lets catch up or has given up on, or else the last member.
fn leader_and_newcomer(moment: &Moment<'_>, silent: Option<NodeId>) -> Option<[NodeId; 2]> {
    let Server { id, node } = servers::foremost(moment)?;
    let change = node.leader_state().and_then(|leader| leader.catching_up.as_ref());
    let waiting = change.and_then(|change| change.newcomers.iter().next());
    let last = node.configuration().members().iter().filter(|member| *member != id).last();
    Some([id, waiting.or(silent).or(last)?])
}

/// How a round has ended.
fn outcome(end: &Noted) -> Cell {
    let took = rounded(end.span("took").unwrap_or_default());
    let (words, tint) = match end.kind {
        note::HAS_CAUGHT_UP => (Phrase::new("short-round").with("duration", took), Tint::Good),
        note::STARTS_ROUND => (Phrase::new("long-round").with("duration", took), Tint::Warning),
        _ => (Phrase::new("is-silent").with("server", end.value("server")), Tint::Warning),
    };
    Cell::new(words, tint, true)
}
