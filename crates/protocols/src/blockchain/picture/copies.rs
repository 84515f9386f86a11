//! Two copies of the chain: the longest, and below it that of the miner furthest behind.

use super::{Miner, RIVAL, trunk};
use crate::blockchain::Blockchain;
use crate::blockchain::protocol_info::note;
use crate::shared::declare::board::{add_box, add_label, bare, part, struck};
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Cell, Illustrated, Phrase, Tint, Tree};

/// How many heights are shown at each end of the stretch in which the copies differ.
const END: u32 = 4;
/// How many blocks of a miner's own branch are looked at.
const BRANCH_MAX: usize = 96;

/// The heights from the last common block on. `None` stands for those that are left out.
fn heights(longest: &Miner<'_>, last: &Miner<'_>) -> Vec<Option<u32>> {
    let mut own = last.blocks.back_from(last.tip).take(BRANCH_MAX);
    let common = own.find(|it| longest.blocks.is_on_chain(longest.tip, it.id));
    let top = longest.tip.height;
    let first = common.map_or(0, |it| it.id.height).min(top.saturating_sub(END)).max(1);
    if top < first + 2 * END {
        return (first..=top).map(Some).collect();
    }
    (first..first + END).map(Some).chain([None]).chain((top + 2 - END..=top).map(Some)).collect()
}

pub(super) fn board(moment: &Illustrated<'_, Blockchain>, miners: &[Miner<'_>]) -> Tree {
    let mut board = Tree::new(Phrase::new("blocks"));
    let longest = miners.iter().max_by_key(|it| it.tip.height);
    let Some((longest, last)) = longest.zip(miners.iter().min_by_key(|it| it.tip.height)) else {
        return board;
    };
    add_label(&mut board, [0, 6, 10, 28], Phrase::new("counts"));
    add_label(&mut board, [0, 50, 10, 28], Phrase::new("copy-of").with("miner", last.id));
    let ignored = moment.past.notes(&[note::IGNORES_BLOCK]).into_iter().rfind(|it| it.1 == last.id);
    let [ignored, lacked] = [0, 1].map(|arg| ignored.map(|it| it.2.args[arg]));
    let (heights, mut before) = (heights(longest, last), [None; 2]);
    for (place, height) in heights.iter().enumerate() {
        let [left, width] = part([11, 89], place, heights.len().max(7), 22);
        let Some(height) = *height else {
            add_label(&mut board, [left, 6, width, 28], Phrase::new("and-so-on"));
            before = [None; 2];
            continue;
        };
        let named =
            |tint, filled| Cell::new(Phrase::new("block").with("height", height), tint, filled);
        let upper =
            add_box(&mut board, [left, 10, width, 20], named(trunk(), true), Vec::new(), None);
        let own =
            last.blocks.back_from(last.tip).take(BRANCH_MAX).find(|it| it.id.height == height);
        let is_it = |it: Option<Value>| it == Some(height.into());
        let (cell, line) = match own {
            Some(it) if longest.blocks.is_on_chain(longest.tip, it.id) => {
                (named(trunk(), true), None)
            }
            Some(_) => (named(RIVAL, true), Some("is-rival")),
            None if is_it(ignored) => (named(Tint::Warning, true), Some("is-ignored")),
            None if is_it(lacked) => (struck(named(Tint::Warning, false)), Some("is-missing")),
            None => (struck(Cell::new(Phrase::default(), Tint::Quiet, false)), None),
        };
        let area = if line.is_some() { [left, 50, width, 28] } else { [left, 54, width, 20] };
        let look =
            cell.filled.then(|| bare(if own.is_some() { Tint::Plain } else { Tint::Warning }));
        let lower = add_box(&mut board, area, cell, Vec::new(), line.map(Phrase::new));
        board.arrows.extend(before[0].map(|to| (upper, to, bare(Tint::Plain))));
        board.arrows.extend(before[1].zip(look).map(|(to, look)| (lower, to, look)));
        before = [Some(upper), Some(lower)];
    }
    board
}
