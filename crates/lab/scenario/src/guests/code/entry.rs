//! The hooks through which the rest of the lab reaches the protocol.

use super::{findings, node_names, random_faults};
use crate::scenario::guest::Guest;
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::scenario::protocol_parts::invalid_config;
use crate::{Error, Scenario};
use faultline_code::limits::PROGRAM_BYTES_MAX;
use faultline_code::{Code, Config, Disk, ENGINE};
use faultline_foreign::TimeScale;
use faultline_sim::{ErasedValue, World};
use faultline_worlds::WorldConfig;

pub(crate) static PROTOCOL: ProtocolEntry = ProtocolEntry::guest::<Code>(&HOOKS);

static HOOKS: Guest = Guest {
    members,
    world,
    end: |scenario| Some(config(scenario)?.end()),
    time_scale: |_| TimeScale::Seconds,
    respell: node_names::respell,
    figure: |_, _| None,
    chaos: random_faults::with_random_faults,
    evidence: findings::evidence,
};

/// The knobs of a sound scenario of this protocol.
pub fn config(scenario: &Scenario) -> Option<Config> {
    let values = PROTOCOL.values(scenario).ok().filter(|_| scenario.protocol == super::PROTOCOL)?;
    Config::new(&values, &scenario.program).ok()
}

fn members(scenario: &Scenario, knobs: &[u64]) -> Result<usize, Error> {
    let (bytes, engine) = (scenario.program.len(), scenario.engine);
    let refuse = |key: &str, why: String| Err(Error::new(why).within(key));
    if bytes > PROGRAM_BYTES_MAX {
        return refuse("program", format!("it has {bytes} bytes; {PROGRAM_BYTES_MAX} are allowed"));
    }
    if engine > ENGINE {
        let why = format!("it was written for version {engine}; this release has {ENGINE}");
        return refuse("engine", why);
    }
    if scenario.workload.is_some() {
        return refuse(
            "load",
            "the clients' requests are set by the knobs workload and rate".to_owned(),
        );
    }
    if scenario.is_swarm() {
        return refuse("time", "a program cannot run as a swarm".to_owned());
    }
    if scenario.disks.values().any(|disk| !disk.is_object()) {
        return refuse("disks", "a disk is a table of keys and values".to_owned());
    }
    Ok(Config::new(knobs, &scenario.program).map_err(invalid_config)?.member_count())
}

fn world(scenario: &Scenario, start: WorldConfig<'_>) -> Result<World, Error> {
    let config = Config::new(start.knobs, &scenario.program).map_err(invalid_config)?;
    let disk = |disk: &Option<ErasedValue>| {
        disk.as_ref().and_then(|disk| disk.downcast_ref::<Disk>()).cloned().unwrap_or_default()
    };
    let disks = start.disks.iter().map(disk).collect();
    // A run would blame the program for it.
    faultline_code::try_host().map_err(Error::new)?;
    faultline_code::world(config, &scenario.program, start.setup, disks).ok_or_else(|| {
        Error::new("the scenario has a program, and there is no engine here that could run it")
    })
}
