//! Publish and subscribe: a node tells of events, and does not know which others hear of them.
//!
//! A shop has several services. When a client orders something, one sends an email, one packs the
//! parcel, and one counts. The *publisher* does not call them. It tells a *broker* of the event,
//! and the broker passes it to every *subscriber* whose filter matches the topic of the event. A
//! new service needs no change at the publisher. This is also called an event bus.
//!
//! The knob `level` says what a subscriber can rely on: it processes each event at most once, at
//! least once, or exactly once. From the second level on the broker keeps the events for each
//! subscriber until that has acknowledged them, also while it is down.
//!
//! MQTT relies on TCP, which repeats what the network loses, so it sends a message again only after
//! a new connection. Here the network loses single messages, and the sender repeats them after a
//! timeout. On its highest level MQTT exchanges two more messages, so that the receiver can forget
//! the number of an event: that is the knob `second_handshake`.
//!
//! Left out: connections, clean sessions, expiry and a limit for queues. Receivers remember all
//! numbers, also with the second handshake: without TCP a copy of an event can still come after its
//! release. The publisher keeps nothing on disk, so its crash ends its open handshakes.
//!
//! Sources: Eugster, Felber, Guerraoui and Kermarrec, "The many faces of publish/subscribe", 2003;
//! MQTT version 5.0, 2019.
//!
//! Read [`Message`] first, then `topic.rs`, `publisher.rs`, `broker.rs`, `subscriber.rs` and
//! `ordering.rs`.

mod protocol_info;
mod broker;
mod broker_record;
mod config;
mod message;
mod node_state;
mod ordering;
mod presentation;
mod properties;
mod publisher;
mod subscriber;
#[cfg(test)]
mod tests;
mod topic;

pub use broker::Broker;
pub use broker_record::{BrokerRecord, BrokerWrite, Session};
pub use config::{Config, Sabotage};
pub use message::{Event, Message};
pub use node_state::{ClientAnswer, Disk, DiskWrite, Node, Request, Timer};
pub use ordering::{HeldEvents, Place, Stamp, Stamps};
pub use properties::CheckerState;
pub use publisher::Publisher;
pub use subscriber::Subscriber;
pub use topic::{Filter, Topic};

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct PubSub;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = PubSub;

impl faultline_kernel::Protocol for PubSub {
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
            config::PUBLISHER => Node::Publisher(Publisher::default()),
            config::BROKER => Node::Broker(broker::start(&disk.broker, cx)),
            _ => Node::Subscriber(subscriber::start(&disk.processed, cx)),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Publisher(node), Message::Stored(event)) => {
                publisher::on_stored(node, event, cx);
            }
            (Node::Broker(node), Message::Subscribe(filter)) => {
                broker::on_subscribe(node, from, filter, cx);
            }
            (Node::Broker(node), Message::Publish(event)) => {
                broker::take(node, event, None, cx);
            }
            (Node::Broker(node), Message::Acknowledge(event)) => {
                broker::on_acknowledge(node, from, event, cx);
            }
            (Node::Subscriber(node), Message::Subscribed) => subscriber::on_subscribed(node, cx),
            (Node::Subscriber(node), Message::Deliver(event)) => {
                subscriber::on_deliver(node, event, cx);
            }
            (Node::Broker(node), Message::PublishInOrder(event, place)) => {
                broker::on_publish(node, event, place, cx);
            }
            (Node::Subscriber(node), Message::DeliverInOrder(event, place)) => {
                subscriber::on_deliver_in_order(node, event, place, cx);
            }
            (Node::Subscriber(node), Message::NoSession) => subscriber::on_no_session(node, cx),
            // A receiver can always confirm a release: it keeps the number in any case.
            (_, Message::Release(event)) => cx.send(from, Message::Complete(event)),
            (Node::Publisher(node), Message::Complete(event)) => publisher::finish(node, event, cx),
            (Node::Broker(node), Message::Complete(event)) => broker::finish(node, from, event, cx),
            // No node sends any of the others there.
            (Node::Publisher(_) | Node::Broker(_) | Node::Subscriber(_), _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Publisher(node), Timer::Retry) => publisher::on_retry_time(node, cx),
            (Node::Broker(node), Timer::Retry) => broker::on_retry_time(node, cx),
            (Node::Subscriber(node), Timer::Work) => subscriber::on_work_done(node, cx),
            (Node::Subscriber(node), Timer::Subscribe) => subscriber::subscribe(node, cx),
            (Node::Subscriber(node), Timer::Retry) => subscriber::on_retry_time(node, cx),
            (Node::Broker(node), Timer::Subscribe) => broker::report_missing_sessions(node, cx),
            (Node::Publisher(_) | Node::Broker(_), _) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Publisher(node) => publisher::on_request(node, id, request, cx),
            Node::Broker(_) | Node::Subscriber(_) => cx.answer(id, ClientAnswer::AskPublisher),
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        Some(Request::ALL[rng.below(Request::ALL.len() as u64) as usize])
    }
}
