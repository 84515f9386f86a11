//! Registers: the history is given to the linearizability checker.

use super::{Check, seconds};
use crate::message::error_code::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::message::excerpt;
use crate::operation::{Operation, Outcome};
use crate::verdict::Fault;
use faultline_check::{History, HistoryLine, LineKind, Model, OpFunction, Verdict};
use serde_json::{Value, json};

pub(super) fn check(check: &mut Check<'_>, steps_max: u64) -> Value {
    // At one time calls come first, so that operations overlap if they may.
    let mut halves = Vec::new();
    for (place, operation) in check.history.iter().enumerate() {
        halves.push((operation.asked_us, false, place));
        halves.extend(operation.ended_us.map(|ended| (ended, true, place)));
    }
    halves.sort_unstable();
    let mut history = History::new(Model::Register);
    for (_, is_end, place) in &halves {
        let operation = &check.history[*place];
        let line = if *is_end { response(operation) } else { call(operation) };
        if let Err(error) = history.push(HistoryLine { process: *place as u64, ..line }) {
            let text = format!("The history cannot be checked: {}.", excerpt(&error.what));
            check.blame(Fault::Undecided, *place, None, text);
            return json!({});
        }
    }
    match faultline_check::check(&history, steps_max).verdict {
        Verdict::Linearizable => json!({ "failures": [] }),
        Verdict::Unknown => {
            let text = "Too many operations are open at once to check the history.";
            check.report(Fault::Undecided, text.to_owned());
            json!({})
        }
        Verdict::NotLinearizable { lines, .. } => {
            let (_, _, culprit) = halves[lines as usize - 1];
            blame(check, culprit);
            json!({ "failures": [check.history[culprit].request["key"]] })
        }
    }
}

impl Operation {
    /// The call of an operation on a register, or its end, as a line of a history without its
    /// `process`: the form of [`crate::recording::Action::Operation`].
    #[must_use]
    pub fn register_line(&self, is_end: bool) -> Value {
        let call = call(self);
        let (function, key) = (call.function, call.key.clone());
        let mut line =
            json!(if is_end { HistoryLine { function, key, ..response(self) } } else { call });
        line.as_object_mut().map(|fields| fields.remove("process"));
        line
    }
}

fn call(operation: &Operation) -> HistoryLine {
    let request = &operation.request;
    let (function, value) = match operation.kind() {
        "write" => (OpFunction::Write, Some(request["value"].clone())),
        "cas" => (OpFunction::Cas, Some(json!([request["from"], request["to"]]))),
        _ => (OpFunction::Read, None),
    };
    let (kind, function, key) = (LineKind::Invoke, Some(function), Some(request["key"].clone()));
    HistoryLine { process: 0, kind, function, key, value, error: None }
}

fn response(operation: &Operation) -> HistoryLine {
    let read = operation.result().and_then(|reply| reply.get("value"));
    let (kind, value, error) = match (operation.kind(), operation.error_code(), read) {
        ("read", _, Some(value)) => (LineKind::Ok, Some(value.clone()), None),
        ("read", Some(KEY_DOES_NOT_EXIST), _) => (LineKind::Ok, Some(Value::Null), None),
        ("read", ..) => (LineKind::Fail, None, None),
        ("cas", Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED), _) => (LineKind::Fail, None, None),
        (_, code, _) => match operation.outcome() {
            Outcome::Ok => (LineKind::Ok, None, None),
            Outcome::Failed => (LineKind::Fail, None, Some(code.into())),
            Outcome::Unknown => (LineKind::Info, None, None),
        },
    };
    HistoryLine { process: 0, kind, function: None, key: None, value, error }
}

/// Blames the operation whose reply no order explains, beside the last one that had shown the
/// value of its key before it began.
fn blame(check: &mut Check<'_>, culprit: usize) {
    let operation = &check.history[culprit];
    let key = &operation.request["key"];
    let is_before = |(_, it): &(usize, &Operation)| {
        it.request["key"] == *key && it.result().is_some() && it.last_us() < operation.asked_us
    };
    let before = check.history.iter().enumerate().filter(is_before).max_by_key(|it| it.1.last_us());
    let mut text = format!("For key {key}, {} {}.", operation.node, claim(operation));
    if let Some((_, before)) = before {
        text += &format!(" At {}, {} {}.", seconds(before.last_us()), before.node, claim(before));
    }
    text += " No single copy of the register could give all the replies up to here.";
    check.blame(Fault::NotLinearizable, culprit, before.map(|(place, _)| place), text);
}

/// What the reply of an operation says, after the name of its node.
fn claim(operation: &Operation) -> String {
    let Operation { request, .. } = operation;
    match (operation.kind(), operation.result(), operation.error_code()) {
        ("read", Some(reply), _) => format!("reads {}", excerpt(&reply["value"].to_string())),
        ("write", Some(_), _) => format!("acknowledges the write of {}", request["value"]),
        (_, Some(_), _) => format!("replaces {} with {}", request["from"], request["to"]),
        (_, None, Some(KEY_DOES_NOT_EXIST)) => "says that it was never written".to_owned(),
        (_, None, Some(PRECONDITION_FAILED)) => format!("says that it is not {}", request["from"]),
        (kind, None, _) => format!("says that a {kind} has had no effect"),
    }
}
