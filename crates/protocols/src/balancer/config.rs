//! The knobs, and which node is which: the balancer, then the servers, then the database.

use super::protocol_info::property;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{
    Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
// `reported_loads` contradicts some values of `check_ms`, so it is drawn after it.
#[knobs(check, random(servers, policy, work_ms, database_ms, check_ms, timeout_ms))]
pub struct Config {
    /// How many servers there are.
    #[knob(count, 1..=100, default = 4, random = [2, 3, 4], extreme = [1, 2, 8])]
    pub servers: u32,
    /// How the balancer picks one of them.
    #[knob(choice, default = Random, random = [Random, RoundRobin, LeastRequests, TwoChoices])]
    pub policy: Policy,
    /// Whether it compares what the servers report when it checks them, and not the requests that
    /// it has passed on itself.
    #[knob(switch, random = [false, false, true])]
    pub reported_loads: bool,
    /// How long a server works on a request, on average.
    #[knob(millis, 1..=60_000, default = 40, random = [2, 5], extreme = [1, 40, 200])]
    pub work: Span,
    /// How many times as long the last server works on it.
    #[knob(count, 1..=100, default = 1, extreme = [10, 100])]
    pub slow: u32,
    /// How long the database works on a request, on average; `None` if there is no database.
    #[knob(millis, 0..=60_000, default = 0, random = [0, 0, 2], extreme = [30])]
    pub database: Option<Span>,
    /// The time between two checks of a server; `None` if the balancer does not check them.
    #[knob(millis, 0..=60_000, default = 0, random = [20, 50], extreme = [0, 15, 300])]
    pub check: Option<Span>,
    /// How long the balancer waits for a server before it passes the request to another one.
    #[knob(millis, 1..=600_000, default = 10_000, random = [200, 500], extreme = [30, 10_000])]
    pub timeout: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// How the balancer picks a server, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Policy {
    /// A random one.
    Random,
    /// Each in turn.
    RoundRobin,
    /// The one with the fewest requests.
    LeastRequests,
    /// It draws two, and takes the one with fewer requests (Mitzenmacher 2001).
    TwoChoices,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The balancer goes on using servers that do not answer.
    #[knob(breaks = property::id::SILENT_NOT_USED)]
    pub ignore_silence: bool,
    /// The balancer never checks a server again after it has stopped using it.
    #[knob(breaks = property::id::ALIVE_IS_USED)]
    pub never_return: bool,
    /// The balancer passes a request on once, and then waits for ever.
    #[knob(breaks = property::id::ANSWERED_IN_TIME)]
    pub pass_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (balancer, servers) = (0..1, self.server_numbers());
        let database = servers.end..servers.end + u32::from(self.database.is_some());
        let mut members = Vec::new();
        add_group(&mut members, "balancer", &balancer, &[&servers]);
        add_group(&mut members, "server", &servers, &[&balancer, &database]);
        add_group(&mut members, "database", &database, &[&servers]);
        members
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(
        !config.reported_loads || config.check.is_some(),
        "reported_loads needs check_ms above 0",
    )
}

/// The balancer.
pub(super) const BALANCER: NodeId = NodeId(0);

/// How many checks a server may miss before the balancer stops using it.
const MISSED_CHECKS: u64 = 3;

impl Config {
    pub(super) fn server_numbers(&self) -> Range<u32> {
        1..self.servers + 1
    }

    /// The database, if there is one.
    pub(super) fn database_node(&self) -> Option<NodeId> {
        self.database.map(|_| NodeId(self.server_numbers().end))
    }

    /// How long this node works on a request, on average.
    pub(super) fn work_of(&self, node: NodeId) -> Span {
        match self.database {
            Some(work) if Some(node) == self.database_node() => work,
            _ if node.0 == self.servers => Span(self.work.0 * u64::from(self.slow)),
            _ => self.work,
        }
    }

    /// How long a server may be silent before the balancer stops using it.
    pub(super) fn silence_max(&self) -> Option<Span> {
        self.check.map(|check| Span(MISSED_CHECKS * check.0))
    }
}
