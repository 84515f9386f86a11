//! Payments, and when they are confirmed.

use super::longest_chain::{is_far_behind, send_to_all};
use super::message::{BlockId, Message, Payment};
use super::node_state::{ClientAnswer, Node};
use super::protocol_info::note;
use super::{Blockchain, attacker, mempool};
use faultline_kernel::{Cx, Note, RequestId};

/// A client pays. The miner tells all others, so that the one that finds the next block puts the
/// payment into it. The client gets an answer when it is confirmed.
pub(super) fn on_request(
    node: &mut Node,
    id: RequestId,
    payment: Payment,
    cx: &mut impl Cx<Blockchain>,
) {
    send_to_all(&Message::Payment(payment), cx);
    on_payment(node, payment, cx);
    if is_far_behind(node) || !answers(node, id, payment, cx) {
        node.clients.push((id, payment));
    }
}

/// The miner hears of a payment.
pub(super) fn on_payment(node: &mut Node, payment: Payment, cx: &mut impl Cx<Blockchain>) {
    if mempool::add(node, payment) {
        attacker::on_payment(node, payment, cx);
    }
}

/// How many blocks confirm this payment: its own, and those after it.
pub(super) fn confirmations(node: &Node, payment: Payment) -> u32 {
    let block = node.blocks.block_of(node.tip, payment);
    block.map_or(0, |block| node.tip.height + 1 - block.height)
}

/// The miner has left the chain that ends with `old`. The payments that only that one has belong
/// into a block again, and are not confirmed any more.
pub(super) fn take_back_abandoned(node: &mut Node, old: BlockId, cx: &mut impl Cx<Blockchain>) {
    let mut some_are_reversed = false;
    for payment in node.blocks.not_on(old, node.tip).flat_map(|block| &block.payments) {
        node.mempool.reopen(payment.coin);
        if node.blocks.block_of(node.tip, *payment).is_none() {
            some_are_reversed |= node.mempool.set_confirmed(*payment, false);
        }
    }
    if some_are_reversed {
        let is_reversed = |payment: &mut Payment| !node.mempool.is_confirmed(*payment);
        for payment in node.confirmed.extract_if(.., is_reversed) {
            cx.note(|| Note::new(note::IS_REVERSED, &[payment.coin.into(), payment.receiver()]));
        }
    }
}

/// The chain has changed. Payments may be confirmed by now.
pub(super) fn look_for_confirmed(node: &mut Node, cx: &mut impl Cx<Blockchain>) {
    if is_far_behind(node) {
        return;
    }
    for (id, payment) in core::mem::take(&mut node.clients) {
        if !answers(node, id, payment, cx) {
            node.clients.push((id, payment));
        }
    }
}

/// Answers a client if its payment is confirmed, or another one with the same coin.
fn answers(
    node: &mut Node,
    client: RequestId,
    payment: Payment,
    cx: &mut impl Cx<Blockchain>,
) -> bool {
    let enough = cx.config().confirmations;
    let other = Payment { to_shop: !payment.to_shop, ..payment };
    let count = confirmations(node, payment);
    if count >= enough {
        if node.mempool.set_confirmed(payment, true) {
            let args = [payment.coin.into(), payment.receiver(), count.into()];
            cx.note(|| Note::new(note::IS_CONFIRMED, &args));
            node.confirmed.push(payment);
        }
        cx.answer(client, ClientAnswer::Confirmed);
    } else if confirmations(node, other) >= enough {
        cx.answer(client, ClientAnswer::SpentElsewhere);
    } else {
        return false;
    }
    true
}
