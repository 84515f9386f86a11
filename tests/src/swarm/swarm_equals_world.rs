//! A swarm keeps no log, and is otherwise equal to a world: the same recipe gives the same nodes
//! and the same counts.

use crate::support::iterations::in_turn;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig, RngVersion, Span, SpanRange, Time};
use faultline_protocols::{
    echo::Echo, multipaxos::MultiPaxos, paxos::Paxos, raft::Raft, rumour::Rumour,
};
use faultline_sim::swarm::{DynSwarm, StopReason, Swarm, TimeModel};
use faultline_sim::{
    ErasedValue, EventKind, Input, MessageScope, NetworkConfig, Override, Recipe, Run,
    ScheduledInput, SimConfig, World,
};

/// Slices of this length; what is compared ends where one of them ends.
pub(crate) const SLICE: Span = Span::millis(10);
const UNTIL: Time = Time(4_000_000);

/// Knobs by name, beside the defaults.
pub(crate) fn config<P: Protocol>(knobs: &[(&str, u64)]) -> P::Config {
    let mut values = P::Config::defaults();
    for (id, value) in knobs {
        let place = P::Config::KNOBS.iter().position(|knob| knob.id == *id);
        values[place.expect("the protocol has this knob")] = *value;
    }
    let Ok(config) = P::Config::from_values(&values) else { panic!("the knobs go together") };
    config
}

pub(crate) fn recipe<P: Protocol>(
    config: &P::Config,
    (seed, rng_version): (u64, RngVersion),
    network: NetworkConfig,
) -> Recipe<P> {
    let setup = SimConfig { seed, rng_version, network, ..SimConfig::default() };
    Recipe { setup, config: config.clone(), disks: Vec::new() }
}

/// Sends, copies, deliveries, losses, timers.
type EventCounts = [u32; 5];

fn counts_of_log(run: &Run) -> EventCounts {
    let kinds = [
        EventKind::Send,
        EventKind::Duplicate,
        EventKind::Deliver,
        EventKind::Lost,
        EventKind::Timer,
    ];
    let count = |kind| run.log().iter_from(0).filter(|record| record.kind() == kind).count();
    kinds.map(|kind| u32::try_from(count(kind)).expect("a short run"))
}

pub(crate) fn counts_of_slices(swarm: &impl DynSwarm) -> EventCounts {
    swarm.slices().iter().fold([0; 5], |sum, slice| {
        let counts = [slice.sends, slice.copies, slice.deliveries, slice.losses, slice.timers];
        std::array::from_fn(|place| sum[place] + counts[place])
    })
}

/// The same recipe in a world and in a swarm, until the same moment.
#[track_caller]
fn assert_swarm_equals_world<P: Protocol>(
    config: &P::Config,
    seed: (u64, RngVersion),
    network: NetworkConfig,
    inputs: &[(u64, Input<ErasedValue>)],
) -> EventCounts {
    let positioned = |(at, input): &(u64, Input<ErasedValue>)| ScheduledInput {
        at: Time(*at),
        after: None,
        input: input.clone(),
    };
    let inputs: Vec<_> = inputs.iter().map(positioned).collect();
    let mut run = Run::new(World::new(recipe::<P>(config, seed, network)), inputs.clone());
    run.advance(UNTIL, u32::MAX);
    let recipe = recipe(config, seed, network);
    let mut swarm = Swarm::<P>::new(recipe, inputs, TimeModel::EventDriven, SLICE).expect("it can");
    // In several calls, as in the page.
    for part in 1..=7 {
        while swarm.advance(Time(UNTIL.0 * part / 7), 100) == StopReason::Budget {}
    }
    let counts = counts_of_log(&run);
    assert_eq!(counts_of_slices(&swarm), counts, "{} seed {seed:?}", P::INFO.id);
    for node in (0..swarm.count()).map(NodeId) {
        let storage = run.head().storage::<P>(node).expect("same protocol");
        assert!(storage.node.as_ref() == swarm.node(node), "{} seed {seed:?}: {node}", P::INFO.id);
        assert!(storage.disk == *swarm.disk(node), "{} seed {seed:?}: {node}'s disk", P::INFO.id);
    }
    counts
}

pub(crate) fn client_request(node: u32) -> Input<ErasedValue> {
    Input::request(NodeId(node), None)
}

