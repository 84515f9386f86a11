//! What the rules do, one handler at a time.

use super::node_state::{Edge, Origin, Request};
use super::{Caching, ClientAnswer, Message, Node, Timer};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, RequestId, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Caching>;

const ORIGIN: NodeId = NodeId(0);

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    RecordingCx::with(me, config_with(knobs).expect("they fit together"))
}

fn read(node: &mut Node, id: u32, page: u32, cx: &mut RecordingCx) {
    Caching::on_request(node, RequestId(id), Request::Read { read: page }, cx);
}

/// How many of these requests an edge cannot answer from its cache.
fn misses(first_in_first_out: u64, capacity: u64) -> u32 {
    let mut cx = cx(1, &[("first_in_first_out", first_in_first_out), ("capacity", capacity)]);
    let mut node = Node::Edge(Edge::default());
    for (id, page) in (0..).zip([1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5]) {
        read(&mut node, id, page, &mut cx);
        let answer = Message::Page { read: RequestId(id), version: 1 };
        Caching::on_message(&mut node, ORIGIN, answer, &mut cx);
    }
    let Node::Edge(edge) = node else { panic!("n2 is an edge") };
    edge.misses
}

#[test]
fn a_larger_cache_can_miss_more_if_the_first_copy_goes_first() {
    // The example of Belady, Nelson and Shedler.
    assert_eq!([misses(1, 3), misses(1, 4)], [9, 10]);
    assert_eq!([misses(0, 3), misses(0, 4)], [10, 8]);
}

#[test]
fn a_copy_lives_from_the_question_on() {
    let mut cx = cx(1, &[("ttl_ms", 100)]);
    let mut node = Node::Edge(Edge::default());
    read(&mut node, 0, 1, &mut cx);
    cx.now = Time(40_000);
    let answer = Message::Page { read: RequestId(0), version: 1 };
    Caching::on_message(&mut node, ORIGIN, answer, &mut cx);
    assert_eq!(cx.sent.len(), 1);
    cx.now = Time(99_999);
    read(&mut node, 1, 1, &mut cx);
    assert_eq!((cx.sent.len(), cx.answered.len()), (1, 2), "it is in the cache");
    cx.now = Time(100_000);
    read(&mut node, 2, 1, &mut cx);
    assert_eq!((cx.sent.len(), cx.answered.len()), (2, 2), "its time to live is over");
}

#[test]
fn with_coalescing_one_question_answers_all_who_wait() {
    for (coalesce, questions) in [(0, 3), (1, 1)] {
        let mut cx = cx(1, &[("coalesce", coalesce)]);
        let mut node = Node::Edge(Edge::default());
        (0..3).for_each(|id| read(&mut node, id, 7, &mut cx));
        assert_eq!(cx.sent.len(), questions);
        let answer = Message::Page { read: RequestId(0), version: 1 };
        Caching::on_message(&mut node, ORIGIN, answer, &mut cx);
        assert_eq!(cx.answered.len(), if coalesce == 1 { 3 } else { 1 });
    }
}

#[test]
fn a_change_that_comes_twice_is_made_once_and_others_are_told_if_that_is_wanted() {
    let mut cx = cx(0, &[("edges", 3), ("purge", 1)]);
    let mut node = Node::Origin(Origin::default());
    let write = Message::Write { write: RequestId(4), page: 9 };
    for _ in 0..2 {
        Caching::on_message(&mut node, NodeId(1), write, &mut cx);
    }
    let purged = cx.sent.iter().filter(|(_, message)| *message == Message::Purge { page: 9 });
    assert_eq!(purged.map(|(to, _)| to.0).collect::<Vec<_>>(), [2, 3]);
    let written = Message::Written { write: RequestId(4), version: 2 };
    assert_eq!(cx.sent.last(), Some(&(NodeId(1), written)));
    assert_eq!(cx.saved.len(), 1);
}

#[test]
fn writing_back_answers_before_the_origin_has_the_change() {
    for (write_back, sent) in [(0, 1), (1, 0)] {
        let mut cx = cx(1, &[("write_back", write_back)]);
        let mut node = Node::Edge(Edge::default());
        Caching::on_request(&mut node, RequestId(0), Request::Write { write: 1 }, &mut cx);
        assert_eq!((cx.sent.len(), cx.answered.len()), (sent, 1 - sent));
        Caching::on_timer(&mut node, Timer::WriteBack, &mut cx);
        let written = Message::Written { write: RequestId(0), version: 2 };
        Caching::on_message(&mut node, ORIGIN, written, &mut cx);
        assert_eq!(cx.answered, [(RequestId(0), ClientAnswer::Written)]);
    }
}
