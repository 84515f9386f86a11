use crate::check::{Demands, check_history};
use crate::evidence::{Evidence, ITEMS_MAX};
use crate::message::error_body;
use crate::operation::Operation;
use crate::plan::Plan;
use crate::verdict::{Fault, Validity, Verdict};
use crate::workload::Workload::{self, TxnListAppend, TxnRwRegister};
use faultline_check::transactions::ConsistencyModel;
use serde_json::{Value, json};

/// A transaction that client `c{client}` runs at node `n{client}` in this second, and that commits
/// with these steps.
fn committed(client: u64, second: u64, steps: Value) -> Operation {
    let mut asked = steps.clone();
    for step in asked.as_array_mut().into_iter().flatten().filter(|step| step[0] == "r") {
        step[2] = Value::Null;
    }
    Operation {
        client: format!("c{client}"),
        node: format!("n{client}"),
        request: json!({ "type": "txn", "txn": asked }),
        asked_us: second * 1_000_000,
        ended_us: Some(second * 1_000_000 + 500_000),
        reply: Some(json!({ "type": "txn_ok", "txn": steps })),
        is_final: false,
    }
}

/// A history such as `wx1 | rx1 wy2 ; ry`, in which `wx1` writes 1 to the key `x` and `rx12` reads
/// 1 and 2. A transaction with `!` fails, and one with `?` has no reply. Those between two `;` run
/// in the same second, at the clients from `c0` on.
fn history(workload: Workload, text: &str) -> Vec<Operation> {
    let step = |word: &str| {
        let values: Vec<u8> = word.bytes().skip(2).map(|digit| digit - b'0').collect();
        let key = word.as_bytes()[1] - b'x';
        match (word.starts_with('r'), workload == TxnListAppend) {
            (true, true) => json!(["r", key, values]),
            (true, false) => json!(["r", key, values.first()]),
            (false, is_list) => json!([if is_list { "append" } else { "w" }, key, values[0]]),
        }
    };
    let mut history = Vec::new();
    for (second, group) in (0..).zip(text.split(';')) {
        for (client, text) in (0..).zip(group.split('|')) {
            let words = text.split([' ', '!', '?']).filter(|word| !word.is_empty());
            let mut operation = committed(client, second, words.map(step).collect());
            if text.contains(['!', '?']) {
                operation.reply = text.contains('!').then(|| error_body(30, "conflict"));
            }
            history.push(operation);
        }
    }
    history
}

fn checked(workload: Workload, model: &str, history: &[Operation]) -> Verdict {
    let mut plan = Plan::of(workload);
    plan.consistency_models = vec![ConsistencyModel::named(model).expect("it is a model")];
    check_history(&plan, history, &Demands::default(), 0)
}

fn lists(model: &str, text: &str) -> Verdict {
    checked(TxnListAppend, model, &history(TxnListAppend, text))
}

fn remarks(verdict: &Verdict) -> String {
    verdict.figures["workload"]["remarks"].to_string()
}

/// A history that is valid, after one transaction that has this reply to these steps.
fn with_reply(workload: Workload, asked: &str, reply: Value) -> Verdict {
    let mut history = history(workload, &format!("{asked} ; wz1 ; rz1"));
    history[0].reply = Some(json!({ "type": "txn_ok", "txn": reply }));
    checked(workload, "strict-serializable", &history)
}

#[test]
fn a_stale_read_is_shown_as_a_cycle_with_a_sentence_for_each_edge() {
    let verdict = lists("strict-serializable", "wx1 ; wx2 ; ry | rx1");
    let [finding] = &verdict.findings[..] else { panic!("{verdict:?}") };
    assert_eq!(
        (finding.fault, finding.operation, finding.contradicts, finding.at_us),
        (Fault::Anomaly, Some(3), Some(1), 2_500_000)
    );
    assert_eq!(
        finding.text,
        "Stale read (G-single-realtime): a transaction at n1 read [1] from key 0 and missed the \
         append of 2 at n0, although that transaction had ended before this one began. No order of \
         the 2 transactions that agrees with real time explains this. The model \
         strict-serializable forbids this."
    );
    assert_eq!(
        verdict.evidence_of(finding).expect("it has evidence").to_text(crate::TimeScale::Seconds),
        "T1  c0 at n0, 1.000 s to 1.500 s: append 2 to key 0\n\
         T2  c1 at n1, 2.000 s to 2.500 s: read key 0 → [1]\n\
         T1 → T2 (realtime): T1 ended at 1.500 s, before T2 began at 2.000 s.\n\
         T2 → T1 (rw): T2 read [1] from key 0, which is a state from before T1's append of 2."
    );
    let figures = &verdict.figures["workload"];
    assert_eq!(figures["anomaly-types"], json!(["G-single-realtime"]));
    assert_eq!(figures["not"], json!(["strong-snapshot-isolation"]));
    assert_eq!(figures["also-not"], json!(["strict-serializable"]));
}

