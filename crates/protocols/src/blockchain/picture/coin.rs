//! The payments with one coin: in which order each miner has heard of them, and which was dropped.

use super::{Miner, ROW_MAX, tint, trunk, words};
use crate::blockchain::Blockchain;
use crate::blockchain::message::Payment;
use crate::blockchain::node_state::Node;
use crate::shared::declare::board::{add_box, bare, struck};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Branch, Cell, Content, Illustrated, Phrase, Row, Sign, Tint, Tree,
};

/// Among how many of the latest payments the other one with the same coin is looked for.
const PAYMENTS_MAX: usize = 32;

/// The payments with the coin of the latest one, in the order in which they came.
fn heard(node: &Node) -> Vec<Payment> {
    let latest = &node.payments[node.payments.len().saturating_sub(PAYMENTS_MAX)..];
    let coin = latest.last().map(|it| it.coin);
    latest.iter().filter(|it| Some(it.coin) == coin).copied().collect()
}

fn is_dropped(node: &Node, payment: Payment) -> bool {
    node.blocks.is_spent(node.tip, payment.coin)
        && node.blocks.block_of(node.tip, payment).is_none()
}

/// A row for the first payment that a miner has heard of, and one for the second.
pub(super) fn rows(node: Option<&Node>) -> Vec<Row> {
    let all = node.map(heard).unwrap_or_default();
    let row = |(place, label): (usize, &'static str)| {
        let cell = all.get(place).zip(node).map(|(payment, node)| {
            let text = Phrase::new("receiver").with("receiver", payment.receiver());
            let is_in_chain = node.blocks.block_of(node.tip, *payment).is_some();
            match is_dropped(node, *payment) {
                true => Cell::new(text, Tint::Quiet, false),
                false => Cell::new(text, tint(payment), is_in_chain || place == 0),
            }
        });
        Row::memory(label, Content::Cells(cell.into_iter().collect(), 0))
    };
    ["heard-first", "heard-second"].into_iter().enumerate().map(row).collect()
}

/// A payment that is in no block, and whose coin is spent, stands beside the block that spent it.
pub(super) fn add_dropped(tree: &mut Tree, miner: &Miner<'_>, node: &Node) {
    let Some(payment) = heard(node).into_iter().find(|it| is_dropped(node, *it)) else { return };
    let holding =
        |payment: &Payment| tree.branches.iter().find(|it| it.lines.contains(&words(payment)));
    let other = Payment { to_shop: !payment.to_shop, ..payment };
    let Some(spent) =
        holding(&other).filter(|_| holding(&payment).is_none() && miner.secret_tip.is_none())
    else {
        return;
    };
    let cell = Cell::new(Phrase::new("dropped"), Tint::Quiet, false);
    let mut dropped = Branch::new(cell, spent.parents.first().copied());
    dropped.lines.push(words(&payment));
    dropped.chips.push(Cell::new(words(&payment), tint(&payment), false));
    dropped.remark = Some(Phrase::new("is-spent"));
    tree.branches.push(dropped);
}

/// A payment that is in no block, and unless it is dropped, the miners that have heard of it first.
fn add_open(
    board: &mut Tree,
    moment: &Illustrated<'_, Blockchain>,
    (payer, top): (usize, usize),
    payment: Payment,
    is_dropped: bool,
) {
    let colour = tint(&payment);
    let (name, line) = if is_dropped { ("dropped", "is-spent") } else { ("next-block", "mined") };
    let (mut chip, mut way) = (Cell::new(words(&payment), colour, !is_dropped), bare(colour));
    (chip.is_struck, way.is_struck) = (is_dropped, is_dropped);
    let name = struck(Cell::new(Phrase::new(name), colour, false));
    let next = add_box(board, [33, top, 34, 34], name, Vec::from([chip]), Some(Phrase::new(line)));
    board.arrows.push((payer, next, way));
    if is_dropped {
        return;
    }
    let first =
        moment.nodes().filter(|it| it.1.is_some_and(|it| heard(it).first() == Some(&payment)));
    let miners = first.take(ROW_MAX).map(|it| Cell::new(Phrase::of(it.0.id), colour, false));
    let miners: Vec<Cell> = miners.collect();
    if !miners.is_empty() {
        let name = Cell::new(Phrase::new("heard-it-first"), colour, false);
        let own = add_box(board, [75, top, 25, 34], name, miners, None);
        board.arrows.push((own, next, bare(Tint::Quiet)));
    }
}

/// The way of the latest coin: its payments, the blocks of the longest chain that have them, and
/// who has the coin by these.
pub(super) fn board(moment: &Illustrated<'_, Blockchain>) -> Tree {
    let mut board = Tree::new(Phrase::new("way-of-coin"));
    let nodes = || moment.nodes().filter_map(|it| it.1);
    let coin = nodes().find_map(|it| it.payments.last()).map(|it| it.coin);
    let Some((coin, longest)) = coin.zip(nodes().max_by_key(|it| it.tip.height)) else {
        return board;
    };
    let money = |tint| {
        let mut chip = Cell::new(Phrase::new("coin").with("coin", coin), tint, true);
        chip.sign = Some(Sign::new("Coins"));
        Vec::from([chip])
    };
    let name = Cell::new(Phrase::new("payer"), Tint::Plain, false);
    let payer = add_box(&mut board, [0, 33, 17, 34], name, money(Tint::Plain), None);
    let all = [true, false].map(|to_shop| Payment { coin, to_shop });
    let blocks = all.map(|it| longest.blocks.block_of(longest.tip, it));
    let chip = |it: &Payment, filled| Cell::new(words(it), tint(it), filled);
    let mut shared = None;
    for ((payment, block), top) in all.iter().zip(blocks).zip([8, 58]) {
        if !nodes().any(|it| heard(it).contains(payment)) {
            continue;
        }
        let (is_shared, colour) = (block.is_some() && blocks[0] == blocks[1], tint(payment));
        let Some(block) = block else {
            add_open(&mut board, moment, (payer, top), *payment, is_dropped(longest, *payment));
            continue;
        };
        let mut add = |area, chips| {
            let name = Cell::new(Phrase::new("block").with("height", block.height), trunk(), true);
            let count =
                Phrase::new("confirmations").with("count", longest.tip.height + 1 - block.height);
            let place = add_box(&mut board, area, name, chips, Some(count));
            board.branches[place].remark = is_shared.then(|| Phrase::new("spent-twice"));
            board.arrows.push((payer, place, bare(if is_shared { Tint::Plain } else { colour })));
            place
        };
        let holder = match is_shared {
            true => *shared
                .get_or_insert_with(|| add([33, 16, 34, 68], all.map(|it| chip(&it, true)).into())),
            false => add([33, top, 34, 34], Vec::from([chip(payment, true)])),
        };
        let name =
            Cell::new(Phrase::new("owner").with("receiver", payment.receiver()), colour, false);
        let owner = add_box(&mut board, [79, top, 21, 34], name, money(colour), None);
        board.arrows.push((holder, owner, bare(colour)));
    }
    board
}
