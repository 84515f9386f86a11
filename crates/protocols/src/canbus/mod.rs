//! A car's CAN bus: control units share one wire, and the frame with the lowest id goes first.
//!
//! Whenever the bus is free, all units that have a frame start to send their ids. A 0 bit
//! overwrites a 1 bit on the wire, and a unit that reads another bit than it sent stops. So the
//! lowest id wins this arbitration, and its frame is never interrupted. If every unit keeps to its
//! period, the longest response time of each can be calculated (Davis and others, 2007).
//!
//! A faulty unit that sends without a pause starves all units with higher ids. A bus guardian
//! prevents that by enforcing a minimum time between the frames of a unit (Broster and Burns,
//! 2003).
//!
//! Here the bus is a node, which also holds the transmit buffer and the guardian of each unit. A
//! real frame takes well under a millisecond in a fast bus; here everything is slower, and frames
//! can join an arbitration during the first fifth of a frame instead of its first bit.
//!
//! Left out: single bits, frames of different lengths, several ids for one unit, and error frames
//! with their retransmissions. A lost frame is made up for by the unit's next one.
//!
//! Read [`Message`] first, then `bus.rs` and `unit.rs`.

mod bus;
mod config;
mod message;
mod node_state;
mod presentation;
mod properties;
mod protocol_info;
mod unit;

pub use config::Config;
pub use message::Message;
pub use node_state::{Bus, ClientAnswer, Node, Request, Timer, Unit};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct CanBus;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = CanBus;

impl faultline_kernel::Protocol for CanBus {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = &["graph"];
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        if member.id == config::BUS {
            Node::Bus(Bus::default())
        } else {
            Node::Unit(unit::start(cx))
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Bus(bus), Message::Offer { number, .. }) => bus::on_offer(bus, from, number, cx),
            (Node::Unit(unit), Message::Frame { id, number }) => {
                unit::on_frame(unit, id, number, cx)
            }
            _ => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Bus(bus), Timer::Arbitration) => bus::arbitrate(bus, cx),
            (Node::Bus(bus), Timer::Frame) => bus::end_frame(bus, cx),
            (Node::Unit(unit), Timer::Period) => unit::on_period(unit, cx),
            _ => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Bus(_) => cx.answer(id, ClientAnswer::NotAUnit),
            Node::Unit(unit) => {
                unit::on_request(unit, request, cx);
                cx.answer(id, ClientAnswer::Accepted);
            }
        }
    }

    fn write((): &mut (), (): ()) {}

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(node, member)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref())
    }
}
