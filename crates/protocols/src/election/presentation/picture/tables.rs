//! How far each number has come round the ring.

use super::hue;
use super::ring::Deed;
use crate::election::Config;
use crate::election::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Cell, Column, Figure, Grid, Phrase, Sign, Tint};

/// With more servers, the way of a number is a bar, and only its first hops are listed.
const TABLE_MAX: u32 = 8;
/// The table of ways has space for two numbers from the start.
const EMPTY_SLOTS: usize = 2;

/// A row for each number, with a cell for each server that it has reached.
pub(super) fn hops(config: &Config, deeds: &[Deed]) -> Figure {
    let sent = || deeds.iter().filter(|deed| deed.is_sending());
    let title = Phrase::new("hops").with("count", sent().count() as u64);
    if config.servers > TABLE_MAX {
        let count = |number| sent().filter(|deed| deed.number == number).count() as u64;
        let bars = numbers(config).map(|number| (name(number), count(number), hue(config, number)));
        return Figure::Bars(Bars::new(title, bars.collect()));
    }
    let row = |number: u64| -> Vec<Cell> {
        let tint = hue(config, number);
        let cells = way(deeds, number).map(|deed| hop_cell(Phrase::default(), tint, deed.kind));
        let is_under_way =
            deeds.iter().rfind(|deed| deed.number == number).is_some_and(Deed::is_sending);
        let next = is_under_way.then(|| Cell::new(Phrase::new("under-way"), tint, false));
        cells.take(config.servers as usize).chain(next).collect()
    };
    let rows: Vec<Vec<Cell>> = numbers(config).map(row).collect();
    let mut grid = Grid::with_rows(title, numbers(config).map(|it| (name(it), None)).collect());
    for place in 0..config.servers as usize {
        let cells = rows.iter().map(|row| row.get(place).cloned()).collect();
        grid.columns.push(Column::new(hop(place), cells));
    }
    let key = |id, kind| hop_cell(Phrase::new(id), Tint::Plain, kind);
    grid.key.push(key("key-passes", note::PASSES_ON));
    grid.key.push(match config.sabotage.pass_all {
        true => key("key-passes-all", note::PASSES_ALL),
        false => key("key-stops", note::STOPS),
    });
    let totals = rows.iter().map(|row| Vec::from([Phrase::of(row.len() as u64)]));
    grid.results = Some((Phrase::new("total"), totals.collect()));
    Figure::Grid(grid)
}

fn hop_cell(text: Phrase, tint: Tint, kind: u8) -> Cell {
    let is_stopped = matches!(kind, note::STOPS | note::REPLACES);
    let mut cell =
        Cell::new(text, if kind == note::PASSES_ALL { Tint::Warning } else { tint }, !is_stopped);
    cell.sign = is_stopped.then_some(Sign::new("Hand")).or(crown(kind));
    cell
}

/// A column for each number that was sent, with the servers that it has reached, in their order.
pub(super) fn ways(config: &Config, deeds: &[Deed]) -> Figure {
    let hops = config.servers.min(TABLE_MAX) as usize;
    let rows = (0..hops).map(|place| (hop(place), None));
    let mut grid = Grid::with_rows(Phrase::new("visits"), rows.collect());
    grid.slots = EMPTY_SLOTS;
    let cell = |deed: &Deed| {
        let (id, tint) = match deed.kind {
            note::PASSES_ALL => ("visit-higher", Tint::Warning),
            note::COMES_BACK => ("visit-back", hue(config, deed.number)),
            note::PASSES_ON => ("visit-passes", hue(config, deed.number)),
            _ => ("visit-stops", Tint::Plain),
        };
        let words = Phrase::new(id).with("own", config.number(deed.server));
        let mut cell = Cell::new(words, tint, deed.kind != note::PASSES_ON);
        cell.sign = crown(deed.kind);
        Some(cell)
    };
    for number in numbers(config).filter(|number| deeds.iter().any(|deed| deed.number == *number)) {
        let mut cells: Vec<Option<Cell>> = way(deeds, number).map(cell).collect();
        cells.resize(hops, None);
        grid.columns.push(Column::new(name(number), cells));
    }
    Figure::Grid(grid)
}

/// What servers have done with a number since it was last sent.
fn way(deeds: &[Deed], number: u64) -> impl Iterator<Item = &Deed> {
    let start = deeds.iter().rposition(|deed| deed.kind == note::STARTS && deed.number == number);
    deeds[start.map_or(0, |place| place + 1)..].iter().filter(move |deed| deed.number == number)
}

fn crown(kind: u8) -> Option<Sign> {
    (kind == note::COMES_BACK).then_some(Sign::CROWN)
}

fn numbers(config: &Config) -> impl Iterator<Item = u64> {
    (1..=u64::from(config.servers)).rev()
}

fn name(number: u64) -> Phrase {
    Phrase::new("number").with("number", number)
}

fn hop(place: usize) -> Phrase {
    Phrase::new("hop").with("count", place as u64 + 1)
}
