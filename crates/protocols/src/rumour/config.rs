//! The knobs.

use super::node_state::UNNECESSARY_CONTACTS_MAX;
use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check, extreme(nodes, pull))]
pub struct Config {
    /// How many sites there are at first.
    #[knob(
        count, 2..=NODES_MAX, default = 16, max_in_swarm = NODES_MAX_IN_SWARM, extreme = [2, 3, 5],
    )]
    pub nodes: u32,
    /// Whether infective sites push the rumour to a partner.
    #[knob(switch, default = true, extreme = [false])]
    pub push: bool,
    /// Whether all sites pull: ask a partner for the rumour.
    #[knob(switch, extreme = [true])]
    pub pull: bool,
    /// Whether a site loses interest without regard to what its partners knew.
    #[knob(switch, extreme = [true])]
    pub blind: bool,
    /// Whether a site loses interest by coin, and not by counter.
    #[knob(switch, extreme = [true])]
    pub coin: bool,
    /// After how many unnecessary contacts a site loses interest; with a coin, 1/k is the
    /// probability for each of them.
    #[knob(count, 1..=UNNECESSARY_CONTACTS_MAX, default = 2, extreme = [1, 5])]
    pub k: u32,
    /// How many partners a site contacts in a round.
    #[knob(count, 1..=8, default = 1, extreme = [3])]
    pub fanout: u32,
    /// The length of a round.
    #[knob(millis, 1..=ROUND_MAX_MS, default = 100)]
    pub round: Span,
    /// The limit on a random addition to that length.
    #[knob(millis, 0..=ROUND_MAX_MS, default = 50, extreme = [0])]
    pub jitter: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
    /// How many more sites may join later. They are hidden until then.
    #[knob(count, 0..=20, default = 0)]
    pub spares: u32,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A site never loses interest.
    #[knob(breaks = property::id::INTEREST_ENDS)]
    pub keep_interest: bool,
    /// A site that restarts ignores its disk.
    #[knob(breaks = property::id::NEVER_FORGETS)]
    pub forget: bool,
}

/// The knobs that every round depends on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Variant {
    pub(super) push: bool,
    pub(super) pull: bool,
    pub(super) blind: bool,
    pub(super) coin: bool,
    pub(super) keep_interest: bool,
    /// Whether rounds differ in length.
    pub(super) jitter: bool,
}

impl Variant {
    /// The simplest variant. With a million sites most of the time goes into branching on the
    /// variant. For this one the compiler removes the branches, which makes rounds a quarter
    /// faster.
    pub(super) const BLIND_PUSH_COUNTER: Self = Self {
        push: true,
        pull: false,
        blind: true,
        coin: false,
        keep_interest: false,
        jitter: false,
    };
}

impl Config {
    #[inline(always)]
    pub(super) fn variant(&self) -> Variant {
        let Self { push, pull, blind, coin, sabotage: Sabotage { keep_interest, .. }, .. } = *self;
        Variant { push, pull, blind, coin, keep_interest, jitter: self.jitter > Span::ZERO }
    }
}

const NODES_MAX: u64 = 1_000;
/// The limit in a swarm, which keeps counts instead of events.
const NODES_MAX_IN_SWARM: u64 = 1_000_000;
/// Two rounds must be shorter than the range of times that [`super::Node`] can tell apart.
const ROUND_MAX_MS: u64 = 2_000;

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes + self.spares, "site")
    }

    fn population(&self) -> Option<(u32, &'static str)> {
        Some((self.nodes + self.spares, "site"))
    }

    /// The site is susceptible again, and the epidemic may be over.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[property::id::NEVER_FORGETS]
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let is_small = u64::from(config.nodes) <= NODES_MAX;
    require(is_small || config.spares == 0, "spares must be 0 if nodes is above 1000")?;
    require(config.push || config.pull, "push and pull are both off")
}
