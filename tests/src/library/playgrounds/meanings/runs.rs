//! The runs in which sentences are checked.

use super::Subject;
use crate::library::playgrounds::cases::case;
use faultline_analysis::chaos::random_scenario;
use faultline_kernel::{Damage, KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::{Input, Scenario, library_scenario, protocols, script};
use faultline_session::HeadlessRun;
use faultline_sim::ScheduledInput;

const UNTIL: Time = Time(1_200_000);
/// Disks that are instant, quick, and slower than the network.
const DISKS_US: [[u64; 2]; 4] = [[0, 0], [0, 0], [1_000, 5_000], [5_000, 60_000]];

/// The stories, the scripts and so many random runs of a protocol, each with its name.
pub(super) fn of(subject: &Subject, seeds: u64) -> Vec<(String, Scenario)> {
    let story = |id: &&str| match id.contains('/') {
        true => (id.to_string(), case(id)),
        false => (id.to_string(), library_scenario(subject.protocol, id).expect(id)),
    };
    let played =
        |text: &&str| (text.replace('\n', "; "), script::play(text).into_scenario().expect(text));
    let rare = subject.rare_seeds.iter().copied().filter(|seed| *seed >= seeds);
    let random =
        (0..seeds).chain(rare).map(|seed| (format!("seed {seed}"), random_run(subject, seed)));
    let examples = subject.stories.iter().map(story).chain(subject.scripts.iter().map(played));
    examples.chain(random).collect()
}

fn pick<T: Copy>(rng: &mut KeyedRng, choices: &[T]) -> T {
    choices[rng.below_u32(choices.len().try_into().expect("they are few")) as usize]
}

/// A run with random settings, faults and requests. Those of Raft's clients change its members.
fn random_run(subject: &Subject, seed: u64) -> Scenario {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[u64::MAX, 1]);
    let mut start = with_settings(subject, seed, &mut rng);
    start.network.disk_us = pick(&mut rng, &DISKS_US);
    let mut scenario = random_scenario(&start, seed, UNTIL).expect("it is sound");
    scenario.workload = None;
    let members = HeadlessRun::begin(&scenario, false).expect("it is sound").members().len();
    let members = u32::try_from(members).expect("there are few");
    let (loses_disks, mut inputs) = (rng.chance(250_000), Vec::new());
    let mut add = |at, input| inputs.push(ScheduledInput { at, after: None, input });
    for ScheduledInput { at, input, .. } in scenario.inputs {
        if let Input::Restart { node } = input
            && loses_disks
        {
            add(at, Input::LoseDisk { node });
        }
        add(at, input);
    }
    let [early, late] = [100_000, 700_000].map(|most| Time(1_000 + rng.below(most)));
    for at in [early, late] {
        add(at, Input::request(NodeId(rng.below_u32(members)), None));
    }
    for at in [early + Span::millis(30), late + Span::millis(30)] {
        let (node, other) = (NodeId(rng.below_u32(members)), NodeId(rng.below_u32(members)));
        match subject.protocol {
            "rumour" if start.config.get("spares") > Some(&0) => {
                add(at, Input::Members { last: node })
            }
            "raft" if node != other && rng.chance(200_000) => {
                let value = rng.below(20).to_string();
                let damage = Damage::new("match-index", Some(other), &value);
                add(at, Input::Damage { node, damage });
            }
            _ => {}
        }
    }
    inputs.sort_by_key(|scheduled| scheduled.at);
    Scenario { inputs, ..scenario }
}

/// Two of three runs turn over one switch after the other, and half of those a second one.
fn with_settings(subject: &Subject, seed: u64, rng: &mut KeyedRng) -> Scenario {
    let (_, knobs) = protocols().find(|it| it.0.id == subject.protocol).expect("it exists");
    let switches = Vec::from_iter(knobs.iter().filter(|knob| knob.max == 1));
    let in_turn = switches[usize::try_from(seed / 3).expect("it is small") % switches.len()];
    let turned = [in_turn, pick(rng, &switches)].map(|knob| (knob.id, 1 - knob.default));
    let sizes = subject.sizes.iter().map(|(id, values)| (*id, pick(rng, values)));
    let mut scenario = Scenario::plain(subject.protocol, seed).expect("it exists");
    let settings = turned.into_iter().take((seed % 3) as usize).chain(sizes);
    for (id, value) in settings {
        let mut changed = scenario.clone();
        changed.config.insert(id.to_owned(), value);
        if changed.check().is_ok() {
            scenario = changed;
        }
    }
    scenario
}
