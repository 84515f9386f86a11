//! The knobs, and which node is which: the callers, then the server.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many callers there are.
    pub callers: u32,
    /// How long the server works on a call.
    pub work: Span,
    /// How many calls the server takes at once; it refuses the others. `None` for all.
    pub queue_max: Option<u32>,
    /// How long a caller waits for a reply before it calls again.
    pub timeout: Span,
    /// Whether a caller pauses before it calls again, twice as long after each attempt.
    pub back_off: bool,
    /// Whether that pause has a random length.
    pub jitter: bool,
    /// Whether the server recognises calls by their keys.
    pub keys: bool,
    /// After how long a caller gives up; `None` if it never does.
    pub deadline: Option<Span>,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// The server keeps the keys only in memory.
    pub forget_keys: bool,
    /// Each attempt has a key of its own.
    pub change_key: bool,
    /// The server replies before the payment is on disk.
    pub reply_early: bool,
    /// A caller calls once, and then waits for ever.
    pub call_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("callers", 1, 1, 100),
        Knob::millis("work_ms", 1, 10, 60_000),
        Knob::count("queue_max", 0, 0, 1_000),
        Knob::millis("timeout_ms", 1, 100, 60_000),
        Knob::switch("back_off"),
        Knob::switch("jitter"),
        Knob::switch("keys"),
        Knob::millis("deadline_ms", 0, 0, 600_000),
        Knob::sabotage("forget_keys", "paid-once"),
        Knob::sabotage("change_key", "paid-once"),
        Knob::sabotage("reply_early", "paid-if-answered"),
        Knob::sabotage("call_once", "answered-in-time"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("callers", &[1, 2, 4]),
        ("work_ms", &[2, 10]),
        ("queue_max", &[0, 0, 3]),
        ("timeout_ms", &[40, 100]),
        ("back_off", &[0, 1]),
        ("jitter", &[0, 1]),
        ("keys", &[0, 1, 1]),
        ("deadline_ms", &[0, 0, 300]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("callers", &[1, 8]),
        ("work_ms", &[1, 60, 300]),
        ("queue_max", &[1]),
        ("timeout_ms", &[20, 1000]),
        ("deadline_ms", &[15, 2000]),
    ];

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == self.server() { &["paid-if-answered"] } else { &[] }
    }

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            callers: knobs.count("callers"),
            work: knobs.millis("work_ms"),
            queue_max: knobs.is_on("queue_max").then(|| knobs.count("queue_max")),
            timeout: knobs.millis("timeout_ms"),
            back_off: knobs.is_on("back_off"),
            jitter: knobs.is_on("jitter"),
            keys: knobs.is_on("keys"),
            deadline: knobs.optional_millis("deadline_ms"),
            sabotage: Sabotage {
                forget_keys: knobs.is_on("forget_keys"),
                change_key: knobs.is_on("change_key"),
                reply_early: knobs.is_on("reply_early"),
                call_once: knobs.is_on("call_once"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        let (callers, server) = (0..self.callers, self.callers..self.callers + 1);
        let mut members = Vec::new();
        add_group(&mut members, "caller", &callers, &[&server]);
        add_group(&mut members, "server", &server, &[&callers]);
        members
    }
}

/// After so many attempts the pause does not get longer any more: it is 16 timeouts then.
const DOUBLINGS_MAX: u32 = 4;

impl Config {
    /// The server.
    pub(super) fn server(&self) -> NodeId {
        NodeId(self.callers)
    }

    /// The longest pause before the next attempt, after this many.
    pub(super) fn pause_max(&self, attempts: u32) -> Span {
        let doublings = attempts.saturating_sub(1).min(DOUBLINGS_MAX);
        if self.back_off { Span(self.timeout.0 << doublings) } else { Span::ZERO }
    }
}
