//! Extreme runs: what ordinary random faults hardly ever produce.
//!
//! A node returns at once with an empty disk, all nodes but one crash, links and consumers are slow
//! though nothing fails, several clients ask one node in the same instant. Each run is an ordinary
//! scenario, and knows what the protocol promises in it.

use super::random_run_hooks::{RandomRunHooks, needs_synchrony, promises_linearizability};
use super::random_scenario::randomize_knobs;
use super::{FaultMix, below, chaos_with, extreme_inputs, random_scenario, with_clients};
use crate::Shrinker;
use crate::analysis::client_history;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, SpanRange, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_scenario::{Error, Input, Scenario};
use faultline_session::{BrokenProperty, HeadlessRun};

/// The id under which a history that no order explains is reported.
const LINEARIZABLE: &str = "linearizable";

/// How many steps the check of a history takes at most: a few seconds.
const CHECKER_STEPS_MAX: u64 = 100_000_000;

/// The length of a run whose last third is long enough for the deadlines of progress.
const LONG: Time = Time(9_000_000);
/// The length of a run that looks for a rare order of events.
const SHORT: Time = Time(3_000_000);

/// A schedule without any fault.
const NO_FAULTS: FaultMix = FaultMix {
    gap: SpanRange { min: Span(LONG.0), max: Span(LONG.0) },
    duration: SpanRange { min: Span::ZERO, max: Span::ZERO },
    weights: &[],
};

/// What is extreme about a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Extreme {
    /// Nothing: it is the run of [`random_scenario`] under this seed.
    Ordinary,
    /// Random faults in a short run, with extreme knobs and several clients at one node.
    Crowded,
    /// This node crashes and returns at once with an empty disk. Nothing else fails.
    EmptyDisk(NodeId),
    /// All nodes but this one crash, one after the other.
    LastSurvivor(NodeId),
    /// Nothing fails, but messages take up to thirty times as long as usual.
    SlowLinks,
    /// Nothing fails, and the knobs are extreme: consumers are slow, for example.
    NoFault,
}

/// An extreme run, and what is promised in it.
#[derive(Clone, PartialEq, Debug)]
pub struct ExtremeRun {
    /// The run, with its end.
    pub scenario: Scenario,
    /// What is extreme about it.
    pub extreme: Extreme,
    /// Whether its clients read and write shared data, and their history is checked.
    pub checks_history: bool,
    /// The properties that the source does not promise under its faults.
    pub not_promised: &'static [&'static str],
}

/// What came of an extreme run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Finding {
    /// Every property held.
    Nothing,
    /// A property broke that is not promised under these faults. What follows from that is not
    /// checked.
    NotPromised(BrokenProperty),
    /// A property broke that is promised.
    Violation(BrokenProperty),
}

impl ExtremeRun {
    /// No run is longer.
    pub const LONGEST: Time = LONG;

