//! The knobs, and the tree: the top supervisor, the supervisor below it, and its workers.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many workers there are.
    #[knob(count, 1..=7, default = 3, random = [1, 3, 4], extreme = [1, 7])]
    pub workers: u32,
    /// Which actors a supervisor restarts when one of them has failed.
    #[knob(choice, default = OneForOne, random = [OneForOne, OneForAll, RestForOne])]
    pub strategy: Strategy,
    /// How many times a supervisor restarts actors within a period, before it gives up.
    #[knob(count, 0..=1_000, default = 3, random = [3, 30, 1_000], extreme = [0, 1])]
    pub restarts_max: u32,
    /// The length of that period.
    #[knob(millis, 1..=600_000, default = 5_000, random = [500, 5_000], extreme = [20, 60_000])]
    pub period: Span,
    /// How long a worker works on an order.
    #[knob(millis, 1..=60_000, default = 10, random = [2, 10], extreme = [150, 500])]
    pub work: Span,
    /// How long a node waits for a reply before it sends a message again.
    #[knob(millis, 1..=60_000, default = 100, random = [40, 100], extreme = [10, 300])]
    pub retry: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// How long a supervisor waits for a worker to stop before it kills it; `None` if it waits as
    /// long as it takes.
    #[knob(millis, 0..=600_000, default = 0, extreme = [10, 100, 400])]
    pub shutdown: Option<Span>,
    /// How long a worker needs to stop; `None` if it stops at once.
    #[knob(millis, 0..=60_000, default = 0, extreme = [30, 250])]
    pub cleanup: Option<Span>,
}

/// Which actors a supervisor restarts when one of them has failed, in the order of the knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Choice)]
pub enum Strategy {
    /// Only that one.
    OneForOne,
    /// All of them.
    OneForAll,
    /// That one, and those that were started after it.
    RestForOne,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A supervisor restarts only the actor that has failed, whatever the strategy says.
    #[knob(breaks = property::id::STRATEGY_KEPT)]
    pub restart_one: bool,
    /// A supervisor never gives up.
    #[knob(breaks = property::id::GIVES_UP)]
    pub never_give_up: bool,
    /// An actor that has failed tells its supervisor only once.
    #[knob(breaks = property::id::RESTARTED_IN_TIME)]
    pub report_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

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
