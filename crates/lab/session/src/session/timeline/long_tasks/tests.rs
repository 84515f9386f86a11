//! Long tasks show where they are, and commands can interrupt them.

use super::*;
use crate::{Session, describe, saved};
use faultline_kernel::NodeId;
use faultline_scenario::Input;

const FAR: Time = Time(80_000_000_000);

fn plain() -> Session {
    let scenario = Scenario::plain("raft", 7).expect("it is there");
    Session::open(scenario).expect("a plain scenario opens")
}

/// Continues a long task, and checks that the session always shows one valid moment.
fn watch(session: &mut Session, slices: u32) {
    let mut before = session.timeline().moment();
    for _ in 0..slices {
        assert!(session.work(1_000), "it is a long way");
        let run = &session.timeline().branch_run().play.run;
        assert_eq!(run.view().events(), session.timeline().moment().events);
        assert_eq!(session.timeline().moment(), session.timeline().end());
        assert!(session.timeline().moment().time > before.time);
        before = session.timeline().moment();
    }
}

#[test]
fn a_far_time_is_reached_in_slices() {
    let mut session = plain();
    let time = Time(60_000_000);
    session.apply(Command::RunTo(time)).expect("it is on its way");
    session.apply(Command::Play).expect("it plays from there on");
    assert!(session.timeline().pending() && session.timeline().moment().time < time);
    while session.work(1_000) {}
    assert!(session.playback().playing());
    assert_eq!(session.timeline().moment().time, time);
    assert_eq!(session.timeline().end().time, time);
    session.apply(Command::RunTo(Time(1_000_000))).expect("it is recorded");
    assert!(!session.timeline().pending() && session.timeline().end().time == time);
    let mut straight = plain();
    while straight.timeline().end().time < time {
        straight.advance_to(time);
    }
    assert_eq!(straight.timeline().end(), session.timeline().end());
}

#[test]
fn the_way_to_a_far_moment_is_shown_and_ends_with_the_next_command() {
    let far = Scenario { open_us: Some(FAR), moment: None, ..saved::scenario(plain().timeline()) };
    let crash = Input::Crash { node: NodeId(0) };
    let linked = || Session::open(far.clone()).expect("it opens");
    let sought = || {
        let mut session = plain();
        session.apply(Command::RunTo(FAR)).expect("it is on its way");
        session
    };
    for command in
        [Command::Pause, Command::Start, Command::RunTo(Time(10)), Command::Intervene(crash)]
    {
        for mut session in [linked(), sought()] {
            watch(&mut session, 5);
            let here = session.timeline().moment();
            session.apply(command.clone()).expect("it can be done");
            assert!(!session.timeline().pending(), "{command:?}");
            let time = session.timeline().moment().time;
            let stays = matches!(command, Command::Pause | Command::Intervene(_));
            assert!(if stays { time == here.time } else { time < Time(100) }, "{command:?}");
            assert_eq!(
                saved::scenario(session.timeline()).inputs.len(),
                session.timeline.undo_stack.len()
            );
            assert_eq!(
                session.timeline.undo_stack.len(),
                usize::from(matches!(command, Command::Intervene(_)))
            );
        }
    }
}

#[test]
fn no_input_of_a_link_is_lost_though_a_command_comes_while_it_opens() {
    let mut author = plain();
    for seconds in [20, 40] {
        author.apply(Command::RunTo(Time(seconds * 1_000_000))).expect("it is on its way");
        while author.work(100_000) {}
        let crash = Input::Crash { node: NodeId(u32::try_from(seconds / 20).expect("few")) };
        author.apply(Command::Intervene(crash)).expect("it runs");
    }
    author.apply(Command::SeekTime(Time(30_000_000))).expect("a moment of it");
    author.apply(Command::Intervene(Input::Heal)).expect("it opens a branch");
    while author.work(100_000) {}
    let whole = saved::scenario(author.timeline());
    let mut session = Session::open(Scenario { open_us: Some(FAR), moment: None, ..whole.clone() })
        .expect("it opens");
    session.apply(Command::Start).expect("it waits");
    assert!(session.timeline().pending());
    let mut slices = 0;
    while session.work(1_000) {
        slices += 1;
    }
    assert!(slices < 200, "the far moment is not waited for");
    assert_eq!(session.timeline().moment().time, Time::ZERO);
    let again = saved::scenario(session.timeline());
    assert_eq!(again.inputs, whole.inputs);
    let of = |scenario: &Scenario| -> Vec<_> {
        scenario.branches.iter().map(|branch| (branch.at, branch.inputs.clone())).collect()
    };
    assert_eq!(of(&again), of(&whole));
}

#[test]
fn a_search_without_a_mark_ends_soon_and_says_so() {
    let mut session = plain();
    while session.timeline().notice().is_none() {
        assert!(session.timeline().end().time < Time(10_000_000), "it goes on and on");
        session.apply(Command::NextMark).expect("it is looked for");
        while session.work(100_000) {}
    }
    let [now, marks] = [
        session.timeline().moment().time,
        describe::branches(session.timeline())[0]
            .marks
            .last()
            .map_or(Time::ZERO, |mark| mark.moment.time),
    ];
    assert_eq!(now, Time(marks.0 + MARK_SEARCH_MAX));
    let said = format!("No milestone until {} s.", words::seconds(now));
    assert_eq!(session.timeline().notice(), Some(&*said));
    session.apply(Command::Play).expect("it goes on");
    assert_eq!(session.timeline().notice(), None);
}
