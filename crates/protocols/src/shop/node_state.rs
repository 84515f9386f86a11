//! What a node remembers, what is on its disk, its timers, and what customers may ask.

use super::config::GATEWAY;
use super::message::{Purchase, Step};
use alloc::collections::{BTreeMap, VecDeque};
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The gateway.
    Gateway(Gateway),
    /// The login service or the catalogue. They remember nothing.
    Stateless,
    /// The order service.
    Orders(Orders),
    /// The payment service: for each order whether the card was charged.
    Payment(BTreeMap<u32, Payment>),
    /// The database: the state of each order.
    Database(BTreeMap<u32, OrderState>),
}

/// The memory of the gateway.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Gateway {
    /// The requests on which it works, by their numbers.
    pub visits: BTreeMap<u32, Visit>,
    /// The requests that wait until it has time for them.
    pub waiting: VecDeque<(RequestId, Request)>,
}

/// A request on which the gateway works.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Visit {
    /// The customer.
    pub customer: RequestId,
    /// What the customer wants.
    pub request: Request,
    /// The service for which the gateway waits.
    pub step: Step,
}

/// The memory of the order service.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Orders {
    /// The orders that are neither complete nor taken back.
    pub open: BTreeMap<u32, OpenOrder>,
    /// The circuit breaker before the payment service.
    pub breaker: Breaker,
}

/// An order on which the order service works: a saga.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenOrder {
    /// The order.
    pub purchase: Purchase,
    /// What it has called for last.
    pub step: Step,
    /// Whether the card may have been charged.
    pub refund: bool,
}

/// A circuit breaker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Breaker {
    /// How many calls in a row had no reply.
    pub failures: u32,
    /// Until when it is open. After that it is half-open: one call may try.
    pub open_until: Option<Time>,
    /// Whether that call is under way.
    pub tries: bool,
}

/// What the payment service knows of an order.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Payment {
    /// The card was charged.
    Charged,
    /// The money was returned, or the card was never charged. It will not be charged any more.
    Returned,
}

/// The state of an order in the database.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum OrderState {
    /// An item is reserved.
    Reserved,
    /// The order is complete.
    Complete,
    /// The order is cancelled, and takes no item.
    Cancelled,
}

/// The disk. Each service uses its own part.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The order service: its open orders.
    #[serde(skip)]
    pub open: BTreeMap<u32, Purchase>,
    /// The payment service: the payments.
    #[serde(skip)]
    pub payments: BTreeMap<u32, Payment>,
    /// The database: the orders.
    #[serde(skip)]
    pub orders: BTreeMap<u32, OrderState>,
}

/// One change to the disk.
#[derive(Clone, Copy, Debug)]
pub enum DiskWrite {
    /// The order service begins with an order.
    Open(Purchase),
    /// The order is complete or taken back.
    Close(u32),
    /// A payment.
    Payment(u32, Payment),
    /// The new state of an order.
    Order(u32, OrderState),
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Open(purchase) => {
                self.open.insert(purchase.number, purchase);
            }
            DiskWrite::Close(number) => {
                self.open.remove(&number);
            }
            DiskWrite::Payment(number, payment) => {
                self.payments.insert(number, payment);
            }
            DiskWrite::Order(number, state) => {
                self.orders.insert(number, state);
            }
        }
    }
}

/// The only timer: a service waits for the reply to a call, about the request of this number.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
#[timer(id = "reply")]
pub struct Timer(pub u32);

/// What a customer asks for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample)]
pub enum Request {
    /// To see the goods.
    Look,
    /// To buy an item.
    Order,
    /// To buy an item with a card on which there is no money.
    OrderWithoutMoney,
}

fn sample(count: u32) -> Request {
    if count.is_multiple_of(2) { Request::Order } else { Request::Look }
}

/// The answer to a customer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The goods.
    #[answer(done)]
    Goods,
    /// The order is complete.
    #[answer(done)]
    Receipt,
    /// The order is cancelled. If the card was charged, the money comes back.
    #[answer(done)]
    Cancelled,
    /// A service does not reply.
    Sorry,
    /// Too many customers are waiting.
    Busy,
    /// The node is not the gateway.
    #[answer(redirect = GATEWAY)]
    AskGateway,
}
