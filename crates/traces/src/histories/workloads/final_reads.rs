//! Finds the final reads of a history that does not mark them. Maelstrom does not in `g-set` and
//! `kafka`, and never in `history.txt`.

use crate::histories::timeline::Timeline;
use faultline_foreign::Operation;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// Marks the final reads unless some are marked already, and gives a remark that says so.
pub(super) fn infer(operations: &mut [Operation]) -> Option<String> {
    if operations.iter().any(|operation| operation.is_final) {
        return None;
    }
    let is_update = |it: &&Operation| matches!(it.kind(), "broadcast" | "add" | "send");
    let quiet_from_us = operations.iter().filter(is_update).map(Operation::last_us).max();
    // Jepsen does not name nodes, so there each process counts as one.
    let mut last_reads = BTreeMap::new();
    for (place, operation) in operations.iter().enumerate() {
        if matches!(operation.kind(), "read" | "poll") && Some(operation.asked_us) > quiet_from_us {
            last_reads.insert(&operation.node, place);
        }
    }
    let places: BTreeSet<usize> = last_reads.into_values().collect();
    // A log is polled until nothing is missing, and the last polls may then get no reply.
    let first = *places.first()?;
    let is_log = operations[first].kind() == "poll";
    let is_own = operations.iter().any(|operation| operation.kind() == "commit_offsets");
    for (place, operation) in operations.iter_mut().enumerate() {
        operation.is_final = match is_log {
            true => operation.kind() == "poll" && Some(operation.asked_us) > quiet_from_us,
            false => places.contains(&place),
        };
        // Maelstrom's clients are replaced before their final polls. Ours go back to the start of
        // the logs themselves, and `history.txt` does not say in which poll.
        if is_own && operation.is_final && operation.request.get("offsets").is_none() {
            operation.request["offsets"] = json!({});
        }
    }
    let which = match is_log {
        true => "the polls after the last send",
        false => "each client's last read after the last update",
    };
    Some(format!("The history marks no read as final, so Faultline takes {which} to be final."))
}

/// The nodes whose last final read has ended without a result. Maelstrom names no nodes, so this
/// applies the rule of `faultline test` only to its own histories.
pub(super) fn silent_nodes<'a>(timeline: &Timeline<'a>) -> BTreeSet<&'a str> {
    let mut silent = BTreeSet::new();
    for call in timeline.calls.iter().filter(|it| it.entry.details.is_final && it.end.is_some()) {
        let Some(node) = call.entry.details.node.as_deref() else { continue };
        if call.result().is_some() {
            silent.remove(node);
        } else {
            silent.insert(node);
        }
    }
    silent
}
