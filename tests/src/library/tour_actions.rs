//! Every tour makes its reader think. Each move can be made, each task solved, and nothing is a
//! dead end.

use super::tours::{STAGE, chapters, scripts, tours};
use crate::support::random_commands::settle;
use crate::support::reading::{at_step, intervene, state, watch};
use faultline_picture::{Point, Subject};
use faultline_scenario::scenario::story::task_rules::input_kind;
use faultline_scenario::{Input, Scenario, script};
use faultline_session::moves::{self, Reaction};
use faultline_session::{Command, Session, TaskState, describe, open_task};

const PHONE: Point = Point::new(390.0, 420.0);
const RANDOM_ATTEMPTS: u64 = if cfg!(feature = "full") { 60 } else { 2 };

/// Whether every move is tried, as at night and for the author of one tour.
fn tries_all() -> bool {
    cfg!(feature = "full") || tours().len() == 1
}

/// How many gestures a script dictates.
fn dictated_moves(scenario: &Scenario) -> usize {
    scenario.script().unwrap().lines().filter(|line| line.trim().starts_with("your move")).count()
}

/// How many goals and predictions a script has.
fn challenges(scenario: &Scenario) -> usize {
    let steps = || scenario.steps.iter();
    steps().flat_map(|it| &it.question).count() + steps().flat_map(|it| &it.task).count()
}

/// The scripts of a tour that end with a task, each with a name for messages.
fn tasks(tour: String) -> Vec<(String, Scenario)> {
    let named = |scenario: Scenario| {
        Some((format!("{tour}: {}", scenario.steps.last()?.task.as_ref()?.text), scenario))
    };
    scripts(&tour).into_iter().filter_map(named).collect()
}

fn at_task(scenario: &Scenario) -> Session {
    at_step(scenario, scenario.steps.len() - 1)
}

/// What the nodes and the messages offer, as far as the task allows it.
fn offered(session: &Session) -> Vec<Input> {
    let timeline = session.timeline();
    let (scene, mut inputs) = (describe::scene(timeline), vec![Input::Heal]);
    for node in scene.nodes.iter().map(|node| node.id) {
        let mut actions = describe::node_panel(timeline, node).unwrap().actions;
        open_task::narrow_actions(session, node, &mut actions);
        inputs.extend(actions.into_iter().map(|it| it.input).chain([Input::cut(&[vec![node]])]));
    }
    let panels = scene
        .messages
        .iter()
        .filter_map(|message| describe::message_panel(timeline, &message.name));
    inputs.extend(panels.flat_map(|panel| panel.actions).map(|action| action.input));
    let using = session.story().task().unwrap().using;
    inputs.retain(|input| using.iter().any(|kind| Some(kind.as_str()) == input_kind(input)));
    inputs
}

/// Whether the picture has the message that a gesture is about, if it is about one.
fn is_drawn(session: &Session, gesture: &Input) -> bool {
    let (Input::Drop { message } | Input::Deliver { message } | Input::Duplicate { message }) =
        gesture
    else {
        return true;
    };
    [STAGE, PHONE].into_iter().all(|size| {
        describe::picture(session, size)
            .marks
            .iter()
            .any(|mark| mark.subject == Subject::Message(*message))
    })
}

/// Whether the goal of a script's task is reached without help. It is only checked after a move,
/// so the task is given one that changes nothing.
fn solves_itself(text: &str) -> bool {
    let mut is_in_task = false;
    let lines = text.lines().filter(|line| {
        let keyword = line.split_whitespace().next().unwrap_or_default();
        is_in_task |= keyword == "task";
        !is_in_task || ["task", "goal", "within"].contains(&keyword)
    });
    let idle = Vec::from_iter(lines.chain(["using the duplication rate"])).join("\n");
    let mut session = at_task(&script::play(&idle).into_scenario().unwrap());
    intervene(&mut session, Input::Duplication { ppm: 1 });
    watch(&mut session) == TaskState::Done
}

#[test]
fn every_chapter_after_the_first_has_a_goal_or_a_prediction() {
    for tour in tours() {
        for chapter in &chapters(&scripts(&tour))[1..] {
            assert!(chapter.iter().any(|it| challenges(it) > 0), "{tour}: {}", chapter[0].title);
        }
    }
}

#[test]
fn dictated_moves_are_a_minority() {
    for tour in tours() {
        let scripts = scripts(&tour);
        let dictated: usize = scripts.iter().map(dictated_moves).sum();
        let open: usize = scripts.iter().map(challenges).sum();
        let counts = format!("{tour}: {dictated} dictated moves, {open} goals and predictions");
        println!("{counts}");
        assert!(dictated < open, "{counts}");
    }
}

#[test]
fn no_task_is_solved_by_doing_nothing() {
    assert!(solves_itself("raft 3\n> Nobody leads.\ntask Get a leader.\ngoal a leader"));
    for (name, scenario) in tours().into_iter().flat_map(tasks) {
        assert!(!solves_itself(scenario.script().unwrap()), "{name}");
    }
}

