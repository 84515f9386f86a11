//! Registers: the history is given to the linearizability checker.

use super::Check;
use crate::evidence::{Call, Evidence};
use crate::message::error_code::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use crate::message::excerpt;
use crate::operation::{Operation, Outcome};
use crate::verdict::Fault;
use faultline_check::{History, HistoryLine, LineKind, Model, OpFunction, Verdict};
use serde_json::{Value, json};

/// How many operations a finding shows.
const SHOWN_MAX: usize = 12;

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
        let time = check.time_scale.words(before.last_us());
        text += &format!(" At {time}, {} {}.", before.node, claim(before));
    }
    text += " No single copy of the register could give all the replies up to here.";
    let (history, before) = (check.history, before.map(|(place, _)| place));
    let evidence = || evidence(history, culprit, before);
    check.blame_showing(Fault::NotLinearizable, culprit, before, text, evidence);
}

/// The operations that may have changed or shown the register between these two.
fn evidence(history: &[Operation], culprit: usize, before: Option<usize>) -> Evidence {
    let key = &history[culprit].request["key"];
    let from_us = before.map_or(0, |place| history[place].asked_us);
    let matters = |place: &usize| {
        let it = &history[*place];
        let is_open = it.outcome() == Outcome::Unknown;
        it.request["key"] == *key
            && it.asked_us <= history[culprit].last_us()
            && (is_open || it.is_served() && it.last_us() >= from_us)
    };
    let mut shown: Vec<usize> = (0..history.len()).filter(matters).collect();
    // If there are too many, the two of the finding stay, then the latest of those with a reply.
    let is_named = |place: usize| place == culprit || Some(place) == before;
    shown.extend([culprit].into_iter().filter(|place| !matters(place)));
    shown.sort_by_key(|place| (is_named(*place), history[*place].is_served(), *place));
    shown.drain(..shown.len().saturating_sub(SHOWN_MAX));
    shown.sort_unstable();
    let call = |place: usize| Call {
        is_culprit: place == culprit,
        ..Call::of(history, place, &label(&history[place]))
    };
    Evidence::History {
        key: excerpt(&key.to_string()),
        calls: shown.into_iter().map(call).collect(),
    }
}

/// An operation with its result, in a few words.
fn label(operation: &Operation) -> String {
    let field = |name: &str| excerpt(&operation.request[name].to_string());
    let cas = || format!("replace {} with {}", field("from"), field("to"));
    match (operation.kind(), operation.result(), operation.error_code()) {
        ("write", ..) => format!("write {}", field("value")),
        ("read", Some(reply), _) => format!("read → {}", excerpt(&reply["value"].to_string())),
        ("read", None, Some(KEY_DOES_NOT_EXIST)) => "read → no value".to_owned(),
        ("read", ..) => "read".to_owned(),
        (_, None, Some(KEY_DOES_NOT_EXIST)) => format!("{} → no value", cas()),
        (_, None, Some(PRECONDITION_FAILED)) => format!("{} → not {}", cas(), field("from")),
        _ => cas(),
    }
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
