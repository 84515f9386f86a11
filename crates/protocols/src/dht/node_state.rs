//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::Dht;
use super::lookup::Lookup;
use crate::shared::consensus::ballot::Decree;
use crate::shared::ring_position::{BITS, Position};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, NodeId, ProtocolAnswer, ProtocolRequest, Span, SpanRange, Time, TimerName,
};
use serde::{Deserialize, Serialize};

/// Memory. A node that crashes forgets the ring, and joins it again.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// Whether it is in the ring.
    pub stage: Stage,
    /// The node before it on the circle, as far as it knows.
    pub predecessor: Option<NodeId>,
    /// When it last heard from that node.
    pub predecessor_heard: Time,
    /// The next nodes on the circle, as far as it knows, the nearest one first.
    pub successors: Vec<NodeId>,
    /// For each power of two, the first node that is at least so far away.
    pub fingers: Vec<Option<NodeId>>,
    /// Which finger it looks up next.
    pub next_finger: u8,
    /// The successor that has not answered yet.
    pub asked_successor: Option<NodeId>,
    /// What it is looking up.
    pub lookups: BTreeMap<u32, Lookup>,
    /// The number of the last lookup that it has begun. After a restart the numbers go on from its
    /// clock, so that no late answer is taken for that to a new question.
    pub lookups_begun: u32,
    /// The last key that a client has looked up here.
    pub last_found: Option<Found>,
}

/// Whether a node is in the ring.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Stage {
    /// It waits until a client lets it join.
    Outside,
    /// It looks for its place. It has asked so many nodes in vain.
    Joining(u32),
    /// It is in the ring.
    Member,
}

/// The result of a lookup.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Found {
    /// The number of the lookup.
    pub number: u32,
    /// What was looked up.
    pub text: Decree,
    /// To whom it belongs.
    pub owner: NodeId,
    /// How many nodes were asked.
    pub hops: u32,
    /// When the lookup began.
    pub since: Time,
}

/// Disk: survives a crash.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// Whether the node was ever started.
    pub started: bool,
}

/// The time that counts as one lookup when a node restarts.
const LOOKUP_TICK: Span = Span(100);

/// Starts a node. A run begins with a complete ring of the founders. A node that has crashed has
/// to join again, even if it has lost its disk.
pub(super) fn boot(disk: Disk, cx: &mut impl Cx<Dht>) -> Node {
    let mut node = Node {
        stage: Stage::Outside,
        predecessor: None,
        predecessor_heard: cx.now(),
        successors: Vec::new(),
        fingers: alloc::vec![None; usize::from(BITS)],
        next_finger: 0,
        asked_successor: None,
        lookups: BTreeMap::new(),
        lookups_begun: (cx.now().0 / LOOKUP_TICK.0) as u32,
        last_found: None,
    };
    cx.save(Disk { started: true });
    let is_founder = cx.me().0 < cx.config().founders;
    if disk.started || is_founder && cx.now() > Time::ZERO {
        super::join::join(&mut node, cx);
    } else if is_founder {
        found_ring(&mut node, cx);
    }
    // The nodes do not do it all at the same time.
    let period = cx.config().stabilize;
    let first = cx.span(SpanRange::new(period, Span(2 * period.0)));
    cx.set_timer(Timer::Stabilize, first);
    node
}

/// The founders know one another.
fn found_ring(node: &mut Node, cx: &mut impl Cx<Dht>) {
    let (config, me) = (cx.config(), cx.me());
    let others = || config.first_members().filter(|other| *other != me);
    let distance = |other: &NodeId| config.position(me).distance_to(config.position(*other));
    node.stage = Stage::Member;
    node.successors = others().collect();
    node.successors.sort_unstable_by_key(distance);
    node.successors.truncate(config.successors);
    node.predecessor = others().max_by_key(distance);
    if config.no_fingers {
        return;
    }
    for (bit, finger) in (0..BITS).zip(&mut node.fingers) {
        let start = config.position(me).plus_power(bit);
        *finger = config.owner(start, config.first_members());
    }
}

impl Node {
    /// Whether it is in the ring.
    pub(super) fn is_member(&self) -> bool {
        self.stage == Stage::Member
    }

    /// Forgets a node that does not answer.
    pub(super) fn forget(&mut self, other: NodeId) {
        self.successors.retain(|known| *known != other);
        self.fingers.iter_mut().filter(|finger| **finger == Some(other)).for_each(|it| *it = None);
    }

    /// All nodes that it could ask: its fingers, and its successors.
    pub(super) fn known(&self) -> impl Iterator<Item = NodeId> {
        self.successors.iter().copied().chain(self.fingers.iter().flatten().copied())
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
#[timer(key, from_key)]
pub enum Timer {
    /// It is time to ask the successor whether there is a new node.
    Stabilize,
    /// The answer to the lookup with this number should have come.
    Answer(u32),
}

fn key(timer: Timer) -> u32 {
    match timer {
        Timer::Stabilize => 0,
        Timer::Answer(number) => number,
    }
}

fn from_key(key: u32) -> Timer {
    match key {
        0 => Timer::Stabilize,
        number => Timer::Answer(number),
    }
}

/// What a client asks for. A scenario writes `{ find = "song" }` or `{ join = "ring" }`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples = || [Self::sample(0), Self::Join { join: Ring::Ring }].into())]
pub enum Request {
    /// To which node does a key belong?
    #[request(fields(text = find, position = key_of(*find)))]
    Find {
        /// The key.
        find: Decree,
    },
    /// The node is to join.
    #[request(fields())]
    Join {
        /// The ring.
        join: Ring,
    },
}

fn sample(number: u32) -> Request {
    let texts = ["song", "film", "photo", "letter", "recipe", "poem", "map", "novel"];
    Request::Find { find: Decree::one_of(&texts, number) }
}

/// What a node can join.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ring {
    /// There is only one.
    Ring,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The key belongs to this node.
    #[answer(done)]
    Found(NodeId),
    /// The node is in the ring.
    #[answer(done)]
    Joined,
    /// The node is not in the ring, so it cannot look up anything.
    NotInRing,
}

/// The position of a text that a client looks up.
pub(super) fn key_of(text: Decree) -> Position {
    Position::of_text(text.label().as_str())
}
