//! What must hold, checked whenever a node has changed. It looks at disks only: no server tells
//! anyone of a mail that is not on disk.

use super::message::{MailId, MailKind};
use super::node_state::Disk;
use super::protocol_info::property;
use super::{Config, MailSet, StoreAndForward};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The disk of each server after its last step.
    servers: Vec<SeenDisk>,
}

/// What the checker has seen on a disk.
#[derive(Clone, Hash, Debug, Default)]
struct SeenDisk {
    /// The mails in the queue, and since when each has been there.
    queued: BTreeMap<(MailId, MailKind), Time>,
    /// The mails in the mailbox.
    delivered: MailSet,
    /// The returns that could not be delivered.
    set_aside: BTreeSet<MailId>,
    /// The lengths of these two lists on the disk.
    lengths: (usize, usize),
    /// The number of the last mail of a client.
    sent: u32,
}

impl SeenDisk {
    fn has(&self, id: MailId) -> bool {
        let has = |kind| self.queued.contains_key(&(id, kind)) || self.delivered.contains(id, kind);
        has(MailKind::Original) || has(MailKind::Bounce) || self.set_aside.contains(&id)
    }

    /// Takes in the changes of the disk. Returns the mails that may be nowhere now: those that
    /// have left it, and the newest one of a client.
    fn update(
        &mut self,
        disk: &Disk,
        server: NodeId,
        now: Time,
        violations: &mut Violations,
    ) -> Vec<MailId> {
        let mut moved = Vec::new();
        if disk.mailbox.len() < self.lengths.0 || disk.undeliverable.len() < self.lengths.1 {
            // The disk is lost.
            moved.extend(core::mem::take(&mut self.delivered).into_ids());
            moved.extend(core::mem::take(&mut self.set_aside));
            self.lengths = (0, 0);
        }
        for mail in &disk.mailbox[self.lengths.0..] {
            if !self.delivered.insert(mail.id, mail.kind) {
                violations.report(property::ONCE, mail.id.number.into(), server, None);
            }
        }
        self.set_aside.extend(disk.undeliverable[self.lengths.1..].iter().map(|mail| mail.id));
        self.lengths = (disk.mailbox.len(), disk.undeliverable.len());
        let mut before = core::mem::take(&mut self.queued);
        let keys = disk.queue.iter().map(|queued| (queued.mail.id, queued.mail.kind));
        self.queued = keys.map(|key| (key, before.remove(&key).unwrap_or(now))).collect();
        moved.extend(before.into_keys().map(|(id, _)| id));
        if core::mem::replace(&mut self.sent, disk.sent) < disk.sent {
            moved.push(MailId { from: server, number: disk.sent });
        }
        moved
    }
}

impl PropertyChecker<StoreAndForward> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, StoreAndForward>,
        violations: &mut Violations,
    ) {
        self.servers.resize_with(cluster.storages.len(), SeenDisk::default);
        let (disk, now) = (cluster.disk(changed), cluster.now);
        let moved = self.servers[changed.index()].update(disk, changed, now, violations);
        let is_lost = |id: &MailId| !self.servers.iter().any(|server| server.has(*id));
        if let Some(lost) = moved.into_iter().find(is_lost) {
            violations.report(property::NOTHING_LOST, lost.number.into(), changed, None);
        }
        // The first mail of the queue has waited longest.
        let (Some(first), Some(period)) = (disk.queue.first(), stable_period(cluster)) else {
            return;
        };
        let since = self.servers[changed.index()].queued[&(first.mail.id, first.mail.kind)];
        if is_late(now, period, since, within(cluster.config, period)) {
            violations.report(property::PASSED_ON, first.mail.id.number.into(), changed, None);
        }
    }
}

/// The next attempt after the last fault succeeds.
fn within(config: &Config, period: StablePeriod) -> Span {
    Span(2 * config.retry.0 + 4 * period.max_delay.0)
}
