//! Random histories.

use faultline_check::{History, HistoryLine, LineKind, Model, OpFunction};
use serde_json::{Value, json};

/// A small random number generator, the same in every run.
pub(crate) struct TestRng(pub(crate) u64);

impl TestRng {
    pub(crate) fn below(&mut self, n: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % n
    }

    pub(crate) fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }
}

/// What kind of histories to make.
#[derive(Clone, Copy)]
pub(crate) struct HistoryParams {
    pub(crate) model: Model,
    pub(crate) processes: u64,
    pub(crate) operations: u64,
    pub(crate) keys: u64,
    /// How many different values there are.
    pub(crate) values: u64,
    /// How often a client is told something that did not happen, in percent.
    pub(crate) wrong_percent: u64,
    /// How often a client never learns how its operation ended, in percent.
    pub(crate) unknown_percent: u64,
    /// Whether operations can fail, and whether there is `cas`.
    pub(crate) fails: bool,
}

/// An operation that a client has open.
struct OpenOperation {
    function: OpFunction,
    key: u64,
    value: Value,
    /// The value that it found, once it has taken effect.
    found: Option<Value>,
}

pub(crate) fn history(lines: &[HistoryLine], model: Model) -> History {
    let mut history = History::new(model);
    for line in lines {
        history.push(line.clone()).expect("each process has one operation open at a time");
    }
    history
}

/// What the clients of a single copy of the data see, where some of them are told something else.
pub(crate) fn random_history(params: HistoryParams, rng: &mut TestRng) -> Vec<HistoryLine> {
    let initial = if params.model == Model::Register { Value::Null } else { json!("") };
    let mut data = vec![initial; params.keys as usize];
    let mut open: Vec<Option<OpenOperation>> = (0..params.processes).map(|_| None).collect();
    let (mut left, mut lines) = (params.operations, Vec::new());
    while left > 0 || open.iter().any(Option::is_some) {
        let process = rng.below(params.processes);
        match open[process as usize].take() {
            None if left > 0 => {
                left -= 1;
                let (function, value) = random_call(params, rng);
                let key = rng.below(params.keys);
                lines.push(line(process, LineKind::Invoke, function, key, Some(value.clone())));
                open[process as usize] = Some(OpenOperation { function, key, value, found: None });
            }
            None => {}
            Some(mut operation) if operation.found.is_none() && !rng.chance(10) => {
                let value = &mut data[operation.key as usize];
                operation.found = Some(value.clone());
                take_effect(&operation, value);
                open[process as usize] = Some(operation);
            }
            Some(operation) => lines.extend(response(params, process, &operation, rng)),
        }
    }
    lines
}

fn line(
    process: u64,
    kind: LineKind,
    function: OpFunction,
    key: u64,
    value: Option<Value>,
) -> HistoryLine {
    let (function, key) = (Some(function), Some(json!(key)));
    HistoryLine { process, kind, function, key, value, error: None }
}

fn random_call(params: HistoryParams, rng: &mut TestRng) -> (OpFunction, Value) {
    let value = random_value(params, rng);
    let functions = match params.model {
        _ if !params.fails => 2,
        Model::Register => 3,
        Model::KeyValue => 4,
    };
    match (params.model, rng.below(functions)) {
        (Model::Register, 0) => (OpFunction::Read, Value::Null),
        (Model::Register, 1) => (OpFunction::Write, value),
        (Model::Register, _) => (OpFunction::Cas, json!([value, random_value(params, rng)])),
        (Model::KeyValue, 0) => (OpFunction::Get, Value::Null),
        (Model::KeyValue, 1) => (OpFunction::Append, value),
        (Model::KeyValue, 2) => (OpFunction::Put, value),
        (Model::KeyValue, _) => (OpFunction::Cas, json!([value, random_value(params, rng)])),
    }
}

fn random_value(params: HistoryParams, rng: &mut TestRng) -> Value {
    let number = rng.below(params.values);
    match params.model {
        Model::Register => json!(number),
        Model::KeyValue if params.values > 10 => json!(number.to_string()),
        Model::KeyValue => json!("ab".repeat(2)[..1 + (number % 3) as usize].to_owned()),
    }
}

fn take_effect(operation: &OpenOperation, value: &mut Value) {
    match operation.function {
        OpFunction::Read | OpFunction::Get => {}
        OpFunction::Write | OpFunction::Put => *value = operation.value.clone(),
        OpFunction::Cas if *value == operation.value[0] => *value = operation.value[1].clone(),
        OpFunction::Cas => {}
        OpFunction::Append => {
            *value = json!(value.as_str().unwrap().to_owned() + operation.value.as_str().unwrap());
        }
    }
}

fn response(
    params: HistoryParams,
    process: u64,
    operation: &OpenOperation,
    rng: &mut TestRng,
) -> Option<HistoryLine> {
    let respond = |kind, value| Some(line(process, kind, operation.function, operation.key, value));
    let is_wrong = rng.chance(params.wrong_percent);
    if rng.chance(params.unknown_percent) {
        return respond(LineKind::Info, None);
    }
    let Some(found) = &operation.found else {
        // It never took effect, so a failure is true.
        let kind = if params.fails && !is_wrong { LineKind::Fail } else { LineKind::Info };
        let error = (kind == LineKind::Fail).then(|| json!("not-leader"));
        return respond(kind, None).map(|line| HistoryLine { error, ..line });
    };
    match operation.function {
        OpFunction::Read | OpFunction::Get => {
            let read = if is_wrong { random_value(params, rng) } else { found.clone() };
            respond(LineKind::Ok, Some(read))
        }
        OpFunction::Cas if (*found == operation.value[0]) == is_wrong => {
            respond(LineKind::Fail, None)
        }
        _ if is_wrong && params.fails => respond(LineKind::Fail, None),
        _ => respond(LineKind::Ok, None),
    }
}
