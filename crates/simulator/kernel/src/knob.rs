//! Knobs: the parameters of a protocol that a scenario may set, with units and bounds.

use crate::{NodeId, NodeSpec};
use alloc::vec::Vec;

/// What stands for [`ProtocolConfig::is_linearizable`] among the ids of properties.
pub const LINEARIZABLE: &str = "linearizable";

/// The unit of a knob.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// A number of things.
    Count,
    /// Milliseconds of virtual time.
    Millis,
    /// Off (0) or on (1).
    Switch,
}

/// One parameter of a protocol. Its name and explanation are in the message catalogue, under its
/// id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Knob {
    /// Its key in a scenario. It ends with the unit, as in `heartbeat_ms`.
    pub id: &'static str,
    /// Its unit.
    pub unit: Unit,
    /// The smallest value allowed.
    pub min: u64,
    /// The value if a scenario does not set it.
    pub default: u64,
    /// The largest value allowed.
    pub max: u64,
    /// The largest value allowed in a swarm. It keeps counts instead of events, and can be larger.
    pub max_in_swarm: u64,
    /// For a switch that injects a bug: the property that the bug violates.
    pub breaks: Option<&'static str>,
}

/// The configuration of a protocol, read from the values of its knobs. With a derived
/// [`macro@crate::KnobSet`], [`crate::derived_knobs!`] gives all items that list or read knobs.
pub trait ProtocolConfig: Sized {
    /// All knobs. A scenario may set these and no others.
    const KNOBS: &'static [Knob];

    /// The knobs that choose one of several variants, each with the names of its values from 0 up.
    /// Scenario files may have these names, so a name never changes.
    const CHOICES: &'static [(&'static str, &'static [&'static str])] = &[];

    /// The switches that give a rule another wording. Unlike [`Knob::breaks`], this does not say
    /// whether that does any harm.
    const RULE_CHANGES: &'static [Knob] = &[];

    /// Knobs of older versions of the protocol. A scenario of such a version may still set them,
    /// and they are ignored.
    const RETIRED: &'static [&'static str] = &[];

    /// The knobs that random runs vary unless the scenario sets them, each with the values to
    /// choose from. A value that is listed twice is chosen twice as often.
    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[];

    /// More knobs and values for extreme runs, in the same form: slow consumers, the smallest
    /// cluster, variants that [`ProtocolConfig::RANDOMIZED`] lacks. That list decides which run a
    /// seed gives under ordinary random faults, so it stays as it is; this one may grow.
    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[];

    /// Reads the values, which are in the order of [`ProtocolConfig::KNOBS`] and each within its
    /// bounds.
    ///
    /// # Errors
    /// How values contradict each other, with the ids of the knobs: `max_ms is below min_ms`.
    fn from_values(values: &[u64]) -> Result<Self, &'static str>;

    /// The members of the cluster.
    fn members(&self) -> Vec<NodeSpec>;

    /// If all members have the same function: their number and their class. Then
    /// [`ProtocolConfig::members`] returns [`NodeSpec::peers`], no handler calls
    /// [`crate::Cx::members`], and a swarm needs no list of a million members.
    fn population(&self) -> Option<(u32, &'static str)> {
        None
    }

    /// The slowest and the fastest rate of a clock, in millionths, at which all properties hold.
    /// Random runs stay between them.
    fn clock_rates(&self) -> (u32, u32) {
        (500_000, 2_000_000)
    }

    /// Whether the properties hold only in a synchronous system: every message arrives in time, and
    /// nodes fail only by crashing. Random runs then have no other faults.
    fn needs_synchrony(&self) -> bool {
        false
    }

    /// The ids of the properties that the source does not promise once this node has lost its disk;
    /// [`LINEARIZABLE`] stands for [`ProtocolConfig::is_linearizable`]. Their texts say so. All
    /// others hold even then.
    fn needs_disk(&self, _node: NodeId) -> &'static [&'static str] {
        &[]
    }

    /// Whether the source promises that what clients read and write is linearizable.
    fn is_linearizable(&self) -> bool {
        false
    }

    /// The default values.
    #[must_use]
    fn defaults() -> Vec<u64> {
        Self::KNOBS.iter().map(|knob| knob.default).collect()
    }
}

impl Knob {
    /// A knob for a number of things.
    #[must_use]
    pub const fn count(id: &'static str, min: u64, default: u64, max: u64) -> Self {
        Self { id, unit: Unit::Count, min, default, max, max_in_swarm: max, breaks: None }
    }

    /// The same knob with a larger maximum in a swarm.
    #[must_use]
    pub const fn in_swarm(self, max_in_swarm: u64) -> Self {
        Self { max_in_swarm, ..self }
    }

    /// A knob for a number of milliseconds.
    #[must_use]
    pub const fn millis(id: &'static str, min: u64, default: u64, max: u64) -> Self {
        Self { unit: Unit::Millis, ..Self::count(id, min, default, max) }
    }

    /// A switch for a feature that is off by default.
    #[must_use]
    pub const fn switch(id: &'static str) -> Self {
        Self { unit: Unit::Switch, ..Self::count(id, 0, 0, 1) }
    }

    /// A switch that injects a bug, which violates this property.
    #[must_use]
    pub const fn sabotage(id: &'static str, breaks: &'static str) -> Self {
        Self { breaks: Some(breaks), ..Self::switch(id) }
    }
}
