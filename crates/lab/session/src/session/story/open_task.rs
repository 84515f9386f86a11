//! An open task: its script checks the goal, and may have solutions to show and a slider.

use super::Story;
use crate::Command;
use crate::session::{Session, saved};
use faultline_kernel::{NodeId, Time, Unit};
use faultline_scenario::catalogue::node_knobs::holding_node;
use faultline_scenario::script::feedback::Feedback;
use faultline_scenario::script::stored;
use faultline_scenario::words::{plain, say_if_known, say_parts};
use faultline_scenario::{Action, Error, Input, Scenario};
use faultline_script::{GESTURE, Plan, Verdict};
use faultline_sim::ScheduledInput;
use serde_json::Value;
use std::cell::OnceCell;

/// The inputs of the run that was checked last, and what the script says about it.
#[derive(Clone, Default)]
pub(super) struct CheckedRun {
    inputs: Vec<ScheduledInput<Value>>,
    verdict: Option<Verdict>,
    /// It is made only when a failure or a solution is shown.
    pub(super) feedback: OnceCell<Option<Feedback>>,
}

/// The slider of a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Slider {
    /// The name of its knob.
    pub label: String,
    /// Its lowest value.
    pub min: u64,
    /// Its highest value.
    pub max: u64,
    /// Its value in the run that is shown.
    pub value: u64,
    /// That value with its unit, or its name.
    pub text: String,
    /// The same for each value from the lowest on, if they have buttons instead of a slider.
    pub buttons: Vec<String>,
}

/// Plays the script with this value of the slider, and watches the run from the task on.
/// [`Command::ReturnToStory`] brings the story's own run back.
///
/// # Errors
/// If there is no such value, or the script cannot be played with it. Nothing has changed then.
pub fn slide(session: &mut Session, value: u64) -> Result<(), Error> {
    let slider = session.story().plan_of_task().and_then(|plan| plan.slider.as_ref());
    let slider = slider.filter(|slider| (slider.min..=slider.max).contains(&value));
    let (slider, text) = slider
        .zip(session.timeline.opened_scenario().script())
        .ok_or_else(|| Error::new("the task has no slider with this value"))?;
    let scenario = (stored::player()?.with_setting)(text, &slider.knob, value)?;
    let open_us = scenario.steps.get(session.story().current_step()).map(|step| step.at_us);
    let mut changed = Session::open(Scenario { open_us, ..scenario })?;
    changed.catch_up();
    changed.tell_story();
    changed.reader.progress.skip_until(changed.timeline.now());
    changed.apply(Command::Intervene(Input::Timers { on: true }))?;
    if changed.story().sets_task() {
        changed.play(false);
    }
    let mut before = session.give_way_to(changed);
    let own = before.before_slider.take().unwrap_or_else(|| Box::new(before));
    session.reader.first_slider_value = own.story().slider().map(|slider| slider.value);
    session.before_slider = Some(own);
    Ok(())
}

/// Narrows the requests and the timeouts among a node's actions to those that solutions and
/// mistakes use, at any node of its class. Their order does not tell which is right.
pub fn narrow_actions(session: &Session, node: NodeId, actions: &mut Vec<Action>) {
    let plan = session.story().plan_of_task().into_iter();
    let attempts = plan.flat_map(|plan| plan.solutions.iter().chain(&plan.mistakes));
    let used = attempts.flatten().map(|(_, input)| input);
    let timers = Vec::from_iter(used.clone().filter_map(Input::fired_timer));
    actions.retain(|it| {
        timers.is_empty() || it.input.fired_timer().is_none_or(|id| timers.contains(&id))
    });
    let is_request = |input: &Input| matches!(input, Input::Request { .. });
    let sample = actions.iter().position(|action| is_request(&action.input));
    let Some(index) = sample.filter(|_| used.clone().any(is_request)) else { return };
    let sample = actions.remove(index);
    let members = session.timeline.branch_run().play.run.view().members();
    let class = |node: NodeId| members.get(node.index()).map(|member| member.class);
    let first = actions.len();
    for input in used {
        let Input::Request { node: asked, request, .. } = input else { continue };
        let input = Input::request(node, request.clone());
        if class(*asked) == class(node) && actions.iter().all(|known| known.input != input) {
            let label = request.as_ref().and_then(|it| session.story().request_texts(node, it));
            let label = label.map_or(sample.label.clone(), |(short, long)| short.unwrap_or(long));
            let place = first + actions[first..].partition_point(|known| known.label <= label);
            actions.insert(place, Action { label, input });
        }
    }
}

