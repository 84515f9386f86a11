//! Leader election: several servers agree on which of them leads.
//!
//! Every server has a number, and the highest one that is up is to lead. There are two algorithms:
//!
//! - on a ring, each server knows only the next one. Numbers go round, and only the highest comes
//!   back (Chang and Roberts 1979);
//! - in the bully algorithm, a server asks all that have a higher number, and leads if none of them
//!   answers in time (Garcia-Molina 1982).
//!
//! Both take a server that does not answer in time to be down. If it is only slow, there may be two
//! leaders. To choose a leader safely in spite of that takes a majority, as in Raft.
//!
//! Left out: terms and majorities, so each side of a partition elects a leader of its own; and the
//! halting of all work during an election, by which Garcia-Molina's servers never act under two
//! leaders.
//!
//! Sources: Chang and Roberts, "An improved algorithm for decentralized extrema-finding in circular
//! configurations of processes", 1979; Garcia-Molina, "Elections in a distributed computing
//! system", 1982.
//!
//! Read [`Message`] first, then `ring.rs` and `bully.rs`. What both share is here.

mod protocol_info;
mod bully;
mod config;
mod message;
mod node_state;
mod presentation;
mod properties;
mod ring;

pub use config::{Algorithm, Config, Order, Sabotage};
pub use message::{Message, RingMessage};
pub use node_state::{ClientAnswer, Disk, Node, Request, Timer};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, Note, ProtocolInfo, RequestId,
    Span,
};
use presentation::{picture, playground, show};
use protocol_info::note;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Election;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Election;

/// A server begins an election, or takes part in one that another has begun.
fn start_election(node: &mut Node, cx: &mut impl Cx<Election>) {
    let number = cx.config().number(cx.me());
    cx.note(|| Note::new(note::STARTS, &[number.into()]));
    node.leader = None;
    node.takes_part = true;
    cx.set_timer(Timer::Election, election_time(cx.config()));
    match cx.config().algorithm {
        Algorithm::Ring => ring::send(node, RingMessage::Candidate(cx.me()), 1, cx),
        Algorithm::Bully => bully::ask_higher(node, cx),
    }
}

/// After this time a server that knows no leader begins again.
fn election_time(config: &Config) -> Span {
    Span((2 * u64::from(config.servers) + 2) * config.answer.0)
}

/// There is a leader.
fn elected(node: &mut Node, leader: NodeId, cx: &mut impl Cx<Election>) {
    if node.leader != Some(leader) {
        let kind = if leader == cx.me() { note::LEADS } else { note::FOLLOWS };
        cx.note(|| Note::new(kind, &[leader.into()]));
    } else if node.takes_part {
        cx.note(|| Note::new(note::KEEPS_LEADER, &[leader.into()]));
    }
    node.leader = Some(leader);
    node.takes_part = false;
    node.leader_silent = false;
    cx.cancel_timer(Timer::Election);
    for client in core::mem::take(&mut node.clients) {
        cx.answer(client, ClientAnswer::Elected);
    }
}

/// It is time to ask the leader whether it is still there.
fn on_watch_timeout(node: &mut Node, cx: &mut impl Cx<Election>) {
    cx.set_timer(Timer::Watch, cx.config().watch);
    match node.leader {
        None if !node.takes_part => start_election(node, cx),
        Some(leader) if node.leader_silent => {
            cx.note(|| Note::new(note::MISSES_LEADER, &[leader.into()]));
            node.leader_silent = false;
            start_election(node, cx);
        }
        Some(leader) if leader != cx.me() => {
            node.leader_silent = true;
            cx.send(leader, Message::AreYouThere);
        }
        _ => {}
    }
}

/// Another server takes this one for the leader. On the ring it also gets an answer during an
/// election, which can take longer than the time between two checks: silence would begin the next.
fn on_check(node: &Node, from: NodeId, cx: &mut impl Cx<Election>) {
    let is_on_ring = cx.config().algorithm == Algorithm::Ring;
    if node.leader == Some(cx.me()) || (is_on_ring && node.takes_part) {
        cx.send(from, Message::Alive);
    }
}

/// Another server is up.
fn on_alive(node: &mut Node, from: NodeId) {
    if node.leader == Some(from) {
        node.leader_silent = false;
    }
    node.higher_answered |= node.takes_part;
}

impl faultline_kernel::Protocol for Election {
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
            Message::Ring { content, steps } => {
                cx.send(from, Message::Received { content });
                ring::on_message(node, content, steps, cx);
            }
            Message::Received { content } => ring::on_received(node, content, cx),
            Message::Election => bully::on_election(node, from, cx),
            Message::Leader => bully::on_leader(node, from, cx),
            Message::AreYouThere => on_check(node, from, cx),
            Message::Alive => on_alive(node, from),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Watch => on_watch_timeout(node, cx),
            Timer::Ring => ring::on_ring_timeout(node, cx),
            Timer::Answer => bully::on_answer_timeout(node, cx),
            Timer::Election if node.takes_part => start_election(node, cx),
            Timer::Election => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        if node.leader.is_some() {
            cx.answer(id, ClientAnswer::Elected);
            return;
        }
        node.clients.push_back(id);
        if !node.takes_part {
            start_election(node, cx);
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

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref())
    }
}
