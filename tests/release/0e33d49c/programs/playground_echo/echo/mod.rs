//! Echo: a node sends a number to its neighbour, which sends it back.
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
//! Left out: a limit on the attempts, and several numbers at a time.
//!
//! Read [`Message`] first, then `exchange.rs`. `docs/writing-a-protocol.md` explains every file.

mod protocol_info;
mod exchange;
mod lane_bars;
mod message;
mod node_state;
mod picture;
mod playground;
mod properties;
mod show;

pub use message::Message;
pub use node_state::{ClientAnswer, Config, Disk, Node, Request, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Echo;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Echo;

impl faultline_kernel::Protocol for Echo {
    const INFO: ProtocolInfo = protocol_info::INFO;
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

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(node, disk)
    }
}
