//! Clocks: which of two events was first?
//!
//! Servers keep copies of a group chat. Each post gets a timestamp, and each server puts the posts
//! in the order of their timestamps. The last one counts: if it says “8 pm”, dinner is at 8. Four
//! clocks run side by side and stamp the same events, and the knob `order_by` says which of them
//! decides:
//!
//! - the *wall clock* of each server, which may be fast or slow. A server can set it by that of the
//!   first one, to within half of the time that the answer took (Cristian 1989);
//! - *Lamport's clock*, a counter. A post has a higher number than all that its author had read
//!   (Lamport 1978);
//! - a *vector clock*, a counter for each server. It also shows if neither of two authors had read
//!   the other's post (Fidge 1988; Mattern 1989);
//! - a *hybrid logical clock*, which orders posts as Lamport's does, and stays close to the wall
//!   clocks (Kulkarni and others 2014).
//!
//! The messages with which a server sets its wall clock are no events for the other clocks.
//!
//! Left out: sending a post again, so one that is lost, or refused for its offset
//! (`max_offset_ms`), never reaches that server. A server whose own clock is too far off is not
//! shut down, and there are no reads that wait out the uncertainty of the clocks, as in Spanner.
//!
//! Read [`Timestamps`] first, then a file for each clock: `wall_clock_sync.rs`,
//! `../lamport_clock.rs`, `vector_clock.rs` and `hybrid_clock.rs`. `chat.rs` uses them.

mod protocol_info;
mod chat;
mod config;
mod hybrid_clock;
mod message;
mod node_state;
mod presentation;
mod post_order;
mod properties;
mod timestamps;
mod vector_clock;
mod wall_clock_sync;
#[cfg(test)]
mod test_helpers;

pub use config::{Config, Order, Sabotage};
pub use hybrid_clock::HybridTime;
pub use message::{EventId, Message, Post};
pub use node_state::{ClientAnswer, Disk, LastEvent, Node, Request, Timer};
pub use properties::CheckerState;
pub use timestamps::Timestamps;
pub use vector_clock::VectorClock;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Clocks;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Clocks;

impl faultline_kernel::Protocol for Clocks {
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

    fn boot(disk: &Disk, _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Post(post) => chat::on_post(node, post, cx),
            Message::AskTime { asked_at } => wall_clock_sync::on_ask(node, from, asked_at, cx),
            Message::Time { asked_at, time } => {
                wall_clock_sync::on_answer(node, asked_at, time, cx)
            }
        }
    }

    fn on_timer(_: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Sync => wall_clock_sync::ask(cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        chat::on_request(node, id, request.post, cx);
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

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(config, node.map_or(disk, |node| &node.durable))
    }

    fn hidden_roles(config: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(
            config,
            storage.node.as_ref().map_or(&storage.disk, |node| &node.durable),
        )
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
