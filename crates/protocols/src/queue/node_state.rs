//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::broker::{Broker, BrokerRecord, BrokerWrite};
use super::config::PRODUCER;
use super::{Account, Consumer, Ledger, Payment, Producer, QueuedPayment};
use alloc::vec::Vec;
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, RequestId, ShortText, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The producer.
    Producer(Producer),
    /// The broker.
    Broker(Broker),
    /// A consumer.
    Consumer(Consumer),
    /// The ledger.
    Ledger(Ledger),
}

/// Disk: only the broker and the ledger write anything there.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// That of the broker.
    pub broker: BrokerRecord,
    /// That of the ledger: all payments that it has recorded, in their order.
    pub ledger: Vec<QueuedPayment>,
}

/// A change to the disk.
#[derive(Clone, Copy, Debug)]
pub enum DiskWrite {
    /// That of the broker.
    Broker(BrokerWrite),
    /// The ledger records a payment.
    Ledger(QueuedPayment),
}

impl Disk {
    pub(super) fn apply(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Broker(write) => {
                self.broker.apply(write);
            }
            DiskWrite::Ledger(queued) => self.ledger.push(queued),
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The producer or a consumer has waited long enough for a reply.
    Retry,
    /// A consumer has done its work.
    #[timer(shown)]
    Work,
    /// A payment in the queue can be seen by all consumers again.
    #[timer(shown)]
    Visibility,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
#[request(sample, examples = || [Self::AccountA, Self::Faulty].into())]
pub enum Request {
    /// A payment of account A.
    #[request(id = "pay", fields(account = account_name(self)))]
    AccountA,
    /// A payment of account B.
    #[request(same_as = AccountA)]
    AccountB,
    /// A payment of account C.
    #[request(same_as = AccountA)]
    AccountC,
    /// A payment of account D.
    #[request(same_as = AccountA)]
    AccountD,
    /// A payment of account A at which every consumer fails.
    #[request(fields(account = account_name(self)))]
    Faulty,
}

impl Request {
    fn account(self) -> Account {
        match self {
            Self::AccountA | Self::Faulty => Account::A,
            Self::AccountB => Account::B,
            Self::AccountC => Account::C,
            Self::AccountD => Account::D,
        }
    }

    /// The payment. They are counted from 1.
    pub(super) fn payment(self, id: RequestId) -> Payment {
        Payment {
            number: id.0.saturating_add(1),
            account: self.account(),
            faulty: self == Self::Faulty,
        }
    }
}

/// The accounts in turn.
fn sample(count: u32) -> Request {
    [Request::AccountA, Request::AccountB, Request::AccountC, Request::AccountD][count as usize % 4]
}

fn account_name(request: &Request) -> ShortText {
    ShortText::format(format_args!("{:?}", request.account()))
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The payment is in the queue.
    #[answer(done)]
    Accepted,
    /// The payment is on its way to the queue. It may be lost.
    #[answer(done)]
    Sent,
    /// The queue is full.
    TryLater,
    /// Only the producer takes payments.
    #[answer(redirect = PRODUCER)]
    AskProducer,
}
