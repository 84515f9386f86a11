//! The checker against the simplest one there is, which tries every order.

mod common;

use common::{HistoryParams, TestRng, history, random_history};
use faultline_check::{HistoryLine, LineKind, Model, OpFunction, Verdict, check};
use serde_json::{Value, json};

/// An operation as a prefix of the history tells it.
struct Operation {
    called: usize,
    returned: Option<usize>,
    function: OpFunction,
    value: Value,
    /// Whether it is a `cas` that found another value than the expected one.
    mismatch: bool,
}

fn operations(lines: &[HistoryLine], key: &Value) -> Vec<Operation> {
    let mut operations = Vec::new();
    for (called, call) in lines.iter().enumerate() {
        if call.kind != LineKind::Invoke || call.key.as_ref() != Some(key) {
            continue;
        }
        let later = lines.iter().enumerate().skip(called + 1);
        let end = later.filter(|(_, line)| line.process == call.process).map(|(at, _)| at).next();
        let end = end.filter(|at| lines[*at].kind != LineKind::Info);
        let function = call.function.unwrap();
        let failure = end.map(|at| &lines[at]).filter(|line| line.kind == LineKind::Fail);
        let mismatch =
            failure.is_some_and(|line| function == OpFunction::Cas && line.error.is_none());
        let is_read = matches!(function, OpFunction::Read | OpFunction::Get);
        if (failure.is_some() && !mismatch) || (is_read && end.is_none()) {
            continue;
        }
        let value = if is_read { lines[end.unwrap()].value.clone() } else { call.value.clone() };
        let value = value.unwrap();
        operations.push(Operation { called, returned: end, function, value, mismatch });
    }
    operations
}

/// Whether the operations that are left have an order after this value.
fn has_order(operations: &[Operation], left: &mut Vec<usize>, value: &Value) -> bool {
    if left.iter().all(|index| operations[*index].returned.is_none()) {
        return true;
    }
    let earliest = left.iter().filter_map(|index| operations[*index].returned).min().unwrap();
    for place in 0..left.len() {
        let operation = &operations[left[place]];
        if operation.called > earliest {
            continue;
        }
        let Some(next) = apply(operation, value) else { continue };
        let taken = left.remove(place);
        let found = has_order(operations, left, &next);
        left.insert(place, taken);
        if found {
            return true;
        }
    }
    false
}

fn apply(operation: &Operation, value: &Value) -> Option<Value> {
    match operation.function {
        OpFunction::Read | OpFunction::Get => (operation.value == *value).then(|| value.clone()),
        OpFunction::Write | OpFunction::Put => Some(operation.value.clone()),
        OpFunction::Append => {
            Some(json!(value.as_str().unwrap().to_owned() + operation.value.as_str().unwrap()))
        }
        OpFunction::Cas if operation.mismatch => {
            (operation.value[0] != *value).then(|| value.clone())
        }
        OpFunction::Cas => (operation.value[0] == *value).then(|| operation.value[1].clone()),
    }
}

fn is_linearizable(lines: &[HistoryLine], params: HistoryParams) -> bool {
    let start = if params.model == Model::Register { Value::Null } else { json!("") };
    (0..params.keys).all(|key| {
        let operations = operations(lines, &json!(key));
        has_order(&operations, &mut (0..operations.len()).collect(), &start)
    })
}

fn compare(params: HistoryParams, count: u64, seed: u64) -> (u64, u64) {
    compare_changed(params, count, seed, |_| {})
}

/// The same, after a change to each line.
fn compare_changed(
    params: HistoryParams,
    count: u64,
    seed: u64,
    change: impl Fn(&mut HistoryLine),
) -> (u64, u64) {
    let (mut linearizable, mut wrong) = (0, 0);
    for number in 0..count {
        let mut lines = random_history(params, &mut TestRng(seed + number));
        lines.iter_mut().for_each(&change);
        let prefix = (0..=lines.len()).find(|count| !is_linearizable(&lines[..*count], params));
        let verdict = check(&history(&lines, params.model), u64::MAX).verdict;
        match (prefix, &verdict) {
            (None, Verdict::Linearizable) => linearizable += 1,
            (Some(count), Verdict::NotLinearizable { lines: found, shortest: true, .. })
                if count as u32 == *found =>
            {
                wrong += 1;
            }
            _ => panic!("{number}: {prefix:?} against {verdict:?} of {lines:#?}"),
        }
    }
    (linearizable, wrong)
}

const PARAMS: HistoryParams = HistoryParams {
    model: Model::Register,
    processes: 4,
    operations: 7,
    keys: 1,
    values: 3,
    wrong_percent: 30,
    unknown_percent: 15,
    fails: true,
};

#[test]
fn the_verdict_on_a_small_register_history_is_that_of_trying_every_order() {
    let (linearizable, wrong) = compare(PARAMS, 6_000, 1);
    assert!(linearizable > 1_500 && wrong > 1_500, "too few of one kind: {linearizable}, {wrong}");
}

#[test]
fn the_verdict_on_a_small_text_history_is_that_of_trying_every_order() {
    let params = HistoryParams { model: Model::KeyValue, ..PARAMS };
    let (linearizable, wrong) = compare(params, 6_000, 2);
    assert!(linearizable > 1_500 && wrong > 1_500, "too few of one kind: {linearizable}, {wrong}");
}

#[test]
fn with_several_keys_the_shortest_wrong_prefix_of_any_counts() {
    for model in [Model::Register, Model::KeyValue] {
        let params = HistoryParams { model, keys: 3, operations: 12, wrong_percent: 25, ..PARAMS };
        let (linearizable, wrong) = compare(params, 2_000, 3);
        assert!(linearizable > 100 && wrong > 300, "too few of one kind: {linearizable}, {wrong}");
    }
}

#[test]
fn operations_without_a_response_may_take_effect_or_not() {
    let params = HistoryParams { operations: 8, unknown_percent: 50, values: 2, ..PARAMS };
    for model in [Model::Register, Model::KeyValue] {
        compare(HistoryParams { model, ..params }, 3_000, 4);
    }
}

#[test]
fn the_verdict_is_the_same_where_values_are_rarely_written_twice() {
    let params = HistoryParams { values: 40, operations: 8, ..PARAMS };
    let (linearizable, wrong) = compare(params, 6_000, 5);
    assert!(linearizable > 1_500 && wrong > 1_500, "too few of one kind: {linearizable}, {wrong}");
}

/// Only then does the search look at what the texts are made of.
#[test]
fn the_verdict_on_texts_is_the_same_where_no_failure_tells_of_the_text() {
    let refuse = |line: &mut HistoryLine| {
        line.error = (line.kind == LineKind::Fail).then(|| json!("refused"));
    };
    for values in [3, 14] {
        let (model, wrong_percent) = (Model::KeyValue, 15);
        let params =
            HistoryParams { model, values, processes: 5, operations: 9, wrong_percent, ..PARAMS };
        let (linearizable, wrong) = compare_changed(params, 3_000, 6, refuse);
        assert!(linearizable > 500 && wrong > 500, "too few of one kind: {linearizable}, {wrong}");
    }
}
