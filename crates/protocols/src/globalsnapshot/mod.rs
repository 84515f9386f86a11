//! A global snapshot: the state of a whole system that goes on working while it is recorded.
//!
//! Each server keeps an account, and pays money to the others. Together they always have the same
//! amount. A server that wants to check this cannot see all accounts at one moment. If it asks one
//! server after the other, it misses money that is on its way, or counts some twice.
//!
//! In the algorithm of Chandy and Lamport (1985) a server records its account, and at once sends a
//! *marker* to each other server. A server that receives the first marker does the same. What it
//! receives from another server after that and before the marker from there was on its way, and
//! belongs to the snapshot too. In the end each server reports its part to the first one, which
//! adds them up.
//!
//! The paper assumes channels that lose nothing and keep the order. Here `reliable_channel.rs`
//! makes them from a network that does neither, and what a server has done is on disk before a
//! message says so. So no fault makes a sum wrong.
//!
//! Left out: restoring the servers from a snapshot, which is what stream processors take one for;
//! and giving up a snapshot that does not end. So a server that has lost its disk begins with its
//! first money again, and the channels to it and from it stay broken.
//!
//! Read [`Message`] first, then `marker_rules.rs`, which has the two rules of the paper.
//! `payments.rs` is the system that is recorded, and `collect_parts.rs` adds the parts up.

mod protocol_info;
mod payments;
mod reliable_channel;
mod config;
mod marker_rules;
mod message;
mod node_state;
mod presentation;
mod properties;
mod local_snapshot;
mod collect_parts;
#[cfg(test)]
mod test_helpers;

pub use collect_parts::CollectedParts;
pub use config::{Config, Sabotage};
pub use local_snapshot::{ChannelState, LocalSnapshot};
pub use message::{Content, Message, SnapshotId};
pub use node_state::{Accounts, ClientAnswer, Disk, Node, Request, Timer};
pub use properties::CheckerState;
pub use reliable_channel::ReliableChannel;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::{Turn, WholeValue};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct GlobalSnapshot;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = GlobalSnapshot;

impl faultline_kernel::Protocol for GlobalSnapshot {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const HAS_ORDERED_CHANNELS: bool = true;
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

    fn boot(disk: &Disk, _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::InOrder { number, content } => {
                reliable_channel::on_message(node, from, number, content, cx);
            }
            Message::Acknowledge { received } => {
                reliable_channel::on_acknowledge(node, from, received, cx)
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Resend => reliable_channel::on_resend_timeout(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match request {
            Request::Pay { pay, to } => payments::pay(node, id, (pay, to), cx),
            Request::Count { count: Accounts::Own } => payments::tell_balance(node, id, cx),
            Request::Count { count: Accounts::All } => collect_parts::on_request(node, id, cx),
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn complete_config(config: &mut Config, disks: &[Disk]) {
        for (own, disk) in config.own_money.iter_mut().zip(disks) {
            *own = disk.money;
        }
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node.map_or(disk, |node| &node.durable), member.id)
    }

    fn turn(config: &Config, storage: &NodeStorage<Self>, from: NodeId, message: &Message) -> Turn {
        let Message::InOrder { number, .. } = *message else { return Turn::Taken };
        let disk = storage.node.as_ref().map_or(&storage.disk, |node| &node.durable);
        match disk.channels.get(from.index()) {
            _ if config.sabotage.ignore_order => Turn::Taken,
            Some(channel) if number <= channel.received => Turn::Taken,
            Some(channel) if channel.early.contains_key(&number) => Turn::Waiting,
            _ => Turn::Missed,
        }
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        member: &NodeSpec,
        id: &str,
    ) -> Option<alloc::vec::Vec<WholeValue>> {
        let disk = storage.node.as_ref().map_or(&storage.disk, |node| &node.durable);
        show::whole_field(disk, member.id, id)
    }
}
