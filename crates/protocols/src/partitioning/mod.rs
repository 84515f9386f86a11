//! Partitioning: which server keeps which key, and what has to move when a server joins or leaves.
//!
//! Every key is on one server. Which one follows from the key and the list of servers alone, so no
//! node needs a table of all keys. There are three rules for that: see `owner.rs`.
//!
//! A router has the list, and passes each request to the owner of the key. When the list changes,
//! it sends the new one to all servers. Each of them gives the keys that are not its own any more
//! to their new owners, and deletes them when those have them on disk. The other keys are available
//! all the time; requests for keys that move wait until all of them are in their places.
//!
//! Lists have numbers, and a server ignores all messages about older ones. So no message that is
//! late or comes twice can bring a key back.
//!
//! Left out: copies. A key is on one server, so it cannot be read while that one is down, and is
//! lost with its disk. So are the keys of a server that crashes before its first write is done.
//! Clients do not write.
//!
//! Sources: Karger, Lehman, Leighton, Panigrahy, Levine and Lewin, "Consistent hashing and random
//! trees", 1997; Thaler and Ravishankar, "Using name-based mappings to increase hit rates", 1998;
//! DeCandia and others, "Dynamo: Amazon's highly available key-value store", 2007.
//!
//! Read `owner.rs` first, then [`Message`], `router.rs` and `server.rs`.

mod protocol_info;
mod config;
mod message;
mod node_state;
mod owner;
mod presentation;
mod properties;
mod recovery;
mod router;
mod server;
#[cfg(test)]
mod tests;

pub use config::{Config, Rule, Sabotage};
pub use message::Message;
pub use node_state::{
    AnyKey, Change, ClientAnswer, Disk, Node, OpenRequest, Request, Router, Server, ServerList,
    Timer,
};
pub use properties::CheckerState;

use config::ROUTER;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId, Time,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Partitioning;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Partitioning;

impl faultline_kernel::Protocol for Partitioning {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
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
        if cx.me() == ROUTER && disk.list.version == 0 && cx.now() > Time::ZERO {
            return Node::Router(recovery::start(cx));
        }
        let durable = node_state::first_disk(disk, cx);
        match cx.me() {
            ROUTER => Node::Router(router::start(durable, cx)),
            _ => Node::Server(Server { durable, ..Server::default() }),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Router(node), Message::Reply { request, version, found }) => {
                router::on_reply(node, from, (request, version, found), cx);
            }
            (Node::Router(node), Message::Finished { version, moved }) => {
                router::on_finished(node, from, (version, moved), cx);
            }
            (Node::Router(node), Message::Change { list }) => {
                recovery::on_list(node, from, list, cx)
            }
            (Node::Server(node), Message::Read { request, key, version }) => {
                server::on_read(node, (request, key, version), cx);
            }
            (Node::Server(node), Message::Change { list }) => server::on_change(node, list, cx),
            (Node::Server(node), Message::Keys { list, keys }) => {
                server::on_keys(node, from, list, keys, cx);
            }
            (Node::Server(node), Message::Stored { version }) => {
                server::on_stored(node, from, version, cx);
            }
            // No node sends these.
            (Node::Router(_), _)
            | (Node::Server(_), Message::Reply { .. } | Message::Finished { .. }) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Router(node), Timer::Retry) => router::on_retry_timeout(node, cx),
            (Node::Router(node), Timer::Churn) => router::on_churn_timeout(node, cx),
            (Node::Server(node), Timer::Work) => server::on_work_done(node, cx),
            (Node::Router(_), Timer::Work) | (Node::Server(_), Timer::Retry | Timer::Churn) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Router(node) => router::on_request(node, id, request, cx),
            Node::Server(_) => cx.answer(id, ClientAnswer::AskRouter),
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }
}
