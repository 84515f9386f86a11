//! Unit tests of the rules.

use super::node_state::{Balancer, Server};
use super::{Config, LoadBalancing, Message, Node, Policy, Timer, Worker, choice};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RequestId, Span, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<LoadBalancing>;

fn config(knobs: &[(&str, u64)]) -> Config {
    config_with(knobs).expect("they fit together")
}

/// A balancer whose servers have so many requests.
fn balancer(loads: &[u32]) -> Balancer {
    let server = |passed: &u32| Server { passed: *passed, ..Server::default() };
    Balancer { servers: loads.iter().map(server).collect(), ..Balancer::default() }
}

/// The servers that get the next four requests.
fn picks(policy: u64, loads: &[u32], choices: &[u32]) -> Vec<u32> {
    let mut cx =
        RecordingCx::with(0, config(&[("servers", loads.len() as u64), ("policy", policy)]));
    cx.choices = choices.iter().copied().collect();
    let mut balancer = balancer(loads);
    (0..4).map(|_| choice::pick(&mut balancer, None, &mut cx).0).collect()
}

#[test]
fn each_policy_picks_as_it_says() {
    assert_eq!(picks(0, &[9, 0, 0], &[0, 2, 1, 0]), [1, 3, 2, 1]);
    assert_eq!(picks(1, &[9, 0, 0], &[]), [1, 2, 3, 1]);
    assert_eq!(picks(2, &[9, 0, 0], &[]), [2, 3, 2, 3], "equal ones take turns");
    // It draws the first and the second, then the third and the first.
    assert_eq!(picks(3, &[9, 0, 5], &[0, 0, 2, 0])[..2], [2, 3]);
    assert_eq!(config(&[("policy", 3)]).policy, Policy::TwoChoices);
}

#[test]
fn a_silent_server_gets_nothing_and_its_requests_go_to_another() {
    let knobs = [("servers", 2), ("policy", 1), ("check_ms", 10)];
    let mut cx = RecordingCx::with(0, config(&knobs));
    let mut node = LoadBalancing::boot(&(), &cx.config.members()[0], &mut cx);
    LoadBalancing::on_request(&mut node, RequestId(0), super::Request::Work, &mut cx);
    cx.now = Time(31_000);
    LoadBalancing::on_message(&mut node, NodeId(2), Message::Alive { queue: 0 }, &mut cx);
    cx.sent.clear();
    LoadBalancing::on_timer(&mut node, Timer::Check, &mut cx);
    assert_eq!(cx.sent[0], (NodeId(2), Message::Request { request: RequestId(0) }));
    assert!(cx.sent.contains(&(NodeId(1), Message::Check)), "it is still checked");
    let Node::Balancer(balancer) = &mut node else { panic!("n1 is the balancer") };
    assert_eq!(choice::pick(balancer, None, &mut cx), NodeId(2));
    LoadBalancing::on_message(&mut node, NodeId(1), Message::Alive { queue: 0 }, &mut cx);
    let Node::Balancer(balancer) = &mut node else { panic!("n1 is the balancer") };
    assert_eq!(choice::pick(balancer, None, &mut cx), NodeId(1), "it is used again");
}

#[test]
fn a_server_works_on_one_request_after_the_other_and_then_asks_the_database() {
    let mut cx = RecordingCx::with(1, config(&[("servers", 1), ("database_ms", 5)]));
    let mut node = Node::Worker(Worker::default());
    for request in [0, 1, 1] {
        let request = Message::Request { request: RequestId(request) };
        LoadBalancing::on_message(&mut node, NodeId(0), request, &mut cx);
    }
    assert_eq!(cx.timers.len(), 1, "it works on the first one");
    let Node::Worker(worker) = &node else { panic!("n2 is a server") };
    assert_eq!(worker.queue.len(), 2, "a copy is ignored");
    LoadBalancing::on_timer(&mut node, Timer::Work, &mut cx);
    assert_eq!(cx.sent, [(NodeId(2), Message::Request { request: RequestId(0) })]);
    assert_eq!(cx.timers.len(), 2, "it works on the next one");
    let done = Message::Response { request: RequestId(0) };
    LoadBalancing::on_message(&mut node, NodeId(2), done, &mut cx);
    assert_eq!(cx.sent.last(), Some(&(NodeId(0), done)));
    assert_eq!(cx.config.work_of(NodeId(2)), Span::millis(5));
}