    /// The run of this seed. The knobs that the scenario sets stay; its inputs are replaced.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn of(scenario: &Scenario, seed: u64) -> Result<Self, Error> {
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        let hooks = RandomRunHooks::for_protocol(protocol)?;
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[0, 5]);
        let draw = rng.below(16);
        let varied = match draw {
            0 | 1 => randomize_knobs(scenario, seed)?,
            _ => randomize_knobs(&with_extreme_knobs(scenario, seed)?, seed)?,
        };
        let nodes = u32::try_from(protocol.members(&varied)?).unwrap_or(u32::MAX);
        let node = NodeId(below(&mut rng, nodes));
        let extreme = match draw {
            0 | 1 => Extreme::Ordinary,
            2..8 => Extreme::Crowded,
            8 | 9 => Extreme::EmptyDisk(node),
            10 | 11 => Extreme::LastSurvivor(node),
            // A synchronous system has a bound on its latency.
            12 | 13 if !needs_synchrony(protocol, &varied)? => Extreme::SlowLinks,
            _ => Extreme::NoFault,
        };
        let mut made = extreme.scenario(&varied, seed, nodes, &mut rng)?;
        let values = protocol.values(&made)?;
        let checks_history = promises_linearizability(&made)? && rng.chance(500_000);
        if checks_history {
            made = with_clients(&made, seed, made.default_end())?;
        }
        let not_promised = match extreme {
            Extreme::EmptyDisk(node) => (hooks.needs_disk)(&values, node),
            _ => &[],
        };
        Ok(Self { scenario: made, extreme, checks_history, not_promised })
    }

    /// Plays the run to its end, or until a property breaks.
    ///
    /// # Errors
    /// That the run is too long, or that its history could not be decided.
    pub fn check(&self) -> Result<(Finding, HeadlessRun), Error> {
        let mut run = HeadlessRun::begin(&self.scenario, true)?;
        if self.checks_history {
            run.record_clients();
        }
        let broken = match run.first_broken(self.scenario.default_end())? {
            None if self.checks_history => client_history::check_clients(&run, CHECKER_STEPS_MAX)?,
            broken => broken,
        };
        let finding = match broken {
            None => Finding::Nothing,
            Some(broken) if self.not_promised.contains(&broken.property) => {
                Finding::NotPromised(broken)
            }
            Some(broken) => Finding::Violation(broken),
        };
        Ok((finding, run))
    }

    /// A run that was found in another way, so that it can be checked and shrunk like these.
    #[must_use]
    pub fn found(scenario: Scenario, broken: &BrokenProperty) -> Self {
        let checks_history = broken.property == LINEARIZABLE;
        Self { scenario, extreme: Extreme::Ordinary, checks_history, not_promised: &[] }
    }

    /// The scenario without all inputs that this violation does not need, and the violation in it.
    #[must_use]
    pub fn shrink(&self, mut broken: BrokenProperty) -> (Scenario, BrokenProperty) {
        let mut breaks =
            |scenario: &Scenario| match (Self { scenario: scenario.clone(), ..*self }).check() {
                Ok((Finding::Violation(again), _)) if again.property == broken.property => {
                    broken = again;
                    true
                }
                _ => false,
            };
        let quiet = Scenario { workload: None, ..self.scenario.clone() };
        let mut shrinker =
            Shrinker::new(if breaks(&quiet) { quiet } else { self.scenario.clone() });
        while shrinker.step(&mut breaks) {}
        (shrinker.scenario().clone(), broken)
    }
}

impl Extreme {
    /// The scenario with the faults and the clients of this kind of run.
    fn scenario(
        self,
        scenario: &Scenario,
        seed: u64,
        nodes: u32,
        rng: &mut KeyedRng,
    ) -> Result<Scenario, Error> {
        let mut made = match self {
            Self::Ordinary => return random_scenario(scenario, seed, LONG),
            Self::Crowded => random_scenario(scenario, seed, SHORT)?,
            _ => without_faults(scenario, seed)?,
        };
        let until = made.default_end();
        let calm_from = Time(until.0 / 3 * 2);
        match self {
            Self::EmptyDisk(node) => {
                made.inputs.extend(extreme_inputs::empty_disk(node, calm_from, rng));
            }
            Self::LastSurvivor(node) => {
                made.inputs.extend(extreme_inputs::last_survivor(node, nodes, calm_from, rng));
            }
            Self::SlowLinks => extreme_inputs::slow_down(&mut made.network, nodes, rng),
            Self::Ordinary | Self::Crowded | Self::NoFault => {}
        }
        let bursts = extreme_inputs::bursts(&made, nodes, calm_from, rng)?;
        let left = INPUTS_MAX.saturating_sub(made.inputs.len());
        made.inputs.extend(bursts.into_iter().take(left));
        made.inputs.sort_by_key(|input| input.at);
        Ok(made)
    }
}

/// The scenario with this seed, a network that loses nothing, and a last request to each node.
fn without_faults(scenario: &Scenario, seed: u64) -> Result<Scenario, Error> {
    let mut calm =
        chaos_with(&Scenario { workload: None, ..scenario.clone() }, &NO_FAULTS, seed, LONG)?;
    // All else that it has ends the losses of the scenario's own network.
    for input in &mut calm.inputs {
        if !matches!(input.input, Input::Request { .. }) {
            input.at = Time::ZERO;
        }
    }
    Ok(calm)
}

/// Gives each extreme knob that the scenario does not set one of its values in half of the runs,
/// unless it contradicts other knobs.
fn with_extreme_knobs(scenario: &Scenario, seed: u64) -> Result<Scenario, Error> {
    let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
    let knobs = RandomRunHooks::for_protocol(protocol)?.extreme_knobs;
    let mut varied = scenario.clone();
    for ((knob, values), number) in knobs.iter().zip(0..) {
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[number, 6]);
        if varied.config.contains_key(*knob) || rng.chance(500_000) {
            continue;
        }
        let count = u32::try_from(values.len()).expect("a knob has a few values");
        varied.config.insert((*knob).to_owned(), values[below(&mut rng, count) as usize]);
        if protocol.members(&varied).is_err() {
            varied.config.remove(*knob);
        }
    }
    Ok(varied)
}

#[cfg(test)]
mod tests;