/// A history, the name of its anomaly, words of the finding, and the kinds of its edges.
type Example = (&'static str, &'static str, &'static str, &'static [&'static str]);

const LISTS: &[Example] = &[
    ("wx1 wy1 | wx2 wy2 | rx12 ry21", "G0", "after the append of 1 at n0", &["ww", "ww"]),
    ("wx1 ! | rx1", "G1a", "at n0 that appended 1 has failed", &["wr"]),
    ("wx1 wx2 | rx1", "G1b", "then appended 2 to the same key", &["wr"]),
    ("wx1 ry1 | wy1 rx1", "G1c", "saw the append of 1 at n0", &["wr", "wr"]),
    ("wx1 wy1 | rx1 ry", "G-single", "another of its reads saw", &["wr", "rw"]),
    ("wx1 | wy1 | rx1 ry | rx ry1", "G-nonadjacent", "the 4 trans", &["wr", "rw", "wr", "rw"]),
    ("rx wy1 | ry wx1", "G2-item", "and one at n1 read [] from key 1", &["rw", "rw"]),
    ("wx1 ; rx21 | wx2", "G0-realtime", "began only after", &["realtime", "ww"]),
    ("rx1 ; wx1", "G1c-realtime", "began only after", &["process", "wr"]),
    ("wx1 ! | wx2 | rx12", "dirty-update", "append of 2 built on the append of 1", &["ww"]),
    ("rx wx1 | rx wx2", "lost-update", "both read [] from key 0", &["rw", "rw"]),
    ("wx1 rx", "internal", "had to end with [1]", &[]),
    ("rx1 wx1", "future-read", "its own append of 1", &[]),
    ("wx1 | rx17", "garbage-read", "no transaction appended 7", &[]),
    ("wx1 | rx11", "duplicate-elements", "1 was appended only once", &[]),
    ("wx1 | wx2 | rx1 | rx2", "incompatible-order", "and one at n3 read [2]", &[]),
];

const REGISTERS: &[Example] = &[
    ("wx1 ry2 wy1 | rx1 wx2 wy2", "G0", "wrote 2 to key 0 after the write of 1", &["ww", "ww"]),
    ("rx2 wx1 | rx1 wx2", "cyclic-versions", "have no order", &["ww", "ww"]),
    ("wx1 wy1 | rx1 ry", "G-single", "read null from key 1", &["wr", "rw"]),
    ("wx1 wy1 | wx2 wy2 | rx1 ry2", "no-version-order", "they wrote 1 and 2 to key", &[]),
    ("wx1 wy1 ? | rx1 ry", "G-single", "read null from key 1", &["wr", "rw"]),
    ("wx1 | wx2 rx1", "internal", "had to return 2", &[]),
    ("wx1 | rx7", "garbage-read", "no transaction wrote 7", &[]),
    ("wx1 ; wx2 ; rx1", "G-single-realtime", "2 is the newer", &["realtime", "realtime", "rw"]),
    ("wx1 ? ; rx1 ; rx", "G-single-realtime", "by way of others", &["wr", "process", "rw"]),
    (
        "wx1 ; wx2 ? ; rx2 ; rx1",
        "G-single-realtime",
        "that read 2 from key 0",
        &["realtime", "wr", "realtime", "rw"],
    ),
];

#[test]
fn every_kind_of_anomaly_is_told_and_shown() {
    for (workload, examples) in [(TxnListAppend, LISTS), (TxnRwRegister, REGISTERS)] {
        for (text, name, words, edge_kinds) in examples {
            let verdict = checked(workload, "strict-serializable", &history(workload, text));
            let finding = verdict.findings.iter().find(|it| it.text.contains(&format!("({name})")));
            let finding = finding.unwrap_or_else(|| panic!("{text}: {verdict:?}"));
            assert!(finding.text.contains(words), "{}", finding.text);
            let Some(Evidence::Cycle { transactions, edges }) = verdict.evidence_of(finding) else {
                panic!("{text} has no evidence");
            };
            assert!(edges.iter().map(|edge| &edge.kind).eq(*edge_kinds), "{text}: {edges:?}");
            let culprits = transactions.iter().filter(|call| call.is_culprit);
            assert!(culprits.map(|call| call.operation).eq(finding.operation), "{text}");
        }
    }
}

#[test]
fn an_anomaly_that_the_model_allows_is_only_listed() {
    let verdict = lists("snapshot-isolation", "rx wy1 | ry wx1");
    assert_eq!(verdict.validity, Validity::Valid);
    let figures = &verdict.figures["workload"];
    assert_eq!(figures["anomaly-types"], json!([]));
    assert_eq!(figures["allowed-anomaly-types"], json!(["G2-item"]));
    assert_eq!(figures["not"], json!(["repeatable-read"]));
}

#[test]
fn a_fractured_read_is_told_and_shown() {
    for (text, words, edge_kinds) in [
        ("wx1 wy1 | ry rx1", "read null from key 1 and missed the write of 1", ["wr", "rw"]),
        ("wx1 wy1 | wx2 wy2 | rx2 ry1", "each wrote both keys", ["wr", "wr"]),
    ] {
        let verdict = checked(TxnRwRegister, "read-atomic", &history(TxnRwRegister, text));
        assert_eq!(verdict.validity, Validity::Invalid);
        let [finding] = &verdict.findings[..] else { panic!("{verdict:?}") };
        assert!(finding.text.contains(words), "{}", finding.text);
        assert!(finding.text.ends_with("The model read-atomic forbids this."), "{}", finding.text);
        let Some(Evidence::Cycle { edges, .. }) = verdict.evidence_of(finding) else {
            panic!("{text} has no evidence");
        };
        assert!(edges.iter().map(|edge| &edge.kind).eq(edge_kinds), "{text}: {edges:?}");
    }
}

#[test]
fn a_model_that_is_not_proved_is_undecided_with_the_cause() {
    for (model, text, words) in [
        ("prefix", "wx1 | wy1 | rx1 ry | rx ry1", "isolation, which this history breaks (G-nonadj"),
        ("update-serializable", "rx wy1 | ry wx1", "serializable, which this history breaks (G2"),
        ("read-atomic", "ry wx1 wz1 | rz wx2 wy1", "for which its search has given up"),
        ("repeatable-read", "wx1 rx | rx1", "its own transaction (internal)"),
    ] {
        let verdict = lists(model, text);
        assert_eq!(verdict.validity, Validity::Unknown, "{verdict:?}");
        assert!(verdict.findings[0].text.contains(words), "{verdict:?}");
    }
}

#[test]
fn many_cases_of_one_kind_are_one_finding() {
    let verdict = lists("read-committed", "wx1 ! ; rx1 ; rx1 ; rx1");
    let [finding] = &verdict.findings[..] else { panic!("{verdict:?}") };
    assert!(finding.text.ends_with("The check found 3 such cases."), "{}", finding.text);
    assert_eq!(finding.operation, Some(1));
}

#[test]
fn a_client_goes_on_as_a_new_process_after_a_timeout() {
    let model = "strong-session-serializable";
    assert_eq!(lists(model, "wx1 ; wy1 ! ; rx").validity, Validity::Invalid);
    assert_eq!(lists(model, "wx1 ; wy1 ? ; rx").validity, Validity::Valid);
}

#[test]
fn a_malformed_reply_is_named_and_blamed_for_nothing_else() {
    for (reply, flaw) in [
        (json!("done"), "it has no list “txn”"),
        (json!([["append", 0, 1], ["r", 0]]), "is not a list of function, key and value"),
        (json!([["w", 0, 1], ["r", 0, [1]]]), "must begin with “r” or “append”"),
        (json!([["append", 0, 1], ["r", 0, 1]]), "must have a list or null"),
        (json!([["r", 0, [1]]]), "it must repeat the appends of the request"),
    ] {
        let verdict = with_reply(TxnListAppend, "wx1 rx", reply);
        let [finding] = &verdict.findings[..] else { panic!("{verdict:?}") };
        assert_eq!(finding.fault, Fault::Malformed);
        assert!(finding.text.contains(flaw), "{}", finding.text);
    }
}

#[test]
fn keys_and_values_may_be_any_json() {
    let history = [
        committed(0, 0, json!([["append", "x", { "a": -1 }], ["append", 1, 2], ["r", "y", null]])),
        committed(0, 1, json!([["r", 1.0, [2.0]], ["r", "x", [{ "a": -1 }]], ["r", "1", []]])),
        committed(1, 2, json!([["r", "x", null]])),
    ];
    assert_eq!(checked(TxnListAppend, "serializable", &history).validity, Validity::Valid);
    let text = &checked(TxnListAppend, "strict-serializable", &history).findings[0].text;
    assert!(text.contains(r#"from key "x" and missed the append of {"a":-1}"#), "{text}");
}

#[test]
fn a_harmless_deviation_passes_with_a_remark() {
    let zero_for_missing = with_reply(TxnRwRegister, "rx", json!([["r", 0, 0]]));
    let read_left_out = with_reply(TxnRwRegister, "rx wy1", json!([["w", 1, 1]]));
    for (verdict, words) in [
        (zero_for_missing, "which is checked as null"),
        (read_left_out, "only the steps in the reply are checked"),
    ] {
        assert_eq!(verdict.validity, Validity::Valid, "{verdict:?}");
        assert!(remarks(&verdict).contains(words), "{verdict:?}");
    }
    assert_eq!(remarks(&lists("serializable", "wx1 ; rx1")), "null");
}

#[test]
fn a_node_that_keeps_no_write_does_not_pass() {
    let registers =
        |text| checked(TxnRwRegister, "strict-serializable", &history(TxnRwRegister, text));
    for (verdict, words) in [
        (registers("wx1 ; rx0"), "Stale read"),
        (with_reply(TxnRwRegister, "wx1", json!([])), "it must repeat the writes of the request"),
    ] {
        assert_eq!(verdict.validity, Validity::Invalid, "{verdict:?}");
        assert!(verdict.findings[0].text.contains(words), "{verdict:?}");
    }
    assert_eq!(registers("wx1 ; wx0 ; rx0").validity, Validity::Valid);
}

#[test]
fn a_history_that_shows_nothing_is_undecided() {
    let mut empty_replies = history(TxnRwRegister, "wx1 ; rx1");
    empty_replies[1].reply = Some(json!({ "type": "txn_ok", "txn": null }));
    let mut odd_request = history(TxnRwRegister, "wx1 ; rx1");
    odd_request[1].request["txn"][0][0] = "cas".into();
    for (verdict, words) in [
        (lists("linearizable", "wx1 ; rx11"), "no rule for the model linearizable"),
        (lists("serializable", "wx1 | wy1"), "No transaction depends on another one"),
        (lists("serializable", "wx1 ; wx1 ; rx1"), "Key 0 was given the value 1 twice"),
        (checked(TxnRwRegister, "strict-serializable", &empty_replies), "No reply has any"),
        (checked(TxnRwRegister, "strict-serializable", &odd_request), "cannot be checked"),
    ] {
        assert_eq!(verdict.validity, Validity::Unknown, "{verdict:?}");
        assert!(verdict.findings[0].text.contains(words), "{verdict:?}");
    }
}

#[test]
fn a_part_of_a_very_long_cycle_is_shown() {
    let link = |key: u64| committed(key, 0, json!([["r", key, 1], ["w", (key + 1) % 100, 1]]));
    let history: Vec<Operation> = (0..100).map(link).collect();
    let verdict = checked(TxnRwRegister, "read-committed", &history);
    assert!(verdict.findings[0].text.contains("the 100 transactions"), "{verdict:?}");
    let evidence = verdict.evidence_of(&verdict.findings[0]).expect("it has evidence");
    assert_eq!(evidence.calls().len(), ITEMS_MAX);
    assert!(evidence.calls()[0].is_culprit);
}
