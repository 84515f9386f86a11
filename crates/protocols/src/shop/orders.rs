//! The order service: it carries out an order in steps, and takes them back if one of them fails.
//!
//! The stock is in the database of the shop, and the money is at the payment service. No
//! transaction spans both. So an order is a *saga* (Garcia-Molina and Salem 1987): each step has
//! another one that takes it back. These are repeated until they succeed, also after a crash.

use super::config::{DATABASE, GATEWAY, PAYMENT};
use super::message::{Message, Purchase, Step};
use super::node_state::{Disk, DiskWrite, OpenOrder, Orders, Timer};
use super::protocol_info::note;
use super::{Config, Shop};
use alloc::collections::btree_map::Entry;
use faultline_kernel::{Cx, Note, Span};

/// The service starts. It takes back the orders that were open when it crashed.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<Shop>) -> Orders {
    let mut orders = Orders::default();
    if cx.config().sabotage.forget_orders {
        if !disk.open.is_empty() {
            cx.note(|| Note::new(note::FORGETS_ORDERS, &[(disk.open.len() as u64).into()]));
        }
        return orders;
    }
    for purchase in disk.open.values().copied() {
        cx.note(|| Note::new(note::FINDS_OPEN_ORDER, &[purchase.number.into()]));
        let order = OpenOrder { purchase, step: Step::Cancel, refund: true };
        orders.open.insert(purchase.number, order);
        call(&order, cx);
    }
    orders
}

/// The gateway passes on an order.
pub(super) fn on_order(orders: &mut Orders, purchase: Purchase, cx: &mut impl Cx<Shop>) {
    // The network may deliver a message twice.
    if let Entry::Vacant(entry) = orders.open.entry(purchase.number) {
        cx.save(DiskWrite::Open(purchase));
        let order = entry.insert(OpenOrder { purchase, step: Step::Reserve, refund: false });
        call(order, cx);
    }
}

/// Calls for the step of an order.
fn call(order: &OpenOrder, cx: &mut impl Cx<Shop>) {
    let needs_payment = matches!(order.step, Step::Charge | Step::Refund);
    let service = if needs_payment { PAYMENT } else { DATABASE };
    cx.send(service, Message::Call(order.step, order.purchase));
    cx.set_timer(Timer(order.purchase.number), patience(order.step, cx.config()));
}

/// How long the service waits for a reply. Money need not be returned at once, so the payment
/// service gets more time for it, in case that it has too much to do.
fn patience(step: Step, config: &Config) -> Span {
    if step == Step::Refund { config.timeout + config.breaker_pause } else { config.timeout }
}

fn go_on(orders: &mut Orders, number: u32, step: Step, cx: &mut impl Cx<Shop>) {
    let Some(order) = orders.open.get_mut(&number) else { return };
    order.step = step;
    call(order, cx);
}

/// A service has replied.
pub(super) fn on_reply(
    orders: &mut Orders,
    (step, purchase, is_done): (Step, Purchase, bool),
    cx: &mut impl Cx<Shop>,
) {
    let number = purchase.number;
    let Some(order) = orders.open.get(&number).copied().filter(|it| it.step == step) else {
        return;
    };
    match (step, is_done) {
        (Step::Reserve, true) => charge(orders, number, cx),
        (Step::Reserve, false) => close(orders, number, Some(false), cx),
        (Step::Charge, _) => {
            orders.breaker.succeeded(cx);
            if is_done {
                go_on(orders, number, Step::Finish, cx);
            } else {
                cx.note(|| Note::new(note::IS_DECLINED, &[number.into()]));
                take_back(orders, number, false, cx);
            }
        }
        (Step::Finish, true) => close(orders, number, Some(true), cx),
        (Step::Finish, false) => take_back(orders, number, true, cx),
        (Step::Cancel, true) if order.refund => {
            cx.send(GATEWAY, Message::Reply(Step::Order, purchase, false));
            go_on(orders, number, Step::Refund, cx);
        }
        // An order that is complete already cannot be cancelled any more.
        (Step::Cancel, _) => close(orders, number, Some(!is_done), cx),
        (_, _) => close(orders, number, None, cx),
    }
}

/// The breaker lets the call pass, or the order fails at once.
fn charge(orders: &mut Orders, number: u32, cx: &mut impl Cx<Shop>) {
    if orders.breaker.lets_pass(cx) {
        go_on(orders, number, Step::Charge, cx);
    } else {
        cx.note(|| Note::new(note::FAILS_AT_ONCE, &[number.into()]));
        take_back(orders, number, false, cx);
    }
}

/// A service has not replied in time. If that was the payment service, the card may have been
/// charged or not.
pub(super) fn on_timeout(orders: &mut Orders, number: u32, cx: &mut impl Cx<Shop>) {
    let Some(order) = orders.open.get(&number).copied() else { return };
    let (waited, sabotage) = (patience(order.step, cx.config()), cx.config().sabotage);
    match order.step {
        Step::Charge => {
            orders.breaker.failed(cx);
            if sabotage.assume_paid {
                cx.note(|| Note::new(note::ASSUMES_PAID, &[number.into()]));
                go_on(orders, number, Step::Finish, cx);
                return;
            }
            let kind = if sabotage.skip_refund { note::SKIPS_REFUND } else { note::IS_IN_DOUBT };
            cx.note_timeout(Note::new(kind, &[waited.into(), number.into()]));
            take_back(orders, number, !sabotage.skip_refund, cx);
        }
        Step::Reserve => take_back(orders, number, false, cx),
        // These must succeed at some time. The others are not for this service.
        Step::Finish | Step::Cancel | Step::Refund | Step::Login | Step::Look | Step::Order => {
            cx.note_timeout(Note::new(note::CALLS_AGAIN, &[waited.into(), number.into()]));
            call(&order, cx);
        }
    }
}

/// The order cannot be completed, so what was done is undone.
fn take_back(orders: &mut Orders, number: u32, refund: bool, cx: &mut impl Cx<Shop>) {
    let Some(order) = orders.open.get_mut(&number) else { return };
    order.refund = refund;
    cx.note(|| Note::new(note::TAKES_BACK, &[number.into()]));
    go_on(orders, number, Step::Cancel, cx);
}

/// Nothing is left to do for the order. The gateway learns the result, if it does not know it.
fn close(orders: &mut Orders, number: u32, result: Option<bool>, cx: &mut impl Cx<Shop>) {
    let Some(order) = orders.open.remove(&number) else { return };
    cx.cancel_timer(Timer(number));
    cx.save(DiskWrite::Close(number));
    if let Some(is_done) = result {
        cx.send(GATEWAY, Message::Reply(Step::Order, order.purchase, is_done));
    }
}
