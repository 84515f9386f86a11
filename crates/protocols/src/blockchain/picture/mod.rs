//! The picture: the tree of all blocks, with each miner at the block on which it builds. A chain
//! has the colour of the last payment in it, and of two branches each has its own. A miner with a
//! payment for its next block stands at that block, which is hollow until it is found. The focuses
//! show the chain large, the payments with one coin, its way, or two copies.

mod coins;
mod copies;

use super::Blockchain;
use super::block_tree::BlockTree;
use super::message::{Block, BlockId, Payment};
use super::node_state::Node;
use super::protocol_info::note;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Branch, Card, Cell, Figure, FigurePlace, Illustrated, Illustration, Phrase, Sign, Structure,
    Tint, Tree,
};
use faultline_kernel::{NodeId, ShortText, Value};

/// How many heights are shown, and how many blocks of one miner's tree are looked at.
const HEIGHTS_MAX: u32 = 24;
const BLOCKS_MAX: usize = 96;
/// How many payments of a block are listed.
const PAYMENTS_MAX: usize = 2;
/// So many miners stand in one row, and so many blocks have space for all their words.
const ROW_MAX: usize = 5;
const WORDY_BLOCKS_MAX: usize = 10;
/// Where a payment needs so few confirmations, their blocks have space for the word.
const SPELT_OUT_MAX: u32 = 2;
/// The colour of a branch that leaves the trunk.
const RIVAL: Tint = Tint::Hue(2);

/// What a miner knows; while it is down, what its disk has.
struct Miner<'a> {
    id: NodeId,
    blocks: &'a BlockTree,
    /// The end of the public chain that it follows, and that of its secret one.
    tip: BlockId,
    secret_tip: Option<BlockId>,
}

/// What a block that is drawn hands on to those after it.
#[derive(Clone, Copy)]
struct Lineage {
    /// Its place among the branches of the tree.
    place: usize,
    tint: Tint,
    /// The height of the last block with payments up to this one, if it pays the shop.
    paid_at: Option<u32>,
    has_child: bool,
}

pub(super) fn illustrate(moment: &Illustrated<'_, Blockchain>) -> Illustration {
    let mut miners = Vec::new();
    for (member, node, disk) in moment.nodes() {
        let blocks = node.map_or(&disk.blocks, |node| &node.blocks);
        let tip = node.map_or_else(|| blocks.longest(), |node| node.tip);
        let secret_tip = node.and_then(|node| node.secret.as_ref()).map(|secret| secret.tip);
        miners.push(Miner { id: member.id, blocks, tip, secret_tip });
    }
    let (mut tree, mut picture) =
        (tree(&miners, moment.config.confirmations), Illustration::default());
    let ignored = moment.past.notes(&[note::IGNORES_BLOCK]);
    for (miner, (_, node, _)) in miners.iter().zip(moment.nodes()) {
        let mut card = card(miner, &tree, moment.config.attacker() == Some(miner.id));
        let ignored = ignored.iter().rfind(|it| it.1 == miner.id).map(|it| it.2.args[0]);
        if let Some(Value::Number(height)) = ignored
            && height > miner.tip.height.into()
        {
            card.status = Some(Phrase::new("ignores").with("height", height));
            card.tint = Some(Tint::Warning);
        }
        if let Some(payment) = node.and_then(|it| next(miner, it)) {
            (card.status, card.tint) = (Some(words(&payment)), Some(tint(&payment)));
            card.is_filled = true;
            move_to_next_block(&mut tree, miner, &payment);
        }
        if moment.focus == "coins" {
            (card.rows, card.is_filled) = (coins::rows(node), false);
            card.status = Some(Phrase::new("has-heard"));
            node.into_iter().for_each(|node| coins::add_dropped(&mut tree, miner, node));
        }
        picture.cards.push(card);
    }
    if moment.focus == "chain" {
        shorten(&mut tree);
    }
    // A zigzag leaves space for messages in a flat area.
    let (rows, share) = match moment.focus {
        "chain" if miners.len() <= ROW_MAX => (1, 76),
        "copies" if miners.len() <= ROW_MAX => (1, 70),
        "coins" if miners.len() <= ROW_MAX => (1, 68),
        _ => (2, 62),
    };
    let places = (0..=u8::MAX).take(miners.len()).map(|column| [column, column % rows]);
    picture.structure = Structure::Places(places.collect());
    picture.traces = Some(Vec::new());
    picture.figure = Some(match moment.focus {
        "copies" => Figure::Tree(copies::board(moment, &miners)),
        "coin" => Figure::Tree(coins::board(moment)),
        _ => Figure::Tree(tree),
    });
    picture.figure_place =
        if moment.focus == "coin" { FigurePlace::Alone } else { FigurePlace::Below(share) };
    (picture.has_quiet_clients, picture.has_much_traffic) = (true, true);
    picture.stage_needed = Some([780, 460]);
    picture
}

