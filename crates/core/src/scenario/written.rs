//! A scenario as files and links have it. What [`Scenario`] keeps in its [`Staging`] stands in the
//! steps here.

use crate::base::scene::Moment;
use crate::scenario::staging::{Staging, StepStaging};
use crate::scenario::story::exercise::{Exercise, Goal};
use crate::scenario::story::pointer::Pointer;
use crate::scenario::story::task_rules::TaskRules;
use crate::scenario::story::{PossibleOutcome, Question, Step};
use crate::scenario::{Attachment, Branch, Expectation, Network, OpenView, RNG, Scenario, is_zero};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{Counting, ScheduledInput, Workload};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::mem::take;

#[derive(Default, Serialize, Deserialize)]
#[serde(rename = "Scenario", deny_unknown_fields)]
pub(super) struct WrittenScenario {
    format: u32,
    #[serde(default = "rng")]
    rng: u32,
    protocol: String,
    version: u32,
    #[serde(rename = "scene", default, skip_serializing_if = "String::is_empty")]
    library_id: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    title: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    known_as: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    summary: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    view: Option<OpenView>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    focus: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    subject: Vec<NodeId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    premise: Vec<String>,
    seed: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    time: Option<faultline_sim::swarm::TimeModel>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    slice_us: Option<Span>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    open_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    golden_us: Option<Time>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    config: BTreeMap<String, u64>,
    #[serde(default)]
    network: Network,
    #[serde(rename = "load", default, skip_serializing_if = "Option::is_none")]
    workload: Option<Workload>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    disks: BTreeMap<String, Value>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    names: BTreeMap<String, Value>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    places: BTreeMap<String, Value>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    moved_from: BTreeMap<String, Value>,
    #[serde(default, skip_serializing_if = "counts_events")]
    counting: Counting,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<ScheduledInput<Value>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    end: Option<Moment>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    branches: Vec<Branch>,
    #[serde(default, skip_serializing_if = "is_zero")]
    branch: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    moment: Option<Moment>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    check: Option<String>,
    #[serde(default, alias = "captions", skip_serializing_if = "Vec::is_empty")]
    steps: Vec<WrittenStep>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    expect: Vec<Expectation>,
    #[serde(default, skip_serializing_if = "is_zero")]
    engine: u32,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    program: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    script: String,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename = "Step", deny_unknown_fields)]
pub(crate) struct WrittenStep {
    at_us: Time,
    text: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    point: Option<Pointer>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    focus: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    hide: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    button: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    your_move: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    begin_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    question: Option<WrittenQuestion>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    exercise: Option<WrittenExercise>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename = "Question", deny_unknown_fields)]
struct WrittenQuestion {
    text: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    known_as: String,
    answers: Vec<WrittenAnswer>,
    because: String,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename = "PossibleOutcome", deny_unknown_fields)]
struct WrittenAnswer {
    text: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    known_as: String,
    #[serde(rename = "if", default, skip_serializing_if = "Option::is_none")]
    condition: Option<Expectation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    mistake: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename = "Exercise", deny_unknown_fields)]
struct WrittenExercise {
    text: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    interventions_max: Option<u32>,
    goal: WrittenGoal,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    using: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    start_us: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    within_us: Option<Time>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    hint: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    mistakes: Vec<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    shows: String,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename = "Goal", deny_unknown_fields)]
struct WrittenGoal {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    broken: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    role: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    nodes: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    waiting_us: Option<Time>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    all_up: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    nodes_max: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    down: Option<usize>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    up: Vec<NodeId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    settle_us: Option<Time>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    in_script: bool,
}

