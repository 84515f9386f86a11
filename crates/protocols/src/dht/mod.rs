//! Chord, a distributed hash table: finding the node that has something, without a list of who has
//! what.
//!
//! Every key and every node has a position on a circle, and a key belongs to the next node
//! clockwise. A node knows only a few others: the next ones on the circle, and some further away,
//! its fingers. To find the owner of a key it asks the one that is nearest before the key, this one
//! names others that are nearer still, and so on. With N nodes that takes about half of log₂ N
//! steps.
//!
//! Nodes join and crash at any time. So each of them looks after its place in the ring: it asks its
//! successor whether there is a new node between them, and keeps a list of further successors in
//! case that one crashes.
//!
//! The table says who is responsible for a key. What is stored there is not part of it.
//!
//! Left out: the stored values and their copies; nodes that leave in good order; and anything that
//! unites two rings of several nodes each.
//!
//! Sources: Stoica, Morris, Karger, Kaashoek and Balakrishnan, "Chord: a scalable peer-to-peer
//! lookup service for Internet applications", 2001, and its longer version of 2003; Zave, "Using
//! lightweight modeling to understand Chord", 2012, which shows that neither repairs every ring,
//! and "Reasoning about identifier spaces: how to make Chord correct", 2017.
//!
//! Read [`Position`] first, then [`Message`], `lookup.rs`, `stabilize.rs` and `join.rs`.

mod protocol_info;
mod config;
mod join;
mod lookup;
mod message;
mod node_state;
mod presentation;
mod properties;
mod stabilize;
#[cfg(test)]
mod tests;

pub use crate::shared::ring_position::Position;
pub use config::{Config, Sabotage};
pub use lookup::{Lookup, Purpose};
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, Found, Node, Request, Ring, Stage, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Dht;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Dht;

impl faultline_kernel::Protocol for Dht {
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
        node_state::boot(*disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Find { number, key } => lookup::on_question(node, from, number, key, cx),
            Message::Closer { number, nodes } => lookup::on_closer(node, from, number, nodes, cx),
            Message::Owner { number, nodes } => lookup::on_owner(node, from, number, nodes, cx),
            Message::AskNeighbours => stabilize::on_ask_neighbours(node, from, cx),
            Message::Neighbours { before, after } => {
                stabilize::on_neighbours(node, from, before, &after, cx);
            }
            Message::Notify => stabilize::on_notify(node, from, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Stabilize => stabilize::on_stabilize_timeout(node, cx),
            Timer::Answer(number) => lookup::on_answer_timeout(node, number, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match request {
            Request::Find { find } => lookup::on_find(node, id, find, cx),
            Request::Join { .. } => join::on_join_request(node, id, cx),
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

    fn node_view(config: &Config, node: Option<&Node>, _: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, member.id)
    }
}
