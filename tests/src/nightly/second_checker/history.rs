//! Records everything that happens in a run. The recorder is a protocol that hands each call on to
//! the real one, so it sees the messages, writes, requests and answers with their contents.

use faultline_kernel::{
    ClusterState, Cx, Knob, NodeId, NodeSpec, NodeStorage, NodeView, Note, PropertyChecker,
    Protocol, ProtocolConfig, ProtocolInfo, RequestId, Span, SpanRange, Time, Violations,
};
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::marker::PhantomData;
use std::rc::Rc;

/// Something that happens at a node.
pub(super) enum Event<P: Protocol> {
    /// A client's request arrives.
    Requested(RequestId, P::Request),
    /// A message arrives.
    Received(NodeId, P::Message),
    /// The node decides to send a message, which may have to wait for its disk.
    Issued(P::Message),
    /// The message leaves the node.
    Sent(NodeId, P::Message),
    /// The node begins a write.
    Writing(P::Write),
    /// The write is on its disk.
    Saved(P::Write),
    /// An answer leaves the node.
    Answered(RequestId, P::Answer),
    /// The node adds the note with this id.
    Noted(&'static str),
}

/// One handler, finished write, crash or lost disk.
pub(super) struct Moment<P: Protocol> {
    pub(super) node: NodeId,
    pub(super) events: Vec<Event<P>>,
    /// The node's memory afterwards; `None` while it is down.
    pub(super) memory: Option<P::Node>,
    pub(super) disk: P::Disk,
}

/// For each violated property the number of the first moment at which it is violated.
pub(super) type Verdicts = BTreeMap<&'static str, usize>;

/// What has been recorded so far.
pub(super) struct Tape<P: Protocol> {
    pub(super) history: Vec<Moment<P>>,
    /// What the live properties have reported. The second checker never sees this.
    pub(super) reported: Verdicts,
    /// The events of the moment that is not over yet.
    events: Vec<Event<P>>,
    /// For each node its unfinished writes, and the messages and answers behind them.
    waiting: BTreeMap<NodeId, VecDeque<Event<P>>>,
    /// The live properties, and the cluster as they see it.
    checker: P::CheckerState,
    storages: Vec<NodeStorage<P>>,
}

impl<P: Protocol> Tape<P> {
    /// A message or an answer leaves when the node's earlier writes are finished.
    fn after_writes(&mut self, node: NodeId, event: Event<P>) {
        match self.waiting.get_mut(&node).filter(|waiting| !waiting.is_empty()) {
            Some(waiting) => waiting.push_back(event),
            None => self.events.push(event),
        }
    }

    fn finish_write(&mut self, node: NodeId) {
        let waiting = self.waiting.entry(node).or_default();
        self.events.extend(waiting.pop_front());
        while let Some(event) = waiting.pop_front_if(|event| !matches!(event, Event::Saved(_))) {
            self.events.push(event);
        }
    }
}

/// The protocol `P`, with a recorder around it.
pub(super) struct Recorded<P>(PhantomData<P>);

/// The configuration of the real protocol, and the tape.
pub(super) struct RecordedConfig<P: Protocol> {
    pub(super) config: P::Config,
    pub(super) tape: Rc<RefCell<Tape<P>>>,
}

impl<P: Protocol> Clone for RecordedConfig<P> {
    fn clone(&self) -> Self {
        Self { config: self.config.clone(), tape: Rc::clone(&self.tape) }
    }
}

impl<P: Protocol> ProtocolConfig for RecordedConfig<P> {
    const KNOBS: &'static [Knob] = P::Config::KNOBS;

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let config = P::Config::from_values(values)?;
        let empty = NodeStorage { node: None, disk: P::Disk::default() };
        let tape = Tape {
            history: Vec::new(),
            reported: Verdicts::new(),
            events: Vec::new(),
            waiting: BTreeMap::new(),
            checker: P::CheckerState::default(),
            storages: vec![empty; config.members().len()],
        };
        Ok(Self { config, tape: Rc::new(RefCell::new(tape)) })
    }

    fn members(&self) -> Vec<NodeSpec> {
        self.config.members()
    }
}

impl<P: Protocol> Protocol for Recorded<P> {
    const INFO: ProtocolInfo = P::INFO;
    type Config = RecordedConfig<P>;
    type Node = P::Node;
    type Disk = P::Disk;
    type Write = (P::Write, NodeId, Rc<RefCell<Tape<P>>>);
    type Message = P::Message;
    type Timer = P::Timer;
    type Request = P::Request;
    type Answer = P::Answer;
    type CheckerState = EndOfMoment;

