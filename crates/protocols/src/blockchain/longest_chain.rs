//! The longest chain counts (Nakamoto 2008 §5).

use super::block_tree::BlockTree;
use super::message::{Block, BlockId, Message};
use super::node_state::Node;
use super::protocol_info::note;
use super::{Blockchain, attacker, mempool, mining, payments};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note};

/// How many blocks a miner sends at once.
pub(super) const BLOCKS_PER_MESSAGE: u32 = 10;

/// Whether the miner has heard of a much longer chain, and is still fetching it. That can take so
/// long that it finds several blocks of its own, which count for nothing.
pub(super) fn is_far_behind(node: &Node) -> bool {
    node.waiting.iter().any(|block| block.id.height > node.tip.height + BLOCKS_PER_MESSAGE)
}

pub(super) fn send_to_all(message: &Message, cx: &mut impl Cx<Blockchain>) {
    let others = (0..cx.config().miners).map(NodeId).filter(|node| *node != cx.me());
    let others: Vec<NodeId> = others.collect();
    others.into_iter().for_each(|node| cx.send(node, message.clone()));
}

/// Another miner lacks blocks, or wants to know the end of the longest chain.
pub(super) fn on_question(
    node: &Node,
    from: NodeId,
    last: Option<BlockId>,
    cx: &mut impl Cx<Blockchain>,
) {
    let Some(last) = last else {
        let tip = node.blocks.get(node.tip).cloned();
        tip.into_iter().for_each(|block| cx.send(from, Message::Block(block)));
        return;
    };
    let blocks = node.blocks.last_blocks(last, BLOCKS_PER_MESSAGE as usize);
    if !blocks.is_empty() {
        cx.send(from, Message::Blocks(blocks));
    }
}

/// Blocks have arrived. If a parent is missing, the miner asks the sender for it, and keeps the
/// block until then.
pub(super) fn on_blocks(
    node: &mut Node,
    from: NodeId,
    blocks: Vec<Block>,
    cx: &mut impl Cx<Blockchain>,
) {
    let first = blocks.first().map(|block| (block.id, block.parent));
    let new = blocks.into_iter().filter(|block| !node.blocks.has(block.id));
    let new: Vec<Block> = new.filter(|block| !node.waiting.contains(block)).collect();
    node.waiting.extend(new);
    let Some((id, parent)) = first else { return };
    if !node.blocks.has(parent) {
        if cx.config().sabotage.ignore_gaps {
            node.waiting.clear();
            cx.note(|| Note::new(note::IGNORES_BLOCK, &[id.height.into(), parent.height.into()]));
        } else {
            cx.note(|| Note::new(note::LACKS_PARENT, &[id.height.into(), parent.height.into()]));
            cx.send(from, Message::AskForBlocks { last: Some(parent) });
        }
    }
    let mut best: Option<BlockId> = None;
    while let Some(place) = node.waiting.iter().position(|it| node.blocks.has(it.parent)) {
        let block = node.waiting.remove(place);
        best = best.filter(|best| best.height >= block.id.height).or(Some(block.id));
        accept(node, block, cx);
    }
    if let Some(best) = best {
        choose_chain(node, best, cx);
    }
}

/// A block whose parent is there.
fn accept(node: &mut Node, block: Block, cx: &mut impl Cx<Blockchain>) {
    for payment in &block.payments {
        mempool::add(node, *payment);
    }
    node.blocks.insert(block.clone());
    cx.save(block);
}

/// The miner follows a new chain if it is longer than the one that it has followed so far. If both
/// are equally long, it stays on the first one.
fn choose_chain(node: &mut Node, new: BlockId, cx: &mut impl Cx<Blockchain>) {
    let args = [new.height.into(), new.miner.into()];
    if new.height <= node.tip.height {
        cx.note(|| Note::new(note::KEEPS_CHAIN, &args));
        return;
    }
    let is_other_chain = abandoned_blocks(&node.blocks, node.tip, new) > 0;
    if is_other_chain && cx.config().sabotage.keep_first_chain {
        cx.note(|| Note::new(note::IGNORES_LONGER_CHAIN, &args));
        return;
    }
    follow(node, new, cx);
}

/// From now on the miner looks for a block that comes after this one.
pub(super) fn follow(node: &mut Node, tip: BlockId, cx: &mut impl Cx<Blockchain>) {
    let old = core::mem::replace(&mut node.tip, tip);
    let abandoned = abandoned_blocks(&node.blocks, old, tip);
    if abandoned > 0 && tip.miner != cx.me() {
        let args = [tip.miner.into(), tip.height.into(), abandoned.into()];
        cx.note(|| Note::new(note::REORGANIZES, &args));
    }
    payments::take_back_abandoned(node, old, cx);
    payments::look_for_confirmed(node, cx);
    attacker::on_longer_chain(node, cx);
    // An attacker may have gone over to his own chain by now.
    if node.secret.is_none() && node.tip == tip {
        mining::begin(cx);
    }
}

/// How many blocks of the old chain are not on the new one.
fn abandoned_blocks(blocks: &BlockTree, old: BlockId, new: BlockId) -> u32 {
    old.height - blocks.common_ancestor(old, new).height
}
