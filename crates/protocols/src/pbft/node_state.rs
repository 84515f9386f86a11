//! What a node remembers, what is on its disk, its timers, and what it answers.

use super::message::{Assignment, Checkpoint, Message, ViewChange};
use super::{Config, Pbft};
use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::{Command, KvStore, Operation, Outcome};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, NodeId, ProtocolAnswer, ProtocolRequest, RequestId, RequestKind, RequestView, TimerName,
};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A replica.
    Replica(Replica),
    /// A client.
    Client(Client),
}

/// The memory of a replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Replica {
    /// Its view.
    pub view: u64,
    /// Whether it waits for the primary of this view to begin it.
    pub changing: bool,
    /// The requests with their numbers: all after the stable checkpoint, and some before it.
    pub log: BTreeMap<u64, Slot>,
    /// The number of the last request that it has executed.
    pub executed: u64,
    /// The variables after it.
    pub store: Rc<KvStore>,
    /// The last checkpoint that a quorum has.
    pub stable: Checkpoint,
    /// The last checkpoint of each replica.
    pub checkpoints: BTreeMap<NodeId, Checkpoint>,
    /// For each client the request that it waits for, if this is not executed yet.
    pub waiting: BTreeMap<u32, Command>,
    /// The last change of the view that each replica wants.
    pub view_changes: BTreeMap<NodeId, ViewChange>,
    /// The proof with which its view began.
    pub new_view: Option<Rc<[ViewChange]>>,
    /// How often the view has changed since it last executed a request.
    pub changes: u32,
    /// Messages of views that it has not entered yet, with their senders.
    pub early: Vec<(NodeId, Message)>,
    /// What it sends at the end of this step.
    pub outbox: Vec<(NodeId, Message)>,
    /// Whether [`Timer::Patience`] runs.
    pub loses_patience: bool,
    /// Whether [`Timer::Retry`] runs.
    pub retries: bool,
}

/// What a replica knows of a number.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Slot {
    /// The request to which the primary of this view has given the number.
    pub proposal: Option<Command>,
    /// What the other backups say that they were told, and what this one says.
    pub prepares: BTreeMap<NodeId, Command>,
    /// Which replicas have prepared what.
    pub commits: BTreeMap<NodeId, Command>,
    /// The last request that this replica has prepared here.
    pub prepared: Option<Assignment>,
    /// The request that is committed.
    pub committed: Option<Assignment>,
    /// The request that this replica has executed.
    pub executed: Option<Command>,
}

/// The memory of a client. It has one request at a time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// Its requests, each with the user that waits for it. The first one has been sent.
    pub queue: VecDeque<(RequestId, Command)>,
    /// The number of that one.
    pub serial: u32,
    /// The view in which it last got an answer.
    pub view: u64,
    /// The replies to the first one: the result, and the view of the replica.
    pub replies: BTreeMap<NodeId, (Outcome, u64)>,
    /// The last request with the result that the client has believed.
    pub believed: Option<(Command, Outcome)>,
}

/// The disk. A replica that restarts still knows everything that it has said, and so it counts as
/// correct.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The memory of a replica when it last sent something.
    #[serde(skip)]
    pub replica: Option<Rc<Replica>>,
    /// The number of the last request of a client.
    #[serde(skip)]
    pub serial: u32,
}

/// One change to the disk.
#[derive(Clone, Debug)]
pub enum DiskWrite {
    /// The memory of a replica.
    Replica(Rc<Replica>),
    /// The number of a client's next request.
    Serial(u32),
}

impl Replica {
    /// Sends a message at the end of this step.
    pub(super) fn tell(&mut self, to: NodeId, message: Message) {
        self.outbox.push((to, message));
    }

    /// The same to all other replicas.
    pub(super) fn tell_others(&mut self, message: &Message, cx: &impl Cx<Pbft>) {
        for other in cx.config().others(cx.me()) {
            self.tell(other, message.clone());
        }
    }

    /// Whether a number is after the stable checkpoint, and not too far.
    pub(super) fn is_in_window(&self, number: u64, config: &Config) -> bool {
        (1..=config.window()).contains(&number.saturating_sub(self.stable.number))
    }
}

impl Slot {
    /// How many replicas have voted for this request.
    pub(super) fn count(votes: &BTreeMap<NodeId, Command>, command: Command) -> usize {
        votes.values().filter(|vote| **vote == command).count()
    }
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Replica(replica) => self.replica = Some(replica),
            DiskWrite::Serial(serial) => self.serial = serial,
        }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// A replica waits until a request is executed, or until a view begins.
    #[timer(shown)]
    Patience,
    /// A replica or a client waits before it repeats what may have been lost.
    Retry,
}

/// What a user asks a client for. A scenario writes it like a [`Command`]; the client numbers it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(from = "Command", into = "Command")]
pub struct Request(pub Operation);

impl From<Command> for Request {
    fn from(command: Command) -> Self {
        Self(command.operation)
    }
}

impl From<Request> for Command {
    fn from(Request(operation): Request) -> Self {
        Self { operation, command_id: None }
    }
}

impl ProtocolRequest for Request {
    const KINDS: &'static [RequestKind] = Command::KINDS;

    fn sample(count: u32) -> Self {
        Command::sample(count).into()
    }

    fn examples() -> Vec<Self> {
        Command::examples().into_iter().map(Self::from).collect()
    }

    fn view(&self) -> RequestView {
        Command::from(*self).view()
    }

    fn operation(&self) -> Option<faultline_kernel::Operation> {
        Command::from(*self).operation()
    }

    fn for_operation(operation: &faultline_kernel::Operation) -> Option<Self> {
        Command::for_operation(operation).map(Self::from)
    }
}

/// The answer to a user.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
#[answer(outcome)]
pub enum ClientAnswer {
    /// The result of the request.
    #[answer(done, id = "done", when = (Outcome::Done))]
    #[answer(done, id = "read", when = (Outcome::Read(_)))]
    #[answer(done, id = "swapped", when = (Outcome::Swapped))]
    #[answer(done, id = "differs", when = (Outcome::Mismatch(_)))]
    Result(Outcome),
    /// Too many requests are waiting.
    Busy,
    /// Replicas take requests from clients only. This is one.
    #[answer(redirect = _0)]
    AskClient(NodeId),
}

fn outcome(answer: &ClientAnswer) -> faultline_kernel::Outcome {
    match answer {
        ClientAnswer::Result(outcome) => kv_requests::outcome(*outcome),
        ClientAnswer::Busy | ClientAnswer::AskClient(_) => faultline_kernel::Outcome::Refused,
    }
}
