//! Rumours in swarms: the paper's numbers, the effect of faults, and results that do not depend on
//! how many events each call plays.

use crate::swarm::swarm_equals_world::{SLICE, client_request, config, counts_of_slices, recipe};
use faultline_kernel::{NodeId, RngVersion, Span, SpanRange, Time};
use faultline_protocols::rumour::Rumour;
use faultline_sim::swarm::{DOWN, DynSwarm, SliceCounts, StopReason, Swarm, TimeModel};
use faultline_sim::{ErasedValue, Input, NetworkConfig, ScheduledInput};

/// A swarm in which a client tells `n1` the rumour in the first moment.
fn rumour_swarm(
    (time_model, slice): (TimeModel, Span),
    knobs: &[(&str, u64)],
    seed: u64,
    network: NetworkConfig,
    inputs: &[(u64, Input<ErasedValue>)],
) -> Swarm<Rumour> {
    let config = config::<Rumour>(&[&[("jitter_ms", 0)], knobs].concat());
    let told = std::iter::once((1, client_request(0))).chain(inputs.iter().cloned());
    let told = told.map(|(at, input)| ScheduledInput { at: Time(at), after: None, input });
    let recipe = recipe(&config, (seed, RngVersion::default()), network);
    Swarm::new(recipe, told.collect(), time_model, slice).expect("it can")
}

/// The same in cycles of a tenth of a second: it is told in cycle 1.
fn rumour_swarm_in_cycles(
    knobs: &[(&str, u64)],
    seed: u64,
    network: NetworkConfig,
    inputs: &[(u64, Input<ErasedValue>)],
) -> Swarm<Rumour> {
    rumour_swarm((TimeModel::Cycles, Span::millis(100)), knobs, seed, network, inputs)
}

/// Demers and others, 1987, table 1: n = 1000, push with feedback and counter.
/// Residue, messages for each site, cycle of the last receipt, in thousandths.
fn table_1(k: u64) -> [u64; 3] {
    const RUNS: u64 = 100;
    let mut sums = [0; 3];
    for seed in 0..RUNS {
        let mut swarm = rumour_swarm_in_cycles(
            &[("nodes", 1_000), ("k", k)],
            seed,
            NetworkConfig::default(),
            &[],
        );
        assert_eq!(swarm.advance(Time(u64::MAX), u64::MAX), StopReason::Quiescent);
        let slices = swarm.slices();
        let heard = |pair: &[SliceCounts]| pair[1].roles[0] < pair[0].roles[0];
        let last = slices.windows(2).rposition(heard).expect("a node heard of it");
        // It is told in cycle 1, whose push the next cycle has: the first of the paper's.
        let found = [swarm.roles()[0].into(), swarm.sends_by_kind()[0], last as u64 * 1_000];
        sums = std::array::from_fn(|place| sums[place] + found[place]);
    }
    sums.map(|sum| sum / RUNS)
}

#[test]
fn table_1_of_the_paper_comes_out_of_the_swarm() {
    for (k, paper, width) in
        [(1, [180, 1_700, 16_800], [15, 80, 900]), (2, [37, 3_300, 16_900], [6, 80, 900])]
    {
        let found = table_1(k);
        for place in 0..3 {
            assert!(found[place].abs_diff(paper[place]) <= width[place], "k = {k}: {found:?}");
        }
    }
}

