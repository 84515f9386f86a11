//! The knobs.

use super::item::KEYS_MAX;
use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many sites there are.
    #[knob(count, 2..=NODES_MAX, default = 8, extreme = [2, 3])]
    pub nodes: u32,
    /// How many keys there are.
    #[knob(count, 4..=KEYS_MAX, default = 16, extreme = [4, 70])]
    pub keys: u16,
    /// Whether the partner takes later versions from the site that begins the exchange.
    #[knob(switch, default = true, extreme = [false])]
    pub push: bool,
    /// Whether the site that begins the exchange takes later versions from its partner.
    #[knob(switch, default = true, extreme = [false])]
    pub pull: bool,
    /// Whether sites compare digests of key ranges, and not the timestamps of all keys.
    #[knob(switch, extreme = [true])]
    pub digests: bool,
    /// The time until a site begins its next exchange.
    #[knob(millis, 1..=60_000, default = 200, extreme = [50])]
    pub round: Span,
    /// The limit on a random addition to that time.
    #[knob(millis, 0..=60_000, default = 100)]
    pub jitter: Span,
    /// How long every site keeps a death certificate: the paper's τ1.
    #[knob(
        millis, id = "certificate_ms", 1..=CERTIFICATE_LIFETIME_MAX_MS, default = 10_000,
        extreme = [50, 400],
    )]
    pub certificate_lifetime: Span,
    /// How much longer the retention sites keep it, dormant: the paper's τ2.
    #[knob(
        millis, id = "dormant_ms", 0..=CERTIFICATE_LIFETIME_MAX_MS, default = 0,
        extreme = [300, 5000],
    )]
    pub dormant_lifetime: Span,
    /// How many retention sites a death certificate has.
    #[knob(count, id = "retention", 1..=NODES_MAX, default = 2, extreme = [1])]
    pub retention_sites: u32,
    /// How many of them every site has when it starts for the first time, all in the same version.
    #[knob(count, 0..=KEYS_MAX, default = 0, extreme = [4])]
    pub preset: u16,
    /// For how many of those the first site has a later version.
    #[knob(count, 0..=KEYS_MAX, default = 0, extreme = [2])]
    pub ahead: u16,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A site that deletes an item keeps no death certificate.
    #[knob(breaks = property::id::DELETED_STAY_DELETED)]
    pub no_certificates: bool,
    /// A site takes every version that it receives, whatever its timestamp.
    #[knob(breaks = property::id::LATEST_TIMESTAMP_WINS)]
    pub ignore_stamps: bool,
}

const NODES_MAX: u64 = 100;
/// One hour.
const CERTIFICATE_LIFETIME_MAX_MS: u64 = 3_600_000;

impl ProtocolConfig for Config {
    derived_knobs!();

    /// A site takes its next timestamp from the version that it replaces if that is ahead of its
    /// clock. Without its disk it may arrive at the same one again.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[property::id::ONE_VERSION_PER_TIMESTAMP]
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.nodes, "site")
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.push || config.pull, "push and pull are both off")?;
    require(config.preset <= config.keys, "preset is above keys")?;
    require(config.ahead <= config.preset, "ahead is above preset")
}

impl Config {
    /// Whether a site takes later versions from its partner.
    pub(super) fn takes_later(&self, began: bool) -> bool {
        if began { self.pull } else { self.push }
    }
}