impl<'a> Story<'a> {
    /// The slider of the task that the reader works on, if it has one.
    #[must_use]
    pub fn slider(self) -> Option<Slider> {
        let &faultline_script::Slider { ref knob, min, max, value, has_buttons, .. } =
            self.plan_of_task()?.slider.as_ref()?;
        let (label, names) = self.timeline.protocol_entry().label_and_values(knob);
        let name = |value: u64| names.iter().find(|it| it.1 == value).map(|it| it.0.clone());
        let unit = self.timeline.protocol_entry().knobs.iter().find(|it| it.id == knob)?.unit;
        let text = |value: u64| match unit {
            _ if has_buttons && holding_node(self.timeline.protocol(), knob).is_some() => {
                match value {
                    0 => plain("word-nothing"),
                    _ => self.timeline.names().of(NodeId(value as u32 - 1)),
                }
            }
            Unit::Switch => plain(if value == 0 { "task-slider-off" } else { "task-slider-on" }),
            Unit::Millis => faultline_scenario::words::span(faultline_kernel::Span::millis(value)),
            Unit::Count => name(value).unwrap_or(value.to_string()),
        };
        let buttons = if has_buttons { (min..=max).map(text).collect() } else { Vec::new() };
        Some(Slider { label, min, max, value, text: text(value), buttons })
    }

    /// Whether the reader has reached an open task.
    pub(in crate::session) fn is_in_open_task(self) -> bool {
        self.step_of_task().is_some_and(|step| {
            self.timeline.opened_scenario().has_open_task(step)
                && self.reader.progress.steps[step].at_us <= self.timeline.now()
        })
    }

    /// Whether the reader works on a task of a script. Each move then takes a moment, so that the
    /// same moves give the same run whether or not the task has a solution.
    pub(in crate::session) fn has_timed_gestures(self) -> bool {
        let is_set =
            |step| !self.timeline.opened_scenario().has_open_task(step) || self.is_in_open_task();
        self.timeline.opened_scenario().script().is_some()
            && self.step_of_task().is_some_and(is_set)
    }

    pub(super) fn plan_of_task(self) -> Option<&'a Plan> {
        if self.is_in_open_task() { self.plan() } else { None }
    }

    /// What the script says about the run after the `last` move so far. `None` if the task is that
    /// of a scenario file.
    pub(super) fn verdict(self, step: usize, last: Time) -> Option<Verdict> {
        let (_, player) = self.timeline.opened_scenario().script().zip(stored::player().ok())?;
        let (mut checked, inputs) =
            (self.reader.checked.borrow_mut(), self.timeline.inputs_until_now());
        if checked.inputs != inputs {
            let mut scenario = saved::scenario_until_now(self.timeline);
            let later = self.timeline.branch_run().play.inputs().into_iter().skip(inputs.len());
            scenario.inputs.extend(later.filter(|planned| planned.after.is_none()));
            let verdict = (player.verdict)(&scenario, step, last);
            *checked = CheckedRun { inputs, verdict, feedback: OnceCell::new() };
        }
        checked.verdict.or(self
            .timeline
            .opened_scenario()
            .has_open_task(step)
            .then_some(Verdict::Unchecked))
    }

    /// The time of the task's step, as long as only the reader's gestures have taken any time.
    pub(super) fn time_of_resting_task(self) -> Option<Time> {
        let at = self.reader.progress.steps.get(self.current_step())?.at_us;
        let rests = || self.timeline.now().since(at).0 <= GESTURE.0 * self.interventions() as u64;
        (self.is_in_open_task() && rests()).then_some(at)
    }

    /// Whether the task is not done, and has a solution.
    pub(in crate::session) fn can_show_solution(self) -> bool {
        let has_one = |plan: &Plan| {
            !plan.solutions.is_empty() || plan.slider.iter().any(|it| !it.solutions.is_empty())
        };
        !self.reader.progress.task_done && self.plan_of_task().is_some_and(has_one)
    }

    /// A request in a few words, if the protocol has them, and as a sentence.
    pub(super) fn request_texts(
        self,
        node: NodeId,
        request: &Value,
    ) -> Option<(Option<String>, String)> {
        let (about, view) =
            (self.timeline.about(), self.timeline.protocol_entry().view_request(request).ok()?);
        let (kind, names) = (&about.requests[usize::from(view.kind)], self.timeline.names());
        let mut arguments =
            vec![("client", plain("task-client").into()), ("node", names.node(node))];
        let values = kind.args.iter().zip(view.args);
        arguments.extend(values.map(|(name, value)| (*name, names.argument(about.id, value))));
        let say = |form| say_if_known(&[about.id, "request", kind.id, form], &arguments);
        let short = say("action").or_else(|| say("short"));
        let sentence = say_parts(&[about.id, "request", kind.id], &arguments);
        Some((short, sentence))
    }
}
