//! The processor time of a run whose JavaScript sends and logs all the time, with the text of its
//! log as `faultline run` prints it, and the time that the engine takes to start: one JSON object.

use cpu_time::ThreadTime;
use faultline_lab::Exporter;
use faultline_scenario::{Scenario, ScenarioFile};
use serde_json::json;
use std::hint::black_box;

const SCENARIO: &str = include_str!("../../chatty_program.toml");
/// The median of so many runs counts.
const REPEATS: usize = 7;

fn main() {
    faultline_code::set_host(faultline_engine::host);
    let start_ms = ms_of(|| drop(faultline_engine::host().instance().expect("there is an engine")));
    let scenario = ScenarioFile::from_toml(SCENARIO).and_then(|it| it.scenario());
    let scenario = scenario.expect("it is sound");
    let mut events = 0;
    let mut times = [(); REPEATS].map(|()| ms_of(|| events = play(&scenario)));
    times.sort_by(f64::total_cmp);
    let line = json!({
        "measure": "javascript.chatty", "events": events, "ms": times[REPEATS / 2],
        "start_ms": start_ms,
    });
    println!("{line}");
}

fn ms_of(work: impl FnOnce()) -> f64 {
    let started = ThreadTime::now();
    work();
    started.elapsed().as_micros() as f64 / 1e3
}

/// How many events the run has.
fn play(scenario: &Scenario) -> u32 {
    let mut exporter = Exporter::begin(scenario).expect("it opens");
    let end = scenario.default_end();
    loop {
        let events = exporter.step(end).expect("it is not too long");
        if events.is_empty() {
            return exporter.recording().log().len();
        }
        assert!(exporter.recording().broken(events.clone()).next().is_none(), "it is correct");
        for event in events {
            black_box(exporter.recording().line(event));
        }
    }
}
