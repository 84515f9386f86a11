//! Ordered multicast: messages to a group, and the order in which its members deliver them.
//!
//! A server *multicasts* a message: it sends it to all others. Messages overtake one another, so
//! they arrive in different orders. A server that has *received* a message may hold it back, and
//! *delivers* it to the program above when its turn has come. Which order that gives is the knob
//! `order`:
//!
//! - as messages arrive;
//! - *FIFO*: the messages of one sender in the order in which it sent them;
//! - *causal*: each message after those that its sender had delivered before it;
//! - *total*: the same order everywhere. Either one server, the sequencer, numbers all messages, or
//!   all agree on a timestamp for each.
//!
//! Each of them keeps the promises of those before it. What the messages say shows what an order is
//! good for: they are posts in a chat, and changes to an account of which each server has a copy.
//!
//! The papers assume that messages between two servers are not lost. Here the servers ask one
//! another in turn what they have missed, and what a server has promised is on disk before a
//! message says so.
//!
//! Left out: views of the group, by which Isis goes on without a server that has crashed and
//! chooses another sequencer; and the discarding of messages that all have. A server that has lost
//! its disk gets all messages again, and sends its own under a new name (`../incarnation.rs`).
//!
//! Sources: Birman, Schiper and Stephenson, "Lightweight causal and atomic group multicast", 1991;
//! Birman and Joseph, "Reliable communication in the presence of failures", 1987; Défago, Schiper
//! and Urbán, "Total order broadcast and multicast algorithms: taxonomy and survey", 2004.
//!
//! Read [`Message`] first, then `exchange.rs`, `delivery.rs`, `sequencer.rs` and
//! `agreed_timestamps.rs`.

mod protocol_info;
mod agreed_timestamps;
mod config;
mod content;
mod delivery;
mod exchange;
mod message;
mod node_state;
mod presentation;
mod properties;
mod sequencer;
#[cfg(test)]
mod test_helpers;

pub use config::{Config, Order, Sabotage};
pub use content::Content;
pub use message::{GroupMessage, Message, MessageId};
pub use node_state::{ClientAnswer, Disk, DiskWrite, HistoryEvent, Node, Place, Timer};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId, StripCell,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Multicast;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Multicast;

impl faultline_kernel::Protocol for Multicast {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    /// What the group is to be told.
    type Request = Content;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Multicast(message) => exchange::on_multicast(node, message, cx),
            Message::Number { id, number } => sequencer::on_number(node, id, number, cx),
            Message::Proposal { id, timestamp } => {
                agreed_timestamps::on_proposal(node, from, id, timestamp, cx);
            }
            Message::Timestamp { id, timestamp } => {
                agreed_timestamps::on_timestamp(node, id, timestamp, cx);
            }
            Message::Seen { received, delivered } => {
                exchange::on_seen(node, from, &received, delivered, cx);
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Compare => exchange::on_compare_timeout(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, content: Content, cx: &mut impl Cx<Self>) {
        exchange::on_request(node, id, content, cx);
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node.map_or(disk, |node| &node.durable), member.id)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref().map_or(&storage.disk, |node| &node.durable))
    }

    fn full_strip(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
        show::full_strip(node.map_or(disk, |node| &node.durable))
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref().map_or(&storage.disk, |node| &node.durable), id)
    }
}
