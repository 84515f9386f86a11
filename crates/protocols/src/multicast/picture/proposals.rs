//! A table of the timestamps that the servers have proposed for each message, or of the numbers
//! that the sequencer has given.

use super::super::protocol_info::note;
use super::super::{Disk, Multicast};
use super::deliveries::Drawing;
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Tint};

/// A timestamp as a decimal: the clock, and the number of the server, which decides a tie.
fn stamp(id: &'static str, clock: Value, of: Value) -> Phrase {
    let server = if let Value::Node(node) = of { u64::from(node.0) + 1 } else { 0 };
    Phrase::new(id).with("clock", clock).with("server", server)
}

/// Once all have delivered every message, each column says its place in that order.
fn add_places(grid: &mut Grid, moment: &Illustrated<'_, Multicast>) {
    let (count, last) = (grid.columns.len(), moment.members.len());
    let is_done = |disk: &Disk| disk.deliveries as usize == count && disk.held_back.is_empty();
    let Some((.., disk)) = moment.nodes().next() else { return };
    if !moment.nodes().all(|it| is_done(it.2)) || moment.config.sabotage.ignore_proposals {
        return;
    }
    for (place, message) in (1_u64..).zip(disk.last_deliveries(count)) {
        let heading = Phrase::new("for").with("text", message.content.label());
        let mut open = grid.columns.iter_mut().filter(|it| it.quorum.is_none());
        if let Some(column) = open.find(|it| it.heading == heading) {
            column.quorum = Some(([last].into(), Phrase::new("goes").with("place", place)));
            column.quorum_tint = column.cells[last].as_ref().map_or(Tint::Good, |it| it.tint);
        }
    }
}

pub(super) fn grid(moment: &Illustrated<'_, Multicast>, drawing: &Drawing) -> Grid {
    let rows = moment.members.iter().map(|member| (Phrase::of(member.id), Some(member.id)));
    let rows = rows.chain([(Phrase::new("final"), None)]).collect();
    let (mut grid, last) = (Grid::with_rows(Phrase::new("proposals"), rows), moment.members.len());
    let kinds = [note::PROPOSES, note::AGREES, note::IGNORES_PROPOSALS, note::NUMBERS];
    for (_, node, told) in latest(moment.past.notes(&kinds)) {
        let [text, clock, third, _] = told.args;
        let (heading, tint) = (Phrase::new("for").with("text", text), drawing.tint(text));
        let (row, words) = match told.kind {
            note::PROPOSES => (node.index(), stamp("proposal", clock, node.into())),
            note::NUMBERS => (last, Phrase::new("number").with("number", third)),
            _ => (last, stamp("highest", clock, third)),
        };
        // Two messages may have the same text.
        let is_open = |it: &Column| it.heading == heading && it.cells[row].is_none();
        let place = grid.columns.iter().position(is_open).unwrap_or_else(|| {
            grid.columns.push(Column::new(heading, Vec::from_iter((0..=last).map(|_| None))));
            grid.columns.len() - 1
        });
        let cells = &mut grid.columns[place].cells;
        cells[row] = Some(Cell::new(words, tint, row == last));
        if let (note::AGREES, Value::Node(of)) = (told.kind, third)
            && let Some(Some(highest)) = cells.get_mut(of.index())
        {
            highest.filled = true;
        }
    }
    grid.slots = 2;
    add_places(&mut grid, moment);
    grid
}
