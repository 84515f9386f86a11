//! The messages.

use faultline_kernel::{ProtocolMessage, ShortText, Time};
use serde::{Deserialize, Serialize};

/// The messages.
///
/// ```text
/// producer                          broker
///  │── Put(payment) ─────────────────►│  writes it to its queue
///  │◄──────────────── Stored(payment) │  or Full(payment), if the queue is full
///
/// consumer                          broker
///  │── Fetch ────────────────────────►│  waits until there is a payment
///  │◄─────────────── Deliver(payment) │  and hides it from other consumers
///  │                                                                 ledger
///  │── Record(payment) ───────────────────────────────────────────────►│
///  │◄──────────────────────────────────────────────── Recorded(payment) │
///  │── Acknowledge(payment) ─────────►│  deletes it
/// ```
///
/// With delivery at most once there is no `Stored` and no `Acknowledge`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The payment is to be stored in the queue.
    #[message(Square, 'P', Request, fields(payment = _0.label()))]
    Put(Payment),
    /// The payment is in the queue.
    #[message(Square, 'P', Reply, fields(payment = _0.label()))]
    Stored(Payment),
    /// The queue is full, and the payment is not in it.
    #[message(Square, 'P', Refusal, fields(payment = _0.label()))]
    Full(Payment),
    /// The consumer is free, and asks for the next payment.
    #[message(Round, 'F', Request, routine, fields())]
    Fetch {
        /// Since when, by its own clock. So the broker recognises a request that it has served.
        free_since: Time,
    },
    /// The consumer is to work on this payment.
    #[message(Diamond, 'D', Request, fields(payment = _0.payment.label()))]
    Deliver(QueuedPayment),
    /// The consumer has done its work on this payment.
    #[message(Diamond, 'A', Reply, fields(payment = _0.payment.label()))]
    Acknowledge(QueuedPayment),
    /// The payment is checked, and is to be recorded.
    #[message(Triangle, 'R', Request, fields(payment = _0.payment.label()))]
    Record(QueuedPayment),
    /// The payment is recorded.
    #[message(Triangle, 'R', Reply, fields(payment = _0.payment.label()))]
    Recorded(QueuedPayment),
}

/// A payment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Payment {
    /// Its number. No two payments have the same.
    pub number: u32,
    /// The account.
    pub account: Account,
    /// Whether every consumer fails when it works on it.
    #[serde(default)]
    pub faulty: bool,
}

/// A payment with its place in the queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QueuedPayment {
    /// How many payments the broker had stored before it.
    pub offset: u32,
    /// The payment.
    pub payment: Payment,
}

/// An account of the bank.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "they are only letters")]
pub enum Account {
    A,
    B,
    C,
    D,
}

impl Payment {
    /// Its account and number, such as `A1`.
    pub(super) fn label(self) -> ShortText {
        ShortText::format(format_args!("{:?}{}", self.account, self.number))
    }
}