fn rng() -> u32 {
    RNG
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde wants a reference")]
fn counts_events(counting: &Counting) -> bool {
    *counting == Counting::Events
}

/// A `Self` with the fields that both forms share, and with these others.
macro_rules! converted {
    ($from:ident, $($other:ident),*) => {
        converted!($from; $($other),*;
            format, rng, protocol, version, library_id, title, summary, view, seed,
            time, slice_us, open_us, until_us, golden_us, config, network, workload,
            disks, counting, inputs, end, branches, branch, moment, check, expect, engine, program)
    };
    ($from:ident; $($other:ident),*; $($shared:ident),*) => {
        Self { $($other,)* $($shared: $from.$shared,)* }
    };
}

impl From<WrittenScenario> for Scenario {
    fn from(written: WrittenScenario) -> Self {
        let mut staging = Staging::default();
        (staging.names, staging.places) = (written.names, written.places);
        (staging.moved_from, staging.script) = (written.moved_from, written.script);
        (staging.focus, staging.premise) = (written.focus, written.premise);
        (staging.subject, staging.known_as) = (written.subject, written.known_as);
        staging.focus.make_ascii_lowercase();
        let (steps, stagings) = written.steps.into_iter().map(WrittenStep::split).unzip();
        let attachment = Attachment::default();
        let mut scenario = converted!(written, steps, staging, attachment);
        scenario.stage_steps(stagings);
        scenario
    }
}

impl From<Scenario> for WrittenScenario {
    fn from(mut scenario: Scenario) -> Self {
        let (names, places) =
            (take(&mut scenario.staging.names), take(&mut scenario.staging.places));
        let moved_from = take(&mut scenario.staging.moved_from);
        let focus = take(&mut scenario.staging.focus);
        let subject = take(&mut scenario.staging.subject);
        let premise = take(&mut scenario.staging.premise);
        let known_as = take(&mut scenario.staging.known_as);
        let script = take(&mut scenario.staging.script);
        let step = |(place, step): (usize, &Step)| {
            WrittenStep::join(step.clone(), scenario.staging_of(place).cloned().unwrap_or_default())
        };
        let steps = scenario.steps.iter().enumerate().map(step).collect();
        converted!(
            scenario, steps, names, places, moved_from, focus, subject, premise, known_as, script
        )
    }
}

impl WrittenStep {
    pub(crate) fn split(self) -> (Step, StepStaging) {
        let Self {
            at_us,
            text,
            point,
            focus,
            hide,
            button,
            begin_us,
            question,
            exercise,
            your_move,
        } = self;
        let focus = focus.map(|id| id.to_ascii_lowercase());
        let (exercise, task) = exercise.map(WrittenExercise::split).unzip();
        let answers = question.iter().flat_map(|question| &question.answers).enumerate();
        let mistakes = answers.filter_map(|(at, it)| Some((at, it.mistake.clone()?))).collect();
        let (question, known_as) = question.map(WrittenQuestion::split).unzip();
        let task = task.unwrap_or_default();
        let mut staging = StepStaging {
            point,
            focus,
            hide,
            button,
            your_move,
            begin_us,
            task,
            known_as: Vec::new(),
            mistakes,
        };
        staging.set_known_as(known_as.unwrap_or_default());
        (Step { at_us, text, question, exercise }, staging)
    }

    pub(crate) fn join(step: Step, staging: StepStaging) -> Self {
        let Step { at_us, text, question, exercise } = step;
        let question = question.map(|question| WrittenQuestion::join(question, &staging));
        let exercise = exercise.map(|exercise| WrittenExercise::join(exercise, staging.task));
        let (point, focus, your_move) = (staging.point, staging.focus, staging.your_move);
        let (hide, button, begin_us) = (staging.hide, staging.button, staging.begin_us);
        Self { at_us, text, point, focus, hide, button, your_move, begin_us, question, exercise }
    }
}

impl WrittenQuestion {
    fn split(self) -> (Question, Vec<String>) {
        let (mut answers, mut all_known_as) = (Vec::new(), vec![self.known_as]);
        for WrittenAnswer { text, known_as, condition, .. } in self.answers {
            answers.push(PossibleOutcome { text, condition });
            all_known_as.push(known_as);
        }
        (Question { text: self.text, answers, because: self.because }, all_known_as)
    }

    fn join(question: Question, staging: &StepStaging) -> Self {
        let mut all_known_as = staging.known_as.iter().cloned();
        let mut next = || all_known_as.next().unwrap_or_default();
        let (known_as, mut answers) = (next(), Vec::new());
        for PossibleOutcome { text, condition } in question.answers {
            let mistake = staging.mistake(answers.len()).map(str::to_owned);
            answers.push(WrittenAnswer { text, known_as: next(), condition, mistake });
        }
        Self { text: question.text, known_as, answers, because: question.because }
    }
}

impl WrittenExercise {
    fn split(self) -> (Exercise, TaskRules) {
        let Self {
            text,
            interventions_max,
            goal,
            using,
            start_us,
            within_us,
            hint,
            mistakes,
            shows,
        } = self;
        let WrittenGoal { nodes_max, down, up, settle_us, in_script, .. } = goal;
        let WrittenGoal { broken, role, nodes, waiting_us, all_up, .. } = goal;
        let goal = Goal { broken, role, nodes, waiting_us, all_up };
        let rules = TaskRules {
            using,
            start_us,
            within_us,
            hint,
            mistakes,
            shows,
            nodes_max,
            down,
            up,
            settle_us,
            in_script,
        };
        (Exercise { text, interventions_max, goal }, rules)
    }

    fn join(exercise: Exercise, rules: TaskRules) -> Self {
        let Exercise { text, interventions_max, goal } = exercise;
        let Goal { broken, role, nodes, waiting_us, all_up } = goal;
        let TaskRules {
            using,
            start_us,
            within_us,
            hint,
            mistakes,
            shows,
            nodes_max,
            down,
            up,
            settle_us,
            in_script,
        } = rules;
        let goal = WrittenGoal {
            broken,
            role,
            nodes,
            waiting_us,
            all_up,
            nodes_max,
            down,
            up,
            settle_us,
            in_script,
        };
        Self { text, interventions_max, goal, using, start_us, within_us, hint, mistakes, shows }
    }
}
