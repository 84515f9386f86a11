//! Consistent hashing, and Chord's finger tables and lookups (Stoica and others 2001 §4).

use super::harness::check_kind;
use super::instance::{items, number, numbers, part};
use serde_json::Value;

const IDS: usize = 64;

/// The first of these positions at or after a key.
fn successor(ring: &[usize], key: usize) -> usize {
    assert!((1..ring.len()).all(|index| !ring[..index].contains(&ring[index])), "{ring:?}");
    *ring.iter().filter(|position| **position >= key).min().or(ring.iter().min()).unwrap()
}

fn move_keys(instance: &Value) -> String {
    let all = numbers(&instance["servers"]);
    let [joins, leaves] = ["joins", "leaves"].map(|key| all[number(&instance[key])]);
    let without = |server| all.iter().copied().filter(|it| *it != server).collect::<Vec<_>>();
    let moved = |before: &[usize], after: &[usize]| {
        let keys = items(&instance["keys"]).iter().map(numbers);
        let moving = keys.filter(|key| successor(before, key[1]) != successor(after, key[1]));
        part(moving.map(|key| key[0]))
    };
    let heir = successor(&without(leaves), leaves);
    let (letter, _) = ('A'..='Z').zip(&all).find(|(_, position)| **position == heir).unwrap();
    format!("{};{};{letter}", moved(&without(joins), &all), moved(&all, &without(leaves)))
}

fn finger_table(ring: &[usize], node: usize) -> [usize; 6] {
    assert!(ring.contains(&node));
    [1, 2, 4, 8, 16, 32].map(|distance| successor(ring, (node + distance) % IDS))
}

fn look_up(instance: &Value) -> String {
    let (ring, key) = (numbers(&instance["nodes"]), number(&instance["key"]));
    let mut route = vec![number(&instance["node"])];
    loop {
        let node = route[route.len() - 1];
        let (fingers, distance) = (finger_table(&ring, node), |to: usize| (to + IDS - node) % IDS);
        if distance(key) <= distance(fingers[0]) {
            route.push(fingers[0]);
            return part(route);
        }
        let precedes = |finger: &usize| (1..distance(key)).contains(&distance(*finger));
        route.push(fingers.into_iter().rfind(precedes).unwrap());
    }
}

#[test]
fn a_key_moves_if_its_successor_on_the_ring_changes() {
    check_kind("moved-keys", 1, move_keys);
}

#[test]
fn a_finger_is_the_successor_of_its_start() {
    check_kind("chord-fingers", 1, |instance| {
        part(finger_table(&numbers(&instance["nodes"]), number(&instance["node"])))
    });
}

#[test]
fn a_lookup_follows_the_closest_preceding_fingers() {
    check_kind("chord-lookup", 1, look_up);
}
