//! All blocks that a miner knows. Each has a parent, so they form a tree, and each leaf is the end
//! of a chain.

use super::message::{Block, BlockId, Payment};
use crate::shared::collections::shared_map::SharedMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// The blocks. The parent of each of them is there, too; only the first block of all is not kept.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct BlockTree {
    entries: SharedMap<BlockId, Entry>,
    /// Each payment with each block that has it, on whichever chain.
    payments: SharedMap<(u32, BlockId, Payment), ()>,
}

/// A block, and what spares a walk along its whole chain.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Entry {
    block: Block,
    /// A block further back on its chain. By these jumps any other one is found in a logarithmic
    /// number of steps (Myers, "An applicative random-access stack", 1983).
    jump: BlockId,
    /// How many blocks of its chain are of the same miner, with this one.
    of_its_miner: u32,
}

impl BlockTree {
    /// Adds a block whose parent is there.
    pub(super) fn insert(&mut self, block: Block) {
        let Block { id, parent, .. } = block;
        let near = self.jump_from(parent);
        let far = self.jump_from(near);
        let are_equally_long = parent.height - near.height == near.height - far.height;
        let jump = if are_equally_long { far } else { parent };
        let of_its_miner = self.count_of(id.miner, parent) + 1;
        for payment in &block.payments {
            self.payments.insert((payment.coin, id, *payment), ());
        }
        self.entries.insert(id, Entry { block, jump, of_its_miner });
    }

    pub(super) fn has(&self, id: BlockId) -> bool {
        id == BlockId::default() || self.entries.get(id).is_some()
    }

    pub(super) fn get(&self, id: BlockId) -> Option<&Block> {
        self.entries.get(id).map(|entry| &entry.block)
    }

    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    /// All blocks, by their heights.
    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &Block> {
        self.entries.iter().map(|(_, entry)| &entry.block)
    }

    /// How many blocks this miner has found on the chain that ends with `tip`.
    pub(super) fn count_of(&self, miner: NodeId, tip: BlockId) -> u32 {
        let last = self.back_from(tip).find(|block| block.id.miner == miner);
        last.and_then(|block| self.entries.get(block.id)).map_or(0, |entry| entry.of_its_miner)
    }

    /// Whether this block is on the chain that ends with `tip`.
    pub(super) fn is_on_chain(&self, tip: BlockId, id: BlockId) -> bool {
        let mut at = tip;
        while at.height > id.height {
            let Some(Entry { block, jump, .. }) = self.entries.get(at) else { return false };
            at = if jump.height >= id.height { *jump } else { block.parent };
        }
        at == id
    }

    fn jump_from(&self, id: BlockId) -> BlockId {
        self.entries.get(id).map(|entry| entry.jump).unwrap_or_default()
    }

    /// The chain that ends with this block, from there back to its beginning.
    pub(super) fn back_from(&self, tip: BlockId) -> impl Iterator<Item = &Block> {
        core::iter::successors(self.get(tip), |block| self.get(block.parent))
    }

    /// The last block of the longest chain. Of several the one that was found first.
    pub(super) fn longest(&self) -> BlockId {
        let Some((last, _)) = self.entries.iter().next_back() else { return BlockId::default() };
        let first = BlockId { height: last.height, ..BlockId::default() };
        let highest = self.entries.iter_from(first).map(|(id, _)| *id);
        highest.max_by_key(|id| core::cmp::Reverse(id.found_at)).unwrap_or(*last)
    }

    /// The last block that two chains share.
    pub(super) fn common_ancestor(&self, one: BlockId, other: BlockId) -> BlockId {
        let (mut one, mut other) = (one, other);
        while one != other {
            let higher = if one.height >= other.height { &mut one } else { &mut other };
            let Some(block) = self.get(*higher) else { return BlockId::default() };
            *higher = block.parent;
        }
        one
    }

    /// The blocks of the chain that ends with `tip` that are not on the other one, the last first.
    pub(super) fn not_on(&self, tip: BlockId, other: BlockId) -> impl Iterator<Item = &Block> {
        let shared = self.common_ancestor(tip, other);
        self.back_from(tip).take_while(move |block| block.id != shared)
    }

    /// The payments with this coin on the chain that ends with `tip`, and their blocks, by height.
    pub(super) fn spends(
        &self,
        tip: BlockId,
        coin: u32,
    ) -> impl Iterator<Item = (BlockId, Payment)> {
        let first = (coin, BlockId::default(), Payment { coin, to_shop: false });
        let later = self.payments.iter_from(first).map(|(spend, ())| spend);
        let all = later.take_while(move |(spent, ..)| *spent == coin);
        all.map(|(_, id, payment)| (*id, *payment))
            .filter(move |(id, _)| self.is_on_chain(tip, *id))
    }

    /// Whether this coin is spent on the chain that ends with `tip`.
    pub(super) fn is_spent(&self, tip: BlockId, coin: u32) -> bool {
        self.spends(tip, coin).next().is_some()
    }

    /// The block with this payment on the chain that ends with `tip`.
    pub(super) fn block_of(&self, tip: BlockId, payment: Payment) -> Option<BlockId> {
        self.spends(tip, payment.coin).find(|(_, other)| *other == payment).map(|(id, _)| id)
    }

    /// Up to `count` blocks that end with this one, the first one first.
    pub(super) fn last_blocks(&self, last: BlockId, count: usize) -> Vec<Block> {
        let mut blocks: Vec<Block> = self.back_from(last).take(count).cloned().collect();
        blocks.reverse();
        blocks
    }
}