/// Everything that can happen to a swarm, to the first of its nodes.
fn all_faults() -> Vec<(u64, Input<ErasedValue>)> {
    let [one, two, three] = [0, 1, 2].map(NodeId);
    vec![
        (0, client_request(0)),
        (20_000, client_request(0)),
        (300_000, Input::Pause { node: two }),
        (310_000, client_request(1)),
        (400_000, Input::cut(&[vec![one, two]])),
        (500_000, Input::Crash { node: three }),
        (600_000, Input::Resume { node: two }),
        (650_000, Input::Clock { node: one, rate_ppm: 500_000 }),
        (651_000, Input::Clock { node: three, rate_ppm: 3_000 }),
        (700_000, Input::Restart { node: three }),
        (700_000, client_request(2)),
        (800_000, Input::Heal),
        (900_000, Input::CutLink { from: one, to: three, both: false }),
        (950_000, Input::Loss { ppm: 200_000 }),
        (960_000, Input::Duplication { ppm: 200_000 }),
        (970_000, Input::Latency { min_us: 1, max_us: 40 }),
        (1_000_000, client_request(1)),
        (1_200_000, Input::Disk { min_us: 1_000, max_us: 9_000 }),
        (1_300_000, Input::Pause { node: one }),
        (1_350_000, Input::Crash { node: one }),
        (1_360_000, Input::LoseDisk { node: one }),
        (1_400_000, Input::Restart { node: one }),
        (1_450_000, Input::CrashSome { ppm: 400_000 }),
        (1_500_000, Input::Heal),
        (1_550_000, Input::Restart { node: one }),
        (1_600_000, client_request(0)),
    ]
}

fn lossy_network() -> NetworkConfig {
    let span = |min, max| SpanRange::new(Span(min), Span(max));
    NetworkConfig {
        latency: span(500, 20_000),
        loss_ppm: 100_000,
        duplicate_ppm: 100_000,
        disk: span(100, 3_000),
    }
}

/// A network so fast that many things happen at one instant.
fn fast_network() -> NetworkConfig {
    let latency = SpanRange::new(Span(1), Span(3));
    NetworkConfig { latency, loss_ppm: 50_000, duplicate_ppm: 300_000, ..Default::default() }
}

/// The same, and everything arrives.
fn lossless_network() -> NetworkConfig {
    NetworkConfig { loss_ppm: 0, duplicate_ppm: 0, ..fast_network() }
}

#[test]
fn every_protocol_is_the_same_in_a_swarm_as_in_a_world() {
    let rngs = [RngVersion::V1, RngVersion::V2].into_iter().cycle();
    for seed in (0..20).zip(rngs) {
        for network in [NetworkConfig::default(), lossy_network(), fast_network()] {
            for inputs in [vec![(20_000, client_request(0))], all_faults()] {
                assert_swarm_equals_world::<Echo>(&config::<Echo>(&[]), seed, network, &inputs);
                assert_swarm_equals_world::<Raft>(&config::<Raft>(&[]), seed, network, &inputs);
                assert_swarm_equals_world::<Paxos>(&config::<Paxos>(&[]), seed, network, &inputs);
                assert_swarm_equals_world::<Rumour>(&config::<Rumour>(&[]), seed, network, &inputs);
            }
        }
    }
}

/// Different settings for a link, a node, two data centres and one disk.
fn overrides() -> Vec<(u64, Input<ErasedValue>)> {
    let [one, two, three] = [0, 1, 2].map(NodeId);
    let range = |min, max| Some(SpanRange::new(Span(min), Span(max)));
    let groups = MessageScope::Groups(vec![vec![one, two], vec![three]]);
    let link = MessageScope::Link { from: one, to: two, both: false };
    let settings = [
        (0, Override::Latency(groups.clone(), range(2, 5_000))),
        (1, Override::Loss(link.clone(), Some(300_000))),
        (300_000, Override::Disk(two, range(1, 20_000))),
        (400_000, Override::Duplication(MessageScope::Node(three), Some(500_000))),
        (900_000, Override::Latency(link.clone(), range(1, 1))),
        (1_100_000, Override::Loss(link, None)),
        (1_200_000, Override::Latency(groups, None)),
        (1_300_000, Override::Disk(two, None)),
    ];
    let inputs = settings.map(|(at, setting)| (at, Input::Override(setting)));
    let requests = (0..40).map(|number| (50_000 * number, client_request(number as u32 % 3)));
    let mut all: Vec<_> = inputs.into_iter().chain(requests).collect();
    all.sort_by_key(|(at, _)| *at);
    all
}

