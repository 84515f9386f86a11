//! Random faults.
//!
//! They are not a mode of the simulator, but interventions that are written into a scenario. So a
//! seed that breaks a property is an ordinary scenario: the user can open it, step through it,
//! shorten it and share it as a link.

use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, SpanRange, Time, TimerKind};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::{INPUTS_MAX, TIME_MAX};
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::{MessageScope, Override, ScheduledInput};

mod extreme_inputs;
mod extreme_run;
mod linearizability_workload;
mod fault_mix;
mod random_run_hooks;
mod random_scenario;

pub use extreme_run::{Extreme, ExtremeRun, Finding};
pub use fault_mix::{ALL_FAULTS, Fault, FaultMix, LONG_PARTITIONS, RAPID_FAULTS};
pub(crate) use fault_mix::{EARLY_TIMEOUTS, GRAY_FAILURES};
pub use linearizability_workload::with_clients;
pub use random_run_hooks::promises_linearizability;
pub use random_scenario::{RandomClients, random_scenario};

/// The same scenario under this seed, with [`ALL_FAULTS`].
///
/// # Errors
/// See [`chaos_with`].
pub fn chaos(scenario: &Scenario, seed: u64, until: Time) -> Result<Scenario, Error> {
    chaos_with(scenario, &ALL_FAULTS, seed, until)
}

/// The same scenario with this seed, and with the faults of `mix` instead of its own inputs.
///
/// All faults end within the first two thirds of the time up to `until`. After that every node
/// runs, every link is open and no message is lost. In the last third a client sends each node a
/// request, which shows whether the cluster makes progress again.
///
/// # Errors
/// What is wrong with the scenario, or that `until` is more than a virtual day away.
pub fn chaos_with(
    scenario: &Scenario,
    mix: &FaultMix,
    seed: u64,
    until: Time,
) -> Result<Scenario, Error> {
    if until > TIME_MAX {
        return Err(Error::new("random faults last at most a virtual day"));
    }
    let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
    if let Some(guest) = protocol.guest {
        return (guest.chaos)(scenario, seed);
    }
    let members = protocol.members(scenario)?;
    let nodes = u32::try_from(members).unwrap_or(u32::MAX);
    let healed_at = Time(until.0 / 3 * 2);
    let (timers, clock_rates) =
        (protocol.about.timers, random_run_hooks::clock_rates(protocol, scenario)?);
    let mut scenario = scenario.clone();
    scenario.drop_missing_nodes(members);
    let scenario = &scenario;
    let overrides = scenario.network.overrides()?;
    let synchronous = random_run_hooks::needs_synchrony(protocol, scenario)?;
    let schedule = FaultGenerator {
        scenario,
        mix,
        seed,
        nodes,
        timers,
        clock_rates,
        synchronous,
        overrides,
        healed_at,
    };
    // The bandwidth with which a scenario begins is part of its network.
    let mut inputs = scenario.inputs.clone();
    inputs.retain(|it| it.at == Time::ZERO && it.after.is_none() && it.input.sets_bandwidth());
    inputs.extend(schedule.faults());
    inputs.extend(schedule.heal_network());
    inputs.extend(last_requests(nodes, healed_at, until));
    inputs.sort_by_key(|input| input.at);
    Ok(Scenario {
        seed,
        until_us: Some(until),
        golden_us: None,
        inputs,
        library_id: String::new(),
        open_us: None,
        end: None,
        branches: Vec::new(),
        branch: 0,
        moment: None,
        check: None,
        steps: Vec::new(),
        expect: Vec::new(),
        staging: scenario.staging.without_script(),
        ..scenario.clone()
    })
}

/// What the random faults of one scenario depend on.
struct FaultGenerator<'a> {
    scenario: &'a Scenario,
    mix: &'a FaultMix,
    seed: u64,
    nodes: u32,
    timers: &'static [TimerKind],
    /// The slowest and the fastest rate of a clock, in millionths.
    clock_rates: (u32, u32),
    /// Whether there are only faults that a synchronous system has.
    synchronous: bool,
    /// The scenario's own settings for parts of the network.
    overrides: Vec<Override>,
    /// When the last fault ends.
    healed_at: Time,
}

