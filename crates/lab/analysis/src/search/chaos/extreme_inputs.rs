//! The faults and the clients of extreme runs.

use super::random_run_hooks::random_request;
use super::{below, scheduled};
use faultline_kernel::{KeyedRng, NodeId, Span, SpanRange, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::{Network, TIME_MAX};
use faultline_scenario::{Error, Input, Scenario, ScopedNetwork};
use faultline_sim::{ClientId, ScheduledInput};

type Inputs = Vec<ScheduledInput<serde_json::Value>>;

/// How long a node is down that returns "at once": mostly less than any timeout.
const BRIEFLY: SpanRange = SpanRange { min: Span(2), max: Span::millis(60) };

/// By which factor links are slower than in the scenario, at most.
const SLOWDOWN_MAX: u64 = 30;

/// The longest time between two bursts of requests; a run has one of these.
const BURST_GAPS: [Span; 3] = [Span::millis(120), Span::millis(400), Span::millis(1_500)];
/// How many clients ask in a burst, at most.
const BURST_CLIENTS_MAX: u32 = 4;
/// How long the clients of a burst wait, if they do not wait for ever. They follow redirects then.
const PATIENCE: Span = Span::millis(1_000);

/// The node crashes, loses its disk and restarts at once; in some runs twice.
pub(super) fn empty_disk(node: NodeId, end: Time, rng: &mut KeyedRng) -> Inputs {
    let times = 1 + rng.below(2);
    let share = (end.0 - BRIEFLY.max.0 * times) / times;
    let mut inputs = Vec::new();
    let mut at = Time::ZERO;
    for _ in 0..times {
        at += Span(1 + rng.below(share));
        inputs.push(scheduled(at, Input::Crash { node }));
        inputs.push(scheduled(at + Span(1), Input::LoseDisk { node }));
        at += rng.span(BRIEFLY);
        inputs.push(scheduled(at, Input::Restart { node }));
    }
    inputs
}

/// All other nodes crash in a random order, spread over the time up to `end`. In half of the runs
/// they restart then, in the same order.
pub(super) fn last_survivor(survivor: NodeId, nodes: u32, end: Time, rng: &mut KeyedRng) -> Inputs {
    let mut others: Vec<NodeId> = (0..nodes).map(NodeId).filter(|node| *node != survivor).collect();
    let gap = end.0 / u64::from(nodes);
    let they_return = rng.chance(500_000);
    let mut inputs = Vec::new();
    for turn in 0..others.len() as u64 {
        let left = u32::try_from(others.len()).expect("they are fewer than the nodes");
        let node = others.swap_remove(below(rng, left) as usize);
        inputs.push(scheduled(Time(gap * turn + 1 + rng.below(gap / 2)), Input::Crash { node }));
        if they_return {
            inputs.push(scheduled(end + Span::millis(turn), Input::Restart { node }));
        }
    }
    inputs
}

/// Makes all links slow and even, or slow and uneven, or only those of one node.
pub(super) fn slow_down(network: &mut Network, nodes: u32, rng: &mut KeyedRng) {
    let [fastest, usual] = network.latency_us;
    let slowest = usual.min(TIME_MAX.0 / SLOWDOWN_MAX) * (2 + rng.below(SLOWDOWN_MAX - 1));
    match rng.below(3) {
        0 => network.latency_us = [slowest, slowest],
        1 => network.latency_us = [fastest.min(slowest), slowest],
        _ => {
            let node = Some(NodeId(below(rng, nodes)));
            network.overrides.retain(|part| part.node != node);
            let latency_us = Some([slowest / 2, slowest]);
            network.overrides.push(ScopedNetwork { node, latency_us, ..ScopedNetwork::default() });
        }
    }
}

/// Bursts of requests up to `end`: several clients ask the same node in the same instant, or a
/// millisecond apart.
pub(super) fn bursts(
    scenario: &Scenario,
    nodes: u32,
    end: Time,
    rng: &mut KeyedRng,
) -> Result<Inputs, Error> {
    let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
    let gap = BURST_GAPS[below(rng, BURST_GAPS.len() as u32) as usize];
    let mood = rng.word() >> 2;
    let mut inputs = Vec::new();
    let mut at = Time::ZERO;
    loop {
        at += Span(1 + rng.below(gap.0));
        if at >= end {
            return Ok(inputs);
        }
        let node = NodeId(below(rng, nodes));
        let apart = Span::millis(rng.below(2));
        let timeout = rng.chance(700_000).then_some(PATIENCE);
        for client in 0..=below(rng, BURST_CLIENTS_MAX) {
            // Far from the numbers of the run's other requests: some protocols write the number.
            let number = 500 + inputs.len() as u64;
            let request = random_request(protocol, scenario, mood, number, rng)?;
            let at = at + Span(apart.0 * u64::from(client));
            let client = u16::try_from(client).ok().and_then(ClientId::new);
            inputs.push(scheduled(at, Input::Request { node, request, client, timeout }));
        }
    }
}
