//! The two ways in which a reader acts in a script: `your move`, and open tasks.

use super::{holds, only_remark, unsolved};
use crate::support::random_commands::{open, settle};
use crate::support::reading::{at_step, intervene, state, watch};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, Scenario};
use faultline_script::RemarkKind::{Error, Fails, Warning};
use faultline_session::captions::Telling;
use faultline_session::moves::{self, Reaction};
use faultline_session::results::{replay_solution, story_result};
use faultline_session::{Command, TaskState, describe, open_task, saved};

const LEADER: &str = "raft A B C D E\nA times out\n";
const TASK: &str = "raft A B C\nA times out\nwrite x=1\n  AppendEntries is late\ntask Stop it.\n  \
                    goal x=1 is not committed for 30ms\n  using crashes, lost messages\n  \
                    within 2 moves\n  within 40ms\n";
const SLIDER: &str = "gossip 8\nset fanout = 1\nspread a rumour at n1\nround\ntask Be quick.\n\
                      goal at least 4 nodes know\nusing fanout from 1 to 7\nwithin 5ms\n";

fn crash(node: u32) -> Input {
    Input::Crash { node: NodeId(node) }
}

fn cut(nodes: &[u32]) -> Input {
    Input::cut(&[nodes.iter().copied().map(NodeId).collect()])
}

#[test]
fn a_move_takes_only_its_own_gestures_and_does_not_change_the_run() {
    let scenario = holds(&format!("{LEADER}your move Crash two.\ncrash B C"));
    assert_eq!(scenario.inputs, holds(&format!("{LEADER}crash B C")).inputs);
    let mut session = at_step(&scenario, 0);
    let telling = Telling::of(&session).unwrap();
    assert_eq!((telling.your_move.as_deref(), telling.captions.len()), (Some("Crash two."), 0));
    let reactions = [0, 2, 2, 1].map(|node| moves::perform(&mut session, &[crash(node)]).unwrap());
    assert_eq!(
        reactions,
        [Reaction::Wrong, Reaction::Partial, Reaction::Wrong, Reaction::Complete]
    );
    assert_eq!(moves::perform(&mut at_step(&scenario, 1), &[crash(1)]), None);
}

#[test]
fn a_partition_is_drawn_from_either_side_or_made_node_by_node() {
    let scenario = holds(&format!("{LEADER}your move Split.\npartition C D E | A B"));
    assert_eq!(moves::gestures(&at_step(&scenario, 0)), [cut(&[0]), cut(&[1])]);
    let react = |nodes: &[u32]| moves::perform(&mut at_step(&scenario, 0), &[cut(nodes)]).unwrap();
    assert_eq!([react(&[1, 0]), react(&[2, 3, 4])], [Reaction::Complete; 2]);
    assert_eq!([react(&[0]), react(&[0, 2])], [Reaction::Partial, Reaction::Wrong]);
}

#[test]
fn the_run_stops_while_the_message_of_a_move_is_on_its_way() {
    for lines in [
        "write x=1\n  your move Drop it.\n  AppendEntries to C is lost",
        "write x=1\n  AppendEntries is late\nyour move Drop it.\ndeliver\n\
         AppendEntries to C is lost",
    ] {
        let session = at_step(&holds(&format!("{LEADER}{lines}")), 0);
        let [Input::Drop { message }] = moves::gestures(&session)[..] else { panic!("{lines}") };
        assert!(
            message.to == NodeId(2)
                && describe::message_panel(session.timeline(), &message).is_some(),
            "{lines}"
        );
    }
}

#[test]
fn a_question_is_answered_before_its_move() {
    let lines = "ask Who leads?\n- Nobody if no leader\n- A\nyour move Crash A.\ncrash A";
    let mut session = at_step(&holds(&format!("{LEADER}{lines}")), 0);
    assert_eq!(moves::awaited(&session), None);
    session.apply(Command::Answer(0)).unwrap();
    assert_eq!((moves::awaited(&session), session.playback().playing()), (Some("Crash A."), false));
}

#[test]
fn a_move_that_no_reader_could_make_is_an_error() {
    for (lines, line, cause) in [
        ("your move Go.", 3, "has to follow"),
        ("your move Go.\n> Later.\ncrash A", 3, "has to follow"),
        ("your move Go.\nwait 10ms", 3, "no gesture lets time pass"),
        ("write x=1\nyour move Go.\nAppendEntries is late", 4, "loses no message"),
        ("hide AppendEntries\nwrite x=1\nyour move Go.\nAppendEntries to B is lost", 5, "hidden"),
        ("solution", 3, "below a task"),
    ] {
        let text = only_remark(&format!("{LEADER}{lines}"), Error, line);
        assert!(text.contains(cause), "{lines}: {text}");
    }
}

