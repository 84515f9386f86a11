//! Inputs in the past have the same result whether they are replayed at once or in slices.

use super::*;
use crate::session::timeline::long_tasks::LongTask;
use crate::{Session, describe, saved};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Scenario;

fn played(until: u64) -> Session {
    let scenario = Scenario::plain("raft", 7).expect("the protocol is there");
    let mut session = Session::open(scenario).expect("a plain scenario opens");
    play(&mut session, until);
    session
}

fn play(session: &mut Session, until: u64) {
    while session.work(100_000) {}
    session.apply(Command::End).expect("there is an end");
    while session.timeline().end().time < Time(until) {
        session.advance_to(Time(until));
    }
}

/// Executes a command in slices of ten events, without the snapshots that it needs. Returns how
/// many slices it took.
fn in_slices(session: &mut Session, command: Command) -> u32 {
    let head = session.timeline().branch_run().play.head_events();
    session.timeline.branch_run_mut().play.run.seek(head, 0);
    session.timeline.tasks.push_back(LongTask::Execute(command));
    let mut slices = 1;
    while session.work(10) {
        slices += 1;
    }
    slices
}

#[test]
fn inputs_in_the_past_have_the_same_result_in_slices() {
    let crash = |node| Input::Crash { node: NodeId(node) };
    let (mut quick, mut slow) = (played(700_000), played(700_000));
    let commands = [
        Command::SeekTime(Time(400_000)),
        Command::Intervene(crash(0)),
        Command::Undo,
        Command::Redo,
        Command::SeekTime(Time(350_000)),
        Command::InterveneAll(vec![crash(1), crash(2)]),
        Command::Undo,
        Command::Redo,
    ];
    for command in commands {
        quick.apply(command.clone()).expect("it can be done");
        let slices = in_slices(&mut slow, command.clone());
        let past =
            matches!(command, Command::Intervene(_) | Command::InterveneAll(_) | Command::Redo);
        assert_eq!(
            past,
            slices > slow.timeline().moment().events / 20,
            "{command:?}: {slices} slices"
        );
        assert_eq!(
            saved::scenario(slow.timeline()),
            saved::scenario(quick.timeline()),
            "{command:?}"
        );
        assert_eq!(
            describe::scene(slow.timeline()),
            describe::scene(quick.timeline()),
            "{command:?}"
        );
    }
}

#[test]
fn undo_and_redo_have_the_same_result_in_slices() {
    let both = [Input::Crash { node: NodeId(1) }, Input::Crash { node: NodeId(2) }];
    let (mut quick, mut slow) = (played(400_000), played(400_000));
    for session in [&mut quick, &mut slow] {
        session.apply(Command::InterveneAll(both.to_vec())).expect("they run");
        play(session, 900_000);
    }
    let acted = quick.timeline.undo_stack[0].moment.events;
    for command in [Command::Undo, Command::Redo, Command::Undo] {
        quick.apply(command.clone()).expect("it can be done");
        let slices = in_slices(&mut slow, command.clone());
        assert_eq!(
            saved::scenario(slow.timeline()),
            saved::scenario(quick.timeline()),
            "{command:?}"
        );
        assert!(command != Command::Undo || slices > acted / 20, "{slices} slices");
        play(&mut quick, 900_000);
        play(&mut slow, 900_000);
    }
}

#[test]
fn commands_wait_for_a_replay() {
    let (mut quick, mut slow) = (played(700_000), played(700_000));
    for session in [&mut quick, &mut slow] {
        session.apply(Command::SeekTime(Time(400_000))).expect("a moment of it");
    }
    let crash = |node| Command::Intervene(Input::Crash { node: NodeId(node) });
    slow.timeline.tasks.push_back(LongTask::Execute(crash(0)));
    for command in [crash(0), crash(1), Command::StepForward, Command::Undo, crash(99)] {
        let done = quick.apply(command.clone());
        assert_eq!(done.is_err(), command == crash(99));
        if command != crash(0) {
            slow.apply(command).expect("it waits");
            assert!(slow.timeline().pending());
        }
    }
    while slow.work(10) {}
    assert_eq!(saved::scenario(slow.timeline()), saved::scenario(quick.timeline()));
    assert!(
        slow.timeline().notice().is_some_and(|why| why.contains("n100")),
        "{:?}",
        slow.timeline().notice()
    );
    for _ in 0..100 {
        slow.timeline.tasks.push_back(LongTask::Execute(Command::Pause));
    }
    assert!(slow.apply(Command::Pause).is_err(), "the number of waiting commands is limited");
}

#[test]
fn play_waits_until_a_long_scenario_is_open() {
    let scenario = Scenario { open_us: Some(Time(20_000_000)), ..played(1).timeline.scenario };
    let mut session = Session::open(scenario).expect("a plain scenario opens");
    session.apply(Command::Play).expect("it plays from there on");
    assert!(session.timeline().pending() && session.playback().playing());
    session.tick(100.0);
    assert!(session.timeline().pending() && session.timeline().moment().time < Time(20_000_000));
    while session.work(1_000) {}
    assert!(session.playback().playing() && session.timeline().moment().time == Time(20_000_000));
}