/// In a long chain, blocks with nothing to tell are bare numbers, so that they can be counted.
fn shorten(tree: &mut Tree) {
    if tree.branches.len() <= WORDY_BLOCKS_MAX {
        return;
    }
    tree.key.clear();
    for branch in tree.branches.iter_mut().filter(|it| it.lines.is_empty() && it.remark.is_none()) {
        if branch.cell.text.id == Some("block") {
            (branch.cell.text.id, branch.cell.above) = (Some("height"), None);
        }
    }
}

/// A miner has the colour of the block on which it builds.
fn card(miner: &Miner<'_>, tree: &Tree, attacks: bool) -> Card {
    let mut card = match attacks {
        true => Card::new(Sign::new("VenetianMask"), Some(Phrase::new("attacker"))),
        false => {
            let name = Phrase::new("miner").with("number", miner.id.0 + 1);
            Card::new(Sign::new("Pickaxe"), Some(name))
        }
    };
    let base = tree.branches.iter().find(|branch| branch.nodes.contains(&miner.id));
    card.is_filled = miner.secret_tip.is_some();
    (card.status, card.tint) = match miner.secret_tip {
        Some(_) => (Some(Phrase::new("mines-in-secret")), Some(Tint::Warning)),
        None => {
            let status = Phrase::new("mines").with("height", miner.tip.height + 1);
            (Some(status), Some(base.map_or(Tint::Plain, |branch| branch.cell.tint)))
        }
    };
    card
}

/// The first payment that a miner would put into its next block.
fn next(miner: &Miner<'_>, node: &Node) -> Option<Payment> {
    let open = node.mempool.open.iter().take(BLOCKS_MAX).map(|place| node.payments[*place]);
    let mut payments = node.secret.iter().map(|secret| secret.payment).chain(open);
    payments.find(|it| !node.blocks.is_spent(miner.secret_tip.unwrap_or(node.tip), it.coin))
}

/// Miners that would begin the next block of the same chain with the same payment share it.
fn move_to_next_block(tree: &mut Tree, miner: &Miner<'_>, payment: &Payment) {
    let Some(base) = tree.branches.iter().position(|it| it.nodes.contains(&miner.id)) else {
        return;
    };
    tree.branches[base].nodes.retain(|node| *node != miner.id);
    let mut cell = Cell::new(Phrase::new("next-block"), tint(payment), false);
    cell.above = Some(Phrase::new(if miner.secret_tip.is_some() { "in-secret" } else { "mined" }));
    let mut next = Branch::new(cell, Some(base));
    next.lines.push(words(payment));
    next.chips.push(Cell::new(words(payment), tint(payment), true));
    next.awaited.push(base);
    let is_same = |it: &&mut Branch| {
        (&it.cell, &it.parents, &it.lines) == (&next.cell, &next.parents, &next.lines)
    };
    if let Some(shared) = tree.branches.iter_mut().find(is_same) {
        shared.nodes.push(miner.id);
    } else {
        next.nodes.push(miner.id);
        tree.branches.push(next);
    }
}

fn words(payment: &Payment) -> Phrase {
    Phrase::new("payment").with("coin", payment.coin).with("receiver", payment.receiver())
}

/// The colour of a chain without payments.
fn trunk() -> Tint {
    Tint::Of(ShortText::new("blue").into())
}

fn tint(payment: &Payment) -> Tint {
    if payment.to_shop { Tint::Good } else { Tint::Warning }
}

