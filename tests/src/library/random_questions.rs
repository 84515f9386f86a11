//! The random search as the page asks it: on the reader's settings, with a rule switched off.

use crate::support::random_commands::open;
use faultline_lab::random_question::RandomQuestion;
use faultline_lab::settings::Setting;
use faultline_lab::violation_search::SearchState;
use faultline_lab::{Scenario, link};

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
    assert_eq!(question.found_by(&search), None);
    assert!((0..100).any(|_| matches!(search.step(), Ok(SearchState::Shortening(_)))));
    let found = question.found_by(&search).expect("it has a run");
    assert_eq!((found.scenario.config["acceptors"], found.other_settings.len()), (5, 0));

    let shared = open(&link::decode(&link::encode(&found.scenario)).expect("it fits a link"));
    let property = shared.properties().into_iter().find(|row| row.name == found.property);
    let violation = property.and_then(|row| row.broken).expect("it opens at the violation");
    assert_eq!(found.steps.last(), Some(&(violation.moment.time, violation.text)));
    assert!(question.still_applies(&open(&found.scenario), Some(&found)));
    assert!(!question.still_applies(&open(&plain), Some(&found)));
}
