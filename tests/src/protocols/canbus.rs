//! Response times on a CAN bus, against the analysis of Davis, Burns, Bril and Lukkien (2007).
//! All times are in milliseconds, and periods are listed from the lowest id up.

use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time, Value};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, ScheduledInput};

const FRAME: u64 = 20;
/// For so long a frame can join an arbitration. In the paper this is the time of one bit.
const ARBITRATION: u64 = FRAME / 5;
const LAST_REQUEST: u64 = 2_000;
/// With these, the second frame of the last unit takes longer than its first.
const NEARLY_FULL: &[u64] = &[50, 70, 70];

fn fixed_point(mut value: u64, next: impl Fn(u64) -> u64) -> u64 {
    while next(value) != value {
        value = next(value);
    }
    value
}

/// The worst response time of all of a unit's frames in its longest busy period.
fn bound(periods: &[u64], unit: usize) -> u64 {
    let demand = |periods: &[u64], time: u64| -> u64 {
        periods.iter().map(|period| time.div_ceil(*period) * FRAME).sum()
    };
    let blocking = if unit + 1 < periods.len() { FRAME } else { 0 };
    let busy = fixed_point(FRAME, |time| blocking + demand(&periods[..=unit], time));
    let response = |earlier: u64| {
        let own = blocking + earlier * FRAME;
        let wait = fixed_point(own, |time| own + demand(&periods[..unit], time + ARBITRATION));
        wait + FRAME - earlier * periods[unit]
    };
    (0..busy.div_ceil(periods[unit])).map(response).max().expect("it has a frame")
}

/// The longest response time of each unit. `offset` gives the first frame's time for a period.
fn longest_responses(periods: &[u64], mut offset: impl FnMut(u64) -> u64) -> Vec<u64> {
    let mut scenario = Scenario::plain("canbus", 1).expect("it exists");
    let knobs = [("units", periods.len() as u64), ("frame_ms", FRAME), ("period_ms", 0)];
    scenario.config = knobs.map(|(id, value)| (id.to_owned(), value)).into();
    scenario.network.latency_us = [1, 1];
    for (unit, period) in (1..).zip(periods) {
        for time in (1 + offset(*period)..LAST_REQUEST).step_by(*period as usize) {
            let input = Input::request(NodeId(unit), Some("send".into()));
            scenario.inputs.push(ScheduledInput { at: Time(time * 1_000), after: None, input });
        }
    }
    scenario.inputs.sort_by_key(|input| input.at);
    let run = HeadlessRun::of(&scenario, Time(2 * LAST_REQUEST * 1_000)).expect("it runs");
    let records = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Note);
    let (mut longest, mut delivered) = (vec![0; periods.len()], 0);
    for note in records.filter_map(|record| run.log().note(record)) {
        let id = run.about().notes[usize::from(note.kind)].id;
        if let ("delivers", [Value::Node(unit), Value::Span(response), ..]) = (id, note.args) {
            let longest = &mut longest[unit.index() - 1];
            *longest = response.0.div_ceil(1_000).max(*longest);
            delivered += 1;
        }
    }
    assert_eq!(delivered, scenario.inputs.len(), "every frame is sent");
    longest
}

#[test]
fn no_response_takes_longer_than_the_bound_of_davis_and_others() {
    for periods in [NEARLY_FULL, &[61, 83, 127, 151], &[53, 101, 149, 211, 307]] {
        for seed in 0..20 {
            let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
            let longest = longest_responses(periods, |period| rng.below(period));
            let bounds: Vec<u64> = (0..periods.len()).map(|unit| bound(periods, unit)).collect();
            let is_within = longest.iter().zip(&bounds).all(|(time, bound)| time <= bound);
            assert!(is_within, "{periods:?}, seed {seed}: {longest:?} exceeds {bounds:?}");
        }
    }
}

/// The analysis that the paper refutes looks only at the first frame, and gives 60 ms.
#[test]
fn the_bound_is_reached_when_all_units_begin_together() {
    assert_eq!(bound(NEARLY_FULL, 2), 70);
    assert_eq!(longest_responses(NEARLY_FULL, |_| 0)[2], 70);
}

#[test]
fn without_priorities_the_brake_waits_too_long() {
    let mut scenario =
        faultline_scenario::library_scenario("canbus", "lowest-id").expect("it exists");
    scenario.config.insert("first_come".to_owned(), 1);
    let run = HeadlessRun::of(&scenario, Time(240_000)).expect("it runs");
    let violations = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Broken);
    let ids = violations.map(|record| run.about().properties[usize::from(record.subkind())].id);
    assert_eq!(ids.collect::<Vec<_>>(), ["lowest-wins", "brake-in-time"]);
}

#[test]
fn a_guardian_lets_the_frames_of_healthy_units_pass_on_a_slow_bus() {
    let notes_with = |guardian| {
        let mut scenario = Scenario::plain("canbus", 1).expect("it exists");
        let knobs = [("frame_ms", 150), ("period_ms", 400), ("guardian", guardian)];
        scenario.config = knobs.map(|(id, value)| (id.to_owned(), value)).into();
        scenario.network.latency_us = [1_000, 1_000];
        let run = HeadlessRun::of(&scenario, Time(3_000_000)).expect("it runs");
        let notes = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Note);
        let notes = notes.filter_map(|record| run.log().note(record));
        notes.map(|note| run.about().notes[usize::from(note.kind)].id).collect::<Vec<_>>()
    };
    assert!(!notes_with(0).is_empty());
    assert_eq!(notes_with(1), notes_with(0));
}
