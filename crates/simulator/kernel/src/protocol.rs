//! The trait that every protocol implements, and the trait through which its nodes act.

use crate::damage::{Damage, DamageKind, DamageRefusal};
use crate::illustration::{Illustrated, Illustration, Phrase};
use crate::inspection::{LogEntry, Turn, WholeValue};
use crate::playground::{Playground, Sentence, Situation};
use crate::questions::Question;
use crate::reasons::{Delivery, Reasons};
use crate::{
    Detail, EXPONENTIAL_DRAWS, EarlierOperation, KeyedRng, Metric, NodeId, NodeSpec, NodeView,
    Note, Operation, Outcome, PropertyChecker, ProtocolAnswer, ProtocolConfig, ProtocolInfo,
    ProtocolMessage, ProtocolRequest, RequestId, ShortText, Span, SpanRange, Spread, StripCell,
    SwarmMetric, Time, TimerName,
};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::Hash;
use core::ops::Range;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A distributed protocol: the state of a node, and its reactions to messages, timers and clients.
///
/// Handlers are pure: they change `node` and call `cx`, and do nothing else. What a message, a
/// request or an answer says of itself is in a trait of its own: see `protocol_types.rs`.
///
/// The simulator estimates the memory that a node, its disk and the checker take with
/// [`crate::content_bytes`]; therefore they implement [`Hash`].
pub trait Protocol: Sized + 'static {
    /// The tables that describe the protocol: its roles, messages, timers, notes and properties.
    const INFO: ProtocolInfo;
    /// Its metrics, beside those that every protocol has.
    const METRICS: &'static [Metric] = &[];
    /// Its metrics in a swarm.
    const SWARM_METRICS: &'static [SwarmMetric] = &[];
    /// Set if it spreads one piece of news to all nodes. This adds metrics such as `t_99`.
    const SPREAD: Option<&'static Spread> = None;
    /// The ids of its views, the usual one first: [`crate::Choice::NAMES`] of the enum that
    /// [`Self::illustrate`] reads with [`Illustrated::view`].
    const VIEWS: &'static [&'static str] = &[];
    /// What the exhaustive search can be asked. They need [`PropertyChecker::EQUALS`].
    const QUESTIONS: &'static [Question] = &[];
    /// What [`Self::damage`] can change.
    const DAMAGES: &'static [DamageKind] = &[];
    /// Whether some messages wait for earlier ones of their sender: see [`Self::turn`].
    const HAS_ORDERED_CHANNELS: bool = false;
    /// The configuration: the members of the cluster, and the knobs with their units and bounds.
    type Config: ProtocolConfig + Clone;
    /// The memory of a node. A crash loses it.
    type Node: Clone + Eq + Hash;
    /// The disk of a node. It survives a crash. A scenario may set its initial contents.
    type Disk: Clone + Eq + Hash + Default + Serialize + DeserializeOwned;
    /// One change to the disk.
    type Write: Clone;
    /// A message between nodes.
    type Message: ProtocolMessage;
    /// The name of a timer. Setting a timer again replaces the one with the same name.
    type Timer: TimerName;
    /// A request of a client.
    type Request: ProtocolRequest;
    /// An answer to a client.
    type Answer: ProtocolAnswer;
    /// What the checker of the properties remembers.
    type CheckerState: PropertyChecker<Self>;

    /// Whether every node in this role ([`Protocol::role`]) ignores a message, and will ignore it
    /// until it restarts: [`Protocol::on_message`] changes nothing and does nothing but add a note,
    /// whatever the sender and the time. A swarm then counts the message without running the
    /// handler. `false` is always correct. In builds with debug assertions the simulator compares
    /// every delivery with this.
    fn ignores(_config: &Self::Config, _role: u8, _message: &Self::Message) -> bool {
        false
    }

    /// The role of a node, the same as in [`Protocol::node_view`]: an index into
    /// [`ProtocolInfo::roles`]. A swarm counts the nodes in each role.
    fn role(_node: &Self::Node) -> u8 {
        0
    }

    /// Starts a node from its disk, for the first time or after a crash.
    fn boot(disk: &Self::Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Self::Node;

    /// A message has arrived.
    fn on_message(
        node: &mut Self::Node,
        from: NodeId,
        message: Self::Message,
        cx: &mut impl Cx<Self>,
    );

    /// A timer has run out. It is no longer set. Only a protocol with [`crate::NoTimer`] may leave
    /// this out.
    fn on_timer(_node: &mut Self::Node, _timer: Self::Timer, _cx: &mut impl Cx<Self>) {
        const { assert!(Self::INFO.timers.is_empty(), "timers need `on_timer`") }
    }

    /// How the memory of a node would have changed if it had waited until this timer ran out by
    /// itself; `None` if that makes no difference. Scripts and timeouts by hand skip the wait, and
    /// make this change just before the timer runs out.
    fn skipped_wait(_config: &Self::Config, _timer: Self::Timer) -> Option<fn(&mut Self::Node)> {
        None
    }

    /// A client has sent a request. The node may answer at any later time with [`Cx::answer`].
    /// Only a protocol with [`crate::NoAnswer`] may leave this out.
    fn on_request(
        _node: &mut Self::Node,
        _id: RequestId,
        _request: Self::Request,
        _cx: &mut impl Cx<Self>,
    ) {
        const { assert!(Self::INFO.answers.is_empty(), "answers need `on_request`") }
    }

    /// Applies a write to the disk. The simulator calls this when the write is durable, never
    /// before.
    fn write(disk: &mut Self::Disk, write: Self::Write);

    /// Adds to the configuration what follows from the disks with which a scenario begins, such as
    /// the total that a checker expects. It must not change the members.
    fn complete_config(_config: &mut Self::Config, _disks: &[Self::Disk]) {}

    /// The operations on shared data that explain what these disks, one for each member, hold when
    /// a run begins. The history of the clients begins with them, in this order.
    fn earlier_operations(_config: &Self::Config, _disks: &[Self::Disk]) -> Vec<EarlierOperation> {
        Vec::new()
    }

    /// How a node is shown. `node` is `None` while it is down.
    fn node_view(
        config: &Self::Config,
        node: Option<&Self::Node>,
        disk: &Self::Disk,
        member: &NodeSpec,
    ) -> NodeView;

    /// All cells of [`NodeView::strip`], if that shows only the last of them; otherwise none.
    fn full_strip(_node: Option<&Self::Node>, _disk: &Self::Disk) -> Vec<StripCell> {
        Vec::new()
    }

    /// The values of a field that [`Self::node_view`] abbreviates or sometimes leaves out, for the
    /// conditions of scripts. With `None` they read the field of the view.
    fn whole_field(
        _config: &Self::Config,
        _storage: &NodeStorage<Self>,
        _member: &NodeSpec,
        _id: &str,
    ) -> Option<Vec<WholeValue>> {
        None
    }

    /// The roles that a node has although [`Self::node_view`] shows another one, for the conditions
    /// of scripts: a primary that lies is shown as a traitor. That one may be among them.
    fn hidden_roles(
        _config: &Self::Config,
        _storage: &NodeStorage<Self>,
        _member: &NodeSpec,
    ) -> Vec<u8> {
        Vec::new()
    }

    /// What has become of a message that has reached this node. While it waits, pictures and
    /// conditions do not count it as received. This never changes a run.
    fn turn(
        _config: &Self::Config,
        _storage: &NodeStorage<Self>,
        _from: NodeId,
        _message: &Self::Message,
    ) -> Turn {
        Turn::Taken
    }

    /// The indexes of a node's replicated log, which begins at 1 or after its snapshot.
    fn log_indexes(_storage: &NodeStorage<Self>) -> Range<u64> {
        1..1
    }

    /// The entry at an index of that log; `None` for a hole and outside the log.
    fn log_entry(_storage: &NodeStorage<Self>, _index: u64) -> Option<LogEntry> {
        None
    }

    /// What the picture of a moment shows. The default has a card for each [`NodeView`], and no
    /// figure.
    fn illustrate(_moment: &Illustrated<'_, Self>) -> Illustration {
        Illustration::default()
    }

    /// The input `members` asks for so many [`Cx::listed_members`]. The first running node handles
    /// it, if the protocol has started such a list.
    fn on_members(_count: u32, _cx: &mut impl Cx<Self>) {}

    /// Changes the state of `node`, and of no other, against the rules of the protocol. No value
    /// that it accepts may make a handler panic.
    ///
    /// # Errors
    /// Why nothing was changed.
    fn damage(
        _config: &Self::Config,
        _storages: &mut [NodeStorage<Self>],
        _node: NodeId,
        _damage: &Damage,
    ) -> Result<(), DamageRefusal> {
        Err(DamageRefusal::NoSuchField)
    }

    /// The memory of a running node was damaged. It applies the rules that wait for no event.
    fn on_damaged(_node: &mut Self::Node, _cx: &mut impl Cx<Self>) {}

    /// The nodes that are not part of the system at a moment, in order: spares that have yet to
    /// join, and nodes that have left. They are neither shown nor counted. It must not depend on
    /// the messages in flight.
    fn absent_nodes(_moment: &Illustrated<'_, Self>) -> Vec<NodeId> {
        Vec::new()
    }

    /// Whether a leader can decide with the nodes that it `reaches`, which include itself. Only a
    /// protocol that measures the time without a leader defines it.
    fn is_quorum(
        _config: &Self::Config,
        _leader: &Self::Node,
        _reaches: &dyn Fn(NodeId) -> bool,
    ) -> bool {
        false
    }

    /// Whether a running node has yet to get what the protocol spreads. A time of spreading to
    /// [`crate::Audience::All`] then has no value.
    fn lacks_news(_config: &Self::Config, _node: &Self::Node, _all: &[NodeStorage<Self>]) -> bool {
        false
    }

    /// What is going on at a moment, and what the reader can set, do and try there.
    fn playground(_situation: &Situation<'_, Self>) -> Playground {
        Playground::default()
    }

    /// The results that the journal of a run lists, in any order. Each must report a note or an
    /// answered request, and must follow from the past alone, so that it stays as the run goes on.
    /// With `None` the journal lists the answers and the notes that are marked on the timeline.
    fn outcomes(_situation: &Situation<'_, Self>) -> Option<Vec<Sentence>> {
        None
    }

    /// Why the receiver of a message acted as it did. With `None` a card shows its notes and rule.
    fn reasons(_delivery: &Delivery<'_, Self>) -> Option<Reasons> {
        None
    }

    /// All that a message carries, if [`ProtocolMessage::view`] leaves something out. Each row is a
    /// message `carries-ID`, or else `field-ID`, with the argument `value`.
    fn message_rows(_config: &Self::Config, _message: &Self::Message) -> Option<Vec<Phrase>> {
        None
    }

    /// The request of this number in a random run. `mood` is a random number that all requests of a
    /// run share; the protocol may use it to prefer some kinds of requests in a run. With `None`
    /// the clients send [`ProtocolRequest::sample`].
    fn random_request(
        _config: &Self::Config,
        _mood: u64,
        _number: u64,
        _rng: &mut KeyedRng,
    ) -> Option<Self::Request> {
        None
    }
}

