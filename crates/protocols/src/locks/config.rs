//! The knobs, and which node has which function.

use super::protocol_info::property;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The first node lends the lock.
pub(super) const LOCK_SERVICE: NodeId = NodeId(0);
/// The second one keeps the number that the lock protects.
pub(super) const STORE: NodeId = NodeId(1);
/// After them come the workers.
pub(super) const FIRST_WORKER: NodeId = NodeId(2);

/// The slowest and the fastest clock, in millionths, that the margin of a lease allows.
pub(super) const CLOCK_RATES: (u32, u32) = (900_000, 1_100_000);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many workers there are.
    #[knob(count, 1..=9, default = 2, random = [2, 3, 5], extreme = [1, 9])]
    pub workers: u32,
    /// For how long the lock service lends the lock.
    #[knob(millis, 1..=60_000, default = 200, random = [200, 400], extreme = [30, 2000])]
    pub lease: Span,
    /// How long a worker works with the value that it has read.
    #[knob(millis, 1..=60_000, default = 50, random = [50, 10], extreme = [1, 150, 500])]
    pub work: Span,
    /// After how long a worker asks again.
    #[knob(millis, 1..=60_000, default = 50, extreme = [10, 300])]
    pub retry: Span,
    /// Whether workers do without the lock, and the store compares values instead.
    #[knob(switch, random = [false, false, true])]
    pub compare_and_set: bool,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The store accepts every token.
    #[knob(breaks = property::id::TOKENS_RISE)]
    pub ignore_tokens: bool,
    /// The store checks the token only when a worker writes.
    #[knob(breaks = property::id::NO_LOST_UPDATE)]
    pub read_without_token: bool,
    /// The lock service restarts without regard to a lease that may still run.
    #[knob(breaks = property::id::ONE_HOLDER)]
    pub forget_lease: bool,
    /// Without a lock, the store accepts a new value whatever has become of the old one.
    #[knob(breaks = property::id::NO_LOST_UPDATE)]
    pub ignore_changes: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            LOCK_SERVICE if !self.compare_and_set => &[
                property::id::ONE_HOLDER,
                property::id::NO_LOST_UPDATE,
                property::id::WORK_GOES_ON,
            ],
            STORE => &[property::id::NO_LOST_UPDATE],
            _ => &[],
        }
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (service, store, workers) = (0..1, 1..2, 2..2 + self.workers);
        let mut members = Vec::new();
        add_group(&mut members, "lock-service", &service, &[&workers]);
        add_group(&mut members, "worker", &workers, &[&service, &store]);
        add_group(&mut members, "store", &store, &[&workers]);
        members.sort_by_key(|member| member.id);
        members
    }

    fn clock_rates(&self) -> (u32, u32) {
        CLOCK_RATES
    }
}

impl Config {
    /// How long a worker takes its lease to last. The clocks of the worker and of the lock service
    /// may differ by [`CLOCK_RATES`], and the lease has to end for the worker first.
    pub(super) fn usable_lease(&self) -> Span {
        Span(self.lease.0 / 5 * 4)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::default_config;

    #[test]
    fn a_lease_ends_for_the_worker_first_whatever_the_clocks_show() {
        let config: Config = default_config();
        let (slowest, fastest) = CLOCK_RATES;
        let of_worker = config.usable_lease().0 * 1_000_000 / u64::from(slowest);
        let of_service = config.lease.0 * 1_000_000 / u64::from(fastest);
        assert!(of_worker < of_service);
    }
}
