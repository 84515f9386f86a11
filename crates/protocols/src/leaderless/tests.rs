//! The rules, one node at a time. Nodes 0, 1 and 2 are the replicas.

use super::*;
use crate::shared::kv::kv_store::Key;
use crate::shared::test_helpers::config_with;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{Protocol, ProtocolConfig, RequestId, ShortText, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Leaderless>;

const ID: RequestId = RequestId(7);

fn cx(me: u32, knobs: &[(&str, u64)]) -> RecordingCx {
    let Ok(config) = config_with(knobs) else { panic!("the knobs fit together") };
    RecordingCx::with(me, config)
}

fn x() -> Key {
    Key::sample(0)
}

fn copy(counter: u64, value: u32) -> Versions {
    let stamp = Stamp { counter, by: NodeId(0) };
    Versions::of(Version { stamp, value, clock: BTreeMap::new() })
}

/// A node that a client has asked, with what it has sent.
fn asked(value: Option<u32>, replicas: Option<u32>, cx: &mut RecordingCx) -> Node {
    let mut node = Leaderless::boot(&Disk::default(), &cx.config.members()[0], cx);
    Leaderless::on_request(&mut node, ID, Request { key: x(), value, replicas }, cx);
    node
}

fn find(node: &mut Node, from: u32, versions: Versions, cx: &mut RecordingCx) {
    Leaderless::on_message(node, NodeId(from), Message::Found { request: ID, versions }, cx);
}

fn confirm(node: &mut Node, from: u32, versions: Versions, cx: &mut RecordingCx) {
    let message = Message::Stored { purpose: StorePurpose::Client(ID), key: x(), versions };
    Leaderless::on_message(node, NodeId(from), message, cx);
}

/// The copies that were sent, why, and to whom.
fn stored(cx: &mut RecordingCx) -> Vec<(u32, StorePurpose, Option<ShortText>)> {
    let copies = cx.sent.drain(..).filter_map(|(to, message)| match message {
        Message::Store { purpose, versions, .. } => Some((to.0, purpose, versions.values())),
        Message::Read { .. } | Message::Found { .. } | Message::Stored { .. } => None,
    });
    copies.collect()
}

fn values(text: &str) -> Option<ShortText> {
    Some(ShortText::new(text))
}

const FOR_CLIENT: StorePurpose = StorePurpose::Client(ID);

#[test]
fn a_write_takes_a_higher_version_than_a_read_quorum_has_and_waits_for_a_write_quorum() {
    let cx = &mut cx(1, &[]);
    let mut node = asked(Some(9), None, cx);
    assert_eq!(cx.sent.len(), 3);
    find(&mut node, 1, Versions::default(), cx);
    assert_eq!(stored(cx), []);
    find(&mut node, 2, copy(4, 5), cx);
    assert_eq!(stored(cx), [0, 1, 2].map(|to| (to, FOR_CLIENT, values("9"))));
    let written = node.operations[&ID].versions.clone();
    assert_eq!(written.counter(), 5);
    assert_eq!(cx.saved.last().map(|disk| disk.hints.len()), Some(3), "it can go on after a crash");
    confirm(&mut node, 1, written.clone(), cx);
    assert_eq!(cx.answered, []);
    confirm(&mut node, 1, written.clone(), cx);
    assert_eq!(cx.answered, [], "a replica counts once");
    confirm(&mut node, 0, written, cx);
    assert_eq!(cx.answered, [(ID, ClientAnswer::Stored)]);
    assert!(node.durable.hints.keys().eq(&[(NodeId(2), x())]));
}

#[test]
fn a_node_never_chooses_a_version_twice_even_if_it_has_crashed() {
    let cx = &mut cx(1, &[]);
    let disk = Disk { counter: 8, ..Disk::default() };
    let mut node = Leaderless::boot(&disk, &cx.config.members()[1], cx);
    let request = Request { key: x(), value: Some(9), replicas: None };
    Leaderless::on_request(&mut node, ID, request, cx);
    for from in [1, 2] {
        find(&mut node, from, copy(4, 5), cx);
    }
    assert_eq!(node.operations[&ID].versions.counter(), 9);
}

#[test]
fn a_read_returns_the_newest_copy_once_a_write_quorum_has_it() {
    let cx = &mut cx(0, &[]);
    let mut node = asked(None, None, cx);
    find(&mut node, 0, copy(1, 5), cx);
    find(&mut node, 2, copy(2, 6), cx);
    assert_eq!(cx.answered, [], "the next read could find two older copies");
    assert_eq!(stored(cx), [0, 1].map(|to| (to, FOR_CLIENT, values("6"))));
    confirm(&mut node, 0, copy(2, 6), cx);
    assert_eq!(cx.answered, [(ID, ClientAnswer::Found(copy(2, 6)))]);
    assert!(node.operations.is_empty());
}

#[test]
fn a_read_writes_nothing_if_enough_replicas_have_its_value_and_then_repairs_the_last_one() {
    let cx = &mut cx(0, &[]);
    let mut node = asked(None, None, cx);
    for from in [0, 2] {
        find(&mut node, from, copy(2, 6), cx);
    }
    assert_eq!((cx.answered.len(), stored(cx)), (1, Vec::new()));
    find(&mut node, 1, copy(1, 5), cx);
    assert_eq!(stored(cx), [(1, StorePurpose::ReadRepair, values("6"))]);
}

#[test]
fn early_reads_are_answered_before_they_are_stored() {
    let cx = &mut cx(0, &[("early_reads", 1)]);
    let mut node = asked(None, None, cx);
    find(&mut node, 0, copy(1, 5), cx);
    find(&mut node, 2, copy(2, 6), cx);
    assert_eq!((cx.answered.len(), stored(cx)), (1, Vec::new()));
    Leaderless::on_timer(&mut node, Timer::LateCopies(ID), cx);
    assert_eq!(stored(cx), [(0, StorePurpose::ReadRepair, values("6"))]);
}

#[test]
fn a_client_can_say_how_many_replicas_have_to_answer() {
    let cx = &mut cx(0, &[]);
    let mut node = asked(None, Some(1), cx);
    find(&mut node, 0, copy(1, 5), cx);
    assert_eq!(cx.answered, [(ID, ClientAnswer::Found(copy(1, 5)))]);
    let mut node = asked(Some(9), Some(99), cx);
    for from in [0, 1] {
        find(&mut node, from, copy(1, 5), cx);
    }
    assert_eq!(node.operations[&ID].phase, RequestPhase::Reading, "there are three");
}

#[test]
fn without_a_quorum_the_client_is_told_so_and_a_write_goes_on() {
    let cx = &mut cx(0, &[]);
    let mut node = asked(Some(9), None, cx);
    for from in [0, 1] {
        find(&mut node, from, Versions::default(), cx);
    }
    let written = node.operations[&ID].versions.clone();
    confirm(&mut node, 0, written, cx);
    Leaderless::on_timer(&mut node, Timer::Quorum(ID), cx);
    assert_eq!(cx.answered, [(ID, ClientAnswer::NoQuorum)]);
    cx.sent.clear();
    Leaderless::on_timer(&mut node, Timer::Handoff, cx);
    assert_eq!(stored(cx), [1, 2].map(|to| (to, StorePurpose::Handoff, values("9"))));
}

#[test]
fn a_replica_keeps_the_newer_copy_and_confirms_both() {
    let cx = &mut cx(2, &[]);
    let mut node = Leaderless::boot(&Disk::default(), &cx.config.members()[2], cx);
    for versions in [copy(2, 6), copy(1, 5)] {
        let purpose = StorePurpose::Handoff;
        let message = Message::Store { purpose, key: x(), versions, stands_in_for: None };
        Leaderless::on_message(&mut node, NodeId(0), message, cx);
    }
    assert_eq!(node.durable.copies[&x()], copy(2, 6));
    assert_eq!((cx.saved.len(), cx.sent.len()), (1, 2));
}

#[test]
fn with_clock_versions_a_slow_clock_writes_an_old_version() {
    let cx = &mut cx(0, &[("clock_versions", 1)]);
    cx.now = Time(1_000);
    let node = asked(Some(9), None, cx);
    assert_eq!(stored(cx).len(), 3, "it asks for no versions");
    let mut newest = copy(2_000, 5);
    newest.merge(&node.operations[&ID].versions);
    assert_eq!(newest, copy(2_000, 5));
}

#[test]
fn a_stand_in_is_asked_once_and_hands_the_copy_off() {
    let cx = &mut cx(0, &[("sloppy", 1), ("clock_versions", 1)]);
    let mut node = asked(Some(9), None, cx);
    let written = node.operations[&ID].versions.clone();
    confirm(&mut node, 0, written, cx);
    cx.sent.clear();
    Leaderless::on_timer(&mut node, Timer::Quorum(ID), cx);
    let (to, message) = cx.sent.remove(0);
    assert_eq!(to, NodeId(3));
    let mut other = Leaderless::boot(&Disk::default(), &cx.config.members()[3], cx);
    Leaderless::on_message(&mut other, NodeId(0), message, cx);
    assert!(other.durable.hints.keys().eq(&[(NodeId(1), x())]));
    Leaderless::on_timer(&mut node, Timer::Quorum(ID), cx);
    assert_eq!(cx.answered, [(ID, ClientAnswer::NoQuorum)]);
}
