//! What determines a run.

use crate::network::NetworkConfig;
use crate::network_overrides::Override;
use crate::workload::Workload;
use faultline_kernel::{NodeId, Protocol, RngVersion};

/// Everything that determines a run, except the interventions.
pub struct Recipe<P: Protocol> {
    /// The part that does not depend on the protocol.
    pub setup: SimConfig,
    /// The configuration.
    pub config: P::Config,
    /// The initial contents of the disks, in the order of members. The rest of the disks are empty.
    pub disks: Vec<P::Disk>,
}

/// The part of a recipe that does not depend on the protocol.
#[derive(Clone, Debug, Default)]
pub struct SimConfig {
    /// The seed of all random values.
    pub seed: u64,
    /// The version of their keys.
    pub rng_version: RngVersion,
    /// The initial settings of the network and the disks.
    pub network: NetworkConfig,
    /// The initial settings for parts of the network and single disks.
    pub overrides: Vec<Override>,
    /// The clocks that are fast or slow from the start, with their rates in millionths.
    pub clock_rates: Vec<(NodeId, u32)>,
    /// Clients that make requests at a steady pace.
    pub workload: Option<Workload>,
    /// Whether the properties are checked after every event.
    pub check_properties: bool,
}
