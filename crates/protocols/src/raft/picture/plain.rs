//! Pictures without the words of Raft, for what all replicated services share: copies of a value,
//! and a log of writes.

use super::super::{Command, Node};
use super::{Moment, changes, history, latest_notes, logs, note, saying, voters};

use alloc::{format, vec::Vec};
use faultline_kernel::illustration::{Band, Cell, Content, Grid, Lanes, Phrase, Row, Tint};

/// The hues of values. The grey one is left to empty entries.
const HUES: [u64; 5] = [0, 1, 2, 3, 5];

fn hue(value: u32) -> Tint {
    Tint::Hue(HUES[value as usize % HUES.len()])
}

/// A server's variables, in the colours of their values. Where they may lag behind what it
/// has stored, they are called applied.
pub(super) fn copy(focus: &str, node: Option<&Node>) -> Row {
    let has_log = matches!(focus, "logs" | "entries" | "compared" | "disks" | "clients");
    let id = if has_log { "applied" } else { "its-copy" };
    let Some(machine) = node.map(|it| &it.machine).filter(|it| !it.variables.is_empty()) else {
        return Row::memory(id, Content::Nothing);
    };
    let all = logs::values_of(machine).into_iter().zip(machine.variables.values());
    let cells: Vec<_> = all.map(|(words, value)| Cell::new(words, hue(*value), true)).collect();
    let label = if cells.len() == 1 { Phrase::new(id) } else { Phrase::default() };
    Row::new(label, Content::Cells(cells, 0))
}

/// The service from outside, and since when its servers are down.
pub(super) fn outside(moment: &Moment<'_>) -> Lanes {
    let (mut lanes, crashes) = (history::of_clients(moment, 1), moment.past.crashes());
    lanes.title = Some(Phrase::new("outside"));
    for (member, ..) in moment.nodes().filter(|it| it.1.is_none()) {
        let crash = crashes.iter().rfind(|it| it.1 == member.id);
        lanes.bands.extend(crash.map(|it| Band::new(it.0, saying("is-down", it.1), Tint::Warning)));
    }
    lanes
}

/// The logs without terms, and with a colour for each value, so that equal writes look equal.
pub(super) fn entries(moment: &Moment<'_>) -> Grid {
    let repeats = latest_notes(moment, &[note::SKIPS_DUPLICATE, note::APPLIES_DUPLICATE]);
    let is_few = moment.members.len() <= 3;
    let mut grid = changes::logs(moment, (!is_few).then_some(0), &|server, index, cell| {
        let entry = logs::log_of(&moment.storages[server.index()]).0.entry(index);
        let Some((cell, entry)) = cell.as_mut().zip(entry) else { return };
        if cell.above == Some(saying("term", entry.term)) {
            cell.above = entry.command_id.map(|it| saying("numbered", it.sequence.get()));
            cell.tint = if let Command::Put { value, .. } = entry.command {
                hue(value)
            } else {
                Tint::Quiet
            };
        }
        let repeat = repeats.iter().find(|it| it.1 == server && it.2.args[0] == index.into());
        if let Some((.., it)) = repeat {
            cell.is_struck = it.kind == note::SKIPS_DUPLICATE;
            let id = if cell.is_struck { "skipped" } else { "applied-again" };
            cell.tint = if cell.is_struck { Tint::Quiet } else { Tint::Warning };
            cell.above = Some(saying(id, it.args[1]));
        }
    });
    grid.slots = 1;
    let counts =
        grid.columns.iter_mut().flat_map(|it| it.cells.iter_mut().skip(moment.members.len()));
    counts.for_each(|count| *count = count.take().map(logs::with_verdict));
    if is_few && moment.config.snapshot_every == 0 {
        add_results(moment, &mut grid);
    }
    if is_few { grid } else { logs::with_values(moment, grid) }
}

/// Adds a row with the result of each write that the foremost server has applied, and leaves out
/// what comes before the first one.
fn add_results(moment: &Moment<'_>, grid: &mut Grid) {
    grid.rows.push((Phrase::new("afterwards"), None));
    let (server, mut value) = (voters::foremost(moment), None);
    let last = moment.storages.iter().map(|it| logs::log_of(it).0.last_index()).max().unwrap_or(0);
    let first = (last + 1).saturating_sub(grid.columns.len() as u64);
    let mut start = None;
    for (place, column) in grid.columns.iter_mut().enumerate() {
        let index = first + place as u64;
        let result = server.and_then(|(me, node)| {
            let Command::Put { key, value: new } = node.log.entry(index)?.command else {
                return None;
            };
            start.get_or_insert(place);
            let own = column.cells[me.index()].as_ref().filter(|_| index <= node.last_applied)?;
            if !own.is_struck {
                value = Some((key, new));
            }
            let (key, value) = value.filter(|it| it.0 == key)?;
            let tint = if own.tint == Tint::Warning { own.tint } else { hue(value) };
            Some(Cell::new(
                saying("is-now", value).with_phrase("key", Phrase::text(format!("{key}"))),
                tint,
                false,
            ))
        });
        column.cells.push(result);
    }
    grid.columns.drain(..start.unwrap_or(0));
}
