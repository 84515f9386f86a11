//! What has become of the entries of logs: which were lost, which differ from the leader's, and
//! which parts of a snapshot have arrived.

use super::super::{Command, Message};
use super::logs::{self, INDEXES_MAX, Look, log_of};
use super::{Moment, all_servers, counts, latest_notes, leader, note, number, saying};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, PastNote, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// The highest index that any server has committed.
fn line(moment: &Moment<'_>) -> u64 {
    let commits = latest_notes(moment, &[note::COMMITS, note::COMMITS_OLD_TERM]);
    commits.iter().map(|it| number(it.2.args[0])).fold(logs::committed(moment), u64::max)
}

/// The logs with a frame around the copies that are counted.
pub(super) fn counted(moment: &Moment<'_>, look: Look<'_>) -> Grid {
    let mut grid = logs(moment, None, look);
    counts::frame(moment, &mut grid, line(moment));
    if moment.config.sabotage.truncate_always {
        mark_cut(moment, &mut grid);
    }
    grid
}

/// Leaves out the terms of the entries while there is only one.
pub(super) fn without_first_term(moment: &Moment<'_>, grid: &mut Grid) {
    if moment.storages.iter().all(|it| log_of(it).0.last_term() <= 1) {
        for cell in grid.columns.iter_mut().flat_map(|it| &mut it.cells).flatten() {
            cell.above.take_if(|it| it.id == Some("term"));
        }
    }
}

/// Where a heartbeat cuts the log of a follower that deletes what follows a message. Entries that
/// only wait at the leader are left out.
fn mark_cut(moment: &Moment<'_>, grid: &mut Grid) {
    let coming = moment.in_flight.iter().find_map(|(_, to, message)| {
        let Message::AppendEntries { prev_log_index, entries, .. } = message else { return None };
        let last = log_of(&moment.storages[to.index()]).0.last_index();
        (entries.is_empty() && *prev_log_index < last).then_some(*prev_log_index)
    });
    let done = latest_notes(moment, &[note::REPLACES_ENTRIES]).pop();
    let done = done.filter(|it| moment.now.since(it.0) < moment.config.heartbeat);
    let end = coming.or(done.map(|it| number(it.2.args[2]).saturating_sub(1)));
    let cut = grid.columns.iter().position(|it| Some(&it.heading) == end.map(Phrase::of).as_ref());
    if let Some(column) = cut.map(|it| &mut grid.columns[it]) {
        column.line_after = Some(Phrase::new("heartbeat-ends"));
    }
    let is_copied = |it: &Column| it.cells.iter().flatten().count() > 1;
    grid.columns.truncate(cut.or(grid.columns.iter().rposition(is_copied)).map_or(1, |it| it + 2));
    without_first_term(moment, grid);
}

/// The logs with what no server remembers: commits before a crash, and deleted entries.
pub(super) fn logs(moment: &Moment<'_>, counted: Option<u64>, look: Look<'_>) -> Grid {
    let commits = latest_notes(moment, &[note::COMMITS, note::COMMITS_OLD_TERM]);
    let deletions = latest_notes(moment, &[note::REPLACES_ENTRIES]);
    let writes = latest_notes(moment, &[note::APPENDS_ENTRY, note::CHANGES_CONFIGURATION]);
    let mut grid = logs::grid(moment, line(moment), counted, &|server, index, cell| {
        if let Some(cell) = cell.as_mut().filter(|_| moment.storages[server.index()].node.is_none())
        {
            cell.filled |= commits.iter().any(|it| it.1 == server && number(it.2.args[0]) >= index);
        }
        look(server, index, cell);
        let covers = |it: &PastNote| {
            let place = index.checked_sub(number(it.2.args[2]));
            it.1 == server && place.is_some_and(|place| place < number(it.2.args[1]))
        };
        let log = log_of(&moment.storages[server.index()]).0;
        if index < log.before().index && cell.is_none() {
            let mut part = Cell::new(Phrase::default(), Tint::Good, true);
            part.joins_next = true;
            *cell = Some(part);
        } else if index > log.before().index
            && deletions.iter().any(covers)
            && let Some(lost) = other_entry(moment, &writes, index, log.term_at(index))
        {
            match cell {
                Some(cell) => (cell.above, cell.is_above_struck) = (Some(lost), true),
                None => *cell = Some(struck(lost)),
            }
        }
    });
    grid.slots = 2;
    grid
}

fn struck(text: Phrase) -> Cell {
    let mut cell = Cell::new(text, Tint::Warning, false);
    cell.is_struck = true;
    cell
}

/// The entry at an index that is not of this term, if only one is known and it is not empty.
fn other_entry(
    moment: &Moment<'_>,
    writes: &[PastNote],
    index: u64,
    own: Option<u32>,
) -> Option<Phrase> {
    let stored = moment.storages.iter().map(|it| log_of(it).0).filter_map(|log| {
        let it = log.entry(index)?;
        Some((it.term.into(), (it.command != Command::NoOp).then(|| logs::text(log, index, it))))
    });
    let noted = writes.iter().map(|it| &it.2.args).filter(|it| it[0] == index.into());
    let all = stored.chain(noted.map(|it| (number(it[1]), Some(Phrase::of(it[2])))));
    let mut others = all.filter(|it| Some(it.0) != own.map(u64::from));
    let (term, text) = others.next()?;
    text.filter(|_| others.all(|it| it.0 == term))
}

