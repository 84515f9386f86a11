//! Pictures without the words of Raft, for what all replicated services share: copies of a value,
//! a log of writes, and how long things take.

use super::super::{Command, Node};
use super::{Moment, changes, history, latest_notes, leader, logs, note, saying};

use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Bars, Cell, Content, Grid, Lanes, Phrase, Row, Tint};
use faultline_kernel::{Span, Value};

/// The hues of values. The grey one is left to empty entries.
const HUES: [u64; 5] = [0, 1, 2, 3, 5];

fn hue(value: u32) -> Tint {
    Tint::Hue(HUES[value as usize % HUES.len()])
}

/// A server's variables, in the colours of their values.
pub(super) fn copy(node: Option<&Node>) -> Row {
    let Some(machine) = node.map(|it| &it.machine).filter(|it| !it.variables.is_empty()) else {
        return Row::memory("its-copy", Content::Nothing);
    };
    let all = logs::values_of(machine).into_iter().zip(machine.variables.values());
    let cells: Vec<_> = all.map(|(words, value)| Cell::new(words, hue(*value), true)).collect();
    let label = if cells.len() == 1 { Phrase::new("its-copy") } else { Phrase::default() };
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
            (cell.above, cell.tint) = (Some(saying(id, it.args[1])), Tint::Warning);
        }
    });
    grid.slots = 1;
    let counts =
        grid.columns.iter_mut().flat_map(|it| it.cells.iter_mut().skip(moment.members.len()));
    counts.for_each(|count| *count = count.take().map(logs::with_verdict));
    if is_few { grid } else { logs::with_values(moment, grid) }
}

/// How long the last two rounds of the latest catching up have taken (diss. §4.2.1).
pub(super) fn rounds(moment: &Moment<'_>) -> Bars {
    let ends = [
        note::STARTS_CATCH_UP,
        note::STARTS_ROUND,
        note::HAS_CAUGHT_UP,
        note::NEW_SERVER_IS_SILENT,
    ];
    let (mut all, limit) = (Vec::new(), moment.config.election_timeout.min);
    let bar = |name, took: Span, tint| (name, (took.0 + 500) / 1000, tint);
    for (.., it) in latest_notes(moment, &ends) {
        let tint = if it.kind == ends[2] { Tint::Good } else { Tint::Warning };
        match it.args {
            [round, Value::Span(took), ..] => all.push(bar(saying("round", round), took, tint)),
            [_, node, Value::Span(took), _] => all.push(bar(saying("silent", node), took, tint)),
            _ => all.clear(),
        }
    }
    all.extend(leader(moment).and_then(|(me, node)| {
        let it = node.leader_state()?.catching_up.as_ref()?;
        let took = moment.clocks[me.index()].since(it.since);
        Some(bar(saying("round", it.round), took, Tint::Plain))
    }));
    let mut bars = Bars::new(Phrase::new("rounds"), all.split_off(all.len().saturating_sub(2)));
    bars.bars.resize(2, Default::default());
    (bars.unit, bars.level) = (Some("millis"), Some((limit.0 / 1000, saying("limit", limit))));
    bars
}
