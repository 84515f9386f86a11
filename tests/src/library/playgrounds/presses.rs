//! Every button and every slider has an effect that the reader can see, or says why it has none.

use super::check_each;
use crate::library::pictures::go_to;
use crate::support::random_commands::open;
use faultline_explain::playground::{self, ControlChange, Follower, explain_change};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Input, library_scenario};
use faultline_session::{Command, DisplayState, Session, describe};

fn started(protocol: &str) -> Session {
    let mut session = open(&library_scenario(protocol, start_scene(protocol)).expect(protocol));
    go_to(&mut session, Time(200_000));
    session
}

/// Presses a button, and returns whether the reader sees or reads anything new.
fn is_answered(session: &mut Session, input: &Input) -> bool {
    let mut display = DisplayState::default();
    let mut follower = Follower::default();
    let mut look = |session: &mut Session| {
        let narration = follower.follow(session, &mut display).expect("it has a playground");
        let decisions = narration.journal.iter().filter(|line| !line.is_action()).count();
        (
            narration.explanation.map(|it| it.text),
            decisions,
            describe::scene(session.timeline()).messages.len(),
        )
    };
    let before = look(session);
    session.apply(Command::Intervene(input.clone())).expect("a button offers what is possible");
    let has_effect = look(session) != before;
    let answer = follower.take_answer();
    if let Some(answer) = &answer {
        println!("{}: {answer}", session.timeline().protocol());
    }
    has_effect || answer.is_some_and(|text| text.contains(' '))
}

#[test]
fn a_button_is_answered_even_if_its_node_is_busy_cut_off_paused_or_down() {
    check_each(|start| {
        let mut problems = Vec::new();
        for button in
            playground::narration_of(&started(&start.protocol), None).expect("it is told").buttons
        {
            // The graph itself shows a crash and a restart.
            let (Input::Request { node, .. } | Input::Fire { node, .. }) = button.input else {
                continue;
            };
            let faults = [Input::cut(&[vec![node]]), Input::Pause { node }, Input::Crash { node }];
            for fault in [None].into_iter().chain(faults.map(Some)) {
                let mut session = started(&start.protocol);
                if let Some(fault) = fault.clone() {
                    session.apply(Command::Intervene(fault)).expect("the node exists");
                }
                if !(0..3).all(|_| is_answered(&mut session, &button.input)) {
                    problems.push(format!("nothing answers {} after {fault:?}", button.id));
                }
            }
        }
        problems
    });
}

#[test]
fn a_slider_that_is_moved_to_either_end_says_what_has_changed_or_why_nothing_has() {
    check_each(|start| {
        let mut problems = Vec::new();
        for control in playground::controls_of(&started(&start.protocol)) {
            let ends = [control.row.min, control.row.max];
            for value in ends.into_iter().filter(|end| *end != control.row.value) {
                let mut session = started(&start.protocol);
                match playground::control_change(&session, &control, value) {
                    Ok(ControlChange::Scenario(scenario)) => session = open(&scenario),
                    Ok(ControlChange::Inputs(inputs)) => {
                        session.apply(Command::InterveneAll(inputs)).expect("they are possible");
                    }
                    Err(reason) if reason.to_string().contains(' ') => continue,
                    Err(_) => {}
                }
                if explain_change(&session, &control).is_none() {
                    problems.push(format!("{} jumps back from {value}", control.id));
                }
            }
        }
        problems
    });
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_late_message_that_the_reader_delivers_is_answered_with_its_effect() {
    let mut session = open(&library_scenario("paxos", "sandbox").expect("it is there"));
    let mut display = DisplayState::default();
    let mut follower = Follower::default();
    let mut act = |session: &mut Session, command: Command| {
        session.apply(command).expect("it is possible");
        follower.follow(session, &mut display);
        follower.take_answer()
    };
    let propose = |node| Command::Intervene(Input::request(NodeId(node), None));
    act(&mut session, propose(0));
    act(&mut session, Command::RunTo(Time(3_000)));
    let message = describe::scene(session.timeline()).messages[0].name;
    act(&mut session, Command::Intervene(Input::Delay { message, by_us: 1_000_000 }));
    act(&mut session, propose(1));
    act(&mut session, Command::RunTo(Time(800_000)));
    let answer = act(&mut session, Command::Intervene(Input::Deliver { message }));
    // The refusal is a decision, so the journal has it, and no other answer is needed.
    let last =
        playground::journal_of(&session, &DisplayState::default()).pop().expect("it has lines");
    assert!(answer.is_none() && last.reason.contains("promised"), "{answer:?} {last:?}");
}
