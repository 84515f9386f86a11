//! A run that violates a property: as a list of steps, as a scenario, as a story and as a puzzle.

use super::replay::{Replay, STEP, STEP_END, WRITE, time_of};
use super::texts::say;
use faultline_kernel::{Span, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::story::STEPS_MAX;
use faultline_scenario::{Error, Goal, Input, Scenario, Step, Task};
use faultline_session::HeadlessRun;
use faultline_session::run::event_text::EventFormatter;
use faultline_sim::{EventKind, Record, ScheduledInput};

/// What the reader of a puzzle may do. Losing a disk would make most puzzles trivial.
const PUZZLE_INPUTS: [&str; 15] = [
    "deliver",
    "drop",
    "duplicate",
    "delay",
    "hold",
    "fire",
    "request",
    "crash",
    "restart",
    "pause",
    "resume",
    "cut",
    "heal",
    "cut-link",
    "heal-link",
];

/// A run that violates a property. The simulator has played it.
#[derive(Clone, PartialEq, Debug)]
pub struct CounterExample {
    /// The id of the property.
    pub property: &'static str,
    /// How many steps the search took. Those that the violation does not need are left out here.
    pub depth: usize,
    /// What happens.
    pub steps: Vec<CounterStep>,
    /// The run, which opens at the violation.
    pub scenario: Scenario,
    /// The same run as a story that stops after each step.
    pub story: Scenario,
    /// The same start, with the task of violating the property.
    pub puzzle: Scenario,
}

/// A step of a counter-example.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CounterStep {
    /// What happens, in the sentences of the run's events.
    pub text: String,
    /// A moment just after it.
    pub at: Time,
    /// Its number among the steps that the search took, from 1.
    pub depth: usize,
}

/// The scenario in which the nodes start with these knobs, and the network holds all messages.
pub(super) fn start_scenario(mut scenario: Scenario, knobs: &[u64]) -> Result<Scenario, Error> {
    for (knob, value) in protocol_catalogue::protocol(&scenario.protocol)?.knobs.iter().zip(knobs) {
        if *value != knob.default {
            scenario.config.insert(knob.id.to_owned(), *value);
        }
    }
    scenario.network.latency_us = [STEP.0; 2];
    let input = Input::Hold { on: true };
    scenario.inputs.push(ScheduledInput { at: Time::ZERO, after: None, input });
    scenario.checked()
}

impl CounterExample {
    /// Plays the shortest scenario as a link to it would; `None` if that shows no violation.
    pub(super) fn of(replay: &Replay, task: &str) -> Option<Self> {
        let shortest = replay.shortest.as_ref()?;
        let run = HeadlessRun::of(&shortest.scenario, time_of(shortest.steps.len())).ok()?;
        let property = run.about.properties[usize::from(replay.path.property)].id;
        let broken = run.broken(0..run.log().len()).find(|it| it.property == property)?;
        let steps = shortest.steps.iter().enumerate().map(|(index, step)| CounterStep {
            text: step_text(&run, time_of(index), step.crash_after.is_some(), broken.event),
            at: time_of(index) + STEP_END,
            depth: step.depth,
        });
        let steps: Vec<CounterStep> = steps.collect();
        let mut puzzle = puzzle(&shortest.scenario, task, property, &steps);
        if shortest.steps.iter().any(|step| step.crash_after.is_some()) {
            puzzle.network.disk_us = [WRITE.0; 2];
        }
        Some(Self {
            property,
            depth: replay.path.steps.len(),
            scenario: Scenario { open_us: Some(broken.at), ..shortest.scenario.clone() },
            story: story(&shortest.scenario, &steps),
            puzzle,
            steps,
        })
    }
}

/// The sentences for what triggers a step, what the node makes of it, and the violation.
fn step_text(run: &HeadlessRun, begin: Time, interrupts_write: bool, violation: u32) -> String {
    let (log, formatter) = (run.log(), EventFormatter { about: run.about, play: &run.play });
    let crashed = |record: &Record| match run.play.input(record.other)? {
        Input::Crash { node } => Some(node),
        _ => None,
    };
    let sentence = |event: u32| {
        let record = log.get(event)?;
        let is_told = match record.kind() {
            EventKind::Input if interrupts_write => {
                let node = run.play.names().node(crashed(record)?);
                return Some(say("explore-crash-while-writing", &[("node", node)]));
            }
            EventKind::Input => crashed(record).is_some(),
            EventKind::Deliver => record.node_id().is_some_and(|node| node.0 != record.other),
            EventKind::Timer | EventKind::Request | EventKind::Duplicate => true,
            EventKind::Boot | EventKind::Note => true,
            _ => event == violation,
        };
        is_told.then(|| formatter.row(event)).flatten().map(|row| row.text)
    };
    let events = log.count_until(begin - Span(1))..log.count_until(begin + STEP_END);
    events.filter_map(sentence).collect::<Vec<_>>().join(" ")
}

fn first_page(scenario: &Scenario, id: &str) -> Step {
    Step::new(Time::ZERO + STEP_END, say(id, &[("rules", (&*scenario.summary).into())]))
}

fn story(scenario: &Scenario, steps: &[CounterStep]) -> Scenario {
    let mut pages = vec![first_page(scenario, "explore-story")];
    let told = &steps[steps.len().saturating_sub(STEPS_MAX - 1)..];
    pages.extend(told.iter().map(|step| Step::new(step.at, step.text.clone())));
    Scenario { steps: pages, ..scenario.clone() }
}

fn puzzle(solved: &Scenario, task: &str, id: &str, steps: &[CounterStep]) -> Scenario {
    let goal = Goal { broken: Some(id.to_owned()), ..Goal::default() };
    let mut puzzle = solved.clone();
    puzzle.inputs.retain(|input| input.at == Time::ZERO);
    let first = steps.first().map_or("", |step| &step.text);
    let arguments = [("steps", steps.len().into()), ("first", first.into())];
    let task = Task {
        text: task.to_owned(),
        goal,
        using: PUZZLE_INPUTS.map(str::to_owned).into(),
        hint: say("explore-puzzle-hint", &arguments),
        shows: say("explore-puzzle-solved", &arguments),
        ..Task::default()
    };
    puzzle.steps = vec![Step { task: Some(task), ..first_page(solved, "explore-puzzle") }];
    puzzle
}
