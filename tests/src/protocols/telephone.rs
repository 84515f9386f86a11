//! The share of calls that a cell blocks, against Erlang's B formula.

use crate::parallel::on_all_cores;
use faultline_analysis::metrics::measure;
use faultline_kernel::{EXPONENTIAL_DRAWS, KeyedRng, NodeId, RngPurpose, Span, Time, exponential};
use faultline_scenario::{Input, Scenario};
use faultline_sim::ScheduledInput;

const RUNS: u64 = 10;
const CALLS: u32 = 4_000;
/// So many that every caller finds an unused one.
const PHONES: usize = 24;
const MEAN_CALL: Span = Span::seconds(1);

/// Calls arrive as a Poisson process. No phone moves, and a blocked caller does not try again.
fn blocked_share(circuits: u64, erlangs: u64, seed: u64) -> f64 {
    let mut scenario = Scenario::plain("telephone", seed).expect("it exists");
    let knobs = [("phones", PHONES as u64), ("circuits", circuits), ("timeout_ms", 600_000)];
    scenario.config = knobs.map(|(id, value)| (id.to_owned(), value)).into();
    scenario.network.latency_us = [1, 1];
    let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
    let mut draw = |mean| exponential(mean, rng.below_u32(EXPONENTIAL_DRAWS));
    let (mut now, mut hang_ups) = (Time::ZERO, [Time::ZERO; PHONES]);
    for _ in 0..CALLS {
        now += draw(Span(MEAN_CALL.0 / erlangs));
        let unused = (2..).zip(&mut hang_ups).find(|(_, hang_up)| **hang_up < now);
        let (phone, hang_up) = unused.expect("there are enough phones");
        // The caller waits for the cell's answer.
        *hang_up = now + Span::micros(3) + draw(MEAN_CALL);
        for (at, request) in [(now, "call"), (*hang_up, "hang-up")] {
            let input = Input::request(NodeId(phone), Some(request.into()));
            scenario.inputs.push(ScheduledInput { at, after: None, input });
        }
    }
    scenario.inputs.sort_by_key(|input| input.at);
    let ids = ["calls_blocked", "calls_connected"].map(str::to_owned);
    let measured = measure(&scenario, now + MEAN_CALL, &ids).expect("it runs");
    let [blocked, connected] = ids.map(|id| measured[&id].expect("it is a count"));
    assert_eq!(blocked + connected, f64::from(CALLS));
    blocked / f64::from(CALLS)
}

fn erlang_b(circuits: u32, erlangs: f64) -> f64 {
    (1..=circuits).fold(1.0, |fewer, count| erlangs * fewer / (f64::from(count) + erlangs * fewer))
}

#[test]
fn ten_circuits_with_five_erlangs_block_as_many_calls_as_erlang_predicts() {
    let predicted = erlang_b(10, 5.0);
    assert_eq!(format!("{:.1}", 100.0 * predicted), "1.8");
    let shares = on_all_cores(RUNS, |seed| blocked_share(10, 5, seed));
    let share = shares.iter().sum::<f64>() / RUNS as f64;
    println!("{share:.4} of the calls are blocked, and Erlang B gives {predicted:.4}");
    // Nine circuits would block 3.7 %, and eleven 0.8 %.
    assert!((share - predicted).abs() < 0.003, "{share}");
}
