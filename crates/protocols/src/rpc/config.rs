//! The knobs, and which node is which: the callers, then the server.

use super::protocol_info::property;
use crate::shared::declare::role_groups::add_group;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many callers there are.
    #[knob(count, 1..=100, default = 1, random = [1, 2, 4], extreme = [1, 8])]
    pub callers: u32,
    /// How long the server works on a call.
    #[knob(millis, 1..=60_000, default = 10, random = [2, 10], extreme = [1, 60, 300])]
    pub work: Span,
    /// How many calls the server takes at once; it refuses the others. `None` for all.
    #[knob(count, 0..=1_000, default = 0, random = [0, 0, 3], extreme = [1])]
    pub queue_max: Option<u32>,
    /// How long a caller waits for a reply before it calls again.
    #[knob(millis, 1..=60_000, default = 100, random = [40, 100], extreme = [20, 1000])]
    pub timeout: Span,
    /// Whether a caller pauses before it calls again, twice as long after each attempt.
    #[knob(switch, random = [false, true])]
    pub back_off: bool,
    /// Whether that pause has a random length.
    #[knob(switch, random = [false, true])]
    pub jitter: bool,
    /// Whether the server recognises calls by their keys.
    #[knob(switch, random = [false, true, true])]
    pub keys: bool,
    /// After how long a caller gives up; `None` if it never does.
    #[knob(millis, 0..=600_000, default = 0, random = [0, 0, 300], extreme = [15, 2000])]
    pub deadline: Option<Span>,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// The server keeps the keys only in memory.
    #[knob(breaks = property::id::PAID_ONCE)]
    pub forget_keys: bool,
    /// Each attempt has a key of its own.
    #[knob(breaks = property::id::PAID_ONCE)]
    pub change_key: bool,
    /// The server replies before the payment is on disk.
    #[knob(breaks = property::id::PAID_IF_ANSWERED)]
    pub reply_early: bool,
    /// A caller calls once, and then waits for ever.
    #[knob(breaks = property::id::ANSWERED_IN_TIME)]
    pub call_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        if node == self.server() { &[property::id::PAID_IF_ANSWERED] } else { &[] }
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
