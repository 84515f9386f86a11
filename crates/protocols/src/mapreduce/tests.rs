//! The result whatever happens to a worker, and what a worker does when it is told something twice.

use super::node_state::Timer;
use super::word_count::{self, Counts};
use super::{Config, Content, MapReduce, Message, Node, Request, Task};
use crate::shared::test_helpers::{RecordingCx, config_with, default_config};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, NodeSpec, Protocol, RequestId, Time};

struct TestNode {
    node: Node,
    cx: RecordingCx<MapReduce>,
}

impl TestNode {
    fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let config = config_with(knobs).expect("they fit together");
        let mut cx = RecordingCx::with(me, config);
        let member = NodeSpec::peer(me, "worker");
        Self { node: MapReduce::boot(&(), &member, &mut cx), cx }
    }

    fn receive(&mut self, from: u32, content: Content) -> Vec<(u32, Content)> {
        self.cx.sent.clear();
        let message = Message { job: Time(1), content };
        MapReduce::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    fn fire(&mut self, timer: Timer) -> Vec<(u32, Content)> {
        self.cx.sent.clear();
        MapReduce::on_timer(&mut self.node, timer, &mut self.cx);
        self.sent()
    }

    fn sent(&self) -> Vec<(u32, Content)> {
        self.cx.sent.iter().map(|(to, message)| (to.0, message.content.clone())).collect()
    }
}

fn assign(task: Task, sources: &[u32]) -> Content {
    Content::Assign { task, sources: sources.iter().copied().map(NodeId).collect() }
}

fn done(task: Task, counts: Counts) -> Content {
    Content::Done { started_at: Time::ZERO, task, counts }
}

#[test]
fn every_word_belongs_to_one_reduce_task() {
    let config: Config = default_config();
    let counts = word_count::count_alone(&config);
    assert_eq!(counts["wood"], 4);
    let of = |word: &str| word_count::partition(word, 0, &config);
    assert!(counts.keys().all(|word| of(word) < config.reduce_tasks));
    assert_eq!((of("much"), of("wood")), (0, 1));
}

#[test]
fn a_reduce_task_counts_a_part_once_that_comes_twice() {
    let mut reducer = TestNode::new(1, &[("map_tasks", 2)]);
    let asked = reducer.receive(0, assign(Task::Reduce(0), &[2, 3]));
    assert_eq!(asked, [2, 3].map(|to| (to, Content::Read { partition: 0 })));
    let parts = |piece| Content::Output {
        partition: 0,
        parts: Vec::from([(piece, Counts::from([("chuck", 2)]))]),
    };
    reducer.receive(2, parts(0));
    reducer.receive(2, parts(0));
    reducer.receive(3, parts(1));
    let result = done(Task::Reduce(0), Counts::from([("chuck", 4)]));
    assert_eq!(reducer.fire(Timer::Work), [(0, result)]);
}

#[test]
fn a_worker_that_is_told_to_do_a_finished_task_reports_it_again() {
    let mut worker = TestNode::new(1, &[]);
    assert_eq!(worker.receive(0, assign(Task::Map(3), &[])), []);
    let report = [(0, done(Task::Map(3), Counts::new()))];
    assert_eq!(worker.fire(Timer::Work), report);
    assert_eq!(worker.receive(0, assign(Task::Map(3), &[])), report);
}

#[test]
fn the_map_tasks_of_a_silent_worker_are_given_to_another_one() {
    let mut coordinator = TestNode::new(0, &[("workers", 2), ("map_tasks", 2)]);
    coordinator.cx.now = Time(1);
    MapReduce::on_request(
        &mut coordinator.node,
        RequestId(0),
        Request::CountWords,
        &mut coordinator.cx,
    );
    let maps = [(1, assign(Task::Map(0), &[])), (2, assign(Task::Map(1), &[]))];
    assert_eq!(coordinator.sent(), maps);
    assert_eq!(coordinator.receive(1, done(Task::Map(0), Counts::new())), []);
    let silence = coordinator.cx.config.silence_max();
    coordinator.cx.now = Time(1) + silence;
    coordinator.receive(2, done(Task::Map(1), Counts::new()));
    coordinator.cx.now = Time(2) + silence;
    let sent = coordinator.fire(Timer::Ping);
    assert!(sent.contains(&(2, assign(Task::Map(0), &[]))), "{sent:?}");
}
