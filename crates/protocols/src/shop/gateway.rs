//! The gateway takes the requests of customers, and calls the services that they need.
//!
//! It works on a few requests at a time. A request keeps its place until the customer has an
//! answer. So a single slow service can use up all places, and then even those customers wait who
//! do not need that service (Nygard 2007).

use super::Shop;
use super::config::{CATALOGUE, LOGIN, ORDERS};
use super::message::{Message, Purchase, Step};
use super::node_state::{ClientAnswer, Gateway, Request, Timer, Visit};
use super::protocol_info::note;
use faultline_kernel::{Cx, Note, RequestId};

/// How many customers may wait.
const WAITING_MAX: usize = 1_000;

/// A customer asks for something.
pub(super) fn on_request(
    gateway: &mut Gateway,
    customer: RequestId,
    request: Request,
    cx: &mut impl Cx<Shop>,
) {
    if gateway.visits.len() < cx.config().workers {
        begin(gateway, customer, request, cx);
    } else if gateway.waiting.len() < WAITING_MAX {
        let number = Purchase::new(customer, true).number;
        let (busy, ahead) = (gateway.visits.len() as u64, gateway.waiting.len() as u64);
        cx.note(|| Note::new(note::WAITS, &[number.into(), busy.into(), ahead.into()]));
        gateway.waiting.push_back((customer, request));
    } else {
        cx.answer(customer, ClientAnswer::Busy);
    }
}

fn begin(gateway: &mut Gateway, customer: RequestId, request: Request, cx: &mut impl Cx<Shop>) {
    let step = if request == Request::Look { Step::Look } else { Step::Login };
    let purchase = Purchase::new(customer, request != Request::OrderWithoutMoney);
    gateway.visits.insert(purchase.number, Visit { customer, request, step });
    call(step, purchase, cx);
}

fn call(step: Step, purchase: Purchase, cx: &mut impl Cx<Shop>) {
    let (service, kind) = if step == Step::Look {
        (CATALOGUE, note::ASKS_CATALOGUE)
    } else if step == Step::Login {
        (LOGIN, note::ASKS_LOGIN)
    } else {
        (ORDERS, note::ASKS_ORDERS)
    };
    cx.note(|| Note::new(kind, &[service.into(), purchase.number.into()]));
    cx.send(service, Message::Call(step, purchase));
    cx.set_timer(Timer(purchase.number), cx.config().gateway_timeout(step));
}

/// A service has replied.
pub(super) fn on_reply(
    gateway: &mut Gateway,
    (step, purchase, is_done): (Step, Purchase, bool),
    cx: &mut impl Cx<Shop>,
) {
    let Some(visit) = gateway.visits.get_mut(&purchase.number).filter(|it| it.step == step) else {
        return;
    };
    match (step, is_done) {
        (Step::Login, _) => {
            visit.step = Step::Order;
            call(Step::Order, purchase, cx);
        }
        (Step::Look, _) => finish(gateway, purchase.number, ClientAnswer::Goods, cx),
        (_, true) => finish(gateway, purchase.number, ClientAnswer::Receipt, cx),
        (_, false) => finish(gateway, purchase.number, ClientAnswer::Cancelled, cx),
    }
}

/// A service has not replied in time.
pub(super) fn on_timeout(gateway: &mut Gateway, number: u32, cx: &mut impl Cx<Shop>) {
    let Some(visit) = gateway.visits.get(&number) else { return };
    let waited = cx.config().gateway_timeout(visit.step);
    cx.note_timeout(Note::new(note::GIVES_UP, &[waited.into(), number.into()]));
    finish(gateway, number, ClientAnswer::Sorry, cx);
}

/// The customer gets an answer, and the next one gets the place.
fn finish(gateway: &mut Gateway, number: u32, answer: ClientAnswer, cx: &mut impl Cx<Shop>) {
    let Some(visit) = gateway.visits.remove(&number) else { return };
    cx.cancel_timer(Timer(number));
    cx.answer(visit.customer, answer);
    if let Some((customer, request)) = gateway.waiting.pop_front() {
        begin(gateway, customer, request, cx);
    }
}
