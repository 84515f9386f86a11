//! What must hold at every moment, checked whenever a site has changed.
//!
//! Only the disks are checked: a site sends a version only after it has written it, and until then
//! a crash may undo it. Versions that are on the disks when a run begins count like any others, and
//! a site that has lost its disk starts from nothing.
//!
//! That every version reaches every site in the end cannot be checked at one moment. The
//! expectations of the scenarios and the tests under random faults check it after the faults are
//! over.

use super::AntiEntropy;
use super::item::{Item, Key, Store, Timestamp};
use super::node_state::Disk;
use super::protocol_info::property;
use crate::shared::collections::shared_map::SharedMap;
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Time, Violations};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// Each site as it was when it was last checked.
    observed: Vec<Rc<ObservedNode>>,
    versions: Versions,
}

/// Each version by its timestamp and key, and the site that had it first.
type Versions = SharedMap<(Time, NodeId, Key), (Item, NodeId)>;

/// The disk of a site.
#[derive(Clone, Hash, Debug, Default)]
struct ObservedNode {
    revision: u32,
    items: Store,
    /// Keys that were deleted without a death certificate, and the timestamp of the last version.
    uncertified_deletions: BTreeMap<Key, Timestamp>,
}

impl PropertyChecker<AntiEntropy> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, AntiEntropy>,
        violations: &mut Violations,
    ) {
        self.observed.resize(cluster.storages.len(), Rc::default());
        let disk = cluster.disk(changed);
        // The items with which a run begins are no writes, so the revision alone would miss them.
        let ObservedNode { revision, items, .. } = &*self.observed[changed.index()];
        if (*revision, items.len()) == (disk.revision, disk.items.len()) {
            return;
        }
        let observed = Rc::make_mut(&mut self.observed[changed.index()]);
        if disk.revision <= observed.revision {
            // The disk is seen for the first time, or was lost.
            *observed = ObservedNode::default();
        }
        let before = observed.compare(changed, disk, violations);
        for (key, item) in disk.items.iter().filter(|(key, item)| before.get(key) != Some(item)) {
            check_timestamp(&mut self.versions, *key, *item, changed, violations);
        }
    }
}

impl ObservedNode {
    /// Checks every key whose version has changed. Returns the items from before.
    fn compare(&mut self, site: NodeId, disk: &Disk, violations: &mut Violations) -> Store {
        let unseen = self.unseen_writes(disk);
        for (key, item) in &disk.items {
            let before = self.items.get(key).copied();
            if before == Some(*item) {
                continue;
            }
            // In between, a death certificate may have been discarded: this one, or a later one.
            let before = before.filter(|before| unseen < 1 + u32::from(!before.is_certificate()));
            let time = item.timestamp.time.0;
            if before.is_some_and(|before| item.timestamp < before.timestamp) {
                violations.report(property::LATEST_TIMESTAMP_WINS, time, site, None);
            }
            let certificate = before.filter(Item::is_certificate).map(|before| before.timestamp);
            let deleted = certificate.or(self.uncertified_deletions.get(key).copied());
            let cancels = |deleted: Timestamp| !deleted.is_before(item.timestamp);
            if !item.is_certificate() && deleted.is_some_and(cancels) {
                let by = Some(item.timestamp.by).filter(|by| *by != site);
                violations.report(property::DELETED_STAY_DELETED, time, site, by);
            }
        }
        for (key, before) in &self.items {
            // A death certificate disappears after its lifetime, a value only when it is deleted.
            if !before.is_certificate() && !disk.items.contains_key(key) && unseen == 0 {
                self.uncertified_deletions.insert(*key, before.timestamp);
            }
        }
        self.revision = disk.revision;
        core::mem::replace(&mut self.items, disk.items.clone())
    }

    /// How many writes since the last check have left no trace, because a later one to the same key
    /// became durable in the same step.
    fn unseen_writes(&self, disk: &Disk) -> u32 {
        let written = disk.items.iter().filter(|(key, item)| self.items.get(*key) != Some(*item));
        let removed = self.items.keys().filter(|key| !disk.items.contains_key(*key));
        let changed = u32::try_from(written.count() + removed.count()).unwrap_or(u32::MAX);
        (disk.revision - self.revision).saturating_sub(changed)
    }
}

/// Two sites that have the same timestamp for a key have the same version.
fn check_timestamp(
    versions: &mut Versions,
    key: Key,
    item: Item,
    site: NodeId,
    violations: &mut Violations,
) {
    let Timestamp { time, by, .. } = item.timestamp;
    match versions.get((time, by, key)) {
        Some((known, first)) if known.value != item.value => {
            violations.report(property::ONE_VERSION_PER_TIMESTAMP, time.0, site, Some(*first));
        }
        Some(_) => {}
        None => _ = versions.insert((time, by, key), (item, site)),
    }
}

#[cfg(test)]
mod tests;
