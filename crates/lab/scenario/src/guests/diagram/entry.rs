//! The hooks through which the rest of the lab reaches the protocol.

use super::Diagram;
use super::protocol::{Processes, Setup};
use crate::catalogue::words::plain;
use crate::scenario::Network;
use crate::scenario::guest::Guest;
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::{Error, Scenario};
use faultline_foreign::TimeScale;
use faultline_kernel::Time;
use faultline_picture::Drawn;
use faultline_sim::{Recipe, World};
use faultline_worlds::WorldConfig;
use std::sync::Arc;

pub(crate) static PROTOCOL: ProtocolEntry = ProtocolEntry::guest::<Processes>(&HOOKS);

static HOOKS: Guest = Guest {
    members,
    world,
    end: |scenario| Some(Diagram::read(&scenario.program).ok()?.end()),
    time_scale: |_| TimeScale::Seconds,
    respell: |_, _| Ok(()),
    chaos: |_, _| Err(Error::new(plain("diagram-cannot-branch"))),
    figure,
    evidence: |_, _| Vec::new(),
};

/// With a fault or another network, the run would not be the one that the figure shows.
fn members(scenario: &Scenario, _: &[u64]) -> Result<usize, Error> {
    let is_as_drawn = scenario.inputs.is_empty()
        && scenario.branches.is_empty()
        && scenario.workload.is_none()
        && scenario.network == Network::default();
    match is_as_drawn {
        true => Ok(Diagram::read(&scenario.program)?.processes.len()),
        false => Err(Error::new(plain("diagram-cannot-branch"))),
    }
}

fn world(scenario: &Scenario, start: WorldConfig<'_>) -> Result<World, Error> {
    let diagram = Arc::new(Diagram::read(&scenario.program)?);
    let disks = vec![(); diagram.processes.len()];
    let recipe = Recipe::<Processes> { setup: start.setup, config: Setup(diagram), disks };
    Ok(World::new(recipe).with_silent_timers())
}

fn figure(scenario: &Scenario, now: Time) -> Option<Box<dyn Drawn>> {
    let story_time = (!scenario.steps.is_empty()).then_some(now);
    Some(Box::new(Diagram::read(&scenario.program).ok()?.figure_at(story_time)))
}
