//! The protocol that plays a diagram: each process goes through its events, and its messages carry
//! its clocks. Questions and problems get their answers from the fields of these nodes.

use super::clocks::LogicalClocks;
use super::{Diagram, Event};
use faultline_kernel::illustration::{Card, FigurePlace, Illustrated, Illustration, Phrase, Sign};
use faultline_kernel::tables::*;
use faultline_kernel::{
    ClusterState, Cx, ExchangeRole, Field, GivenFate, Knob, MessageKind, MessageShape, MessageView,
    NoAnswer, NodeId, NodeSpec, NodeView, Note, PropertyChecker, Protocol, ProtocolConfig,
    ProtocolMessage, ShortText, Span, TimerKind, TimerName, Violations,
};
use std::sync::Arc;

table! { role: RoleKind {
    PROCESS = role("process", RoleShape::Plain),
    BEYOND_CUT = role("beyond-cut", RoleShape::Dashed),
} }

table! { note: NoteKind {
    EVENT = note("event", &["event", "stamp"], "", Plain),
} }

/// The role of a process that shows the cut to be inconsistent.
pub const BEYOND_CUT: u8 = role::BEYOND_CUT;

/// The protocol.
pub(super) struct Processes;

/// What a run of it is made from.
#[derive(Clone)]
pub(super) struct Setup(pub(super) Arc<Diagram>);

/// A process.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct Node {
    clocks: LogicalClocks,
    /// The timestamps of the messages that have arrived for its next event.
    received: Vec<LogicalClocks>,
    /// Whether one of its events inside the cut has an event outside the cut in its past.
    is_beyond_cut: bool,
}

/// A message. It arrives a microsecond before the event that receives it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stamped {
    clocks: LogicalClocks,
    latency: Span,
}

/// It is time for the next event.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Due;

/// A diagram has no properties to check.
#[derive(Clone, Default, Hash)]
pub(super) struct NoChecker;

impl Protocol for Processes {
    const INFO: ProtocolInfo = ProtocolInfo {
        id: super::PROTOCOL,
        version: 1,
        sources: &[],
        roles: role::ROWS,
        messages: &[MessageKind {
            id: "message",
            shape: MessageShape::Square,
            letter: 'M',
            exchange_role: ExchangeRole::Request,
            routine: false,
        }],
        timers: &[TimerKind { id: "due", shown: false }],
        notes: note::ROWS,
        requests: &[],
        answers: &[],
        properties: &[],
    };
    type Config = Setup;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Stamped;
    type Timer = Due;
    type Request = faultline_code::NoRequest;
    type Answer = NoAnswer;
    type CheckerState = NoChecker;

    fn boot((): &(), _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        let node = Node::default();
        node.wait_for_next_event(cx);
        node
    }

    fn on_message(node: &mut Node, _: NodeId, message: Stamped, cx: &mut impl Cx<Self>) {
        node.received.push(message.clocks);
        // This makes the message the cause of the event in the log.
        node.wait_for_next_event(cx);
    }

    fn on_timer(node: &mut Node, _: Due, cx: &mut impl Cx<Self>) {
        let diagram = Arc::clone(&cx.config().0);
        let Some(event) = node.next_event(&diagram, cx.me()) else { return };
        node.clocks.advance(cx.me(), &std::mem::take(&mut node.received));
        node.is_beyond_cut |=
            diagram.is_in_cut(event) && !node.past(&diagram).all(|it| diagram.is_in_cut(it));
        let stamp = diagram.clock.and_then(|clock| field_value(&diagram.timestamp(event, clock)));
        cx.note(|| Note::new(note::EVENT, &[ShortText::new(&event.name).into(), stamp.into()]));
        for message in diagram.messages.iter().filter(|message| message.from == event.name) {
            let latency = Span(diagram.time_of(&message.to).since(cx.now()).0.saturating_sub(1));
            let stamped = Stamped { clocks: node.clocks.clone(), latency };
            cx.send(diagram.event(&message.to).node(), stamped);
        }
        node.wait_for_next_event(cx);
    }

    fn write((): &mut (), (): ()) {}

    fn node_view(Setup(diagram): &Setup, node: Option<&Node>, (): &(), _: &NodeSpec) -> NodeView {
        let Some(node) = node else { return NodeView::default() };
        let counter = |of| Field::memory("counter", node.clocks.counter(of)).about(of);
        let vector: Vec<u64> = diagram.nodes().map(|of| node.clocks.counter(of).into()).collect();
        let mut fields = vec![Field::memory("lamport", node.clocks.lamport())];
        fields.extend(field_value(&vector).map(|text| Field::memory("vector", text)));
        fields.extend(diagram.nodes().map(counter));
        fields.extend(node.past(diagram).map(|it| Field::memory("past", ShortText::new(&it.name))));
        let role = if node.is_beyond_cut { role::BEYOND_CUT } else { role::PROCESS };
        NodeView { role, fields, ..NodeView::default() }
    }

    /// The cards only name the nodes. The figure comes through the hooks in `entry.rs`.
    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        let card = |name: &String| Card::new(Sign::SERVER, Some(Phrase::text(name.clone())));
        Illustration {
            cards: moment.config.0.processes.iter().map(card).collect(),
            figure_place: FigurePlace::Alone,
            ..Illustration::default()
        }
    }
}

/// A timestamp as the value of a field, if it fits into one.
pub(super) fn field_value(entries: &[u64]) -> Option<ShortText> {
    let text = entries.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
    (text.len() <= ShortText::MAX).then(|| ShortText::new(&text))
}

impl Node {
    fn next_event<'a>(&self, diagram: &'a Diagram, me: NodeId) -> Option<&'a Event> {
        diagram.events_of(me.index()).nth(self.clocks.counter(me) as usize)
    }

    fn wait_for_next_event(&self, cx: &mut impl Cx<Processes>) {
        let diagram = &cx.config().0;
        if let Some(event) = self.next_event(diagram, cx.me()) {
            let wait = diagram.time_of(&event.name).since(cx.now());
            cx.set_timer(Due, wait);
        }
    }

    /// The events that its vector clock has counted.
    fn past<'a>(&self, diagram: &'a Diagram) -> impl Iterator<Item = &'a Event> {
        let counted =
            move |of: NodeId| diagram.events_of(of.index()).take(self.clocks.counter(of) as usize);
        diagram.nodes().flat_map(counted)
    }
}

impl ProtocolConfig for Setup {
    const KNOBS: &'static [Knob] = &[];

    fn from_values(_: &[u64]) -> Result<Self, &'static str> {
        Ok(Self(Arc::default()))
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.0.processes.len() as u32, "process")
    }
}

impl ProtocolMessage for Stamped {
    fn kind(&self) -> u8 {
        0
    }

    fn view(&self) -> MessageView {
        vec![("lamport", self.clocks.lamport().into())]
    }

    fn given_fate(&self) -> Option<GivenFate> {
        Some(GivenFate { latency: self.latency, is_lost: false })
    }
}

impl TimerName for Due {
    fn kind(self) -> u8 {
        0
    }

    fn from_key(_: u32) -> Self {
        Self
    }
}

impl PropertyChecker<Processes> for NoChecker {
    fn check(&mut self, _: NodeId, _: &ClusterState<'_, Processes>, _: &mut Violations) {}
}
