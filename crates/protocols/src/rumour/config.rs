//! The knobs.

use super::node_state::UNNECESSARY_CONTACTS_MAX;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many sites there are.
    pub nodes: u32,
    /// Whether infective sites push the rumour to a partner.
    pub push: bool,
    /// Whether all sites pull: ask a partner for the rumour.
    pub pull: bool,
    /// Whether a site loses interest without regard to what its partners knew.
    pub blind: bool,
    /// Whether a site loses interest by coin, and not by counter.
    pub coin: bool,
    /// After how many unnecessary contacts a site loses interest; with a coin, 1/k is the
    /// probability for each of them.
    pub k: u32,
    /// How many partners a site contacts in a round.
    pub fanout: u32,
    /// The length of a round.
    pub round: Span,
    /// The limit on a random addition to that length.
    pub jitter: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A site never loses interest.
    pub keep_interest: bool,
    /// A site that restarts ignores its disk.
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
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 16, NODES_MAX).in_swarm(NODES_MAX_IN_SWARM),
        Knob { default: 1, ..Knob::switch("push") },
        Knob::switch("pull"),
        Knob::switch("blind"),
        Knob::switch("coin"),
        Knob::count("k", 1, 2, UNNECESSARY_CONTACTS_MAX as u64),
        Knob::count("fanout", 1, 1, 8),
        Knob::millis("round_ms", 1, 100, ROUND_MAX_MS),
        Knob::millis("jitter_ms", 0, 50, ROUND_MAX_MS),
        Knob::sabotage("keep_interest", "interest-ends"),
        Knob::sabotage("forget", "never-forgets"),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 3, 5]),
        ("pull", &[1]),
        ("push", &[0]),
        ("blind", &[1]),
        ("coin", &[1]),
        ("k", &[1, 5]),
        ("fanout", &[3]),
        ("jitter_ms", &[0]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let small = |place: usize| u32::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        let on = |place: usize| values[place] != 0;
        if !on(1) && !on(2) {
            return Err("push and pull are both off");
        }
        Ok(Self {
            nodes: small(0)?,
            push: on(1),
            pull: on(2),
            blind: on(3),
            coin: on(4),
            k: small(5)?,
            fanout: small(6)?,
            round: Span::millis(values[7]),
            jitter: Span::millis(values[8]),
            sabotage: Sabotage { keep_interest: on(9), forget: on(10) },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "site")
    }

    fn population(&self) -> Option<(u32, &'static str)> {
        Some((self.nodes, "site"))
    }

    /// The site is susceptible again, and the epidemic may be over.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &["never-forgets"]
    }
}
