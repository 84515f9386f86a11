//! `linearize` and `check --linearizable`: whether histories are linearizable.

mod common;

use common::{faultline, faultline_with};
use serde_json::{Value, json};

#[test]
fn a_history_is_checked() {
    let history = |lines: &[&str]| lines.join("\n").into_bytes();
    let good = history(&[
        r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}"#,
        r#"{"process":1,"type":"invoke","f":"read","key":"x","value":null}"#,
        r#"{"process":1,"type":"ok","f":"read","key":"x","value":null}"#,
        r#"{"process":0,"type":"ok","f":"write","key":"x","value":1}"#,
    ]);
    let check = ["linearize", "--model", "register", "-"];
    let said = faultline_with(&check, &good);
    assert_eq!((said.code, &*said.stdout), (0, "linearizable: 2 operations\n"));
    let mut bad = good;
    bad.extend(
        b"\n{\"process\":2,\"type\":\"invoke\",\"f\":\"cas\",\"key\":\"x\",\"value\":[1,2]}",
    );
    bad.extend(b"\n{\"process\":2,\"type\":\"fail\"}\n");
    let said = faultline_with(&check, &bad);
    let told = "not linearizable: the first 6 lines are already wrong, by key \"x\"\n";
    assert_eq!((said.code, &*said.stdout), (1, told));
    let said = faultline_with(&[&check[..], &["--steps", "0"]].concat(), &bad);
    assert_eq!((said.code, &*said.stdout), (3, "undecided after 0 steps\n"));
}

/// Thirty swaps that are open at once and all succeed, though six of them need a value that the
/// others never set. To find that out, the checker must try nearly every order.
fn swaps() -> Vec<u8> {
    let line = |process: u32, kind: &str, f: &str, value: Value| {
        let line = json!({ "process": process, "type": kind, "f": f, "value": value });
        line.to_string() + "\n"
    };
    let swaps = |kind: &'static str| {
        (0..30)
            .map(move |number| line(number, kind, "cas", json!([number % 5, (number * 7 + 3) % 5])))
    };
    let write = ["invoke", "ok"].into_iter().map(|kind| line(99, kind, "write", json!(0)));
    swaps("invoke").chain(write).chain(swaps("ok")).collect::<String>().into_bytes()
}

#[test]
fn a_long_check_reports_its_progress() {
    let check = ["linearize", "--model", "register", "-", "--steps"];
    let said = faultline_with(&[&check[..], &["6000000"]].concat(), &swaps());
    assert_eq!(said.code, 3);
    assert_eq!(said.stdout, "undecided after 6000000 steps\n");
    let progress = "2097152 of at most 6000000 steps\n4194304 of at most 6000000 steps\n";
    assert_eq!(said.stderr, progress);
    let said = faultline_with(&[&check[..], &["1000000"]].concat(), &swaps());
    assert_eq!((said.code, &*said.stderr), (3, ""), "a short check reports no progress");
}

#[test]
fn histories_under_faults_are_linearizable_unless_reads_may_be_stale() {
    let check = ["check", "raft", "--chaos", "--linearizable", "--seeds"];
    for mode in ["read_mode=0", "read_mode=1"] {
        let said = faultline(&[&check[..], &["1..40", "--set", mode]].concat());
        let told = "40 seeds, 1 to 40: every history is linearizable\n";
        assert_eq!((said.code, &*said.stdout), (0, told), "{mode}");
    }
    let said = faultline(&[&check[..], &["1..60", "--set", "stale_reads=on"]].concat());
    assert_eq!(said.code, 1);
    assert!(said.stdout.contains(": linearizable broke at "), "{}", said.stdout);

    // The link has the same history, and `linearize` agrees with `check`.
    let link = said.stdout.lines().find(|line| line.starts_with("#s1=")).expect("a link");
    let history = faultline(&["run", link, "--log", "none", "--history", "-"]);
    let model = history.stderr.split(" lines of history, for --model ").nth(1);
    let model = model.and_then(|rest| rest.split_whitespace().next());
    let model = model.unwrap_or_else(|| panic!("{}", history.stderr));
    let check = ["linearize", "--model", model, "-"];
    let checked = faultline_with(&check, history.stdout.as_bytes());
    assert_eq!(checked.code, 1, "{}", checked.stderr);
    let lines =
        checked.stdout.split(' ').find_map(|word| word.parse::<usize>().ok()).expect("lines");
    assert!(
        said.stdout.contains(&format!("the first {lines} lines of the history")),
        "{}",
        said.stdout
    );
    let good: Vec<&str> = history.stdout.lines().take(lines - 1).collect();
    assert_eq!(faultline_with(&check, good.join("\n").as_bytes()).code, 0);
    let read = if model == "register" { "read" } else { "get" };
    let read = format!("\"ok\",\"f\":\"{read}\"");
    let found = |line: &&str| line.contains(&read);
    assert!(
        history.stdout.lines().filter(found).count() > 10,
        "a history without reads proves nothing"
    );
}

#[test]
fn numbers_are_equal_however_they_are_written() {
    let history = concat!(
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":1,\"value\":[1,2.5]}\n",
        "{\"process\":0,\"type\":\"ok\"}\n",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"key\":1.0}\n",
        "{\"process\":0,\"type\":\"ok\",\"value\":[1e0,2.50]}\n",
    );
    let said = faultline_with(&["linearize", "--model", "register", "-"], history.as_bytes());
    assert_eq!((said.code, &*said.stdout), (0, "linearizable: 2 operations\n"));
}

#[test]
fn a_history_is_checked_for_each_key() {
    let lines = [
        r#"{"process":0,"type":"invoke","f":"append","key":"a","value":"x"}"#,
        r#"{"process":1,"type":"invoke","f":"put","key":"b","value":"y"}"#,
        r#"{"process":0,"type":"info"}"#,
        r#"{"process":1,"type":"ok"}"#,
        r#"{"process":2,"type":"invoke","f":"get","key":"a"}"#,
        r#"{"process":2,"type":"ok","value":""}"#,
        r#"{"process":2,"type":"invoke","f":"get","key":"a"}"#,
        r#"{"process":2,"type":"ok","value":"x"}"#,
        r#"{"process":2,"type":"invoke","f":"get","key":"a"}"#,
        r#"{"process":2,"type":"ok","value":""}"#,
        r#"{"process":2,"type":"invoke","f":"get","key":"b"}"#,
        r#"{"process":2,"type":"ok","value":""}"#,
    ];
    let linearize = |count: usize| {
        faultline_with(&["linearize", "--model", "kv", "-"], lines[..count].join("\n").as_bytes())
    };
    assert_eq!(linearize(9).code, 0);
    assert!(linearize(12).stdout.contains("the first 10 lines are already wrong, by key \"a\""));
}

#[test]
fn a_history_that_was_never_promised_to_be_linearizable_is_called_so() {
    let said = faultline(&["check", "leaderless", "--chaos", "--linearizable", "--seeds", "1..2"]);
    assert!(said.code == 1 && said.stdout.starts_with("seed 2:"), "{}", said.stdout);
    assert!(said.stderr.contains("does not promise linearizability"), "{}", said.stderr);
}
