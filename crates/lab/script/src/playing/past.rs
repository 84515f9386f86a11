//! What nodes have had and sent during a run. Only what the script's conditions ask about is noted.

use crate::reading::Script;
use crate::reading::cast::Cast;
use crate::reading::conditions::{Claim, Condition, NodeTest};
use crate::reading::data_tests::{DataTest, EntryProgress, Qualifier, data_field};
use crate::reading::statement::{Action, Statement, StoryLine};
use faultline_kernel::inspection::{LogCommand, WholeValue};
use faultline_kernel::{NodeId, ShortText, Value};
use faultline_sim::{Condition as Health, EventKind, Run, World};

/// The role of a running node is noted like a field with this id.
pub(super) const ROLE: &str = "role";

/// The index of a request, in the order in which the protocol has begun them.
pub(super) type RequestIndex = Option<usize>;

#[derive(Default)]
pub(super) struct Past {
    fields: Vec<&'static str>,
    notes_entries: bool,
    notes_messages: bool,
    /// The field that says which request a node or a message is about, and its values so far.
    request_field: Option<&'static str>,
    pub(super) requests: Vec<Vec<Value>>,
    pub(super) nodes: Vec<NodePast>,
    /// In the order of their events.
    pub(super) messages: Vec<SentMessage>,
}

#[derive(Default)]
pub(super) struct NodePast {
    /// The request that its state is about.
    request: RequestIndex,
    /// The latest one that its state has been about. Requests can overlap, as snapshots do.
    pub(super) furthest_request: RequestIndex,
    /// The latest request among the messages from it and to it, lost or not.
    pub(super) request_in_messages: RequestIndex,
    /// The values of each noted field after its last step.
    current: Vec<Vec<WholeValue>>,
    pub(super) held: Vec<Held>,
    /// For each index of its log, the commands that were there, and how far they got.
    pub(super) entries: Vec<Vec<(LogCommand, EntryProgress)>>,
    applied: u64,
}

/// The values that a field had at one time, all about the same peer.
pub(super) struct Held {
    pub(super) field: &'static str,
    pub(super) request: RequestIndex,
    pub(super) values: Vec<WholeValue>,
}

pub(super) struct SentMessage {
    event: u32,
    pub(super) to: NodeId,
    pub(super) request: RequestIndex,
    labels: Vec<ShortText>,
}

impl SentMessage {
    pub(super) fn carries(&self, label: &str) -> bool {
        self.labels.iter().any(|own| own.as_str() == label)
    }
}

impl Past {
    pub(super) fn for_script(script: &Script<'_>) -> Self {
        let nodes = script.cast.nodes().map(|_| NodePast::default()).collect();
        let mut past = Self { nodes, ..Self::default() };
        let lines = script.lines.iter().chain(script.lines_of_attempts());
        for condition in lines.filter_map(|line| condition_of(line.statement.as_ref().ok()?)) {
            if let Claim::Nodes(_, test) | Claim::Count { test, .. } | Claim::NotAll(test) =
                &condition.claim
            {
                past.prepare(&script.cast, test, false);
            }
        }
        past
    }

    fn prepare(&mut self, cast: &Cast<'_>, test: &NodeTest, is_past: bool) {
        let mut field = None;
        match test {
            NodeTest::Role(_) => field = Some(ROLE),
            NodeTest::Field(test) => field = Some(test.id),
            NodeTest::Data(DataTest::Variable(..)) => field = data_field(cast),
            NodeTest::Data(DataTest::Entry { .. }) => self.notes_entries |= is_past,
            NodeTest::Data(DataTest::Messages(test)) => self.notes_messages |= test.label.is_some(),
            NodeTest::Data(DataTest::All(tests) | DataTest::Any(tests)) => {
                tests.iter().for_each(|test| self.prepare(cast, test, is_past));
            }
            NodeTest::Data(DataTest::Qualified(qualifier, test)) => {
                if *qualifier == Qualifier::LatestRequest {
                    self.request_field = cast.vocabulary.phrasebook.request;
                    self.notes_messages = true;
                }
                self.prepare(cast, test, is_past || *qualifier == Qualifier::Ever);
            }
            _ => {}
        }
        let new = field.filter(|id| is_past && !self.fields.contains(id));
        self.fields.extend(new);
    }

    pub(super) fn latest_request(&self) -> RequestIndex {
        self.requests.len().checked_sub(1)
    }

