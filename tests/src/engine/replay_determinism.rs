//! Laws over the whole catalogue: whatever the scenario, these hold.

use crate::parallel::for_each_on_all_cores;
use crate::support::library_scenarios::{DEFAULT_END, sampled_scenarios, scenarios};
use faultline_kernel::{NodeId, Time};
use faultline_picture::Moment;
use faultline_scenario::{Input, Scenario, link};
use faultline_session::{Command, HeadlessRun, Session, describe, saved};
use faultline_sim::Condition;

/// A session that has arrived.
fn open(scenario: &Scenario) -> Session {
    let mut session = Session::open(scenario.clone()).expect("a sound scenario");
    while session.work(100_000) {}
    session
}

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("a sound command");
    while session.work(100_000) {}
}

/// Plays on for so many microseconds.
fn play_for(session: &mut Session, us: u64) {
    let time = Time(session.timeline().moment().time.0 + us);
    play_until(session, time);
}

fn play_until(session: &mut Session, time: Time) {
    session.apply(Command::Tempo(faultline_session::Tempo::Fixed(10.0))).expect("a tempo");
    session.apply(Command::Play).expect("play");
    while session.playback().playing() && session.timeline().moment().time < time {
        session.tick(16.0);
    }
    apply(session, Command::Pause);
}

#[test]
fn a_replay_equals_the_original() {
    for (id, scenario) in scenarios() {
        let play =
            || HeadlessRun::of(&scenario, DEFAULT_END).expect("a sound scenario").log().bytes();
        assert_eq!(play(), play(), "{id}");
    }
}

#[test]
fn a_seek_shows_what_a_straight_run_shows() {
    for_each_on_all_cores(&sampled_scenarios(), |(id, scenario)| {
        let mut session = open(scenario);
        play_until(&mut session, Time(1_500_000));
        let mut seen = Vec::new();
        apply(&mut session, Command::Seek(Moment::default()));
        while !session.timeline().at_end() {
            seen.push((session.timeline().moment(), describe::scene(session.timeline())));
            apply(&mut session, Command::StepForward);
        }
        for (moment, scene) in seen.iter().rev().step_by(7) {
            apply(&mut session, Command::Seek(*moment));
            assert_eq!(describe::scene(session.timeline()), *scene, "{id} at {moment:?}");
        }
        for (moment, scene) in seen.iter().step_by(13) {
            apply(&mut session, Command::Seek(*moment));
            assert_eq!(describe::scene(session.timeline()), *scene, "{id} at {moment:?}");
        }
    });
}

#[test]
fn a_branch_leaves_its_parent_as_it_was_and_undo_takes_it_away() {
    for (id, scenario) in sampled_scenarios() {
        let mut session = open(&scenario);
        play_until(&mut session, Time(1_000_000));
        let end = session.timeline().end();
        let before: Vec<_> = describe::events(session.timeline(), 0..end.events);
        let middle =
            describe::events(session.timeline(), 0..end.events)[end.events as usize / 2].moment;
        apply(&mut session, Command::Seek(middle));
        apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(0) }));
        assert_eq!(
            describe::branches(session.timeline()).len(),
            2 + scenario.branches.len(),
            "{id}"
        );
        apply(&mut session, Command::StepForward);
        apply(&mut session, Command::Branch(0));
        apply(&mut session, Command::End);
        assert_eq!(describe::events(session.timeline(), 0..end.events), before, "{id}");
        apply(&mut session, Command::Undo);
        assert_eq!(
            describe::branches(session.timeline()).len(),
            1 + scenario.branches.len(),
            "{id}"
        );
        assert_eq!(session.timeline().moment(), middle, "{id}");
        apply(&mut session, Command::Redo);
        assert_eq!(
            describe::branches(session.timeline()).len(),
            2 + scenario.branches.len(),
            "{id}"
        );
    }
}

#[test]
fn a_link_brings_back_the_same_run() {
    for (id, scenario) in sampled_scenarios() {
        let mut session = open(&scenario);
        play_until(&mut session, Time(800_000));
        let events = describe::events(session.timeline(), 0..session.timeline().end().events);
        let middle = events[(events.len() / 2).min(10)].moment;
        apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(1) }));
        apply(&mut session, Command::Seek(middle));
        apply(&mut session, Command::Intervene(Input::cut(&[vec![NodeId(0)]])));
        play_until(&mut session, Time(900_000));
        let canonical = saved::scenario(session.timeline());
        let decoded = link::decode(&link::encode(&canonical)).expect("our own link");
        assert_eq!(decoded, canonical, "{id}");
        let again = open(&decoded);
        assert_eq!(again.timeline().notice(), None, "{id}");
        assert_eq!(again.timeline().moment(), session.timeline().moment(), "{id}");
        assert_eq!(saved::scenario(again.timeline()), canonical, "{id}");
        let all = 0..session.timeline().event_count();
        assert_eq!(
            describe::events(again.timeline(), all.clone()),
            describe::events(session.timeline(), all),
            "{id}"
        );
    }
}

#[test]
fn every_node_can_crash_and_start_again_and_nothing_panics() {
    for (id, scenario) in sampled_scenarios() {
        let mut session = open(&scenario);
        for node in (0..).map(NodeId).take(session.timeline().nodes()) {
            play_for(&mut session, 90_000);
            apply(&mut session, Command::Intervene(Input::Crash { node }));
            assert_eq!(
                describe::scene(session.timeline()).nodes[node.index()].condition,
                Condition::Down,
                "{id}"
            );
            play_for(&mut session, 30_000);
            apply(&mut session, Command::Intervene(Input::Restart { node }));
            assert_eq!(
                describe::scene(session.timeline()).nodes[node.index()].condition,
                Condition::Up,
                "{id}"
            );
        }
        play_for(&mut session, 500_000);
    }
}