#[test]
fn every_move_can_be_made_in_its_picture() {
    for scenario in
        tours().iter().flat_map(|tour| scripts(tour)).filter(|it| dictated_moves(it) > 0)
    {
        for (at, _) in script::plan(scenario.script().unwrap()).moves {
            let step = scenario.steps.iter().position(|step| step.at_us == at).unwrap();
            let mut session = at_step(&scenario, step);
            session.apply(Command::Answer(0)).unwrap();
            let (text, mut reaction) = (moves::awaited(&session).unwrap().to_owned(), None);
            for gesture in moves::gestures(&session) {
                assert!(is_drawn(&session, &gesture), "{}: {text}", scenario.title);
                reaction = moves::perform(&mut session, &[gesture]);
            }
            assert_eq!(reaction, Some(Reaction::Complete), "{}: {text}", scenario.title);
        }
    }
}

#[test]
fn a_reader_can_solve_each_task_in_every_way_that_its_script_has() {
    for (name, scenario) in tours().into_iter().flat_map(tasks) {
        let (plan, mut session) = (script::plan(scenario.script().unwrap()), at_task(&scenario));
        let mut ways = plan.solutions.len();
        for solution in plan.solutions {
            for (at, input) in solution {
                if session.timeline().moment().time < at {
                    session.apply(Command::RunTo(at)).unwrap();
                    settle(&mut session);
                }
                let is_on_network =
                    matches!(input_kind(&input), Some("cut" | "cut-link" | "heal-link"));
                assert!(is_on_network || offered(&session).contains(&input), "{name}: {input:?}");
                assert!(is_drawn(&session, &input), "{name}: {input:?} is not drawn");
                intervene(&mut session, input);
            }
            assert_eq!(watch(&mut session), TaskState::Done, "{name}");
            session.apply(Command::ReturnToStory).unwrap();
        }
        if let Some(slider) = plan.slider {
            // Plain `cargo test` tries only the first value and the solutions of the script.
            let named = Vec::from_iter(slider.solutions.iter().copied().chain([slider.value]));
            for value in (slider.min..=slider.max).filter(|it| tries_all() || named.contains(it)) {
                open_task::slide(&mut session, value).unwrap_or_else(|it| panic!("{name}: {it}"));
                let is_done = watch(&mut session) == TaskState::Done;
                assert!(is_done || !slider.solutions.contains(&value), "{name}: {value}");
                assert!(!is_done || value != slider.value, "{name} needs no change");
                ways += usize::from(is_done);
            }
        }
        println!("{ways} ways to solve {name}");
        assert!(ways > 0, "{name}");
    }
}

#[test]
fn after_random_moves_a_clicker_still_finishes_each_task() {
    for (name, scenario) in tours().into_iter().flat_map(tasks) {
        let (mut session, mut draw) = (at_task(&scenario), 1);
        let mut below = |count: usize| {
            draw = draw * 48_271 % 2_147_483_647;
            draw % count.max(1)
        };
        for _ in 0..RANDOM_ATTEMPTS {
            for _ in 0..=below(3) {
                let inputs = offered(&session);
                let Some(input) = inputs.get(below(inputs.len())) else { break };
                intervene(&mut session, input.clone());
                if below(2) == 0 {
                    watch(&mut session);
                }
            }
            let presses = (0..5).take_while(|_| session.turn_page(true).unwrap()).count();
            assert!(presses < 5 && state(&session) == TaskState::Done, "{name}");
            session.apply(Command::ReturnToStory).unwrap();
            assert_eq!(state(&session), TaskState::Open, "{name}");
        }
    }
}

/// With `FAULTLINE_TOUR` and `--nocapture`, an author sees what each single move is told.
#[test]
fn the_feedback_on_each_failure_names_the_move() {
    for (name, scenario) in tours().into_iter().flat_map(tasks) {
        println!("\n{name}");
        let mut session = at_task(&scenario);
        let values = session
            .story()
            .slider()
            .into_iter()
            .flat_map(|it| (it.min..=it.max).step_by(1 + (it.max - it.min) as usize / 10));
        let moves = offered(&session).into_iter().rev().map(Ok).chain(values.map(Err));
        for choice in moves.take(if tries_all() { usize::MAX } else { 1 }) {
            match choice.clone() {
                Ok(input) => intervene(&mut session, input),
                Err(value) => open_task::slide(&mut session, value).unwrap(),
            }
            let (state, task) = (watch(&mut session), session.story().task().unwrap());
            let text = &task.explanation;
            if state == TaskState::Done {
                println!(
                    "  solves:  {}",
                    choice.map_or_else(|it| it.to_string(), |it| format!("{it:?}"))
                );
            } else {
                let kind = if task.general_explanation.is_some() { "mistake" } else { "general" };
                println!("  {}: {text}", if task.is_halfway { "halfway" } else { kind });
                let node = choice.ok().as_ref().and_then(moves::node_of);
                let named = node.and_then(|node| scenario.staging.name(node)).unwrap_or_default();
                assert!(text.starts_with("You ") && text.contains(named), "{name}: {text}");
                assert!(!text.contains("feedback-"), "{name}: {text}");
            }
            session.apply(Command::ReturnToStory).unwrap();
        }
    }
}
