//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::broker::{Broker, BrokerRecord, BrokerWrite};
use super::config::PRODUCER;
use super::protocol_info::{answer, request, timer};
use super::{Account, Consumer, Ledger, Payment, Producer, QueuedPayment};
use alloc::vec::Vec;
use faultline_kernel::{
    NodeId, ProtocolAnswer, ProtocolRequest, RequestId, RequestView, ShortText, TimerName,
};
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
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The producer or a consumer has waited long enough for a reply.
    Retry,
    /// A consumer has done its work.
    Work,
    /// A payment in the queue can be seen by all consumers again.
    Visibility,
}

impl TimerName for Timer {
    fn from_key(key: u32) -> Self {
        match key {
            0 => Self::Retry,
            1 => Self::Work,
            _ => Self::Visibility,
        }
    }

    fn kind(self) -> u8 {
        match self {
            Self::Retry => timer::RETRY,
            Self::Work => timer::WORK,
            Self::Visibility => timer::VISIBILITY,
        }
    }
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// A payment of account A.
    AccountA,
    /// A payment of account B.
    AccountB,
    /// A payment of account C.
    AccountC,
    /// A payment of account D.
    AccountD,
    /// A payment of account A at which every consumer fails.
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

impl ProtocolRequest for Request {
    /// The accounts in turn.
    fn sample(count: u32) -> Self {
        [Self::AccountA, Self::AccountB, Self::AccountC, Self::AccountD][count as usize % 4]
    }

    fn examples() -> Vec<Self> {
        [Self::AccountA, Self::Faulty].into()
    }

    fn view(&self) -> RequestView {
        let kind = if *self == Self::Faulty { request::FAULTY } else { request::PAY };
        let account = ShortText::format(format_args!("{:?}", self.account()));
        RequestView::new(kind, &[account.into()])
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAnswer {
    /// The payment is in the queue.
    Accepted,
    /// The payment is on its way to the queue. It may be lost.
    Sent,
    /// The queue is full.
    TryLater,
    /// Only the producer takes payments.
    AskProducer,
}

impl ProtocolAnswer for ClientAnswer {
    fn kind(&self) -> u8 {
        match self {
            Self::Accepted => answer::ACCEPTED,
            Self::Sent => answer::SENT,
            Self::TryLater => answer::TRY_LATER,
            Self::AskProducer => answer::ASK_PRODUCER,
        }
    }

    fn redirect(&self) -> Option<NodeId> {
        (*self == Self::AskProducer).then_some(PRODUCER)
    }
}
