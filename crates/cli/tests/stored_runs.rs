//! Scenarios that an earlier release saved: the terminal says if their run may be another, and
//! their expectations hold in the spelling of that release.

#[expect(dead_code, reason = "these tests need only a part of it")]
mod common;

use common::faultline_with;

fn run(keys: &str) -> (i32, String) {
    let json = format!(r#"{{"format": 1, "seed": 1, "until_us": 100000, {keys}}}"#);
    let said = faultline_with(&["run", "-", "--log", "none"], json.as_bytes());
    (said.code, said.stderr)
}

#[test]
fn a_check_value_that_differs_is_reported_once() {
    let moment = r#""protocol": "echo", "version": 1, "moment": {"events": 3, "time_us": 0}"#;
    let (code, said) = run(&format!(r#"{moment}, "check": "00000000""#));
    assert_eq!((code, said.matches("its run is different").count()), (0, 1), "{said}");
    assert!(!run(moment).1.contains("different"));
}

#[test]
fn paxos_on_shared_nodes_says_that_its_rules_have_changed() {
    let (code, said) = run(r#""protocol": "paxos", "version": 1, "config": {"shared": 1}"#);
    assert_eq!(
        (code, said.matches("made with version 1 of our simulation “Paxos”").count()),
        (0, 1),
        "{said}"
    );
}

#[test]
fn an_expectation_holds_in_both_spellings_and_in_no_other() {
    for (group, code) in [("12345", 0), ("1–5", 0), ("1234", 1)] {
        let expect =
            format!(r#"{{"at_us": 9, "node": "n1", "field": "group", "value": "{group}"}}"#);
        let keys = format!(r#""protocol": "raft", "version": 1, "expect": [{expect}]"#);
        assert_eq!(run(&keys).0, code, "{group}");
    }
}
