//! The broker keeps the queue, and delivers each payment until it is acknowledged.

use super::node_state::{DiskWrite, Timer};
use super::protocol_info::note;
use super::{Config, Message, MessageQueue, Payment, QueuedPayment};
use crate::shared::collections::number_set::NumberSet;
use crate::shared::delivery::Unacknowledged;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Time};
use serde::{Deserialize, Serialize};

/// The memory of the broker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Broker {
    /// The queue, as it is or will be on disk.
    pub record: BrokerRecord,
    /// The payments that it has delivered and that are not acknowledged yet, by their offsets.
    pub delivered: Unacknowledged<u32, ()>,
    /// The consumers that wait for a payment, each with the time since which it is free.
    pub waiting: VecDeque<(NodeId, Time)>,
    /// For each consumer that it has served, the last such time, and when it delivered a payment.
    pub served: BTreeMap<NodeId, (Time, Time)>,
    /// The payments of the queue, by their partitions.
    pub partitions: BTreeMap<u32, BTreeSet<QueuedPayment>>,
}

/// The disk of the broker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BrokerRecord {
    /// The payments that are not done, in the order in which they came.
    pub queue: Vec<QueuedPayment>,
    /// Those that were delivered too often without an acknowledgement.
    pub dead_letters: Vec<QueuedPayment>,
    /// How many payments it has stored.
    pub stored: u32,
    /// Their numbers, also of those that have left the queue.
    pub known: NumberSet,
    /// The numbers of the payments that it has refused.
    pub refused: NumberSet,
}

/// A change to the disk of the broker.
#[derive(Clone, Copy, Debug)]
pub enum BrokerWrite {
    /// A payment goes to the end of the queue.
    Store(Payment),
    /// The payment with this offset is deleted.
    Delete(u32),
    /// The payment with this offset goes to the dead letters.
    SetAside(u32),
    /// The payment with this number is refused, for good.
    Refuse(u32),
}

impl BrokerRecord {
    /// Returns the payment that enters or leaves the queue.
    pub(super) fn apply(&mut self, write: BrokerWrite) -> Option<QueuedPayment> {
        match write {
            BrokerWrite::Store(payment) => {
                // A scenario may fill the queue, and leave the count out.
                let free = self.queue.last().map_or(0, |last| last.offset.saturating_add(1));
                let queued = QueuedPayment { offset: self.stored.max(free), payment };
                self.queue.push(queued);
                self.stored = queued.offset.saturating_add(1);
                self.known.insert(payment.number);
                Some(queued)
            }
            BrokerWrite::Delete(offset) => Some(self.queue.remove(self.place(offset)?)),
            BrokerWrite::SetAside(offset) => {
                let taken = self.queue.remove(self.place(offset)?);
                self.dead_letters.push(taken);
                Some(taken)
            }
            BrokerWrite::Refuse(number) => {
                self.refused.insert(number);
                None
            }
        }
    }

    /// Where a payment is in the queue. Only a scenario can put offsets out of their order.
    fn place(&self, offset: u32) -> Option<usize> {
        let found = self.queue.binary_search_by_key(&offset, |queued| queued.offset).ok();
        found.or_else(|| self.queue.iter().position(|queued| queued.offset == offset))
    }
}

impl Broker {
    /// After a crash it does not know any more which payments are at a consumer, nor how often it
    /// has delivered them. So it delivers all of them again.
    pub(super) fn starting_from(disk: &BrokerRecord, config: &Config) -> Self {
        let mut broker = Self { record: disk.clone(), ..Self::default() };
        for queued in &disk.queue {
            broker.record.known.insert(queued.payment.number);
            broker.partition(*queued, config).insert(*queued);
        }
        broker
    }

    fn partition(&mut self, of: QueuedPayment, config: &Config) -> &mut BTreeSet<QueuedPayment> {
        self.partitions.entry(config.partition(of.payment.account)).or_default()
    }

    fn save(&mut self, write: BrokerWrite, cx: &mut impl Cx<MessageQueue>) {
        if let Some(queued) = self.record.apply(write) {
            let partition = self.partition(queued, cx.config());
            match write {
                BrokerWrite::Store(_) => partition.insert(queued),
                BrokerWrite::Delete(_) | BrokerWrite::SetAside(_) | BrokerWrite::Refuse(_) => {
                    partition.remove(&queued)
                }
            };
        }
        cx.save(DiskWrite::Broker(write));
    }
}

/// A payment comes from the producer. The confirmation waits until the payment is on disk.
pub(super) fn on_put(
    broker: &mut Broker,
    from: NodeId,
    payment: Payment,
    cx: &mut impl Cx<MessageQueue>,
) {
    let acknowledges = cx.config().level.acknowledges();
    let length = broker.record.queue.len() as u32;
    let is_full = cx.config().capacity.is_some_and(|capacity| length >= capacity);
    let repeated = acknowledges.then(|| earlier_reply(&broker.record, payment, is_full));
    if let Some((kind, reply)) = repeated.flatten() {
        cx.note(|| Note::new(kind, &[payment.label().into()]));
        cx.send(from, reply);
        return;
    }
    if is_full {
        cx.note(|| Note::new(note::REFUSES, &[payment.label().into(), length.into()]));
        if acknowledges {
            broker.save(BrokerWrite::Refuse(payment.number), cx);
        }
        cx.send(from, Message::Full(payment));
        return;
    }
    cx.note(|| Note::new(note::STORES, &[payment.label().into(), length.into()]));
    broker.save(BrokerWrite::Store(payment), cx);
    if cx.config().sabotage.confirm_early {
        cx.send_without_waiting(from, Message::Stored(payment));
    } else if acknowledges {
        cx.send(from, Message::Stored(payment));
    }
    deliver(broker, cx);
}

