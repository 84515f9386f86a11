//! What random runs need to know of a protocol. The page has none of it.

use faultline_kernel::{KeyedRng, NodeId, Protocol, ProtocolConfig, ProtocolRequest};
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::{Error, Scenario};
use serde_json::Value;

/// What random runs need to know of a protocol.
pub(super) struct RandomRunHooks {
    protocol: &'static str,
    /// Knobs that they vary, and the values among which they choose.
    pub(super) varied_knobs: &'static [(&'static str, &'static [u64])],
    /// The same for extreme runs.
    pub(super) extreme_knobs: &'static [(&'static str, &'static [u64])],
    /// With these knobs: the properties that need the disk of a node.
    pub(super) needs_disk: fn(&[u64], NodeId) -> &'static [&'static str],
    /// Whether linearizability is promised with these knobs.
    pub(super) is_linearizable: fn(&[u64]) -> bool,
    /// The request with which a client registers before it names its operations.
    pub(super) registration: fn(u32) -> Option<Value>,
    clock_rates: fn(&[u64]) -> Option<(u32, u32)>,
    needs_synchrony: fn(&[u64]) -> Option<bool>,
    request: fn(&[u64], u64, u64, &mut KeyedRng) -> Option<Value>,
}

/// For every protocol; the build script writes the list.
static RANDOM_RUNS: &[RandomRunHooks] = include!(concat!(env!("OUT_DIR"), "/random_runs.rs"));

impl RandomRunHooks {
    const fn of<P: Protocol>() -> Self {
        Self {
            protocol: P::INFO.id,
            varied_knobs: P::Config::RANDOMIZED,
            extreme_knobs: P::Config::EXTREMES,
            needs_disk: |values, node| {
                P::Config::from_values(values).map_or(&[], |config| config.needs_disk(node))
            },
            is_linearizable: |values| {
                P::Config::from_values(values).is_ok_and(|config| config.is_linearizable())
            },
            registration: |client| serde_json::to_value(P::Request::registration(client)?).ok(),
            clock_rates: |values| Some(P::Config::from_values(values).ok()?.clock_rates()),
            needs_synchrony: |values| Some(P::Config::from_values(values).ok()?.needs_synchrony()),
            request: |values, mood, number, rng| {
                let config = P::Config::from_values(values).ok()?;
                serde_json::to_value(P::random_request(&config, mood, number, rng)?).ok()
            },
        }
    }

    /// What is there for this protocol.
    pub(super) fn for_protocol(protocol: &ProtocolEntry) -> Result<&'static Self, Error> {
        let found = RANDOM_RUNS.iter().find(|runs| runs.protocol == protocol.about.id);
        let id = protocol.about.id;
        found.ok_or_else(|| Error::new(format!("{id} has no random runs of this kind")))
    }
}

/// The slowest and the fastest clock, in millionths, with which the properties must hold.
pub(super) fn clock_rates(
    protocol: &ProtocolEntry,
    scenario: &Scenario,
) -> Result<(u32, u32), Error> {
    protocol.members(scenario)?;
    let rates = (RandomRunHooks::for_protocol(protocol)?.clock_rates)(&protocol.values(scenario)?);
    Ok(rates.expect("the knobs were just checked"))
}

/// Whether the properties hold only if messages arrive in time and nodes fail only by crashing.
pub(super) fn needs_synchrony(
    protocol: &ProtocolEntry,
    scenario: &Scenario,
) -> Result<bool, Error> {
    protocol.members(scenario)?;
    let needed =
        (RandomRunHooks::for_protocol(protocol)?.needs_synchrony)(&protocol.values(scenario)?);
    Ok(needed.expect("the knobs were just checked"))
}

/// Whether the protocol promises linearizability with the knobs of this scenario.
///
/// # Errors
/// What is wrong with the scenario.
pub fn promises_linearizability(scenario: &Scenario) -> Result<bool, Error> {
    let protocol = faultline_scenario::catalogue::protocol_catalogue::protocol(&scenario.protocol)?;
    if protocol.guest.is_some() {
        return Ok(false);
    }
    Ok((RandomRunHooks::for_protocol(protocol)?.is_linearizable)(&protocol.values(scenario)?))
}

/// The `number`-th request of a random run, as scenarios write it; none if the protocol has only
/// its sample requests.
pub(super) fn random_request(
    protocol: &ProtocolEntry,
    scenario: &Scenario,
    mood: u64,
    number: u64,
    rng: &mut KeyedRng,
) -> Result<Option<Value>, Error> {
    let values = protocol.values(scenario)?;
    Ok((RandomRunHooks::for_protocol(protocol)?.request)(&values, mood, number, rng))
}