    /// The message that was sent in an event.
    pub(super) fn message(&self, event: u32) -> Option<&SentMessage> {
        let index = self.messages.binary_search_by_key(&event, |message| message.event).ok()?;
        Some(&self.messages[index])
    }

    /// Notes the step that began with this event, and returns the work that this took.
    pub(super) fn observe(&mut self, run: &Run, first_event: u32) -> usize {
        let (world, mut events) = (run.head(), run.log().iter_from(first_event));
        if let Some(node) = world.touched() {
            self.note_fields(world, node);
            if self.notes_entries {
                self.nodes[node.index()].note_entries(world, node);
            }
        }
        if !self.notes_messages || !events.any(|record| record.kind() == EventKind::Send) {
            return 0;
        }
        self.note_messages(world, first_event);
        world.flights().count() / 256
    }

    fn note_request(&mut self, value: Option<WholeValue>) -> RequestIndex {
        let parts = value.filter(|value| !value.parts.is_empty())?.parts;
        self.requests.iter().rposition(|known| *known == parts).or_else(|| {
            self.requests.push(parts);
            self.latest_request()
        })
    }

    fn note_fields(&mut self, world: &World, node: NodeId) {
        let value = self.request_field.and_then(|id| world.whole_field(node, id).pop());
        let (request, own) = (self.note_request(value), &mut self.nodes[node.index()]);
        if std::mem::replace(&mut own.request, request) != request {
            own.current.clear();
        }
        own.furthest_request = own.furthest_request.max(request);
        own.current.resize(self.fields.len(), Vec::new());
        for (&field, before) in self.fields.iter().zip(&mut own.current) {
            let now = match field {
                ROLE if world.condition(node) == Health::Down => Vec::new(),
                ROLE => vec![role_value(world.node_view(node).role)],
                _ => world.whole_field(node, field),
            };
            let has_same_peer = |one: &WholeValue, other: &WholeValue| one.of == other.of;
            let mut earlier = before.chunk_by(has_same_peer);
            let changed = now.chunk_by(has_same_peer).filter(|it| earlier.next() != Some(*it));
            own.held.extend(changed.map(|it| Held { field, request, values: it.to_vec() }));
            *before = now;
        }
    }

    fn note_messages(&mut self, world: &World, first_event: u32) {
        for flight in world.flights().filter(|flight| flight.sent_by >= first_event) {
            let (mut labels, mut request) = (Vec::new(), None);
            for (id, value) in world.message(&flight) {
                if Some(id) == self.request_field {
                    request = self.note_request(Some(WholeValue::new([value])));
                } else if let Value::Label(label) = value {
                    labels.push(label);
                }
            }
            for end in [flight.name.from, flight.name.to] {
                let latest = &mut self.nodes[end.index()].request_in_messages;
                *latest = request.max(*latest);
            }
            let (event, to) = (flight.sent_by, flight.name.to);
            let index = self.messages.partition_point(|known| known.event < event);
            self.messages.insert(index, SentMessage { event, to, request, labels });
        }
    }
}

impl NodePast {
    fn note_entries(&mut self, world: &World, node: NodeId) {
        let indexes = world.log_indexes(node);
        self.entries.resize(self.entries.len().max(indexes.end as usize), Vec::new());
        let first = indexes.start.max(self.applied + 1);
        for index in first..indexes.end {
            let Some(entry) = world.log_entry(node, index) else { continue };
            let progress = if !entry.is_committed {
                EntryProgress::Stored
            } else if index == first || index == self.applied + 1 {
                self.applied = index;
                EntryProgress::Applied
            } else {
                EntryProgress::Committed
            };
            let seen = &mut self.entries[index as usize];
            if !seen.contains(&(entry.command, progress)) {
                seen.push((entry.command, progress));
            }
        }
    }
}

/// A role as a value of the field [`ROLE`].
pub(super) fn role_value(role: u8) -> WholeValue {
    WholeValue::new([Value::Number(role.into())])
}

fn condition_of(statement: &Statement) -> Option<&Condition> {
    match statement {
        Statement::Expect(condition)
        | Statement::Action(Action::WaitUntil(condition))
        | Statement::Story(StoryLine::Answer(_, Some(condition))) => Some(condition),
        Statement::Story(StoryLine::Goal(goal)) => Some(&goal.condition),
        _ => None,
    }
}
