//! The way of the latest coin: its payments, the blocks of the longest chain that have them, and
//! who has the coin by these.

use super::{BLOCKS_MAX, Moment, ROW_MAX, chip, heading, trunk};
use crate::blockchain::message::Payment;
use crate::blockchain::node_state::Node;
use crate::shared::presentation::board::{add_box, bare, struck};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// The customer is the first box. Each of the two payments has a row.
const PAYER: usize = 0;
const ROW_TOPS: [usize; 2] = [8, 58];
const ROW_HEIGHT: usize = 34;

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let mut board = Tree::new(Phrase::new("way-of-coin"));
    let nodes = || moment.nodes().filter_map(|(_, node, _)| node);
    let coin = nodes().find_map(|node| node.payments.last()).map(|payment| payment.coin);
    let Some((coin, longest)) = coin.zip(nodes().max_by_key(|node| node.tip.height)) else {
        return board;
    };
    let mut money = Cell::new(Phrase::new("coin").with("coin", coin), Tint::Plain, true);
    money.sign = Some(Sign::new("Coins"));
    let name = Cell::new(Phrase::new("payer"), Tint::Plain, false);
    add_box(&mut board, [0, 33, 17, ROW_HEIGHT], name, vec![money.clone()], None);
    let payments = [true, false].map(|to_shop| Payment { coin, to_shop });
    let blocks = payments.map(|payment| longest.blocks.block_of(longest.tip, payment));
    let mut shared = None;
    for ((payment, block), top) in payments.into_iter().zip(blocks).zip(ROW_TOPS) {
        let Some(block) = block else {
            if nodes().any(|node| heard(node, coin).any(|known| known == payment)) {
                let is_dropped = longest.blocks.is_spent(longest.tip, coin);
                add_open(&mut board, moment, top, payment, is_dropped);
            }
            continue;
        };
        let tint = chip(payment).tint;
        let mut add_block = |area, chips: Vec<Cell>, arrow| {
            let line =
                Phrase::new("confirmations").with("count", longest.tip.height + 1 - block.height);
            let remark = (chips.len() > 1).then(|| Phrase::new("spent-twice"));
            let place =
                add_box(&mut board, area, heading(block.height, trunk(), true), chips, Some(line));
            board.branches[place].remark = remark;
            board.arrows.push((PAYER, place, bare(arrow)));
            place
        };
        let holder = if blocks[0] == blocks[1] {
            let both = payments.map(chip).into();
            *shared
                .get_or_insert_with(|| add_block([33, 16, 34, 2 * ROW_HEIGHT], both, Tint::Plain))
        } else {
            add_block([33, top, 34, ROW_HEIGHT], vec![chip(payment)], tint)
        };
        let name =
            Cell::new(Phrase::new("owner").with("receiver", payment.receiver()), tint, false);
        money.tint = tint;
        let owner = add_box(&mut board, [79, top, 21, ROW_HEIGHT], name, vec![money.clone()], None);
        board.arrows.push((holder, owner, bare(tint)));
    }
    board
}

/// The latest payments with a coin, in the order in which a miner has heard of them.
fn heard(node: &Node, coin: u32) -> impl Iterator<Item = Payment> {
    let latest = &node.payments[node.payments.len().saturating_sub(BLOCKS_MAX)..];
    latest.iter().copied().filter(move |payment| payment.coin == coin)
}

/// A payment that is in no block, and unless it is dropped, the miners that have heard of it first.
fn add_open(board: &mut Tree, moment: &Moment<'_>, top: usize, payment: Payment, is_dropped: bool) {
    let (mut chip, tint) = (chip(payment), chip(payment).tint);
    let (name, line) = if is_dropped { ("dropped", "is-spent") } else { ("next-block", "mined") };
    chip.filled = !is_dropped;
    chip.is_struck = is_dropped;
    let name = struck(Cell::new(Phrase::new(name), tint, false));
    let next = add_box(board, [33, top, 34, ROW_HEIGHT], name, vec![chip], Some(Phrase::new(line)));
    board.arrows.push((PAYER, next, if is_dropped { struck(bare(tint)) } else { bare(tint) }));
    let mut miners = moment.node_ids();
    miners.retain(|it| {
        moment.memory(*it).and_then(|node| heard(node, payment.coin).next()) == Some(payment)
    });
    if !is_dropped && !miners.is_empty() {
        let name = Cell::new(Phrase::new("heard-it-first"), tint, false);
        let miners = moment.subject.choose(&miners, ROW_MAX).into_iter();
        let chips = miners.map(|miner| Cell::new(Phrase::of(miner), tint, false)).collect();
        let own = add_box(board, [75, top, 25, ROW_HEIGHT], name, chips, None);
        board.arrows.push((own, next, bare(Tint::Quiet)));
    }
}
