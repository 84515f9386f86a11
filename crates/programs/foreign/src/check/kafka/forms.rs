//! The form of the replies to sends, polls and questions about committed offsets.

use crate::check::Check;
use crate::message::excerpt;
use crate::verdict::Fault;
use serde_json::Value;

pub(super) fn check(check: &mut Check<'_>) {
    for (place, operation) in check.history.iter().enumerate() {
        let Some(reply) = operation.result() else { continue };
        let demand = match operation.kind() {
            "send" if !reply["offset"].is_i64() => "it needs a whole number “offset”",
            "poll" if !is_map_of(&reply["msgs"], is_log) => {
                "“msgs” must map each key to a list of pairs [offset, message]"
            }
            "list_committed_offsets" if !is_map_of(&reply["offsets"], is_committed_offset) => {
                "“offsets” must map each key to a whole number"
            }
            _ => continue,
        };
        let (node, kind, reply) = (&operation.node, operation.kind(), excerpt(&reply.to_string()));
        let text = format!("{node} answers {kind} with {reply}, but {demand}.");
        check.blame(Fault::Malformed, place, None, text);
    }
}

fn is_map_of(value: &Value, fits: fn(&Value) -> bool) -> bool {
    value.as_object().is_some_and(|fields| fields.values().all(fits))
}

/// `null` for a key without a commit only gets a remark: such a program passes in Maelstrom.
fn is_committed_offset(value: &Value) -> bool {
    value.is_i64() || value.is_null()
}

/// Go writes a list without items as `null`, and Maelstrom accepts that.
fn is_log(value: &Value) -> bool {
    let is_pair =
        |it: &Value| it.as_array().is_some_and(|pair| pair.len() == 2 && pair[0].is_i64());
    value.is_null() || value.as_array().is_some_and(|pairs| pairs.iter().all(is_pair))
}
