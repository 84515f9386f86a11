//! The checker against a published, independent one: the linearizability tester of `stateright`.

mod common;

use common::{HistoryParams, TestRng, history, random_history};
use faultline_check::{HistoryLine, LineKind, Model, OpFunction, Verdict, check};
use serde_json::{Value, json};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

/// The data, in the form that `stateright` asks for.
#[derive(Clone, Debug)]
struct ValueSpec(Value);

#[derive(Clone, Debug)]
struct Call(OpFunction, Value);

#[derive(Clone, Debug, PartialEq)]
enum Response {
    Done,
    Failed,
    Value(Value),
}

impl SequentialSpec for ValueSpec {
    type Op = Call;
    type Ret = Response;

    fn invoke(&mut self, Call(function, value): &Call) -> Response {
        match function {
            OpFunction::Read | OpFunction::Get => return Response::Value(self.0.clone()),
            OpFunction::Write | OpFunction::Put => self.0 = value.clone(),
            OpFunction::Append => {
                self.0 = json!(self.0.as_str().unwrap().to_owned() + value.as_str().unwrap());
            }
            OpFunction::Cas if self.0 != value[0] => return Response::Failed,
            OpFunction::Cas => self.0 = value[1].clone(),
        }
        Response::Done
    }
}

/// The verdict of `stateright`. It knows no operation that fails without an effect, so the
/// histories have none. After an operation without a response the process is another client.
fn is_linearizable_to_stateright(lines: &[HistoryLine], start: &Value) -> bool {
    let mut tester = LinearizabilityTester::new(ValueSpec(start.clone()));
    let mut clients = [0; 16];
    for line in lines {
        let number = &mut clients[line.process as usize];
        let client = (line.process, *number);
        let value = line.value.clone().unwrap_or_default();
        let (function, value) = (line.function.unwrap(), value);
        let response = match (line.kind, function) {
            (LineKind::Invoke, _) => {
                tester.on_invoke(client, Call(function, value)).unwrap();
                continue;
            }
            (LineKind::Info, _) => {
                *number += 1;
                continue;
            }
            (LineKind::Fail, _) => Response::Failed,
            (LineKind::Ok, OpFunction::Read | OpFunction::Get) => Response::Value(value),
            (LineKind::Ok, _) => Response::Done,
        };
        tester.on_return(client, response).unwrap();
    }
    tester.is_consistent()
}

/// Leaves only the failures of a `cas` that found another value.
fn without_failures(mut lines: Vec<HistoryLine>) -> Vec<HistoryLine> {
    for line in &mut lines {
        let is_mismatch = line.function == Some(OpFunction::Cas) && line.error.is_none();
        if line.kind == LineKind::Fail && !is_mismatch {
            line.kind = LineKind::Info;
        }
    }
    lines
}

#[test]
fn the_verdict_is_that_of_stateright() {
    for (model, start) in [(Model::Register, Value::Null), (Model::KeyValue, json!(""))] {
        let params = HistoryParams {
            model,
            processes: 3,
            operations: 10,
            keys: 1,
            values: 4,
            wrong_percent: 20,
            unknown_percent: 8,
            fails: true,
        };
        let (mut linearizable, mut wrong) = (0, 0);
        for seed in 0..2_000 {
            let lines = without_failures(random_history(params, &mut TestRng(seed)));
            let theirs = is_linearizable_to_stateright(&lines, &start);
            let ours = check(&history(&lines, model), u64::MAX).verdict == Verdict::Linearizable;
            assert_eq!(ours, theirs, "{lines:#?}");
            *(if ours { &mut linearizable } else { &mut wrong }) += 1;
        }
        assert!(linearizable > 300 && wrong > 300, "too few of one kind: {linearizable}, {wrong}");
    }
}
