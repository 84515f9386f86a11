//! The payments with one coin: in which order each miner has heard of them, and which was dropped.

use super::{Miner, tint, words};
use crate::blockchain::message::Payment;
use crate::blockchain::node_state::Node;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Content, Phrase, Row, Tint, Tree};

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
    dropped.remark = Some(Phrase::new("is-spent"));
    tree.branches.push(dropped);
}
