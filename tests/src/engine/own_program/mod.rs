//! The protocol `code`, with programs in Rust in place of an engine, unless JavaScript matters.

mod cards;
mod failures;
mod javascript;
mod logs_and_sets;
mod nodes;
mod pictures;
mod sessions;
mod stored;
mod transactions;
mod verdicts;

use faultline_guests::code::{self, Report};
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_session::{Command, Session, describe};
use nodes::RustHost;
use std::rc::Rc;

/// n0 is cut off from the first second to the third.
const PARTITION: &str = r#"inputs = [
    { at = "1s", do = "cut", groups = [["n0"]] },
    { at = "3s", do = "heal" },
]"#;

/// Gives this thread an engine.
fn host() -> RustHost {
    let host = RustHost::default();
    faultline_code::set_host_of_thread(Rc::new(host.clone()));
    host
}

/// A scenario file with three nodes, a short rest, and these keys and knobs.
fn read(workload: &str, program: &str, keys: &str, knobs: &str) -> Result<Scenario, String> {
    let nodes = if knobs.contains("nodes") { "" } else { "nodes = 3" };
    let file = format!(
        "format = 1\nprotocol = 'code'\nversion = 2\nseed = 1\nprogram = {program:?}\n{keys}\n\
         [config]\nworkload = '{workload}'\nrest_ms = 2000\n{nodes}\n{knobs}"
    );
    ScenarioFile::from_toml(&file).and_then(|it| it.scenario()).map_err(|it| it.to_string())
}

fn scenario(workload: &str, program: &str, keys: &str) -> Scenario {
    read(workload, program, keys, "").expect("it is sound")
}

fn open(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("it opens");
    while session.work(100_000) {}
    session
}

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("it is possible");
    while session.work(100_000) {}
}

/// Plays a scenario to its verdict.
fn played(scenario: Scenario) -> (Session, Report) {
    let end = scenario.default_end();
    let mut session = open(scenario);
    apply(&mut session, Command::RunTo(end));
    let report = code::report(&session).expect("it has a program");
    assert!(report.is_final && session.story().run_has_ended());
    (session, report)
}

fn text_of(session: &Session, event: u32) -> String {
    describe::events(session.timeline(), event..event + 1).remove(0).text
}
