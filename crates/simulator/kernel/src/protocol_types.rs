//! What the messages, timers, requests and answers of a protocol say of themselves, and how its
//! checker is called.

use crate::{
    AnswerKind, ClusterState, Detail, MessageKind, MessageView, NodeId, Operation, Outcome,
    Protocol, RequestId, RequestKind, RequestView, Span, TimerKind, Violations,
};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::Hash;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A message between nodes.
pub trait ProtocolMessage: Clone + Eq + Ord {
    /// All kinds, for [`crate::ProtocolInfo::tables_of`].
    const KINDS: &'static [MessageKind] = &[];
    /// Its kind: an index into [`crate::ProtocolInfo::messages`].
    fn kind(&self) -> u8;
    /// Its fields.
    fn view(&self) -> MessageView;
    /// Its size in bytes, which matters only on a link with a capacity. The default is one kilobit.
    fn size(&self) -> u32 {
        125
    }
    /// What it says, if its kind and its fields cannot tell that.
    fn detail(&self) -> Option<Rc<dyn Detail>> {
        None
    }
    /// What becomes of it, if the network does not decide that.
    fn given_fate(&self) -> Option<GivenFate> {
        None
    }
}

/// What becomes of a message whatever the network is like: nothing is drawn, and no cut stops it.
/// It takes its time even to its own sender. A receiver that is down still misses it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GivenFate {
    /// How long it takes; at least a microsecond.
    pub latency: Span,
    /// Whether it is lost halfway.
    pub is_lost: bool,
}

/// The name of a timer.
pub trait TimerName: Copy + Eq {
    /// All kinds, for [`crate::ProtocolInfo::tables_of`].
    const KINDS: &'static [TimerKind] = &[];
    /// The kind of timer: an index into [`crate::ProtocolInfo::timers`].
    fn kind(self) -> u8;
    /// A number that is different for every name. By default that of its kind, for timers of which
    /// a node has one of each kind.
    fn key(self) -> u32 {
        self.kind().into()
    }
    /// The name for which [`TimerName::key`] returned this.
    fn from_key(key: u32) -> Self;
    /// The other node, for timers of which there is one for each peer.
    fn about(self) -> Option<NodeId> {
        None
    }
}

/// A request of a client.
pub trait ProtocolRequest: Clone + Serialize + DeserializeOwned {
    /// All kinds, for [`crate::ProtocolInfo::tables_of`].
    const KINDS: &'static [RequestKind] = &[];
    /// A default request, the one of this number, for clients of which the scenario says nothing
    /// more.
    fn sample(count: u32) -> Self;
    /// A request of each kind that a user may want to send. A form begins with their values.
    #[must_use]
    fn examples() -> Vec<Self> {
        alloc::vec![Self::sample(0)]
    }
    /// What it asks for, as the event list says it.
    fn view(&self) -> RequestView;
    /// What it does to shared data, for the linearizability checker; `None` if it does nothing of
    /// that kind.
    fn operation(&self) -> Option<Operation> {
        None
    }
    /// The request for an operation; `None` if the protocol has none. The upper 32 bits of
    /// [`Operation::name`] are the client of [`ProtocolRequest::registration`].
    fn for_operation(_operation: &Operation) -> Option<Self> {
        None
    }
    /// The first request of a client that names its operations, for the client of this number;
    /// `None` if operations have no names in this protocol.
    fn registration(_client: u32) -> Option<Self> {
        None
    }
}

/// An answer to a client.
pub trait ProtocolAnswer: Clone {
    /// All kinds, for [`crate::ProtocolInfo::tables_of`].
    const KINDS: &'static [AnswerKind] = &[];
    /// Its kind: an index into [`crate::ProtocolInfo::answers`].
    fn kind(&self) -> u8;
    /// The node that the client should ask instead, if the answer names one.
    fn redirect(&self) -> Option<NodeId> {
        None
    }
    /// The result of an operation whose client receives this as its final answer.
    /// [`Outcome::Refused`] means that it can never take effect later.
    fn outcome(&self) -> Outcome {
        Outcome::Unknown
    }
}

/// What the checker of a protocol remembers from event to event.
pub trait PropertyChecker<P: Protocol>: Clone + Default + Hash {
    /// `Some(Self::eq)` for a protocol with [`Protocol::QUESTIONS`]. The search must know whether
    /// two checkers remember the same, and a hash may cover only a part of that.
    const EQUALS: Option<fn(&Self, &Self) -> bool> = None;

    /// Whether the simulator calls `on_request` and `on_answer`. The search never does.
    const WATCHES_CLIENTS: bool = false;

    /// A node is about to handle the request of a client.
    fn on_request(&mut self, _id: RequestId, _request: &P::Request) {}

    /// An answer has left a node, after the writes for which it had to wait. `check` follows.
    fn on_answer(
        &mut self,
        _node: NodeId,
        _answer: (RequestId, &P::Answer),
        _cluster: &ClusterState<'_, P>,
        _violations: &mut Violations,
    ) {
    }

    /// Checks the properties after an event at the node `changed`. It runs after every event, so
    /// its cost should depend on what changed and not on the size of the cluster.
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, P>,
        violations: &mut Violations,
    );

    /// What is wrong, for a property that it has just reported.
    fn explain(&self, _property: u8) -> Option<Rc<dyn Detail>> {
        None
    }
}
