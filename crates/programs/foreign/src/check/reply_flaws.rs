//! Flaws of replies that do not decide a test, but that Maelstrom's schemas report as malformed.
//! Maelstrom takes the outcome of such an operation for unknown.

use super::summary::{Summary, summaries};
use crate::message::{error_body, excerpt};
use crate::operation::Operation;
use crate::workload::Workload;
use serde_json::{Map, Value};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// The fields that every reply may have.
const COMMON_FIELDS: [&str; 3] = ["type", "in_reply_to", "msg_id"];
/// Maelstrom's code for an error whose outcome is unknown.
const CRASH: u64 = 13;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Flaw {
    OtherField,
    MsgIdIsNoInteger,
    CountIsNoInteger,
    OffsetIsNull,
    Omission,
}

/// Whether a reply has the field with its result.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ResultField {
    Present,
    /// It is left out, as Go's `omitempty` does with 0 and with an empty list.
    Omitted,
    /// The request has no such result, or the verdict cannot do without it.
    Other,
}

impl ResultField {
    pub(super) fn of(workload: Workload, operation: &Operation) -> Self {
        let kind = operation.kind();
        let Some(field) = result_field(workload, kind) else { return Self::Other };
        let Some(reply) = operation.result() else { return Self::Other };
        // Go also writes a map without entries as `null`. That is a result only where a list or any
        // value belongs.
        let refuses_null = workload == Workload::Kafka || is_counter(workload);
        // PHP and Lua write it as `[]`.
        let may_be_empty_map = || {
            kind == "list_committed_offsets"
                || operation.request["offsets"].as_object().is_some_and(Map::is_empty)
        };
        let is_omitted = |result: &Value| match result {
            Value::Null => refuses_null,
            Value::Array(items) => items.is_empty() && may_be_empty_map(),
            _ => false,
        };
        if !reply.get(field).is_none_or(is_omitted) {
            Self::Present
        } else if kind != "echo" && !(operation.is_final && kind == "read") {
            Self::Omitted
        } else {
            Self::Other
        }
    }
}

/// What Maelstrom would object to in replies that are accepted here: a sentence for each kind of
/// flaw and type of request, with the first example.
#[must_use]
pub fn remarks_on_replies(workload: Workload, history: &[Operation]) -> Vec<String> {
    remarks(workload, history, &summaries(workload, history))
}

pub(super) fn remarks(
    workload: Workload,
    history: &[Operation],
    summaries: &[Summary<'_>],
) -> Vec<String> {
    let omissions = omissions(summaries);
    let mut found: BTreeMap<(&str, Flaw), (&Operation, usize)> = BTreeMap::new();
    for (place, (operation, summary)) in history.iter().zip(summaries).enumerate() {
        let omission = omissions.binary_search(&place).ok().map(|_| Flaw::Omission);
        if let Some(flaw) = omission.or(summary.flaw) {
            found.entry((summary.kind, flaw)).or_insert((operation, 0)).1 += 1;
        }
    }
    found
        .into_iter()
        .map(|((_, flaw), (first, count))| remark(workload, flaw, first, count))
        .collect()
}

/// The history as it is checked: the outcome of a reply that leaves out its result is unknown.
#[must_use]
pub fn without_omissions(workload: Workload, history: &[Operation]) -> Cow<'_, [Operation]> {
    with_omissions_unknown(workload, history, &summaries(workload, history))
}

pub(super) fn with_omissions_unknown<'a>(
    workload: Workload,
    history: &'a [Operation],
    summaries: &[Summary<'_>],
) -> Cow<'a, [Operation]> {
    let mut checked = Cow::Borrowed(history);
    for place in omissions(summaries) {
        let field = result_field(workload, history[place].kind()).unwrap_or_default();
        let error = error_body(CRASH, &format!("the reply has no {field}"));
        checked.to_mut()[place].reply = Some(error);
    }
    checked
}

