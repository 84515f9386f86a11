//! What must hold, checked after every event: the clocks against the true causes.
//!
//! An event happened before another one if both took place at one node in this order, if one was
//! the writing of a post and the other its receipt, or through a chain of such steps (Lamport
//! 1978). The checker knows every event and its direct causes, and from them works out all causes
//! on its own.
//!
//! What a vector clock counts are the events before an event, so here it must be equal to them. The
//! other clocks must show more at an event than at each of its direct causes.
//!
//! Only the order of the posts depends on the knob `order_by`. By the wall clocks it is promised
//! only while they agree: see [`faultline_kernel::ProtocolConfig::clock_rates`].

use super::message::Post;
use super::node_state::Node;
use super::protocol_info::property;
use super::vector_clock::NODES_MAX;
use super::{Clocks, Config, HybridTime, Timestamps};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Time, Violations};

/// Of how many posts of each server the checker remembers the causes. For older ones it trusts
/// their timestamps, which it has checked when they were written.
const POSTS_MAX: usize = 64;

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    servers: [ObservedServer; NODES_MAX],
}

#[derive(Clone, Hash, Debug, Default)]
struct ObservedServer {
    /// The number of the last event on its disk.
    saved: u32,
    /// That event; after a lost disk, the last one that other servers can know of.
    last_saved: Option<CheckedEvent>,
    /// The writing of its last post that has been on disk, and so was sent.
    last_sent: Option<CheckedEvent>,
    /// The events after the saved one, and whether each was the writing of a post.
    unsaved: VecDeque<(CheckedEvent, bool)>,
    /// Its last posts.
    posts: VecDeque<(Post, CheckedEvent)>,
}

#[derive(Clone, Copy, Hash, Debug, Default)]
struct CheckedEvent {
    /// How many events of each node happened before it, with the event itself.
    past: [u32; NODES_MAX],
    /// The latest time that a wall clock had shown at one of these.
    latest_wall: Time,
    lamport: u64,
    hybrid: HybridTime,
}

impl PropertyChecker<Clocks> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Clocks>,
        violations: &mut Violations,
    ) {
        let server = &self.servers[changed.index()];
        let known = server.saved as usize + server.unsaved.len();
        let node = cluster.node(changed);
        if let Some(node) = node.filter(|node| node.durable.event.number as usize > known) {
            self.check_event(changed, node, cluster.config, violations);
            check_posts(self, changed, &node.durable.posts, violations);
        }
        let server = &mut self.servers[changed.index()];
        server.follow_disk(cluster.disk(changed).event.number);
        if node.is_none() {
            // A crash has undone events that were not on disk yet. No other node has heard of them.
            server.unsaved.clear();
        }
    }
}

impl CheckerState {
    /// A server has written or received a post.
    fn check_event(
        &mut self,
        changed: NodeId,
        node: &Node,
        config: &Config,
        violations: &mut Violations,
    ) {
        let Some(post) = node.last_post else { return };
        let (clocks, number) = (node.durable.clocks, node.durable.event.number);
        let is_written = node.durable.event.cause.is_none();
        let server = &self.servers[changed.index()];
        let before = server.unsaved.back().map(|(event, _)| *event).or(server.last_saved);
        let sent = (!is_written).then(|| (post.id.node, self.writing_of(&post)));
        let mut event = CheckedEvent {
            latest_wall: clocks.wall,
            lamport: clocks.lamport,
            hybrid: clocks.hybrid,
            ..CheckedEvent::default()
        };
        for (cause, earlier) in before.map(|event| (changed, event)).into_iter().chain(sent) {
            event.add_cause(&earlier);
            let mut report =
                |property| violations.report(property, number.into(), changed, Some(cause));
            if earlier.lamport >= event.lamport {
                report(property::LAMPORT_ORDER);
            }
            if earlier.hybrid >= event.hybrid {
                report(property::HYBRID_ORDER);
            }
        }
        event.past[changed.index()] += 1;
        check_exactness(&event, clocks, (changed, number), violations);
        if config.offset_max.is_some_and(|limit| clocks.hybrid.time.since(clocks.wall) > limit) {
            violations.report(property::HYBRID_OFFSET, number.into(), changed, None);
        }
        let server = &mut self.servers[changed.index()];
        server.unsaved.push_back((event, is_written));
        if is_written {
            server.posts.push_front((post, event));
            server.posts.truncate(POSTS_MAX);
        }
    }

