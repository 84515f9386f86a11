//! Histories of Maelstrom's other workloads. Their entries become the requests and replies that
//! they stand for, and the checker of `faultline test` checks those.

mod bodies;
mod final_reads;
mod vanished;

use super::timeline::{Call, Timeline};
use crate::Options;
use crate::history_file::{Entry, HistoryFile};
use faultline_foreign::recording::{Recording, shortened};
use faultline_foreign::{Fault, Operation, Plan, Verdict, Workload, check_history, excerpt};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// How many bytes of an operation, or of its result, a recording keeps.
const LABEL_BYTES_MAX: usize = 200;
/// How many operations a remark names.
const NAMED_MAX: usize = 8;
/// How many of the checker's remarks a recording repeats. The verdict's figures have them all.
const CHECKER_REMARKS_MAX: usize = 4;

/// Draws and checks a history, and gives its workload if it has one.
pub(super) fn record(
    file: &HistoryFile,
    options: &Options,
    recording: &mut Recording,
) -> Result<Option<Workload>, String> {
    let timeline = Timeline::of(file, file.entries())?;
    let lanes = super::draw(&timeline, recording, |call, end| line(&timeline, call, end));
    let (workload, places, mut operations) = match recognise(&timeline) {
        Ok(found) => found,
        Err(reason) => {
            recording.remarks.push(format!("There is no verdict, because {reason}."));
            return Ok(None);
        }
    };
    let mut plan = Plan::of(workload);
    let mut checked = format!("It is checked as Maelstrom's workload {}", workload.name());
    if workload.has_transactions() {
        let is_chosen = !options.consistency_models.is_empty();
        if is_chosen {
            plan.consistency_models.clone_from(&options.consistency_models);
        }
        let names: BTreeSet<&str> = plan.consistency_models.iter().map(|it| it.name()).collect();
        let noun = if names.len() == 1 { "model" } else { "models" };
        checked +=
            &format!(", against the consistency {noun} {}", Vec::from_iter(names).join(", "));
        if !is_chosen {
            checked += ". A history does not say which model its test asked for, and this is \
                        Maelstrom's default; faultline import --consistency-models chooses another";
        }
    }
    recording.remarks.push(checked + ".");
    let check = |operations: &[Operation]| check_history(&plan, operations, &timeline.demands(), 0);
    let is_marked = operations.iter().any(|operation| operation.is_final);
    let mut verdict = if workload.has_final_reads() && !is_marked && !file.is_cut_off() {
        final_reads::check_unmarked(&timeline, &mut operations, check, &mut recording.remarks)
    } else {
        check(&operations)
    };
    if !file.is_cut_off() {
        demand_successes(&operations, &mut verdict);
    }
    let has_sessions = plan.consistency_models.iter().any(|it| it.name().contains("session"));
    if timeline.lacks_calls && has_sessions && workload.has_transactions() {
        let text = "The history has no invocations, so the order of each client's transactions is \
                    not checked, although the consistency model demands it.";
        verdict.add(super::registers::at_end(Fault::Undecided, text.to_owned(), recording));
    }
    let silent_nodes = final_reads::silent_nodes(&timeline);
    if silent_nodes.is_empty() {
        recording.remarks.extend(missing_replies(&operations));
    }
    for node in silent_nodes {
        let text = format!("{} has not answered its final read.", excerpt(node));
        verdict.add(super::registers::at_end(Fault::Undecided, text, recording));
    }
    if workload.has_transactions() {
        let remarks = verdict.figures["workload"]["remarks"].as_array().into_iter().flatten();
        let remarks = remarks.filter_map(Value::as_str).take(CHECKER_REMARKS_MAX);
        recording.remarks.extend(remarks.map(str::to_owned));
    }
    super::point_at_lanes(&mut verdict, &lanes, |place| places[place]);
    recording.verdict = Some(verdict);
    Ok(Some(workload))
}

/// As in Maelstrom and in `faultline test`, a history is not valid if no request of some type has
/// succeeded. The checker leaves that undecided.
fn demand_successes(operations: &[Operation], verdict: &mut Verdict) {
    let served: BTreeSet<&str> =
        operations.iter().filter(|it| it.is_served()).map(Operation::kind).collect();
    for mut finding in std::mem::take(&mut verdict.findings) {
        let is_unserved = |place: usize| !served.contains(operations[place].kind());
        if finding.fault == Fault::Undecided && finding.operation.is_some_and(is_unserved) {
            finding.fault = Fault::Unavailable;
        }
        verdict.add(finding);
    }
}

/// A test demands these replies unless a fault excuses them, which a history does not show.
fn missing_replies(operations: &[Operation]) -> Option<String> {
    let is_demanded = |it: &&Operation| it.kind() == "echo" || it.is_final;
    let count = operations.iter().filter(is_demanded).filter(|it| it.result().is_none()).count();
    (count > 0).then(|| {
        format!(
            "Echoes or final reads that have no result: {count}. This verdict leaves them out, but \
             faultline test may call a test with them not valid."
        )
    })
}

