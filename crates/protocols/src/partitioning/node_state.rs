//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::config::ROUTER;
use super::{Config, Partitioning};
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The router.
    Router(Router),
    /// A server.
    Server(Server),
}

/// A list of servers, in the order of their names.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct ServerList {
    /// Its number. It rises with each change.
    pub version: u32,
    /// The servers.
    pub servers: Vec<NodeId>,
}

/// The memory of the router.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Router {
    /// What it has on disk, or is writing there.
    pub durable: Disk,
    /// What it knows of the present change, if there is one.
    pub change: Change,
    /// The requests that are not answered yet.
    pub open: BTreeMap<RequestId, OpenRequest>,
    /// How many keys the last change has moved.
    pub last_moved: Option<u32>,
    /// The last key of which it told a client that it is not there.
    pub last_missing: Option<u32>,
}

/// What the router knows of a change.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Change {
    /// The client that asked for it.
    pub client: Option<RequestId>,
    /// The servers that may still have keys of others.
    pub unfinished: BTreeSet<NodeId>,
    /// How many keys have moved.
    pub moved: u32,
}

/// A request that is not answered yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenRequest {
    /// The key that the client wants.
    pub key: u32,
    /// When the router passed it on, or began to hold it.
    pub since: Time,
    /// The server that has it; `None` while the key moves.
    pub server: Option<NodeId>,
}

/// The memory of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    /// What it has on disk, or is writing there.
    pub durable: Disk,
    /// The new owners that have not confirmed yet that they have its keys on disk.
    pub unconfirmed: BTreeSet<NodeId>,
    /// How many keys it has given away by this list.
    pub moved: u32,
    /// Its requests, each with its key and the version of the list. It works on the first one.
    pub queue: VecDeque<(RequestId, u32, u32)>,
    /// The requests in the queue whose key it has given away since. It keeps their values until it
    /// has answered them: a key that moves often could otherwise leave every queue too soon.
    pub kept_for: BTreeSet<RequestId>,
    /// How many requests it has answered.
    pub answered: u32,
}

/// Disk. A scenario cannot set it: it follows from the knobs.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The last list that a server knows, or by which the router passes requests.
    #[serde(skip)]
    pub list: ServerList,
    /// The router: the next list, while keys move.
    #[serde(skip)]
    pub next: Option<ServerList>,
    /// A server: its keys.
    #[serde(skip)]
    pub keys: BTreeSet<u32>,
}

/// What is on disk when a node starts. Servers have their keys from the beginning.
pub(super) fn first_disk(disk: &Disk, cx: &mut impl Cx<Partitioning>) -> Disk {
    if disk.list.version > 0 {
        return disk.clone();
    }
    let list = ServerList::first(cx.config());
    let has_keys = cx.me() != ROUTER && cx.now() == Time::ZERO;
    let keys = if has_keys { cx.config().keys_of(&list, cx.me()) } else { BTreeSet::new() };
    let disk = Disk { list, next: None, keys };
    cx.save(disk.clone());
    disk
}

impl ServerList {
    /// The list at the beginning.
    pub(super) fn first(config: &Config) -> Self {
        Self { version: 1, servers: config.all_servers().take(config.first as usize).collect() }
    }

    pub(super) fn contains(&self, server: NodeId) -> bool {
        self.servers.binary_search(&server).is_ok()
    }

    /// The next list: the server joins if it is not there, and leaves if it is.
    pub(super) fn with_change(&self, server: NodeId) -> Self {
        let mut servers = self.servers.clone();
        match servers.binary_search(&server) {
            Ok(place) => drop(servers.remove(place)),
            Err(place) => servers.insert(place, server),
        }
        Self { version: self.version + 1, servers }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The router repeats what was not answered.
    Retry,
    /// A server joins or leaves.
    Churn,
    /// A server has done its work on a request.
    #[timer(shown)]
    Work,
}

/// What a client asks for. A scenario writes `{ read = 17 }`, `{ read = "any" }`,
/// `{ add = "n6" }` or `{ remove = "n3" }`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample = |_| Self::Any { read: AnyKey::Any }, examples)]
pub enum Request {
    /// The value of a key.
    #[request(fields(key = read))]
    Read {
        /// The key.
        read: u32,
    },
    /// The value of any key: the router draws one.
    #[request(fields())]
    Any {
        /// Any.
        read: AnyKey,
    },
    /// A server is to join.
    #[request(fields(server = add))]
    Add {
        /// The server.
        add: NodeId,
    },
    /// A server is to leave.
    #[request(fields(server = remove))]
    Remove {
        /// The server.
        remove: NodeId,
    },
}

fn examples() -> Vec<Request> {
    let [first, last] = [NodeId(1), NodeId(2)];
    [Request::Read { read: 1 }, Request::Remove { remove: first }, Request::Add { add: last }]
        .into()
}

/// Instead of the number of a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AnyKey {
    /// Any key will do.
    Any,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The value of the key.
    #[answer(done)]
    Found,
    /// No server has the key.
    Missing,
    /// The server has joined or left, and all keys are in their places.
    #[answer(done)]
    Changed,
    /// Another change is under way, or there is nothing to change.
    Refused,
    /// The node is a server, and takes only requests from the router.
    #[answer(redirect = ROUTER)]
    AskRouter,
}