/// The terms of all entries against those of the leader, or else of the first server, with a sign
/// where the leader checks a log, as in Figure 7 of the paper.
pub(super) fn compared(moment: &Moment<'_>) -> Grid {
    let leader = leader(moment);
    let model = leader.map_or(NodeId(0), |it| it.0);
    let log = |server: NodeId| log_of(&moment.storages[server.index()]).0;
    let refusals =
        latest_notes(moment, &[note::LACKS_PREVIOUS_ENTRY, note::PREVIOUS_ENTRY_DIFFERS]);
    let mut grid = logs::grid(moment, 0, None, &|server, index, cell| {
        let is_same = index <= log(model).before().index
            || log(server).term_at(index) == log(model).term_at(index);
        if let Some(entry) = log(server).entry(index) {
            let tint = if is_same { Tint::Hue(entry.term.into()) } else { Tint::Warning };
            let term = saying(if moment.members.len() > 3 { "number" } else { "term" }, entry.term);
            let text = cell.replace(Cell::new(term, tint, is_same));
            let write = text.filter(|_| entry.command != Command::NoOp).map(|it| it.text);
            cell.iter_mut().for_each(|cell| cell.above.clone_from(&write));
        }
        let peer = leader.and_then(|it| it.1.leader_state()?.peers.get(server.index()));
        let is_at =
            |it: &PastNote| it.1 == server && it.2.args[..2] == [model.into(), index.into()];
        let is_checked = peer.is_some_and(|it| {
            (it.probing && it.next_index == index + 1) || (!is_same && refusals.iter().any(is_at))
        });
        if server != model && is_checked {
            let sign = if is_same { Sign::new("Check") } else { Sign::new("X") };
            cell.get_or_insert(Cell::new(Phrase::default(), Tint::Warning, false)).sign =
                Some(sign);
        }
    });
    grid.title = Phrase::new("terms");
    let mut grid = if moment.members.len() > 3 { grid } else { logs::with_values(moment, grid) };

    let looks = [("as-on", Tint::Plain, true), ("differs", Tint::Warning, false)];
    grid.key = looks.map(|(id, tint, filled)| Cell::new(saying(id, model), tint, filled)).into();
    grid
}

/// The first records of each server's snapshot, or of the one that it is being sent.
pub(super) fn parts(moment: &Moment<'_>) -> Grid {
    let notes = latest_notes(moment, &[note::DISCARDS_CHUNKS, note::INSTALLS_SNAPSHOT]);
    let sources = latest_notes(moment, &[note::KEEPS_CHUNK, note::INSTALLS_SNAPSHOT]);
    let mut rows: Vec<Vec<Cell>> = Vec::new();
    for (member, node, disk) in moment.nodes() {
        let partial = node.and_then(|it| it.partial_snapshot.as_ref());
        let whole = || disk.snapshot.iter().flat_map(|it| it.chunk(0, INDEXES_MAX as u32).records);
        let records: Vec<_> = match partial {
            Some(it) => it.records.iter().take(INDEXES_MAX as usize).copied().collect(),
            None => whole().collect(),
        };
        // A snapshot has the colour of the server that took it.
        let last_from = |kind| sources.iter().rfind(|it| it.1 == member.id && it.2.kind == kind);
        let kind = if partial.is_some() { note::KEEPS_CHUNK } else { note::INSTALLS_SNAPSHOT };
        let source = last_from(kind).map(|it| it.2.args[0]);
        let tint = Tint::node(if let Some(Value::Node(it)) = source { it } else { member.id });
        let cell = |text| Cell::new(Phrase::of(text), tint, partial.is_none());
        let mut row: Vec<Cell> = records.iter().map(|it| cell(it.label())).collect();
        row.iter_mut().take(1).for_each(|first| first.text = Phrase::new("header"));
        let last = notes.iter().rfind(|it| it.1 == member.id && partial.is_some());
        if let Some((.., note)) = last.filter(|it| it.2.kind == note::DISCARDS_CHUNKS) {
            let count = number(note.args[0]).min(INDEXES_MAX) as usize;
            row.resize(
                count.max(row.len()),
                Cell::new(Phrase::new("deleted"), Tint::Warning, false),
            );
        }
        rows.push(row);
    }
    let mut grid =
        Grid::new(Phrase::new("parts"), &all_servers(moment)).with_key("is-whole", "not-whole");
    for place in 0..rows.iter().map(Vec::len).max().unwrap_or(0) {
        let cells = rows.iter().map(|row| row.get(place).cloned()).collect();
        grid.columns.push(Column::new(saying("part", place as u64 + 1), cells));
    }
    grid
}
