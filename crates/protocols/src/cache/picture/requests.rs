//! The latest requests at the edges: what became of each, and how long it took.

use super::{Moment, page_phrase};
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Span;
use faultline_kernel::illustration::{
    Bars, Cell, Column, Grid, PastNote, PastRequest, Phrase, Tint,
};

/// More edges share one row of the table.
const EDGE_ROWS_MAX: u32 = 3;
/// Only a cache that is at most so large has a row for what it evicts.
const SMALL_CAPACITY: usize = 8;
const COLUMNS_MAX: usize = 16;
/// How many readers have a bar: usually, and where they may queue at the origin.
const READERS: [usize; 2] = [3, 8];
const MICROS_PER_MILLI: u64 = 1_000;

/// A bar for each of the latest readers. That of one who still waits grows.
pub(super) fn waits(moment: &Moment<'_>) -> Bars {
    let (config, mut requests) = (moment.config, moment.past.requests());
    let count = READERS[usize::from(config.work.is_some())];
    let notes = moment.past.notes(&[note::HITS, note::MISSES, note::JOINS, note::OWN_CHANGE]);
    let bar = |&(time, edge, told): &PastNote| {
        let is_it =
            |it: &PastRequest| (it.asked, it.node, it.args[0]) == (time, edge, told.args[0]);
        let request = requests.remove(requests.iter().rposition(is_it)?);
        let (outcome, tint) = match (told.kind, request.answer) {
            (note::MISSES | note::JOINS, None) => ("still-waits", Tint::Warning),
            (note::MISSES, _) if config.edges > 1 => ("from-origin", Tint::Warning),
            (note::HITS, _) if config.edges > 1 => ("from-copy", Tint::Good),
            (note::MISSES, _) => ("miss", Tint::Warning),
            (note::JOINS, _) => ("joins", Tint::Hue(1)),
            _ => ("hit", Tint::Good),
        };
        let what = if config.edges > 1 { Phrase::of(edge) } else { page_phrase(told.args[0]) };
        let name = Phrase::new("reader").with_phrase("what", what);
        let waited = request.answer.map_or(moment.now, |it| it.0).since(time);
        let millis = (waited.0 + MICROS_PER_MILLI / 2) / MICROS_PER_MILLI;
        Some((
            name.with_phrase("outcome", Phrase::new(outcome).with("origin", ORIGIN)),
            millis,
            tint,
        ))
    };
    let mut all: Vec<_> = notes.iter().rev().take(count).filter_map(bar).collect();
    all.reverse();
    all.resize_with(count, Default::default);
    let mut bars = Bars::new(Phrase::new("waits"), all);
    bars.unit = Some("millis");
    let in_turn = |work: Span| {
        let words = Phrase::new("in-turn").with("count", count as u64);
        (count as u64 * work.0 / MICROS_PER_MILLI, words)
    };
    bars.level = config.work.filter(|_| config.coalesce).map(in_turn);
    bars
}

/// A column for each of the latest requests at an edge.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let (config, past) = (moment.config, moment.past);
    let mut rows: Vec<_> = match config.edges {
        ..=EDGE_ROWS_MAX => config.edge_nodes().map(|it| (Phrase::of(it), Some(it))).collect(),
        _ => vec![(Phrase::new("edges"), None)],
    };
    let edge_rows = rows.len();
    rows.push((Phrase::new("waited"), None));
    rows.extend((config.capacity <= SMALL_CAPACITY).then(|| (Phrase::new("evicted"), None)));
    let mut grid = Grid::with_rows(Phrase::new("requests"), rows);
    grid.slots = 10;
    let reads = [note::HITS, note::MISSES, note::JOINS, note::OWN_CHANGE];
    let notes = past.notes(&[&reads[..], &[note::WRITES_THROUGH, note::WRITES_BACK]].concat());
    let evictions = past.notes(&[note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    let (changes, mut requests) = (past.notes(&[note::CHANGES]), past.requests());
    for told @ (time, edge, about) in notes.iter().rev().take(COLUMNS_MAX) {
        let page = about.args[0];
        let mut cells = vec![None; grid.rows.len()];
        cells[(edge.index() - 1).min(edge_rows - 1)] = Some(outcome(told, &changes));
        let is_it = |it: &PastRequest| (it.asked, it.node, it.args[0]) == (*time, *edge, page);
        let request = requests.iter().rposition(is_it).map(|place| requests.remove(place));
        if let Some((answered, ..)) = request.and_then(|request| request.answer) {
            let waited = answered.since(*time);
            let text =
                if waited == Span::ZERO { Phrase::new("at-once") } else { Phrase::of(waited) };
            cells[edge_rows] = Some(Cell::new(text, Tint::Plain, false));
            // An edge evicts a page when it stores the one with which it answers.
            let is_for_it = |it: &&PastNote| (it.0, it.1, it.2.args[1]) == (answered, *edge, page);
            if let Some(cell) = cells.get_mut(edge_rows + 1) {
                let evicted = evictions.iter().rfind(is_for_it);
                *cell = evicted.map(|it| Cell::new(page_phrase(it.2.args[0]), Tint::Quiet, false));
            }
        }
        grid.columns.insert(0, Column::new(page_phrase(page), cells));
    }
    grid
}

/// What an edge did with a request. A hit is stale if the origin had a later version by then.
fn outcome((time, _, told): &PastNote, changes: &[PastNote]) -> Cell {
    let [page, version, ..] = told.args;
    let latest = || changes.iter().rfind(|it| it.0 <= *time && it.2.args[0] == page);
    let (id, tint, filled) = match told.kind {
        note::HITS if latest().is_some_and(|it| it.2.args[1] != version) => {
            ("stale-hit", Tint::Warning, true)
        }
        note::HITS | note::OWN_CHANGE => ("hit", Tint::Good, true),
        note::MISSES => ("miss", Tint::Warning, false),
        note::JOINS => ("joins", Tint::Hue(1), false),
        _ => ("write", Tint::Hue(2), true),
    };
    Cell::new(Phrase::new(id), tint, filled)
}
