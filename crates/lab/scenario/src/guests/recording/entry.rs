//! The hooks through which the rest of the lab reaches the protocol.

use super::protocol::{Playback, Setup};
use super::script::Script;
use super::script_of;
use crate::catalogue::words::plain;
use crate::scenario::guest::Guest;
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::{Error, Scenario};
use faultline_sim::{Recipe, World};
use faultline_worlds::WorldConfig;
use std::sync::Arc;

pub(crate) static PROTOCOL: ProtocolEntry = ProtocolEntry::guest::<Playback>(&HOOKS);

static HOOKS: Guest = Guest {
    members: |scenario, _| Ok(script(scenario)?.members.len()),
    world,
    end: |scenario| Some(script_of(scenario)?.end),
    time_scale: |scenario| {
        script_of(scenario).map(|script| script.recording.time_scale()).unwrap_or_default()
    },
    respell: |_, _| Ok(()),
    figure: |_, _| None,
    evidence: |_, _| Vec::new(),
    chaos: |_, _| Err(Error::new(plain("recording-cannot-branch"))),
};

fn script(scenario: &Scenario) -> Result<Arc<Script>, Error> {
    script_of(scenario).ok_or_else(|| Error::new(plain("recording-is-missing")))
}

fn world(scenario: &Scenario, start: WorldConfig<'_>) -> Result<World, Error> {
    let script = script(scenario)?;
    let (disks, bystanders) = (vec![(); script.members.len()], script.first_bystander);
    let recipe = Recipe::<Playback> { setup: start.setup, config: Setup(script), disks };
    Ok(World::new(recipe).with_bystanders(bystanders).with_silent_timers())
}
