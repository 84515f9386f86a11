//! Anti-entropy: two nodes at a time resolve the differences of their databases, until all
//! databases are the same.
//!
//! Every node has a copy of a small database: for each key the latest version that it knows. A
//! version has a *timestamp*, made of the clock of the node where it was written and the number of
//! that node. So all nodes agree which of two versions is the later one. If clocks differ, that
//! need not be the one that was written last.
//!
//! From time to time each node chooses a partner at random, and the two resolve their differences.
//! By *push* the partner takes the later versions from the node that began; by *pull* that node
//! takes them from its partner; or both. They compare the timestamps of all keys, or the *digests*
//! of ranges of keys, down a tree, so that equal databases cost one digest.
//!
//! No node remembers which versions another has. A lost message does no harm, because the next
//! exchange finds the difference again. So every version reaches every node in the end, if slowly.
//!
//! If a node only dropped an item, it would get it back from the next node that still has it. A
//! deletion is therefore a version too: a *death certificate*, which spreads like any other. After
//! a time τ1 all nodes are assumed to have it, and it is discarded. With *dormant* death
//! certificates a few *retention nodes* keep it for a further time τ2, and awaken it if they meet
//! an obsolete copy of the item.
//!
//! Left out: the choice of partners by distance (§3), and any copy of a write before the client is
//! answered. A version is lost with the disk of its node if no exchange has passed it on.
//!
//! Sources: Demers and others, "Epidemic algorithms for replicated database maintenance", 1987: all
//! section numbers in this folder refer to it. Trees of digests come from Merkle, "A digital
//! signature based on a conventional encryption function", 1987, and are used in this way in
//! DeCandia and others, "Dynamo", 2007.
//!
//! Read [`Message`] first, then `exchange.rs`, `updates.rs`, `death_certificates.rs`,
//! `merkle_tree.rs`.

mod protocol_info;
mod config;
mod death_certificates;
mod exchange;
mod item;
mod merkle_tree;
mod message;
mod node_state;
mod presentation;
mod properties;
#[cfg(test)]
mod test_helpers;
mod updates;

pub use config::{Config, Sabotage};
pub use item::{Item, Key, Store, Timestamp};
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, DiskWrite, Node, Request, Timer};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Sentence, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct AntiEntropy;

/// The name by which the catalogue finds it.
pub type ThisProtocol = AntiEntropy;

impl faultline_kernel::Protocol for AntiEntropy {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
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
        exchange::schedule_round(cx);
        updates::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        death_certificates::expire(node, cx);
        match message {
            Message::Digests { to_initiator, level, digests } => {
                exchange::on_digests(node, from, to_initiator, level, &digests, cx);
            }
            Message::Timestamps { to_initiator, covers_all_keys, timestamps } => {
                exchange::on_timestamps(node, from, to_initiator, covers_all_keys, &timestamps, cx);
            }
            Message::Items { to_initiator, items, wanted } => {
                exchange::on_items(node, from, to_initiator, &items, &wanted, cx);
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Round => {
                death_certificates::expire(node, cx);
                exchange::begin(node, cx);
            }
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match request {
            Request::Put { put, value } => updates::put(node, id, put, value, cx),
            Request::Delete { delete } => updates::delete(node, id, delete, cx),
        }
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(write);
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

    fn outcomes(situation: &Situation<'_, Self>) -> Option<Vec<Sentence>> {
        Some(presentation::outcomes::outcomes(situation))
    }

    fn lacks_news(_: &Config, node: &Node, all: &[NodeStorage<Self>]) -> bool {
        updates::lacks_latest_value(node, all)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref().map_or(&storage.disk.items, |node| &node.items))
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref().map_or(&storage.disk.items, |node| &node.items), id)
    }
}
