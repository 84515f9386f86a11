//! The services that only do what they are told: login, catalogue, payment and database.

use super::Shop;
use super::config::{CATALOGUE, DATABASE, GATEWAY};
use super::message::{Message, Purchase, Step};
use super::node_state::{DiskWrite, OrderState, Payment};
use super::protocol_info::note;
use alloc::collections::BTreeMap;
use faultline_kernel::{Cx, NodeId, Note};

/// The login service or the catalogue receives a message.
pub(super) fn pass_on(message: Message, cx: &mut impl Cx<Shop>) {
    match message {
        Message::Call(Step::Look, purchase) => {
            cx.send(DATABASE, Message::Call(Step::Look, purchase));
        }
        Message::Call(step, purchase) | Message::Reply(step, purchase, _) => {
            cx.send(GATEWAY, Message::Reply(step, purchase, true));
        }
    }
}

/// The payment service. Whatever it is told twice, it does once.
pub(super) fn pay(
    payments: &mut BTreeMap<u32, Payment>,
    from: NodeId,
    (step, purchase): (Step, Purchase),
    cx: &mut impl Cx<Shop>,
) {
    let Purchase { number, can_pay } = purchase;
    let known = payments.get(&number).copied();
    let payment = match (step, known) {
        (Step::Refund, _) => Payment::Returned,
        // This order has been taken back, and the call comes late.
        (_, Some(Payment::Returned)) => Payment::Returned,
        _ if can_pay => Payment::Charged,
        _ => Payment::Returned,
    };
    if known != Some(payment) {
        let kind = match (payment, known) {
            (Payment::Charged, _) => note::CHARGES,
            (Payment::Returned, Some(_)) => note::RETURNS_MONEY,
            (Payment::Returned, None) if step == Step::Refund => note::WILL_NOT_CHARGE,
            (Payment::Returned, None) => note::DECLINES,
        };
        cx.note(|| Note::new(kind, &[number.into()]));
        payments.insert(number, payment);
        cx.save(DiskWrite::Payment(number, payment));
    }
    let is_done = step == Step::Refund || payment == Payment::Charged;
    cx.send(from, Message::Reply(step, purchase, is_done));
}

/// The database changes the state of an order, unless it is final.
pub(super) fn store(
    orders: &mut BTreeMap<u32, OrderState>,
    from: NodeId,
    (step, purchase): (Step, Purchase),
    cx: &mut impl Cx<Shop>,
) {
    if from == CATALOGUE {
        cx.send(from, Message::Reply(step, purchase, true));
        return;
    }
    let number = purchase.number;
    let known = orders.get(&number).copied();
    let state = match (step, known) {
        (Step::Reserve, None) if has_stock(orders, cx.config().items) => Some(OrderState::Reserved),
        // The customer is told that the order is not possible. A copy of the call that comes when
        // an item is back in stock must not change that.
        (Step::Reserve, None) => Some(OrderState::Cancelled),
        (Step::Finish, Some(OrderState::Reserved)) => Some(OrderState::Complete),
        (Step::Cancel, None | Some(OrderState::Reserved)) => Some(OrderState::Cancelled),
        _ => known,
    };
    if let Some(state) = state.filter(|state| known != Some(*state)) {
        let kind = match state {
            OrderState::Reserved => note::RESERVES,
            OrderState::Complete => note::COMPLETES,
            OrderState::Cancelled if step == Step::Reserve => note::IS_SOLD_OUT,
            OrderState::Cancelled => note::CANCELS,
        };
        cx.note(|| Note::new(kind, &[number.into()]));
        orders.insert(number, state);
        cx.save(DiskWrite::Order(number, state));
    }
    let is_done = match state {
        Some(OrderState::Cancelled) => step == Step::Cancel,
        Some(OrderState::Complete) => step != Step::Cancel,
        Some(OrderState::Reserved) => step == Step::Reserve,
        None => false,
    };
    cx.send(from, Message::Reply(step, purchase, is_done));
}

/// Whether an item is left. The count ends with the order that has taken the last one.
fn has_stock(orders: &BTreeMap<u32, OrderState>, items: usize) -> bool {
    let taken = orders.values().filter(|state| **state != OrderState::Cancelled);
    orders.len() < items || taken.take(items).count() < items
}

/// How many items are sold or reserved.
pub(super) fn sold(orders: &BTreeMap<u32, OrderState>) -> usize {
    orders.values().filter(|state| **state != OrderState::Cancelled).count()
}
