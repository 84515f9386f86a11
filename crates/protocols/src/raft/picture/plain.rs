//! Pictures without the words of Raft, for what all replicated services share: copies of a value,
//! a log of writes, and progress that stops and goes on.

use super::super::protocol_info::note;
use super::super::{Command, Node};
use super::{Focus, Moment, all_servers, history, logs, number, saying, voters};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::{
    Chart, Content, Grid, Lanes, Phrase, Region, Row, Series, Tint,
};

/// The hues of the indexes. The grey one is left to empty entries and snapshots.
const HUES: [u64; 5] = [5, 0, 1, 2, 3];

/// A server's first variable, in the colour that its value has on the lanes of clients.
pub(super) fn copy(node: Option<&Node>) -> Row {
    let value = node.and_then(|node| node.machine.variables.values().next());
    let first = logs::variables(node).into_iter().zip(value).next();
    let words = |(words, value): (Phrase, &u32)| Content::Words(words, Tint::Hue((*value).into()));
    Row::memory("its-copy", first.map(words).unwrap_or_default())
}

/// All servers as the one thing that clients use.
pub(super) fn service(moment: &Moment<'_>) -> Region {
    let name = saying("service", moment.members.len() as u64);
    Region::new(name, all_servers(moment), Tint::Plain)
}

/// The service from outside.
pub(super) fn outside() -> Lanes {
    let mut lanes = history::of_clients(1);
    lanes.title = Some(Phrase::new("outside"));
    lanes
}

/// The logs with a colour for each index, so that equal logs look equal, and without terms.
pub(super) fn entries(moment: &Moment<'_>) -> Grid {
    let mut grid = logs::grid(moment, Focus::Logs);
    let all = || moment.storages.iter().map(|storage| logs::log_of(storage).0);
    let last = all().map(|log| log.last_index()).max().unwrap_or(0);
    let voters = voters::in_force(moment).1.voters;
    let has_counts = grid.rows.len() == moment.members.len() + 1;
    grid.slots = 1;
    for (column, index) in grid.columns.iter_mut().rev().zip((1..=last).rev()) {
        let hue = HUES[(index % HUES.len() as u64) as usize];
        for (cell, log) in column.cells.iter_mut().zip(all()) {
            let Some((cell, entry)) = cell.as_mut().zip(log.entry(index)) else { continue };
            if cell.above == Some(saying("term", entry.term)) {
                let is_write = entry.command != Command::NoOp;
                cell.tint = if is_write { Tint::Hue(hue) } else { Tint::Quiet };
                cell.above = None;
            }
        }
        let is_everywhere_kept = all().all(|log| log.before().index == 0);
        if let Some(count) = column.cells.last_mut().filter(|_| has_counts && is_everywhere_kept) {
            *count = Some(logs::copies(moment, voters, index));
        }
    }
    grid
}

/// How many entries are committed. A mark ends each stop that outlasts any election timeout.
pub(super) fn progress(moment: &Moment<'_>) -> Chart {
    let (mut points, mut highest) = (Vec::new(), 0);
    for (time, _, note) in latest(moment.past.notes(&[note::COMMITS, note::COMMITS_OLD_TERM])) {
        highest = highest.max(number(note.args[0]));
        points.push((time, highest));
    }
    let points_from = points.first().map_or(Time::ZERO, |it| it.0);
    let mut marks = Vec::new();
    for (place, (time, _)) in points.iter().enumerate() {
        let end = points.get(place + 1).map_or(moment.now, |it| it.0);
        let length = end.since(*time);
        if length > moment.config.election_timeout.max {
            marks.push((end, saying("no-commit", length), Tint::Warning));
        }
    }
    points.push((moment.now, highest));
    let series = Series::steps(None, Tint::Good, points);
    let mut chart = Chart::new(Phrase::new("progress"), [series].into());
    (chart.marks, chart.window) = (marks, Some(moment.now.since(points_from)));
    chart
}
