//! The handlers: a node takes the steps of its script when their time has come.
//!
//! Its one timer leaves no event, and is set anew by every message, so the cause of a step is the
//! last message that has reached the node.

use super::picture;
use super::script::{Deed, Fate, Script};
use faultline_foreign::recording::{Action, Class, Recording};
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::tables::*;
use faultline_kernel::{
    ClusterState, Cx, Detail, ExchangeRole, Field, GivenFate, Knob, MessageKind, MessageShape,
    MessageView, NoAnswer, NodeId, NodeSpec, NodeView, Note, PropertyChecker, Protocol,
    ProtocolConfig, ProtocolMessage, Span, TimerKind, TimerName, Violations,
};
use std::cmp::Ordering;
use std::rc::Rc;
use std::sync::Arc;

// In the order of `Class`.
table! { role: RoleKind {
    SERVER = role("server", RoleShape::Plain),
    CLIENT = role("client", RoleShape::Square),
    SERVICE = role("service", RoleShape::Hexagon),
} }

table! { message: MessageKind {
    REQUEST = kind("request", MessageShape::Round, 'Q', ExchangeRole::Request),
    ANSWER = kind("answer", MessageShape::Round, 'A', ExchangeRole::Reply),
    MESSAGE = kind("message", MessageShape::Square, 'M', ExchangeRole::Request),
    REPLY = kind("reply", MessageShape::Square, 'R', ExchangeRole::Reply),
    ERROR = kind("error", MessageShape::Square, 'E', ExchangeRole::Refusal),
} }

table! { note: NoteKind {
    LOGS = note("logs", &[], "", Plain),
    OPERATES = note("operates", &[], "", Plain),
    FINDING = note("finding", &[], "", Disturbance),
} }

table! { property: PropertyKind {
    VALID = property("valid", ""),
} }

const fn kind(
    id: &'static str,
    shape: MessageShape,
    letter: char,
    role: ExchangeRole,
) -> MessageKind {
    MessageKind { id, shape, letter, exchange_role: role, routine: false }
}

/// The protocol.
pub(super) struct Playback;

/// What a run of it is made from.
#[derive(Clone)]
pub(super) struct Setup(pub(super) Arc<Script>);

/// Where a node is in its script.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct Node {
    next: usize,
    /// When it last got a message, and how many it got at that time.
    arrived: (u64, usize),
    counts: [u64; 2],
    /// What it has last written, asked or learned.
    pub(super) last_note: Option<Deed>,
    shows_violation: bool,
}

/// A message, a line of a log, a half of an operation, or a finding.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) script: Arc<Script>,
    pub(super) deed: Deed,
}

/// The time of the next step has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Due;

/// Makes a violation of the first finding, unless that only says that nothing can be said.
#[derive(Clone, Default)]
pub(super) struct Referee(Option<Entry>);

impl Protocol for Playback {
    const INFO: ProtocolInfo = ProtocolInfo {
        id: super::PROTOCOL,
        version: 1,
        sources: &[],
        roles: role::ROWS,
        messages: message::ROWS,
        timers: &[TimerKind { id: "due", shown: false }],
        notes: note::ROWS,
        requests: &[],
        answers: &[],
        properties: property::ROWS,
    };
    type Config = Setup;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Entry;
    type Timer = Due;
    type Request = faultline_code::NoRequest;
    type Answer = NoAnswer;
    type CheckerState = Referee;

    fn boot((): &(), member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        let steps = &cx.config().0.members[member.id.index()].steps;
        let next = steps.partition_point(|step| step.at_us < cx.now().0);
        let mut node = Node { next, ..Node::default() };
        node.go_on(cx);
        node
    }

    fn on_message(node: &mut Node, _: NodeId, _: Entry, cx: &mut impl Cx<Self>) {
        let (now_us, arrivals) = (cx.now().0, &cx.config().0.members[cx.me().index()].arrivals);
        node.arrived = (now_us, 1 + if node.arrived.0 == now_us { node.arrived.1 } else { 0 });
        node.counts[1] += 1;
        // What it does at this time follows all that arrives at this time.
        let first = arrivals.partition_point(|at_us| *at_us < now_us);
        if arrivals.get(first + node.arrived.1) != Some(&now_us) {
            node.go_on(cx);
        }
    }

    fn on_timer(node: &mut Node, _: Due, cx: &mut impl Cx<Self>) {
        node.go_on(cx);
    }

    fn write((): &mut (), (): ()) {}

    fn node_view(config: &Setup, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        let counts =
            node.into_iter().flat_map(|node| ["sent", "received"].into_iter().zip(node.counts));
        let fields = counts.map(|(id, count)| Field::memory(id, count)).collect();
        let role = match config.0.members[member.id.index()].class {
            Class::Server => role::SERVER,
            Class::Client => role::CLIENT,
            Class::Service => role::SERVICE,
        };
        NodeView { role, fields, ..NodeView::default() }
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }
}

