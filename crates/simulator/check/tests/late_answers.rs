//! A server that stalls: it carries out many writes, and answers them all much later.

use faultline_check::{History, HistoryLine, Model, Verdict, check};
use serde_json::{Value, json};

/// So many writes are open at once.
const WRITES: u64 = 60;

/// All writes are called first, and take effect in another order. After every fifth a client reads.
fn stalled(model: Model) -> History {
    let (put, get) = if model == Model::Register { ("write", "read") } else { ("put", "get") };
    let write = |number: u64| match model == Model::KeyValue && !number.is_multiple_of(3) {
        true => ("append", (10 + number).to_string()),
        false => (put, (100 + number).to_string()),
    };
    let mut history = History::new(model);
    let mut push = |process: u64, kind: &str, function: &str, value: Value| {
        let line =
            json!({ "process": process, "type": kind, "f": function, "key": "x", "value": value });
        let line: HistoryLine = serde_json::from_value(line).expect("it is a line");
        history.push(line).expect("each process has one operation open at a time");
    };
    (0..WRITES).for_each(|number| push(number, "invoke", write(number).0, json!(write(number).1)));
    let mut text = String::new();
    for turn in 0..WRITES {
        match write(turn * 7 % WRITES) {
            ("append", piece) => text += &piece,
            (_, value) => text = value,
        }
        if turn % 5 == 4 {
            push(WRITES, "invoke", get, Value::Null);
            push(WRITES, "ok", get, json!(text));
        }
    }
    (0..WRITES).for_each(|number| push(number, "ok", write(number).0, json!(write(number).1)));
    push(WRITES, "invoke", get, Value::Null);
    push(WRITES, "ok", get, json!(text));
    history
}

#[test]
fn writes_that_are_answered_late_take_few_steps() {
    for model in [Model::Register, Model::KeyValue] {
        assert_eq!(check(&stalled(model), 20_000).verdict, Verdict::Linearizable, "{model:?}");
    }
}

/// The file is one key of a run of Raft with two servers, one of which is down for five seconds:
/// process, type, function and value of each line. Up to 148 operations are open at once.
#[test]
fn a_backlog_that_is_worked_off_in_order_is_decided() {
    let lines: Vec<[Value; 4]> =
        serde_json::from_str(include_str!("histories/backlog.json")).expect("it is JSON");
    let mut history = History::new(Model::KeyValue);
    for [process, kind, function, value] in lines {
        let line =
            json!({ "process": process, "type": kind, "f": function, "key": "y", "value": value });
        history.push(serde_json::from_value(line).expect("it is a line")).expect("it is in order");
    }
    assert_eq!(check(&history, 1_000_000).verdict, Verdict::Linearizable);
}
