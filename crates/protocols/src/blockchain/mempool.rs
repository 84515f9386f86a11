//! The payments that may still belong into a block: what Bitcoin calls the mempool.

use super::message::Payment;
use super::node_state::Node;
use alloc::collections::{BTreeMap, BTreeSet};

/// An index of [`Node::payments`] and [`Node::confirmed`], which grow with the chain.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Mempool {
    /// The place of each payment in [`Node::payments`].
    places: BTreeMap<Payment, usize>,
    /// The places of those that the miner has to look at for its next block.
    pub(super) open: BTreeSet<usize>,
    /// The payments of [`Node::confirmed`].
    pub(super) confirmed: BTreeSet<Payment>,
}

/// The miner hears of a payment. Returns whether it is new.
pub(super) fn add(node: &mut Node, payment: Payment) -> bool {
    let next = node.payments.len();
    let is_new = *node.mempool.places.entry(payment).or_insert(next) == next;
    if is_new {
        node.payments.push(payment);
        node.mempool.open.insert(next);
    }
    is_new
}

impl Mempool {
    /// A block that spent this coin does not count any more, so either payment with it may.
    pub(super) fn reopen(&mut self, coin: u32) {
        let places = [false, true].map(|to_shop| self.places.get(&Payment { coin, to_shop }));
        self.open.extend(places.into_iter().flatten());
    }
}
