//! What a reader of a story does.

use super::random_commands::{open, settle};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, TaskState, Tempo};

pub(crate) fn at_step(scenario: &Scenario, step: usize) -> Session {
    let mut session = open(scenario);
    session.tell_story();
    session.apply(Command::Tempo(Tempo::Fixed(1.0))).unwrap();
    session.apply(Command::RunTo(scenario.steps[step].at_us)).unwrap();
    settle(&mut session);
    session
}

pub(crate) fn intervene(session: &mut Session, input: Input) {
    session.apply(Command::Intervene(input)).unwrap();
    settle(session);
}

pub(crate) fn state(session: &Session) -> TaskState {
    session.story().task().unwrap().state
}

/// Presses *Run and watch* if the task offers that, and returns the outcome.
pub(crate) fn watch(session: &mut Session) -> TaskState {
    if state(session) == TaskState::Watching {
        session.apply(Command::Play).unwrap();
    }
    for _ in 0..1_000 {
        session.tick(16.0);
        settle(session);
        if !session.playback().playing() {
            break;
        }
    }
    assert!(
        !session.playback().playing(),
        "the run of “{}” does not stop",
        session.timeline().title()
    );
    state(session)
}
