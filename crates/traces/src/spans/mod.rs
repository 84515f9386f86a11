//! Spans. A node is a service, and a span whose parent belongs to another service is a call: a
//! request and its reply, or one message if its sender does not wait.

mod formats;
mod tree;

use crate::{Imported, Nodes, chosen_run};
use faultline_foreign::recording::{
    Action, Class, Event, NAME_BYTES_MAX, Recording, TEXT_BYTES_MAX, TIME_US_MAX, shortened,
};
use serde_json::{Deserializer, Value};
use std::collections::BTreeSet;
use tree::{Placed, Tree};

/// Keys of which every file of spans has one.
pub(crate) const KEYS: [&str; 5] =
    ["traceId", "traceID", "trace_id", "resourceSpans", "resource_spans"];

/// A span, in any format.
struct Span {
    trace: String,
    id: String,
    /// Empty if it has none.
    parent: String,
    service: String,
    name: String,
    role: Role,
    start_us: Option<u64>,
    duration_us: u64,
    has_failed: bool,
    /// What happened within it, and when.
    notes: Vec<(u64, String)>,
}

/// The part of a span in a call.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Client,
    Server,
    Producer,
    Consumer,
    Other,
}

pub(crate) fn import(text: &str, title: &str, run: Option<usize>) -> Result<Imported, String> {
    let mut found = formats::Found::default();
    for document in Deserializer::from_str(text).into_iter::<Value>() {
        found.add(&document.map_err(|error| format!("the JSON is damaged: {error}"))?)?;
    }
    let mut spans = found.spans;
    if spans.iter().all(|span| span.start_us.is_none()) {
        return Err("the file has no span with a time".to_owned());
    }
    let mut seen = BTreeSet::new();
    let traces = spans.iter().map(|span| &span.trace).filter(|trace| seen.insert(*trace));
    let traces: Vec<String> = traces.cloned().collect();
    let mut recording = Recording::new(title, found.source);
    if let Some(number) = run {
        let trace = &traces[chosen_run(run, traces.len())?];
        spans.retain(|span| span.trace == *trace);
        recording.remarks.push(format!("This is trace {number} of {} in the file.", traces.len()));
    }
    let tree = Tree::of(&spans);
    let times = tree.placed.iter().flat_map(|it| [it.start_us, it.end_us]);
    let (first, last) = (times.clone().min().unwrap_or(0), times.max().unwrap_or(0));
    if last - first >= i128::from(TIME_US_MAX) - 2 {
        return Err("the spans cover more than a day; choose one trace as the run".to_owned());
    }
    // The first request may leave a microsecond before the first span.
    let mut writer = Writer { recording, nodes: Nodes::default(), zero_us: first - 1 };
    let mut order: Vec<usize> = (0..spans.len()).collect();
    order.sort_by_key(|place| tree.placed[*place].start_us);
    order.into_iter().try_for_each(|place| writer.add(&spans, &tree, place))?;
    let Writer { mut recording, nodes, .. } = writer;
    recording.nodes = nodes.list;
    recording.events.sort_by_key(|event| event.at_us);
    recording.remarks.extend(tree.remarks());
    Ok(Imported { recording, events: spans.len(), runs: traces.len() })
}

/// Writes the events of spans into a recording.
struct Writer {
    recording: Recording,
    nodes: Nodes,
    zero_us: i128,
}

impl Writer {
    fn add(&mut self, spans: &[Span], tree: &Tree, place: usize) -> Result<(), String> {
        let (span, placed) = (&spans[place], &tree.placed[place]);
        let node = self.nodes.place(&span.service, Class::Server)?;
        let end = if span.has_failed { "fails after" } else { "takes" };
        self.log(
            placed.start_us,
            node,
            &format!("{} {end} {}", span.name, length(span.duration_us)),
        );
        for (time_us, text) in &span.notes {
            let time_us = i128::from(*time_us) + placed.shift_us;
            self.log(time_us.clamp(placed.start_us, placed.end_us), node, text);
        }
        let Some(parent) = placed.parent.filter(|it| spans[*it].service != span.service) else {
            return Ok(());
        };
        let caller = self.nodes.place(&spans[parent].service, Class::Server)?;
        let Placed { start_us, end_us, children, .. } = tree.placed[parent];
        // Only a span that stands for this one call tells when it left, and when the reply came.
        let is_call = children == 1 || matches!(spans[parent].role, Role::Client | Role::Producer);
        let is_call = is_call && spans[parent].role != Role::Server;
        let sent_us = if is_call { start_us } else { placed.start_us - 1 };
        self.send([caller, node], &span.name, [sent_us, placed.start_us]);
        if tree::is_awaited(&spans[parent], span) {
            let back_us = if is_call { end_us } else { placed.end_us };
            let kind = if span.has_failed { "error" } else { "reply" };
            self.send([node, caller], kind, [placed.end_us, back_us.max(placed.end_us + 1)]);
        }
        Ok(())
    }

    fn log(&mut self, time_us: i128, node: u32, text: &str) {
        let action = Action::Log { node, text: shortened(text.trim(), TEXT_BYTES_MAX) };
        self.recording.events.push(Event { at_us: self.time(time_us), action });
    }

    fn send(&mut self, [node, to]: [u32; 2], kind: &str, [sent_us, arrives_us]: [i128; 2]) {
        let kind = shortened(if kind.is_empty() { "request" } else { kind }, NAME_BYTES_MAX);
        let arrives_us = Some(self.time(arrives_us));
        let action = Action::Send { node, to, kind, text: String::new(), arrives_us };
        self.recording.events.push(Event { at_us: self.time(sent_us), action });
    }

    fn time(&self, time_us: i128) -> u64 {
        u64::try_from(time_us - self.zero_us).expect("all spans lie within a day after it")
    }
}

fn length(duration_us: u64) -> String {
    match duration_us {
        ..10_000 => format!("{duration_us} µs"),
        _ => format!("{} ms", duration_us / 1_000),
    }
}
