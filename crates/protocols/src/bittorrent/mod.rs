//! BitTorrent: many peers want the same large file, and give one another the pieces that they have.
//!
//! A peer with the whole file is a *seed*, and all others are *leechers*. Sending a piece takes a
//! while, so the more clients a server has, the longer it needs. But here a leecher passes on every
//! piece that it has, so each new leecher is also a new sender.
//!
//! *Rarest first*: a peer asks for the piece that the fewest others have, so that none dies out.
//! *Choking*: a peer sends to few others at a time, mainly to those that send to it. It knows the
//! hash of each piece, and discards a piece that is damaged.
//!
//! In a real swarm a tracker tells each peer about some others; here that is fixed. BitTorrent
//! divides pieces into blocks and notices lost connections; here a peer sends whole pieces, one
//! after the other, and one that has had no new piece for long asks again what the others have.
//!
//! Left out: peers that leave when they have the file, and the order of the messages of a
//! connection. The first seed has the original file beside its disk, and publishes it again if that
//! is lost. A round is two pieces long, not ten seconds, so a request that comes just after the end
//! of an unused turn is still served.
//!
//! Sources: Cohen, "Incentives build robustness in BitTorrent", 2003; Legout, Urvoy-Keller and
//! Michiardi, "Rarest first and choke algorithms are enough", 2006.
//!
//! Read [`Message`] first, then `downloading.rs`, `sending.rs` and `connections.rs`.

mod protocol_info;
mod config;
mod connections;
mod downloading;
mod message;
mod node_state;
mod presentation;
mod properties;
mod sending;
#[cfg(test)]
mod tests;

pub use config::Config;
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, Node, Peer, Request, Timer};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct BitTorrent;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = BitTorrent;

impl faultline_kernel::Protocol for BitTorrent {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        connections::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        connections::on_message(node, from, message, cx);
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Upload => sending::on_sent(node, cx),
            Timer::Round => connections::on_round(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node.is_complete(cx.config()) {
            true => cx.answer(id, ClientAnswer::Complete),
            false => node.clients.push(id),
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn message_rows(_: &Config, message: &Message) -> Option<Vec<Phrase>> {
        Some(presentation::message_rows::message_rows(message))
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn lacks_news(config: &Config, node: &Node, _: &[NodeStorage<Self>]) -> bool {
        !node.is_complete(config)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member.id)
    }
}
