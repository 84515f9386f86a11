//! Boards: boxes with the things that are in them, at places that are given in percent.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Sign, Tint, Tree};

/// Adds a box with its left and upper edge, its width and its height. Returns its place.
pub(crate) fn add_box(
    board: &mut Tree,
    area: [usize; 4],
    heading: Cell,
    chips: Vec<Cell>,
    line: Option<Phrase>,
) -> usize {
    let mut branch = Branch::new(heading, None);
    branch.area = Some(area.map(|it| u8::try_from(it.min(100)).unwrap_or(0)));
    (branch.chips, branch.lines) = (chips, line.into_iter().collect());
    board.branches.push(branch);
    board.branches.len() - 1
}

/// Adds a few words without a box.
pub(crate) fn add_label(board: &mut Tree, area: [usize; 4], words: Phrase) {
    add_box(board, area, Cell::new(words, Tint::Plain, false), Vec::new(), None);
}

/// Where one of so many equal parts of a stretch begins, and how long it is. The gaps take this
/// percentage of each.
pub(crate) fn part(
    [from, length]: [usize; 2],
    place: usize,
    count: usize,
    gap: usize,
) -> [usize; 2] {
    let whole = (count * 100).saturating_sub(gap).max(1);
    [from + length * 100 * place / whole, (length * (100 - gap) / whole).max(1)]
}

/// A place for a chip that is not there.
pub(crate) fn slot() -> Cell {
    Cell::new(Phrase::default(), Tint::Quiet, false)
}

/// The first chips of a queue among so many places, with its head at the right.
pub(crate) fn in_line(chips: impl Iterator<Item = Cell>, places: usize) -> Vec<Cell> {
    let mut all: Vec<Cell> = chips.chain(core::iter::repeat_with(slot)).take(places).collect();
    all.reverse();
    all
}

/// The same cell, struck out.
pub(crate) fn struck(mut cell: Cell) -> Cell {
    cell.is_struck = true;
    cell
}

/// The same cell with words above it.
pub(crate) fn captioned(mut cell: Cell, words: Option<Phrase>) -> Cell {
    cell.above = words;
    cell
}

/// The same cell with a sign before its text.
pub(crate) fn signed(mut cell: Cell, sign: Sign) -> Cell {
    cell.sign = Some(sign);
    cell
}

/// An arrow without words.
pub(crate) fn bare(tint: Tint) -> Cell {
    Cell::new(Phrase::default(), tint, true)
}
