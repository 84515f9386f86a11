//! Histories of registers and key-value stores, with the verdict of `faultline linearize`.

use super::timeline::{Call, Timeline};
use crate::history_file::{Doubt, Entry, HistoryFile, PairEvidence};
use crate::text::capitalised;
use faultline_check::{LineKind, Model, OpFunction, Verdict as Order, check};
use faultline_foreign::recording::Recording;
use faultline_foreign::{
    Demands, Evidence, Fault, Finding, Operation, Plan, Verdict, Workload, check_history,
    error_body, error_code, excerpt,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// After how many steps the check gives up: about a second.
const STEPS_MAX: u64 = 20_000_000;

/// Whether all operations of a history are on registers or on the keys of a store.
pub(super) fn are_in(file: &HistoryFile) -> bool {
    let entries = || file.entries().iter().map(|entry| &entry.content);
    let calls = || entries().filter(|line| line.kind == LineKind::Invoke);
    // Sets, counters and banks are read too, and Jepsen's other tests call transactions `read`.
    let is_collection = |value: &Value| value.is_array() || value.is_object();
    let only_reads_collections = calls().all(|call| call.function == Some(OpFunction::Read))
        && entries().all(|line| line.key.is_none())
        && entries().any(|line| line.value.as_ref().is_some_and(is_collection))
        && file.pair_evidence() != PairEvidence::Strong;
    let lacks_operation = calls().all(|call| call.function.is_none());
    let is_known =
        |entry: &Entry| entry.content.function.is_some() || entry.details.function.is_empty();
    !file.lacks_processes
        && !only_reads_collections
        && !lacks_operation
        && file.entries().iter().all(is_known)
}

pub(super) fn record(file: &HistoryFile, recording: &mut Recording) -> Result<(), String> {
    let is_of_store = |it: &Entry| {
        matches!(it.content.function, Some(OpFunction::Get | OpFunction::Put | OpFunction::Append))
    };
    let is_store = file.entries().iter().any(is_of_store);
    let meaning = file.interpretation(if is_store { Model::KeyValue } else { Model::Register });
    let order = check(&file.history(&meaning).map_err(|error| error.to_string())?, STEPS_MAX);
    let entries = file.lines(&meaning).map_err(|error| error.to_string())?;
    let timeline = Timeline::of(file, &entries)?;
    let lanes = super::draw(&timeline, recording, |call, end| {
        let mut line = end.unwrap_or(call.entry).content.clone();
        for value in [&mut line.key, &mut line.value].into_iter().flatten() {
            *value = timeline.plain(Some(value));
        }
        json!(line)
    });
    let doubts = file.doubts(&meaning, &order.verdict, STEPS_MAX, &[]);
    let ambiguity = file.ambiguity(&doubts).map(sentence);
    let doubts = doubts.iter().map(sentence);
    let mut verdict = Verdict::default();
    match &order.verdict {
        Order::Linearizable => {
            recording.remarks.extend(doubts);
            // Our own test is not valid then, whereas Knossos accepts such a history.
            // Only our JSON names clients; other tools name nodes too.
            let is_own = entries[0].details.client.is_some() && !file.is_cut_off();
            match without_success(&timeline) {
                Some(text) if is_own => verdict.add(at_end(Fault::Unavailable, text, recording)),
                text => recording.remarks.extend(text),
            }
        }
        Order::Unknown => {
            let text = "The check has given up; faultline linearize can take more steps.";
            verdict.add(at_end(Fault::Undecided, text.to_owned(), recording));
        }
        Order::NotLinearizable { .. } if let Some(text) = ambiguity => {
            verdict.add(at_end(Fault::Undecided, text, recording));
        }
        Order::NotLinearizable { lines, key, .. } => {
            let key = timeline.plain(serde_json::from_str(key).ok().as_ref());
            let data = match key {
                Value::Null => "the data".to_owned(),
                key => format!("key {}", excerpt(&key.to_string())),
            };
            let line = file.lines_of(*lines).0;
            let text =
                format!("No single copy of {data} could give all the replies up to line {line}.");
            let text = [text].into_iter().chain(doubts).collect::<Vec<_>>().join(" ");
            blame(&timeline, *lines, text, &mut verdict);
        }
    }
    super::point_at_lanes(&mut verdict, &lanes, |place| place);
    recording.verdict = Some(verdict);
    Ok(())
}

pub(super) fn at_end(fault: Fault, text: String, recording: &Recording) -> Finding {
    let at_us = recording.events.last().map_or(0, |event| event.at_us);
    Finding { fault, text, at_us, node: None, operation: None, contradicts: None }
}

/// A sentence if some kind of operation has never succeeded.
fn without_success(timeline: &Timeline<'_>) -> Option<String> {
    let is_served = |call: &&Call<'_>| {
        let end = call.end.map(|end| &end.entry.content);
        let is_mismatch = end.is_some_and(|it| it.kind == LineKind::Fail && it.error.is_none());
        call.result().is_some() || (call.function() == "cas" && is_mismatch)
    };
    let served: BTreeSet<&str> =
        timeline.calls.iter().filter(is_served).map(Call::function).collect();
    let unserved = timeline.calls.iter().find(|call| !served.contains(call.function()))?;
    let name = if served.is_empty() { "operation" } else { unserved.function() };
    Some(format!("The history is linearizable, but no {name} in it has succeeded."))
}

