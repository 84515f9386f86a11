//! Checks a history that does not mark its final reads. Maelstrom does not in `g-set` and `kafka`,
//! and never in `history.txt`.
//!
//! A read that lacks an update may only be early. So it counts against the nodes only if they had
//! time to converge, or if no delay explains it.

use super::vanished;
use crate::histories::timeline::Timeline;
use faultline_foreign::{Fault, Finding, Operation, Verdict};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// How long Maelstrom lets the nodes rest between the end of the faults and the final reads.
const REST_NS: u64 = 10_000_000_000;

/// Marks the reads that count as final, adds a remark on them, and returns the verdict.
pub(super) fn check_unmarked(
    timeline: &Timeline<'_>,
    operations: &mut [Operation],
    check: impl Fn(&[Operation]) -> Verdict,
    remarks: &mut Vec<String>,
) -> Verdict {
    let updated_us = operations.iter().filter(|it| is_update(it)).map(Operation::last_us).max();
    let quiet_from_us = updated_us.map_or(0, |time| time + 1);
    let rested_us = end_of_rest_us(timeline, quiet_from_us);
    let which = mark_last_reads(operations, rested_us.unwrap_or(quiet_from_us));
    let verdict = check(operations);
    let Some(which) = which else { return verdict };
    let is_lag = |finding: &&Finding| matches!(finding.fault, Fault::Lost | Fault::WrongSum);
    if let Some(lag) = verdict.findings.iter().find(is_lag)
        && rested_us.is_none()
    {
        return check_without_rest(operations, check, lag);
    }
    let since = if rested_us.is_some() { "the pause of 10 s or more" } else { "the last update" };
    remarks.push(format!(
        "The history marks no read as final, so Faultline takes {which} after {since} to be final."
    ));
    verdict
}

fn is_update(operation: &Operation) -> bool {
    matches!(operation.kind(), "broadcast" | "add" | "send")
}

/// When the clients go on after the first rest since this time, in which there was neither an
/// operation nor a fault.
fn end_of_rest_us(timeline: &Timeline<'_>, from_us: u64) -> Option<u64> {
    let faultless_ns = timeline.file.faultless_from_ns().filter(|_| timeline.is_timed)?;
    let mut busy_ns = faultless_ns.max(timeline.calls.first()?.entry.details.time_ns?);
    for call in &timeline.calls {
        let asked_ns = call.entry.details.time_ns?;
        if call.at_us >= from_us && asked_ns.saturating_sub(busy_ns) >= REST_NS {
            return Some(call.at_us);
        }
        busy_ns = busy_ns.max(call.end.map_or(Some(asked_ns), |end| end.entry.details.time_ns)?);
    }
    None
}

/// Marks the last reads from this time on as final, and says which they are if there are any.
fn mark_last_reads(operations: &mut [Operation], from_us: u64) -> Option<&'static str> {
    // Jepsen does not name nodes, so there each process counts as one.
    let mut last_reads = BTreeMap::new();
    for (place, operation) in operations.iter().enumerate() {
        if matches!(operation.kind(), "read" | "poll") && operation.asked_us >= from_us {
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
            true => operation.kind() == "poll" && operation.asked_us >= from_us,
            false => places.contains(&place),
        };
        // Maelstrom's clients are replaced before their final polls. Ours go back to the start of
        // the logs themselves, and `history.txt` does not say in which poll.
        if is_own && operation.is_final && operation.request.get("offsets").is_none() {
            operation.request["offsets"] = json!({});
        }
    }
    Some(if is_log { "the polls" } else { "each client's last read" })
}

/// The verdict if a last read lags behind, and nothing shows that the nodes had time to converge.
fn check_without_rest(
    operations: &mut [Operation],
    check: impl Fn(&[Operation]) -> Verdict,
    lag: &Finding,
) -> Verdict {
    let impossible = impossible_counts(operations, &check);
    let losses = vanished::elements(operations);
    for (place, operation) in operations.iter_mut().enumerate() {
        operation.is_final = impossible.contains(&place);
    }
    let mut verdict = check(operations);
    // The only doubt of the checker that names no operation is that it lacks final reads.
    verdict.findings.retain(|it| it.fault != Fault::Undecided || it.operation.is_some());
    if impossible.is_empty() && losses.is_empty() {
        let text = format!(
            "The last reads lack an update, but the nodes may only be slow: the history marks no \
             read as final, and shows no pause of 10 s without faults before them. If the nodes \
             had time to converge, mark those reads with :final? true. {}",
            lag.text
        );
        verdict.add(Finding { fault: Fault::Undecided, text, ..lag.clone() });
    }
    vanished::report(&losses, operations, &mut verdict);
    verdict
}

/// The places of the last reads of a counter that are no sum of any of its additions.
fn impossible_counts(
    operations: &[Operation],
    check: impl Fn(&[Operation]) -> Verdict,
) -> BTreeSet<usize> {
    let mut unsure = operations.to_vec();
    for add in unsure.iter_mut().filter(|it| is_update(it) && it.result().is_some()) {
        add.reply = None;
    }
    let wrong_sums = check(&unsure).findings.into_iter().filter(|it| it.fault == Fault::WrongSum);
    wrong_sums.filter_map(|finding| finding.operation).collect()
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