#[test]
fn a_solution_is_checked_against_the_goal_and_the_rules() {
    holds(&format!("{TASK}solution crash B C\nsolution\nAppendEntries is lost\nexpect B is up"));
    for (lines, kind, line, cause) in [
        ("solution crash B", Fails, 10, "x=1 is committed"),
        ("solution", Fails, 10, "no move"),
        ("solution cut off A", Error, 10, "using"),
        ("solution crash all", Error, 10, "allows only 2"),
        ("solution RequestVote is lost", Error, 10, "on its way"),
        ("solution\n  crash B C\n  expect B is up", Fails, 12, "in fact"),
        ("crash B", Error, 5, "has to come last"),
    ] {
        let text = only_remark(&format!("{TASK}{lines}"), kind, line);
        assert!(text.contains(cause), "{lines}: {text}");
    }
    let remarks = faultline_scenario::script::play(&format!("{TASK}goal x=9 is committed")).remarks;
    assert_eq!(
        Vec::from_iter(remarks.iter().map(|it| (it.kind, it.line))),
        [(Warning, 5), (Fails, 10)]
    );
    assert!(remarks[1].text.contains("cannot be checked"));
    let needless = TASK.replace("not committed for 30ms", "committed") + "solution crash B";
    assert!(only_remark(&needless, Warning, 6).contains("nothing"));
}

#[test]
fn a_node_can_still_be_called_like_the_new_words() {
    let text = "raft your move solution\ntask Go.\ngoal 2 leaders\nsolution times out\n\
                expect solution is leader\nyour move time out";
    assert!(!unsolved(text).to_json().contains("your_move"));
}

#[test]
fn a_task_can_be_tried_any_number_of_times_and_its_solution_can_be_replayed() {
    let scenario = unsolved(TASK);
    let mut session = at_step(&scenario, 0);
    for _ in 0..300 {
        intervene(&mut session, crash(1));
        session.apply(Command::ReturnToStory).unwrap();
    }
    intervene(&mut session, crash(1));
    assert_eq!(watch(&mut session), TaskState::NotYet);
    session.apply(Command::ReturnToStory).unwrap();
    assert_eq!(state(&session), TaskState::Open);
    intervene(&mut session, crash(0));
    assert_eq!(watch(&mut session), TaskState::Done);
    let solution = story_result::of_session(&session).unwrap().tasks.remove(0).solution.unwrap();
    assert_eq!(replay_solution(&solution, &scenario, 0, &mut 100_000).err(), None);
    let mut shared =
        open(&Scenario::from_json(&saved::scenario(session.timeline()).to_json()).unwrap());
    shared.tell_story();
    assert_eq!(state(&shared), TaskState::Done);
}

#[test]
fn a_clicker_shows_the_solution_and_that_earns_nothing() {
    let mut session = at_step(&holds(&format!("{TASK}solution crash B C")), 0);
    assert!(session.turn_page(true).unwrap() && session.playback().playing());
    assert!(session.turn_page(true).unwrap());
    assert_eq!(state(&session), TaskState::Done);
    assert_eq!(session.story().task().unwrap().shown_moves.unwrap(), "Crash B and C.");
    assert_eq!(story_result::of_session(&session).unwrap().tasks[0].solution, None);
    assert!(!session.turn_page(true).unwrap(), "the story has ended");
}

#[test]
fn a_clicker_finishes_the_readers_own_attempt_before_it_shows_a_solution() {
    let mut session = at_step(&holds(&format!("{TASK}solution crash B C\nhide timers")), 0);
    intervene(&mut session, crash(0));
    assert!(session.turn_page(true).unwrap() && session.turn_page(true).unwrap());
    assert_eq!(
        (state(&session), session.story().task().unwrap().shown_moves),
        (TaskState::Done, None)
    );
    assert!(!session.turn_page(true).unwrap(), "no step follows the task");
}

#[test]
fn a_slider_plays_the_script_again_and_the_story_keeps_its_own_run() {
    let mut session = at_step(&holds(&format!("{SLIDER}solution set fanout = 7")), 0);
    let before = saved::scenario(session.timeline());
    for (value, outcome) in [(1, TaskState::NotYet), (7, TaskState::Done)] {
        open_task::slide(&mut session, value).unwrap();
        assert_eq!(watch(&mut session), outcome);
        assert_eq!(session.story().slider().unwrap().value, value);
    }
    assert!(open_task::slide(&mut session, 8).is_err());
    session.apply(Command::ReturnToStory).unwrap();
    settle(&mut session);
    assert_eq!(saved::scenario(session.timeline()), before);
    assert!(
        story_result::of_session(&session).unwrap().tasks.is_empty(),
        "no receipt could prove it"
    );
    only_remark(&format!("{SLIDER}solution set fanout = 1"), Fails, 9);
    only_remark(&format!("{SLIDER}solution crash n2"), Error, 9);
}

#[test]
fn a_file_cannot_have_its_script_played_for_many_tasks() {
    let mut file: serde_json::Value = serde_json::from_str(&unsolved(TASK).to_json()).unwrap();
    file["steps"] = vec![file["steps"][0].clone(); 2].into();
    assert!(Scenario::from_json(&file.to_string()).is_err());
}
