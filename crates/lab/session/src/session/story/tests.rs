//! A story of Raft that stops, asks and sets a task.

use crate::{Command, Session, StoryPhase, TaskState, describe, saved};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario};

/// n4 becomes the leader of five servers at 0.177 s. Then the reader is asked whether n1 leads.
pub(crate) const STORY: &str = include_str!("test_story.json");

pub(crate) fn open(json: &str) -> Session {
    let scenario = Scenario::from_json(json).expect("the story is valid");
    let mut session = Session::open(scenario).expect("it opens");
    session.tell_story();
    while session.work(10_000) {}
    session
}

pub(crate) fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("it can be done");
    while session.work(10_000) {}
}

/// Lets a playing run go on until it stops, and returns the milliseconds that this took.
pub(crate) fn play(session: &mut Session) -> u32 {
    for frame in 0..100_000 {
        if !session.playback().playing() {
            return frame * 16;
        }
        session.tick(16.0);
    }
    panic!("it does not stop");
}

#[test]
fn the_run_stops_at_each_step_and_at_a_question_until_it_is_answered() {
    let mut session = open(STORY);
    let story = session.story().view().expect("there is one");
    assert_eq!((story.steps.len(), story.state), (1, StoryPhase::Continues), "the first is shown");
    apply(&mut session, Command::Continue);
    play(&mut session);
    assert_eq!(session.timeline().moment().time, Time(155_000));
    apply(&mut session, Command::Continue);
    play(&mut session);
    assert_eq!(session.timeline().moment().time, Time(160_000));
    assert_eq!(session.story().view().expect("it goes on").state, StoryPhase::Asks);
    for command in
        [Command::Play, Command::Continue, Command::StepForward, Command::NextMark, Command::End]
    {
        apply(&mut session, command.clone());
        play(&mut session);
        assert!(session.timeline().moment().time <= Time(160_000), "{command:?} shows the answer");
    }
    assert!(session.timeline().end().time <= Time(160_000), "the timeline does not show it either");
}

#[test]
fn the_run_says_which_answer_is_right() {
    for (chosen, seed, right) in [(0, 4, 1), (1, 4, 1), (1, 3, 2)] {
        let mut session = open(&STORY.replace(r#""seed":4"#, &format!(r#""seed":{seed}"#)));
        apply(&mut session, Command::RunTo(Time(160_000)));
        apply(&mut session, Command::Answer(9));
        assert_eq!(
            session.story().view().expect("it waits").state,
            StoryPhase::Asks,
            "there is no tenth"
        );
        apply(&mut session, Command::Answer(chosen));
        play(&mut session);
        assert_eq!(
            session.timeline().moment().time,
            Time(180_000),
            "it stops when the run has answered"
        );
        let question = session.story().view().and_then(|mut story| story.steps.pop()?.question);
        let question = question.expect("the step is still shown");
        assert_eq!(question.chosen, Some(chosen));
        assert_eq!(question.outcome, Some((right, "Three votes are a majority.".into())));
    }
}

#[test]
fn a_run_that_plays_through_waits_until_each_step_is_read() {
    let mut session = open(
        r#"{"format":1,"protocol":"raft","version":2,"seed":4,"steps":[
            {"at_us":155000,"text":"One."},{"at_us":160000,"text":"Two."},
            {"at_us":250000,"text":"Three."}]}"#,
    );
    apply(&mut session, Command::Play);
    let duration = play(&mut session);
    assert!(duration >= 4_000, "two of three steps are held for two seconds each: {duration} ms");
    assert_eq!(session.timeline().moment().time, Time(250_000), "a story ends with its last step");
    assert_eq!(session.story().view().expect("it is over").state, StoryPhase::Ended);
    apply(&mut session, Command::Play);
    session.tick(1_000.0);
    assert!(session.timeline().moment().time > Time(250_000), "playing on leaves the story");
}

#[test]
fn an_intervention_leaves_the_story_and_there_is_a_way_back() {
    let mut session = open(STORY);
    apply(&mut session, Command::RunTo(Time(155_000)));
    let before = describe::scene(session.timeline());
    apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(3) }));
    assert_eq!(session.story().view().expect("it is there").state, StoryPhase::Left(true));
    apply(&mut session, Command::Play);
    session.tick(200.0);
    apply(&mut session, Command::ReturnToStory);
    assert_eq!(
        (describe::scene(session.timeline()), describe::branches(session.timeline()).len()),
        (before, 2),
        "the branch stays"
    );
    assert_eq!(session.story().view().expect("it goes on").state, StoryPhase::Continues);
}

#[test]
fn a_task_is_done_when_the_run_says_so_and_a_link_proves_it() {
    let mut session = open(STORY);
    apply(&mut session, Command::RunTo(Time(250_000)));
    let done = |session: &Session| {
        let task = session.story().view().and_then(|mut story| story.steps.pop()?.task);
        task.expect("it is the last step").done
    };
    assert!(!done(&session));
    let crash = |node| Input::Crash { node: NodeId(node) };
    apply(&mut session, Command::InterveneAll(vec![crash(0), crash(1), crash(2)]));
    apply(&mut session, Command::Intervene(Input::request(NodeId(3), None)));
    apply(&mut session, Command::Play);
    play(&mut session);
    assert!(done(&session), "a client has waited for 100 ms");
    let link = open(&saved::scenario(session.timeline()).to_json());
    assert!(done(&link), "the link shows it");
}