#[test]
fn settings_for_parts_of_the_network_do_the_same_in_a_swarm_as_in_a_world() {
    for seed in (0..20).zip([RngVersion::V1, RngVersion::V2].into_iter().cycle()) {
        for network in [NetworkConfig::default(), lossy_network(), fast_network()] {
            let inputs = overrides();
            assert_swarm_equals_world::<Echo>(&config::<Echo>(&[]), seed, network, &inputs);
            assert_swarm_equals_world::<Raft>(&config::<Raft>(&[]), seed, network, &inputs);
            let config = config::<Rumour>(&[("nodes", 200)]);
            assert_swarm_equals_world::<Rumour>(&config, seed, network, &inputs);
        }
    }
}

/// A server that is alone sends its votes and its own entries to itself.
#[test]
fn messages_of_a_node_to_itself_are_the_same_in_a_swarm_as_in_a_world() {
    let alone = [("servers", 1)];
    let requests = (0..40).map(|number| (number * 70_001, client_request(0)));
    let crash = [
        (1_000_000, Input::Crash { node: NodeId(0) }),
        (1_000_000, Input::Restart { node: NodeId(0) }),
    ];
    let mut inputs: Vec<_> = requests.chain(crash).collect();
    inputs.sort_by_key(|(at, _)| *at);
    for seed in (0..20).zip([RngVersion::V1, RngVersion::V2].into_iter().cycle()) {
        for network in [NetworkConfig::default(), lossy_network(), fast_network()] {
            let raft = config::<Raft>(&alone);
            let counts = assert_swarm_equals_world::<Raft>(&raft, seed, network, &inputs);
            let [sends, copies, deliveries, losses, _] = counts;
            assert!(sends > 10, "{counts:?}");
            assert_eq!((copies, deliveries, losses), (0, sends, 0), "nothing travels");
            let multipaxos = config::<MultiPaxos>(&alone);
            assert_swarm_equals_world::<MultiPaxos>(&multipaxos, seed, network, &inputs);
        }
    }
}

#[test]
fn a_rumour_among_two_hundred_spreads_as_in_a_world() {
    let variants: [&[(&str, u64)]; 5] = [
        &[("k", 3), ("jitter_ms", 0)],
        &[("push", 0), ("pull", 1), ("fanout", 2)],
        &[("blind", 1), ("coin", 1), ("k", 4), ("fanout", 3)],
        &[("pull", 1), ("round_ms", 3), ("jitter_ms", 1)],
        &[("blind", 1), ("k", 20), ("fanout", 2), ("round_ms", 1), ("jitter_ms", 0)],
    ];
    let mut turn = 0;
    for (seed, knobs) in (0..).zip(variants) {
        let config = config::<Rumour>(&[&[("nodes", 200)], knobs].concat());
        for rng_version in [RngVersion::V1, RngVersion::V2] {
            turn += 1;
            for &network in in_turn(&[lossy_network(), fast_network(), lossless_network()], turn) {
                for inputs in [vec![(20_000, client_request(0))], all_faults()] {
                    let counts = assert_swarm_equals_world::<Rumour>(
                        &config,
                        (seed, rng_version),
                        network,
                        &inputs,
                    );
                    assert!(counts[2] > 200, "{counts:?}");
                }
            }
        }
    }
}

/// So many that one instant takes several batches: answers and rounds come together, and
/// both draw.
#[test]
fn a_rumour_among_nine_thousand_in_step_spreads_as_in_a_world() {
    let knobs = [("nodes", 9_000), ("coin", 1), ("k", 3), ("round_ms", 3), ("jitter_ms", 0)];
    let latency = SpanRange::new(Span::millis(3), Span::millis(3));
    let network = NetworkConfig { latency, ..NetworkConfig::default() };
    let told = [(20_000, client_request(0))];
    let counts = assert_swarm_equals_world::<Rumour>(
        &config::<Rumour>(&knobs),
        (3, RngVersion::V2),
        network,
        &told,
    );
    assert!(counts[2] > 30_000, "{counts:?}");
}

#[test]
fn what_a_swarm_cannot_do_it_refuses() {
    let refused = |input: Input<ErasedValue>| {
        let config = config::<Rumour>(&[]);
        let inputs = vec![ScheduledInput { at: Time(1), after: None, input }];
        let network = NetworkConfig::default();
        Swarm::<Rumour>::new(
            recipe(&config, (1, RngVersion::default()), network),
            inputs,
            TimeModel::EventDriven,
            SLICE,
        )
        .is_err()
    };
    assert!(refused(Input::Hold { on: true }));
    assert!(refused(Input::Fire {
        node: NodeId(0),
        timer: "round".into(),
        about: None,
        skips_wait: false
    }));
    assert!(!refused(Input::Heal));
}