fn sentence(doubt: &Doubt) -> String {
    let text = capitalised(&doubt.text);
    match doubt.option {
        Some(option) => format!("{text} ({option} is an option of faultline linearize)."),
        None => text + ".",
    }
}

/// Adds the finding about the last reply among so many entries.
fn blame(timeline: &Timeline<'_>, entries: u32, text: String, verdict: &mut Verdict) {
    let ends = timeline.calls.iter().enumerate().filter_map(|(place, it)| Some((place, it.end?)));
    let last = ends.filter(|(_, end)| end.entry.number <= entries).max_by_key(|it| it.1.at_us);
    let (operation, at_us) = (last.map(|it| it.0), last.map_or(0, |it| it.1.at_us));
    let fault = Fault::NotLinearizable;
    let finding = Finding { fault, text, at_us, node: None, operation, contradicts: None };
    match evidence(timeline, at_us) {
        Some((shown, evidence)) if shown.operation == operation => {
            verdict.add_showing(Finding { contradicts: shown.contradicts, ..finding }, || evidence);
        }
        _ => verdict.add(finding),
    }
}

/// What the checker of `lin-kv` finds and shows in the history up to a time. It knows no `append`.
fn evidence(timeline: &Timeline<'_>, until_us: u64) -> Option<(Finding, Evidence)> {
    let calls = timeline.calls.iter().take_while(|call| call.at_us <= until_us);
    let operations = calls.map(|call| operation(timeline, call, until_us));
    let operations: Vec<Operation> = operations.collect::<Option<_>>()?;
    let demands = Demands { steps_max: STEPS_MAX, ..timeline.demands() };
    let verdict = check_history(&Plan::of(Workload::LinKv), &operations, &demands, 0);
    let finding = verdict.findings.iter().find(|it| it.fault == Fault::NotLinearizable)?;
    Some((finding.clone(), verdict.evidence_of(finding)?))
}

/// A call as a request of `lin-kv`, with its reply if that has come by this time.
fn operation(timeline: &Timeline<'_>, call: &Call<'_>, until_us: u64) -> Option<Operation> {
    let (asked, value) = (&call.entry.content, timeline.value(call.entry));
    // The clients' view calls a register without a key x.
    let key = asked.key.as_ref().map_or(json!("x"), |key| timeline.plain(Some(key)));
    let (kind, mut request) = match asked.function? {
        OpFunction::Read | OpFunction::Get => ("read", json!({})),
        OpFunction::Write | OpFunction::Put => ("write", json!({ "value": value })),
        OpFunction::Cas => ("cas", json!({ "from": value[0], "to": value[1] })),
        OpFunction::Append => return None,
    };
    (request["type"], request["key"]) = (kind.into(), key);
    let end = call.end.filter(|end| end.at_us <= until_us);
    let reply = end.and_then(|end| match end.entry.content.kind {
        LineKind::Ok => {
            Some(json!({ "type": format!("{kind}_ok"), "value": timeline.value(end.entry) }))
        }
        LineKind::Fail if kind == "cas" && end.entry.content.error.is_none() => {
            Some(error_body(error_code::PRECONDITION_FAILED, ""))
        }
        LineKind::Fail => Some(error_body(error_code::UNAVAILABLE, "")),
        LineKind::Invoke | LineKind::Info => None,
    });
    let ended_us = end.map(|end| end.at_us);
    Some(Operation { ended_us, ..timeline.operation(call, request, reply) })
}
