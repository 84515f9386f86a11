//! The picture: the tree of all blocks, with each miner at the block on which it builds.

use super::Blockchain;
use super::block_tree::BlockTree;
use super::message::{Block, BlockId, Payment};
use super::node_state::Node;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Branch, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Tree,
};

/// How many heights are shown, and how many blocks of one miner's tree are looked at.
const HEIGHTS_MAX: u32 = 24;
const BLOCKS_MAX: usize = 96;
/// How many payments of a block are listed.
const PAYMENTS_MAX: usize = 2;

/// What a miner knows; while it is down, what its disk has.
struct Miner<'a> {
    id: NodeId,
    blocks: &'a BlockTree,
    /// The end of the public chain that it follows, and that of its secret one.
    tip: BlockId,
    secret_tip: Option<BlockId>,
}

pub(super) fn illustrate(moment: &Illustrated<'_, Blockchain>) -> Illustration {
    let (mut picture, mut miners, mut places) = (Illustration::default(), Vec::new(), Vec::new());
    for (column, (member, node, disk)) in (0..).zip(moment.nodes()) {
        let blocks = node.map_or(&disk.blocks, |node| &node.blocks);
        let tip = node.map_or_else(|| blocks.longest(), |node| node.tip);
        let secret_tip = node.and_then(|node| node.secret.as_ref()).map(|secret| secret.tip);
        let miner = Miner { id: member.id, blocks, tip, secret_tip };
        picture.cards.push(card(&miner, node, moment.config.attacker() == Some(member.id)));
        miners.push(miner);
        // A zigzag leaves space for messages in a flat area.
        places.push([column, column % 2]);
    }
    picture.structure = Structure::Places(places);
    picture.traces = Some(Vec::new());
    picture.figure = Some(Figure::Tree(tree(&miners)));
    picture.figure_place = FigurePlace::Below(56);
    picture
}

fn card(miner: &Miner<'_>, node: Option<&Node>, attacks: bool) -> Card {
    let mut card = match attacks {
        true => Card::new(Sign::new("VenetianMask"), Some(Phrase::new("attacker"))),
        false => {
            let name = Phrase::new("miner").with("number", miner.id.0 + 1);
            Card::new(Sign::new("Pickaxe"), Some(name))
        }
    };
    card.tint = Some(Tint::node(miner.id));
    card.status = Some(match miner.secret_tip {
        Some(_) => Phrase::new("mines-in-secret"),
        None => Phrase::new("mines").with("height", miner.tip.height + 1),
    });
    // The first payment that it would put into its next block.
    let next = node.and_then(|node| {
        let open = node.mempool.open.iter().take(BLOCKS_MAX).map(|place| node.payments[*place]);
        let mut payments = node.secret.iter().map(|secret| secret.payment).chain(open);
        payments.find(|it| !node.blocks.is_spent(miner.secret_tip.unwrap_or(node.tip), it.coin))
    });
    card.rows.push(next.map_or(Row::memory("pending", Content::Nothing), |payment| {
        let to = Phrase::new("to").with("receiver", payment.receiver());
        let tint = if payment.to_shop { Tint::Good } else { Tint::Warning };
        Row::new(Phrase::new("coin").with("coin", payment.coin), Content::Words(to, tint))
    }));
    card
}

fn tree(miners: &[Miner<'_>]) -> Tree {
    let highest =
        miners.iter().filter_map(|it| it.blocks.iter().next_back()).map(|it| it.id.height);
    let lowest = highest.max().unwrap_or(0).saturating_sub(HEIGHTS_MAX);
    let known = miners.iter().flat_map(|miner| miner.blocks.iter().rev().take(BLOCKS_MAX));
    let key = |id: BlockId| (id.height, id.found_at, id.miner);
    let shown = known.filter(|block| block.id.height >= lowest);
    let blocks: BTreeMap<_, &Block> = shown.map(|block| (key(block.id), block)).collect();
    let (mut tree, mut places) = (Tree::new(Phrase::new("blocks")), BTreeMap::new());
    tree.points_back = true;
    if lowest == 0 {
        places.insert(BlockId::default(), 0);
        tree.branches.push(Branch::new(Cell::new(Phrase::new("genesis"), Tint::Plain, true), None));
    }
    for block in blocks.values() {
        let parent = places.get(&block.parent).copied();
        if parent.is_some() || block.id.height == lowest {
            let begins_branch = parent.is_none_or(|parent| tree.branches[parent].cell.filled);
            places.insert(block.id, tree.branches.len());
            tree.branches.push(branch(miners, block, parent, begins_branch));
        }
    }
    for miner in miners {
        if let Some(place) = places.get(&miner.secret_tip.unwrap_or(miner.tip)) {
            tree.branches[*place].nodes.push(miner.id);
        }
    }
    tree
}

/// A block is filled if a miner follows a public chain that has it.
fn branch(miners: &[Miner<'_>], block: &Block, parent: Option<usize>, begins: bool) -> Branch {
    let BlockId { height, miner, .. } = block.id;
    let followers = miners.iter().filter(|it| it.blocks.is_on_chain(it.tip, block.id));
    let top = followers.map(|follower| follower.tip.height).max();
    let is_secret =
        |it: &Miner<'_>| it.secret_tip.is_some_and(|tip| it.blocks.is_on_chain(tip, block.id));
    let heading = Phrase::new("block").with("height", height);
    let mut branch = Branch::new(Cell::new(heading, Tint::node(miner), top.is_some()), parent);
    branch.cell.above = Some(Phrase::new("by").with("miner", miner));
    let line = |payment: &Payment| {
        Phrase::new("payment").with("coin", payment.coin).with("receiver", payment.receiver())
    };
    branch.lines = block.payments.iter().take(PAYMENTS_MAX).map(line).collect();
    if let Some(more @ 1..) = block.payments.len().checked_sub(PAYMENTS_MAX) {
        branch.lines.push(Phrase::new("more").with("count", more as u64));
    }
    branch.remark = match top {
        Some(top) if !block.payments.is_empty() => {
            Some(Phrase::new("confirmations").with("count", top + 1 - height))
        }
        None if begins && miners.iter().any(is_secret) => Some(Phrase::new("secret")),
        None if begins => Some(Phrase::new("abandoned")),
        Some(_) | None => None,
    };
    branch
}
