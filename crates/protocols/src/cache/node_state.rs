//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::protocol_info::{answer, request, timer};
use crate::shared::collections::ttl_cache::TtlCache;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use faultline_kernel::{
    NodeId, ProtocolAnswer, ProtocolRequest, RequestId, RequestView, Time, TimerName,
};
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
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The time to live of a copy is over.
    Expire,
    /// An edge has waited long enough for the origin.
    Retry,
    /// An edge sends the changes that it has answered already.
    WriteBack,
    /// The origin has done its work on a page.
    Work,
}

impl TimerName for Timer {
    fn from_key(key: u32) -> Self {
        match key {
            0 => Self::Expire,
            1 => Self::Retry,
            2 => Self::WriteBack,
            _ => Self::Work,
        }
    }

    fn kind(self) -> u8 {
        match self {
            Self::Expire => timer::EXPIRE,
            Self::Retry => timer::RETRY,
            Self::WriteBack => timer::WRITE_BACK,
            Self::Work => timer::WORK,
        }
    }
}

/// What a client asks for. A scenario writes `{ read = 3 }` or `{ write = 3 }`, with the number of
/// a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(untagged, deny_unknown_fields)]
pub enum Request {
    /// A page.
    Read {
        /// Its number.
        read: u32,
    },
    /// A change of a page.
    Write {
        /// Its number.
        write: u32,
    },
}

impl ProtocolRequest for Request {
    /// One of three pages, and now and then a change.
    fn sample(number: u32) -> Self {
        let page = number % 3 + 1;
        if number % 5 == 4 { Self::Write { write: page } } else { Self::Read { read: page } }
    }

    fn examples() -> Vec<Self> {
        [Self::Read { read: 1 }, Self::Write { write: 1 }].into()
    }

    fn view(&self) -> RequestView {
        match *self {
            Self::Read { read } => RequestView::new(request::READ, &[read.into()]),
            Self::Write { write } => RequestView::new(request::WRITE, &[write.into()]),
        }
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAnswer {
    /// The page.
    Page,
    /// The change is stored.
    Written,
}

impl ProtocolAnswer for ClientAnswer {
    fn kind(&self) -> u8 {
        match self {
            Self::Page => answer::PAGE,
            Self::Written => answer::WRITTEN,
        }
    }
}
