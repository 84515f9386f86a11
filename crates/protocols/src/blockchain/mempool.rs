//! The payments that may still belong into a block: what Bitcoin calls the mempool.

use super::message::Payment;
use super::node_state::Node;
use crate::shared::collections::shared_map::SharedMap;
use alloc::collections::BTreeSet;

/// An index of [`Node::payments`] and [`Node::confirmed`], which grow with the chain.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Mempool {
    /// The place of each payment in [`Node::payments`].
    places: SharedMap<Payment, usize>,
    /// The places of those that the miner has to look at for its next block.
    pub(super) open: BTreeSet<usize>,
    /// Whether a payment is in [`Node::confirmed`], for those that ever were.
    confirmed: SharedMap<Payment, bool>,
}

/// The miner hears of a payment. Returns whether it is new.
pub(super) fn add(node: &mut Node, payment: Payment) -> bool {
    let next = node.payments.len();
    let is_new = node.mempool.places.get(payment).is_none();
    if is_new {
        node.mempool.places.insert(payment, next);
        node.payments.push(payment);
        node.mempool.open.insert(next);
    }
    is_new
}

impl Mempool {
    pub(super) fn is_confirmed(&self, payment: Payment) -> bool {
        self.confirmed.get(payment) == Some(&true)
    }

    /// Returns whether that is a change.
    pub(super) fn set_confirmed(&mut self, payment: Payment, is_confirmed: bool) -> bool {
        let is_change = self.is_confirmed(payment) != is_confirmed;
        if is_change {
            self.confirmed.insert(payment, is_confirmed);
        }
        is_change
    }

    /// A block that spent this coin does not count any more, so either payment with it may.
    pub(super) fn reopen(&mut self, coin: u32) {
        let places = [false, true].map(|to_shop| self.places.get(Payment { coin, to_shop }));
        self.open.extend(places.into_iter().flatten());
    }
}
