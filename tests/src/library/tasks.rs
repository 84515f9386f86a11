//! Every exercise of the library can be solved, and is not passed by a near miss or by waiting.
//! The attempts are in `tests/tasks.toml`.

use crate::parallel::on_all_cores;
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::{open, settle};
use faultline_kernel::{Span, Time};
use faultline_scenario::Scenario;
use faultline_session::{Command, Session, TaskState, TaskView, Tempo, describe, saved};
use faultline_sim::ScheduledInput;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Attempts {
    pub(super) solution: Vec<Value>,
    pub(super) near_miss: Vec<Value>,
}

pub(super) fn attempts() -> BTreeMap<String, Attempts> {
    toml::from_str(include_str!("../../tasks.toml")).expect("it is TOML")
}

pub(super) fn with_task() -> Vec<(String, Scenario)> {
    let mut all = scenarios();
    all.retain(|(_, scenario)| scenario.steps.iter().any(|step| step.task.is_some()));
    all
}

pub(super) fn apply(session: &mut Session, command: Command) {
    session.apply(command.clone()).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    settle(session);
}

fn task(session: &Session) -> TaskView {
    session
        .story()
        .task()
        .unwrap_or_else(|| panic!("“{}” sets no task now", session.timeline().title()))
}

/// The story, read up to its exercise, at the moment at which that starts.
pub(super) fn at_task(scenario: &Scenario) -> Session {
    let mut steps = scenario.steps.iter().filter(|step| step.task.is_some());
    let (step, mut session) = (steps.next().expect("it has one"), open(scenario));
    assert!(steps.next().is_none(), "tasks.toml has one exercise for each story");
    session.tell_story();
    apply(&mut session, Command::RunTo(step.at_us));
    if let Some(start) = task(&session).start {
        apply(&mut session, Command::SeekTime(start));
    }
    apply(&mut session, Command::Tempo(Tempo::Fixed(1.0)));
    session
}

/// Lets the run play for so long, or until it stops by itself.
pub(super) fn play(session: &mut Session, length: Span) {
    let until = session.timeline().moment().time + length;
    apply(session, Command::Play);
    while session.playback().playing() && session.timeline().moment().time < until {
        let left =
            u32::try_from(until.since(session.timeline().moment().time).0).unwrap_or(u32::MAX);
        session.tick(f64::from(left) / 1_000.0);
        settle(session);
    }
}

/// Makes these interventions, and lets the run play until it stops.
pub(super) fn attempt(session: &mut Session, interventions: &[Value]) {
    for written in interventions {
        if let Some(millis) = written["wait_ms"].as_u64() {
            play(session, Span::millis(millis));
            continue;
        }
        let mut written = written.clone();
        written["at_us"] = json!(0);
        if let Some(wanted) = written.get_mut("message") {
            let mut in_flight =
                describe::scene(session.timeline()).messages.into_iter().map(|it| json!(it.name));
            let is_it = |it: &Value| ["from", "to"].iter().all(|key| it[key] == wanted[key]);
            let found = in_flight.rfind(is_it);
            *wanted =
                found.unwrap_or_else(|| panic!("{}: no {wanted}", session.timeline().title()));
        }
        let input: ScheduledInput<Value> = serde_json::from_value(written).expect("it is an input");
        apply(session, Command::Intervene(input.input));
        assert!(!session.tick(1_500.0), "time stands still between two clicks");
    }
    if task(session).state == TaskState::Watching {
        play(session, Span::millis(60_000));
    }
}

/// How the exercise stands when the run has stopped after these interventions.
fn outcome(scenario: &Scenario, interventions: &[Value]) -> (TaskView, Time) {
    let mut session = at_task(scenario);
    attempt(&mut session, interventions);
    if task(&session).state == TaskState::Done {
        let mut shared =
            Session::open(saved::scenario_for_link(session.timeline())).expect("the link is sound");
        shared.tell_story();
        settle(&mut shared);
        assert_eq!(task(&shared), task(&session), "the link shows the solution");
    }
    (task(&session), session.timeline().moment().time)
}

/// The same story, in which any intervention is allowed.
pub(super) fn with_any_tool(scenario: &Scenario) -> Scenario {
    let mut written = json!(scenario);
    let steps = written["steps"].as_array_mut().into_iter().flatten();
    for exercise in steps.filter_map(|step| step.get_mut("exercise")) {
        exercise["using"] = json!([]);
    }
    Scenario::from_value(&written).expect("it is sound")
}

pub(super) fn flaws(scenario: &Scenario, attempts: &Attempts) -> Vec<String> {
    let without_effect = [json!({ "do": "hold", "on": false })];
    let outcomes = [
        ("the solution", true, outcome(scenario, &attempts.solution)),
        ("the near miss", false, outcome(scenario, &attempts.near_miss)),
        ("doing nothing", false, outcome(&with_any_tool(scenario), &without_effect)),
    ];
    let flaw = |(name, should_pass, (task, time)): (&str, bool, (TaskView, Time))| {
        let is_right = match task.state {
            TaskState::Done => should_pass,
            TaskState::NotYet | TaskState::Failed => !should_pass && !task.hint.is_empty(),
            _ => false,
        };
        let TaskView { state, explanation, .. } = task;
        (!is_right || explanation.is_empty())
            .then(|| format!("{name} is {state:?} at {time} s: {explanation}"))
    };
    outcomes.into_iter().filter_map(flaw).collect()
}

#[test]
fn every_task_is_passed_by_its_solution_alone() {
    let (stories, attempts) = (with_task(), attempts());
    let flaws = on_all_cores(stories.len() as u64, |number| {
        let (id, scenario) = &stories[usize::try_from(number).expect("there are few")];
        // `cargo xtask new-protocol` copies the story of echo with its exercise.
        let original = || attempts.get(&format!("echo/{}", scenario.library_id));
        let found = attempts.get(id).or_else(original).map(|attempts| flaws(scenario, attempts));
        let found = found.unwrap_or_else(|| vec!["tests/tasks.toml lacks it".to_owned()]);
        found.iter().map(|flaw| format!("{id}: {flaw}")).collect::<Vec<_>>()
    });
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
    if !cfg!(feature = "selection") {
        for id in attempts.keys() {
            assert!(stories.iter().any(|story| story.0 == *id), "{id} has no exercise");
        }
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_partition_does_not_answer_how_many_servers_can_crash() {
    let scenario =
        faultline_scenario::library_scenario("raft", "first-leader").expect("it is there");
    let (task, _) = outcome(&scenario, &[json!({ "do": "cut", "groups": [["n4"]] })]);
    assert_eq!(task.state, TaskState::Failed);
    assert!(task.explanation.contains("does not allow this: The network splits"), "{task:?}");
}
