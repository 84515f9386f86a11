//! A table of the timestamps that the servers have proposed for each message, or of the numbers
//! that the sequencer has given.

use super::super::Multicast;
use super::super::protocol_info::note;
use super::deliveries::Drawing;
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase};

pub(super) fn grid(moment: &Illustrated<'_, Multicast>, drawing: &Drawing) -> Grid {
    let rows = moment.members.iter().map(|member| (Phrase::of(member.id), Some(member.id)));
    let rows = rows.chain([(Phrase::new("final"), None)]).collect();
    let (mut grid, last) = (Grid::with_rows(Phrase::new("proposals"), rows), moment.members.len());
    let kinds = [note::PROPOSES, note::AGREES, note::IGNORES_PROPOSALS, note::NUMBERS];
    for (_, node, told) in latest(moment.past.notes(&kinds)) {
        let [text, clock, third, _] = told.args;
        let (heading, tint) = (Phrase::new("for").with("text", text), drawing.tint(text));
        let (row, words) = match told.kind {
            note::PROPOSES => (node.index(), Phrase::new("proposes").with("clock", clock)),
            note::NUMBERS => (last, Phrase::new("number").with("number", third)),
            _ => (last, Phrase::new("highest").with("clock", clock).with("of", third)),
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
    grid
}
