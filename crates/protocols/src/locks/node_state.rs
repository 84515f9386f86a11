//! What nodes keep in memory and on disk, their timers, and what clients may ask.

use super::config::FIRST_WORKER;
use super::lock_service::{LockRecord, LockService};
use super::store::StoreRecord;
use super::worker::WorkerTask;
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The lock service.
    LockService(LockService),
    /// The store: all of it is on disk as well.
    Store(StoreRecord),
    /// A worker, with what it does for a client. It writes nothing to disk.
    Worker(Option<WorkerTask>),
}

/// Disk: survives a crash. A change is a whole new content.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "InitialDisk", into = "InitialDisk")]
pub struct Disk {
    /// That of the lock service.
    pub lock: LockRecord,
    /// That of the store.
    pub store: StoreRecord,
}

/// The disk with which a scenario lets the store begin.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct InitialDisk {
    value: u32,
}

impl From<InitialDisk> for Disk {
    fn from(InitialDisk { value }: InitialDisk) -> Self {
        let store = StoreRecord { value, additions: value, ..StoreRecord::default() };
        Self { store, ..Self::default() }
    }
}

impl From<Disk> for InitialDisk {
    fn from(disk: Disk) -> Self {
        Self { value: disk.store.value }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The lock service takes the lock back.
    #[timer(shown)]
    Lease,
    /// A worker has finished its work.
    #[timer(shown)]
    Work,
    /// It has its message to the store ready.
    Write,
    /// It has waited for an answer for long enough.
    Retry,
}

/// What a client asks a worker for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// The number in the store is to rise by one.
    Add,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The number has risen.
    #[answer(done)]
    Added,
    /// The worker still works for another client.
    Busy,
    /// Only workers do this.
    #[answer(redirect = FIRST_WORKER)]
    NotWorker,
}
