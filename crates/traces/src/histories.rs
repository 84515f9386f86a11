//! Histories of Jepsen: what clients asked and were told, without any message.

use crate::history_file::{HistoryFile, Interpretation, PairEvidence, TimedLine};
use crate::{Imported, Nodes};
use faultline_check::{HistoryLine, LineKind, Model, OpFunction, Verdict as Order, check};
use faultline_foreign::recording::{Action, Class, Event, Recording};
use faultline_foreign::{Fault, Finding, Verdict, excerpt};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// After how many steps the check gives up: about a second.
const STEPS_MAX: u64 = 20_000_000;
/// The time from one entry to the next, where they have no times.
const STEP_US: u64 = 10_000;
/// Up to so many processes each have a node of their own.
const OWN_NODES_MAX: usize = 16;

pub(crate) fn import(text: &str, title: &str) -> Result<Imported, String> {
    let file = HistoryFile::read(text).map_err(|error| error.to_string())?;
    let as_registers = file.interpretation(Model::Register);
    let is_of_store = |it: &TimedLine| {
        matches!(it.content.function, Some(OpFunction::Get | OpFunction::Put | OpFunction::Append))
    };
    let lines = |meaning: &Interpretation| file.lines(meaning).map_err(|error| error.to_string());
    let is_store = lines(&as_registers)?.iter().any(is_of_store);
    let meaning = if is_store { file.interpretation(Model::KeyValue) } else { as_registers };
    let lines = lines(&meaning)?;
    if lines.is_empty() {
        return Err("the history has no operations of clients".to_owned());
    }
    let order = check(&file.history(&meaning).map_err(|error| error.to_string())?, STEPS_MAX);
    let mut recording = Recording::new(title, "jepsen");
    recording.is_timed = lines.iter().all(|line| line.time_ns.is_some());
    recording.remarks.push("A history has what the clients saw, and no messages.".to_owned());
    record(&lines, &mut recording)?;
    let mut verdict = Verdict::default();
    let (fault, place, text) = match order.verdict {
        Order::Linearizable => (None, 0, String::new()),
        Order::Unknown => {
            let text = "The check has given up; faultline linearize can take more steps.";
            (Some(Fault::Undecided), lines.len() - 1, text.to_owned())
        }
        Order::NotLinearizable { lines: count, key, .. } => {
            let place = lines.partition_point(|line| line.number <= count).saturating_sub(1);
            let data =
                if key.is_empty() { "the data".into() } else { format!("key {}", excerpt(&key)) };
            let text = format!(
                "No single copy of {data} could give all the replies up to line {}.{}",
                file.lines_of(count).0,
                doubt(&file, &meaning)
            );
            (Some(Fault::NotLinearizable), place, text)
        }
    };
    if let (Some(fault), Event { at_us, action: Action::Operation { node, .. } }) =
        (fault, &recording.events[place])
    {
        let (at_us, node) = (*at_us, Some(recording.nodes[*node as usize].name.clone()));
        verdict.add(Finding { fault, text, at_us, node, operation: None, contradicts: None });
    }
    recording.verdict = Some(verdict);
    Ok(Imported { recording, events: lines.len(), runs: 1 })
}

/// A sentence, if the history would be linearizable under another reading.
fn doubt(file: &HistoryFile, meaning: &Interpretation) -> &'static str {
    let is_right = |other: Interpretation| {
        file.history(&other).is_ok_and(|it| check(&it, STEPS_MAX).verdict == Order::Linearizable)
    };
    let may_have_keys = !meaning.pairs_have_keys && file.pair_evidence() != PairEvidence::None;
    if may_have_keys && is_right(Interpretation { pairs_have_keys: true, ..meaning.clone() }) {
        " It could, if each list of two is a key and its value."
    } else if is_right(Interpretation { initial: Some(json!(0)), ..meaning.clone() }) {
        " It could, if it held 0 at first."
    } else {
        ""
    }
}

/// An event for each line. Jepsen replaces a process whose operation ends without a result, so of
/// many processes a new one takes the node of one that has ended.
fn record(lines: &[TimedLine], recording: &mut Recording) -> Result<(), String> {
    let processes: BTreeSet<u64> = lines.iter().map(|line| line.content.process).collect();
    let shares_nodes = processes.len() > OWN_NODES_MAX;
    let (mut nodes, mut node_of, mut free) = (Nodes::default(), BTreeMap::new(), Vec::new());
    if !shares_nodes {
        for process in &processes {
            nodes.place(&format!("process {process}"), Class::Client)?;
        }
    }
    let first_ns = lines[0].time_ns.unwrap_or(0);
    let mut at_us = 0;
    for TimedLine { time_ns, content, .. } in lines {
        let HistoryLine { process, kind, .. } = *content;
        let node = match node_of.get(&process).copied().or_else(|| free.pop()) {
            Some(node) => node,
            None if shares_nodes => {
                nodes.place(&format!("client {}", nodes.list.len()), Class::Client)?
            }
            None => nodes.place(&format!("process {process}"), Class::Client)?,
        };
        node_of.insert(process, node);
        if shares_nodes && kind == LineKind::Info {
            free.extend(node_of.remove(&process));
        }
        // The order of the lines decides, so no two have the same time.
        at_us = match time_ns.filter(|_| recording.is_timed) {
            Some(time_ns) => (time_ns.saturating_sub(first_ns) / 1_000).max(at_us + 1),
            None => at_us + STEP_US,
        };
        let line = serde_json::to_value(content).expect("a line of a history has a form in JSON");
        recording.events.push(Event { at_us, action: Action::Operation { node, line } });
    }
    if nodes.list.len() < processes.len() {
        let remark = "A process that replaces another is drawn as the same client.";
        recording.remarks.push(remark.to_owned());
    }
    recording.nodes = nodes.list;
    Ok(())
}
