//! Positions in links and files open the same run.

use crate::run::positions;
use crate::{Command, Session, saved};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario, link, protocols};
use faultline_sim::{Counting, ScheduledInput};

fn opened(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("it is valid");
    while session.work(100_000) {}
    session
}

fn apply(session: &mut Session, commands: impl IntoIterator<Item = Command>) {
    for command in commands {
        session.apply(command).expect("a sound command");
        while session.work(100_000) {}
    }
}

/// A crash between two steps of one instant, and a branch with a pause before it.
fn with_interventions(protocol: &str) -> Session {
    let mut session = opened(Scenario::plain(protocol, 1).expect("it is there"));
    let (node, step) = (NodeId(0), Command::StepForward);
    apply(&mut session, [Command::RunTo(Time(400_000))]);
    apply(&mut session, [Command::Intervene(Input::request(node, None)), step.clone()]);
    apply(&mut session, [Command::Intervene(Input::Crash { node }), step.clone()]);
    apply(&mut session, [Command::StepBack, Command::StepBack, Command::StepBack]);
    apply(&mut session, [Command::Intervene(Input::Pause { node }), step]);
    session
}

#[test]
fn a_link_counts_steps_and_a_file_events_and_both_open_the_same_run() {
    for (about, _) in protocols() {
        let session = with_interventions(about.id);
        let (file, linked) =
            (saved::scenario(session.timeline()), saved::scenario_for_link(session.timeline()));
        assert_eq!(link::decode(&saved::fragment(session.timeline())).as_ref(), Ok(&linked));
        let (file_json, link_json) = (file.to_json(), linked.to_json());
        assert!(file_json.contains("\"after\":") && !file_json.contains("steps\":"), "{file_json}");
        assert!(link_json.contains("\"after_steps\":"), "{link_json}");
        assert!(!["\"after\"", "\"events\"", "counting"].iter().any(|key| link_json.contains(key)));
        for stored in [file.clone(), linked] {
            let trunk = stored.current_branch().expect("it is valid");
            assert_eq!(positions::difference_to_saved_run(&trunk), Ok(None), "{}", about.id);
            let again = opened(stored);
            assert_eq!(
                (again.timeline().moment(), again.timeline().notice()),
                (session.timeline().moment(), None),
                "{}",
                about.id
            );
            assert_eq!(saved::scenario(again.timeline()), file, "{}", about.id);
        }
    }
}

#[test]
fn a_scenario_with_positions_of_both_kinds_is_refused() {
    let json = saved::scenario_for_link(with_interventions("echo").timeline()).to_json();
    let mixed = Scenario::from_json(&json.replacen("after_steps", "after", 1));
    assert!(mixed.expect_err("it is ambiguous").to_string().contains("only one kind"));
}

#[test]
fn a_position_that_was_not_played_keeps_its_counting() {
    let mut scenario = Scenario::plain("echo", 1).expect("it is there");
    let input = Input::Crash { node: NodeId(0) };
    scenario.inputs.push(ScheduledInput { at: Time(900_000), after: Some(500), input });
    let linked = saved::scenario_for_link(opened(scenario.clone()).timeline());
    assert_eq!((linked.counting, linked.inputs), (Counting::Events, scenario.inputs));
}

#[test]
fn the_user_is_told_once_of_another_version_or_check_until_the_reader_acts() {
    let saved = saved::scenario(with_interventions("raft").timeline())
        .current_branch()
        .expect("it is valid");
    let wrong = Some("0".repeat(16));
    for (scenario, says) in [
        (Scenario { check: wrong.clone(), ..saved.clone() }, "its run is different"),
        (Scenario { version: 1, ..saved.clone() }, "its run is the same"),
        (Scenario { version: 1, check: wrong, ..saved }, "its run is different"),
    ] {
        let said = positions::difference_to_saved_run(&scenario)
            .expect("it is valid")
            .expect("it differs");
        assert_eq!(said.matches(says).count(), 1, "{said}");
        let mut session = opened(scenario);
        apply(&mut session, [Command::Play]);
        assert_eq!(session.timeline().notice(), Some(said.as_str()));
        apply(&mut session, [Command::StepForward]);
        assert_eq!(session.timeline().notice(), None);
    }
}

#[test]
fn a_story_of_an_older_version_says_so_at_its_first_step_only() {
    let story = faultline_scenario::library_scenario("raft", "first-leader").expect("it is there");
    let mut session = opened(Scenario { version: 1, ..story });
    session.tell_story();
    let opens = session.story().opening_command().expect("it plays to its first step");
    apply(&mut session, [opens]);
    while session.playback().playing() {
        session.tick(200.0);
    }
    assert!(session.timeline().notice().is_some());
    apply(&mut session, [Command::Continue]);
    assert_eq!(session.timeline().notice(), None);
}
