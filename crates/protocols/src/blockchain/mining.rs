//! Mining: the miner that solves a puzzle first adds the next block (Nakamoto 2008 §4 and §5).

use super::longest_chain::{follow, send_to_all};
use super::message::{Block, BlockId, Message, Payment};
use super::node_state::{Node, Timer};
use super::protocol_info::note;
use super::{Blockchain, attacker};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{Cx, Note, Span};

/// How often all miners together try, on average, until one of them succeeds.
const TRIES_PER_BLOCK: u32 = 50;
/// Nobody needs so many tries: the probability is below one in a billion for 1 % of the work.
const TRIES_MAX: u64 = 200_000;

/// Begins to try. Each try succeeds with the same probability, whatever was tried before: a miner
/// that has tried for long is no nearer to a block. So it does not matter that it begins anew with
/// every block that another one finds.
pub(super) fn begin(cx: &mut impl Cx<Blockchain>) {
    let (part, of) = cx.config().share(cx.me());
    let between_tries = cx.config().block_interval.0 / u64::from(TRIES_PER_BLOCK);
    let mut tries = 1;
    while cx.choose(of * TRIES_PER_BLOCK) >= part && tries < TRIES_MAX {
        tries += 1;
    }
    // Miners do not try in step, so they do not succeed in the same microsecond.
    let offset = u64::from(cx.choose(u32::try_from(between_tries).unwrap_or(u32::MAX)));
    cx.set_timer(Timer::Mine, Span(tries * between_tries - offset));
}

/// The miner has found a block.
pub(super) fn on_success(node: &mut Node, cx: &mut impl Cx<Blockchain>) {
    if node.secret.is_some() {
        attacker::on_success(node, cx);
        return;
    }
    let payments = open_payments(node, cx);
    let block = add_block(node, node.tip, payments, cx);
    cx.note(|| Note::new(note::FINDS, &[block.id.height.into()]));
    send_to_all(&Message::Block(block.clone()), cx);
    follow(node, block.id, cx);
}

/// Makes a new block and keeps it.
pub(super) fn add_block(
    node: &mut Node,
    parent: BlockId,
    payments: Vec<Payment>,
    cx: &mut impl Cx<Blockchain>,
) -> Block {
    let id = BlockId { height: parent.height + 1, miner: cx.me(), found_at: cx.now() };
    let block = Block { id, parent, payments };
    node.blocks.insert(block.clone());
    cx.save(block.clone());
    block
}

/// The payments that the miner has heard of and whose coins are not spent yet. Of two payments with
/// one coin it takes the first.
fn open_payments(node: &mut Node, cx: &mut impl Cx<Blockchain>) -> Vec<Payment> {
    let mut open: Vec<Payment> = Vec::new();
    let mut coins = BTreeSet::new();
    // Each of them goes into this block, or its coin is spent already.
    for place in core::mem::take(&mut node.mempool.open) {
        let payment = node.payments[place];
        if node.blocks.block_of(node.tip, payment).is_some() {
            continue;
        }
        if !node.blocks.is_spent(node.tip, payment.coin) && coins.insert(payment.coin) {
            open.push(payment);
        } else if cx.config().sabotage.skip_coin_check {
            cx.note(|| Note::new(note::SPENDS_TWICE, &[payment.coin.into()]));
            open.push(payment);
        }
    }
    open
}
