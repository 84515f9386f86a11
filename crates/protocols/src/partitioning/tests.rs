//! What the rules do, one handler at a time.

use super::config::ROUTER;
use super::node_state::{Disk, Server, ServerList};
use super::{Config, Message, Node, Partitioning};
use crate::shared::test_helpers::config_with;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Partitioning>;

fn config(knobs: &[(&str, u64)]) -> Config {
    config_with(knobs).expect("they fit together")
}

/// How many of a thousand keys change their owner when the last of ten servers joins.
fn moved(rule: u64, virtual_nodes: u64) -> usize {
    let knobs = [("servers", 10), ("first", 9), ("keys", 1_000), ("rule", rule)];
    let config = config(&[&knobs[..], &[("virtual_nodes", virtual_nodes)]].concat());
    let before = ServerList::first(&config);
    let after = before.with_change(NodeId(10));
    let moves = |key: &u32| config.owner(&before, *key) != config.owner(&after, *key);
    let moved: Vec<u32> = (1..=config.keys).filter(moves).collect();
    let to_new = moved.iter().all(|key| config.owner(&after, *key) == NodeId(10));
    assert_eq!(to_new, rule > 0, "keys move only to the new server");
    moved.len()
}

#[test]
fn with_modulo_nearly_all_keys_move_and_otherwise_about_one_in_ten() {
    assert_eq!(moved(0, 1), 893);
    for moved in [moved(1, 100), moved(2, 1)] {
        assert!((60..140).contains(&moved), "{moved}");
    }
}

#[test]
fn virtual_nodes_make_the_shares_more_equal() {
    let largest = |virtual_nodes| {
        let knobs = [("servers", 10), ("keys", 1_000), ("rule", 1)];
        let config = config(&[&knobs[..], &[("virtual_nodes", virtual_nodes)]].concat());
        let list = ServerList::first(&config);
        config.all_servers().map(|server| config.keys_of(&list, server).len()).max()
    };
    assert!(largest(1) > Some(200), "{:?}", largest(1));
    assert!(largest(200) < Some(140), "{:?}", largest(200));
}

#[test]
fn a_server_deletes_keys_only_when_their_new_owner_has_them() {
    let mut cx = RecordingCx::with(1, config(&[("first", 4)]));
    let list = ServerList::first(&cx.config);
    let keys = cx.config.keys_of(&list, NodeId(1));
    let next = list.with_change(NodeId(5));
    let durable = Disk { list, next: None, keys: keys.clone() };
    let mut node = Node::Server(Server { durable, ..Server::default() });
    let change = Message::Change { list: next.clone() };
    Partitioning::on_message(&mut node, ROUTER, change, &mut cx);
    let receivers: BTreeSet<NodeId> = cx.sent.iter().map(|(to, _)| *to).collect();
    assert!(!receivers.contains(&ROUTER), "it has keys of others");
    assert_eq!(cx.saved.last().map(|disk| disk.keys.clone()), Some(keys));
    for owner in receivers {
        let stored = Message::Stored { version: next.version };
        Partitioning::on_message(&mut node, owner, stored, &mut cx);
    }
    let own = cx.config.keys_of(&next, NodeId(1));
    let left = cx.saved.last().map(|disk| disk.keys.clone()).expect("it has deleted some");
    assert!(left.is_subset(&own));
    assert!(matches!(cx.sent.last(), Some((ROUTER, Message::Finished { .. }))));
}

#[test]
fn messages_about_an_older_list_are_ignored() {
    let mut cx = RecordingCx::with(1, config(&[]));
    let old = ServerList::first(&cx.config);
    let list = old.with_change(NodeId(2));
    let durable = Disk { list: list.clone(), next: None, keys: [7].into() };
    let mut node = Node::Server(Server { durable, ..Server::default() });
    for message in [
        Message::Keys { list: old.clone(), keys: [9].into() },
        Message::Change { list: old.clone() },
        Message::Stored { version: old.version },
    ] {
        Partitioning::on_message(&mut node, NodeId(2), message, &mut cx);
    }
    assert!(cx.saved.is_empty() && cx.sent.is_empty());
}
