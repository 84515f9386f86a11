//! Properties of an open scenario.

use super::*;
use crate::{Command, Session, StoryPhase, Tempo, describe, saved};
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_sim::Condition;

fn played(until: u64) -> Session {
    let mut session = Session::open(Scenario::plain("raft", 7).expect("it is there"))
        .expect("a plain scenario opens");
    while session.timeline().at_end() && session.timeline().end().time < Time(until) {
        session.advance_to(Time(until));
    }
    session
}

#[test]
fn a_replay_of_the_view_goes_on_after_other_commands() {
    let mut session = played(1_000_000);
    session.timeline.cursor = session
        .timeline()
        .branch_run()
        .moment_after(session.timeline().branch_run().play.run.log().step_end(50));
    let events = session.timeline.cursor.events;
    assert!(!session.timeline.branch_run_mut().play.run.seek(events, 0), "it needs a replay");
    session.timeline.tasks.push_back(LongTask::SeekView);
    session.apply(Command::Tempo(Tempo::Adaptive)).expect("a tempo");
    assert!(session.apply(Command::Branch(9)).is_err());
    while session.work(10) {}
    let arrived = describe::scene(session.timeline());
    session.apply(Command::Seek(session.timeline().moment())).expect("the same moment");
    assert_eq!(describe::scene(session.timeline()), arrived);
    assert!(arrived.nodes.iter().any(|node| !node.countdowns.is_empty()));
}

#[test]
fn all_branches_together_have_a_limited_number_of_events() {
    let mut session = played(500_000);
    session.timeline.event_capacity = session.timeline().end().events + 100;
    session.apply(Command::SeekTime(Time(300_000))).expect("a moment of it");
    let crash = Command::Intervene(Input::Crash { node: NodeId(0) });
    session.apply(crash.clone()).expect("the limit is not reached");
    for _ in 0..100 {
        session.advance_to(Time(10_000_000));
    }
    assert!(session.timeline().end().time < Time(10_000_000) && session.story().run_has_ended());
    assert!(session.timeline().notice().is_some_and(|said| said.contains("10 million")));
    let before = saved::scenario(session.timeline());
    assert!(session.apply(crash).is_err(), "the limit is reached");
    assert_eq!(saved::scenario(session.timeline()), before);
    session.apply(Command::Start).expect("there is a way back");
    assert_eq!(session.timeline().notice(), None, "the next command removes the notice");
}

#[test]
fn a_redo_that_fails_can_be_repeated() {
    let mut session = played(500_000);
    session.apply(Command::SeekTime(Time(300_000))).expect("a moment of it");
    session
        .apply(Command::Intervene(Input::Crash { node: NodeId(0) }))
        .expect("the limit is not reached");
    session.apply(Command::Undo).expect("it was the last act");
    let capacity = std::mem::replace(&mut session.timeline.event_capacity, 1);
    let there = session.timeline().moment();
    assert!(session.apply(Command::Redo).is_err(), "the limit is reached");
    assert!(session.timeline().can_redo());
    assert_eq!(session.timeline().moment(), there);
    session.timeline.event_capacity = capacity;
    session.apply(Command::Redo).expect("the limit is higher again");
    assert!(!session.timeline().can_redo() && describe::branches(session.timeline()).len() == 2);
}

fn first_leader_session() -> Session {
    let mut session =
        Session::open(library::scenario("raft", "first-leader").expect("it is there"))
            .expect("a scenario of the library opens");
    session.tell_story();
    session.apply(Command::RunTo(Time(1_500_000))).expect("it is on its way");
    while session.work(10_000) {}
    session
}

#[test]
fn a_story_is_left_with_an_input_of_the_user() {
    let mut session = first_leader_session();
    let said = |session: &mut Session, time| {
        session.apply(Command::RunTo(Time(time))).expect("it is on its way");
        let story = session.story().view().filter(|story| story.state != StoryPhase::Left(true));
        story.and_then(|story| Some(story.steps.last()?.text.clone()))
    };
    let end = said(&mut session, 1_500_000);
    assert!(
        end.is_some() && !saved::scenario(session.timeline()).inputs.is_empty(),
        "the story has inputs of its own"
    );
    let before = said(&mut session, 300_000);
    session.apply(Command::Intervene(Input::Crash { node: NodeId(3) })).expect("it opens a branch");
    assert!(before.is_some() && before != end);
    assert_eq!(session.story().view().map(|story| story.state), Some(StoryPhase::Left(true)));
    assert_eq!(said(&mut session, 1_500_000), None);
    assert_eq!(said(&mut session, 299_000), before, "up to here it is the story");
    let mut reader = Session::open(saved::scenario(session.timeline())).expect("a record opens");
    reader.tell_story();
    while reader.work(10_000) {}
    assert_eq!(said(&mut reader, 1_500_000), None, "the input stays when the link is opened");
    assert_eq!(said(&mut reader, 299_000), before);
    session.apply(Command::Undo).expect("it was the last act");
    assert_eq!(said(&mut session, 1_500_000), end);
}

#[test]
fn at_the_start_all_nodes_have_started() {
    let mut session = first_leader_session();
    for command in [Command::Start, Command::PreviousMark] {
        session.apply(command).expect("there is a start");
        assert_eq!(session.timeline().moment(), session.timeline.moment_at(Time::ZERO));
        assert!(
            describe::scene(session.timeline())
                .nodes
                .iter()
                .all(|node| node.condition == Condition::Up)
        );
    }
}
