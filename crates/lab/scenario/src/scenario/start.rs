//! Starts the simulator with what a scenario says.

use super::Scenario;
use super::migrations::stored_positions::first_late_note;
use super::protocol_parts::invalid_config;
use crate::Error;
use crate::scenario::protocol_entry::ProtocolEntry;
use faultline_kernel::{EarlierOperation, NodeId};
use faultline_sim::{Run, SimConfig};
use faultline_worlds::WorldConfig;

/// A run in which nothing has happened yet.
pub struct Start {
    /// The run, before its first event.
    pub run: Run,
    /// The nodes whose disks the scenario describes.
    pub given_disks: Vec<NodeId>,
    /// What these disks say of the data that clients share.
    pub earlier_operations: Vec<EarlierOperation>,
}

impl ProtocolEntry {
    /// Makes the run of a scenario.
    pub fn start(&self, scenario: &Scenario, check_properties: bool) -> Result<Start, Error> {
        let values = self.values(scenario)?;
        let members = self.members(scenario)?;
        let mut disks = vec![None; members];
        let mut given_disks = Vec::new();
        for (node, disk) in self.decode_disks(scenario, members)? {
            disks[node.index()] = Some(disk);
            given_disks.push(node);
        }
        let setup = SimConfig {
            seed: scenario.seed,
            rng_version: scenario.rng_version(),
            network: scenario.network.config(),
            overrides: scenario.network.overrides()?,
            clock_rates: scenario.network.clock_rates(),
            workload: scenario.workload,
            check_properties,
        };
        let inputs = self.decode_inputs(&scenario.inputs, members);
        let inputs = inputs.map_err(|error| error.within("inputs"))?;
        let start = WorldConfig { setup, knobs: &values, disks: &disks };
        let (world, earlier_operations) = match self.guest {
            Some(guest) => ((guest.world)(scenario, start)?, Vec::new()),
            None => (self.world)(start).map_err(invalid_config)?,
        };
        let world = world.with_counting(scenario.counting, first_late_note(self.about.id));
        Ok(Start { run: Run::new(world, inputs), given_disks, earlier_operations })
    }
}
