//! Under another seed or knob, a script gives the run that it gives with that line in its text.

use super::given_names::session_at;
use super::holds;
use faultline_analysis::metrics::measure;
use faultline_explain::settings::{self, Setting};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Input, Scenario, script};
use faultline_session::{Command, Session};

fn gossip(settings: &str) -> Scenario {
    holds(&format!("gossip 30\n{settings}\nspread a rumour at n1\n8 rounds\n> The end."))
}

fn residue(scenario: &Scenario, until: Time) -> f64 {
    measure(scenario, until, &["residue".to_owned()]).expect("it is valid")["residue"]
        .expect("it is measured")
}

fn changed(session: &Session, setting: Setting, value: u64) -> Scenario {
    let mut rows = settings::knob_settings(session)
        .concat()
        .into_iter()
        .chain(settings::other_settings(session));
    let row = rows.find(|row| row.setting == setting).expect("there is such a setting");
    settings::with_setting(session, &row, value).expect("it can be played")
}

#[test]
fn each_seed_plays_the_text_again() {
    for (seed, uninformed) in [(2, 5.0), (3, 2.0), (4, 0.0)] {
        let run = script::replayed(&Scenario { seed, ..gossip("seed 9") }).expect("it plays");
        assert_eq!((residue(&run, run.default_end()) * 30.0).round(), uninformed);
        assert_eq!(run, gossip(&format!("seed {seed}")));
    }
}

#[test]
fn settings_replay_the_script_and_keep_what_the_reader_did() {
    let start = gossip("set k = 1");
    let mut session = session_at(start.clone(), start.default_end() + Span::millis(5));
    let crash = Input::Crash { node: NodeId(4) };
    session.apply(Command::Intervene(crash.clone())).expect("it is up");
    let reseeded = changed(&session, Setting::Seed, 3);
    let mut run = changed(&session_at(reseeded, Time::ZERO), Setting::Knob("k"), 3);
    assert_eq!(run.inputs.pop().map(|last| last.input), Some(crash));
    assert_eq!(run.inputs, gossip("seed 3\nset k = 3").inputs);
    assert_eq!(run.steps, [], "the captions were about another run");
}

#[test]
fn a_line_that_cannot_happen_has_the_number_that_its_author_sees() {
    let mut scenario = holds("# Comment\nraft A B C\nA times out");
    scenario.seed = 5;
    scenario.config.insert("election_max_ms".to_owned(), 400);
    scenario.config.insert("servers".to_owned(), 4);
    let error = script::replayed(&scenario).expect_err("the first line has three").to_string();
    assert!(error.contains("line 2: the first line already decides servers"), "{error}");
}