impl Node {
    /// Takes the steps that are due, and waits for the next.
    fn go_on(&mut self, cx: &mut impl Cx<Playback>) {
        let (script, now_us) = (Arc::clone(&cx.config().0), cx.now().0);
        for step in &script.members[cx.me().index()].steps[self.next..] {
            if step.at_us > now_us {
                return cx.set_timer(Due, Span(step.at_us - now_us));
            }
            self.next += 1;
            let entry = Entry { script: Arc::clone(&script), deed: step.deed };
            let kind = match step.deed {
                Deed::Send(event, _) => {
                    if let Action::Send { to, .. } = script.action(event) {
                        self.counts[0] += 1;
                        cx.send(script.id(*to), entry);
                    }
                    continue;
                }
                Deed::Finding(0) if script.is_invalid() => {
                    self.shows_violation = true;
                    continue;
                }
                Deed::Finding(_) => note::FINDING,
                Deed::Log(_) => note::LOGS,
                Deed::Call(_) | Deed::End(_) => note::OPERATES,
            };
            self.last_note = (kind != note::FINDING).then_some(step.deed).or(self.last_note);
            cx.note_with(Note::new(kind, &[]), Rc::new(entry));
        }
        cx.cancel_timer(Due);
    }
}

impl Script {
    fn is_invalid(&self) -> bool {
        let validity = self.recording.verdict.as_ref().map(|verdict| verdict.validity);
        validity == Some(faultline_foreign::Validity::Invalid)
    }
}

impl ProtocolConfig for Setup {
    const KNOBS: &'static [Knob] = &[];

    fn from_values(_: &[u64]) -> Result<Self, &'static str> {
        Ok(Self(Arc::new(Script::new(Recording::new("", "")).0)))
    }

    fn members(&self) -> Vec<NodeSpec> {
        let member = |(member, id): (&super::script::Member, u32)| {
            let class = role::ROWS[member.class as usize].id;
            NodeSpec {
                id: NodeId(id),
                class,
                group: 0,
                rank: id,
                links: Some(member.links.clone()),
            }
        };
        self.0.members.iter().zip(0..).map(member).collect()
    }
}

impl Entry {
    /// The event of a message.
    fn event(&self) -> u32 {
        if let Deed::Send(event, _) = self.deed { event } else { 0 }
    }
}

impl Detail for Entry {
    fn brief(&self) -> String {
        picture::brief(self)
    }

    fn full(&self) -> String {
        let script = &self.script;
        match self.deed {
            Deed::Send(event, _) | Deed::Log(event) => match script.action(event) {
                Action::Send { kind, text, .. } if text.is_empty() => kind.clone(),
                Action::Send { text, .. } | Action::Log { text, .. } => text.clone(),
                _ => String::new(),
            },
            Deed::Call(place) => script.operations.words(place, false),
            Deed::End(place) => script.operations.words(place, true),
            Deed::Finding(place) => script.findings[place as usize].1.clone(),
        }
    }
}

impl ProtocolMessage for Entry {
    fn kind(&self) -> u8 {
        let Action::Send { node, to, kind, text, .. } = self.script.action(self.event()) else {
            return message::MESSAGE;
        };
        let is_client =
            |node: &u32| self.script.recording.nodes[*node as usize].class == Class::Client;
        match kind.as_str() {
            "error" => message::ERROR,
            _ if is_client(node) => message::REQUEST,
            _ if is_client(to) => message::ANSWER,
            _ if kind == "reply" || text.contains("\"in_reply_to\"") => message::REPLY,
            _ => message::MESSAGE,
        }
    }

    fn view(&self) -> MessageView {
        MessageView::new()
    }

    fn detail(&self) -> Option<Rc<dyn Detail>> {
        Some(Rc::new(self.clone()))
    }

    fn given_fate(&self) -> Option<GivenFate> {
        let Deed::Send(place, fate) = self.deed else { return None };
        let event = &self.script.recording.events[place as usize];
        let latency = match event.action {
            Action::Send { arrives_us: Some(at_us), .. } => Span(at_us - event.at_us),
            _ => self.script.latency,
        };
        // The simulator's network has the same cut, and tells it as the cause.
        (fate != Fate::Cut).then_some(GivenFate { latency, is_lost: fate == Fate::Lost })
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.event() == other.event()
    }
}

impl Eq for Entry {}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Entry {
    fn cmp(&self, other: &Self) -> Ordering {
        self.event().cmp(&other.event())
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

impl PropertyChecker<Playback> for Referee {
    fn check(
        &mut self,
        node: NodeId,
        cluster: &ClusterState<'_, Playback>,
        found: &mut Violations,
    ) {
        if self.0.is_none() && cluster.node(node).is_some_and(|node| node.shows_violation) {
            self.0 = Some(Entry { script: Arc::clone(&cluster.config.0), deed: Deed::Finding(0) });
            found.report(property::VALID, 0, node, None);
        }
    }

    fn explain(&self, _: u8) -> Option<Rc<dyn Detail>> {
        Some(Rc::new(self.0.clone()?))
    }
}

/// Without the script, which snapshots share: see [`faultline_kernel::content_bytes`].
impl std::hash::Hash for Referee {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.0.is_some().hash(state);
    }
}
