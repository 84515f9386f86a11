//! Random sessions: whatever a user does in whatever order, nothing panics, undo takes everything
//! back, redo does it again, and a link restores all of it.

use crate::parallel::for_each_on_all_cores;
use crate::support::assert_same_scenario::assert_same_scenario;
use crate::support::iterations::iterations;
use crate::support::library_scenarios::sampled_scenarios;
use crate::support::random_commands::{apply, open, random_session};
use faultline_analysis::chaos::chaos;
use faultline_kernel::Time;
use faultline_scenario::{Scenario, link};
use faultline_session::{Command, Session, describe, saved};

/// How many random sessions each scenario gets; `FAULTLINE_JOURNEYS` asks for more.
fn session_count() -> u64 {
    iterations("FAULTLINE_JOURNEYS", 10)
}

/// What was done, apart from how far it was played since and the user's position.
pub(super) fn without_position(session: &Session) -> Scenario {
    let mut scenario = saved::scenario(session.timeline());
    for branch in &mut scenario.branches {
        branch.end = None;
    }
    Scenario { end: None, branch: 0, moment: None, check: None, ..scenario }
}

pub(super) fn check_link_restores_it(id: &str, session: &Session) {
    let canonical = saved::scenario(session.timeline());
    let decoded = link::decode(&link::encode(&canonical)).expect("our own link");
    assert_same_scenario(&decoded, &canonical, id);
    let again = open(&decoded);
    // Only the notice of a search that found no milestone is not in a link.
    let said = session.timeline().notice().filter(|said| !said.starts_with("No milestone until "));
    assert_eq!(again.timeline().notice(), said, "{id}");
    assert_same_scenario(
        &saved::scenario(again.timeline()),
        &canonical,
        &format!("{id}: opened again"),
    );
    assert_eq!(describe::scene(again.timeline()), describe::scene(session.timeline()), "{id}");
}

pub(super) fn check_undo_and_redo(id: &str, before: &Scenario, mut session: Session) {
    let done = without_position(&session);
    let mut count = 0;
    while session.timeline().can_undo() {
        apply(&mut session, Command::Undo);
        count += 1;
    }
    assert_same_scenario(&without_position(&session), before, &format!("{id}: undone"));
    for _ in 0..count {
        apply(&mut session, Command::Redo);
    }
    assert_same_scenario(&without_position(&session), &done, &format!("{id}: done again"));
}

/// In every scenario as it stands, and under chaos.
#[test]
fn a_link_restores_every_random_session_and_all_of_it_can_be_undone_and_done_again() {
    for_each_on_all_cores(&sampled_scenarios(), |(id, scenario)| {
        let wild = chaos(scenario, 3, Time(2_000_000)).expect("the scenario is sound");
        let before = [scenario, &wild].map(|scenario| without_position(&open(scenario)));
        for number in 0..session_count() {
            let under_chaos = number % 4 == 0;
            let session = random_session(if under_chaos { &wild } else { scenario }, number);
            let id = format!("{id}, session {number}");
            check_link_restores_it(&id, &session);
            check_undo_and_redo(&id, &before[usize::from(under_chaos)], session);
        }
    });
}
