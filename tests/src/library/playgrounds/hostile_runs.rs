//! Random runs in which sentences most easily overstate.

use faultline_analysis::chaos::chaos;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::{Input, Scenario, protocols};
use faultline_session::HeadlessRun;
use faultline_sim::ScheduledInput;

/// A knob with a higher limit is a size or a time, which other random runs vary.
const CHOICES_MAX: u64 = 4;
const REQUEST_GAP: Span = Span::millis(110);
/// How long clients wait before they ask again. One that waits for ever follows no redirect.
const TIMEOUTS: [Option<Span>; 3] = [Some(Span::millis(15)), Some(Span::millis(400)), None];

/// A run with random faults, in which any rule may be off, crashed nodes lose their disks, and
/// clients ask any node, follow redirects and try again.
pub(super) fn hostile_run(start: &Scenario, seed: u64, until: Time) -> Scenario {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[u64::MAX]);
    let mut scenario =
        chaos(&with_any_switches(start, &mut rng), seed, until).expect("it is sound");
    scenario.workload = None;
    let nodes = HeadlessRun::begin(&scenario, false).expect("it is sound").members().len();
    let nodes = u32::try_from(nodes).expect("there are few");
    let mut inputs = Vec::new();
    let mut add = |at, input| inputs.push(ScheduledInput { at, after: None, input });
    for scheduled in &scenario.inputs {
        if let Input::Restart { node } = scheduled.input
            && rng.chance(500_000)
        {
            add(scheduled.at, Input::LoseDisk { node });
        }
        add(scheduled.at, scheduled.input.clone());
    }
    for (number, timeout) in (1..until.0 / REQUEST_GAP.0).zip(TIMEOUTS.into_iter().cycle()) {
        let node = NodeId(rng.below_u32(nodes));
        let request = Input::Request { node, request: None, client: None, timeout };
        add(Time(number * REQUEST_GAP.0), request);
    }
    inputs.sort_by_key(|scheduled| scheduled.at);
    scenario.inputs = inputs;
    scenario
}

/// Gives about three switches or choices a random value, unless that contradicts another knob.
fn with_any_switches(start: &Scenario, rng: &mut KeyedRng) -> Scenario {
    let (_, knobs) = protocols().find(|(about, _)| about.id == start.protocol).expect("it exists");
    let switches: Vec<_> = knobs.iter().filter(|knob| knob.max <= CHOICES_MAX).collect();
    let mut scenario = start.clone();
    for knob in &switches {
        if rng.below(switches.len().max(6) as u64) < 3 {
            let mut changed = scenario.clone();
            changed
                .config
                .insert(knob.id.to_owned(), knob.min + rng.below(knob.max - knob.min + 1));
            if changed.check().is_ok() {
                scenario = changed;
            }
        }
    }
    scenario
}
