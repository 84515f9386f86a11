//! The knobs, and which node has which function.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The first node gives out the tasks. All others are workers.
pub(super) const COORDINATOR: NodeId = NodeId(0);

/// How many times as long the slow worker takes. The paper tells of a disk that read thirty times
/// more slowly than usual (§3.6).
const SLOWNESS: u64 = 10;

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many workers there are.
    #[knob(count, 1..=12, default = 4, random = [4, 3, 2], extreme = [1, 12])]
    pub workers: u32,
    /// How many map tasks there are, each with one piece of the text: the paper's M.
    #[knob(count, 1..=24, default = 8, random = [4, 8], extreme = [1, 24])]
    pub map_tasks: u32,
    /// How many reduce tasks there are: the paper's R.
    #[knob(count, 1..=8, default = 2, random = [2, 1, 3], extreme = [1, 8])]
    pub reduce_tasks: u32,
    /// How long a worker works on a task, once it has all that it needs.
    #[knob(millis, 1..=60_000, default = 40, extreme = [1, 300])]
    pub work: Span,
    /// The worker that takes longer for everything.
    #[knob(count, 0..=13, default = 0, random = [0, 0, 2])]
    #[computed(slow_worker.checked_sub(1).map(NodeId))]
    pub slow_worker: Option<NodeId>,
    /// After how long a task is given to a second worker; `None` for never.
    #[knob(millis, 0..=60_000, default = 150, random = [150, 0], extreme = [10])]
    pub backup: Option<Span>,
    /// How often the coordinator asks the workers whether they are still there.
    #[knob(millis, 1..=60_000, default = 50, extreme = [10, 200])]
    pub ping: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The coordinator does not repeat the finished map tasks of a worker that has failed.
    #[knob(breaks = property::id::DONE_IN_TIME)]
    pub keep_lost_output: bool,
    /// A reduce task counts what it receives twice twice.
    #[knob(breaks = property::id::SAME_RESULT)]
    pub count_copies: bool,
    /// Each map task has a rule of its own which reduce task a word belongs to.
    #[knob(breaks = property::id::ONE_PLACE)]
    pub scatter_words: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (coordinator, workers) = (0..1, 1..1 + self.workers);
        let mut members = Vec::new();
        add_group(&mut members, "coordinator", &coordinator, &[&workers]);
        add_group(&mut members, "worker", &workers, &[&coordinator, &workers]);
        members
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let is_worker = |node: NodeId| node != COORDINATOR && node.0 <= config.workers;
    require(config.slow_worker.is_none_or(is_worker), "slow_worker is 0, or from 2 to workers + 1")
}

impl Config {
    pub(super) fn workers(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(1..1 + self.workers)
    }

    /// How long this worker works on a task.
    pub(super) fn work_of(&self, worker: NodeId) -> Span {
        let times = if self.slow_worker == Some(worker) { SLOWNESS } else { 1 };
        Span(self.work.0 * times)
    }

    /// After how long the coordinator takes a silent worker to have failed.
    pub(super) fn silence_max(&self) -> Span {
        const PINGS: u64 = 3;
        Span(self.ping.0 * PINGS)
    }
}
