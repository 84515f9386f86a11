//! Looking up a key: the node asks others, each nearer to the key than the last (Stoica and others
//! 2001, §4.3).
//!
//! Every node knows the next nodes on the circle, and has *fingers*: nodes at least 1, 2, 4, 8, …
//! positions away, up to half of the circle. The finger that is nearest before the key is at least
//! half of the way there. So with each node that is asked the distance is at most half as long.

use super::config::Config;
use super::message::Message;
use super::node_state::{ClientAnswer, Found, Node, Stage, Timer, key_of};
use super::protocol_info::note;
use super::{Dht, join};
use crate::shared::consensus::ballot::Decree;
use crate::shared::ring_position::Position;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId, Time};

/// How many nodes an answer names at most. If the first does not answer, there are others to ask.
const CLOSER_MAX: usize = 8;

/// A lookup under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lookup {
    /// What is looked up.
    pub key: Position,
    /// What for.
    pub purpose: Purpose,
    /// The node that was asked last.
    pub asked: NodeId,
    /// Other nodes that could be asked, the best one last.
    pub others: Vec<NodeId>,
    /// Those that were asked already.
    pub tried: Vec<NodeId>,
    /// How many nodes were asked.
    pub hops: u32,
    /// When it began.
    pub since: Time,
}

/// What a lookup is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Purpose {
    /// A client wants to know it.
    Client(RequestId, Decree),
    /// The node brings the finger of this number up to date.
    Finger(u8),
    /// The node looks for its own place in the ring.
    Join,
}

/// What a node knows of the way to a key.
enum Route {
    /// It belongs to the first of these nodes.
    Owner(Vec<NodeId>),
    /// These nodes are nearer to it, the best one first.
    Closer(Vec<NodeId>),
}

/// A client looks up something.
pub(super) fn on_find(node: &mut Node, client: RequestId, text: Decree, cx: &mut impl Cx<Dht>) {
    match node.stage {
        Stage::Member => begin(node, key_of(text), Purpose::Client(client, text), None, cx),
        Stage::Outside | Stage::Joining(_) => cx.answer(client, ClientAnswer::NotInRing),
    }
}

/// Begins a lookup, with the nodes that this node knows itself or with a given one.
pub(super) fn begin(
    node: &mut Node,
    key: Position,
    purpose: Purpose,
    first: Option<NodeId>,
    cx: &mut impl Cx<Dht>,
) {
    node.lookups_begun = node.lookups_begun.wrapping_add(1).max(1);
    let number = node.lookups_begun;
    let lookup = Lookup {
        key,
        purpose,
        asked: cx.me(),
        others: first.into_iter().collect(),
        tried: Vec::new(),
        hops: 0,
        since: cx.now(),
    };
    node.lookups.insert(number, lookup);
    match first {
        Some(_) => ask_next(node, number, cx),
        None => {
            let known = route(node, key, cx);
            follow(node, number, cx.me(), known, cx);
        }
    }
}

/// The best that this node knows.
fn route(node: &Node, key: Position, cx: &impl Cx<Dht>) -> Route {
    let (config, me) = (cx.config(), cx.me());
    let here = config.position(me);
    let Some(successor) = node.successors.first() else { return Route::Owner([me].into()) };
    if key.is_in(here, config.position(*successor)) {
        return Route::Owner(node.successors.clone());
    }
    let is_closer = |other: &NodeId| config.position(*other).is_between(here, key);
    let mut closer: Vec<NodeId> = node.known().filter(is_closer).collect();
    closer.sort_unstable_by_key(|other| distance(config, *other, key));
    closer.dedup();
    if config.no_fingers {
        closer.reverse();
    }
    closer.truncate(CLOSER_MAX);
    Route::Closer(closer)
}

fn distance(config: &Config, node: NodeId, key: Position) -> u16 {
    config.position(node).distance_to(key)
}

/// Another node looks up a key, and has come to this one.
pub(super) fn on_question(
    node: &mut Node,
    from: NodeId,
    number: u32,
    key: Position,
    cx: &mut impl Cx<Dht>,
) {
    if !node.is_member() {
        if from < cx.me() {
            join::defer_own_ring(node, cx);
        }
        return;
    }
    let answer = match route(node, key, cx) {
        Route::Owner(nodes) => Message::Owner { number, nodes },
        Route::Closer(nodes) => Message::Closer { number, nodes },
    };
    cx.send(from, answer);
}

