//! Replicas without a leader: a client may ask any node, and a quorum of the replicas is enough.
//!
//! Every replica keeps a copy of each variable. The node that a client asks coordinates the
//! request: it sends it to all N replicas, and goes on when enough of them have answered, W for a
//! write and R for a read. If R + W > N, every read meets the last write at one replica at least
//! (Gifford 1979).
//!
//! Copies have versions, so that the newer of two can be told. A writer first asks R replicas and
//! takes a higher version than it finds (Lynch and Shvartsman 1997). A reader returns the newest
//! version of R replicas, after W have it: else the next read might return an older one (Attiya,
//! Bar-Noy and Dolev 1995). Together this makes reads and writes linearizable without any leader.
//!
//! Dynamo gives some of this up, to answer sooner and in a partition (DeCandia and others 2007).
//! Each such choice is a switch, which names the property that is lost. With `siblings`, versions
//! are vector clocks: of two writes that did not know of each other both are kept. A request may
//! also say itself how many replicas have to answer it.
//!
//! Dynamo keeps a hint only for a replica that does not answer, and compares all data now and then
//! in the background. Here the hints for all replicas are on disk before a write is sent. So no
//! crash can leave the replicas different for good, and nothing has to be compared.
//!
//! Left out: deletes, and so tombstones and values that return after them. A client cannot hand in
//! the context of its own read: the context of a write is what its query finds, or with
//! `read_context` what the last read at the same node has returned. Without the comparison in the
//! background (see the protocol `antientropy`), a replica that has lost its disk, or lacks a copy
//! at first, gets it only when the variable is read or written.
//!
//! Read [`Message`] first, then `coordinator.rs`, `replica.rs`, `versions.rs` and
//! `hinted_handoff.rs`.

mod protocol_info;
mod config;
mod coordinator;
mod earlier_operations;
mod hinted_handoff;
mod message;
mod node_state;
mod presentation;
mod properties;
mod replica;
mod versions;
#[cfg(test)]
mod tests;

pub use config::{Config, Relaxations};
pub use message::{Message, StorePurpose};
pub use node_state::{
    ClientAnswer, CoordinatedRequest, Disk, FinishedRequest, Node, Request, RequestPhase, Timer,
};
pub use properties::CheckerState;
pub use versions::{Stamp, Version, Versions};

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, EarlierOperation, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo,
    RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Leaderless;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Leaderless;

impl faultline_kernel::Protocol for Leaderless {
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
        hinted_handoff::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Read { request, key } => replica::on_read(node, from, request, key, cx),
            Message::Found { request, versions } => {
                coordinator::on_found(node, from, request, versions, cx);
            }
            Message::Store { purpose, key, versions, stands_in_for } => {
                replica::on_store(node, from, (purpose, key, versions), stands_in_for, cx);
            }
            Message::Stored { purpose, key, versions } => {
                hinted_handoff::on_stored(node, from, key, &versions, cx);
                if let StorePurpose::Client(request) = purpose {
                    coordinator::on_stored(node, from, request, cx);
                }
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Handoff => hinted_handoff::on_timeout(node, cx),
            Timer::Quorum(request) => coordinator::on_timeout(node, request, cx),
            Timer::LateCopies(request) => coordinator::repair(node, request, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        coordinator::on_request(node, id, request, cx);
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn earlier_operations(config: &Config, disks: &[Disk]) -> Vec<EarlierOperation> {
        earlier_operations::on_disks(config, disks)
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

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref(), &storage.disk, id)
    }
}
