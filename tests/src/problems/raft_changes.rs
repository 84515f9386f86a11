//! The answers about changed rules are those of the search, and each solution shows its outcome.

use super::harness::check_kind;
use super::instance::{items, word};
use crate::explore::changed_rules::EXPECTED;
use crate::support::run_outcome::violations;
use faultline_ask::changes::Verdict;
use faultline_scenario::Scenario;
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;
use faultline_teaching::problem::Kind;
use std::collections::BTreeMap;

fn outcome(change: &str) -> &'static str {
    let (.., verdict) = EXPECTED.iter().find(|it| (it.0, it.1) == ("raft", change)).unwrap();
    match verdict {
        // It stops only reads outside the log, and the problem says that there are none.
        Verdict::StopsProgress if change == "skip_no_op" => "harmless",
        Verdict::BreaksSafety => "unsafe",
        Verdict::StopsProgress => "stuck",
        _ => "harmless",
    }
}

/// Whether a property is violated by the last step, and whether anything is committed.
fn play(story: &Scenario) -> (bool, bool) {
    let mut run = HeadlessRun::begin(story, true).unwrap();
    run.play_until(story.steps.last().unwrap().at_us);
    let mut notes = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Note);
    let commits = notes.any(|note| run.about().notes[usize::from(note.subkind())].id == "commits");
    (!violations(&run).is_empty(), commits)
}

#[test]
fn a_change_has_the_outcome_that_the_search_finds() {
    check_kind("raft-changed-rule", 1, |instance| {
        Vec::from_iter(items(&instance["changes"]).iter().map(word).map(outcome)).join(";")
    });
}

#[test]
fn a_solution_goes_wrong_only_with_its_change() {
    let mut solutions = BTreeMap::new();
    for seed in 1..=200 {
        let problem = Kind::named("raft-changed-rule@1").unwrap().problem(seed).unwrap();
        let mut changes = items(&problem.instance["changes"]).iter().map(word);
        let shown = changes.find(|change| outcome(change) != "harmless").unwrap();
        solutions.insert(shown.to_owned(), problem.solution);
    }
    assert_eq!(solutions.len(), 13);
    for (change, mut story) in solutions {
        let (breaks, commits) = play(&story);
        assert_eq!(story.config.remove(&change), Some(1), "{change}");
        let (original_breaks, original_commits) = play(&story);
        assert_eq!((breaks, original_breaks), (outcome(&change) == "unsafe", false), "{change}");
        assert!(breaks || (original_commits && !commits), "{change}");
    }
}
