//! Histories whose verdict is known, and what may not change a verdict.

mod common;

use common::{HistoryParams, TestRng, history, random_history};
use faultline_check::{CheckResult, History, HistoryLine, Model, Verdict, check};
use serde_json::{Value, json};

/// As many steps as the command line takes.
const STEPS: u64 = 500_000_000;

fn read(model: Model, lines: &[Value]) -> History {
    let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
    History::read(model, &text).expect("the history is well formed")
}

fn wrong_lines(model: Model, lines: &[Value]) -> Option<u32> {
    match check(&read(model, lines), STEPS).verdict {
        Verdict::Linearizable => None,
        Verdict::NotLinearizable { lines, shortest: true, .. } => Some(lines),
        other => panic!("{other:?}"),
    }
}

/// The two lines of an operation that no other one overlaps.
fn alone(kind: &str, function: &str, key: &str, value: Value) -> [Value; 2] {
    [
        json!({ "process": 99, "type": "invoke", "f": function, "key": key, "value": value }),
        json!({ "process": 99, "type": kind, "f": function, "key": key, "value": value }),
    ]
}

#[test]
fn a_cas_that_fails_with_an_error_says_nothing_about_the_value() {
    let write = alone("ok", "write", "x", json!(1));
    let mut cas = alone("fail", "cas", "x", json!([1, 2]));
    assert_eq!(wrong_lines(Model::Register, &[write.clone(), cas.clone()].concat()), Some(4));
    cas[1]["error"] = Value::Null;
    assert_eq!(wrong_lines(Model::Register, &[write.clone(), cas.clone()].concat()), Some(4));
    cas[1]["error"] = json!("not-leader");
    assert_eq!(wrong_lines(Model::Register, &[write.clone(), cas.clone()].concat()), None);
    // It did not take effect either.
    let read = alone("ok", "read", "x", json!(2));
    assert_eq!(wrong_lines(Model::Register, &[write, cas, read].concat()), Some(6));
}

#[test]
fn an_operation_that_fails_has_no_effect() {
    for (model, function, initial) in [
        (Model::Register, "write", Value::Null),
        (Model::KeyValue, "put", json!("")),
        (Model::KeyValue, "append", json!("")),
    ] {
        let read_function = if model == Model::Register { "read" } else { "get" };
        for error in [Value::Null, json!(["timeout", null])] {
            let mut failed = alone("fail", function, "x", json!("a"));
            failed[1]["error"] = error.clone();
            let mut failed_read = alone("fail", read_function, "x", json!("b"));
            failed_read[1]["error"] = error;
            let lines = |found| {
                let found = alone("ok", read_function, "x", found);
                [failed.clone(), failed_read.clone(), found].concat()
            };
            assert_eq!(wrong_lines(model, &lines(initial.clone())), None, "{function}");
            assert_eq!(wrong_lines(model, &lines(json!("a"))), Some(6), "{function}");
        }
    }
}

#[test]
fn an_operation_without_a_known_end_may_take_effect_later() {
    let mut write = alone("info", "write", "x", json!(1));
    write[1]["error"] = json!("timeout");
    let read = |value| alone("ok", "read", "x", value);
    let lines =
        |values: [Value; 2]| [write.clone(), read(values[0].clone()), read(values[1].clone())];
    let verdict = |values| wrong_lines(Model::Register, &lines(values).concat());
    assert_eq!(verdict([Value::Null, json!(1)]), None);
    assert_eq!(verdict([json!(1), Value::Null]), Some(6));
}

#[test]
fn null_is_the_text_of_a_key_that_was_never_written() {
    let lines = [
        alone("ok", "get", "x", Value::Null),
        alone("ok", "cas", "x", json!([null, "a"])),
        alone("ok", "append", "x", json!("b")),
        alone("ok", "get", "x", json!("ab")),
    ];
    assert_eq!(wrong_lines(Model::KeyValue, &lines.concat()), None);
    let lines = [alone("ok", "write", "x", Value::Null), alone("ok", "read", "x", json!("null"))];
    assert_eq!(wrong_lines(Model::Register, &lines.concat()), Some(4), "a text is another value");
}

#[test]
fn lines_of_the_nemesis_are_skipped_and_other_names_of_processes_refused() {
    let nemesis = |name: &str| json!({ "process": name, "type": "info", "f": "start-partition" });
    let write = alone("ok", "write", "x", json!(1));
    let read = alone("ok", "read", "x", json!(2));
    let lines = [&[nemesis("nemesis")], &write[..], &[nemesis(":nemesis")], &read[..]].concat();
    assert_eq!(wrong_lines(Model::Register, &lines), Some(6));
    let named = json!({ "process": "client", "type": "invoke", "f": "read" }).to_string();
    let error = History::read(Model::Register, &named).expect_err("a process has a number");
    assert!(error.to_string().contains("“process” must be a whole number"), "{error}");
}

