//! Solutions of scripts' tasks that an earlier release has accepted.

use super::super::receipts::{claim, claiming, course_of, forged, grade, progress_of, receipt};
use crate::support::reading::{at_step, intervene};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, Scenario, script};
use faultline_session::results::story_result;
use serde_json::json;

const NO_LEADER: &str = "raft A B C\nA times out\ntask Go.\ngoal no leader\nwithin 50ms\n";
const CRASH: Input = Input::Crash { node: NodeId(0) };

fn story(text: &str) -> Scenario {
    script::play(text).into_scenario().expect("it plays")
}

/// How many solutions count, fail and are unmatched: in receipts of 0.6.0, of 0.7.0 and of today.
fn marks(text: &str, input: Input) -> [[usize; 3]; 3] {
    let (course, mut session) = (course_of(&story(text)), at_step(&story(text), 0));
    intervene(&mut session, input);
    let edition =
        story_result::of_session(&session).expect("it has a story").identity.editions.remove(0);
    [&edition[..8], &[&edition[..8], ".2"].concat(), &edition].map(|edition| {
        let mut solution = claim(&session);
        solution["edition"] = json!(edition);
        let graded = grade(&course, &forged(&course, &claiming(&course, &solution)));
        [graded.score, graded.failed, graded.unmatched]
    })
}

#[test]
fn an_earlier_solution_counts_or_is_unmatched_but_is_never_wrong() {
    let [counts, fails, unmatched] = [[1, 0, 0], [0, 1, 0], [0, 0, 1]];
    assert_eq!(marks(NO_LEADER, CRASH), [counts; 3]);
    assert_eq!(marks(NO_LEADER, Input::Pause { node: NodeId(0) }), [unmatched, unmatched, fails]);
    assert_eq!(marks(NO_LEADER, Input::Crash { node: NodeId(1) }), [unmatched, unmatched, fails]);
    let read = "quorum A B C\nall: y=4\nread y at A\ntask Read.\ngoal A is down\n";
    assert_eq!(marks(read, CRASH), [counts; 3]);
    assert_eq!(marks(&format!("{read}goal the answer is 4"), CRASH), [unmatched, fails, fails]);
}

#[test]
fn a_receipt_still_counts_when_the_author_adds_a_solution() {
    let mut session = at_step(&story(NO_LEADER), 0);
    intervene(&mut session, Input::Crash { node: NodeId(1) });
    intervene(&mut session, CRASH);
    let handed_in = receipt(&course_of(&story(NO_LEADER)), "Ann", &progress_of(&session));
    let graded = grade(&course_of(&story(&format!("{NO_LEADER}solution crash A"))), &handed_in);
    assert_eq!((graded.score, graded.notes), (1, Vec::new()));
}

#[test]
fn after_its_author_changes_an_open_goal_a_solution_is_unmatched() {
    let task =
        |node| story(&format!("raft A B C\ntask Go.\ngoal {node} is down\nsolution crash {node}"));
    let mut session = at_step(&task("A"), 0);
    intervene(&mut session, CRASH);
    let handed_in = receipt(&course_of(&task("A")), "Ann", &progress_of(&session));
    let graded = grade(&course_of(&task("B")), &handed_in);
    assert_eq!([graded.score, graded.failed, graded.unmatched], [0, 0, 1]);

    // An earlier release stored no digest of the goal.
    let edition =
        story_result::of_session(&session).expect("it has a story").identity.editions.remove(0);
    let (course, mut solution) = (course_of(&task("A")), claim(&session));
    solution["edition"] = json!([&edition[..8], ".2"].concat());
    let graded = grade(&course, &forged(&course, &claiming(&course, &solution)));
    assert_eq!((graded.score, graded.notes), (1, Vec::new()));
}
