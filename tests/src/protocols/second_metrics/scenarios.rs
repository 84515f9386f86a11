//! Random runs with faults, changes of members and hidden spares.

use crate::support::chaos_scenarios::{self, FAULTS_END, UNTIL};
use faultline_analysis::chaos::{
    ALL_FAULTS, LONG_PARTITIONS, RAPID_FAULTS, RandomClients, chaos_with,
};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::{Input, Scenario};
use faultline_sim::{Override, ScheduledInput, Workload};

/// The run of a protocol under a seed, and its end, which is often in the middle of a fault.
pub(super) fn random_run(protocol: &str, seed: u64) -> (Scenario, Time) {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[u64::MAX]);
    let scenario = match protocol {
        "raft" => raft(seed, &mut rng),
        "paxos" => paxos(seed, &mut rng),
        _ => rumour(seed, &mut rng),
    };
    (scenario, Time(300_000 + rng.below(UNTIL.0 - 300_000)))
}

fn with_faults(protocol: &str, seed: u64, knobs: &[(&str, u64)]) -> Scenario {
    let mut scenario = Scenario::plain(protocol, seed).expect("the protocol exists");
    scenario.config.extend(knobs.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
    let mix = [ALL_FAULTS, RAPID_FAULTS, LONG_PARTITIONS][(seed % 3) as usize];
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

/// There are at most six servers, because a note has space for the names of only so many.
fn raft(seed: u64, rng: &mut KeyedRng) -> Scenario {
    let servers = 3 + rng.below(3);
    let mut knobs = vec![("servers", servers), ("spares", rng.below(7 - servers))];
    let switches = ["joint", "pre_vote", "check_quorum", "catch_up", "read_mode"];
    knobs.extend(switches.map(|switch| (switch, rng.below(2))));
    let mut scenario = with_faults("raft", seed, &knobs);
    let load = Workload::new(Span::millis(60), Time(200_000), u32::MAX);
    scenario.workload = rng.chance(700_000).then_some(load);
    // With this bit, the clients ask only for changes of the members.
    let clients = RandomClients { request_bits: 1, concurrent: false, gap: Span::millis(300) };
    match rng.chance(700_000) {
        true => clients.add_to(&scenario, FAULTS_END).expect("the scenario is sound"),
        false => scenario,
    }
}

/// Only one client can get its value, so under a steady load nearly all requests fail.
fn paxos(seed: u64, rng: &mut KeyedRng) -> Scenario {
    let mut scenario = chaos_scenarios::paxos(seed);
    if rng.chance(500_000) {
        scenario.workload = Some(Workload::new(Span::millis(35), Time(200_000), 1));
        scenario.inputs.retain(|it| !matches!(it.input, Input::Request { .. }));
    }
    scenario
}

fn rumour(seed: u64, rng: &mut KeyedRng) -> Scenario {
    let (nodes, spares, direction) = (4 + rng.below(14), rng.below(6), rng.below(3));
    let knobs = [
        ("nodes", nodes),
        ("spares", spares),
        ("push", u64::from(direction != 0)),
        ("pull", u64::from(direction != 1)),
        ("k", 1 + rng.below(5)),
        ("round_ms", 60 + rng.below(100)),
    ];
    let mut scenario = with_faults("rumour", seed, &knobs);
    // The log shows a write only if it takes time, so every write does.
    scenario.network.disk_us = [1_000, 30_000];
    scenario
        .inputs
        .retain(|it| !matches!(it.input, Input::Disk { .. } | Input::Override(Override::Disk(..))));
    let all = u32::try_from(nodes + spares).expect("there are few sites");
    let mut inputs = vec![(1_000 + rng.below(200_000), Input::request(NodeId(0), None))];
    for _ in 0..rng.below(5) {
        let (at, node) = (1_000 + rng.below(1_500_000), NodeId(rng.below_u32(all)));
        match rng.below(5) {
            0 => inputs.push((at, Input::CrashSome { ppm: 200_000 })),
            1 => inputs.extend([
                (at, Input::Crash { node }),
                (at + 1_000, Input::LoseDisk { node }),
                (at + 50_000, Input::Restart { node }),
            ]),
            _ => inputs.push((at, Input::Members { last: node })),
        }
    }
    let scheduled = |(at, input)| ScheduledInput { at: Time(at), after: None, input };
    scenario.inputs.extend(inputs.into_iter().map(scheduled));
    scenario.inputs.sort_by_key(|input| input.at);
    scenario
}
