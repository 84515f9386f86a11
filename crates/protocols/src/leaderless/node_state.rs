//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::versions::{Stamp, Version, Versions};
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use alloc::collections::{BTreeMap, BTreeSet};
use faultline_kernel::{
    NodeId, OpKind, Operation, Outcome, ProtocolAnswer, ProtocolRequest, RequestId, ShortText,
    TimerName, Value,
};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// What is on its disk, or on the way there. A hint may be gone here while it is still on disk:
    /// a copy that is handed off twice does no harm.
    pub durable: Disk,
    /// The requests of clients that it coordinates.
    pub operations: BTreeMap<RequestId, CoordinatedRequest>,
    /// The last request that it has answered.
    pub finished: Option<FinishedRequest>,
    /// The last read that it has answered.
    pub last_read: Option<ShortText>,
    /// With `read_context`: what the last read of each variable has returned here.
    pub contexts: BTreeMap<Key, Versions>,
}

/// A request that a node coordinates.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CoordinatedRequest {
    /// What the client wants.
    pub request: Request,
    /// How far it is.
    pub phase: RequestPhase,
    /// The copies of the replicas that have answered the question for them.
    pub found: BTreeMap<NodeId, Versions>,
    /// The replicas that are known to have `versions`.
    pub stored: BTreeSet<NodeId>,
    /// What is read or written.
    pub versions: Versions,
    /// Whether the stand-in was asked as well.
    pub is_sloppy: bool,
}

/// How far a request is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RequestPhase {
    /// It waits for the copies of a read quorum.
    Reading,
    /// It waits until a write quorum has a copy.
    Storing,
    /// The client has its answer. The node still waits for the other copies: one of them may have
    /// to be repaired.
    Answered,
}

/// A request that is over.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FinishedRequest {
    /// Its number.
    pub id: RequestId,
    /// What the client wanted.
    pub request: Request,
    /// What was read or written; `None` if no quorum has answered in time.
    pub versions: Option<Versions>,
}

/// Disk: survives a crash. A change is a whole new content.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "InitialDisk", into = "InitialDisk")]
pub struct Disk {
    /// The copies.
    pub copies: BTreeMap<Key, Versions>,
    /// Copies that another node has not confirmed yet.
    pub hints: BTreeMap<(NodeId, Key), Versions>,
    /// The highest counter of a version that this node has chosen. It never chooses one twice.
    pub counter: u64,
}

/// The disk with which a scenario lets a node begin: `copies = { x = 1 }`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct InitialDisk {
    #[serde(default)]
    copies: BTreeMap<Key, u32>,
}

impl From<InitialDisk> for Disk {
    fn from(initial: InitialDisk) -> Self {
        // Version 0 is older than all that are written in the run.
        let version = |value| Version { stamp: Stamp::default(), value, clock: BTreeMap::new() };
        let copies = initial.copies.into_iter();
        let copies = copies.map(|(key, value)| (key, Versions::of(version(value)))).collect();
        Self { copies, ..Self::default() }
    }
}

impl From<Disk> for InitialDisk {
    fn from(disk: Disk) -> Self {
        let value = |versions: &Versions| versions.iter().next().map(|version| version.value);
        let copies = disk.copies.iter().filter_map(|(key, copy)| Some((*key, value(copy)?)));
        Self { copies: copies.collect() }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
#[timer(key, from_key)]
pub enum Timer {
    /// Copies that are not confirmed are sent again.
    Handoff,
    /// A request has waited for a quorum for long enough.
    #[timer(shown)]
    Quorum(RequestId),
    /// The client has its answer, and the coordinator has waited for the other copies for long
    /// enough.
    LateCopies(RequestId),
}

fn key(timer: Timer) -> u32 {
    match timer {
        Timer::Handoff => u32::MAX,
        Timer::Quorum(request) => 2 * request.0,
        Timer::LateCopies(request) => 2 * request.0 + 1,
    }
}

fn from_key(key: u32) -> Timer {
    match key {
        u32::MAX => Timer::Handoff,
        _ if key.is_multiple_of(2) => Timer::Quorum(RequestId(key / 2)),
        _ => Timer::LateCopies(RequestId(key / 2)),
    }
}

/// What a client asks for.
///
/// A scenario writes `{ put = "x", value = 9 }` or `{ get = "x" }`. Each may add `replicas = 1`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(try_from = "RawRequest", into = "RawRequest")]
#[request(
    id = "write",
    when = { key, value: Some(value), replicas },
    fields(key = name(*key), value, replicas),
)]
#[request(id = "read", fields(key = name(*key), replicas))]
#[request(sample, examples = || [0, 1].map(Self::sample).into(), operation, for_operation)]
pub struct Request {
    /// The variable.
    pub key: Key,
    /// The value to write; `None` to read.
    pub value: Option<u32>,
    /// How many replicas have to answer, instead of R and W.
    pub replicas: Option<u32>,
}

