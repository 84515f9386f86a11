//! Mutual exclusion: at most one node at a time may be in the critical section.
//!
//! Nodes share something that only one of them may use at a time, such as a file. The part of the
//! program that uses it is the *critical section*. A node that wants to enter has to find out that
//! no other is inside, and with messages alone that takes rules. Five sets of rules are here, and
//! the knob `algorithm` chooses one:
//!
//! - a coordinator lets the others in, one after the other;
//! - a token goes round a ring, and only the node that has it may enter;
//! - all nodes keep the same queue, in the order of logical clocks (Lamport 1978);
//! - a node that wants to enter itself delays its reply to later requests (Ricart and Agrawala);
//! - a node asks only a quorum, and the quorums of any two nodes share a member (Maekawa 1985).
//!
//! The papers assume a network that loses nothing and nodes that never fail. Here a request, or the
//! token, is sent again after some time, and what a node has promised is on disk before a message
//! says so. So no fault lets two nodes in, and after the last one all get in. A crash ends the stay
//! of a node in the critical section.
//!
//! Left out: failure detection and leases. So all wait while the coordinator, a node of the ring,
//! or a node whose permission they need is down, and no new token is made. A node that has lost its
//! disk does not know what it has promised, and may let a second one in.
//!
//! Read [`Message`] first, then `critical_section.rs`, which all five share, and a file for each:
//! `coordinator_and_maekawa.rs` (the coordinator, and Maekawa), `token_ring.rs`, `lamport.rs` and
//! `ricart_agrawala.rs`. `config.rs` says whom a node asks.

mod protocol_info;
mod questions;
mod coordinator_and_maekawa;
mod config;
mod critical_section;
mod lamport;
mod logical_clock;
mod message;
mod node_state;
mod presentation;
mod properties;
mod ricart_agrawala;
mod token_ring;
#[cfg(test)]
mod test_helpers;

pub use config::{Algorithm, Config, Sabotage};
pub use message::Message;
pub use node_state::{
    ClientAnswer, Disk, Grant, Node, OwnRequest, Peer, Request, Timer, Timestamp,
};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Mutex;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Mutex;

impl faultline_kernel::Protocol for Mutex {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// The new content.
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (message, cx.config().algorithm) {
            (Message::Request { clock }, Algorithm::Lamport) => {
                lamport::on_request(node, from, clock, cx);
            }
            (Message::Request { clock }, Algorithm::RicartAgrawala) => {
                ricart_agrawala::on_request(node, from, clock, cx);
            }
            (Message::Request { clock }, _) => {
                coordinator_and_maekawa::on_request(node, from, clock, cx)
            }
            (Message::Acknowledge { clock, request }, _) => {
                lamport::on_news(node, from, Peer { clock, request }, cx);
            }
            (Message::Release { clock }, Algorithm::Lamport) => {
                lamport::on_news(node, from, Peer { clock, request: None }, cx);
            }
            (Message::Release { clock }, _) => {
                coordinator_and_maekawa::on_release(node, from, clock, cx)
            }
            (Message::Reply { request }, _) => ricart_agrawala::on_reply(node, from, request, cx),
            (Message::Grant { request, number }, _) => {
                coordinator_and_maekawa::on_grant(node, from, (request, number), cx);
            }
            (Message::Fail { request }, _) => {
                coordinator_and_maekawa::on_fail(node, from, request, cx)
            }
            (Message::Inquire { request, number }, _) => {
                coordinator_and_maekawa::on_inquire(node, from, (request, number), cx);
            }
            (Message::Relinquish { number }, _) => {
                coordinator_and_maekawa::on_relinquish(node, from, number, cx)
            }
            (Message::Token { number }, _) => token_ring::on_token(node, number, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Leave => critical_section::on_leave_timeout(node, cx),
            Timer::Retry => critical_section::on_retry_timeout(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match request {
            Request::Enter => critical_section::on_request(node, id, cx),
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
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
}
