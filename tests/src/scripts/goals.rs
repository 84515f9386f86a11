//! One checker decides all goals of scripts, and warns of those that prove little.

use super::{holds, only_remark, unsolved};
use crate::parallel::on_all_cores;
use crate::support::reading::{at_step, intervene, state, watch};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose};
use faultline_scenario::{Input, Scenario, script};
use faultline_script::RemarkKind::{Fails, Warning};
use faultline_session::{Command, TaskState};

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
fn a_paused_leader_is_a_leader_also_after_from_and_if_the_goal_has_to_settle() {
    let after_from = "from raft/sandbox\nat 200ms\n> Five\ntask T\ngoal no leader\n\
                      using crashes, pauses\nwithin 1 move\nwithin 50ms\n";
    for task in [after_from, &format!("{NO_LEADER}goal the last move was 20ms ago\n")] {
        for scenario in [unsolved(task), holds(&format!("{task}solution crash the leader"))] {
            assert_eq!(outcome(&scenario, Input::Pause { node: NodeId(0) }), TaskState::Failed);
            assert_eq!(outcome(&scenario, Input::Crash { node: NodeId(0) }), TaskState::Done);
        }
    }
}

/// One to three moves among the first nodes. A stroke cuts several links at once.
fn random_moves(seed: u64) -> Vec<Vec<Input>> {
    let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
    let count = 1 + rng.below(3);
    let one_move = |_| {
        let first = rng.below_u32(3);
        let [node, next, last] = [0, 1, 2].map(|it| NodeId((first + it) % 3));
        match rng.below(7) {
            0 => vec![Input::Crash { node }],
            1 => vec![Input::Pause { node }],
            2 => vec![Input::Crash { node }, Input::Restart { node }],
            3 => vec![Input::cut(&[vec![node]])],
            4 => Vec::from([next, last].map(|to| Input::CutLink { from: node, to, both: true })),
            _ => vec![Input::request(node, None)],
        }
    };
    (0..count).map(one_move).collect()
}

/// How a task stands once these moves have been made and watched.
fn verdict(scenario: &Scenario, moves: &[Vec<Input>]) -> TaskState {
    let mut session = at_step(scenario, 0);
    for inputs in moves {
        if state(&session) != TaskState::Done {
            session.apply(Command::InterveneAll(inputs.clone())).unwrap();
            crate::support::random_commands::settle(&mut session);
        }
    }
    watch(&mut session)
}

/// The seeds with which the moves are drawn for each task. Few moves make a client of a chain wait.
const ATTEMPTS: u64 = 48;

#[test]
fn random_moves_get_the_same_verdict_with_and_without_a_solution() {
    let tasks = [
        ("from raft/sandbox\nat 200ms", "no leader\nwithin 50ms"),
        ("from multipaxos/sandbox\nat 500ms", "no leader\nwithin 15ms"),
        ("from paxos/sandbox\nat 100ms", "2 or more nodes are proposer\ngoal 1 node is down"),
        ("from chain/sandbox\nat 500ms", "a client has waited for 80ms\nwithin 200ms"),
        ("from election/sandbox\nat 900ms", "1 node is down\ngoal the last move was 40ms ago"),
        ("raft 3\nn1 times out", "2 leaders\ngoal the last move was 100ms ago\nwithin 300ms"),
        ("quorum 3", "a client waits for 15ms\ngoal the last move was 10ms ago\nwithin 5ms"),
    ];
    on_all_cores(tasks.len() as u64, |number| {
        let (start, goal) = tasks[usize::try_from(number).unwrap()];
        let task = format!("{start}\ntask Go.\ngoal {goal}\nwithin 2 moves\n");
        // Whether the solution reaches the goal makes no difference either.
        let both = [task.clone(), task.clone() + "solution crash n1"]
            .map(|text| script::play(&text).into_scenario().expect(&text));
        let verdicts = Vec::from_iter((0..ATTEMPTS).map(|seed| {
            let moves = random_moves(seed);
            let [without, with] = both.each_ref().map(|scenario| verdict(scenario, &moves));
            assert_eq!(without, with, "{task}{moves:?}");
            with
        }));
        let done = verdicts.iter().filter(|it| **it == TaskState::Done).count();
        assert!(0 < done && done < verdicts.len(), "{task}{verdicts:?}");
    });
}

#[test]
fn the_words_for_the_keys_of_a_file_give_the_verdicts_of_that_file() {
    for (start, goal) in [
        ("from raft/sandbox\nat 200ms", "no running node has the role leader"),
        ("from multipaxos/sandbox\nat 500ms", "a client has waited for 100ms"),
        (
            "from raft/sandbox\nat 200ms",
            "2 or more running nodes have the role follower\n\
          goal at most 3 running nodes have the role follower",
        ),
    ] {
        let scripted = unsolved(&format!("{start}\ntask Go.\ngoal {goal}\nwithin 150ms"));
        let mut file = serde_json::json!(scripted);
        file.as_object_mut().unwrap().remove("script").unwrap();
        let (file, mut done) = (Scenario::from_value(&file).unwrap(), 0);
        for seed in 0..ATTEMPTS {
            // Only in a script does a move take time, so there is one, in several inputs.
            let moves = [random_moves(seed).concat()];
            let [one, other] = [&file, &scripted].map(|scenario| verdict(scenario, &moves));
            assert_eq!(one, other, "{goal}: {moves:?}");
            done += u64::from(one == TaskState::Done);
        }
        assert!(0 < done && done < ATTEMPTS, "{goal}: {done}");
    }
}

#[test]
fn a_goal_that_was_edited_in_the_file_is_no_longer_that_of_the_script() {
    let mut scenario = unsolved(NO_LEADER);
    scenario.steps[0].task.as_mut().unwrap().goal.role = Some("candidate".to_owned());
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
