//! One checker decides all goals of scripts, and warns of those that prove little.

use super::{holds, only_remark, unsolved};
use crate::support::reading::{at_step, intervene, watch};
use faultline_lab::script::RemarkKind::{Fails, Warning};
use faultline_lab::{Input, NodeId, Scenario, TaskState};

const NO_LEADER: &str =
    "raft A B C\nA times out\ntask Go.\ngoal no leader\nwithin 1 move\nwithin 50ms\n";
const READ: &str = "quorum A B C\nall: y=4\nread y at A\ntask Read.\ngoal B is down\n";

fn outcome(scenario: &Scenario, input: Input) -> TaskState {
    let mut session = at_step(scenario, 0);
    intervene(&mut session, input);
    watch(&mut session)
}

#[test]
fn a_verdict_depends_neither_on_a_solution_nor_on_what_follows_the_task() {
    for scenario in [
        unsolved(NO_LEADER),
        holds(&format!("{NO_LEADER}solution crash A")),
        unsolved(&format!("{NO_LEADER}write x=1\ntask Again.\ngoal a leader")),
    ] {
        assert_eq!(outcome(&scenario, Input::Pause { node: NodeId(0) }), TaskState::Failed);
        assert_eq!(outcome(&scenario, Input::Crash { node: NodeId(0) }), TaskState::Done);
    }
    let slow = "raft A B C\nset election_max_ms = 2000\nset election_min_ms = 1500\nA times out\n\
                task Go.\ngoal 2 leaders\n";
    for scenario in [unsolved(slow), holds(&format!("{slow}solution cut off A"))] {
        assert_eq!(outcome(&scenario, Input::cut(&[vec![NodeId(0)]])), TaskState::Done);
    }
}

#[test]
fn a_goal_that_was_edited_in_the_file_is_no_longer_that_of_the_script() {
    let mut scenario = unsolved(NO_LEADER);
    scenario.steps[0].exercise.as_mut().unwrap().goal.role = Some("candidate".to_owned());
    assert_eq!(outcome(&scenario, Input::Crash { node: NodeId(1) }), TaskState::Done);
}

#[test]
fn an_answer_from_before_the_task_does_not_solve_it() {
    for goal in ["the answer is 4", "the answer is not no-quorum"] {
        let task = format!("{READ}goal {goal}\nsolution crash B\n");
        assert!(only_remark(&task, Fails, 7).contains("since the task began"));
        let scenario = holds(&format!("{task}read y at A"));
        assert_eq!(outcome(&scenario, Input::Crash { node: NodeId(1) }), TaskState::NotYet);
    }
    let done = format!("{READ}goal A has read y=4\nsolution crash B");
    assert!(only_remark(&done, Warning, 6).contains("before the task"));
    // A slider changes the whole run, with its answers.
    holds(
        "quorum A B C\nset R = 3\nall: y=4\ncrash C\nread y at A\ntask Read.\n\
           goal the answer is 4\nusing R from 2 to 3\nsolution set R = 2",
    );
}

#[test]
fn a_goal_that_holds_only_for_a_moment_or_has_no_solution_gets_a_warning() {
    let task = "raft A B C\nA times out\nwrite y=4\nAppendEntries is late\ntask Stop it.\n\
                goal C is down\ngoal y=4 is not committed\n";
    assert!(
        only_remark(&format!("{task}solution crash C"), Warning, 8)
            .contains("later y=4 is committed")
    );
    holds(&format!("{task}solution crash B C"));
    assert!(only_remark("raft A B C\ntask Go.\ngoal 4 leaders", Warning, 2).contains("solution"));
}