/// A fault, and the intervention that ends it.
type FaultAndRecovery = (Input, Option<Input>);

impl FaultGenerator<'_> {
    fn faults(&self) -> Vec<ScheduledInput<serde_json::Value>> {
        let mut inputs = Vec::new();
        let mut at = Time::ZERO;
        for number in 0.. {
            let mut rng = KeyedRng::new(self.seed, RngPurpose::Chaos, &[number]);
            at += rng.span(self.mix.gap);
            if at >= self.healed_at || inputs.len() + 2 > INPUTS_MAX / 2 {
                break;
            }
            let end = (at + rng.span(self.mix.duration)).min(self.healed_at);
            let Some((begins, ends)) = self.episode(&mut rng) else {
                continue;
            };
            inputs.push(scheduled(at, begins));
            inputs.extend(ends.map(|ends| scheduled(end, ends)));
        }
        inputs
    }

    fn episode(&self, rng: &mut KeyedRng) -> Option<FaultAndRecovery> {
        let fault = self.mix.choose(rng)?;
        if self.synchronous && !fault.keeps_synchrony() {
            return None;
        }
        let node = NodeId(below(rng, self.nodes));
        let many = self.nodes > 1;
        Some(match fault {
            Fault::Crash => (Input::Crash { node }, Some(Input::Restart { node })),
            Fault::Pause => (Input::Pause { node }, Some(Input::Resume { node })),
            Fault::Request => (Input::request(node, None), None),
            Fault::FireTimer => (self.fire(node, rng)?, None),
            Fault::Partition => (self.partition(rng), Some(Input::Heal)),
            Fault::CutLink if many => {
                let (from, to, both) = (node, self.other(node, rng), false);
                (Input::CutLink { from, to, both }, Some(Input::HealLink { from, to, both }))
            }
            Fault::LossyLink if many => {
                let link = MessageScope::Link { from: node, to: self.other(node, rng), both: true };
                self.partial(Override::Loss(link, Some(below(rng, 1_000_000))))
            }
            Fault::CutLink | Fault::LossyLink => return None,
            Fault::SlowNode => {
                let latency = Some(self.wide_latency(rng));
                self.partial(Override::Latency(MessageScope::Node(node), latency))
            }
            Fault::SlowDisk => self.partial(Override::Disk(node, Some(self.slow_disk(rng)))),
            Fault::Clock => {
                let (slowest, fastest) = self.clock_rates;
                let rate_ppm = slowest + below(rng, (fastest - slowest).max(1));
                let own = self.scenario.network.clock_rates();
                let own = own.iter().rev().find(|(known, _)| *known == node);
                let clock = |rate_ppm| Input::Clock { node, rate_ppm };
                (clock(rate_ppm), Some(clock(own.map_or(1_000_000, |(_, rate_ppm)| *rate_ppm))))
            }
            Fault::Loss => (Input::Loss { ppm: below(rng, 400_000) }, Some(self.loss())),
            Fault::Duplication => {
                (Input::Duplication { ppm: below(rng, 400_000) }, Some(self.duplication()))
            }
            Fault::Latency => {
                let SpanRange { min, max } = self.wide_latency(rng);
                (Input::Latency { min_us: min.0, max_us: max.0 }, Some(self.latency()))
            }
            Fault::Disk => {
                let SpanRange { min, max } = self.slow_disk(rng);
                (Input::Disk { min_us: min.0, max_us: max.0 }, Some(self.disk()))
            }
        })
    }

    /// A random node other than this one.
    fn other(&self, node: NodeId, rng: &mut KeyedRng) -> NodeId {
        NodeId((node.0 + 1 + below(rng, self.nodes - 1)) % self.nodes)
    }

    /// A fault in a part of the network. It ends with the scenario's own setting for that part.
    fn partial(&self, fault: Override) -> FaultAndRecovery {
        let removal = fault.removal();
        let own = self.overrides.iter().rev().find(|own| own.removal() == removal);
        let end = own.cloned().unwrap_or(removal);
        (Input::Override(fault), Some(Input::Override(end)))
    }

    fn fire(&self, node: NodeId, rng: &mut KeyedRng) -> Option<Input> {
        let count = u32::try_from(self.timers.len()).ok()?;
        let timer = self.timers.get(below(rng, count) as usize)?.id.to_owned();
        Some(Input::Fire { node, timer, about: None, skips_wait: false })
    }

    /// Two random sides. The intervention names the nodes of one of them.
    fn partition(&self, rng: &mut KeyedRng) -> Input {
        let side = (0..self.nodes).map(NodeId).filter(|_| rng.chance(500_000)).collect();
        Input::cut(&[side])
    }

    /// Up to eight times the highest latency of the scenario.
    fn wide_latency(&self, rng: &mut KeyedRng) -> SpanRange {
        let slowest = self.scenario.network.latency_us[1].min(TIME_MAX.0 / 8);
        let max = slowest + rng.below(slowest * 7) + 1;
        SpanRange { min: Span(1 + rng.below(slowest)), max: Span(max) }
    }

    /// Up to four times the highest latency of the scenario.
    fn slow_disk(&self, rng: &mut KeyedRng) -> SpanRange {
        let slowest = self.scenario.network.latency_us[1].min(TIME_MAX.0 / 8);
        let min = rng.below(slowest);
        SpanRange { min: Span(min), max: Span(min + rng.below(slowest * 3)) }
    }

    fn loss(&self) -> Input {
        Input::Loss { ppm: self.scenario.network.loss_ppm }
    }

    fn duplication(&self) -> Input {
        Input::Duplication { ppm: self.scenario.network.duplicate_ppm }
    }

    fn latency(&self) -> Input {
        let [min_us, max_us] = self.scenario.network.latency_us;
        Input::Latency { min_us, max_us }
    }

    fn disk(&self) -> Input {
        let [min_us, max_us] = self.scenario.network.disk_us;
        Input::Disk { min_us, max_us }
    }

    /// After the last fault, the network of the scenario itself may still lose messages: this stops
    /// it. A synchronous system loses none from the beginning.
    fn heal_network(&self) -> Vec<ScheduledInput<serde_json::Value>> {
        let network = &self.scenario.network;
        let lossy = (network.loss_ppm > 0).then_some(Input::Loss { ppm: 0 });
        let duplicating = (network.duplicate_ppm > 0).then_some(Input::Duplication { ppm: 0 });
        let is_fault =
            |own: &&Override| matches!(own, Override::Loss(..) | Override::Duplication(..));
        let parts =
            self.overrides.iter().filter(is_fault).map(|own| Input::Override(own.removal()));
        let healed_at = if self.synchronous { Time::ZERO } else { self.healed_at };
        let heal_network = |input| scheduled(healed_at, input);
        lossy.into_iter().chain(duplicating).chain(parts).map(heal_network).collect()
    }
}

