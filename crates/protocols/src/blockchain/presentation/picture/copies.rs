//! The longest chain, and below it the copy of the selected or faulty miner, or else of the one
//! that is furthest behind.

use super::{BLOCKS_MAX, Miner, Moment, RIVAL, heading, trunk};
use crate::shared::presentation::board::{add_box, add_label, bare, part, struck};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};

/// How many heights are shown at each end of the stretch in which the copies differ.
const END: u32 = 4;
/// Blocks are never wider than in a row of so many.
const COLUMNS_MIN: usize = 7;

/// The heights from the last common block on. `None` stands for those that are left out.
fn heights(longest: &Miner<'_>, miner: &Miner<'_>) -> Vec<Option<u32>> {
    let mut own = miner.blocks.back_from(miner.tip).take(BLOCKS_MAX);
    let common = own.find(|block| longest.blocks.is_on_chain(longest.tip, block.id));
    let top = longest.tip.height;
    let first = common.map_or(0, |block| block.id.height).min(top.saturating_sub(END)).max(1);
    if top < first + 2 * END {
        return (first..=top).map(Some).collect();
    }
    (first..first + END).map(Some).chain([None]).chain((top + 2 - END..=top).map(Some)).collect()
}

pub(super) fn board(moment: &Moment<'_>, miners: &[Miner<'_>]) -> Tree {
    let mut board = Tree::new(Phrase::new("blocks"));
    let required = moment.subject.required.first().map(|node| &miners[node.index()]);
    let miner = required.or(miners.iter().min_by_key(|miner| miner.tip.height));
    let Some((miner, longest)) = miner.zip(miners.iter().max_by_key(|it| it.tip.height)) else {
        return board;
    };
    add_label(&mut board, [0, 6, 10, 28], Phrase::new("longest-chain"));
    add_label(&mut board, [0, 50, 10, 28], Phrase::new("copy-of").with("miner", miner.id));
    let (heights, mut before) = (heights(longest, miner), None);
    for (place, height) in heights.iter().enumerate() {
        let [left, width] = part([11, 89], place, heights.len().max(COLUMNS_MIN), 22);
        let Some(height) = *height else {
            add_label(&mut board, [left, 6, width, 28], Phrase::new("and-so-on"));
            before = None;
            continue;
        };
        let common = heading(height, trunk(), true);
        let upper = add_box(&mut board, [left, 10, width, 20], common.clone(), Vec::new(), None);
        let own =
            miner.blocks.back_from(miner.tip).take(BLOCKS_MAX).find(|it| it.id.height == height);
        let was_ignored = |name| miner.ignored.is_some_and(|it| it.value(name) == height.into());
        let (cell, line) = match own {
            Some(own) if longest.blocks.is_on_chain(longest.tip, own.id) => (common, None),
            Some(_) => (heading(height, RIVAL, true), Some("is-rival")),
            None if was_ignored("height") => {
                (heading(height, Tint::Warning, true), Some("is-ignored"))
            }
            None if was_ignored("parent") => {
                (struck(heading(height, Tint::Warning, false)), Some("is-missing"))
            }
            None => (struck(Cell::new(Phrase::default(), Tint::Quiet, false)), None),
        };
        let area = if line.is_some() { [left, 50, width, 28] } else { [left, 54, width, 20] };
        let pointer =
            cell.filled.then(|| bare(if own.is_some() { Tint::Plain } else { Tint::Warning }));
        let lower = add_box(&mut board, area, cell, Vec::new(), line.map(Phrase::new));
        if let Some((upper_parent, lower_parent)) = before.replace((upper, lower)) {
            board.arrows.push((upper, upper_parent, bare(Tint::Plain)));
            board.arrows.extend(pointer.map(|look| (lower, lower_parent, look)));
        }
    }
    board
}
