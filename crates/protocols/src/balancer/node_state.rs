//! What a node remembers, its timers, and what clients may ask. No node keeps anything on disk.

use super::Config;
use super::config::BALANCER;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The balancer.
    Balancer(Balancer),
    /// A server, or the database.
    Worker(Worker),
}

/// The memory of the balancer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Balancer {
    /// The requests that are not answered yet.
    pub open: BTreeMap<RequestId, OpenRequest>,
    /// What it knows of each server, in their order.
    pub servers: Vec<Server>,
    /// The server whose turn it is, by its place in that list.
    pub turn: u32,
}

/// A request that a server has not answered yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenRequest {
    /// The server that has it.
    pub server: NodeId,
    /// When the balancer passed it on.
    pub since: Time,
}

/// What the balancer knows of a server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    /// How many open requests the balancer has passed to it.
    pub passed: u32,
    /// How many requests it had when it answered the last check.
    pub reported: u32,
    /// When it answered last.
    pub heard: Time,
    /// Whether it has been silent for too long.
    pub silent: bool,
}

/// The memory of a server or of the database.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Worker {
    /// Its requests. It works on the first one, and the others wait.
    pub queue: VecDeque<QueuedRequest>,
    /// On how many requests it has done its work.
    pub done: u32,
}

/// A request in a queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct QueuedRequest {
    /// Its number.
    pub request: RequestId,
    /// The node that gets the response.
    pub from: NodeId,
}

impl Balancer {
    /// What it knows of this server.
    pub(super) fn server(&mut self, node: NodeId) -> &mut Server {
        &mut self.servers[node.index() - 1]
    }
}

impl Server {
    /// Whether the balancer passes requests to it.
    pub(super) fn is_used(&self, config: &Config) -> bool {
        !self.silent || config.sabotage.ignore_silence
    }

    /// How many requests it has, as far as the balancer knows.
    pub(super) fn load(&self, config: &Config) -> u32 {
        if config.reported_loads { self.reported } else { self.passed }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The balancer checks all servers.
    Check,
    /// The balancer has waited too long for a response.
    Response,
    /// A server, or the database, has done its work on a request.
    #[timer(shown)]
    Work,
}

/// What a client asks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// Some work.
    Work,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The work is done.
    #[answer(done)]
    Done,
    /// The node is not the balancer.
    #[answer(redirect = BALANCER)]
    AskBalancer,
}
