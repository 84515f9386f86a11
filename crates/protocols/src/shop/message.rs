//! The messages.

use faultline_kernel::{ProtocolMessage, RequestId};
use serde::{Deserialize, Serialize};

/// The messages: calls between services, and their replies.
///
/// ```text
/// gateway     login     orders      database     payment
///    │── Login ►│          │            │            │
///    │◄── yes ──│          │            │            │
///    │── Order ───────────►│            │            │
///    │                     │── Reserve ►│            │  an item is taken from the stock
///    │                     │◄── yes ────│            │
///    │                     │── Charge ──────────────►│  the card is charged
///    │                     │◄── yes ─────────────────│
///    │                     │── Finish ─►│            │  the order is complete
///    │                     │◄── yes ────│            │
///    │◄── yes ─────────────│            │            │
///
/// if the payment fails, the order is taken back
///                          │── Cancel ─►│            │  the item is in stock again
///                          │── Refund ──────────────►│  if the card may have been charged
/// ```
///
/// A customer who only looks at the goods needs the catalogue, and that asks the database.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The receiver is to do this.
    #[message(
        Round, 'L', Request, id = "login",
        when = (Step::Login, _),
        fields(number = _1.number),
    )]
    #[message(Round, 'G', Request, id = "look", when = (Step::Look, _))]
    #[message(Square, 'O', Request, id = "order", when = (Step::Order, _))]
    #[message(Diamond, 'R', Request, id = "reserve", when = (Step::Reserve, _))]
    #[message(Diamond, 'P', Request, id = "charge", when = (Step::Charge, _))]
    #[message(Diamond, 'C', Request, id = "finish", when = (Step::Finish, _))]
    #[message(Triangle, 'X', Request, id = "cancel", when = (Step::Cancel, _))]
    #[message(Triangle, 'M', Request, id = "refund", when = (Step::Refund, _))]
    Call(Step, Purchase),
    /// The receiver's call has this result.
    #[message(Round, 'Y', Reply, id = "yes", when = (_, _, true), fields(number = _1.number))]
    #[message(Round, 'N', Refusal, id = "no")]
    Reply(Step, Purchase, bool),
}

/// What a service can do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Step {
    /// Check who the customer is.
    Login,
    /// Show the goods.
    Look,
    /// Carry out an order.
    Order,
    /// Take an item from the stock.
    Reserve,
    /// Charge the card.
    Charge,
    /// Complete the order.
    Finish,
    /// Put the item back.
    Cancel,
    /// Return the money, if the card was charged.
    Refund,
}

/// What a customer wants.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Purchase {
    /// The number of the request, from 1. By this the services recognise a call that is repeated.
    pub number: u32,
    /// Whether there is enough money on the card.
    pub can_pay: bool,
}

impl Purchase {
    /// What the customer wants with this request.
    pub(super) fn new(request: RequestId, can_pay: bool) -> Self {
        Self { number: request.0.saturating_add(1), can_pay }
    }
}
