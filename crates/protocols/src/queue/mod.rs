//! A message queue: one program hands work to others, and does not wait until it is done.
//!
//! A bank has to check each payment, which takes long. So its web server, the *producer*, puts the
//! payment into the queue of a *broker*, and answers the client as soon as it is stored there.
//! *Consumers* fetch one payment after the other, check it, and have it recorded in the ledger.
//!
//! A payment stays in the queue until its consumer acknowledges it. Meanwhile other consumers do
//! not see it. If no acknowledgement comes within the *visibility timeout*, the broker delivers it
//! to another consumer. Perhaps the first one had done the work before it crashed, or is only slow:
//! then the payment is recorded twice, unless the ledger recognises its number. This is the knob
//! `level`: at most once, at least once, effectively once.
//!
//! A payment at which every consumer fails would come back for ever. After some deliveries the
//! broker moves it to the *dead letters*.
//!
//! The queue has *partitions*, and all payments of an account are in the same one. The broker
//! delivers the next payment of a partition only when the one before it is done. So the payments of
//! an account are recorded in their order, and several consumers can still work at the same time.
//! Kafka instead gives each partition to one consumer; Amazon's queues do what is done here, and
//! call the partitions message groups.
//!
//! Left out: replicas of the broker, so its queue is lost with its disk. It counts deliveries in
//! memory, and from zero after a restart. The producer has several payments under way at once, and
//! they enter the queue in the order in which they arrive; Kafka's idempotent producer numbers them
//! to prevent that. Consumers cannot extend the visibility timeout.
//!
//! Sources: Kreps, Narkhede and Rao, "Kafka: a distributed messaging system for log processing",
//! 2011; the developer guide of Amazon's Simple Queue Service (SQS); the specification of AMQP
//! 0-9-1, 2008.
//!
//! Read [`Message`] first, then `producer.rs`, `broker.rs`, `consumer.rs` and `ledger.rs`.

mod protocol_info;
mod broker;
mod config;
mod consumer;
mod ledger;
mod message;
mod node_state;
mod producer;
mod presentation;
mod properties;
#[cfg(test)]
mod tests;

pub use broker::{Broker, BrokerRecord, BrokerWrite};
pub use config::{Config, Sabotage};
pub use consumer::{Consumer, ConsumerState};
pub use ledger::Ledger;
pub use message::{Account, Message, Payment, QueuedPayment};
pub use node_state::{ClientAnswer, Disk, DiskWrite, Node, Request, Timer};
pub use producer::Producer;
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, ProtocolRequest,
    RequestId, StripCell,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct MessageQueue;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = MessageQueue;

impl faultline_kernel::Protocol for MessageQueue {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match member.id {
            config::PRODUCER => Node::Producer(Producer::default()),
            config::BROKER => Node::Broker(Broker::starting_from(&disk.broker, cx.config())),
            id if id == cx.config().ledger() => Node::Ledger(ledger::start(&disk.ledger, cx)),
            _ => Node::Consumer(consumer::start(cx)),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Producer(node), Message::Stored(payment)) => {
                producer::on_stored(node, payment, cx);
            }
            (Node::Producer(node), Message::Full(payment)) => producer::on_full(node, payment, cx),
            (Node::Broker(node), Message::Put(payment)) => broker::on_put(node, from, payment, cx),
            (Node::Broker(node), Message::Fetch { free_since }) => {
                broker::on_fetch(node, from, free_since, cx);
            }
            (Node::Broker(node), Message::Acknowledge(queued)) => {
                broker::on_acknowledge(node, from, queued, cx);
            }
            (Node::Consumer(node), Message::Deliver(queued)) => {
                consumer::on_deliver(node, queued, cx);
            }
            (Node::Consumer(node), Message::Recorded(queued)) => {
                consumer::on_recorded(node, queued, cx);
            }
            (Node::Ledger(node), Message::Record(queued)) => {
                ledger::on_record(node, from, queued, cx);
            }
            // No node sends any of the others there.
            (Node::Producer(_) | Node::Broker(_) | Node::Consumer(_) | Node::Ledger(_), _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Producer(node), Timer::Retry) => producer::on_retry_time(node, cx),
            (Node::Broker(node), Timer::Visibility) => broker::deliver(node, cx),
            (Node::Consumer(node), Timer::Work) => consumer::on_work_done(node, cx),
            (Node::Consumer(node), Timer::Retry) => consumer::on_retry_time(node, cx),
            (Node::Producer(_) | Node::Broker(_) | Node::Consumer(_) | Node::Ledger(_), _) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Producer(node) => producer::on_request(node, id, request, cx),
            Node::Broker(_) | Node::Consumer(_) | Node::Ledger(_) => {
                cx.answer(id, ClientAnswer::AskProducer);
            }
        }
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.apply(write);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(node, disk, member)
    }

    fn full_strip(node: Option<&Node>, disk: &Disk) -> alloc::vec::Vec<StripCell> {
        match node {
            Some(Node::Ledger(_)) => show::full_strip(&disk.ledger),
            _ => alloc::vec::Vec::new(),
        }
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        let faulty = rng.chance(100_000);
        Some(if faulty { Request::Faulty } else { Request::sample(rng.below(4) as u32) })
    }
}