fn tree(miners: &[Miner<'_>], confirmations: u32) -> Tree {
    let highest =
        miners.iter().filter_map(|it| it.blocks.iter().next_back()).map(|it| it.id.height);
    let lowest = highest.max().unwrap_or(0).saturating_sub(HEIGHTS_MAX);
    let known = miners.iter().flat_map(|miner| miner.blocks.iter().rev().take(BLOCKS_MAX));
    let key = |id: BlockId| (id.height, id.found_at, id.miner);
    let shown = known.filter(|block| block.id.height >= lowest);
    let blocks: BTreeMap<_, &Block> = shown.map(|block| (key(block.id), block)).collect();
    let (mut tree, mut lineages) = (Tree::new(Phrase::new("blocks")), BTreeMap::new());
    tree.points_back = true;
    let root = Lineage { place: 0, tint: trunk(), paid_at: None, has_child: false };
    if lowest == 0 {
        lineages.insert(BlockId::default(), root);
        tree.branches.push(Branch::new(Cell::new(Phrase::new("genesis"), trunk(), true), None));
    }
    for block in blocks.values() {
        let parent = lineages.get(&block.parent).copied();
        if parent.is_none() && block.id.height != lowest {
            continue;
        }
        let own = lineage(block, parent.unwrap_or(root), tree.branches.len());
        lineages.entry(block.parent).and_modify(|parent| parent.has_child = true);
        lineages.insert(block.id, own);
        let begins_branch = parent.is_none_or(|parent| tree.branches[parent.place].cell.filled);
        let mut branch = branch(miners, block, own.tint, begins_branch);
        branch.parents.extend(parent.map(|parent| parent.place));
        let is_rival = |it: &&Block| {
            it.parent == block.parent && it.id != block.id && top(miners, it.id).is_some()
        };
        let depth = top(miners, block.id).map_or(0, |top| top + 1 - block.id.height);
        if branch.remark.is_none() && depth >= confirmations.max(1) && blocks.values().any(is_rival)
        {
            branch.remark = Some(Phrase::new("confirmations").with("count", depth));
        }
        let count = own.paid_at.map_or(0, |height| block.id.height + 1 - height);
        if (2..=confirmations).contains(&count) && branch.cell.filled {
            let place = Phrase::new("confirms").with("count", count);
            if confirmations <= SPELT_OUT_MAX {
                branch.cell.above =
                    Some(Phrase::new("nth-confirmation").with_phrase("place", place));
            } else {
                branch.cell.above = Some(place);
                tree.key = Vec::from([Cell::new(Phrase::new("confirming"), Tint::Good, true)]);
            }
        }
        tree.branches.push(branch);
    }
    for miner in miners {
        if let Some(lineage) = lineages.get(&miner.secret_tip.unwrap_or(miner.tip)) {
            tree.branches[lineage.place].nodes.push(miner.id);
        }
    }
    tree
}

/// Whether the payments that are listed for a block have the same coin.
fn spends_twice(block: &Block) -> bool {
    let mut coins = block.payments.iter().map(|it| it.coin);
    coins.next().is_some_and(|first| coins.next() == Some(first))
}

fn lineage(block: &Block, parent: Lineage, place: usize) -> Lineage {
    let (tint, paid_at) = match block.payments.first() {
        Some(_) if spends_twice(block) => (parent.tint, None),
        Some(payment) => (tint(payment), payment.to_shop.then_some(block.id.height)),
        None if !parent.has_child => (parent.tint, parent.paid_at),
        None => (if parent.tint == RIVAL { trunk() } else { RIVAL }, parent.paid_at),
    };
    Lineage { place, tint, paid_at, has_child: false }
}

/// The height of the longest public chain that has a block and that a miner follows.
fn top(miners: &[Miner<'_>], block: BlockId) -> Option<u32> {
    let followers = miners.iter().filter(|it| it.blocks.is_on_chain(it.tip, block));
    followers.map(|follower| follower.tip.height).max()
}

/// A block is filled if a miner follows a public chain that has it.
fn branch(miners: &[Miner<'_>], block: &Block, tint: Tint, begins: bool) -> Branch {
    let BlockId { height, miner, .. } = block.id;
    let top = top(miners, block.id);
    let hides =
        |it: &Miner<'_>| it.secret_tip.is_some_and(|tip| it.blocks.is_on_chain(tip, block.id));
    let is_secret = miners.iter().any(hides);
    let tint = if top.is_some() || is_secret { tint } else { Tint::Quiet };
    let heading = Phrase::new("block").with("height", height);
    let mut branch = Branch::new(Cell::new(heading, tint, top.is_some()), None);
    branch.cell.above = Some(Phrase::new("by").with("miner", miner));
    branch.lines = block.payments.iter().take(PAYMENTS_MAX).map(words).collect();
    let chip = |it: &Payment| Cell::new(words(it), self::tint(it), true);
    branch.chips = block.payments.iter().take(PAYMENTS_MAX).map(chip).collect();
    if let Some(more @ 1..) = block.payments.len().checked_sub(PAYMENTS_MAX) {
        branch.lines.push(Phrase::new("more").with("count", more as u64));
    }
    branch.remark = match top {
        Some(_) if spends_twice(block) => Some(Phrase::new("spent-twice")),
        None if !is_secret && block.payments.iter().any(|it| it.to_shop) => {
            Some(Phrase::new("undone"))
        }
        Some(top) if !block.payments.is_empty() => {
            Some(Phrase::new("confirmations").with("count", top + 1 - height))
        }
        None if begins => Some(Phrase::new(if is_secret { "secret" } else { "abandoned" })),
        Some(_) | None => None,
    };
    branch
}