#[test]
fn a_process_that_calls_twice_is_refused_with_the_line_of_its_open_call() {
    let [call, _] = alone("ok", "write", "x", json!(1));
    let text = format!("\n{call}\n{call}");
    let error = History::read(Model::Register, &text).expect_err("it has an operation open");
    let expected = "line 3: process 99 calls while its write of line 2 is still open";
    assert_eq!(error.to_string(), expected);
}

/// Forty swaps that are all open at once and all succeed. To find an order, or that there is none,
/// about every set of them must be tried.
fn swaps(key: &str, seed: u64) -> Vec<Value> {
    let mut rng = TestRng(seed);
    let values: Vec<Value> = (0..40).map(|_| json!([rng.below(6), rng.below(6)])).collect();
    let swaps = |kind: &'static str| {
        let numbered = values.iter().enumerate();
        numbered.map(move |(process, value)| {
            json!({ "process": process, "type": kind, "f": "cas", "key": key, "value": value })
        })
    };
    let write = alone("ok", "write", key, json!(0));
    swaps("invoke").chain(write).chain(swaps("ok")).collect()
}

fn check_soon(lines: &[Value]) -> CheckResult {
    let result = check(&read(Model::Register, lines), STEPS);
    assert!(result.steps < STEPS / 20, "{result:?}");
    result
}

#[test]
fn a_key_that_is_hard_to_check_does_not_hide_that_another_is_wrong() {
    let wrong = [alone("ok", "write", "m", json!(1)), alone("ok", "read", "m", json!(2))].concat();
    for hard in [vec!["a"], vec!["z"], vec!["a", "b", "y", "z"]] {
        let hard = hard.into_iter().flat_map(|key| swaps(key, 1));
        let result = check_soon(&hard.chain(wrong.clone()).collect::<Vec<_>>());
        let Verdict::NotLinearizable { key, .. } = &result.verdict else { panic!("{result:?}") };
        assert_eq!(key, "\"m\"");
    }
}

#[test]
fn a_stretch_that_is_hard_to_check_does_not_hide_a_wrong_read_after_it() {
    let value = |value: u32| alone("ok", "read", "a", json!(value));
    let never_written = [swaps("a", 1), value(7).to_vec()].concat();
    let changed_between_reads = [swaps("a", 1), value(1).to_vec(), value(2).to_vec()].concat();
    let [write, old] = [alone("ok", "write", "a", json!(3)), value(4)];
    let old_value = [swaps("a", 1), write.to_vec(), old.to_vec(), value(3).to_vec()].concat();
    for (lines, wrong) in [(never_written, 84), (changed_between_reads, 86), (old_value, 86)] {
        let result = check_soon(&lines);
        let Verdict::NotLinearizable { lines, .. } = result.verdict else { panic!("{result:?}") };
        assert_eq!(lines, wrong);
    }
}

#[test]
fn the_verdict_does_not_depend_on_the_order_of_the_keys() {
    let params = HistoryParams {
        model: Model::Register,
        processes: 8,
        operations: 60,
        keys: 4,
        values: 3,
        wrong_percent: 1,
        unknown_percent: 10,
        fails: true,
    };
    let mut verdicts = [0; 3];
    for seed in 0..800 {
        let rng = &mut TestRng(seed);
        let lines = random_history(params, rng);
        // Few steps, so that many checks give up somewhere.
        let steps = rng.below(200);
        let verdict = |rename: fn(u64) -> u64| {
            let key = |line: &HistoryLine| line.key.as_ref().and_then(Value::as_u64).map(rename);
            let renamed = lines
                .iter()
                .map(|line| HistoryLine { key: key(line).map(Value::from), ..line.clone() });
            let history = history(&renamed.collect::<Vec<_>>(), params.model);
            match check(&history, steps).verdict {
                Verdict::Linearizable => 0,
                Verdict::NotLinearizable { .. } => 1,
                Verdict::Unknown => 2,
            }
        };
        let expected = verdict(|key| key);
        assert_eq!(verdict(|key| 9 - key), expected, "{seed}");
        assert_eq!(verdict(|key| (key + 2) % 4), expected, "{seed}");
        verdicts[expected] += 1;
    }
    assert!(verdicts.iter().all(|count| *count > 100), "too few of one kind: {verdicts:?}");
}
