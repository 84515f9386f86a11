//! The texts of a grid. A grid is measured twice and drawn in every frame, so they are said once.

use crate::input::shown_run::ShownRun;
use crate::input::target::{Part, Place, Target};
use crate::pointing::columns::heading_label;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid};

/// The texts of a column.
pub(super) struct ColumnTexts {
    pub(super) heading: String,
    /// What its quorum and the line after it mean.
    pub(super) quorum: Option<String>,
    pub(super) line: Option<String>,
    /// One for each row. It is `None` for an empty slot, and for a narrow cell unless a step is
    /// about it.
    pub(super) cells: Vec<Option<CellTexts>>,
}

#[derive(Clone)]
pub(super) struct CellTexts {
    pub(super) above: Option<String>,
    pub(super) text: String,
}

impl ColumnTexts {
    pub(super) fn new(run: &ShownRun<'_>, grid: &Grid, column: &Column) -> Self {
        let heading = run.say(&column.heading);
        // Most cells are copies of the one above them.
        let mut last: Option<(&Cell, CellTexts)> = None;
        let mut cells = Vec::with_capacity(column.cells.len());
        for (cell, (_, node)) in column.cells.iter().zip(&grid.rows) {
            let Some(cell) = cell else {
                cells.push(None);
                continue;
            };
            last.take_if(|(known, _)| known.text != cell.text || known.above != cell.above);
            let (_, texts) = last.get_or_insert_with(|| {
                let above = cell.above.as_ref().map(|above| run.say(above));
                (cell, CellTexts { above, text: run.say(&cell.text) })
            });
            let is_shown = !cell.is_narrow
                || run.names_anywhere(&texts.text)
                || points_at_cell(run, *node, &heading);
            cells.push(is_shown.then(|| texts.clone()));
        }
        let quorum = column.quorum.as_ref().map(|(_, meaning)| run.say(meaning));
        let line = column.line_after.as_ref().map(|meaning| run.say(meaning));
        Self { heading, quorum, line, cells }
    }
}

/// Whether a step names a cell by the node of its row and the heading of its column.
fn points_at_cell(run: &ShownRun<'_>, node: Option<NodeId>, heading: &str) -> bool {
    run.targets().any(|target| {
        let Some(Place::Label(label)) = target.place else { return false };
        let column = Target { place: heading_label(label).map(Place::Label), ..target };
        target.part == Part::Figure(node) && run.is_named(&column, heading, false)
    })
}
