//! What single replies show: their form, echoes, and ids.

use super::Check;
use super::summary::Summary;
use crate::message::excerpt;
use crate::operation::Operation;
use crate::verdict::Fault;
use crate::workload::Workload;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The field that a reply must have, what it must be, and the test for that.
type Form = (&'static str, &'static str, fn(&Value) -> bool);

fn form(workload: Workload, kind: &str) -> Option<Form> {
    match (workload, kind) {
        (Workload::Echo, _) => Some(("echo", "field", |_| true)),
        (Workload::UniqueIds, _) => Some(("id", "field", |_| true)),
        (Workload::Broadcast, "read") => Some(("messages", "list", is_list)),
        (Workload::GSet, "read") => Some(("value", "list", is_list)),
        (Workload::GCounter | Workload::PnCounter, "read") => {
            Some(("value", "number", Value::is_number))
        }
        (Workload::LinKv, "read") => Some(("value", "field", |_| true)),
        _ => None,
    }
}

/// Go writes a list without items as `null`, and Maelstrom accepts that.
fn is_list(value: &Value) -> bool {
    value.is_array() || value.is_null()
}

/// What the reply of an operation lacks, if it is malformed.
pub(super) fn lack(workload: Workload, operation: &Operation) -> Option<String> {
    let (reply, kind) = (operation.reply.as_ref()?, operation.kind());
    match (operation.result(), form(workload, kind)) {
        (Some(_), Some((field, what, fits))) if !reply.get(field).is_some_and(fits) => {
            Some(format!("it has no {what} “{field}”"))
        }
        (Some(_), _) => None,
        (None, _) if operation.error_code().is_some() => None,
        (None, _) => Some(format!("its type must be “{kind}_ok” or “error”")),
    }
}

pub(super) fn check_forms(check: &mut Check<'_>, workload: Workload) {
    let summaries = check.summaries.iter().enumerate();
    for (place, Summary { kind, .. }) in summaries.filter(|(_, summary)| summary.is_malformed) {
        let operation = &check.history[place];
        let Some((reply, lack)) = operation.reply.as_ref().zip(lack(workload, operation)) else {
            continue;
        };
        let (node, reply) = (&operation.node, excerpt(&reply.to_string()));
        let text = format!("{node} answers {kind} with {reply}, but {lack}.");
        check.blame(Fault::Malformed, place, None, text);
    }
}

pub(super) fn check_echoes(check: &mut Check<'_>) -> Value {
    let mut wrong = 0;
    for (place, operation, echo) in check.results("echo", "echo") {
        let sent = &operation.request["echo"];
        if echo != sent {
            let (node, echo) = (&operation.node, excerpt(&echo.to_string()));
            let text = format!("{node} was sent {sent}, and echoes {echo}.");
            check.blame(Fault::WrongEcho, place, None, text);
            wrong += 1;
        }
    }
    json!({ "error-count": wrong })
}

pub(super) fn check_ids(check: &mut Check<'_>) -> Value {
    let mut given: BTreeMap<String, usize> = BTreeMap::new();
    let mut acknowledged = 0;
    for (place, _, id) in check.results("generate", "id") {
        acknowledged += 1;
        let other = *given.entry(id.to_string()).or_insert(place);
        if other != place {
            let is_later = check.history[place].last_us() >= check.history[other].last_us();
            let (first, second) = if is_later { (other, place) } else { (place, other) };
            let (before, node) = (&check.history[first], &check.history[second].node);
            let (id, time) = (excerpt(&id.to_string()), check.time_scale.words(before.last_us()));
            let text = format!("{node} gives the id {id}, which {} gave at {time}.", before.node);
            check.blame(Fault::DuplicateId, second, Some(first), text);
        }
    }
    json!({
        "attempted-count": check.of_kind("generate").count(),
        "acknowledged-count": acknowledged,
        "duplicated-count": acknowledged - given.len(),
    })
}
