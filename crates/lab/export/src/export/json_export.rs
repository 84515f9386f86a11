//! A run as data for other programs: every event, with the state of its node after it.

use faultline_kernel::{CellState, NodeId, NodeView, Note, StoredIn, StripCell, Time, Value};
use faultline_scenario::base::json_values::value_to_json;
use faultline_scenario::{Error, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{
    AnswerFate, Condition, EventKind, LossReason, Progress, Record, RequestFate, ScheduledInput,
};
use serde::Serialize;
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeMap;
use std::ops::Range;

/// Plays a scenario step by step and exports its events.
pub struct Exporter {
    recording: HeadlessRun,
    /// What the messages in flight carry, by the events in which they were sent.
    messages: BTreeMap<u32, Json>,
}

/// An event as data.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ExportedEvent {
    /// Its number in the log, from 0.
    pub id: u32,
    /// When it happened, in microseconds.
    pub time_us: Time,
    /// The node where it happened, if it happened at one.
    pub node: Option<NodeId>,
    /// The event that caused it.
    pub cause: Option<u32>,
    /// What kind of event it is.
    pub kind: &'static str,
    /// Its details; which there are depends on the kind.
    pub fields: Map<String, Json>,
    /// The state of the node after the step, if it was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<NodeState>,
}

/// All that the inspector shows of a node.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct NodeState {
    /// The node.
    pub node: NodeId,
    /// `up`, `down` or `paused`.
    pub condition: &'static str,
    /// Its role.
    pub role: &'static str,
    /// The number beside it in pictures, such as a term.
    pub badge: Option<u64>,
    /// What is on its disk.
    pub disk: Map<String, Json>,
    /// What is in its memory.
    pub memory: Map<String, Json>,
    /// Its log: the index, the term (or another number that colours the cells) and the value of
    /// each entry. A part that a snapshot replaced is missing.
    pub log: Vec<(u64, u64, String)>,
    /// How many entries of the log are final.
    pub firm: usize,
    /// Whether a write is on its way to its disk.
    pub writing: bool,
}

