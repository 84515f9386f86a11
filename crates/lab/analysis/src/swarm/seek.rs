//! Getting a slice ready to be shown: the run is played to it, and the roles of all nodes are read.
//! Both are done in steps, so that the page can draw in between.

use super::past_node_roles::{PackedRoles, RolePacker};
use super::{SliceProgress, SwarmSession};
use faultline_sim::swarm::SliceCounts;

/// How many nodes' roles are read in the time in which one message is handled.
const NODES_PACKED_PER_MESSAGE: u64 = 16;
/// The cost of a slice without events, in messages handled.
const SLICE_COST: u64 = 100;

/// The roles of all nodes after the last slice that was played, as far as they have been read.
pub(super) enum LatestRoles {
    Unread,
    Partial(RolePacker),
    Complete(PackedRoles),
}

impl SwarmSession {
    /// Works towards the slice that is to be shown next, for the time that about `budget` messages
    /// and timers take. `true` if it is not ready then.
    pub fn work(&mut self, budget: u64) -> bool {
        let mut left = budget;
        while let Some(target) = self.target {
            if self.show_if_ready(target) || left == 0 {
                break;
            }
            left = left.saturating_sub(self.step(target, left));
        }
        self.pending()
    }

    /// Shows a slice, if the roles in it are known.
    fn show_if_ready(&mut self, target: u32) -> bool {
        let latest = match &self.latest_roles {
            LatestRoles::Complete(packed_roles) if self.run.played() == target + 1 => {
                Some(packed_roles)
            }
            _ => None,
        };
        let Some(packed_roles) = self.role_history.get(target).or(latest).cloned() else {
            return false;
        };
        let stop = self.next_stop();
        self.cursor = target;
        self.shown = Some(packed_roles);
        self.target = None;
        self.revision += 1;
        let is_at_stop = self.playing && stop.is_some_and(|stop| target >= stop || self.ended());
        if std::mem::take(&mut self.awaits_verdicts) || is_at_stop {
            self.arrive_at_stop();
        }
        self.playing = self.playing && (!self.ended() || self.story.holds_a_step());
        true
    }

    /// Reads more roles, or plays on. Returns the cost in messages handled.
    fn step(&mut self, target: u32, left: u64) -> u64 {
        if let LatestRoles::Partial(packer) = &mut self.latest_roles {
            let nodes = left.saturating_mul(NODES_PACKED_PER_MESSAGE);
            let Some(packed_roles) = packer.step(&*self.run.swarm, nodes) else { return left };
            self.store_slice(packed_roles);
            return u64::from(self.run.count()) / NODES_PACKED_PER_MESSAGE;
        }
        if matches!(self.latest_roles, LatestRoles::Unread) && self.needs_roles(target) {
            self.latest_roles = LatestRoles::Partial(RolePacker::default());
            return 0;
        }
        self.play_on(target, left)
    }

    /// Whether the roles after the last slice are needed: it is to be shown, or was never played
    /// before.
    fn needs_roles(&self, target: u32) -> bool {
        let last = self.run.played().checked_sub(1);
        last.is_some_and(|last| last == target || last as usize == self.known.len())
    }

    /// Keeps the counts and roles of the last slice.
    fn store_slice(&mut self, packed_roles: PackedRoles) {
        let number = self.run.played() - 1;
        if self.known.len() == number as usize {
            self.known.push(self.run.slices()[number as usize]);
            self.role_history.keep(number, &packed_roles);
        }
        // The first slice is shown while the run is still being played to a later one.
        if self.shown.is_none() && number == self.cursor {
            self.shown = Some(packed_roles.clone());
        }
        self.latest_roles = LatestRoles::Complete(packed_roles);
        self.all_known |= self.run.is_over();
        self.revision += 1;
    }

    fn play_on(&mut self, target: u32, left: u64) -> u64 {
        if self.run.played() > target {
            self.restart();
        }
        match self.run.step(left) {
            SliceProgress::InProgress => left,
            SliceProgress::SliceDone => {
                self.latest_roles = LatestRoles::Unread;
                let counted = self.run.slices().last().copied();
                let SliceCounts { deliveries, timers, .. } = counted.unwrap_or_default();
                u64::from(deliveries) + u64::from(timers) + SLICE_COST
            }
            SliceProgress::Finished => {
                self.all_known = true;
                self.target = Some(self.end().min(target));
                0
            }
        }
    }
}