/// The line of a call or of its end, with the words that the clients' view shows.
fn line(timeline: &Timeline<'_>, call: &Call<'_>, end: Option<&Entry>) -> Value {
    let function = if call.function().is_empty() { "txn" } else { call.function() };
    let (function, asked) = (excerpt(function), bodies::brief(timeline.value(call.entry)));
    let label = |value: &str| shortened(format!("{function} {value}").trim(), LABEL_BYTES_MAX);
    let Some(end) = end else {
        return json!({ "type": "invoke", "f": function, "label": label(&asked) });
    };
    let told = call.result().map(|it| bodies::brief(timeline.value(it))).unwrap_or_default();
    let label = match told {
        _ if told.is_empty() || told == asked => label(&asked),
        // A transaction is answered with a copy of itself, in which its reads are filled in.
        _ if asked.starts_with("[[") => label(&told),
        _ => label(format!("{asked} → {told}").trim()),
    };
    json!({ "type": end.content.kind, "f": function, "label": label })
}

/// The workload, and its operations with the places of their calls. The error says why the history
/// cannot be checked.
fn recognise(timeline: &Timeline<'_>) -> Result<(Workload, Vec<usize>, Vec<Operation>), String> {
    let functions: BTreeSet<&str> = timeline.calls.iter().map(Call::function).collect();
    let workload = workload(timeline, &functions);
    // The example of Elle's paper names no process, but runs one transaction at a time.
    let is_in_turn = workload.is_some_and(Workload::has_transactions)
        && timeline.calls.is_sorted_by(|one, next| one.end.is_some_and(|it| it.at_us < next.at_us));
    if timeline.file.lacks_processes && !timeline.lacks_calls && !is_in_turn {
        return Err("its entries name no process, so it is only a guess which reply belongs to \
                    which call"
            .to_owned());
    }
    let unknown = || {
        if functions.iter().eq(&["read"]) {
            return "it has only reads, which do not show what its workload is".to_owned();
        }
        let names = functions.iter().take(NAMED_MAX).map(|name| match *name {
            "" => "one without a name".to_owned(),
            name => excerpt(name),
        });
        format!(
            "its operations ({}) and their values are not those of a register, or of one of \
             Maelstrom's workloads",
            names.collect::<Vec<_>>().join(", ")
        )
    };
    let workload = workload.ok_or_else(unknown)?;
    let (mut places, mut operations) = (Vec::new(), Vec::new());
    // A client of kafka that crashes is only replaced by another process.
    for (place, call) in timeline.calls.iter().enumerate().filter(|it| it.1.function() != "crash") {
        let (request, reply) = bodies::of(timeline, call, workload).ok_or_else(|| {
            let (line, name) = (call.entry.line, workload.name());
            format!(
                "the operation in line {line} does not have the form of Maelstrom's workload {name}"
            )
        })?;
        places.push(place);
        let mut operation = timeline.operation(call, request, reply);
        // The findings about logs name a client and its node in one sentence.
        if workload == Workload::Kafka && operation.node == operation.client {
            operation.node = format!("the node of {}", operation.client);
        }
        operations.push(operation);
    }
    Ok((workload, places, operations))
}

fn workload(timeline: &Timeline<'_>, functions: &BTreeSet<&str>) -> Option<Workload> {
    const OF_KAFKA: [&str; 6] =
        ["send", "poll", "assign", "crash", "commit_offsets", "list_committed_offsets"];
    let has_only = |names: &[&str]| functions.iter().all(|name| names.contains(name));
    let asked = |name: &'static str| {
        let calls = timeline.calls.iter().filter(move |call| call.function() == name);
        calls.map(|call| timeline.value(call.entry))
    };
    let reads = timeline.calls.iter().filter(|call| call.function() == "read");
    let first_read =
        reads.filter_map(Call::result).map(|it| timeline.value(it)).find(|it| !it.is_null());
    if has_only(&["echo"]) {
        Some(Workload::Echo)
    } else if has_only(&["generate"]) {
        Some(Workload::UniqueIds)
    } else if has_only(&["read"]) {
        // Only our own files tell by the reply.
        first_read.filter(|it| it["type"] == "read_ok").map(|reply| match &reply["value"] {
            _ if reply.get("messages").is_some() => Workload::Broadcast,
            Value::Number(_) => Workload::GCounter,
            _ => Workload::GSet,
        })
    } else if has_only(&["broadcast", "read"]) {
        Some(Workload::Broadcast)
    } else if has_only(&["add", "read"]) {
        let is_negative =
            |add: Value| add.get("delta").unwrap_or(&add).as_i64().is_some_and(i64::is_negative);
        let is_set = match asked("add").next().filter(Value::is_object) {
            Some(request) => request.get("element").is_some(),
            None => first_read.is_some_and(|value| value.is_array()),
        };
        Some(match is_set {
            true => Workload::GSet,
            false if asked("add").any(is_negative) => Workload::PnCounter,
            false => Workload::GCounter,
        })
    } else if has_only(&OF_KAFKA) {
        Some(Workload::Kafka)
    } else if has_only(&["txn", ""]) {
        Some(kind_of_transactions(timeline))
    } else {
        None
    }
}

/// The first write or append tells. If there is none, the reads do.
fn kind_of_transactions(timeline: &Timeline<'_>) -> Workload {
    let mut kind = Workload::TxnRwRegister;
    for call in &timeline.calls {
        let value = timeline.value(call.result().unwrap_or(call.entry));
        for step in value.get("txn").unwrap_or(&value).as_array().into_iter().flatten() {
            match bodies::step_name(&step[0]) {
                Some("append") => return Workload::TxnListAppend,
                Some("w") => return Workload::TxnRwRegister,
                _ if step[2].is_array() => kind = Workload::TxnListAppend,
                _ => {}
            }
        }
    }
    kind
}