/// One request to each node, after the cluster has had time to recover and before the end.
fn last_requests(
    nodes: u32,
    healed_at: Time,
    until: Time,
) -> impl Iterator<Item = ScheduledInput<serde_json::Value>> {
    let quarter = until.since(healed_at).0 / 4;
    (0..nodes).map(move |node| {
        let later = quarter * 2 + quarter * u64::from(node) / u64::from(nodes);
        let node = NodeId(node);
        scheduled(healed_at + Span(later), Input::request(node, None))
    })
}

fn scheduled(at: Time, input: Input) -> ScheduledInput<serde_json::Value> {
    ScheduledInput { at, after: None, input }
}

fn below(rng: &mut KeyedRng, n: u32) -> u32 {
    u32::try_from(rng.below(u64::from(n))).expect("below a u32")
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_scenario::ScopedNetwork;
    use faultline_scenario::catalogue::protocol_catalogue::protocols;
    use faultline_session::HeadlessRun;

    #[test]
    fn random_faults_make_a_valid_scenario_in_every_protocol_and_are_reproducible() {
        for protocol in protocols() {
            let plain =
                Scenario::plain(protocol.about.id, 1).expect("every protocol has a plain scenario");
            for seed in 0..20 {
                let faulty = chaos(&plain, seed, Time(3_000_000)).expect("it is valid");
                assert_eq!(Scenario::from_json(&faulty.to_json()).as_ref(), Ok(&faulty));
                assert_eq!(chaos(&faulty, seed, Time(3_000_000)).as_ref(), Ok(&faulty));
                HeadlessRun::of(&faulty, Time(3_000_000)).expect("it can be played");
            }
        }
    }

    /// The inputs, disks and settings of a scenario may name nodes that a knob removes.
    #[test]
    fn every_knob_can_be_set_for_random_faults_in_every_scenario() {
        for row in faultline_scenario::library() {
            let scenario =
                faultline_scenario::library_scenario(row.protocol, row.id).expect("it is there");
            let protocol = protocol_catalogue::protocol(row.protocol).expect("it is loaded");
            if scenario.is_swarm() {
                continue;
            }
            for (knob, value) in
                protocol.knobs.iter().flat_map(|knob| [(knob, knob.min), (knob, knob.max)])
            {
                let mut changed = scenario.clone();
                changed.config.insert(knob.id.to_owned(), value);
                // Knobs that contradict each other are refused, whatever happens in the run.
                if protocol.members(&changed).is_err() {
                    continue;
                }
                let faulty = random_scenario(&changed, 1, Time(1_000_000));
                let checked = faulty.and_then(|faulty| faulty.check());
                let case = format!("{}/{} {}={value}", row.protocol, row.id, knob.id);
                assert_eq!(checked, Ok(()), "{case}");
            }
        }
    }

    #[test]
    fn a_fault_in_a_part_of_the_network_ends_with_the_scenarios_own_setting() {
        let mut far = Scenario::plain("raft", 1).expect("every protocol has a plain scenario");
        let node = Some(NodeId(0));
        let own = ScopedNetwork {
            node,
            latency_us: Some([50_000, 60_000]),
            loss_ppm: Some(1_000),
            rate_ppm: Some(1_500_000),
            ..ScopedNetwork::default()
        };
        far.network.overrides = vec![own];
        let settings = far.network.overrides().expect("they are valid");
        let mut last_latency = None;
        for seed in 0..20 {
            let faulty = chaos_with(&far, &GRAY_FAILURES, seed, Time(9_000_000));
            let faulty = faulty.expect("it is valid");
            assert_eq!(Scenario::from_json(&faulty.to_json()).as_ref(), Ok(&faulty));
            let of_node = |input: &&Input| {
                matches!(
                    input,
                    Input::Override(Override::Latency(MessageScope::Node(NodeId(0)), _))
                )
            };
            let inputs = || faulty.inputs.iter().map(|planned| &planned.input);
            last_latency = inputs().rfind(of_node).cloned().or(last_latency);
            let removal = Input::Override(settings[1].removal());
            assert!(inputs().any(|input| *input == removal), "no message is lost at the end");
        }
        assert_eq!(last_latency, Some(Input::Override(settings[0].clone())));
    }

    #[test]
    fn a_synchronous_system_loses_no_message_even_if_the_scenarios_network_does() {
        let mut lossy =
            Scenario::plain("generals", 1).expect("every protocol has a plain scenario");
        lossy.network.loss_ppm = 500_000;
        let faulty = chaos(&lossy, 1, Time(3_000_000)).expect("it is valid");
        assert_eq!(faulty.inputs[0], scheduled(Time::ZERO, Input::Loss { ppm: 0 }));
    }

    #[test]
    fn every_fault_ends_before_the_last_third() {
        let plain = Scenario::plain("raft", 1).expect("every protocol has a plain scenario");
        let faulty = chaos(&plain, 5, Time(3_000_000)).expect("it is valid");
        let crash = |input: &&ScheduledInput<_>| matches!(input.input, Input::Crash { .. });
        let restart = |input: &&ScheduledInput<_>| matches!(input.input, Input::Restart { .. });
        let crashes = faulty.inputs.iter().filter(crash).count();
        assert!(crashes > 0);
        assert_eq!(crashes, faulty.inputs.iter().filter(restart).count());
        let late = faulty.inputs.iter().filter(|input| input.at > Time(2_000_000));
        assert!(late.clone().count() > 0);
        assert!(late.into_iter().all(|input| matches!(input.input, Input::Request { .. })));
        assert!(faulty.inputs.is_sorted_by_key(|input| input.at));
    }
}
