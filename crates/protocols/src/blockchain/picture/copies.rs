//! Each miner's own copy of the chain, as a row of blocks.

use super::{Miner, RIVAL, trunk};
use crate::blockchain::Blockchain;
use crate::blockchain::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Tint};

/// How many heights are shown.
const HEIGHTS_MAX: u32 = 16;

/// A block that is not on the longest chain has another colour, and one that is ignored is marked.
pub(super) fn grid(moment: &Illustrated<'_, Blockchain>, miners: &[Miner<'_>]) -> Grid {
    let ids: Vec<_> = miners.iter().map(|it| it.id).collect();
    let mut grid = Grid::new(Phrase::new("copies"), &ids);
    let Some(longest) = miners.iter().max_by_key(|it| it.tip.height) else { return grid };
    let top = longest.tip.height;
    let first = top.saturating_sub(HEIGHTS_MAX) + 1;
    let column = |_| Column::new(Phrase::default(), alloc::vec![None; miners.len()]);
    grid.columns = (first..=top).map(column).collect();
    let ignored = moment.past.notes(&[note::IGNORES_BLOCK]);
    for (row, miner) in miners.iter().enumerate() {
        let mut put = |height: u32, cell| {
            let column = height.checked_sub(first).and_then(|it| grid.columns.get_mut(it as usize));
            column.into_iter().zip([cell]).for_each(|(it, cell)| it.cells[row] = Some(cell));
        };
        for (.., told) in ignored.iter().filter(|it| it.1 == miner.id) {
            let Value::Number(height) = told.args[0] else { continue };
            let cell = Cell::new(Phrase::new("cross"), Tint::Warning, true);
            put(u32::try_from(height).unwrap_or(0), cell);
        }
        for block in miner.blocks.back_from(miner.tip).take_while(|it| it.id.height >= first) {
            let counts = longest.blocks.is_on_chain(longest.tip, block.id);
            let tint = if counts { trunk() } else { RIVAL };
            put(block.id.height, Cell::new(Phrase::of(block.id.height), tint, true));
        }
    }
    let look = |id, tint| Cell::new(Phrase::new(id), tint, true);
    grid.key = Vec::from([
        look("counts", trunk()),
        look("is-rival", RIVAL),
        look("is-ignored", Tint::Warning),
    ]);
    grid
}
