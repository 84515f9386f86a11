//! Rumour mongering: a node that hears a rumour spreads it, until most of its partners know it
//! already.
//!
//! A rumour starts at one node. A node is *susceptible* until it hears the rumour, *infective*
//! while it spreads it, and *removed* when it has lost interest. In each round an infective node
//! chooses a partner at random and *pushes* the rumour to it; or every node chooses a partner and
//! *pulls* the rumour from it, if the partner is infective; or both. With a fan-out above 1, a node
//! draws each partner anew, so it may contact the same one twice in a round.
//!
//! With *feedback* the partner tells whether the rumour was new to it, and unnecessary contacts
//! make a node lose interest. If the epidemic is *blind*, every round counts as one. By *counter*,
//! interest ends after k unnecessary contacts in a row; by *coin*, with probability 1/k after each
//! of them.
//!
//! So the epidemic ends by itself, but some nodes may never hear the rumour: they are the
//! *residue*. The *traffic* is the number of times the rumour is sent, per node.
//!
//! Push is fast while few nodes know the rumour, and makes many unnecessary contacts near the end.
//! Pull is slow at the start; near the end, the share of susceptible nodes is squared in each
//! round.
//!
//! A node has the rumour on disk before it sends it to others. In a crash it forgets that it was
//! infective.
//!
//! The same handlers run with two models of time. Either every node has rounds of its own, or all
//! nodes run in synchronous cycles, and everything in a cycle happens at the same instant of the
//! clock. Where the paper's rules speak of a cycle, these handlers compare instants.
//!
//! Left out: a second rumour, limits on connections, and the anti-entropy with which the paper
//! reaches the residue. So a node that missed the rumour, or lost its disk, may never hear it.
//!
//! Sources: Demers and others, "Epidemic algorithms for replicated database maintenance", 1987: all
//! numbers of sections and tables in this folder refer to it. Karp, Schindelhauer, Shenker,
//! Vöcking, "Randomized rumor spreading", 2000.
//!
//! Read [`Message`] first, then `rounds.rs`, `losing_interest.rs`, `learn_rumour.rs`.

mod protocol_info;
mod config;
mod losing_interest;
mod membership;
mod message;
mod node_state;
#[cfg(test)]
mod paper_tests;
mod properties;
mod learn_rumour;
mod rounds;
mod presentation;
#[cfg(test)]
mod test_helpers;

pub use config::{Config, Sabotage};
pub use message::Message;
pub use node_state::{
    ClientAnswer, Disk, DiskWrite, Node, Request, SameInstantEvent, State, Timer,
};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Sentence, Situation};
use faultline_kernel::reasons::{Delivery, Reasons};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId, Spread,
    SwarmMetric,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Rumour;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Rumour;

impl faultline_kernel::Protocol for Rumour {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const SWARM_METRICS: &'static [SwarmMetric] = protocol_info::SWARM_METRICS;
    const SPREAD: Option<&'static Spread> = Some(&protocol_info::SPREAD);
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    #[inline(always)]
    fn ignores(config: &Config, role: u8, message: &Message) -> bool {
        let is_rumour = matches!(message, Message::Push | Message::PullReply);
        is_rumour & config.blind & (role != State::Susceptible as u8)
    }

    #[inline]
    fn role(node: &Node) -> u8 {
        node.role()
    }

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        membership::start_list(cx);
        learn_rumour::boot(disk, cx)
    }

    #[inline(always)]
    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            _ if membership::is_unlisted(cx) => {}
            Message::Push | Message::PullReply => learn_rumour::on_rumour(node, from, cx),
            Message::Pull => rounds::on_pull(node, from, cx),
            Message::WasNew => losing_interest::on_was_new(node, from, cx),
            Message::WasKnown => losing_interest::on_was_known(node, from, cx),
        }
    }

    #[inline(always)]
    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Round if membership::is_unlisted(cx) => membership::skip_round(node, cx),
            Timer::Round => rounds::on_round(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _request: Request, cx: &mut impl Cx<Self>) {
        learn_rumour::on_request(node, id, cx);
    }

    fn on_members(count: u32, cx: &mut impl Cx<Self>) {
        membership::on_members(count, cx);
    }

    #[inline]
    fn write(disk: &mut Disk, _write: DiskWrite) {
        disk.knows = true;
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn absent_nodes(moment: &Illustrated<'_, Self>) -> Vec<NodeId> {
        presentation::spare::absent_nodes(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn outcomes(situation: &Situation<'_, Self>) -> Option<Vec<Sentence>> {
        Some(presentation::outcomes::outcomes(situation))
    }

    fn reasons(delivery: &Delivery<'_, Self>) -> Option<Reasons> {
        Some(presentation::reasons::reasons(delivery))
    }

    fn lacks_news(_: &Config, node: &Node, _: &[NodeStorage<Self>]) -> bool {
        node.state() == State::Susceptible
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk)
    }
}
