//! Captions, questions and tasks become a story.

use super::{holds, run};
use faultline_kernel::NodeId;
use faultline_lab::drawing::{Medium, steps_as_json};
use faultline_picture::Point;
use faultline_scenario::{Input, Scenario, script};
use faultline_session::results::story_result;
use faultline_session::{Command, Session, describe};

pub(super) fn at_step(scenario: &Scenario, step: usize) -> Session {
    let mut session = Session::open(scenario.clone()).expect("it was accepted");
    while session.work(100_000) {}
    session.tell_story();
    session.apply(Command::RunTo(scenario.steps[step].at_us)).expect("it can be played");
    while session.work(100_000) {}
    session
}

#[test]
fn all_that_a_caption_emphasises_is_in_its_picture() {
    for (name, text) in script::examples().iter().filter(|(name, _)| name.contains('/')) {
        let scenario = holds(text);
        for step in 0..scenario.steps.len() {
            let warnings =
                describe::target_warnings(&at_step(&scenario, step), Point::new(900.0, 520.0));
            assert_eq!(warnings, [""; 0], "{name}, step {}", step + 1);
        }
    }
}

#[test]
fn a_caption_emphasises_its_values_and_nodes_and_the_rest_of_a_script_gets_a_step() {
    let scenario = holds("raft A B C\nB times out\nwrite x=3\n> A client gave x=3 to B.\ncrash A");
    assert_eq!(scenario.pointer(0).expect("it names something").on, ["n2#x=3"]);
    assert_eq!(Vec::from_iter(scenario.steps.iter().map(|step| step.text.len())), [23, 0]);
}

#[test]
fn a_caption_emphasises_the_messages_that_it_names_and_no_old_loss() {
    let scenario = holds(
        "paxos proposers P Q, acceptors A B\npropose x at P\n  Prepare is lost\npropose y at Q\n  \
         Accept to A is late\n> B has sent a Promise.",
    );
    let on = &scenario.pointer(0).expect("it names something").on;
    assert_eq!(*on, ["n4", "n2>n3#accept", "n4>n2#promise"]);
}

#[test]
fn a_node_in_a_caption_does_not_displace_the_late_messages() {
    let scenario = holds(
        "paxos proposers P Q, acceptors A B C\npropose red at P\n  Accept is late\n\
         propose blue at Q\n  Accept is late\n> Q overtakes.",
    );
    let on = &scenario.pointer(0).expect("messages are late").on;
    assert_eq!(on.iter().filter(|target| target.ends_with("#accept")).count(), 6);
}

#[test]
fn gossip_has_its_chart_on_paper() {
    let scenario = holds("gossip 24\nspread a rumour at n1\nround\n> It spreads.");
    let steps = steps_as_json(&scenario, Medium::Paper).expect("it can be drawn");
    assert!(steps.contains("How many"));
}

#[test]
fn the_run_decides_a_question() {
    for (fault, right) in [("crash B", 0), ("crash B C", 1)] {
        let scenario = holds(&format!(
            "raft A B C\nA times out\n{fault}\nask Will the write be committed?\n  \
             - Yes if x=1 is committed\n  - “Not if B is down”\n  because Count them.\nwrite x=1"
        ));
        let question = scenario.steps[0].question.as_ref().expect("it asks");
        assert_eq!(run(&scenario).right_answer(question), right);
        assert_eq!(
            (&*question.answers[1].text, &*question.because),
            ("Not if B is down", "Count them.")
        );
    }
}

#[test]
fn a_task_is_solved_with_the_timers_running() {
    let scenario = super::unsolved(
        "raft A B C\nA times out\n> A leads.\ntask Make two leaders.\n  goal 2 leaders\n  \
         using partitions\n  within 1 move\n  hint Cut A off.",
    );
    let mut session = at_step(&scenario, 0);
    let cut = Command::Intervene(Input::cut(&[vec![NodeId(0)]]));
    for command in [cut, Command::Play] {
        session.apply(command).expect("it can be done");
    }
    for _ in 0..3_000 {
        session.tick(16.0);
    }
    let result = story_result::of_session(&session).expect("it has a story");
    assert!(result.tasks[0].solution.is_some());
}

#[test]
fn the_goal_no_leader_is_reached_only_when_no_running_server_leads() {
    let scenario =
        super::unsolved("raft A B C\nA times out\ntask Get rid of the leader.\n  goal no leader");
    for (crashed, is_solved) in [(1, false), (0, true)] {
        let mut session = at_step(&scenario, 0);
        for command in [Command::Intervene(Input::Crash { node: NodeId(crashed) }), Command::Play] {
            session.apply(command).expect("it can be done");
        }
        for _ in 0..300 {
            session.tick(16.0);
        }
        let result = story_result::of_session(&session).expect("it has a story");
        assert_eq!(result.tasks[0].solution.is_some(), is_solved);
    }
}

#[test]
fn hidden_parts_are_not_drawn_until_they_are_shown() {
    let scenario = holds(
        "raft A B C\nhide terms, logs and timers\nA times out\nwrite x=1\n> One.\n\
         show terms and logs\n> Two.",
    );
    let drawn = |step| {
        format!("{:?}", describe::picture(&at_step(&scenario, step), Point::new(900.0, 520.0)))
    };
    let (hidden, shown) = (drawn(0), drawn(1));
    assert!(!hidden.contains("term 1") && !hidden.contains("\"x=1\""));
    assert!(shown.contains("term 1") && shown.contains("\"x=1\""));
    assert!(!shown.contains("election timer"));
}
