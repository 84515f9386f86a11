//! The knobs, and which node is which: the balancer, then the servers, then the database.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many servers there are.
    pub servers: u32,
    /// How the balancer picks one of them.
    pub policy: Policy,
    /// Whether it compares what the servers report when it checks them, and not the requests that
    /// it has passed on itself.
    pub reported_loads: bool,
    /// How long a server works on a request, on average.
    pub work: Span,
    /// How many times as long the last server works on it.
    pub slow: u32,
    /// How long the database works on a request, on average; `None` if there is no database.
    pub database: Option<Span>,
    /// The time between two checks of a server; `None` if the balancer does not check them.
    pub check: Option<Span>,
    /// How long the balancer waits for a server before it passes the request to another one.
    pub timeout: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// How the balancer picks a server, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The balancer goes on using servers that do not answer.
    pub ignore_silence: bool,
    /// The balancer never checks a server again after it has stopped using it.
    pub never_return: bool,
    /// The balancer passes a request on once, and then waits for ever.
    pub pass_once: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("policy", &["random", "round-robin", "least-requests", "two-choices"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 1, 4, 100),
        Knob::count("policy", 0, 0, 3),
        Knob::switch("reported_loads"),
        Knob::millis("work_ms", 1, 40, 60_000),
        Knob::count("slow", 1, 1, 100),
        Knob::millis("database_ms", 0, 0, 60_000),
        Knob::millis("check_ms", 0, 0, 60_000),
        Knob::millis("timeout_ms", 1, 10_000, 600_000),
        Knob::sabotage("ignore_silence", "silent-not-used"),
        Knob::sabotage("never_return", "alive-is-used"),
        Knob::sabotage("pass_once", "answered-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[2, 3, 4]),
        ("policy", &[0, 1, 2, 3]),
        ("work_ms", &[2, 5]),
        ("database_ms", &[0, 0, 2]),
        ("check_ms", &[20, 50]),
        ("timeout_ms", &[200, 500]),
        // It contradicts some values of `check_ms`, which is chosen before.
        ("reported_loads", &[0, 0, 1]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("servers", &[1, 2, 8]),
        ("work_ms", &[1, 40, 200]),
        ("slow", &[10, 100]),
        ("database_ms", &[30]),
        ("check_ms", &[0, 15, 300]),
        ("timeout_ms", &[30, 10000]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        if knobs.is_on("reported_loads") && !knobs.is_on("check_ms") {
            return Err("reported_loads needs check_ms above 0");
        }
        Ok(Self {
            servers: knobs.count("servers"),
            policy: match knobs.number("policy") {
                0 => Policy::Random,
                1 => Policy::RoundRobin,
                2 => Policy::LeastRequests,
                _ => Policy::TwoChoices,
            },
            reported_loads: knobs.is_on("reported_loads"),
            work: knobs.millis("work_ms"),
            slow: knobs.count("slow"),
            database: knobs.optional_millis("database_ms"),
            check: knobs.optional_millis("check_ms"),
            timeout: knobs.millis("timeout_ms"),
            sabotage: Sabotage {
                ignore_silence: knobs.is_on("ignore_silence"),
                never_return: knobs.is_on("never_return"),
                pass_once: knobs.is_on("pass_once"),
            },
        })
    }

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

/// The balancer.
pub(super) const BALANCER: NodeId = NodeId(0);

/// How many checks a server may miss before the balancer stops using it.
const MISSED_CHECKS: u64 = 3;

impl Config {
    fn server_numbers(&self) -> Range<u32> {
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
