//! The tree of all blocks, with each miner at the block on which it builds. A chain has the colour
//! of the last payment in it, and of two branches each has its own.

use super::{BLOCKS_MAX, Miner, RIVAL, chip, heading, trunk};
use crate::blockchain::message::{Block, BlockId, Payment};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tint, Tree};

const HEIGHTS_MAX: u32 = 24;
/// How many payments of a block are listed.
const PAYMENTS_MAX: usize = 2;
/// Among more blocks than these, those with nothing to tell are bare numbers.
const WORDY_BLOCKS_MAX: usize = 10;

/// What a block that is drawn hands on to those after it.
#[derive(Clone, Copy)]
struct Lineage {
    /// Its place among the branches of the tree.
    place: usize,
    tint: Tint,
    /// The height of the last block with payments up to this one, if it pays the shop.
    paid_at: Option<u32>,
}

pub(super) fn tree(miners: &[Miner<'_>], confirmations: u32) -> Tree {
    let known = miners.iter().flat_map(|miner| miner.blocks.iter().rev().take(BLOCKS_MAX));
    let known: Vec<&Block> = known.collect();
    let highest = known.iter().map(|block| block.id.height).max().unwrap_or(0);
    let lowest = highest.saturating_sub(HEIGHTS_MAX);
    let key = |id: BlockId| (id.height, id.found_at, id.miner);
    let shown = known.into_iter().filter(|block| block.id.height >= lowest);
    let blocks: BTreeMap<_, &Block> = shown.map(|block| (key(block.id), block)).collect();
    let (mut tree, mut lineages) = (Tree::new(Phrase::new("blocks")), BTreeMap::new());
    tree.points_back = true;
    let root = Lineage { place: 0, tint: trunk(), paid_at: None };
    if lowest == 0 {
        lineages.insert(BlockId::default(), root);
        tree.branches.push(Branch::new(Cell::new(Phrase::new("genesis"), trunk(), true), None));
    }
    for block in blocks.values() {
        let parent = lineages.get(&block.parent).copied();
        if parent.is_none() && block.id.height != lowest {
            continue;
        }
        let mut rivals =
            blocks.values().filter(|it| it.parent == block.parent && it.id != block.id);
        let is_later = rivals.clone().any(|rival| key(rival.id) < key(block.id));
        let own = lineage(block, parent.unwrap_or(root), is_later, tree.branches.len());
        lineages.insert(block.id, own);
        let begins_branch = parent.is_none_or(|parent| tree.branches[parent.place].cell.filled);
        let is_contested = rivals.any(|rival| depth(miners, rival.id).is_some());
        let mut branch = branch(miners, block, own.tint, begins_branch);
        branch.parents.extend(parent.map(|parent| parent.place));
        let is_worth_counting =
            |depth: &u32| !block.payments.is_empty() || is_contested && *depth >= confirmations;
        let counted = depth(miners, block.id).filter(is_worth_counting);
        branch.remark =
            branch.remark.or(counted.map(|it| Phrase::new("confirmations").with("count", it)));
        let count = own.paid_at.map_or(0, |height| block.id.height + 1 - height);
        if blocks.len() >= WORDY_BLOCKS_MAX && branch.lines.is_empty() && branch.remark.is_none() {
            branch.cell.text = Phrase::of(block.id.height);
            branch.cell.above = None;
        } else if (2..=confirmations).contains(&count) && branch.cell.filled {
            branch.cell.above = Some(Phrase::new("confirms").with("count", count));
            tree.key = Vec::from([Cell::new(Phrase::new("confirming"), Tint::Good, true)]);
        }
        tree.branches.push(branch);
    }
    for miner in miners {
        if let Some(base) = lineages.get(&miner.secret_tip.unwrap_or(miner.tip)) {
            add_miner(&mut tree, miner, base.place);
        }
    }
    tree
}

/// A miner with a payment for its next block stands at that block, which is hollow until it is
/// found. Miners with the same base and the same payment share it.
fn add_miner(tree: &mut Tree, miner: &Miner<'_>, base: usize) {
    let Some(chip) = miner.payment.map(chip) else {
        return tree.branches[base].nodes.push(miner.id);
    };
    let mut cell = Cell::new(Phrase::new("next-block"), chip.tint, false);
    cell.above = Some(Phrase::new(if miner.secret_tip.is_some() { "in-secret" } else { "mined" }));
    let is_same =
        |it: &&mut Branch| it.cell == cell && it.parents == [base] && it.chips.contains(&chip);
    if let Some(shared) = tree.branches.iter_mut().find(is_same) {
        return shared.nodes.push(miner.id);
    }
    let mut next = Branch::new(cell, Some(base));
    next.lines.push(chip.text.clone());
    next.chips.push(chip);
    next.awaited.push(base);
    next.nodes.push(miner.id);
    tree.branches.push(next);
}

/// Whether the payments that are listed for a block have the same coin.
fn spends_twice(block: &Block) -> bool {
    matches!(&block.payments[..], [first, second, ..] if first.coin == second.coin)
}

/// Of two blocks with the same parent, the later one takes another colour.
fn lineage(block: &Block, parent: Lineage, is_later: bool, place: usize) -> Lineage {
    let (tint, paid_at) = match block.payments.first() {
        Some(_) if spends_twice(block) => (parent.tint, None),
        Some(&payment) => (chip(payment).tint, payment.to_shop.then_some(block.id.height)),
        None if is_later => (if parent.tint == RIVAL { trunk() } else { RIVAL }, parent.paid_at),
        None => (parent.tint, parent.paid_at),
    };
    Lineage { place, tint, paid_at }
}

/// How many confirmations a block has on the longest public chain with it that a miner follows.
fn depth(miners: &[Miner<'_>], block: BlockId) -> Option<u32> {
    let followers = miners.iter().filter(|miner| miner.blocks.is_on_chain(miner.tip, block));
    followers.map(|follower| follower.tip.height + 1 - block.height).max()
}

/// A block is filled if a miner follows a public chain that has it.
fn branch(miners: &[Miner<'_>], block: &Block, tint: Tint, begins_branch: bool) -> Branch {
    let is_followed = depth(miners, block.id).is_some();
    let is_secret = miners
        .iter()
        .any(|miner| miner.secret_tip.is_some_and(|tip| miner.blocks.is_on_chain(tip, block.id)));
    let tint = if is_followed || is_secret { tint } else { Tint::Quiet };
    let mut branch = Branch::new(heading(block.id.height, tint, is_followed), None);
    branch.cell.above = Some(Phrase::new("found-by").with("miner", block.id.miner));
    branch.chips = block.payments.iter().copied().take(PAYMENTS_MAX).map(chip).collect();
    branch.lines = branch.chips.iter().map(|chip| chip.text.clone()).collect();
    if let Some(more @ 1..) = block.payments.len().checked_sub(PAYMENTS_MAX) {
        branch.lines.push(Phrase::new("more-payments").with("count", more as u64));
    }
    branch.remark = if is_followed {
        spends_twice(block).then(|| Phrase::new("spent-twice"))
    } else if is_secret {
        begins_branch.then(|| Phrase::new("secret"))
    } else {
        undone(miners, block).or_else(|| begins_branch.then(|| Phrase::new("abandoned")))
    };
    branch
}

/// Says which payments to the shop were lost with an abandoned block. Another block may have some.
fn undone(miners: &[Miner<'_>], block: &Block) -> Option<Phrase> {
    let is_lost = |payment: &&Payment| {
        payment.to_shop
            && miners.iter().all(|miner| miner.blocks.block_of(miner.tip, **payment).is_none())
    };
    let lost: Vec<&Payment> = block.payments.iter().filter(is_lost).collect();
    match lost[..] {
        [] => None,
        _ if lost.len() == block.payments.len() => Some(Phrase::new("undone")),
        [first, ..] => Some(
            Phrase::new("partly-undone").with("coin", first.coin).with("count", lost.len() as u64),
        ),
    }
}
