//! Caching: edges near the clients keep copies of pages, so that the origin is asked less often.
//!
//! An edge that has a copy answers at once. If it has none, it asks the origin and keeps the page
//! for its time to live. So a client may get a page that is out of date, but not for longer than
//! that. The origin can also tell the edges to remove a page that has changed. That is faster, but
//! the message may be lost, and so the time to live remains the limit.
//!
//! A purge may also overtake the old page on its way to the edge, which then stores it. With
//! `leases` each question gives the edge the right to store its answer, and a purge takes it away.
//!
//! When the cache is full, one copy has to go: the one that has not been used for longest, or the
//! one that was stored first.
//!
//! Clients also change pages through an edge. It answers when the origin has the change (*write
//! through*), or sooner, which is a switch because the change may be lost then (*write back*).
//!
//! Left out: asking the origin whether an old copy is still good, and using one while the origin is
//! down. An origin that has lost its disk begins again with version 1 of every page. It recognises
//! the last 1 024 changes if they come twice.
//!
//! Sources: Belady, "A study of replacement algorithms for a virtual-storage computer", 1966;
//! Belady, Nelson and Shedler, "An anomaly in space-time characteristics of certain programs
//! running in a paging machine", 1969; Nygren, Sitaraman and Sun, "The Akamai network", 2010;
//! Nishtala and others, "Scaling Memcache at Facebook", 2013.
//!
//! Read [`Message`] first, then `edge.rs` and `origin.rs`.

mod protocol_info;
mod config;
mod edge;
mod message;
mod node_state;
mod origin;
mod presentation;
mod properties;
mod writes;
#[cfg(test)]
mod tests;

pub use crate::shared::collections::ttl_cache::{Entry, TtlCache};
pub use config::{Config, Sabotage};
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, Edge, Node, OpenRead, OpenWrite, Origin, Request, Timer};
pub use properties::CheckerState;

use config::ORIGIN;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Caching;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Caching;

impl faultline_kernel::Protocol for Caching {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// What is added.
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match cx.me() {
            ORIGIN => Node::Origin(Origin { durable: disk.clone(), ..Origin::default() }),
            _ => Node::Edge(Edge::default()),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Origin(node), Message::Fetch { read, page }) => {
                origin::on_fetch(node, (from, read, page), cx);
            }
            (Node::Origin(node), Message::Write { write, page }) => {
                let version = origin::change(node, Some(from), write, page, cx);
                cx.send(from, Message::Written { write, version });
            }
            (Node::Edge(node), Message::Page { read, version }) => {
                edge::on_page(node, read, version, cx);
            }
            (Node::Edge(node), Message::Written { write, version }) => {
                writes::on_written(node, write, version, cx);
            }
            (Node::Edge(node), Message::Purge { page }) => edge::on_purge(node, page, cx),
            // No node sends these.
            (Node::Origin(_), _)
            | (Node::Edge(_), Message::Fetch { .. } | Message::Write { .. }) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Edge(node), Timer::Expire) => edge::on_expire_timeout(node, cx),
            (Node::Edge(node), Timer::Retry) => edge::on_retry_timeout(node, cx),
            (Node::Edge(node), Timer::WriteBack) => writes::send_writes(node, cx),
            (Node::Origin(node), Timer::Work) => origin::on_work_done(node, cx),
            (Node::Edge(_), Timer::Work)
            | (Node::Origin(_), Timer::Expire | Timer::Retry | Timer::WriteBack) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match (node, request) {
            (Node::Edge(node), Request::Read { read }) => edge::on_read(node, id, read, cx),
            (Node::Edge(node), Request::Write { write }) => writes::on_write(node, id, write, cx),
            (Node::Origin(_), Request::Read { .. }) => cx.answer(id, ClientAnswer::Page),
            (Node::Origin(node), Request::Write { write }) => {
                origin::change(node, None, id, write, cx);
                cx.answer(id, ClientAnswer::Written);
            }
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        disk.add(&write);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(node, disk, member.id)
    }
}
