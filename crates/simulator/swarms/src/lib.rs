//! The protocols that swarms can run, one function each.
//!
//! A swarm is generic over its protocol, so its code is compiled where both are named: here. In
//! `lab`, which is optimised for size, a million nodes would take a third longer.

use faultline_kernel::{NodeId, Protocol, ProtocolConfig, Span};
use faultline_protocols as protocols;
use faultline_sim::swarm::{DynSwarm, Swarm, TimeModel};
use faultline_sim::{ErasedValue, Recipe, ScheduledInput, SimConfig};

/// Everything that determines a swarm.
pub struct SwarmConfig<'a> {
    /// The seed and the network.
    pub setup: SimConfig,
    /// The values of the protocol's knobs, in their order.
    pub knobs: &'a [u64],
    /// The disks that are not empty.
    pub disks: Vec<(NodeId, ErasedValue)>,
    /// Its inputs.
    pub inputs: Vec<ScheduledInput<ErasedValue>>,
    /// Whether it runs in cycles or event by event.
    pub time_model: TimeModel,
    /// The length of a cycle, or of the slice of time for which counts are kept.
    pub slice: Span,
}

/// Creates a swarm, or says what in its recipe a swarm cannot do.
pub type SwarmFactory = fn(SwarmConfig<'_>) -> Result<Box<dyn DynSwarm>, &'static str>;

/// Rumour mongering.
///
/// # Errors
/// If the recipe needs something that a swarm cannot do.
pub fn rumour(start: SwarmConfig<'_>) -> Result<Box<dyn DynSwarm>, &'static str> {
    new_swarm::<protocols::rumour::ThisProtocol>(start)
}

fn new_swarm<P: Protocol>(start: SwarmConfig<'_>) -> Result<Box<dyn DynSwarm>, &'static str> {
    let SwarmConfig { setup, knobs, disks: named, inputs, time_model, slice } = start;
    let config = P::Config::from_values(knobs)?;
    let mut disks = Vec::new();
    for (node, disk) in named {
        if disks.len() <= node.index() {
            disks.resize(node.index() + 1, P::Disk::default());
        }
        disks[node.index()] = disk.downcast_ref().cloned().unwrap_or_default();
    }
    Ok(Box::new(Swarm::<P>::new(Recipe { setup, config, disks }, inputs, time_model, slice)?))
}