/// What a handler may do. This is its only access to the world outside its node.
pub trait Cx<P: Protocol> {
    /// The node whose handler runs.
    fn me(&self) -> NodeId;
    /// The time on the node's own clock.
    fn now(&self) -> Time;
    /// The configuration.
    fn config(&self) -> &P::Config;
    /// The members of the cluster.
    fn members(&self) -> &[NodeSpec];
    /// For protocols that take a membership service for granted: how many of the first members it
    /// lists. `None` until [`Self::list_members`] is called.
    #[inline(always)]
    fn listed_members(&self) -> Option<u32> {
        None
    }
    /// Changes that list for all nodes at once. Swarms and exhaustive searches have no such
    /// service, and there this does nothing.
    fn list_members(&mut self, _count: u32) {}
    /// Sends a message to another node. The network may delay, lose or duplicate it. A message to
    /// the node itself does not cross the network: the node receives it right after this handler.
    fn send(&mut self, to: NodeId, message: P::Message);
    /// Sets a timer by the node's own clock. It runs out one microsecond later at the earliest.
    fn set_timer(&mut self, timer: P::Timer, after: Span);
    /// Stops a timer, if it is set.
    fn cancel_timer(&mut self, timer: P::Timer);
    /// Writes to disk. All messages and answers after this wait until the write is durable. A crash
    /// before that loses the write and everything that waits for it.
    fn save(&mut self, write: P::Write);
    /// Answers a client.
    fn answer(&mut self, to: RequestId, answer: P::Answer);
    /// Tells the linearizability checker that this node, which is a client of its own protocol,
    /// begins an operation on shared data. It has one open at a time; [`Cx::end_operation`] ends
    /// it.
    fn begin_operation(&mut self, _operation: Operation) {}
    /// Tells the linearizability checker how the open operation ended.
    fn end_operation(&mut self, _outcome: Outcome) {}
    /// Sends a message at once, even while writes are under way. It must not depend on them.
    fn send_without_waiting(&mut self, to: NodeId, message: P::Message) {
        self.send(to, message);
    }
    /// Answers a client at once, even while writes are under way.
    fn answer_without_waiting(&mut self, to: RequestId, answer: P::Answer) {
        self.answer(to, answer);
    }
    /// Adds a note to the log. The closure may not be called if there is no log.
    fn note(&mut self, note: impl FnOnce() -> Note);
    /// Adds a note whose first duration is the length of the timer that has just run out. The log
    /// gets the time that has really passed, because a timer can be stopped or fired early.
    fn note_timeout(&mut self, note: Note) {
        self.note(|| note);
    }
    /// Adds a note whose sentence has the whole of this detail as its argument `text`.
    fn note_with(&mut self, note: Note, _detail: Rc<dyn Detail>) {
        self.note(|| note);
    }
    /// The node crashes when this handler ends, and the note says why. The write is durable at
    /// once. An engine in which nodes cannot crash themselves only adds the note and writes.
    fn halt(&mut self, note: Note, detail: Rc<dyn Detail>, write: P::Write) {
        self.note_with(note, detail);
        self.save(write);
    }
    /// A random number below `n`.
    fn choose(&mut self, n: u32) -> u32;
    /// A random node among the first `count`, other than this one. A scenario may say which.
    #[inline(always)]
    fn choose_partner(&mut self, count: u32) -> NodeId {
        self.me().other(self.choose(count - 1))
    }
    /// The partner that a scenario has said this node picks next, if it is among the first `count`.
    /// This is for protocols that otherwise pick in a way of their own.
    fn given_partner(&mut self, _count: u32) -> Option<NodeId> {
        None
    }
    /// The numbers that a scenario has given to ballots so far, as they are written, each with the
    /// node that is to use it.
    fn given_ballots(&self) -> &[(NodeId, ShortText)] {
        &[]
    }
    /// A random duration in this range, both ends included.
    fn span(&mut self, range: SpanRange) -> Span;
    /// A random duration with this mean from the exponential distribution, such as the time that a
    /// piece of work takes: see [`crate::exponential`].
    fn exponential(&mut self, mean: Span) -> Span {
        crate::exponential(mean, self.choose(EXPONENTIAL_DRAWS))
    }
}

/// The memory and the disk of a node.
pub struct NodeStorage<P: Protocol> {
    /// Memory; `None` while the node is down.
    pub node: Option<P::Node>,
    /// Its disk.
    pub disk: P::Disk,
}

impl<P: Protocol> Clone for NodeStorage<P> {
    fn clone(&self) -> Self {
        Self { node: self.node.clone(), disk: self.disk.clone() }
    }
}
