//! A mobile telephone network: a call reserves a circuit, is blocked, or is handed over.
//!
//! Each of two cells has a fixed number of circuits. A call has one of them to itself until it
//! ends. If none is free, the cell refuses the call instead of making it wait. When calls arrive at
//! random, Erlang's B formula gives the share that is blocked: 1.8 % for ten circuits and an
//! offered load of five erlangs, that is, five simultaneous calls on average.
//!
//! A phone that moves during a call needs a circuit in the new cell. It keeps the old one until it
//! has the new one, and the call is dropped if the new cell is full. Both ends give up a call when
//! they hear nothing for a while, so a phone that disappears does not keep its circuit for ever.
//!
//! Left out: the person at the other end and the exchanges on the way there, incoming calls, and
//! circuits that are kept for handovers. In a real network the cells arrange a handover among
//! themselves; here the phone asks for it. Every phone starts, and restarts, in the first cell.
//!
//! Read [`Message`] first, then `phone.rs` and `cell.rs`.

mod cell;
mod config;
mod message;
mod node_state;
mod phone;
mod presentation;
mod properties;
mod protocol_info;
#[cfg(test)]
mod tests;

pub use config::Config;
pub use message::Message;
pub use node_state::{Cell, ClientAnswer, Node, Phone, Request, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Telephone;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Telephone;

impl faultline_kernel::Protocol for Telephone {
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

    fn boot((): &(), member: &NodeSpec, _cx: &mut impl Cx<Self>) -> Node {
        match member.class {
            "cell" => Node::Cell(Cell::default()),
            _ => Node::Phone(Phone::idle_in(config::CELLS[0])),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match node {
            Node::Cell(cell) => cell::on_message(cell, from, message, cx),
            Node::Phone(phone) => phone::on_message(phone, from, message, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match node {
            Node::Cell(cell) => cell::on_timer(cell, timer, cx),
            Node::Phone(phone) => phone::on_timer(phone, timer, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Cell(_) => cx.answer(id, ClientAnswer::NotAPhone),
            Node::Phone(phone) => phone::on_request(phone, id, request, cx),
        }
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
