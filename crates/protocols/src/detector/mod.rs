//! Failure detectors: which nodes have been silent for too long?
//!
//! Every node sends heartbeats to every other. A node *suspects* another when no heartbeat has come
//! from it for some time, and trusts it again at its next one. The question is how long that time
//! should be: the shorter it is, the sooner a crash is noticed, and the more often a node is
//! suspected that is only slow.
//!
//! With a fixed timeout the answer is a constant. The φ accrual failure detector derives it from
//! the intervals between the last heartbeats: φ says how improbable the present silence is, and
//! rises by one for each factor of ten. So the same threshold fits a fast network and a slow one.
//!
//! Three things are not in the paper and come from the detectors of Akka and Apache Cassandra: the
//! acceptable pause, that an interval which spans a failure stays out of the sampling window, and
//! generation numbers.
//!
//! Left out: agreement on who has failed. Each node decides alone, and tells no other.
//!
//! Source: Hayashibara, Défago, Yared, Katayama, "The φ accrual failure detector", 2004.
//!
//! Read [`Heartbeat`] first, then `heartbeats.rs`, `window.rs`, `phi.rs`.

mod protocol_info;
mod config;
mod message;
mod node_state;
mod phi;
mod heartbeats;
mod presentation;
mod properties;
mod window;

pub use config::Config;
pub use message::Heartbeat;
pub use node_state::{ClientAnswer, Disk, Node, Peer, Request, Timer};
pub use properties::CheckerState;
pub use window::SamplingWindow;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Detector;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Detector;

impl faultline_kernel::Protocol for Detector {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// The new value of [`Disk::generation`].
    type Write = u64;
    type Message = Heartbeat;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        heartbeats::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Heartbeat, cx: &mut impl Cx<Self>) {
        heartbeats::on_heartbeat(node, from, message, cx);
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::SendHeartbeat => heartbeats::send_heartbeats(node, cx),
            Timer::SilenceTimeout(about) => heartbeats::on_silence_timeout(node, about, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _request: Request, cx: &mut impl Cx<Self>) {
        let any = node.peers.iter().any(|peer| peer.suspected);
        cx.answer(id, if any { ClientAnswer::SomeSuspected } else { ClientAnswer::NoneSuspected });
    }

    fn write(disk: &mut Disk, generation: u64) {
        disk.generation = generation;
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
