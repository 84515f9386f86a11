//! Every protocol as a function that makes a world of it.
//!
//! Handlers are generic, so they are compiled where a protocol and the simulator are both named:
//! here, once, and at this crate's level of optimisation. A change to `lab` compiles none of them.

#![forbid(unsafe_code)]

use faultline_explore::Explorer;
use faultline_kernel::{EarlierOperation, Protocol, ProtocolConfig};
use faultline_sim::{ErasedValue, Recipe, SimConfig, World};

/// Everything that determines a world.
pub struct WorldConfig<'a> {
    /// The seed and the network.
    pub setup: SimConfig,
    /// The values of the protocol's knobs, in their order.
    pub knobs: &'a [u64],
    /// The disks, in the order of the nodes. A node without one here gets an empty disk.
    pub disks: &'a [Option<ErasedValue>],
}

/// A world, and what its disks hold of shared data.
pub type NewWorld = (World, Vec<EarlierOperation>);

/// Makes a world, or says how its knobs contradict each other.
pub type WorldFactory = fn(WorldConfig<'_>) -> Result<NewWorld, &'static str>;

include!(concat!(env!("OUT_DIR"), "/factories.rs"));

/// The protocols that have questions, compiled for the exhaustive search.
pub static EXPLORERS: &[Option<Explorer>] = include!(concat!(env!("OUT_DIR"), "/explorers.rs"));

fn new_world<P: Protocol>(start: WorldConfig<'_>) -> Result<NewWorld, &'static str> {
    let WorldConfig { setup, knobs, disks } = start;
    let mut config = P::Config::from_values(knobs)?;
    let disk = |disk: &Option<ErasedValue>| {
        disk.as_ref().and_then(|disk| disk.downcast_ref()).cloned().unwrap_or_default()
    };
    let disks: Vec<P::Disk> = disks.iter().map(disk).collect();
    P::complete_config(&mut config, &disks);
    let earlier = P::earlier_operations(&config, &disks);
    Ok((World::new(Recipe::<P> { setup, config, disks }), earlier))
}