    /// The event in which this post was written.
    fn writing_of(&self, post: &Post) -> CheckedEvent {
        let mut posts = self.servers[post.id.node.index()].posts.iter();
        let Timestamps { lamport, vector, hybrid, .. } = post.timestamps;
        let by_its_timestamps =
            CheckedEvent { past: vector.counters, latest_wall: hybrid.time, lamport, hybrid };
        posts.find(|(known, _)| known == post).map_or(by_its_timestamps, |(_, event)| *event)
    }
}

impl ObservedServer {
    /// The last event on its disk has this number now.
    fn follow_disk(&mut self, number: u32) {
        if number < self.saved {
            // The disk is lost. That undoes what the server has read since its last post.
            self.last_saved = self.last_sent;
        }
        for _ in self.saved..number {
            let Some((event, is_written)) = self.unsaved.pop_front() else { break };
            self.last_saved = Some(event);
            if is_written {
                self.last_sent = Some(event);
            }
        }
        self.saved = number;
    }
}

/// Vectors count exactly the causes, and a hybrid clock shows a time that a wall clock has shown.
fn check_exactness(
    event: &CheckedEvent,
    clocks: Timestamps,
    (changed, number): (NodeId, u32),
    violations: &mut Violations,
) {
    if clocks.vector.counters != event.past {
        violations.report(property::VECTOR_EXACT, number.into(), changed, None);
    }
    if clocks.hybrid.time != event.latest_wall {
        violations.report(property::HYBRID_TIME, number.into(), changed, None);
    }
}

/// No post stands before one that its author had read.
fn check_posts(state: &CheckerState, changed: NodeId, posts: &[Post], violations: &mut Violations) {
    let pasts: Vec<_> = posts.iter().map(|post| (post.id, state.writing_of(post).past)).collect();
    for (place, (id, past)) in pasts.iter().enumerate() {
        let mut later = pasts[place + 1..].iter();
        if later.any(|(other, its_past)| past[other.node.index()] >= its_past[other.node.index()]) {
            violations.report(property::CAUSES_FIRST, id.number.into(), changed, None);
        }
    }
}

impl CheckedEvent {
    fn add_cause(&mut self, cause: &Self) {
        for (count, known) in self.past.iter_mut().zip(cause.past) {
            *count = (*count).max(known);
        }
        self.latest_wall = self.latest_wall.max(cause.latest_wall);
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// The properties that break if the second server answers a question, and the third one then
    /// gets the answer and the question. The clocks of the servers show these times.
    fn broken(knobs: &[(&str, u64)], clocks: [u64; 3]) -> Vec<u8> {
        let mut servers = [0, 1, 2].map(|node| TestNode::new(node, knobs));
        servers.iter_mut().zip(clocks).for_each(|(server, now)| server.cx.now = Time(now));
        let (mut state, mut violations) = (CheckerState::default(), Violations::default());
        let mut step = |servers: &[TestNode; 3], changed| {
            let storage = |server: &TestNode| NodeStorage::<Clocks> {
                node: Some(server.node.clone()),
                disk: server.node.durable.clone(),
            };
            let cluster = ClusterState {
                config: &servers[0].cx.config,
                members: &servers[0].cx.config.members(),
                storages: &servers.each_ref().map(storage),
                now: Time::ZERO,
                stable_period: None,
                faults: Connectivity::NONE,
            };
            state.check(NodeId(changed), &cluster, &mut violations);
        };
        let question = servers[0].post("Tea?");
        step(&servers, 0);
        servers[1].receive(question);
        step(&servers, 1);
        let answer = servers[1].post("Yes");
        step(&servers, 1);
        for post in [answer, question] {
            servers[2].receive(post);
            step(&servers, 2);
        }
        let mut broken: Vec<u8> = violations.take().iter().map(|it| it.property).collect();
        broken.dedup();
        broken
    }

    #[test]
    fn only_wall_clocks_that_disagree_put_an_answer_before_its_question() {
        assert_eq!(broken(&[], [100, 200, 300]), []);
        assert_eq!(broken(&[], [500, 200, 300]), [property::CAUSES_FIRST]);
        for order_by in 1..=3 {
            assert_eq!(broken(&[("order_by", order_by)], [500, 200, 300]), [], "{order_by}");
        }
    }

    #[test]
    fn each_rule_broken_on_purpose_is_found() {
        let broken_by = |knob| broken(&[(knob, 1), ("order_by", 3)], [500, 200, 300]);
        assert_eq!(broken_by("ignore_timestamps"), [property::LAMPORT_ORDER]);
        assert_eq!(broken_by("merge_sender_only"), [property::VECTOR_EXACT]);
        assert_eq!(broken_by("count_in_time"), [property::HYBRID_TIME]);
    }
}
