//! The cooperative termination protocol (Bernstein, Hadzilacos and Goodman 1987, chapter 7).

use super::harness::check_kind;
use super::instance::{items, numbers, word};
use serde_json::Value;

const RULE_OUT_COMMIT: [&str; 3] = ["not-asked", "voted-no", "got-abort"];

fn solve(instance: &Value) -> String {
    let states: Vec<&str> = items(&instance["states"]).iter().map(word).collect();
    let groups: Vec<Vec<usize>> = items(&instance["groups"]).iter().map(numbers).collect();
    let cannot_commit = RULE_OUT_COMMIT.iter().any(|state| states.contains(state));
    assert!(!(cannot_commit && states.contains(&"got-commit")), "{instance}");
    let outcome = |participant: usize| {
        let group = groups.iter().find(|group| group.contains(&participant)).unwrap();
        let hears = |state: &str| group.iter().any(|other| states[*other] == state);
        if hears("got-commit") {
            "committed"
        } else if RULE_OUT_COMMIT.into_iter().any(hears) {
            "aborted"
        } else {
            "blocked"
        }
    };
    let uncertain = (0..states.len()).filter(|index| states[*index] == "uncertain");
    uncertain.map(outcome).collect::<Vec<_>>().join(";")
}

#[test]
fn a_participant_is_blocked_only_if_everyone_it_reaches_is_uncertain() {
    check_kind("commit-timeout", 1, solve);
}
