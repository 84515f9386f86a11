//! The knobs, and which node has which function.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The first node lends the lock.
pub(super) const LOCK_SERVICE: NodeId = NodeId(0);
/// The second one keeps the number that the lock protects.
pub(super) const STORE: NodeId = NodeId(1);
/// After them come the workers.
pub(super) const FIRST_WORKER: NodeId = NodeId(2);

/// The slowest and the fastest clock, in millionths, that the margin of a lease allows.
pub(super) const CLOCK_RATES: (u32, u32) = (900_000, 1_100_000);

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many workers there are.
    pub workers: u32,
    /// For how long the lock service lends the lock.
    pub lease: Span,
    /// How long a worker works with the value that it has read.
    pub work: Span,
    /// After how long a worker asks again.
    pub retry: Span,
    /// Whether workers do without the lock, and the store compares values instead.
    pub compare_and_set: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The store accepts every token.
    pub ignore_tokens: bool,
    /// The store checks the token only when a worker writes.
    pub read_without_token: bool,
    /// The lock service restarts without regard to a lease that may still run.
    pub forget_lease: bool,
    /// Without a lock, the store accepts a new value whatever has become of the old one.
    pub ignore_changes: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("workers", 1, 2, 9),
        Knob::millis("lease_ms", 1, 200, 60_000),
        Knob::millis("work_ms", 1, 50, 60_000),
        Knob::millis("retry_ms", 1, 50, 60_000),
        Knob::switch("compare_and_set"),
        Knob::sabotage("ignore_tokens", "tokens-rise"),
        Knob::sabotage("read_without_token", "no-lost-update"),
        Knob::sabotage("forget_lease", "one-holder"),
        Knob::sabotage("ignore_changes", "no-lost-update"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[2, 3, 5]),
        ("lease_ms", &[200, 400]),
        ("work_ms", &[50, 10]),
        ("compare_and_set", &[0, 0, 1]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[1, 9]),
        ("lease_ms", &[30, 2000]),
        ("work_ms", &[1, 150, 500]),
        ("retry_ms", &[10, 300]),
    ];

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match node {
            LOCK_SERVICE if !self.compare_and_set => {
                &["one-holder", "no-lost-update", "work-goes-on"]
            }
            STORE => &["no-lost-update"],
            _ => &[],
        }
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            workers: knobs.count("workers"),
            lease: knobs.millis("lease_ms"),
            work: knobs.millis("work_ms"),
            retry: knobs.millis("retry_ms"),
            compare_and_set: knobs.is_on("compare_and_set"),
            sabotage: Sabotage {
                ignore_tokens: knobs.is_on("ignore_tokens"),
                read_without_token: knobs.is_on("read_without_token"),
                forget_lease: knobs.is_on("forget_lease"),
                ignore_changes: knobs.is_on("ignore_changes"),
            },
        })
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
