//! The knobs, and which node has which function.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::{add_group, nodes};
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The first node gives out the tasks. All others are workers.
pub(super) const COORDINATOR: NodeId = NodeId(0);

/// How many times as long the slow worker takes. The paper tells of a disk that read thirty times
/// more slowly than usual (§3.6).
const SLOWNESS: u64 = 10;

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many workers there are.
    pub workers: u32,
    /// How many map tasks there are, each with one piece of the text: the paper's M.
    pub map_tasks: u32,
    /// How many reduce tasks there are: the paper's R.
    pub reduce_tasks: u32,
    /// How long a worker works on a task, once it has all that it needs.
    pub work: Span,
    /// The worker that takes longer for everything.
    pub slow_worker: Option<NodeId>,
    /// After how long a task is given to a second worker; `None` for never.
    pub backup: Option<Span>,
    /// How often the coordinator asks the workers whether they are still there.
    pub ping: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The coordinator does not repeat the finished map tasks of a worker that has failed.
    pub keep_lost_output: bool,
    /// A reduce task counts what it receives twice twice.
    pub count_copies: bool,
    /// Each map task has a rule of its own which reduce task a word belongs to.
    pub scatter_words: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("workers", 1, 4, 12),
        Knob::count("map_tasks", 1, 8, 24),
        Knob::count("reduce_tasks", 1, 2, 8),
        Knob::millis("work_ms", 1, 40, 60_000),
        Knob::count("slow_worker", 0, 0, 13),
        Knob::millis("backup_ms", 0, 150, 60_000),
        Knob::millis("ping_ms", 1, 50, 60_000),
        Knob::sabotage("keep_lost_output", "done-in-time"),
        Knob::sabotage("count_copies", "same-result"),
        Knob::sabotage("scatter_words", "one-place"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[4, 3, 2]),
        ("map_tasks", &[4, 8]),
        ("reduce_tasks", &[2, 1, 3]),
        ("slow_worker", &[0, 0, 2]),
        ("backup_ms", &[150, 0]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("workers", &[1, 12]),
        ("map_tasks", &[1, 24]),
        ("reduce_tasks", &[1, 8]),
        ("work_ms", &[1, 300]),
        ("backup_ms", &[10]),
        ("ping_ms", &[10, 200]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let workers = knobs.count("workers");
        let slow_worker = knobs.count("slow_worker").checked_sub(1).map(NodeId);
        if slow_worker.is_some_and(|node| node == COORDINATOR || node.0 > workers) {
            return Err("slow_worker is 0, or from 2 to workers + 1");
        }
        Ok(Self {
            workers,
            map_tasks: knobs.count("map_tasks"),
            reduce_tasks: knobs.count("reduce_tasks"),
            work: knobs.millis("work_ms"),
            slow_worker,
            backup: knobs.optional_millis("backup_ms"),
            ping: knobs.millis("ping_ms"),
            sabotage: Sabotage {
                keep_lost_output: knobs.is_on("keep_lost_output"),
                count_copies: knobs.is_on("count_copies"),
                scatter_words: knobs.is_on("scatter_words"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (coordinator, workers) = (0..1, 1..1 + self.workers);
        let mut members = Vec::new();
        add_group(&mut members, "coordinator", &coordinator, &[&workers]);
        add_group(&mut members, "worker", &workers, &[&coordinator, &workers]);
        members
    }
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
