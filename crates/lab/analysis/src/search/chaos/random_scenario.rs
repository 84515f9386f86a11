//! Random runs: random knobs, random faults, and clients that make every kind of request.
//!
//! A rare bug needs many events of one kind, so a run is one-sided on purpose: it has one mix of
//! faults, and one *mood* for all its clients, by which the protocol prefers some kinds of
//! requests.

use super::random_run_hooks::{RandomRunHooks, random_request};
use super::{
    ALL_FAULTS, EARLY_TIMEOUTS, FaultMix, GRAY_FAILURES, LONG_PARTITIONS, RAPID_FAULTS, below,
    chaos_with, scheduled,
};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, SpanRange, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_scenario::scenario::guest::hooks_of;
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::{ScheduledInput, Workload};

/// The mixes of faults, each as often as it is listed.
const FAULT_MIXES: [&FaultMix; 6] = [
    &ALL_FAULTS,
    &RAPID_FAULTS,
    &EARLY_TIMEOUTS,
    &EARLY_TIMEOUTS,
    &LONG_PARTITIONS,
    &GRAY_FAILURES,
];

/// The time of the first request.
const CLIENTS_START: Time = Time(200_000);

/// The time between sample requests, if the scenario has no workload of its own.
const SAMPLE_INTERVAL: Span = Span::millis(35);

/// The time between requests. Some runs have the shorter one.
const SHORT_GAP: Span = Span::millis(17);
const LONG_GAP: Span = Span::millis(45);

/// The time between two nodes when a client sends the same request to all of them.
const NODE_GAP: Span = Span::millis(1);

/// How long a client waits before it repeats a request, if it does.
const RETRY_DELAY: SpanRange = SpanRange { min: Span::millis(20), max: Span::millis(220) };

/// The same scenario with this seed and a random run: random values for the knobs that the scenario
/// does not set, random faults, and clients that make every kind of request, some of them twice.
///
/// # Errors
/// See [`chaos_with`].
pub fn random_scenario(scenario: &Scenario, seed: u64, until: Time) -> Result<Scenario, Error> {
    if let Some(guest) = hooks_of(&scenario.protocol) {
        return (guest.chaos)(scenario, seed);
    }
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[0, 2]);
    let mood = rng.word();
    let mix = FAULT_MIXES[below(&mut rng, FAULT_MIXES.len() as u32) as usize];
    let (hurry, concurrent) = (mood & 1 == 1, mood & 2 == 2);
    let gap = if hurry { SHORT_GAP } else { LONG_GAP };
    let clients = RandomClients { request_bits: mood >> 2, concurrent, gap };
    let mut scenario = randomize_knobs(scenario, seed)?;
    let workload = Workload::new(SAMPLE_INTERVAL, CLIENTS_START, u32::MAX);
    scenario.workload.get_or_insert(workload);
    clients.add_to(&chaos_with(&scenario, mix, seed, until)?, Time(until.0 / 3 * 2))
}

/// Gives random values to the knobs that the scenario does not set, unless they contradict others.
pub(super) fn randomize_knobs(scenario: &Scenario, seed: u64) -> Result<Scenario, Error> {
    let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
    let mut varied = scenario.clone();
    for ((knob, values), number) in
        RandomRunHooks::for_protocol(protocol)?.varied_knobs.iter().zip(0..)
    {
        if scenario.config.contains_key(*knob) {
            continue;
        }
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[number, 3]);
        let count = u32::try_from(values.len()).expect("a knob has a few values");
        varied.config.insert((*knob).to_owned(), values[below(&mut rng, count) as usize]);
        if protocol.members(&varied).is_err() {
            varied.config.remove(*knob);
        }
    }
    Ok(varied)
}

/// How the clients of a random run make their requests.
#[derive(Clone, Copy, Debug)]
pub struct RandomClients {
    /// Random bits of the run, from which the protocol chooses what its clients have in common.
    pub request_bits: u64,
    /// Whether as many requests as there are nodes come at once, each to another node first. A
    /// protocol that decides only once has hardly any conflict otherwise.
    pub concurrent: bool,
    /// The average time between requests.
    pub gap: Span,
}

impl RandomClients {
    /// The same scenario with their requests up to `end`.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn add_to(&self, scenario: &Scenario, end: Time) -> Result<Scenario, Error> {
        let requests = self.requests(scenario, end)?;
        let mut inputs = scenario.inputs.clone();
        let left = INPUTS_MAX.saturating_sub(inputs.len());
        inputs.extend(requests.into_iter().take(left));
        inputs.sort_by_key(|input| input.at);
        Ok(Scenario { inputs, ..scenario.clone() })
    }

    /// Their requests up to `end`. Each goes to every node, because the clients do not know the
    /// leader.
    fn requests(
        &self,
        scenario: &Scenario,
        end: Time,
    ) -> Result<Vec<ScheduledInput<serde_json::Value>>, Error> {
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        let nodes = u32::try_from(protocol.members(scenario)?).unwrap_or(u32::MAX);
        let at_once = if self.concurrent { nodes.max(1) } else { 1 };
        let gap = Span(self.gap.0.max(1) * u64::from(at_once));
        let mut inputs = Vec::new();
        for (number, client) in (0..).zip((0..at_once).cycle()) {
            let at = CLIENTS_START + Span(gap.0 * (number / u64::from(at_once)));
            if at >= end || inputs.len() >= INPUTS_MAX {
                break;
            }
            let mut rng = KeyedRng::new(scenario.seed, RngPurpose::Chaos, &[number, 1]);
            let Some(request) =
                random_request(protocol, scenario, self.request_bits, number, &mut rng)?
            else {
                break;
            };
            let again =
                rng.chance(500_000).then(|| at + rng.span(RETRY_DELAY)).filter(|at| *at < end);
            for at in [Some(at), again].into_iter().flatten() {
                for turn in 0..nodes {
                    let node = NodeId((client + turn) % nodes);
                    let at = at + Span(NODE_GAP.0 * u64::from(turn));
                    inputs.push(scheduled(at, Input::request(node, Some(request.clone()))));
                }
            }
        }
        inputs.sort_by_key(|input| input.at);
        Ok(inputs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_scenario::catalogue::protocol_catalogue::protocols;

    const UNTIL: Time = Time(3_000_000);

    #[test]
    fn a_random_scenario_is_valid_in_every_protocol_and_repeatable() {
        for protocol in protocols() {
            let plain =
                Scenario::plain(protocol.about.id, 1).expect("a protocol has a plain scenario");
            for seed in 0..20 {
                let made = random_scenario(&plain, seed, UNTIL).expect("it is valid");
                assert_eq!(Scenario::from_json(&made.to_json()).as_ref(), Ok(&made));
                assert_eq!(
                    random_scenario(&made, seed, UNTIL).as_ref(),
                    Ok(&made),
                    "all knobs are set by now"
                );
            }
        }
    }

    #[test]
    fn a_knob_of_the_scenario_stays_and_the_others_vary() {
        let mut plain = Scenario::plain("raft", 1).expect("the protocol is there");
        plain.config.insert("batch".to_owned(), 3);
        let mut modes = Vec::new();
        for seed in 0..20 {
            let made = random_scenario(&plain, seed, UNTIL).expect("it is valid");
            assert_eq!(made.config["batch"], 3);
            modes.push(made.config["read_mode"]);
        }
        assert!([0, 1, 2].iter().all(|mode| modes.contains(mode)), "{modes:?}");
    }
}
