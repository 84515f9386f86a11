//! `faultline ask`, and the warning about a start that cannot occur.

mod common;

use common::{faultline, faultline_with};
use faultline_scenario::link;
use serde_json::{Value, json};

const WITHOUT_TERMS: &str = r#"
format = 1
protocol = "raft"
version = 3
seed = 1
until = "100ms"
inputs = [{ at = "1ms", do = "fire", node = "n1", timer = "election" }]
[disks]
n1.log = [3, 4]
n2.log = [3, 3]
n3.log = [3, 5]
n4.log = [3, 5, 5]
n5.log = [3]
"#;

fn answer(arguments: &[&str], input: &str) -> Value {
    let said = faultline_with(&[&["ask", "--json"], arguments].concat(), input.as_bytes());
    assert_eq!(said.code, 0, "{}", said.stderr);
    serde_json::from_str::<Value>(&said.stdout).expect("it is JSON")["answer"].take()
}

#[test]
fn a_situation_is_a_scenario_a_text_a_link_or_a_moment() {
    assert_eq!(answer(&["-", "leaders"], WITHOUT_TERMS), json!(["n1", "n3", "n4"]));
    assert_eq!(answer(&["-", "possible"], "S1: 1 1 2\r\nS2: 1 2\r\n"), "no");
    assert_eq!(answer(&["-", "possible"], "A1: accepted 5.1 X"), "yes");
    assert_eq!(answer(&["raft/figure-7", "safe-entries"], ""), 9);
    let edited = format!("#p=raft&ask=leaders&{}", link::pack("a1=", "n1: 1\nn2:"));
    assert_eq!(answer(&[&edited, "leaders"], ""), json!(["n1"]));
    let moment = ["paxos/adopted-value", "values", "--at", "160ms"];
    assert_eq!(answer(&moment, ""), json!(["blue", "red"]));
}

#[test]
fn an_answer_begins_with_how_the_situation_was_understood() {
    let text = "Servidor 1: 1 1 2\nServidor 2: 1 1 (caído)\nServidor del Sur: 1 1 3";
    let printed = faultline_with(&["ask", "-", "leaders"], text.as_bytes()).stdout;
    let lines: Vec<&str> = printed.lines().collect();
    assert!(lines[0].contains("Raft with 3 servers") && lines[0].contains("Servidor 2 is down"));
    assert_eq!(lines[3], "  Servidor del Sur: 1 1 3");
    let said = faultline_with(&["ask", "-", "leaders", "--json"], text.as_bytes());
    let understood =
        &serde_json::from_str::<Value>(&said.stdout).expect("it is JSON")["understood"];
    let facts = ["protocol", "voters", "quorums", "down"].map(|key| understood[key].clone());
    assert_eq!(facts, [json!("raft"), json!(3), json!([2, 2]), json!(["n2"])]);
}

#[test]
fn a_text_that_fits_both_protocols_needs_a_choice_unless_a_link_has_made_it() {
    let text = "A1: 1 6\nA2: 1 6\nA3: 2 8";
    let said = faultline_with(&["ask", "-", "possible"], text.as_bytes());
    assert!(said.code == 2 && said.stderr.contains("--protocol paxos"), "{}", said.stderr);
    assert_eq!(answer(&["-", "possible", "--protocol", "paxos"], text), "no");
    assert_eq!(answer(&["-", "possible", "--protocol", "raft"], text), "yes");
    let link = format!("#p=raft&ask=possible&{}", link::pack("a1=", text));
    assert_eq!(answer(&[&link, "possible"], ""), "yes");
}

#[test]
fn the_run_of_an_answer_is_saved_and_plays() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/answer.json");
    let said = faultline(&["ask", "raft/figure-7", "leaders", "--node", "n5", "-o", file]);
    assert_eq!((said.code, said.stderr.as_str()), (0, ""));
    assert_eq!(faultline(&["run", file, "--log", "none"]).code, 0);
    std::fs::remove_file(file).expect("it was written");
}

#[test]
fn a_wrong_question_or_node_is_refused() {
    for (arguments, cause) in [
        (&["winners"][..], "there is no question"),
        (&["values"], "leaders, safe-entries and possible"),
        (&["leaders", "--node", "n9"], "there is no “n9”"),
        (&["safe-entries", "--node", "n3", "--index", "5"], "has no entry 5"),
    ] {
        let said = faultline(&[&["ask", "raft/figure-7"], arguments].concat());
        assert!(said.code == 2 && said.stderr.contains(cause), "{}", said.stderr);
    }
}

#[test]
fn a_violation_is_blamed_on_a_start_that_cannot_occur() {
    for command in [["run", "-", "--log", "ndjson"], ["check", "-", "--seeds", "1"]] {
        let said = faultline_with(&command, WITHOUT_TERMS.as_bytes());
        assert_eq!(said.code, 1);
        assert!(said.stderr.contains("current_term") && said.stderr.contains("not a flaw"));
        assert!(!said.stdout.contains("cannot occur"));
    }
}
