//! Onion routing: a request passes three relays, none of which learns both who sent it and where
//! it goes.
//!
//! For each visit to a website, the sender picks a circuit of three different relays at random, and
//! encrypts the request once for each. A relay removes its own layer, which names only the next
//! node. The page returns along the same circuit. If it does not come in time, the sender tries a
//! new circuit, three in all.
//!
//! Some relays may be spies, which tell an observer what they see. Encryption does not hide the
//! timing of traffic, so the observer links the sender to the website if both the first and the
//! last relay are spies. With c spies among n relays, that is c(c−1)/(n(n−1)) of all circuits.
//!
//! A layer is marked with the relay that can open it, and is not really encrypted. A random number
//! represents the timing pattern of a circuit, and also serves as its id on every link.
//!
//! Left out: other users and websites, the exchange of keys, directory servers, and Tor's entry
//! guards and its reuse of circuits.
//!
//! Read [`Message`] first, then `sender.rs`, `relay.rs` and `observer.rs`.

mod config;
mod message;
mod node_state;
mod observer;
mod presentation;
mod properties;
mod protocol_info;
mod relay;
mod sender;

pub use config::Config;
pub use message::{Layer, Message};
pub use node_state::{ClientAnswer, Hop, Node, Request, Sighting, Timer, Visit};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct OnionRouting;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = OnionRouting;

impl faultline_kernel::Protocol for OnionRouting {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), _: &NodeSpec, _: &mut impl Cx<Self>) -> Node {
        Node::default()
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Onion { circuit, layers } => relay::on_onion(node, from, circuit, &layers, cx),
            Message::Page { circuit, .. } if cx.me() == config::SENDER => {
                sender::on_page(node, circuit, cx);
            }
            Message::Page { circuit, layers } => relay::on_page(node, circuit, layers, cx),
            Message::Report { circuit, source, target } => {
                observer::on_report(node, from, circuit, [source, target], cx);
            }
        }
    }

    fn on_timer(node: &mut Node, Timer::Page(client): Timer, cx: &mut impl Cx<Self>) {
        sender::on_timeout(node, client, cx);
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        sender::on_request(node, id, cx);
    }

    fn write((): &mut (), (): ()) {}

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(config, node, member)
    }
}
