//! The story of a swarm, with a clicker and without a reader.

use super::SwarmSession;
use faultline_kernel::Time;
use faultline_scenario::library_scenario;
use faultline_session::{Command, QuestionView, StoryPhase, StoryView};

fn question(story: Option<StoryView>) -> Option<QuestionView> {
    story?.steps.into_iter().find_map(|step| step.question)
}

fn last_question(story: Option<StoryView>) -> QuestionView {
    let steps = story.expect("there is a story").steps;
    steps.into_iter().filter_map(|step| step.question).next_back().expect("it has asked")
}

#[test]
fn a_clicker_gets_through_the_story_of_a_swarm() {
    let scenario = library_scenario("rumour", "ten-thousand").expect("it is there");
    let asks = scenario.steps.iter().any(|step| step.question.is_some());
    let stops = scenario.steps.len() * 2;
    let mut swarm = SwarmSession::open(scenario).expect("it opens");
    swarm.tell_story();
    let mut press = |forward| {
        while swarm.work(1 << 20) {}
        let is_used = swarm.turn_page(forward).expect("a key can be pressed");
        while swarm.work(1 << 20) {}
        (is_used, swarm.story())
    };
    // No time passes, so every second press jumps.
    let end = (0..2 * stops).map(|_| press(true)).find(|(is_used, _)| !is_used);
    let story = end.expect("the story ends").1;
    assert_eq!(story.as_ref().map(|story| story.state), Some(StoryPhase::Ended));
    assert_eq!(question(story).is_some_and(|it| it.outcome.is_some()), asks);
    let start = (0..stops).map(|_| press(false)).find(|(is_used, _)| !is_used);
    assert_eq!(start.and_then(|it| it.1).map(|story| story.steps.len()), Some(1));
}

#[test]
fn a_swarm_plays_through_to_its_end_again_and_again_and_then_asks_a_reader() {
    let mut scenario = library_scenario("rumour", "ten-thousand").expect("it exists");
    scenario.config.values_mut().filter(|it| **it == 10_000).for_each(|sites| *sites = 2_000);
    let mut swarm = SwarmSession::open(scenario).expect("it opens");
    swarm.tell_story();
    let play = |swarm: &mut SwarmSession| {
        for _ in 0..10_000 {
            while swarm.work(1_000_000) {}
            swarm.tick(250.0);
        }
        assert!(!swarm.playing());
    };
    for _ in 0..2 {
        swarm.play_through().expect("it can play");
        play(&mut swarm);
        assert!(swarm.ended() && last_question(swarm.story()).outcome.is_some());
        swarm.apply(Command::SeekTime(Time::ZERO)).expect("it can go back");
    }
    swarm.apply(Command::Play).expect("it can play");
    play(&mut swarm);
    assert_eq!(swarm.story().map(|story| story.state), Some(StoryPhase::Asks));
    let asked = swarm.time();
    swarm.step_through().expect("it can step");
    play(&mut swarm);
    assert!(swarm.time() > asked);
}

#[test]
fn a_bookmark_brings_an_answer_back_with_its_verdict_only_once_the_run_has_given_that() {
    let open = || {
        let scenario = library_scenario("rumour", "ten-thousand").expect("it exists");
        let mut swarm = SwarmSession::open(scenario).expect("it opens");
        swarm.tell_story();
        swarm
    };
    let play = |swarm: &mut SwarmSession| {
        while swarm.work(1_000_000) || swarm.playing() {
            swarm.tick(250.0);
        }
    };
    let resumed = |swarm: &SwarmSession| {
        let mut again = open();
        assert!(again.resume(&swarm.bookmark().expect("there is an answer")));
        play(&mut again);
        again
    };
    let mut swarm = open();
    swarm.apply(Command::Play).expect("it can play");
    play(&mut swarm);
    assert!(swarm.waits_for_answer() && swarm.bookmark().is_none());
    swarm.apply(Command::Answer(0)).expect("it can be answered");
    let early = last_question(resumed(&swarm).story());
    assert_eq!((early.chosen, early.outcome), (Some(0), None));
    while question(swarm.story()).is_some_and(|it| it.outcome.is_none()) {
        swarm.apply(Command::Continue).expect("it can go on");
        play(&mut swarm);
    }
    let again = resumed(&swarm);
    assert_eq!(again.telling(), swarm.telling());
    assert_eq!(again.story_result(), swarm.story_result());
}
