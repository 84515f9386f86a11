//! What holds for every workload: how many requests succeed, and at the cost of how many messages.

use super::summary::Summary;
use super::{Check, Demands};
use crate::message::excerpt;
use crate::operation::{Operation, Outcome};
use crate::verdict::Fault;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

pub(super) fn check(check: &mut Check<'_>, demands: &Demands, server_messages: u64) {
    let (history, summaries) = (check.history, check.summaries);
    let mut by_kind: BTreeMap<&str, Vec<&Summary<'_>>> = BTreeMap::new();
    for summary in summaries {
        by_kind.entry(summary.kind).or_default().push(summary);
    }
    let mut works = !history.is_empty();
    if !works {
        check.report(Fault::Undecided, "No client has asked for anything.".to_owned());
    }
    for (kind, operations) in &by_kind {
        // Maelstrom passes a log whose committed offsets are never listed; it gets a remark.
        if *kind != "list_committed_offsets" && !operations.iter().any(|it| it.is_served) {
            works = false;
            let first = summaries.iter().position(|it| it.kind == *kind).unwrap_or(0);
            let text = format!("No {kind} has succeeded. {}", why_not(&history[first]));
            check.blame(Fault::Undecided, first, None, text);
        }
    }
    let mut stats = counts(&summaries.iter().collect::<Vec<_>>());
    let each = by_kind.iter().map(|(kind, operations)| ((*kind).to_owned(), counts(operations)));
    stats["by-f"] = each.collect::<Map<_, _>>().into();
    stats["valid?"] = works.into();
    check.verdict.figures.insert("stats".to_owned(), stats);
    check_availability(check, demands.availability_ppm);
    let count = history.len() as u64;
    if let Some(allowed) = demands.messages_per_operation_max
        && server_messages > allowed.saturating_mul(count)
    {
        let text = format!(
            "The nodes have sent {server_messages} messages for {count} operations; \
             the limit is {allowed} per operation."
        );
        check.report(Fault::TooCostly, text);
    }
}

fn why_not(operation: &Operation) -> String {
    let Operation { node, client, reply, .. } = operation;
    // A history of Jepsen names no nodes, so the client stands for its node.
    match reply {
        Some(reply) if node == client => {
            format!("The reply to {client} is {}.", excerpt(&reply.to_string()))
        }
        None if node == client => format!("There was no reply to {client}."),
        Some(reply) => format!("{node} answers {client} with {}.", excerpt(&reply.to_string())),
        None => format!("{client} has had no reply from {node}."),
    }
}

fn counts(operations: &[&Summary<'_>]) -> Value {
    let count = |outcome| operations.iter().filter(|it| it.outcome == outcome).count();
    json!({
        "count": operations.len(),
        "ok-count": count(Outcome::Ok),
        "fail-count": count(Outcome::Failed),
        "info-count": count(Outcome::Unknown),
    })
}

fn check_availability(check: &mut Check<'_>, demanded_ppm: u32) {
    let (history, summaries) = (check.history, check.summaries);
    let (count, served) = (history.len(), summaries.iter().filter(|it| it.is_served).count());
    let is_enough = served as u64 * 1_000_000 >= count as u64 * u64::from(demanded_ppm);
    if let Some(first) = summaries.iter().position(|it| !it.is_served).filter(|_| !is_enough) {
        let needed = (count as u64 * u64::from(demanded_ppm)).div_ceil(1_000_000);
        let why = why_not(&history[first]);
        let text = format!("Of {count} requests {served} have succeeded, and {needed} must. {why}");
        check.blame(Fault::Unavailable, first, None, text);
    }
    let fraction = if count == 0 { 1.0 } else { served as f64 / count as f64 };
    let figures = json!({ "valid?": is_enough, "ok-fraction": fraction });
    check.verdict.figures.insert("availability".to_owned(), figures);
}
