//! Huang and others, 2014: a buffer-based player of chunks with constant bit rates does not stall
//! while the capacity is above the lowest rate.

use crate::support::iterations::iterations;
use crate::support::run_outcome::count_notes;
use faultline_kernel::{KeyedRng, RngPurpose, Time};
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::{Bandwidth, Input, ScheduledInput};

const END: Time = Time(120_000_000);
/// Just enough for a chunk of 500 kbit and its request in a second.
const ENOUGH_KBPS: u32 = 502;

/// The capacity jumps at random between a floor and up to 6000 kbit/s more. As in the paper's
/// model, there is next to no latency.
fn play(seed: u64, floor_kbps: u32, always_highest: bool) -> HeadlessRun {
    let mut scenario = Scenario::plain("video", seed).expect("it is in the library");
    scenario.network.latency_us = [1, 1];
    let knobs = [
        ("reservoir", 2 + seed % 2),
        ("cushion", 3 + seed % 5),
        ("always_highest", always_highest.into()),
    ];
    scenario.config = knobs.map(|(id, value)| (id.to_owned(), value)).into();
    let (mut rng, mut at) = (KeyedRng::new(seed, RngPurpose::Choose, &[]), Time::ZERO);
    while at < END {
        let more = if rng.chance(500_000) { rng.below(6_000) as u32 } else { 0 };
        let limit = Some(Bandwidth::new(floor_kbps + more, Bandwidth::DEFAULT_QUEUE));
        let input = Input::Bandwidth { scope: None, limit };
        scenario.inputs.push(ScheduledInput { at, after: None, input });
        at.0 += rng.below(12_000_000);
    }
    HeadlessRun::of(&scenario, END).expect("the scenario is sound")
}

#[test]
fn the_video_never_stalls_while_the_capacity_is_above_the_lowest_rate() {
    let (seeds, mut lowered) = (iterations("FAULTLINE_SEEDS", 100), 0);
    for seed in 0..seeds {
        let run = play(seed, ENOUGH_KBPS, false);
        assert_eq!(count_notes(&run, &["stalls"]), 0, "seed {seed}");
        assert_eq!(count_notes(&run, &["plays"]), 120, "seed {seed}");
        lowered += count_notes(&run, &["lowers"]);
    }
    assert!(lowered > 3 * seeds, "the rate follows the capacity: {lowered}");
}

#[test]
fn it_stalls_below_that_rate_and_if_the_player_ignores_its_buffer() {
    for (floor_kbps, always_highest) in [(350, false), (ENOUGH_KBPS, true)] {
        let runs = (0..10).map(|seed| play(seed, floor_kbps, always_highest));
        let stalled = runs.filter(|run| count_notes(run, &["stalls"]) > 0).count();
        assert!(stalled >= 8, "{stalled} of 10 runs stall at {floor_kbps} kbit/s");
    }
}
