//! The knobs.

use super::item::KEYS_MAX;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many sites there are.
    pub nodes: u32,
    /// How many keys there are.
    pub keys: u16,
    /// How many of them every site has when it starts for the first time, all in the same version.
    pub preset: u16,
    /// For how many of those the first site has a later version.
    pub ahead: u16,
    /// Whether the partner takes later versions from the site that begins the exchange.
    pub push: bool,
    /// Whether the site that begins the exchange takes later versions from its partner.
    pub pull: bool,
    /// Whether sites compare digests of key ranges, and not the timestamps of all keys.
    pub digests: bool,
    /// The time until a site begins its next exchange.
    pub round: Span,
    /// The limit on a random addition to that time.
    pub jitter: Span,
    /// How long every site keeps a death certificate: the paper's τ1.
    pub certificate_lifetime: Span,
    /// How much longer the retention sites keep it, dormant: the paper's τ2.
    pub dormant_lifetime: Span,
    /// How many retention sites a death certificate has.
    pub retention_sites: u32,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A site that deletes an item keeps no death certificate.
    pub no_certificates: bool,
    /// A site takes every version that it receives, whatever its timestamp.
    pub ignore_stamps: bool,
}

const NODES_MAX: u64 = 100;
/// One hour.
const CERTIFICATE_LIFETIME_MAX_MS: u64 = 3_600_000;

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("nodes", 2, 8, NODES_MAX),
        Knob::count("keys", 4, 16, KEYS_MAX as u64),
        Knob { default: 1, ..Knob::switch("push") },
        Knob { default: 1, ..Knob::switch("pull") },
        Knob::switch("digests"),
        Knob::millis("round_ms", 1, 200, 60_000),
        Knob::millis("jitter_ms", 0, 100, 60_000),
        Knob::millis("certificate_ms", 1, 10_000, CERTIFICATE_LIFETIME_MAX_MS),
        Knob::millis("dormant_ms", 0, 0, CERTIFICATE_LIFETIME_MAX_MS),
        Knob::count("retention", 1, 2, NODES_MAX),
        Knob::count("preset", 0, 0, KEYS_MAX as u64),
        Knob::count("ahead", 0, 0, KEYS_MAX as u64),
        Knob::sabotage("no_certificates", "dead-stay-dead"),
        Knob::sabotage("ignore_stamps", "newest-wins"),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("nodes", &[2, 3]),
        ("keys", &[4, 70]),
        ("push", &[0]),
        ("pull", &[0]),
        ("digests", &[1]),
        ("round_ms", &[50]),
        ("certificate_ms", &[50, 400]),
        ("dormant_ms", &[300, 5000]),
        ("retention", &[1]),
        ("preset", &[4]),
        ("ahead", &[2]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let small = |place: usize| u32::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        let on = |place: usize| values[place] != 0;
        let millis = |place: usize| Span::millis(values[place]);
        if !on(2) && !on(3) {
            return Err("push and pull are both off");
        }
        let key = |place: usize| u16::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        let (keys, preset, ahead) = (key(1)?, key(10)?, key(11)?);
        if preset > keys {
            return Err("preset is above keys");
        }
        if ahead > preset {
            return Err("ahead is above preset");
        }
        Ok(Self {
            nodes: small(0)?,
            keys,
            preset,
            ahead,
            push: on(2),
            pull: on(3),
            digests: on(4),
            round: millis(5),
            jitter: millis(6),
            certificate_lifetime: millis(7),
            dormant_lifetime: millis(8),
            retention_sites: small(9)?,
            sabotage: Sabotage { no_certificates: on(12), ignore_stamps: on(13) },
        })
    }

    /// A site takes its next timestamp from the version that it replaces if that is ahead of its
    /// clock. Without its disk it may arrive at the same one again.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &["one-version-per-stamp"]
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "site")
    }
}

impl Config {
    /// Whether a site takes later versions from its partner.
    pub(super) fn takes_later(&self, began: bool) -> bool {
        if began { self.pull } else { self.push }
    }
}