impl Exporter {
    /// An export at the beginning of its run.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn begin(scenario: &Scenario) -> Result<Self, Error> {
        let mut recording = HeadlessRun::begin(scenario, true)?;
        recording.record_clients();
        Ok(Self { recording, messages: BTreeMap::new() })
    }

    /// What was played so far.
    #[must_use]
    pub fn recording(&self) -> &HeadlessRun {
        &self.recording
    }

    /// Plays one step; the events in it, or none at the end.
    ///
    /// # Errors
    /// That the run has reached its maximum length.
    pub fn step(&mut self, until: Time) -> Result<Range<u32>, Error> {
        let first = self.recording.log().len();
        match self.recording.play.run.step(until) {
            Progress::More | Progress::Done => Ok(first..self.recording.log().len()),
            Progress::Full => Err(self.recording.play.why_full()),
        }
    }

    /// The events of the newest step, with the states of their nodes if `states` is set.
    pub fn events(&mut self, step: Range<u32>, states: bool) -> Vec<ExportedEvent> {
        let play = &self.recording.play;
        for facts in play.messages() {
            if step.contains(&facts.sent_by)
                && let Some((_, message)) = play.message(&facts.name)
            {
                let fields = message.iter().map(|(id, value)| (*id, None, *value));
                self.messages.insert(facts.sent_by, fields_to_json(fields).into());
            }
        }
        let events = step.clone().filter_map(|event| self.event(event, states)).collect();
        for record in step.filter_map(|event| self.recording.log().get(event)) {
            if matches!(record.kind(), EventKind::Deliver | EventKind::Lost) {
                self.messages.remove(&record.cause);
            }
        }
        events
    }

    fn event(&self, event: u32, states: bool) -> Option<ExportedEvent> {
        let record = self.recording.log().get(event)?;
        Some(ExportedEvent {
            id: event,
            time_us: record.time,
            node: record.node_id(),
            cause: record.caused_by(),
            kind: kind(record.kind()),
            fields: with_former_keys(self.recording.about.id, self.fields(event, record)),
            state: record.node_id().filter(|_| states).map(|node| self.state(node)),
        })
    }

    fn fields(&self, event: u32, record: &Record) -> Map<String, Json> {
        let about = self.recording.about;
        let subkind = usize::from(record.subkind());
        let mut fields = Map::new();
        let mut put = |name: &str, value: Json| fields.insert(name.to_owned(), value);
        match record.kind() {
            EventKind::Boot | EventKind::Saved => {}
            EventKind::Deliver | EventKind::Send | EventKind::Duplicate | EventKind::Lost => {
                let other = NodeId(record.other).to_string();
                let delivered = record.kind() == EventKind::Deliver;
                put(if delivered { "from" } else { "to" }, other.into());
                put("message", about.messages[subkind].id.into());
                if record.kind() == EventKind::Lost {
                    put("why", loss_reason(record).into());
                }
                let own = self.messages.get(&event);
                let sent = record.caused_by().and_then(|sent| self.messages.get(&sent));
                if let Some(says) = own.or(sent) {
                    put("says", says.clone());
                }
            }
            EventKind::Timer => {
                put("timer", about.timers[subkind].id.into());
            }
            EventKind::Request | EventKind::Answer | EventKind::ClientTimeout => {
                return self.client_fields(record);
            }
            EventKind::Note => {
                put("note", about.notes[subkind].id.into());
                let args = self.recording.log().note(record).map(|note| note.args);
                for (name, value) in about.notes[subkind].args.iter().zip(args.unwrap_or_default())
                {
                    put(name, value_to_json(value));
                }
            }
            EventKind::Input | EventKind::NoEffect => {
                put("input", self.recording.play.input(record.other).map(input).into());
            }
            EventKind::Broken => {
                put("property", about.properties[subkind].id.into());
                let args = self.recording.log().note(record).map(|note| note.args);
                let [place, other, ..] = args.unwrap_or_default();
                put("place", value_to_json(place));
                put("other", value_to_json(other));
            }
        }
        let play = &self.recording.play;
        if let Some(node) = record.node_id().filter(|_| play.protocol.guest.is_some()) {
            put("name", play.short_name(node).into());
        }
        if let Some(detail) = self.recording.log().detail(event) {
            put("text", detail.full().into());
            put("line", detail.line().into());
        }
        fields
    }

    /// The fields of a request, an answer, or a client that gives a request up.
    fn client_fields(&self, record: &Record) -> Map<String, Json> {
        let (log, about) = (self.recording.log(), self.recording.about);
        let subkind = usize::from(record.subkind());
        let mut fields = Map::new();
        let mut put = |key: &str, value: Json| fields.insert(key.into(), value);
        put("client", json!(log.client(record).map(|client| client.to_string())));
        if record.kind() == EventKind::Answer {
            put("request", record.other.into());
            put("answer", about.answers[subkind].id.into());
            put("heard", (record.answer_fate() == AnswerFate::Heard).into());
            return fields;
        }
        let Some(Note { kind, args: [number, args @ ..] }) = log.note(record) else {
            return fields;
        };
        put("request", value_to_json(*number));
        if record.kind() == EventKind::Request {
            let kind = &about.requests[usize::from(*kind)];
            put("asks", kind.id.into());
            for (name, value) in kind.args.iter().zip(args) {
                put(name, value_to_json(*value));
            }
            put("refused", (record.request_fate() == RequestFate::NodeDown).into());
            put("reached", (record.request_fate() != RequestFate::Unreachable).into());
        } else {
            put("next", value_to_json(args[0]));
            put("after_us", value_to_json(args[1]));
            put("repeats", (subkind > 0).into());
        }
        fields
    }

    fn state(&self, node: NodeId) -> NodeState {
        let facts = self.recording.play.facts(node);
        let NodeView { role, badge, fields, .. } = facts.node_view;
        let (first, cells) = self.recording.play.indexed_strip(node);
        let entry = |(index, cell): (u64, &StripCell)| (index, cell.hue, cell.text.to_string());
        let stored_in = |stored_in: StoredIn| {
            let fields = fields.iter().filter(move |field| field.stored_in == stored_in);
            fields_to_json(fields.map(|field| (field.id, field.of, field.value)))
        };
        NodeState {
            node,
            condition: match facts.condition {
                Condition::Up => "up",
                Condition::Down => "down",
                Condition::Paused => "paused",
            },
            role: self.recording.about.roles[usize::from(role)].id,
            badge: badge.map(|badge| badge.number),
            disk: stored_in(StoredIn::Disk),
            memory: stored_in(StoredIn::Memory),
            log: (first..).zip(&cells).map(entry).collect(),
            firm: cells.iter().filter(|cell| cell.state == CellState::Settled).count(),
            writing: facts.writing,
        }
    }
}

