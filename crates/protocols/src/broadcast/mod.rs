//! Broadcast trees: HyParView connects the nodes, and Plumtree builds a tree of their links.
//!
//! No node knows all others. Each has a small *active view*, which holds its neighbours, and a
//! larger *passive view*, which holds nodes that may replace them. Links are symmetric. A new node
//! joins at a contact, and random walks from there find it more neighbours. *Shuffles* exchange
//! parts of the passive views. A neighbour that has been silent for too long is removed, and
//! replaced from the passive view.
//!
//! A broadcast is sent over *eager* links (eager push) and only announced over *lazy* ones (lazy
//! push, with IHAVE). At first all links are eager. A node that receives a duplicate makes that
//! link lazy and sends PRUNE, so after the first broadcasts the eager links form a spanning tree. A
//! node that has received an IHAVE, but not the broadcast, makes that link eager and sends GRAFT:
//! so the tree is repaired.
//!
//! Three things differ from the papers. There, a TCP connection shows that a neighbour has failed;
//! here, nodes send heartbeats. A node waits equally long for every announced broadcast, while
//! Plumtree (§3.5) makes the time shorter after the first GRAFT. The tree is not optimised
//! (Plumtree §3.8).
//!
//! Left out: any way to get a broadcast later. A node delivers only what it is sent or told of
//! while it has a link, and after a restart it does not know what it delivered before.
//!
//! Sources: Leitão, Pereira, Rodrigues, "HyParView: a membership protocol for reliable gossip-based
//! broadcast", 2007, and "Epidemic broadcast trees", 2007. In this folder they are "HPV" and "PT";
//! the section numbers are those of the technical reports TR-07-13 and TR-07-14.
//!
//! Read [`Message`] first, then `join.rs`, `partial_views.rs`, `shuffle.rs`, `plumtree.rs`.

mod protocol_info;
mod broadcast_set;
mod config;
mod join;
mod message;
mod node_state;
mod partial_views;
mod plumtree;
mod presentation;
mod properties;
mod shuffle;
#[cfg(test)]
mod test_helpers;

pub use broadcast_set::BroadcastSet;
pub use config::{Config, Sabotage};
pub use message::Message;
pub use node_state::{
    AnnouncedBroadcast, BroadcastId, ClientAnswer, Disk, DiskWrite, Node, Peer, Request, Timer,
};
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
pub struct Broadcast;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Broadcast;

impl faultline_kernel::Protocol for Broadcast {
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

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        join::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Join => join::on_join(node, from, cx),
            Message::ForwardJoin { new, ttl } => join::on_forward_join(node, from, new, ttl, cx),
            Message::Neighbour { urgent } => partial_views::on_neighbour(node, from, urgent, cx),
            Message::Accept => partial_views::on_accept(node, from, cx),
            Message::Refuse => partial_views::on_refuse(node, from, cx),
            Message::Disconnect => partial_views::on_disconnect(node, from, cx),
            Message::Heartbeat => partial_views::on_heartbeat(node, from, cx),
            Message::Shuffle { origin, ttl, nodes } => {
                shuffle::on_shuffle(node, from, origin, ttl, nodes, cx);
            }
            Message::ShuffleReply { nodes } => shuffle::on_shuffle_reply(node, &nodes, cx),
            Message::Gossip { id } => plumtree::on_gossip(node, from, id, cx),
            Message::IHave { id } => plumtree::on_i_have(node, from, id, cx),
            Message::Prune => plumtree::on_prune(node, from, cx),
            Message::Graft { id } => plumtree::on_graft(node, from, id, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Join => join::join(node, cx),
            Timer::Tick => partial_views::on_tick(node, cx),
            Timer::Shuffle => shuffle::begin(node, cx),
            Timer::Missing => plumtree::on_missing(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _request: Request, cx: &mut impl Cx<Self>) {
        plumtree::broadcast(node, id, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.sequence = write.sequence;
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, member: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref(), member.id)
    }
}
