//! Logs that must be the same everywhere: every scenario of the library, a few long runs of each
//! protocol under random faults, and scripts.

use crate::random_script::random_script;
use faultline_analysis::chaos::chaos;
use faultline_analysis::swarm::SwarmRun;
use faultline_kernel::{Span, Time};
use faultline_scenario::{Scenario, library, library_scenario, protocols, script};
use faultline_session::HeadlessRun;
use faultline_sim::Workload;
use wasm_bindgen::prelude::wasm_bindgen;

/// How long a scenario without an end is played; the same as in the native tests.
const DEFAULT_END: Time = Time(5_000_000);

/// How many seeds of random faults each protocol is run under, and for how long.
const SEEDS: u64 = 4;
const CHAOS_END: Time = Time(15_000_000);

/// The run of `examples/own-code.toml`.
const PROGRAM: &str = "code/example";

/// Every scenario of the library, as `protocol/scenario`.
#[wasm_bindgen]
#[must_use]
pub fn scenarios() -> Vec<String> {
    library().into_iter().map(|row| [row.protocol, row.id].join("/")).collect()
}

/// Every run whose log is compared: the scenarios, `protocol/chaos/seed`, a program, and
/// `script/number`, which is a random script that begins like the example of this number.
#[wasm_bindgen]
#[must_use]
pub fn runs() -> Vec<String> {
    let wild = |protocol| (1..=SEEDS).map(move |seed| format!("{protocol}/chaos/{seed}"));
    let wild = protocols().flat_map(|(about, _)| wild(about.id));
    let scripts = (0..script::examples().len()).map(|number| format!("script/{number}"));
    [PROGRAM.to_owned()].into_iter().chain(scenarios()).chain(wild).chain(scripts).collect()
}

/// The canonical bytes of a run's log: see `faultline_sim::Log::bytes`; of a swarm, its counts and
/// the role of every node in the end.
#[wasm_bindgen]
#[must_use]
pub fn log_bytes(id: &str) -> Vec<u8> {
    match swarm(id) {
        Some(run) => run.canonical(),
        None => recording(id).log().bytes(),
    }
}

/// What is in the golden log of a scenario: its events in words, and a check value.
#[wasm_bindgen]
#[must_use]
pub fn transcript(id: &str) -> String {
    if let Some(run) = swarm(id) {
        return format!("{}check {}\n", run.table(), run.check_value());
    }
    let recording = recording(id);
    let digest = recording.log().digest(recording.log().len());
    format!("{}check {digest:016x}\n", recording.transcript())
}

fn scenario(id: &str) -> Scenario {
    if id == PROGRAM {
        faultline_code::set_host(faultline_engine::host);
        return crate::own_code::example();
    }
    let (protocol, scene) = id.split_once('/').expect("an id has two parts");
    if protocol == "script" {
        let text = random_script(scene.parse().expect("it is a number"));
        return script::play(&text).into_scenario().expect("only lines that can happen are kept");
    }
    match scene.strip_prefix("chaos/") {
        Some(seed) => chaos_scenario(protocol, seed.parse().expect("a seed is a number")),
        None => library_scenario(protocol, scene).expect("the library is sound"),
    }
}

/// A swarm, played; none if it is played event by event.
fn swarm(id: &str) -> Option<SwarmRun> {
    let scenario = scenario(id);
    let play = || SwarmRun::of(&scenario, DEFAULT_END).expect("a scenario can be played");
    scenario.is_swarm().then(play)
}

fn recording(id: &str) -> HeadlessRun {
    HeadlessRun::of(&scenario(id), DEFAULT_END).expect("a scenario can be played")
}

fn chaos_scenario(protocol: &str, seed: u64) -> Scenario {
    let mut plain = Scenario::plain(protocol, seed).expect("the protocol exists");
    plain.workload = Some(Workload::new(Span::millis(40), Time(200_000), u32::MAX));
    chaos(&plain, seed, CHAOS_END).expect("the scenario is sound")
}