/// The note and the reply for a payment that comes again, unless it goes into the queue again.
///
/// The client is told whichever reply reaches the producer first. So all copies of a payment get
/// the same one: otherwise a client could be told to repeat a payment that is recorded.
fn earlier_reply(record: &BrokerRecord, payment: Payment, is_full: bool) -> Option<(u8, Message)> {
    let is_in = |list: &[QueuedPayment]| list.iter().rev().any(|it| it.payment == payment);
    if record.refused.contains(payment.number) {
        Some((note::REFUSES_AGAIN, Message::Full(payment)))
    } else if !record.known.contains(payment.number) {
        None
    } else if is_in(&record.queue) {
        Some((note::HAS_PAYMENT, Message::Stored(payment)))
    } else {
        let stays_out = is_full || is_in(&record.dead_letters);
        stays_out.then_some((note::HAD_PAYMENT, Message::Stored(payment)))
    }
}

/// A consumer is free. It asks again if it hears nothing. If the broker has just served it, the
/// payment is on its way; after the visibility timeout it must be lost.
pub(super) fn on_fetch(
    broker: &mut Broker,
    consumer: NodeId,
    free_since: Time,
    cx: &mut impl Cx<MessageQueue>,
) {
    let (now, visibility) = (cx.now(), cx.config().visibility);
    let is_under_way =
        |(served, at): &(Time, Time)| *served >= free_since && now.since(*at) < visibility;
    if broker.served.get(&consumer).is_some_and(is_under_way) {
        return;
    }
    match broker.waiting.iter_mut().find(|(waiting, _)| *waiting == consumer) {
        Some((_, since)) => *since = free_since,
        None => broker.waiting.push_back((consumer, free_since)),
    }
    deliver(broker, cx);
}

/// Delivers payments to the consumers that wait, the first ones first.
pub(super) fn deliver(broker: &mut Broker, cx: &mut impl Cx<MessageQueue>) {
    set_aside_dead_letters(broker, cx);
    while let Some((consumer, free_since)) = broker.waiting.front().copied() {
        let Some(next) = next_payment(broker, cx) else { break };
        broker.waiting.pop_front();
        broker.served.insert(consumer, (free_since, cx.now()));
        let payment = next.payment.label().into();
        if !cx.config().level.acknowledges() {
            cx.note(|| Note::new(note::DELIVERS_AND_DELETES, &[payment, consumer.into()]));
            broker.save(BrokerWrite::Delete(next.offset), cx);
            cx.send(consumer, Message::Deliver(next));
            continue;
        }
        let earlier = broker.delivered.get(next.offset).copied();
        let now = cx.now();
        cx.note(|| match earlier {
            None => Note::new(note::DELIVERS, &[payment, consumer.into()]),
            Some(sent) => {
                let waited = now.since(sent.at).into();
                let args = [payment, sent.to.into(), waited, consumer.into()];
                Note::new(note::DELIVERS_AGAIN, &args)
            }
        });
        broker.delivered.send(next.offset, (), consumer, now);
        cx.send(consumer, Message::Deliver(next));
    }
    match broker.delivered.until_next_overdue(cx.now(), cx.config().visibility) {
        Some(span) => cx.set_timer(Timer::Visibility, span),
        None => cx.cancel_timer(Timer::Visibility),
    }
}

/// The first payment that no consumer has. Each partition waits until its first payment is done, so
/// that its payments are recorded in their order.
fn next_payment(broker: &Broker, cx: &impl Cx<MessageQueue>) -> Option<QueuedPayment> {
    let (config, now) = (cx.config(), cx.now());
    let is_hidden = |queued: &QueuedPayment| {
        broker.delivered.get(queued.offset).is_some_and(|sent| {
            config.sabotage.deliver_once || !sent.is_overdue(now, config.visibility)
        })
    };
    if config.sabotage.ignore_partitions {
        return broker.record.queue.iter().copied().find(|queued| !is_hidden(queued));
    }
    let firsts = broker.partitions.values().filter_map(|partition| partition.first().copied());
    firsts.filter(|queued| !is_hidden(queued)).min()
}

/// A payment that was delivered often enough without an acknowledgement goes to the dead letters,
/// where people can look at it. Then the payments behind it can go on.
fn set_aside_dead_letters(broker: &mut Broker, cx: &mut impl Cx<MessageQueue>) {
    let Some(max) = cx.config().deliveries_max else { return };
    for offset in broker.delivered.overdue(cx.now(), cx.config().visibility) {
        let deliveries = broker.delivered.get(offset).map_or(0, |sent| sent.attempts);
        let Some(place) = broker.record.place(offset).filter(|_| deliveries >= max) else {
            continue;
        };
        let payment = broker.record.queue[place].payment.label().into();
        cx.note(|| Note::new(note::SETS_ASIDE, &[payment, deliveries.into()]));
        broker.delivered.remove(offset);
        broker.save(BrokerWrite::SetAside(offset), cx);
    }
}

/// A consumer has done its work on a payment. If the payment was delivered to others as well, the
/// first acknowledgement counts. The offset alone does not name the payment: a broker that has lost
/// its disk uses the same offsets again.
pub(super) fn on_acknowledge(
    broker: &mut Broker,
    from: NodeId,
    queued: QueuedPayment,
    cx: &mut impl Cx<MessageQueue>,
) {
    if broker.partition(queued, cx.config()).contains(&queued) {
        broker.delivered.remove(queued.offset);
        let args = [from.into(), queued.payment.label().into()];
        cx.note(|| Note::new(note::DELETES, &args));
        broker.save(BrokerWrite::Delete(queued.offset), cx);
    }
    deliver(broker, cx);
}
