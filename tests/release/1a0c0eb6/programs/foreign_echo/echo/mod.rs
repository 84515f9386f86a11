//! Echo: a node sends a number to its neighbour, which sends it back. The smallest protocol here:
//! read it first, and copy it to begin one of your own.
//!
//! A client gives a node a number. The node sends the number to the next node of the ring, in an
//! echo request, and starts a timer. The neighbour returns the number in an echo reply, and the
//! node answers the client.
//!
//! The network may lose either message. So when the timer runs out before a reply has come, the
//! node sends the request again.
//!
//! A node writes the number to disk before it sends it. After a crash it therefore goes on where it
//! stopped. Which client asked is only in memory, so that client gets no answer.
//!
//! Every protocol has the same files:
//!
//! - `message.rs`: the messages, with the whole exchange drawn;
//! - `node_state.rs`: what a node keeps in memory and on disk, its timers, and what clients ask;
//! - one file for each rule of the protocol, here only `exchange.rs`;
//! - `properties.rs`: what must hold at every moment;
//! - `show.rs`, `protocol_info.rs`, `en.ftl`: how nodes are drawn, the tables of ids, and their
//!   texts;
//! - `scenarios/`: scenarios, each beside the events that it must produce.

mod protocol_info;
mod exchange;
mod message;
mod node_state;
mod properties;
mod show;

pub use message::Message;
pub use node_state::{ClientAnswer, Config, Disk, Node, Request, Timer};
pub use properties::CheckerState;

use faultline_kernel::{Cx, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Echo;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Echo;

impl faultline_kernel::Protocol for Echo {
    const INFO: ProtocolInfo = protocol_info::INFO;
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
        exchange::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Ask { number } => exchange::on_ask(from, number, cx),
            Message::Reply { number } => exchange::on_reply(node, number, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Retry => exchange::on_retry_timeout(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        exchange::on_request(node, id, request.number, cx);
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(node, disk)
    }
}
