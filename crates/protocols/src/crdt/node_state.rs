//! What a replica keeps in memory and on disk, and its timer.

use super::replica::Replica;
use super::update::Update;
use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use faultline_kernel::{NodeId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// What is on its disk, or on the way there.
    pub durable: Disk,
    /// By operation: updates that have arrived before their causes, by replica and number.
    pub early: BTreeMap<(NodeId, u32), Update>,
    /// How often it has asked another replica what it has missed.
    pub comparisons: u32,
    /// When it was started.
    pub started_at: Time,
    /// The last update that it has made since then. Only the checker needs this.
    pub last_update: Option<Update>,
}

/// Disk: survives a crash. A scenario cannot set it, because the replicas would have data that no
/// update explains.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The replica. Messages and the disk share it as long as it does not change.
    #[serde(skip)]
    pub replica: Arc<Replica>,
    /// The updates that it has applied one by one, by replica and number. By state there are
    /// none.
    #[serde(skip)]
    pub log: BTreeMap<(NodeId, u32), Update>,
    /// The number of writes, by which the checker sees whether anything has changed.
    #[serde(skip)]
    pub revision: u32,
}

/// A change to the disk.
#[derive(Clone, Debug)]
pub enum DiskWrite {
    /// An update is applied.
    Update(Box<Update>),
    /// The replica was changed as a whole, by a merge for example. This is the result.
    Merged(Arc<Replica>),
}

impl Disk {
    /// Makes a change.
    pub(super) fn write(&mut self, write: DiskWrite) {
        self.revision = self.revision.wrapping_add(1);
        match write {
            DiskWrite::Update(update) => {
                Arc::make_mut(&mut self.replica).apply(&update);
                self.log.insert((update.stamp.by, update.number), *update);
            }
            DiskWrite::Merged(replica) => self.replica = replica,
        }
    }
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The replica asks the next one what it has missed.
    Compare,
}