    fn boot(disk: &P::Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> P::Node {
        P::boot(disk, member, &mut RecordingCx(cx))
    }

    fn on_message(node: &mut P::Node, from: NodeId, message: P::Message, cx: &mut impl Cx<Self>) {
        record(cx, Event::Received(from, message.clone()));
        P::on_message(node, from, message, &mut RecordingCx(cx));
    }

    fn on_timer(node: &mut P::Node, timer: P::Timer, cx: &mut impl Cx<Self>) {
        P::on_timer(node, timer, &mut RecordingCx(cx));
    }

    fn on_request(node: &mut P::Node, id: RequestId, request: P::Request, cx: &mut impl Cx<Self>) {
        record(cx, Event::Requested(id, request.clone()));
        P::on_request(node, id, request, &mut RecordingCx(cx));
    }

    fn write(disk: &mut P::Disk, (write, node, tape): Self::Write) {
        tape.borrow_mut().finish_write(node);
        P::write(disk, write);
    }

    fn node_view(
        config: &Self::Config,
        node: Option<&P::Node>,
        disk: &P::Disk,
        member: &NodeSpec,
    ) -> NodeView {
        P::node_view(&config.config, node, disk, member)
    }
}

fn record<P: Protocol>(cx: &impl Cx<Recorded<P>>, event: Event<P>) {
    cx.config().tape.borrow_mut().events.push(event);
}

/// Ends a moment wherever the simulator checks the properties, and asks the live ones.
#[derive(Clone, Default, Hash)]
pub(super) struct EndOfMoment;

impl<P: Protocol> PropertyChecker<Recorded<P>> for EndOfMoment {
    fn check(&mut self, node: NodeId, cluster: &ClusterState<'_, Recorded<P>>, _: &mut Violations) {
        let tape = &mut *cluster.config.tape.borrow_mut();
        let (memory, disk) = (cluster.node(node).cloned(), cluster.disk(node).clone());
        if memory.is_none() {
            tape.waiting.remove(&node);
        }
        tape.storages[node.index()] = NodeStorage { node: memory.clone(), disk: disk.clone() };
        let ClusterState { members, now, stable_period, faults, .. } = *cluster;
        let (config, storages) = (&cluster.config.config, &tape.storages[..]);
        let real = ClusterState { config, members, storages, now, stable_period, faults };
        let mut violations = Violations::default();
        tape.checker.check(node, &real, &mut violations);
        for violation in violations.take() {
            let property = P::INFO.properties[usize::from(violation.property)].id;
            tape.reported.entry(property).or_insert(tape.history.len());
        }
        tape.history.push(Moment { node, events: std::mem::take(&mut tape.events), memory, disk });
    }
}

/// The context that the real protocol's handlers get.
struct RecordingCx<'a, C>(&'a mut C);

impl<P: Protocol, C: Cx<Recorded<P>>> Cx<P> for RecordingCx<'_, C> {
    fn me(&self) -> NodeId {
        self.0.me()
    }

    fn now(&self) -> Time {
        self.0.now()
    }

    fn config(&self) -> &P::Config {
        &self.0.config().config
    }

    fn members(&self) -> &[NodeSpec] {
        self.0.members()
    }

    fn send(&mut self, to: NodeId, message: P::Message) {
        record(self.0, Event::Issued(message.clone()));
        let sent = Event::Sent(to, message.clone());
        self.0.config().tape.borrow_mut().after_writes(self.0.me(), sent);
        self.0.send(to, message);
    }

    fn send_without_waiting(&mut self, to: NodeId, message: P::Message) {
        record(self.0, Event::Issued(message.clone()));
        record(self.0, Event::Sent(to, message.clone()));
        self.0.send_without_waiting(to, message);
    }

    fn answer(&mut self, to: RequestId, answer: P::Answer) {
        let answered = Event::Answered(to, answer.clone());
        self.0.config().tape.borrow_mut().after_writes(self.0.me(), answered);
        self.0.answer(to, answer);
    }

    fn answer_without_waiting(&mut self, to: RequestId, answer: P::Answer) {
        record(self.0, Event::Answered(to, answer.clone()));
        self.0.answer_without_waiting(to, answer);
    }

    fn save(&mut self, write: P::Write) {
        record(self.0, Event::Writing(write.clone()));
        let (me, tape) = (self.0.me(), Rc::clone(&self.0.config().tape));
        tape.borrow_mut().waiting.entry(me).or_default().push_back(Event::Saved(write.clone()));
        self.0.save((write, me, tape));
    }

    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.0.set_timer(timer, after);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.0.cancel_timer(timer);
    }

    fn note(&mut self, note: impl FnOnce() -> Note) {
        let note = note();
        record(self.0, Event::Noted(P::INFO.notes[usize::from(note.kind)].id));
        self.0.note(|| note);
    }

    fn choose(&mut self, n: u32) -> u32 {
        self.0.choose(n)
    }

    fn span(&mut self, range: SpanRange) -> Span {
        self.0.span(range)
    }
}

/// All events, each with the number of its moment and with its node.
pub(super) fn events<P: Protocol>(
    history: &[Moment<P>],
) -> impl Iterator<Item = (usize, NodeId, &Event<P>)> {
    history
        .iter()
        .enumerate()
        .flat_map(|(at, moment)| moment.events.iter().map(move |event| (at, moment.node, event)))
}

/// The same node's moment before the one with this number.
pub(super) fn previous<P: Protocol>(history: &[Moment<P>], at: usize) -> Option<&Moment<P>> {
    history[..at].iter().rfind(|moment| moment.node == history[at].node)
}

/// The first moment at which two of these facts, which are in the order of time, contradict each
/// other.
pub(super) fn first_conflict<T>(
    facts: &[(usize, T)],
    conflict: impl Fn(&T, &T) -> bool,
) -> Option<usize> {
    let mut numbered = facts.iter().enumerate();
    let found = numbered.find(|(position, (_, later))| {
        facts[..*position].iter().any(|(_, earlier)| conflict(earlier, later))
    });
    found.map(|(_, (at, _))| *at)
}

/// The verdicts on these properties, each with its first violation if it has one.
pub(super) fn verdicts<const N: usize>(found: [(&'static str, Option<usize>); N]) -> Verdicts {
    found.into_iter().filter_map(|(property, at)| Some((property, at?))).collect()
}
