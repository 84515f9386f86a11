//! The operations of a recording's clients. Their keys and values may be any JSON, and they were
//! checked as a whole already, so they do not pass through the simulator's history.

use super::script::{Deed, Script};
use crate::base::client_operation::{
    ClientOperation, Linearizability, OperationResult, label, short,
};
use crate::catalogue::words::say;
use faultline_check::OpFunction;
use faultline_code::one_line;
use faultline_foreign::recording::shortened;
use faultline_foreign::{Fault, Validity};
use faultline_kernel::{NodeId, Time};
use faultline_sim::Party;
use serde_json::Value;

/// How many bytes of a call, and of what it has read, are shown.
const LABEL_BYTES_MAX: usize = 40;

/// The operations, in the order of their calls.
#[derive(Default)]
pub struct Operations {
    all: Vec<Operation>,
    /// For each member, the one that it has open.
    open: Vec<Option<u32>>,
    /// Whether some are not on registers, so that linearizability says nothing about them.
    pub has_other_kinds: bool,
}

struct Operation {
    client: NodeId,
    from: Time,
    key: String,
    is_read: bool,
    call: String,
    /// For an operation that is not on a register: its label once it has ended.
    ended_label: Option<String>,
    /// When and how it ends, and what it has read.
    end: Option<(Time, OperationResult, Option<String>)>,
}

impl Operations {
    /// Whether the recording has no operation.
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Takes a line of a history. One that ends no call is no deed.
    pub(super) fn add(&mut self, client: NodeId, at_us: u64, line: &Value) -> Option<Deed> {
        self.open.resize(self.open.len().max(client.index() + 1), None);
        let result = match line["type"].as_str()? {
            "invoke" => {
                let function = match line["f"].as_str().unwrap_or_default() {
                    "write" | "put" => OpFunction::Write,
                    "cas" => OpFunction::Cas,
                    "append" => OpFunction::Append,
                    _ => OpFunction::Read,
                };
                let key = &key_of(line);
                let own_label = line["label"].as_str().map(one_line);
                let is_read = function == OpFunction::Read && own_label.is_none();
                self.has_other_kinds |= own_label.is_some();
                let call = own_label
                    .unwrap_or_else(|| label(Some(function), Some(key), line.get("value")));
                let place = self.all.len() as u32;
                self.all.push(Operation {
                    client,
                    from: Time(at_us),
                    key: shortened(&short(key), LABEL_BYTES_MAX),
                    is_read,
                    call: shortened(&call, LABEL_BYTES_MAX),
                    ended_label: None,
                    end: None,
                });
                self.open[client.index()] = Some(place);
                return Some(Deed::Call(place));
            }
            "ok" => OperationResult::Done,
            "fail" => OperationResult::Failed,
            _ => OperationResult::Unknown,
        };
        let place = self.open[client.index()].take()?;
        let operation = &mut self.all[place as usize];
        let has_read = operation.is_read && result == OperationResult::Done;
        let read = has_read.then(|| shortened(&short(&line["value"]), LABEL_BYTES_MAX));
        operation.end = Some((Time(at_us), result, read));
        let own_label = line["label"].as_str();
        operation.ended_label = own_label.map(|it| shortened(&one_line(it), 2 * LABEL_BYTES_MAX));
        Some(Deed::End(place))
    }

    /// An operation in a few letters, with what it has read if it has ended.
    pub(super) fn label(&self, place: u32, has_ended: bool) -> String {
        match &self.all[place as usize] {
            Operation { ended_label: Some(label), .. } if has_ended => label.clone(),
            Operation { call, end: Some((.., Some(read))), .. } if has_ended => {
                [call, " → ", read].concat()
            }
            operation => operation.call.clone(),
        }
    }

    /// What follows the name of its client in the sentence about its call, or its end.
    pub(super) fn words(&self, place: u32, has_ended: bool) -> String {
        let operation = &self.all[place as usize];
        let id = match operation.end.as_ref().filter(|_| has_ended).map(|end| end.1) {
            None if operation.is_read => "recording-reads",
            None => "recording-calls",
            Some(OperationResult::Done) => "recording-done",
            Some(_) if operation.is_read => "recording-unread",
            Some(OperationResult::Failed) => "recording-failed",
            Some(_) => "recording-unknown",
        };
        say(id, &[("operation", self.label(place, has_ended).into())])
    }
}

/// A history of one register names no key, and a bare number would be taken for a value.
fn key_of(line: &Value) -> Value {
    match &line["key"] {
        Value::Null => "x".into(),
        Value::Number(number) => format!("k{number}").into(),
        key => key.clone(),
    }
}

/// The last operations up to a time, and the verdict by then.
pub fn shown(script: &Script, now: Time, most: usize) -> (Vec<ClientOperation>, Linearizability) {
    let (all, verdict) = (&script.operations.all, script.recording.verdict.as_ref());
    let findings = || verdict.into_iter().flat_map(|verdict| &verdict.findings);
    let wrong_at =
        findings().find(|it| it.fault == Fault::NotLinearizable).map(|it| Time(it.at_us));
    let count = all.partition_point(|operation| operation.from <= now);
    let shows_fault = |time: Time| match script.operations.has_other_kinds {
        true => findings().any(|it| it.fault != Fault::Undecided && it.at_us == time.0),
        false => Some(time) == wrong_at,
    };
    let is_culprit =
        |it: &Operation| it.end.as_ref().is_some_and(|end| shows_fault(end.0) && end.0 <= now);
    let operation = |place: usize| {
        let Operation { client, from, end, .. } = &all[place];
        let end = end.as_ref().filter(|end| end.0 <= now);
        let (event, name) = (place as u32, &script.members[client.index()].name);
        ClientOperation {
            client: Party::Node(*client),
            process: client.0.into(),
            from: *from,
            until: end.map(|end| end.0),
            label: script.operations.label(event, end.is_some()),
            sentence: [name, " ", &script.operations.words(event, false)].concat(),
            result: match end {
                _ if is_culprit(&all[place]) => OperationResult::Contradicts,
                Some(end) => end.1,
                None => OperationResult::Unknown,
            },
            event,
        }
    };
    // A test that fails for another reason lists the keys that are wrong, though there are none.
    let was_decided = verdict.is_some_and(|it| {
        it.validity == Validity::Valid
            || it.figures.get("workload").is_some_and(|it| it.get("failures").is_some())
    });
    let linearizability = match wrong_at {
        Some(time) if time <= now => {
            let before = all[..all.partition_point(|it| it.from <= time)].iter().rev();
            let key = before.into_iter().find(|it| is_culprit(it)).map(|it| it.key.clone());
            Linearizability::Broken(key.unwrap_or_default())
        }
        None if !was_decided => Linearizability::Undecided,
        _ => Linearizability::Holds,
    };
    ((count.saturating_sub(most)..count).map(operation).collect(), linearizability)
}
