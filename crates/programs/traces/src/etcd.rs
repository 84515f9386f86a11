//! Traces that etcd's Raft library writes for validation against its TLA+ specification. Each line
//! has an event, the state of its node, and the message that it sends or receives.

use crate::recognition::has_key;
use crate::spans::values::{field, text};
use crate::text::{LeftOut, mended_json};
use crate::{Imported, Nodes, times};
use faultline_foreign::recording::{
    Action, Class, EVENTS_MAX, Event, NAME_BYTES_MAX, Recording, shortened,
};
use serde_json::Value;
use std::collections::BTreeMap;

/// The fields of a message, apart from its type and its ends.
const MESSAGE_FIELDS: [&str; 7] =
    ["term", "entries", "index", "logTerm", "commit", "reject", "rejectHint"];

struct Entry {
    time: String,
    node: String,
    name: String,
    /// Such as `leader, term 2`.
    role_and_term: String,
    /// Such as `log 6, commit 5`.
    progress: String,
    message: Option<Message>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Message {
    from: String,
    to: String,
    kind: String,
    text: String,
}

/// When messages with the same content were sent and received, in ascending order.
#[derive(Default)]
struct Copies {
    sent_us: Vec<u64>,
    received_us: Vec<u64>,
}

pub(crate) fn is_trace(head: &str) -> bool {
    ["name", "nid", "role"].iter().all(|key| has_key(head, key))
}

pub(crate) fn import(text: &str, title: &str) -> Result<Imported, String> {
    let mut recording = Recording::new(title, "etcd");
    let entries = read(&mended_json(text), &mut recording.remarks)?;
    let mut nodes = Nodes::sorted(entries.iter().map(|entry| (&*entry.node, Class::Server)))?;
    let stamps: Vec<_> = entries.iter().map(|entry| (&*entry.time, &*entry.node)).collect();
    let (mut states, mut messages) = (BTreeMap::new(), BTreeMap::<_, Copies>::new());
    for (index, at_us) in times::schedule(&stamps, &mut recording) {
        let Entry { node, name, role_and_term, progress, message, .. } = &entries[index];
        let node = nodes.place(node, Class::Server)?;
        let state = (role_and_term, progress);
        let has_changed = states.insert(node, state) != Some(state);
        // `Ready` only says that the application has collected the node's output.
        if has_changed || (message.is_none() && name != "Ready") {
            let text = format!("{role_and_term}, {progress}: {name}");
            recording.events.push(Event { at_us, action: Action::Log { node, text } });
        }
        if let Some(message) = message {
            let copies = messages.entry(message).or_default();
            if name.starts_with("Send") {
                copies.sent_us.push(at_us);
            } else {
                copies.received_us.push(at_us - 1);
            }
        }
    }
    add_messages(&messages, &mut nodes, &mut recording)?;
    recording.events.sort_by_key(|event| event.at_us);
    recording.nodes = nodes.list;
    Ok(Imported { recording, events: entries.len(), runs: 1 })
}

fn read(text: &str, remarks: &mut Vec<String>) -> Result<Vec<Entry>, String> {
    let (mut entries, mut skipped) = (Vec::new(), LeftOut::default());
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        match Entry::read(line) {
            Some(entry) => entries.push(entry),
            None => skipped.add(number),
        }
        if entries.len() > EVENTS_MAX {
            return Err(format!("line {number}: a trace has at most {EVENTS_MAX} events"));
        }
    }
    if entries.is_empty() {
        let problem = "a trace of etcd's Raft needs one whole JSON event on each line; jq -c . \
                       converts indented JSON to that, and jq -c '.[]' a list";
        return Err(problem.to_owned());
    }
    remarks.extend(skipped.remark("there is no whole Raft event"));
    Ok(entries)
}

fn add_messages(
    messages: &BTreeMap<&Message, Copies>,
    nodes: &mut Nodes,
    recording: &mut Recording,
) -> Result<(), String> {
    let (mut lost, mut unsent, mut early) = (0, 0, 0);
    for (Message { from, to, kind, text }, copies) in messages {
        let (node, to) = (nodes.place(from, Class::Server)?, nodes.place(to, Class::Server)?);
        let arrivals = copies.arrivals();
        lost += copies.sent_us.len() - arrivals.len();
        unsent += copies.received_us.len() - arrivals.len();
        early += arrivals.iter().filter(|(sent, received)| received < sent).count();
        for &at_us in &copies.sent_us {
            let arrives_us = arrivals.get(&at_us).map(|time| (at_us + 1).max(*time));
            let (kind, text) = (kind.clone(), text.clone());
            let action = Action::Send { node, to, kind, text, arrives_us };
            recording.events.push(Event { at_us, action });
        }
    }
    for (count, what) in [
        (lost, "Messages that are drawn as lost, because the trace does not show them arrive"),
        (unsent, "Messages that are not drawn, because the trace does not show them being sent"),
        (early, "Messages that are drawn as taking no time, because the nodes' clocks disagree"),
    ] {
        recording.remarks.extend((count > 0).then(|| format!("{what}: {count}.")));
    }
    Ok(())
}

impl Entry {
    fn read(line: &str) -> Option<Self> {
        let (prefix, json) = line.split_at(line.find('{')?);
        let record: Value = serde_json::from_str(json.trim_end().trim_end_matches(',')).ok()?;
        let event = record.get("event").unwrap_or(&record);
        let short = |value: &Value| shortened(&text(value), NAME_BYTES_MAX);
        let role = short(event.get("role")?).trim_start_matches("State").to_lowercase();
        let (state, body) = (&event["state"], &event["msg"]);
        let is_set = |key: &&str| !(body[key].is_null() || body[key] == 0 || body[key] == false);
        let fields = MESSAGE_FIELDS.into_iter().filter(is_set);
        let fields: Vec<_> = fields.map(|key| format!("{key} {}", short(&body[key]))).collect();
        Some(Self {
            time: match field(&record, &["ts", "time", "timestamp"]) {
                Value::Null => prefix.split_whitespace().next().unwrap_or_default().to_owned(),
                time => text(time),
            },
            node: short(event.get("nid")?),
            name: short(event.get("name")?),
            role_and_term: format!("{role}, term {}", short(&state["term"])),
            progress: format!("log {}, commit {}", short(&event["log"]), short(&state["commit"])),
            message: body.get("from").zip(body.get("to")).map(|(from, to)| Message {
                from: short(from),
                to: short(to),
                kind: short(&body["type"]),
                text: fields.join(", "),
            }),
        })
    }
}

impl Copies {
    /// The time of each arrival, by the time of its send. Messages have no ids, so equal ones are
    /// assumed to arrive in order. If some are lost, those sent last before an arrival count as
    /// delivered: otherwise one lost heartbeat would make all later ones look slow.
    fn arrivals(&self) -> BTreeMap<u64, u64> {
        let mut sends = self.sent_us.iter().copied().peekable();
        if self.sent_us.len() == self.received_us.len() {
            return sends.zip(self.received_us.iter().copied()).collect();
        }
        let (mut in_flight, mut delivered, mut arrivals) = (Vec::new(), Vec::new(), Vec::new());
        for &received_us in &self.received_us {
            in_flight.extend(std::iter::from_fn(|| sends.next_if(|sent| *sent < received_us)));
            if let Some(sent_us) = in_flight.pop() {
                delivered.push(sent_us);
                arrivals.push(received_us);
            }
        }
        delivered.sort_unstable();
        delivered.into_iter().zip(arrivals).collect()
    }
}