/// The story at its task, which has these rules too.
fn at_task(rules: &str) -> Session {
    let limit = r#""interventions_max":4"#;
    let mut session = open(&STORY.replace(limit, &[limit, ",", rules].concat()));
    apply(&mut session, Command::RunTo(Time(250_000)));
    session
}

fn state(session: &Session) -> Option<TaskState> {
    session.story().task().map(|task| task.state)
}

#[test]
fn a_task_is_watched_until_it_is_decided_with_and_without_motion() {
    let ticks: [fn(&mut Session); 2] = [|it| _ = it.tick(16.0), |it| it.tick_in_steps(900.0)];
    for tick in ticks {
        let mut session = at_task(r#""within_us":150000,"hint":"More.","shows":"Three.""#);
        let mut attempt = |inputs: Vec<Input>| {
            apply(&mut session, Command::Play);
            apply(&mut session, Command::InterveneAll(inputs));
            assert!(!session.playback().playing(), "time stands still");
            apply(&mut session, Command::Play);
            while session.playback().playing() {
                assert_eq!(state(&session), Some(TaskState::Watching));
                tick(&mut session);
            }
            let task = session.story().task().expect("it is set");
            (task.state, task.explanation, task.hint, session.timeline().moment().time.0)
        };
        let crash = |node| Input::Crash { node: NodeId(node) };
        let reason = "No client has waited 100 ms for an answer.".into();
        assert_eq!(attempt(vec![crash(0)]), (TaskState::NotYet, reason, "More.".into(), 400_000));
        let rest = vec![crash(1), crash(2), Input::request(NodeId(3), None)];
        assert_eq!(attempt(rest), (TaskState::Done, "Three.".into(), String::new(), 500_000));
        apply(&mut session, Command::Undo);
        assert_eq!(state(&session), Some(TaskState::NotYet));
    }
}

#[test]
fn a_task_stays_when_the_reader_goes_back_as_far_as_it_starts() {
    let mut session = at_task(r#""start_us":190000,"using":["crash"]"#);
    apply(&mut session, Command::SeekTime(Time(189_000)));
    assert_eq!(state(&session), None);
    apply(&mut session, Command::SeekTime(Time(190_000)));
    assert_eq!(state(&session), Some(TaskState::Open));
    apply(&mut session, Command::Intervene(Input::Pause { node: NodeId(3) }));
    let task = session.story().task().expect("it is set");
    assert_eq!(task.state, TaskState::Failed);
    assert!(task.explanation.starts_with("The task does not allow this: n4"), "{task:?}");
}

#[test]
fn a_link_to_a_moment_does_not_ask_what_came_before_it() {
    let mut session = open(STORY);
    apply(&mut session, Command::RunTo(Time(200_000)));
    assert_eq!(session.timeline().moment().time, Time(200_000));
    let link = open(&saved::scenario(session.timeline()).to_json());
    assert_eq!(link.timeline().moment().time, Time(200_000));
    assert_eq!(link.story().view().expect("it is there").state, StoryPhase::Continues);
}

#[test]
fn a_story_that_cannot_be_told_is_refused() {
    let refused = |from: &str, to: &str| {
        let changed = STORY.replacen(from, to, 1);
        assert_ne!(changed, STORY);
        Scenario::from_json(&changed).expect_err("it is wrong").to_string()
    };
    for (from, to, what) in [
        (
            r#""at_us":155000"#,
            r#""at_us":165000"#,
            "steps: number 1: at_us: the next step is earlier",
        ),
        (
            "at_us\":180000,\"node\":\"n1",
            "at_us\":380000,\"node\":\"n1",
            "steps: number 2: question",
        ),
        (r#""value":"leader""#, r#""value":"boss""#, "raft has no role “boss”"),
        (r#""goal""#, r#""using":["crush"],"goal""#, "using: number 1: there is no “crush”"),
        (r#""goal""#, r#""start_us":250001,"goal""#, "start_us: it is later than the step"),
        (r#""waiting_us""#, r#""down":6,"waiting_us""#, "goal: down: there are only 5 nodes"),
        (r#""waiting_us""#, r#""up":["n6"],"waiting_us""#, "goal: up: there is no n6"),
        ("waiting_us", "patience_us", "there is no such key"),
        (r#"{"waiting_us":100000}"#, "{}", "exercise: goal: it needs broken, role or waiting_us"),
        (r#"{"waiting_us":100000}"#, r#"{"role":"boss"}"#, "goal: role: raft has no role “boss”"),
        (r#"{"waiting_us":100000}"#, r#"{"broken":"x"}"#, "goal: broken: raft has no property “x”"),
    ] {
        let error = refused(from, to);
        assert!(error.contains(what), "{error}");
    }
}