#[test]
fn crashes_a_partition_and_loss_have_their_effect_on_a_swarm() {
    const NODES: u32 = 10_000;
    let knobs = [("nodes", u64::from(NODES)), ("blind", 1), ("k", 20)];
    let quarter: Vec<_> = (1..=NODES / 4).map(|node| NodeId(node * 4 - 1)).collect();
    let crashes: Vec<_> =
        quarter.iter().map(|node| (850_000, Input::Crash { node: *node })).collect();
    let mut swarm = rumour_swarm_in_cycles(&knobs, 1, NetworkConfig::default(), &crashes);
    swarm.advance(Time(3_000_000), u64::MAX);
    let [missed, spreading, removed, ..] = swarm.roles();
    assert_eq!(missed + spreading + removed, NODES * 3 / 4);
    assert!(missed < 5, "{missed}");
    let total = |swarm: &Swarm<Rumour>| counts_of_slices(swarm);
    let [sends, _, deliveries, losses, _] = total(&swarm);
    assert_eq!(sends, deliveries + losses);
    assert!(losses > sends / 5, "a quarter of the messages reach no node: {losses} of {sends}");

    let apart = vec![(50_000, Input::cut(std::slice::from_ref(&quarter)))];
    let mut swarm = rumour_swarm_in_cycles(&knobs, 1, NetworkConfig::default(), &apart);
    swarm.advance(Time(3_000_000), u64::MAX);
    let reached = |node: &NodeId| swarm.node(*node).is_some_and(|node| node.state() as u8 > 0);
    assert_eq!(quarter.iter().filter(|node| reached(node)).count(), 0);
    assert!(swarm.roles()[0] < NODES / 4 + 100, "the others know it: {:?}", swarm.roles());

    let lossy = NetworkConfig { loss_ppm: 300_000, ..NetworkConfig::default() };
    let mut swarm = rumour_swarm_in_cycles(&knobs, 1, lossy, &[]);
    swarm.advance(Time(3_000_000), u64::MAX);
    let [sends, _, _, losses, _] = total(&swarm);
    let share = u64::from(losses) * 1_000 / u64::from(sends);
    assert!((295..305).contains(&share), "{share}");
}

/// Plays a swarm with a budget for each call: slices, messages, the role of each node, and how many
/// calls ran out of it.
fn play_with_budget(
    mut swarm: Swarm<Rumour>,
    budget: u64,
) -> (Vec<SliceCounts>, [u64; 32], Vec<u8>, usize) {
    let mut calls = 0;
    while swarm.advance(Time(2_000_000), budget) == StopReason::Budget {
        calls += 1;
    }
    let mut cells = vec![0; swarm.count() as usize];
    swarm.write_roles(NodeId(0), &mut cells);
    (swarm.slices(), swarm.sends_by_kind(), cells, calls)
}

#[track_caller]
fn assert_independent_of_budget(swarm: impl Fn() -> Swarm<Rumour>) {
    let (slices, sends_by_kind, cells, calls) = play_with_budget(swarm(), u64::MAX);
    assert_eq!(calls, 0);
    assert!(cells.iter().filter(|cell| **cell == DOWN).count() > 4_000, "a quarter is down");
    for budget in [1, 5_000] {
        let (parted_slices, parted_sends, parted_cells, calls) = play_with_budget(swarm(), budget);
        assert_eq!((&parted_slices, parted_sends, &parted_cells), (&slices, sends_by_kind, &cells));
        assert!(calls > 50, "{budget}: {calls}");
    }
}

/// A quarter crashes.
const QUARTER_CRASHES: [(u64, Input<ErasedValue>); 1] =
    [(700_000, Input::CrashSome { ppm: 250_000 })];

#[test]
fn a_cycle_assert_independent_of_budget_it_is_played() {
    let knobs = [("nodes", 20_000), ("k", 2), ("pull", 1), ("fanout", 2)];
    let lossy = NetworkConfig { loss_ppm: 50_000, ..NetworkConfig::default() };
    assert_independent_of_budget(|| rumour_swarm_in_cycles(&knobs, 3, lossy, &QUARTER_CRASHES));
    // Timers that are set for more than the next cycle.
    let slow = [&knobs[..], &[("round_ms", 300)]].concat();
    assert_independent_of_budget(|| rumour_swarm_in_cycles(&slow, 3, lossy, &QUARTER_CRASHES));
}

#[test]
fn an_instant_assert_independent_of_budget_it_is_played() {
    let knobs = [("nodes", 20_000), ("k", 2), ("pull", 1), ("fanout", 2)];
    // All rounds come at one instant; where all messages take as long, they do too, and then many
    // nodes have simultaneous events.
    let spread = NetworkConfig::default();
    let one = SpanRange::new(Span::millis(4), Span::millis(4));
    let in_step = NetworkConfig { latency: one, ..spread };
    let lossy = NetworkConfig { loss_ppm: 50_000, duplicate_ppm: 50_000, ..in_step };
    for network in [spread, in_step, lossy, NetworkConfig { disk: one, ..lossy }] {
        let swarm =
            || rumour_swarm((TimeModel::EventDriven, SLICE), &knobs, 3, network, &QUARTER_CRASHES);
        assert_independent_of_budget(swarm);
    }
}
