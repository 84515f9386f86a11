//! The random search as the page asks it: on the reader's settings, with a rule switched off.

use crate::support::random_commands::open;
use faultline_analysis::random_question::{FoundRun, RandomQuestion};
use faultline_analysis::violation_search::SearchState;
use faultline_explain::settings::Setting;
use faultline_scenario::{Scenario, link};
use faultline_session::describe;

#[test]
fn a_search_that_is_stopped_while_it_shortens_a_run_still_reports_that_run() {
    let plain = Scenario::plain("paxos", 1).expect("it is there");
    let mut five = plain.clone();
    five.config.insert("acceptors".to_owned(), 5);
    let mut question = RandomQuestion::about(&open(&five));
    for rule in &mut question.rules {
        rule.value = u64::from(rule.setting == Setting::Knob("ignore_accepted"));
    }
    let mut search = question.start().expect("the settings are sound");
    assert_eq!(FoundRun::by(&search), None);
    assert!((0..100).any(|_| matches!(search.step(), Ok(SearchState::Shortening(_)))));
    let found = FoundRun::by(&search).expect("it has a run");
    assert_eq!(found.scenario.config["acceptors"], 5);
    assert_eq!(question.other_settings(Some(&found)), []);

    let shared = open(&link::decode(&link::encode(&found.scenario)).expect("it fits a link"));
    let property =
        describe::properties(shared.timeline()).into_iter().find(|row| row.name == found.property);
    let violation = property.and_then(|row| row.broken).expect("it opens at the violation");
    assert_eq!(found.steps.last(), Some(&(violation.moment.time, violation.text)));
    assert!(question.is_about(&open(&five)) && !question.is_about(&open(&plain)));
}

#[test]
fn restoring_a_rule_moves_the_knob_that_needed_it_off_and_says_so() {
    let mut small = Scenario::plain("paxos", 1).expect("it is there");
    small.config.extend(["phase1_quorum", "quorums_may_miss"].map(|id| (id.to_owned(), 1)));
    let mut question = RandomQuestion::about(&open(&small));
    assert_eq!(question.other_settings(None), []);
    question.rules.iter_mut().for_each(|rule| rule.value = 0);
    let mut search = question.start().expect("the quorum gives way");
    assert_eq!(search.step(), Ok(SearchState::Searching(1)));
    let moved: Vec<Setting> = question.other_settings(None).iter().map(|row| row.setting).collect();
    assert_eq!(moved, [Setting::Knob("phase1_quorum")]);
}
