//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::{Config, Mutex};
pub use crate::shared::causality::lamport_clock::Timestamp;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// What is on its disk as well.
    pub durable: Disk,
    /// Its request, until it has left the critical section.
    pub own: Option<OwnRequest>,
    /// Requests of other nodes that wait until this node lets them in; not in Lamport's algorithm.
    pub waiting: Vec<Timestamp>,
    /// Lamport: what it knows of the others.
    pub peers: BTreeMap<NodeId, Peer>,
    /// How often it has entered since it started.
    pub entries: u32,
    /// On a ring: when it last passed the token on, or started.
    pub passed_at: Time,
}

/// The request of a node to enter the critical section.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct OwnRequest {
    /// When it was made.
    pub at: Timestamp,
    /// The same, by the node's clock for real time.
    pub since: Time,
    /// The client for which the node wants to enter.
    pub client: RequestId,
    /// Whether the node is inside.
    pub inside: bool,
    /// The nodes that let it in.
    pub permissions: BTreeSet<NodeId>,
    /// Maekawa: the nodes that prefer another request, and the number of the last grant that was
    /// returned to each.
    pub failed: BTreeMap<NodeId, u64>,
    /// Maekawa: the nodes that want their grant back, and its number.
    pub inquiries: BTreeMap<NodeId, u64>,
}

/// Lamport: what a node knows of another.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Peer {
    /// The highest timestamp that it has received from it.
    pub clock: u64,
    /// The timestamp of its request, if it had one then.
    pub request: Option<u64>,
}

/// Disk: survives a crash. A change is a whole new content.
///
/// The papers assume that nodes do not fail. A node that crashed may go on as if it had only been
/// slow if it has not forgotten what it promised to the others.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The logical clock. Requests after a crash must not look earlier than those before it.
    pub clock: u64,
    /// The request that this node has let in, as a coordinator or in Maekawa's algorithm.
    pub granted: Option<Grant>,
    /// The number of the last token that the node has had; 0 for none.
    pub token: u64,
    /// Whether the node has the token now.
    pub has_token: bool,
}

/// A permission to enter that only one request has at a time.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Grant {
    /// The request.
    pub request: Timestamp,
    /// The number of the grant.
    pub number: u64,
}

/// Starts a node. A crash has ended its stay in the critical section, and its request.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Mutex>) -> Node {
    let mut node = Node { durable: *disk, passed_at: cx.now(), ..Node::default() };
    if cx.config().sabotage.forget_clock && disk.clock > 0 {
        super::logical_clock::forget(&mut node, cx);
    }
    // The disk may come from a scenario with more nodes.
    let exists = |grant: &Grant| grant.request.node.0 < cx.config().nodes;
    node.durable.granted = node.durable.granted.filter(exists);
    super::token_ring::start(&mut node, cx);
    node
}

impl Node {
    /// Its request, while it is not inside.
    pub(super) fn waits_for_entry(&mut self) -> Option<&mut OwnRequest> {
        self.own.as_mut().filter(|own| !own.inside)
    }

    /// The requests that it knows of, its own and those of its peers.
    pub(super) fn known_requests(&self) -> impl Iterator<Item = Timestamp> {
        let request = |(node, peer): (&NodeId, &Peer)| {
            peer.request.map(|clock| Timestamp { clock, node: *node })
        };
        self.peers.iter().filter_map(request).chain(self.own.iter().map(|own| own.at))
    }
}

impl OwnRequest {
    /// The nodes that have not let it in yet.
    pub(super) fn missing(&self, config: &Config) -> Vec<NodeId> {
        let mut permitters = config.permitters(self.at.node);
        permitters.retain(|node| !self.permissions.contains(node));
        permitters
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The stay in the critical section is over.
    #[timer(shown)]
    Leave,
    /// The node has waited for [`Config::retry`].
    Retry,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// The node is to enter the critical section once.
    Enter,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The node was in the critical section, and has left it.
    #[answer(done)]
    Done,
    /// The node still has the request of another client.
    Busy,
}
