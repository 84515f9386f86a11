//! Paxos made simple §2.2, phase 2 (a): the value of the highest-numbered proposal among the
//! responses, or any value if they report none.

use super::harness::check_kind;
use serde_json::Value;

fn solve(instance: &Value) -> String {
    let promising = instance["promising"].as_array().unwrap();
    assert!(2 * promising.len() > instance["accepted"].as_array().unwrap().len());
    let votes = promising.iter().map(|it| &instance["accepted"][it.as_u64().unwrap() as usize]);
    let highest = votes.filter(|vote| !vote.is_null()).max_by_key(|vote| vote["ballot"].as_u64());
    highest.map_or(&instance["wish"], |vote| &vote["value"]).as_str().unwrap().to_owned()
}

#[test]
fn the_proposed_value_is_the_one_reported_from_the_highest_ballot() {
    check_kind("paxos-value", 1, solve);
}
