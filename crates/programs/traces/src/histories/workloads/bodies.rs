//! The request and the reply that a call stands for. `faultline test` writes them whole into its
//! JSON; Maelstrom's clients write only the part that their checker needs.

use crate::histories::timeline::{Call, Timeline};
use faultline_check::LineKind;
use faultline_foreign::{Workload, error_body};
use serde_json::{Value, json};

/// Maelstrom's code for a request that has had no effect.
const ABORT: u64 = 14;

/// The request of a call, and its reply if it has one; `None` if they are not of this workload.
pub(super) fn of(
    timeline: &Timeline<'_>,
    call: &Call<'_>,
    workload: Workload,
) -> Option<(Value, Option<Value>)> {
    let asked = timeline.value(call.entry);
    if asked["type"] == call.function() {
        let reply = call.end.map(|end| timeline.value(end.entry)).filter(Value::is_object);
        return Some((asked, reply));
    }
    let told = call.result().map(|entry| timeline.value(entry));
    let (kind, mut request, mut reply) = match workload {
        Workload::Kafka => of_log(timeline, call, asked, told.as_ref())?,
        _ => of_other(workload, call.function(), asked, told.unwrap_or_default())?,
    };
    (request["type"], reply["type"]) = (kind.into(), format!("{kind}_ok").into());
    let reply = match call.end.map(|end| (end.entry.content.kind, &end.entry.details.error)) {
        Some((LineKind::Ok, _)) => Some(reply),
        Some((LineKind::Fail, error)) => {
            Some(error_body(ABORT, error.as_deref().unwrap_or("it has failed")))
        }
        _ => None,
    };
    Some((request, reply))
}

/// The type of a request, its other fields, and those of its reply if it succeeds.
type Parts = (&'static str, Value, Value);

fn of_other(workload: Workload, function: &str, asked: Value, told: Value) -> Option<Parts> {
    // Clojure makes no difference between nil and an empty list.
    let list = |told: Value| if told.is_null() { json!([]) } else { told };
    Some(match (workload, function) {
        (Workload::Echo, _) => {
            let reply = if told.is_object() { told } else { json!({ "echo": told }) };
            ("echo", json!({ "echo": asked }), reply)
        }
        (Workload::UniqueIds, _) => ("generate", json!({}), json!({ "id": told })),
        (Workload::Broadcast, "read") => ("read", json!({}), json!({ "messages": list(told) })),
        (Workload::GSet, "read") => ("read", json!({}), json!({ "value": list(told) })),
        (_, "read") => ("read", json!({}), json!({ "value": told })),
        (Workload::Broadcast, _) => ("broadcast", json!({ "message": asked.as_u64()? }), json!({})),
        (Workload::GSet, _) => ("add", json!({ "element": asked.as_u64()? }), json!({})),
        (_, "add") => ("add", json!({ "delta": asked.as_i64()? }), json!({})),
        _ => {
            let done = if told.is_null() { told } else { steps(told, workload)? };
            let mut asked = steps(asked, workload)?;
            // A history without invocations has only the results of its reads.
            for step in asked.as_array_mut()?.iter_mut().filter(|step| step[0] == "r") {
                step[2] = Value::Null;
            }
            ("txn", json!({ "txn": asked }), json!({ "txn": done }))
        }
    })
}

/// The steps of a transaction, if each is `[r key value]` or a write of this workload.
fn steps(mut value: Value, workload: Workload) -> Option<Value> {
    let write = if workload == Workload::TxnListAppend { "append" } else { "w" };
    for step in value.as_array_mut()? {
        let parts = step.as_array_mut()?;
        let name = step_name(parts.first()?).filter(|name| ["r", write].contains(name))?;
        parts[0] = name.into();
        match (name, parts.len()) {
            // Elle takes `[:r :x]` for `[:r :x nil]`.
            ("r", 2) => parts.push(Value::Null),
            (_, 3) => {}
            _ => return None,
        }
    }
    Some(value)
}

/// What Maelstrom calls this kind of step.
pub(super) fn step_name(written: &Value) -> Option<&'static str> {
    match written.as_str()?.trim_start_matches(':') {
        "r" | "read" => Some("r"),
        "w" | "write" => Some("w"),
        "append" => Some("append"),
        _ => None,
    }
}

/// Jepsen writes `[[:send key message]]`, completed as `[[:send key [offset message]]]`, and
/// `[[:poll]]`, completed as `[[:poll {key [[offset message]]}]]`.
fn of_log(
    timeline: &Timeline<'_>,
    call: &Call<'_>,
    asked: Value,
    told: Option<&Value>,
) -> Option<Parts> {
    let key = |key: &Value| key.as_str().map_or_else(|| key.to_string(), str::to_owned);
    let details = &call.entry.details;
    let (steps, done) = (asked.as_array(), told.map_or(&Value::Null, |told| &told[0]));
    Some(match (call.function(), steps.map(Vec::as_slice)) {
        ("send", Some([step @ Value::Array(_)])) => {
            let is_completed = call.entry.content.kind == LineKind::Ok;
            let message = if is_completed { &step[2][1] } else { &step[2] };
            let request = json!({ "key": key(&step[1]), "msg": message });
            ("send", request, json!({ "offset": done[2][0] }))
        }
        ("poll", Some([Value::Array(_)])) => {
            let offsets = details.offsets.as_deref().map(|it| timeline.plain(Some(it)));
            let request = offsets.map_or(json!({}), |offsets| json!({ "offsets": offsets }));
            let messages = if done[1].is_null() { &json!({}) } else { &done[1] };
            ("poll", request, json!({ "msgs": messages }))
        }
        ("assign" | "list_committed_offsets", Some(keys)) => {
            // After a rewind the client goes on from its last message in none of the keys.
            let keys: Vec<String> = keys.iter().filter(|_| !details.rewinds).map(key).collect();
            ("list_committed_offsets", json!({ "keys": keys }), json!({ "offsets": {} }))
        }
        ("commit_offsets", _) => ("commit_offsets", json!({ "offsets": asked }), json!({})),
        _ => return None,
    })
}

/// A value in a few letters. Of a whole body it leaves out what every message has.
pub(super) fn brief(mut value: Value) -> String {
    if let Some(fields) = value.as_object_mut().filter(|fields| fields.contains_key("type")) {
        fields.retain(|key, _| !matches!(key.as_str(), "type" | "msg_id" | "in_reply_to"));
        if fields.len() <= 1 {
            value = fields.values_mut().next().map(Value::take).unwrap_or_default();
        }
    }
    match value {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string().replace('"', "").replace(',', " "),
    }
}
