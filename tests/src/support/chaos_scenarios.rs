//! Consensus protocols under random faults.
//!
//! The faults are explicit inputs, so each seed is a scenario: whatever is found is printed as a
//! link.

use faultline_analysis::chaos::{ALL_FAULTS, RAPID_FAULTS, RandomClients, chaos_with};
use faultline_kernel::{Span, Time};
use faultline_scenario::Scenario;
use faultline_sim::Workload;

/// Faults for three seconds, then one and a half in which everything is whole.
pub const UNTIL: Time = Time(4_500_000);
/// From here on everything is whole.
pub const FAULTS_END: Time = Time(3_000_000);

/// How many servers the clusters of Raft have.
pub const CLUSTER_SIZES: [u64; 2] = [3, 5];

/// Clients that never stop asking.
const STEADY_LOAD: Workload = Workload::new(Span::millis(35), Time(200_000), u32::MAX);

/// A Raft cluster with a client that never stops asking, under the faults of this seed. Every
/// other seed gets no rest, and sends its entries one by one.
pub fn raft(servers: u64, sabotage: Option<&str>, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("raft", seed).expect("the protocol exists");
    let restless = seed % 2 == 1;
    scenario.config.insert("servers".into(), servers);
    if restless {
        scenario.config.insert("batch".into(), 1);
    }
    scenario.config.extend(sabotage.map(|knob| (knob.to_owned(), 1)));
    scenario.workload = Some(STEADY_LOAD);
    let mix = if restless { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

/// How many servers stand by to join the group.
const SPARES: u64 = 2;

/// A Raft cluster with everything switched on, and every kind of request.
pub fn raft_all_features(servers: u64, sabotage: Option<&str>, seed: u64) -> Scenario {
    let all = servers + SPARES;
    let mut scenario = raft(all, sabotage, seed);
    let knobs = [
        ("group", servers),
        ("window", 4),
        ("read_mode", 1),
        ("pre_vote", 1),
        ("check_quorum", 1),
        ("snapshot_every", 6),
        ("joint", seed / 2 % 2),
        ("chunk", seed % 3),
        ("catch_up", seed / 4 % 2),
    ];
    scenario.config.extend(knobs.map(|(knob, value)| (knob.to_owned(), value)));
    let clients = RandomClients { request_bits: 0, concurrent: false, gap: Span::millis(45) };
    clients.add_to(&scenario, FAULTS_END).expect("the scenario is sound")
}

/// Nothing but changes of a group of four, and no rest: two leaders that change it apart.
pub fn raft_membership_changes(sabotage: Option<&str>, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("raft", seed).expect("the protocol exists");
    scenario.config.extend([("servers".to_owned(), 5), ("group".to_owned(), 4)]);
    scenario.config.extend(sabotage.map(|knob| (knob.to_owned(), 1)));
    let scenario = chaos_with(&scenario, &RAPID_FAULTS, seed, UNTIL).expect("it is sound");
    let clients = RandomClients { request_bits: 1, concurrent: false, gap: Span::millis(17) };
    clients.add_to(&scenario, FAULTS_END).expect("the scenario is sound")
}

/// Multi-Paxos under the same faults: other sizes of quorums, leases, forgetting and insistence
/// take turns.
pub fn multipaxos(seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("multipaxos", seed).expect("the protocol exists");
    let settings: &[(&str, u64)] = match seed % 6 {
        0 => &[],
        1 => &[("servers", 3)],
        2 => &[("servers", 3), ("lease_ms", 200), ("collect_after", 7)],
        3 => &[("servers", 4), ("phase1_quorum", 3), ("phase2_quorum", 2), ("lease_ms", 100)],
        4 => &[("insist", 1), ("collect_after", 3), ("window", 2)],
        _ => &[("servers", 4), ("phase1_quorum", 4), ("phase2_quorum", 1)],
    };
    set_knobs(&mut scenario, settings);
    scenario.workload = Some(STEADY_LOAD);
    let mix = if seed / 6 % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

/// Paxos under the same faults: separate or shared roles, other quorums, more nodes of
/// each role, and proposers with short timeouts take turns.
pub fn paxos(seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("paxos", seed).expect("the protocol exists");
    let settings: &[(&str, u64)] = match seed % 6 {
        0 => &[],
        1 => &[("shared", 1), ("proposers", 3)],
        2 => &[("acceptors", 5), ("learners", 2)],
        3 => &[("acceptors", 4), ("phase1_quorum", 3), ("phase2_quorum", 2)],
        4 => &[("proposers", 3), ("retry_ms", 60), ("backoff_ms", 40)],
        _ => &[("acceptors", 4), ("phase1_quorum", 4), ("phase2_quorum", 1)],
    };
    set_knobs(&mut scenario, settings);
    scenario.workload = Some(STEADY_LOAD);
    let mix = if seed / 6 % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

/// Fast Paxos under the same faults, with clients in quick succession: only then do their values
/// meet in one fast round.
pub fn fastpaxos(seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("fastpaxos", seed).expect("the protocol exists");
    let settings: &[(&str, u64)] = match seed % 4 {
        0 => &[],
        1 => &[("coordinators", 2), ("proposers", 3)],
        2 => &[("acceptors", 7), ("learners", 2)],
        _ => &[("acceptors", 4), ("proposers", 3), ("retry_ms", 80), ("backoff_ms", 40)],
    };
    set_knobs(&mut scenario, settings);
    scenario.workload = Some(Workload::new(Span::millis(2), Time(1_000), 100));
    let mix = if seed / 4 % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

/// Atomic commit: two phases and Paxos Commit under the same faults, and three phases under
/// crashes, the only faults that they withstand.
pub fn commit(seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("commit", seed).expect("the protocol exists");
    let settings: &[(&str, u64)] = match seed % 4 {
        0 => &[],
        1 => &[("acceptors", 3)],
        2 => &[("phases", 3)],
        _ => &[("phases", 3), ("participants", 4)],
    };
    set_knobs(&mut scenario, settings);
    set_knobs(&mut scenario, &[("places", 10_000)]);
    scenario.workload = Some(STEADY_LOAD);
    let mix = if seed / 4 % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound")
}

fn set_knobs(scenario: &mut Scenario, settings: &[(&str, u64)]) {
    scenario.config.extend(settings.iter().map(|(knob, value)| ((*knob).to_owned(), *value)));
}