/// The places of the replies that leave out their result. They stay malformed if no reply of their
/// type has it.
fn omissions(summaries: &[Summary<'_>]) -> Vec<usize> {
    let (mut omissions, mut sound_kinds) = (Vec::new(), BTreeSet::new());
    // It is asked for seldom, and its result is often empty, so every reply may lack it.
    sound_kinds.insert("list_committed_offsets");
    for (place, summary) in summaries.iter().enumerate() {
        match summary.result_field {
            ResultField::Present => {
                sound_kinds.insert(summary.kind);
            }
            ResultField::Omitted => omissions.push(place),
            ResultField::Other => {}
        }
    }
    omissions.retain(|place| sound_kinds.contains(summaries[*place].kind));
    omissions
}

/// The field that has the result of a request of this type.
fn result_field(workload: Workload, kind: &str) -> Option<&'static str> {
    Some(match kind {
        "echo" => "echo",
        "generate" => "id",
        "read" if workload == Workload::Broadcast => "messages",
        "read" => "value",
        "send" => "offset",
        "poll" => "msgs",
        "list_committed_offsets" => "offsets",
        "txn" => "txn",
        _ => return None,
    })
}

fn is_counter(workload: Workload) -> bool {
    matches!(workload, Workload::GCounter | Workload::PnCounter)
}

fn other_field(workload: Workload, operation: &Operation) -> Option<&str> {
    let result = result_field(workload, operation.kind());
    let mut fields = operation.result()?.as_object()?.keys().map(String::as_str);
    fields.find(|field| !COMMON_FIELDS.contains(field) && Some(*field) != result)
}

pub(super) fn flaw_of(workload: Workload, operation: &Operation) -> Option<Flaw> {
    let reply = operation.result()?;
    if other_field(workload, operation).is_some() {
        Some(Flaw::OtherField)
    } else if reply.get("msg_id").is_some_and(|id| !id.is_i64() && !id.is_u64()) {
        Some(Flaw::MsgIdIsNoInteger)
    } else if reply["offsets"].as_object().is_some_and(|it| it.values().any(Value::is_null)) {
        Some(Flaw::OffsetIsNull)
    } else {
        (is_counter(workload) && reply["value"].is_f64()).then_some(Flaw::CountIsNoInteger)
    }
}

fn reply_has_list(workload: Workload, operation: &Operation) -> bool {
    let field = result_field(workload, operation.kind());
    operation.result().zip(field).is_some_and(|(reply, field)| reply[field].is_array())
}