/// Clients of which a scenario says nothing write x and read it, in turn.
fn sample(count: u32) -> Request {
    let value = count.is_multiple_of(2).then(|| count.saturating_add(1));
    Request { key: Key::sample(0), value, replicas: None }
}

fn operation(request: &Request) -> Option<Operation> {
    let kind = request.value.map_or(OpKind::Read, |value| OpKind::Write(value.into()));
    Some(Operation { key: name(request.key), kind, name: None })
}

/// There are only reads and writes here, so a client that wants more writes.
fn for_operation(operation: &Operation) -> Option<Request> {
    let Value::Label(key) = operation.key else { return None };
    let key = Key::try_from(key.as_str().chars().next()?).ok()?;
    let value = match operation.kind {
        OpKind::Read => None,
        OpKind::Write(Value::Number(value))
        | OpKind::Append(Value::Number(value))
        | OpKind::CompareAndSet(_, Value::Number(value)) => Some(u32::try_from(value).ok()?),
        OpKind::Write(_) | OpKind::Append(_) | OpKind::CompareAndSet(..) => return None,
    };
    Some(Request { key, value, replicas: None })
}

/// A request in a scenario, before it is validated.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct RawRequest {
    #[serde(skip_serializing_if = "Option::is_none")]
    put: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    get: Option<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    replicas: Option<u32>,
}

impl TryFrom<RawRequest> for Request {
    type Error = &'static str;

    fn try_from(raw: RawRequest) -> Result<Self, Self::Error> {
        let RawRequest { put, get, value, replicas } = raw;
        if replicas == Some(0) {
            return Err("replicas: at least one has to answer");
        }
        match (put, get, value) {
            (Some(key), None, Some(_)) | (None, Some(key), None) => {
                Ok(Self { key, value, replicas })
            }
            _ => Err("a request has put with a value, or get"),
        }
    }
}

impl From<Request> for RawRequest {
    fn from(request: Request) -> Self {
        let Request { key, value, replicas } = request;
        let (put, get) = if value.is_some() { (Some(key), None) } else { (None, Some(key)) };
        Self { put, get, value, replicas }
    }
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
#[answer(outcome)]
pub enum ClientAnswer {
    /// The write is stored at a quorum.
    #[answer(done)]
    Stored,
    /// The read has found this.
    #[answer(done, id = "siblings", when = (versions) if versions.has_siblings())]
    #[answer(done, row = 1)]
    Found(Versions),
    /// No quorum has answered in time. A write may be stored all the same, now or later.
    NoQuorum,
    /// Too many clients wait for this node.
    Busy,
}

fn outcome(answer: &ClientAnswer) -> Outcome {
    match answer {
        ClientAnswer::Stored => Outcome::Done,
        ClientAnswer::Found(versions) if versions.has_siblings() => {
            Outcome::Found(versions.values().map_or(Value::Nothing, Value::Label))
        }
        ClientAnswer::Found(versions) => {
            Outcome::Found(versions.iter().next().map(|version| version.value).into())
        }
        ClientAnswer::NoQuorum => Outcome::Unknown,
        ClientAnswer::Busy => Outcome::Refused,
    }
}
