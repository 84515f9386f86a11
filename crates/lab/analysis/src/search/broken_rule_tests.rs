//! The search for a violation, after a rule was broken in the settings.

use super::violation_search::{SearchState, ViolationSearch};
use faultline_explain::settings::{Setting, SettingRow, knob_settings, with_setting};
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario};
use faultline_session::{Command, Session, describe};

fn session() -> Session {
    let scenario =
        faultline_scenario::library_scenario("raft", "leader-cut-off").expect("it is there");
    let mut session = Session::open(scenario).expect("it is valid");
    session.apply(Command::RunTo(Time(500_000))).expect("it can be played");
    while session.work(100_000) {}
    session
}

fn change(
    session: &Session,
    rows: &[SettingRow],
    id: Setting,
    value: u64,
) -> Result<Scenario, Error> {
    let row = rows.iter().find(|row| row.setting == id).expect("there is such a setting");
    with_setting(session, row, value)
}

#[test]
fn a_broken_rule_is_seen_in_a_random_run_which_opens_there() {
    let session = session();
    let [_, broken_rules] = knob_settings(&session);
    let unsafe_reads =
        change(&session, &broken_rules, Setting::Knob("stale_reads"), 1).expect("a switch");
    let mut search = ViolationSearch::begin(&Session::open(unsafe_reads).expect("it is valid"));
    let mut inputs = Vec::new();
    let found = loop {
        match search.step().expect("it can be played") {
            SearchState::Searching(runs) => assert!(runs < 1_000, "one of them shows it"),
            SearchState::Shortening(left) => inputs.push(left),
            SearchState::Found(scenario) => break *scenario,
        }
    };
    assert!(found.inputs.len() * 4 < inputs[0], "{} of {}", found.inputs.len(), inputs[0]);
    let mut session = Session::open(found).expect("it is valid");
    while session.work(100_000) {}
    assert!(describe::properties(session.timeline()).iter().any(|row| row.broken.is_some()));
}