/// Fields as an object. A field that a node keeps for each other node is an object by their names;
/// other fields with the same id are a list.
fn fields_to_json(
    fields: impl Iterator<Item = (&'static str, Option<NodeId>, Value)>,
) -> Map<String, Json> {
    let mut object: Map<String, Json> = Map::new();
    for (id, of, value) in fields {
        let mut value = value_to_json(value);
        if let Some(node) = of {
            if let Some(Json::Object(by_node)) = object.get_mut(id) {
                by_node.insert(node.to_string(), value);
                continue;
            }
            value = json!({ node.to_string(): value });
        }
        match object.get_mut(id) {
            None => drop(object.insert(id.to_owned(), value)),
            Some(Json::Array(list)) => list.push(value),
            Some(first) => *first = json!([first.take(), value]),
        }
    }
    object
}

/// Adds to the fields of an exported event the key `word`, which is `number` in `echo`. Both are
/// part of the JSON that programs read.
fn with_former_keys(protocol: &str, mut fields: Map<String, Json>) -> Map<String, Json> {
    let repeat = |object: &mut Map<String, Json>| {
        let number = object.get("number").cloned();
        object.extend(number.map(|number| ("word".to_owned(), number)));
    };
    if protocol == "echo" {
        match fields.get_mut("says").and_then(Json::as_object_mut) {
            Some(says) => repeat(says),
            None => repeat(&mut fields),
        }
    }
    fields
}

/// An input as scenarios write it, without its time.
fn input(input: faultline_scenario::Input) -> Json {
    let scheduled = ScheduledInput { at: Time::ZERO, after: None, input };
    let mut written = serde_json::to_value(scheduled).unwrap_or_default();
    if let Some(fields) = written.as_object_mut() {
        fields.remove("at_us");
    }
    written
}

fn kind(kind: EventKind) -> &'static str {
    match kind {
        EventKind::Boot => "boot",
        EventKind::Deliver => "deliver",
        EventKind::Timer => "timer",
        EventKind::Request => "request",
        EventKind::Saved => "saved",
        EventKind::Send => "send",
        EventKind::Lost => "lost",
        EventKind::Answer => "answer",
        EventKind::Note => "note",
        EventKind::Duplicate => "duplicate",
        EventKind::Input => "input",
        EventKind::NoEffect => "in-vain",
        EventKind::Broken => "broken",
        EventKind::ClientTimeout => "client-timeout",
    }
}

fn loss_reason(record: &Record) -> &'static str {
    match record.loss_reason() {
        LossReason::Overflow => "overflow",
        LossReason::Random => "chance",
        LossReason::LinkCut => "cut",
        LossReason::LinkCutInFlight => "cut-later",
        LossReason::Down => "down",
        LossReason::DroppedByInput => "taken",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_field_of_one_name_is_exported() {
        let x = |text| Value::Label(faultline_kernel::ShortText::new(text));
        let fields = [
            ("variable", None, x("x=1")),
            ("term", None, 7_u64.into()),
            ("next-index", Some(NodeId(1)), 3_u64.into()),
            ("variable", None, x("y=2")),
            ("next-index", Some(NodeId(2)), 4_u64.into()),
            ("variable", None, x("z=3")),
        ];
        let exported = Json::from(fields_to_json(fields.into_iter()));
        let expected = json!({
            "variable": ["x=1", "y=2", "z=3"], "term": 7, "next-index": { "n2": 3, "n3": 4 },
        });
        assert_eq!(exported, expected);
    }
}
