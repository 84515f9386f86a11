//! Quorums that may miss each other, and linearizability by trying every order.

use super::harness::check_kind;
use super::instance::{items, number, numbers, part};
use serde_json::Value;

fn read_quorums(instance: &Value) -> String {
    let mut copies = vec![(0, 0); number(&instance["replicas"])];
    for (version, write) in (1..).zip(items(&instance["writes"])) {
        for replica in numbers(&write["quorum"]) {
            copies[replica] = (version, number(&write["value"]));
        }
    }
    let read = |quorum| numbers(quorum).into_iter().map(|it| copies[it]).max().unwrap().1;
    let smallest = copies.len() - items(&instance["writes"][0]["quorum"]).len() + 1;
    format!("{};{smallest}", part(items(&instance["reads"]).iter().map(read)))
}

/// Whether these operations can follow one another, if the register has this value before them.
fn has_order(left: &[&Value], register: usize, missing: usize) -> bool {
    let can_be_next = |index: usize| {
        let mut rest = left.to_vec();
        let next = rest.remove(index);
        let value = if next["value"].is_null() { missing } else { number(&next["value"]) };
        rest.iter().all(|other| number(&other["end"]) > number(&next["start"]))
            && (next["is_write"] == true || value == register)
            && has_order(&rest, value, missing)
    };
    left.is_empty() || (0..left.len()).any(can_be_next)
}

fn linearize(instance: &Value) -> String {
    let history: Vec<&Value> = items(&instance["operations"]).iter().collect();
    assert_eq!(history.iter().filter(|operation| operation["value"].is_null()).count(), 1);
    for (index, later) in history.iter().enumerate() {
        for earlier in &history[..index] {
            let (end, start) = (number(&earlier["end"]), number(&later["start"]));
            let may_overlap = earlier["client"] != later["client"];
            assert!(end < start || (may_overlap && end > start), "{instance}");
        }
    }
    part((0..10).filter(|value| has_order(&history, 0, *value)))
}

#[test]
fn a_read_returns_the_newest_version_in_its_quorum() {
    check_kind("stale-read", 1, read_quorums);
}

#[test]
fn a_result_is_linearizable_if_some_order_explains_every_read() {
    check_kind("linearizable-history", 1, linearize);
}