fn remark(workload: Workload, flaw: Flaw, first: &Operation, count: usize) -> String {
    let (node, kind) = (&first.node, first.kind());
    let reply = excerpt(&first.reply.as_ref().map(Value::to_string).unwrap_or_default());
    let cause = match flaw {
        Flaw::OtherField => {
            let field = excerpt(other_field(workload, first).unwrap_or_default());
            format!("{kind}_ok has no field “{field}”. Leave it out")
        }
        Flaw::MsgIdIsNoInteger => {
            "“msg_id” must be an integer. Make it one, or leave it out".to_owned()
        }
        Flaw::CountIsNoInteger => {
            "“value” must be an integer. Write it without a fraction".to_owned()
        }
        Flaw::OffsetIsNull => {
            "an offset cannot be null. Leave out a key that has no committed offset".to_owned()
        }
        Flaw::Omission if reply_has_list(workload, first) => {
            "an empty map must be written as {}, not as []".to_owned()
        }
        Flaw::Omission => {
            let field = result_field(workload, kind).unwrap_or_default();
            format!("it needs “{field}”. Send that field even if it is 0 or empty")
        }
    };
    let effect = match flaw {
        Flaw::Omission => "As there, the outcome counts as unknown",
        _ => "It is accepted here, but may fail the test there",
    };
    let extent = if count == 1 { String::new() } else { format!(" ({count} such replies)") };
    format!(
        "{node} answers {kind} with {reply}{extent}. In Maelstrom that is malformed, because \
         {cause}. {effect}."
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{Demands, check_history};
    use crate::{Fault, Plan, Validity, Verdict};
    use serde_json::json;

    /// Operations one after the other, of which the last is final.
    fn checked(workload: Workload, exchanges: &[[Value; 2]]) -> (Verdict, Vec<String>) {
        let operation = |(place, [request, reply]): (usize, &[Value; 2])| Operation {
            client: "c1".to_owned(),
            node: "n0".to_owned(),
            request: request.clone(),
            asked_us: 10 * place as u64,
            ended_us: Some(10 * place as u64 + 1),
            reply: Some(reply.clone()),
            is_final: place + 1 == exchanges.len(),
        };
        let history: Vec<_> = exchanges.iter().enumerate().map(operation).collect();
        let verdict = check_history(&Plan::of(workload), &history, &Demands::default(), 0);
        (verdict, remarks_on_replies(workload, &history))
    }

    fn read(reply: Value) -> [Value; 2] {
        [json!({ "type": "read" }), reply]
    }

    fn messages(list: Value) -> [Value; 2] {
        read(json!({ "type": "read_ok", "messages": list, "in_reply_to": 1, "msg_id": 7 }))
    }

    fn broadcast(reply: Value) -> [Value; 2] {
        [json!({ "type": "broadcast", "message": 1 }), reply]
    }

    #[test]
    fn null_is_an_empty_list_and_an_error_needs_no_code() {
        let sent = broadcast(json!({ "type": "broadcast_ok" }));
        let timeout = [json!({ "type": "broadcast", "message": 2 }), json!({ "type": "error" })];
        let exchanges = [messages(Value::Null), sent.clone(), timeout, messages(json!([1, 2]))];
        let (verdict, remarks) = checked(Workload::Broadcast, &exchanges);
        assert_eq!((verdict.validity, remarks), (Validity::Valid, vec![]), "{verdict:?}");
        assert_eq!(verdict.figures["stats"]["info-count"], 1);
        let (verdict, _) = checked(Workload::Broadcast, &[sent, messages(Value::Null)]);
        assert_eq!(verdict.findings[0].fault, Fault::Lost);
    }

    #[test]
    fn what_only_maelstrom_refuses_passes_with_a_remark() {
        for (reply, cause) in [
            (
                json!({ "type": "broadcast_ok", "message": 1 }),
                "broadcast_ok has no field “message”",
            ),
            (json!({ "type": "broadcast_ok", "msg_id": null }), "“msg_id” must be an integer"),
        ] {
            let exchanges = [broadcast(reply), messages(json!([1]))];
            let (verdict, remarks) = checked(Workload::Broadcast, &exchanges);
            assert_eq!((verdict.validity, remarks.len()), (Validity::Valid, 1));
            assert!(remarks[0].contains(cause), "{remarks:?}");
        }
        let sum = read(json!({ "type": "read_ok", "value": 0.0 }));
        let (verdict, remarks) = checked(Workload::GCounter, &[sum]);
        assert!(verdict.validity == Validity::Valid && remarks[0].contains("without a fraction"));
    }

    #[test]
    fn a_result_may_be_left_out_at_times_but_not_always_or_in_a_final_read() {
        let (empty, whole) = (read(json!({ "type": "read_ok" })), messages(json!([])));
        let (verdict, remarks) = checked(Workload::Broadcast, &[empty.clone(), whole.clone()]);
        assert!(verdict.validity == Validity::Valid && remarks[0].contains("needs “messages”"));
        for exchanges in [[empty.clone(), empty.clone()], [whole, empty]] {
            let (verdict, remarks) = checked(Workload::Broadcast, &exchanges);
            assert_eq!((verdict.findings[0].fault, remarks.len()), (Fault::Malformed, 0));
        }
    }

    #[test]
    fn a_count_that_is_null_at_times_is_left_out() {
        let count = |value| read(json!({ "type": "read_ok", "value": value }));
        let (verdict, _) = checked(Workload::GCounter, &[count(Value::Null), count(json!(0))]);
        assert_eq!(verdict.validity, Validity::Valid, "{verdict:?}");
    }

    #[test]
    fn the_offset_0_and_an_empty_poll_may_be_left_out() {
        let send =
            |message: u64, reply| [json!({ "type": "send", "key": "k", "msg": message }), reply];
        let poll = |logs| {
            [
                json!({ "type": "poll", "offsets": { "k": 0 } }),
                json!({ "type": "poll_ok", "msgs": logs }),
            ]
        };
        let exchanges = [
            poll(Value::Null),
            send(1, json!({ "type": "send_ok" })),
            send(2, json!({ "type": "send_ok", "offset": 1 })),
            poll(json!({ "k": [[0, 1], [1, 2]] })),
        ];
        let (verdict, remarks) = checked(Workload::Kafka, &exchanges);
        assert_eq!((verdict.validity, remarks.len()), (Validity::Valid, 2), "{verdict:?}");
    }
}
