//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use crate::shared::collections::ttl_cache::TtlCache;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The origin.
    Origin(Origin),
    /// An edge.
    Edge(Edge),
}

/// The memory of the origin.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Origin {
    /// What it has on disk, or is writing there.
    pub durable: Disk,
    /// The edges that need a page, each with its request and the page. It works on the first one.
    pub queue: VecDeque<(NodeId, RequestId, u32)>,
}

/// The memory of an edge. It loses its cache in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Edge {
    /// Its copies, by the numbers of the pages, with their versions. The first one is removed first
    /// when there are too many.
    pub cache: TtlCache<u32, u32>,
    /// The requests for pages that it does not have.
    pub reads: BTreeMap<RequestId, OpenRead>,
    /// The changes that the origin has not confirmed yet.
    pub writes: BTreeMap<RequestId, OpenWrite>,
    /// How many requests it has answered from its cache.
    pub hits: u32,
    /// How many requests were for pages that it did not have.
    pub misses: u32,
    /// The last page that a client has got from its cache, and its version.
    pub last_hit: Option<(u32, u32)>,
    /// With leases: the open requests whose page was purged after the edge had asked.
    pub void_leases: BTreeSet<RequestId>,
}

/// A client waits for a page.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenRead {
    /// The page.
    pub page: u32,
    /// When the edge asked for it.
    pub since: Time,
    /// Whether the edge has asked the origin for this client, or waits for the answer to another
    /// one.
    pub is_asked: bool,
}

/// A change that the origin has not confirmed yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OpenWrite {
    /// The page.
    pub page: u32,
    /// When the client asked for it.
    pub since: Time,
    /// Whether the client has been told that it is stored.
    pub is_answered: bool,
}

/// Disk. Only the origin has anything there. A scenario cannot set it: a run begins with version 1
/// of every page.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The versions of the pages that have changed.
    #[serde(skip)]
    pub pages: BTreeMap<u32, u32>,
    /// The last changes that were made, by the requests of the clients.
    #[serde(skip)]
    pub writes: BTreeSet<RequestId>,
}

/// How many changes the origin recognises if they come again. An older one is made once more.
const WRITES_MAX: usize = 1_024;

impl Disk {
    /// Takes over the versions and the changes of another disk.
    pub(super) fn add(&mut self, other: &Self) {
        self.pages.extend(&other.pages);
        for write in &other.writes {
            if self.writes.len() >= WRITES_MAX && !self.writes.contains(write) {
                self.writes.pop_first();
            }
            self.writes.insert(*write);
        }
    }

    /// Whether this change was made, or is too old to tell.
    pub(super) fn may_have(&self, write: RequestId) -> bool {
        let is_too_old = self.writes.len() >= WRITES_MAX && self.writes.first() > Some(&write);
        is_too_old || self.writes.contains(&write)
    }

    /// The version of a page. Every page exists from the beginning.
    pub(super) fn version(&self, page: u32) -> u32 {
        self.pages.get(&page).copied().unwrap_or(1)
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The time to live of a copy is over.
    #[timer(shown)]
    Expire,
    /// An edge has waited long enough for the origin.
    Retry,
    /// An edge sends the changes that it has answered already.
    #[timer(shown)]
    WriteBack,
    /// The origin has done its work on a page.
    #[timer(shown)]
    Work,
}

/// What a client asks for. A scenario writes `{ read = 3 }` or `{ write = 3 }`, with the number of
/// a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples = || [Self::Read { read: 1 }, Self::Write { write: 1 }].into())]
pub enum Request {
    /// A page.
    #[request(fields(page = read))]
    Read {
        /// Its number.
        read: u32,
    },
    /// A change of a page.
    #[request(fields(page = write))]
    Write {
        /// Its number.
        write: u32,
    },
}

/// One of three pages, and now and then a change.
fn sample(number: u32) -> Request {
    let page = number % 3 + 1;
    if number % 5 == 4 { Request::Write { write: page } } else { Request::Read { read: page } }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The page.
    #[answer(done)]
    Page,
    /// The change is stored.
    #[answer(done)]
    Written,
}
