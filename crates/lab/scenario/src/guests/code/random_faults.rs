//! Random partitions and crashes, as the knob `faults` allows them. All end by the time limit.

use super::entry;
use crate::{Error, Input, Scenario};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, SpanRange, Time};
use faultline_sim::ScheduledInput;

/// The same scenario with this seed, and with random faults instead of its own inputs.
pub fn with_random_faults(scenario: &Scenario, seed: u64) -> Result<Scenario, Error> {
    scenario.check()?;
    let config = entry::config(scenario).expect("it was just checked");
    let (limit, nodes) = (config.time_limit, config.nodes);
    let mut inputs = Vec::new();
    if config.faults.partitions && nodes > 1 {
        inputs.extend(episodes(seed, 0, limit, |rng| [partition(rng, nodes), Input::Heal]));
    }
    if config.faults.crashes {
        // With both kinds, some runs have only partitions.
        let is_left_out = !inputs.is_empty() && seed.is_multiple_of(3);
        let crashes = episodes(seed, 1, limit, |rng| {
            let node = NodeId(rng.below_u32(nodes));
            [Input::Crash { node }, Input::Restart { node }]
        });
        inputs.extend(crashes.into_iter().filter(|_| !is_left_out));
    }
    let mut random = Scenario { seed, inputs, branches: Vec::new(), branch: 0, ..scenario.clone() };
    (random.end, random.moment, random.check) = (None, None, None);
    (random.open_us, random.until_us, random.golden_us) = (None, None, None);
    random.library_id.clear();
    random.remove_descriptions();
    random.checked()
}

/// Faults one after the other, each with what ends it. A run has either a few long ones or many
/// short ones.
fn episodes(
    seed: u64,
    kind: u64,
    limit: Time,
    mut fault: impl FnMut(&mut KeyedRng) -> [Input; 2],
) -> Vec<ScheduledInput<serde_json::Value>> {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[kind, 6]);
    let longest = limit.0 / [2, 3, 8][rng.below(3) as usize];
    let lengths = SpanRange::new(Span(longest / 10), Span(longest));
    // Whole milliseconds are easier to read.
    let after = |time: Time, rng: &mut KeyedRng| Time((time + rng.span(lengths)).0 / 1_000 * 1_000);
    let (mut inputs, mut begin) = (Vec::new(), after(Time::ZERO, &mut rng));
    while begin < limit {
        let end = after(begin, &mut rng).min(limit);
        let both = [begin, end].into_iter().zip(fault(&mut rng));
        inputs.extend(both.map(|(at, input)| ScheduledInput { at, after: None, input }));
        begin = after(end, &mut rng);
    }
    inputs
}

/// One node or a larger minority on one side, or half of all.
fn partition(rng: &mut KeyedRng, nodes: u32) -> Input {
    let mut others: Vec<NodeId> = (0..nodes).map(NodeId).collect();
    for _ in 0..=rng.below_u32(nodes / 2) {
        others.remove(rng.below(others.len() as u64) as usize);
    }
    Input::cut(&[(0..nodes).map(NodeId).filter(|node| !others.contains(node)).collect()])
}
