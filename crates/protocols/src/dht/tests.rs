//! What the rules do, one handler at a time.

use super::*;
use crate::shared::consensus::ballot::Decree;
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::Protocol;

/// All nodes of a ring, whose messages arrive at once.
struct TestRing {
    nodes: Vec<Node>,
    contexts: Vec<RecordingCx<Dht>>,
}

impl TestRing {
    fn new(count: u64, knobs: &[(&str, u64)]) -> Self {
        let knobs: Vec<_> = [("nodes", count)].iter().chain(knobs).copied().collect();
        let Ok(config) = config_with::<Config>(&knobs) else { panic!("the knobs go together") };
        let ids = 0..config.nodes;
        let mut contexts: Vec<_> = ids.map(|me| RecordingCx::with(me, config.clone())).collect();
        let nodes = contexts.iter_mut().map(|cx| node_state::boot(Disk::default(), cx)).collect();
        Self { nodes, contexts }
    }

    /// Delivers all messages, and those that follow from them.
    fn deliver_all(&mut self) {
        let mut waiting = VecDeque::new();
        loop {
            for (from, cx) in self.contexts.iter_mut().enumerate() {
                waiting.extend(cx.sent.drain(..).map(|(to, message)| (from, to, message)));
            }
            let Some((from, to, message)) = waiting.pop_front() else { return };
            let from = NodeId(u32::try_from(from).expect("there are few"));
            Dht::on_message(
                &mut self.nodes[to.index()],
                from,
                message,
                &mut self.contexts[to.index()],
            );
        }
    }

    fn find(&mut self, node: usize, text: &str) -> Found {
        let text = Decree::new(text).expect("it is short");
        let cx = &mut self.contexts[node];
        Dht::on_request(&mut self.nodes[node], RequestId(0), Request::Find { find: text }, cx);
        self.deliver_all();
        self.nodes[node].last_found.expect("every message has arrived")
    }

    fn stabilize(&mut self) {
        for (node, cx) in self.nodes.iter_mut().zip(&mut self.contexts) {
            Dht::on_timer(node, Timer::Stabilize, cx);
        }
        self.deliver_all();
    }
}

const TEXTS: [&str; 6] = ["song", "film", "photo", "letter", "recipe", "poem"];

#[test]
fn every_lookup_ends_at_the_owner_after_few_steps() {
    let mut ring = TestRing::new(64, &[]);
    for (node, text) in (0..64).flat_map(|node| TEXTS.map(|text| (node, text))) {
        let found = ring.find(node, text);
        let config = &ring.contexts[0].config;
        let owner = config.owner(Position::of_text(text), config.first_members());
        assert_eq!(Some(found.owner), owner);
        assert!(found.hops <= 6, "{text} took n{node} {} steps", found.hops);
    }
}

#[test]
fn without_fingers_a_lookup_goes_round_the_ring() {
    let mut ring = TestRing::new(16, &[("no_fingers", 1)]);
    let hops: u32 = (0..16).map(|node| ring.find(node, "song").hops).sum();
    assert_eq!(hops, (0..16).sum::<u32>(), "each node is one step further away");
}

#[test]
fn a_new_node_is_found_by_its_neighbours() {
    let mut ring = TestRing::new(6, &[("founders", 5)]);
    assert_eq!(ring.nodes[4].successors[0], NodeId(0));
    Dht::on_request(
        &mut ring.nodes[5],
        RequestId(0),
        Request::Join { join: node_state::Ring::Ring },
        &mut ring.contexts[5],
    );
    ring.deliver_all();
    assert_eq!(ring.nodes[5].successors[..2], [NodeId(0), NodeId(1)]);
    ring.stabilize();
    ring.stabilize();
    assert_eq!(ring.nodes[4].successors[..2], [NodeId(5), NodeId(0)]);
    assert_eq!(ring.nodes[5].predecessor, Some(NodeId(4)));
}

#[test]
fn a_successor_that_does_not_answer_is_replaced() {
    let mut ring = TestRing::new(6, &[]);
    let (node, cx) = (&mut ring.nodes[0], &mut ring.contexts[0]);
    Dht::on_timer(node, Timer::Stabilize, cx);
    Dht::on_timer(node, Timer::Stabilize, cx);
    assert_eq!(node.successors[0], NodeId(2));
    assert!(!node.known().any(|known| known == NodeId(1)));
}
