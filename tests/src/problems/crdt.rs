//! The state-based G-Counter and OR-Set (Shapiro and others 2011).

use super::harness::check_kind;
use super::instance::{items, number, part, word};
use serde_json::Value;
use std::collections::BTreeSet;

fn count(instance: &Value) -> String {
    let mut states = [[0; 3]; 3];
    for event in items(&instance["events"]) {
        let at = number(&event["at"]);
        if event["do"] == "increment" {
            states[at][at] += number(&event["by"]);
        } else {
            let (own, received) = (states[at], states[number(&event["from"])]);
            states[at] = [0, 1, 2].map(|entry| usize::max(own[entry], received[entry]));
        }
    }
    states.map(part).join(";")
}

/// Items with their tags.
#[derive(Clone)]
struct OrSet<'a> {
    added: BTreeSet<(&'a str, usize)>,
    removed: BTreeSet<(&'a str, usize)>,
}

impl OrSet<'_> {
    fn items(&self) -> BTreeSet<&str> {
        self.added.difference(&self.removed).map(|(item, _)| *item).collect()
    }
}

fn merge_sets(instance: &Value) -> String {
    let added = items(&instance["initial"]).iter().map(|item| (word(item), 0)).collect();
    let mut sets = vec![OrSet { added, removed: BTreeSet::new() }; 3];
    for (tag, event) in (1..).zip(items(&instance["events"])) {
        let at = number(&event["at"]);
        if event["do"] == "add" {
            sets[at].added.insert((word(&event["item"]), tag));
        } else if event["do"] == "remove" {
            let (set, item) = (&mut sets[at], word(&event["item"]));
            assert!(set.items().contains(item), "{item} is not there in {instance}");
            set.removed.extend(set.added.iter().filter(|(added, _)| *added == item));
        } else {
            let received = sets[number(&event["from"])].clone();
            sets[at].added.extend(received.added);
            sets[at].removed.extend(received.removed);
        }
    }
    sets.iter().map(|set| part(set.items())).collect::<Vec<_>>().join(";")
}

#[test]
fn a_merge_of_counters_takes_the_maximum_of_each_entry() {
    check_kind("crdt-counter", 1, count);
}

#[test]
fn a_removal_covers_only_the_additions_that_it_has_seen() {
    check_kind("crdt-set", 1, merge_sets);
}
