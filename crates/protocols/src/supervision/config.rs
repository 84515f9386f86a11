//! The knobs, and the tree: the top supervisor, the supervisor below it, and its workers.

use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many workers there are.
    pub workers: u32,
    /// Which actors a supervisor restarts when one of them has failed.
    pub strategy: Strategy,
    /// How many times a supervisor restarts actors within a period, before it gives up.
    pub restarts_max: u32,
    /// The length of that period.
    pub period: Span,
    /// How long a worker works on an order.
    pub work: Span,
    /// How long a node waits for a reply before it sends a message again.
    pub retry: Span,
    /// How long a supervisor waits for a worker to stop before it kills it; `None` if it waits as
    /// long as it takes.
    pub shutdown: Option<Span>,
    /// How long a worker needs to stop; `None` if it stops at once.
    pub cleanup: Option<Span>,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Which actors a supervisor restarts when one of them has failed, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Strategy {
    /// Only that one.
    OneForOne,
    /// All of them.
    OneForAll,
    /// That one, and those that were started after it.
    RestForOne,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A supervisor restarts only the actor that has failed, whatever the strategy says.
    pub restart_one: bool,
    /// A supervisor never gives up.
    pub never_give_up: bool,
    /// An actor that has failed tells its supervisor only once.
    pub report_once: bool,
}

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("strategy", &["one-for-one", "one-for-all", "rest-for-one"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("workers", 1, 3, 7),
        Knob::count("strategy", 0, 0, 2),
        Knob::count("restarts_max", 0, 3, 1_000),
        Knob::millis("period_ms", 1, 5_000, 600_000),
        Knob::millis("work_ms", 1, 10, 60_000),
        Knob::millis("retry_ms", 1, 100, 60_000),
        Knob::sabotage("restart_one", "strategy-kept"),
        Knob::sabotage("never_give_up", "gives-up"),
        Knob::sabotage("report_once", "restarted-in-time"),
        Knob::millis("shutdown_ms", 0, 0, 600_000),
        Knob::millis("cleanup_ms", 0, 0, 60_000),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[1, 3, 4]),
        ("strategy", &[0, 1, 2]),
        ("restarts_max", &[3, 30, 1_000]),
        ("period_ms", &[500, 5_000]),
        ("work_ms", &[2, 10]),
        ("retry_ms", &[40, 100]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[1, 7]),
        ("restarts_max", &[0, 1]),
        ("period_ms", &[20, 60000]),
        ("work_ms", &[150, 500]),
        ("retry_ms", &[10, 300]),
        ("shutdown_ms", &[10, 100, 400]),
        ("cleanup_ms", &[30, 250]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            workers: knobs.count("workers"),
            strategy: match knobs.number("strategy") {
                0 => Strategy::OneForOne,
                1 => Strategy::OneForAll,
                _ => Strategy::RestForOne,
            },
            restarts_max: knobs.count("restarts_max"),
            period: knobs.millis("period_ms"),
            work: knobs.millis("work_ms"),
            retry: knobs.millis("retry_ms"),
            shutdown: knobs.optional_millis("shutdown_ms"),
            cleanup: knobs.optional_millis("cleanup_ms"),
            sabotage: Sabotage {
                restart_one: knobs.is_on("restart_one"),
                never_give_up: knobs.is_on("never_give_up"),
                report_once: knobs.is_on("report_once"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let workers = self.children(SUPERVISOR);
        let member = |id, class, group, rank, links| NodeSpec { id, class, group, rank, links };
        let top = member(TOP, "top-supervisor", 0, 0, Some([SUPERVISOR].into()));
        let below = [TOP].into_iter().chain(workers.iter().copied()).collect();
        let supervisor = member(SUPERVISOR, "supervisor", 1, 0, Some(below));
        let worker = |(rank, id): (u32, &NodeId)| {
            let beside = workers.iter().copied().filter(|other| other.0.abs_diff(id.0) == 1);
            let links = [SUPERVISOR].into_iter().chain(beside).collect();
            member(*id, "worker", 2, rank, Some(links))
        };
        [top, supervisor].into_iter().chain((0..).zip(&workers).map(worker)).collect()
    }
}

/// The supervisor at the top of the tree.
pub(super) const TOP: NodeId = NodeId(0);
/// The supervisor of the workers.
pub(super) const SUPERVISOR: NodeId = NodeId(1);
/// The worker that is started first.
const FIRST_WORKER: u32 = 2;

impl Strategy {
    /// Whether the actor at `place` is restarted when the one at `failed` has failed. Actors are
    /// counted in the order in which they are started.
    pub(super) fn restarts(self, place: usize, failed: usize) -> bool {
        match self {
            Self::OneForOne => place == failed,
            Self::OneForAll => true,
            Self::RestForOne => place >= failed,
        }
    }
}

impl Config {
    /// The actors that this supervisor starts, in their order.
    pub(super) fn children(&self, supervisor: NodeId) -> Vec<NodeId> {
        match supervisor {
            TOP => [SUPERVISOR].into(),
            _ => (FIRST_WORKER..FIRST_WORKER + self.workers).map(NodeId).collect(),
        }
    }

    /// The worker that takes the orders of clients. It was started last, and uses the others.
    pub(super) fn last_worker(&self) -> NodeId {
        NodeId(FIRST_WORKER + self.workers - 1)
    }
}

/// The supervisor of this actor.
pub(super) fn supervisor_of(actor: NodeId) -> NodeId {
    if actor == SUPERVISOR { TOP } else { SUPERVISOR }
}
