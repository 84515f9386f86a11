//! What ten times the virtual time costs under steady load, in every protocol or in those that the
//! arguments name: processor time, and the memory beside the log. Fails if the time of a protocol
//! grows more than [`RATIO_MAX`] times.

use cpu_time::ThreadTime;
use faultline_kernel::{Span, Time};
use faultline_scenario::{Scenario, protocols};
use faultline_session::HeadlessRun;
use faultline_sim::Workload;
use serde_json::json;
use std::process::ExitCode;

const SHORT: Time = Time(30_000_000);
const LONG: Time = Time(300_000_000);
const RATIO_MAX: f64 = 15.0;
/// Short and long runs take turns so often, since a machine's speed drifts. The median pair counts.
const REPEATS: usize = 7;

/// What a run costs beside time.
struct Cost {
    events: u32,
    /// What the nodes, their disks, the network and the checker hold at the end.
    state_bytes: i64,
}

fn main() -> ExitCode {
    let named: Vec<String> = std::env::args().skip(1).collect();
    let ids = protocols().map(|(about, _)| about.id);
    let mut too_steep = Vec::new();
    for protocol in ids.filter(|id| named.is_empty() || named.iter().any(|name| name == id)) {
        let scenario = under_steady_load(protocol);
        let [short, long] = [SHORT, LONG].map(|until| cost(&scenario, until));
        let seconds = median_seconds(&scenario);
        let ratio = seconds[1] / seconds[0];
        let line = json!({
            "measure": "growth", "protocol": protocol, "ratio": (ratio * 10.0).round() / 10.0,
            "seconds": seconds, "events": [short.events, long.events],
            "state_bytes": [short.state_bytes, long.state_bytes],
        });
        println!("{line}");
        if ratio > RATIO_MAX {
            too_steep.push(protocol);
        }
    }
    if too_steep.is_empty() {
        return ExitCode::SUCCESS;
    }
    eprintln!("more than {RATIO_MAX} times the processor time: {}", too_steep.join(", "));
    ExitCode::FAILURE
}

/// Four clients, and a request every 50 ms.
fn under_steady_load(protocol: &str) -> Scenario {
    let load = Workload::new(Span::millis(50), Time::ZERO, u32::MAX);
    let workload = Some(Workload { clients: 4, timeout: Span::millis(1_000), ..load });
    Scenario { workload, ..Scenario::plain(protocol, 1).expect("the protocol is there") }
}

fn begin(scenario: &Scenario) -> HeadlessRun {
    HeadlessRun::begin(scenario, true).expect("the scenario is sound")
}

fn play(scenario: &Scenario, until: Time) -> HeadlessRun {
    let mut run = begin(scenario);
    assert!(run.play_until(until), "{} reaches the limit of a run", scenario.protocol);
    run
}

/// The processor time of a short run and of a long one.
fn median_seconds(scenario: &Scenario) -> [f64; 2] {
    let mut pairs = [(); REPEATS].map(|()| [SHORT, LONG].map(|until| seconds(scenario, until)));
    pairs.sort_by(|one, other| (one[1] / one[0]).total_cmp(&(other[1] / other[0])));
    pairs[REPEATS / 2]
}

/// Short runs are timed together and kept, so that they too need memory that is new to the process:
/// alone, one would fit into what the last has freed, and into the caches.
fn seconds(scenario: &Scenario, until: Time) -> f64 {
    let count = u32::try_from(LONG.0 / until.0).expect("a small number");
    let started = ThreadTime::now();
    let _runs: Vec<HeadlessRun> = (0..count).map(|_| play(scenario, until)).collect();
    started.elapsed().as_secs_f64() / f64::from(count)
}

fn cost(scenario: &Scenario, until: Time) -> Cost {
    let mut without_log = begin(scenario);
    let held = allocation_counter::measure(|| without_log.play_unrecorded_until(until));
    Cost { events: play(scenario, until).log().len(), state_bytes: held.bytes_current }
}