/// The node that was asked knows others that are nearer to the key.
pub(super) fn on_closer(
    node: &mut Node,
    from: NodeId,
    number: u32,
    nodes: Vec<NodeId>,
    cx: &mut impl Cx<Dht>,
) {
    follow(node, number, from, Route::Closer(nodes), cx);
}

/// The node that was asked knows the owner.
pub(super) fn on_owner(
    node: &mut Node,
    from: NodeId,
    number: u32,
    nodes: Vec<NodeId>,
    cx: &mut impl Cx<Dht>,
) {
    follow(node, number, from, Route::Owner(nodes), cx);
}

/// Goes on with what `from` has said.
fn follow(node: &mut Node, number: u32, from: NodeId, route: Route, cx: &mut impl Cx<Dht>) {
    let me = cx.me();
    join::defer_own_ring(node, cx);
    let Some(lookup) = node.lookups.get_mut(&number).filter(|lookup| lookup.asked == from) else {
        return;
    };
    match route {
        Route::Owner(nodes) => {
            let lookup = lookup.clone();
            node.lookups.remove(&number);
            cx.cancel_timer(Timer::Answer(number));
            finish(node, number, &lookup, &nodes, cx);
        }
        Route::Closer(nodes) => {
            let nodes = nodes.into_iter().rev();
            let tried = &lookup.tried;
            let is_new = |other: &NodeId| *other != me && !tried.contains(other);
            lookup.others.extend(nodes.filter(is_new));
            ask_next(node, number, cx);
        }
    }
}

/// Asks the best node that has not been asked yet.
fn ask_next(node: &mut Node, number: u32, cx: &mut impl Cx<Dht>) {
    let Some(lookup) = node.lookups.get_mut(&number) else { return };
    if let Some(next) = lookup.others.pop() {
        lookup.others.retain(|other| *other != next);
        lookup.tried.push(next);
        lookup.asked = next;
        lookup.hops += 1;
        if let Purpose::Client(_, text) = lookup.purpose {
            cx.note(|| Note::new(note::ASKS, &[next.into(), text.into()]));
        }
        cx.send(next, Message::Find { number, key: lookup.key });
    } else {
        // All were asked in vain. After a while, all begins again.
        lookup.tried.clear();
        lookup.asked = cx.me();
    }
    cx.set_timer(Timer::Answer(number), cx.config().answer);
}

/// A node has not answered. The next best one is asked, and if there is none, all begins again.
pub(super) fn on_answer_timeout(node: &mut Node, number: u32, cx: &mut impl Cx<Dht>) {
    let Some(lookup) = node.lookups.get(&number) else { return };
    let (silent, purpose, key) = (lookup.asked, lookup.purpose, lookup.key);
    if cx.config().sabotage.ask_once && purpose != Purpose::Join {
        cx.note(|| Note::new(note::WAITS_ON, &[silent.into()]));
        return;
    }
    let is_for_client = matches!(purpose, Purpose::Client(..));
    if is_for_client && silent != cx.me() {
        cx.note(|| Note::new(note::NO_ANSWER, &[silent.into()]));
    }
    join::lose(node, silent, cx);
    let Some(lookup) = node.lookups.get_mut(&number) else { return };
    if !lookup.others.is_empty() {
        ask_next(node, number, cx);
    } else if purpose == Purpose::Join {
        node.lookups.remove(&number);
        join::try_next_contact(node, cx);
    } else {
        lookup.asked = cx.me();
        let known = route(node, key, cx);
        follow(node, number, cx.me(), known, cx);
    }
}

/// The key belongs to the first of these nodes.
fn finish(node: &mut Node, number: u32, lookup: &Lookup, owners: &[NodeId], cx: &mut impl Cx<Dht>) {
    let Some(&owner) = owners.first() else { return };
    match lookup.purpose {
        Purpose::Client(client, text) => {
            let Lookup { hops, since, .. } = *lookup;
            node.last_found = Some(Found { number, text, owner, hops, since });
            // If all were asked in vain, the lookup has begun again.
            let repeated = (hops as usize > lookup.tried.len()).then_some(1_u32).into();
            cx.note(|| Note::new(note::FINDS, &[text.into(), owner.into(), hops.into(), repeated]));
            cx.answer(client, ClientAnswer::Found(owner));
        }
        Purpose::Finger(bit) => node.fingers[usize::from(bit)] = Some(owner),
        Purpose::Join => join::on_place_found(node, owners, cx),
    }
}
