//! Stories that play without a reader.

use super::tests::{STORY, apply, open, play};
use crate::{Command, QuestionView, Session, StoryPhase, StoryView};
use faultline_kernel::Time;

/// Lets the run play until `done` holds, and returns the milliseconds that this took.
fn play_until(session: &mut Session, done: impl Fn(&Session) -> bool) -> u32 {
    for frame in 0..10_000 {
        if done(session) {
            return frame * 100;
        }
        assert!(session.playback().playing(), "it stands at {:?}", session.timeline().moment());
        session.tick(100.0);
    }
    panic!("it does not get there");
}

fn last_question(story: Option<StoryView>) -> QuestionView {
    let steps = story.expect("there is a story").steps;
    steps.into_iter().filter_map(|step| step.question).next_back().expect("it has asked")
}

#[test]
fn a_question_is_shown_then_the_run_answers_it_and_goes_on_after_the_task() {
    let mut session = open(STORY);
    session.play_through().expect("it can play");
    play_until(&mut session, |session| session.story().waits_for_answer());
    assert!(
        play_until(&mut session, |it| !it.story().waits_for_answer()) >= 2_000,
        "it can be read"
    );
    play_until(&mut session, |it| it.timeline().moment().time >= Time(250_000));
    let question = last_question(session.story().view());
    assert_eq!((question.chosen, question.outcome.map(|it| it.0)), (None, Some(1)));
    let last_step_ms = play_until(&mut session, |it| it.story().played_through_at().is_some());
    assert!(last_step_ms >= 2_000, "the last step can be read");
    assert_eq!(session.story().played_through_at(), Some(Time(250_000)));
    play_until(&mut session, |it| it.timeline().moment().time > Time(300_000));
}

#[test]
fn it_plays_through_again_and_then_asks_a_reader() {
    let mut session = open(STORY);
    for _ in 0..2 {
        session.play_through().expect("it can play");
        assert_eq!(session.story().played_through_at(), None);
        play_until(&mut session, |session| session.story().waits_for_answer());
        play_until(&mut session, |it| it.story().played_through_at().is_some());
        apply(&mut session, Command::SeekTime(Time(150_700)));
    }
    apply(&mut session, Command::Play);
    play(&mut session);
    assert_eq!(session.story().view().map(|story| story.state), Some(StoryPhase::Asks));
    assert_eq!(last_question(session.story().view()).outcome, None, "the answer is not shown");
}

#[test]
fn it_starts_at_a_question_and_at_a_task_and_also_without_motion() {
    for at in [160_000, 250_000] {
        let mut session = open(STORY);
        apply(&mut session, Command::RunTo(Time(at)));
        session.play_through().expect("it can play");
        (0..200).for_each(|_| session.tick_in_steps(900.0));
        assert!(
            session.playback().playing() && session.timeline().moment().time > Time(250_000),
            "from {at}"
        );

        let mut session = open(STORY);
        apply(&mut session, Command::RunTo(Time(at)));
        session.step_through().expect("it can step");
        assert!(session.timeline().moment().time > Time(at), "a step from {at}");
    }
}

#[test]
fn a_viewer_who_answers_becomes_a_reader() {
    let mut session = open(STORY);
    session.play_through().expect("it can play");
    play_until(&mut session, |session| session.story().waits_for_answer());
    apply(&mut session, Command::Answer(0));
    play(&mut session);
    assert_eq!(
        session.timeline().moment().time,
        Time(180_000),
        "it stops when the run has answered"
    );
    assert_eq!(last_question(session.story().view()).chosen, Some(0));
}
