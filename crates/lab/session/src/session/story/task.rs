//! The task that the reader works on: which one it is, and whether it is done.
//!
//! An intervention stops the run, so the pace of the reader's clicks does not matter. While the run
//! plays, the goal is checked after every step in which it can come true, at any tempo.

use super::Story;
use super::open_task::Slider;
use crate::run::input_sentences::input_text;
use crate::session::goals::wait_left;
use crate::session::goals::{goal_lacks, surplus_in_role};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::Task;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::script::feedback::Feedback;
use faultline_scenario::words::{plain, say};
use faultline_script::Verdict;
use faultline_sim::{Condition, Input};

/// For how long a run is watched after the last intervention, beyond the times that the goal names,
/// unless the task has its own limit.
const WATCHED: Span = Span::millis(3_000);

/// The task that the reader works on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TaskView {
    /// The index of the step that sets it. It is a later one than the current step if the reader
    /// has gone back for it.
    pub step: usize,
    /// What to do.
    pub text: String,
    /// How many interventions are left, if there is a limit.
    pub interventions_left: Option<usize>,
    /// The kinds of input that the reader may use; all if it is empty.
    pub using: Vec<String>,
    /// The earlier moment at which it starts, if it has one.
    pub start: Option<Time>,
    /// How it stands.
    pub state: TaskState,
    /// Why it is not done, or what it has shown. Empty as long as the run is watched.
    pub explanation: String,
    /// What can be said without the author's help, if the explanation has relied on it.
    pub general_explanation: Option<String>,
    /// Whether the goal is not reached yet, but a solution may go on from here.
    pub is_halfway: bool,
    /// Whether moves are left after a miss, in a task that is solved in several stages.
    pub may_go_on: bool,
    /// A hint, once an attempt has not been enough. It may be empty.
    pub hint: String,
    /// Whether its goal is in its script. Such a goal counts only while the run is watched.
    pub is_in_script: bool,
    /// Whether [`crate::Session::turn_page`] would show a solution.
    pub has_solution: bool,
    /// The moves so far, in sentences, if a solution is being shown.
    pub shown_moves: Option<String>,
    /// The slider with which it is solved, if it has one.
    pub slider: Option<Slider>,
}

impl TaskView {
    /// Whether the run was watched, and has not reached the goal.
    #[must_use]
    pub fn has_missed(&self) -> bool {
        matches!(self.state, TaskState::NotYet | TaskState::Failed)
    }

    /// Whether the reader has no intervention left, and the run has yet to show the outcome.
    #[must_use]
    pub fn awaits_only_the_run(&self) -> bool {
        self.state == TaskState::Watching && self.interventions_left == Some(0)
    }
}

/// How a task stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TaskState {
    /// The reader has not intervened.
    Open,
    /// The run has to show what comes of the interventions.
    Watching,
    /// The goal was not reached in time, and the reader may intervene again.
    NotYet,
    /// The goal was not reached with all interventions, or one of them is not allowed.
    Failed,
    /// The goal was reached.
    Done,
}

#[derive(Clone, Copy)]
struct CurrentTask<'a> {
    step: usize,
    definition: &'a Task,
}

/// What the reader has done for a task.
struct Attempt {
    interventions: usize,
    /// The first intervention that is not allowed, as an index into the inputs of the run.
    forbidden: Option<u32>,
    is_too_long: bool,
    /// From when on the goal counts, and until when the run is watched for it.
    settled: Time,
    deadline: Time,
    verdict: Option<Verdict>,
}

impl Attempt {
    fn counts(&self) -> bool {
        self.forbidden.is_none() && !self.is_too_long
    }
}

impl<'a> Story<'a> {
    /// The task that the reader works on, if there is one.
    #[must_use]
    pub fn task(self) -> Option<TaskView> {
        let task = self.current_task()?;
        let (max, attempt) = (task.definition.interventions_max, self.attempt(task));
        let made = attempt.as_ref().map_or(0, |attempt| attempt.interventions);
        let interventions_left = max.map(|max| (max as usize).saturating_sub(made));
        let shown = |text: &str| faultline_scenario::words::translated(text).to_owned();
        let deadline = attempt.as_ref().filter(|it| it.counts()).map(|it| it.deadline);
        let (state, explanation) = match attempt {
            None => (TaskState::Open, String::new()),
            Some(_) if self.reader.progress.task_done => {
                (TaskState::Done, shown(&task.definition.shows))
            }
            Some(Attempt { forbidden: Some(input), .. }) => {
                (TaskState::Failed, self.refusal(input))
            }
            Some(Attempt { is_too_long: true, .. }) => (TaskState::Failed, plain("task-too-many")),
            // A reader who plays on may still get there.
            Some(it)
                if self.playing && it.verdict.is_none()
                    || (self.timeline.now() < it.deadline && !self.run_has_ended()) =>
            {
                (TaskState::Watching, String::new())
            }
            Some(_) if interventions_left == Some(0) => (TaskState::Failed, self.reason(task)),
            Some(_) => (TaskState::NotYet, self.reason(task)),
        };
        let has_missed = matches!(state, TaskState::NotYet | TaskState::Failed);
        let feedback = deadline.filter(|_| has_missed).and_then(|it| self.feedback(it));
        let is_halfway = feedback.as_ref().is_some_and(|it| it.halfway.is_some());
        let (explanation, general_explanation) = match feedback {
            Some(Feedback { general, halfway: Some(it), .. })
            | Some(Feedback { general, authored: Some(it), .. }) => (it, Some(general)),
            Some(Feedback { general, .. }) => (general, None),
            None => (explanation, None),
        };
        let tries_again =
            self.reader.has_missed_task && self.is_in_open_task() && !self.reader.shows_solution;
        let needs_hint = has_missed && !is_halfway || tries_again && state != TaskState::Done;
        let solution = || Some(self.feedback(deadline?)?.as_solution);
        Some(TaskView {
            step: task.step,
            text: shown(&task.definition.text),
            interventions_left,
            using: task.definition.using.clone(),
            start: task.definition.start_us,
            state,
            explanation,
            general_explanation,
            is_halfway,
            may_go_on: state == TaskState::NotYet && self.has_stages(),
            hint: if needs_hint { shown(&task.definition.hint) } else { String::new() },
            is_in_script: self.timeline.opened_scenario().has_open_task(task.step),
            has_solution: self.can_show_solution(),
            shown_moves: self.reader.shows_solution.then(|| solution().unwrap_or_default()),
            slider: self.slider(),
        })
    }

    /// Whether the reader works on a task that is not done.
    #[must_use]
    pub fn sets_task(self) -> bool {
        self.current_task().is_some() && !self.reader.progress.task_done
    }

    /// Whether that task allows this kind of input.
    #[must_use]
    pub fn task_allows(self, kind: &str) -> bool {
        let allows = |using: &[String]| using.is_empty() || using.iter().any(|it| it == kind);
        self.sets_task() && self.current_task().is_some_and(|task| allows(&task.definition.using))
    }

    /// The index of the step whose task the reader works on.
    pub(in crate::session) fn step_of_task(self) -> Option<usize> {
        self.current_task().map(|task| task.step)
    }

    /// The task of the step at which the reader is, or at which the reader left the story. Or
    /// that of a later step which was reached, and which starts before that moment.
    fn current_task(self) -> Option<CurrentTask<'a>> {
        let (current, now) = (self.current_step(), self.left_at().unwrap_or(self.timeline.now()));
        let reached = self.timeline.branch_runs()[0].end().time;
        (current..self.reader.progress.steps.len()).find_map(|step| {
            let definition = self.reader.progress.task(step)?;
            let has_gone_back = definition.start_us.is_some_and(|start| start <= now)
                && self.reader.progress.steps[step].at_us <= reached
                && !self.plays_through();
            (step == current || has_gone_back).then_some(CurrentTask { step, definition })
        })
    }

    fn attempt(self, CurrentTask { step, definition }: CurrentTask<'_>) -> Option<Attempt> {
        let run = &self.timeline.branch_run().play.run;
        let moves = self.readers_moves();
        let mut own = moves.iter().map(|index| (*index as u32, &run.inputs()[*index]));
        let (last, interventions) = (own.clone().map(|(_, it)| it.at).max()?, moves.len());
        let span = |time: Time| time.since(Time::ZERO);
        let settled = last + span(definition.goal.settle_us.unwrap_or_default());
        let usual = settled + span(definition.goal.waiting_us.unwrap_or_default()) + WATCHED;
        let has_slider = self.plan_of_task().is_some_and(|plan| plan.slider.is_some());
        let allows = |input: &Input<_>| {
            if has_slider { input.switches_timers() } else { definition.allows(input) }
        };
        let deadline =
            definition.within_us.map_or(usual, |within| settled.max(last + span(within)));
        let verdict = self.verdict(step, last);
        Some(Attempt {
            interventions,
            forbidden: own.find(|(_, it)| !allows(&it.input)).map(|(number, _)| number),
            is_too_long: definition
                .interventions_max
                .is_some_and(|max| interventions > max as usize),
            settled,
            deadline: deadline.max(verdict.and_then(Verdict::reached_at).unwrap_or_default()),
            verdict,
        })
    }

    /// When the moves so far reach the goal, if a script checks it.
    pub(in crate::session) fn time_of_goal(self) -> Option<Time> {
        self.attempt(self.current_task()?)?.verdict?.reached_at()
    }

    /// What the goal lacks at this moment, in sentences.
    fn lacks(self, task: CurrentTask<'_>) -> Vec<String> {
        match self.attempt(task).and_then(|it| it.verdict) {
            Some(Verdict::Reached(time)) if time <= self.timeline.now() => Vec::new(),
            Some(Verdict::Unchecked) => vec![plain("task-unchecked")],
            Some(_) => vec![plain("task-not-reached")],
            None => self.lacks_in_file(task),
        }
    }

    /// What the goal of a scenario file lacks, which has no script to check it.
    fn lacks_in_file(self, CurrentTask { definition, .. }: CurrentTask<'_>) -> Vec<String> {
        let mut lacks = goal_lacks(self.timeline, &definition.goal);
        if let Some((role, max)) = definition.goal.role.as_ref().zip(definition.goal.nodes_max) {
            lacks.extend(surplus_in_role(self.timeline, role, max));
        }
        let world = self.timeline.branch_run().play.run.view();
        let is_down = |node: &NodeId| world.condition(*node) == Condition::Down;
        let down = world.members().iter().map(|member| member.id).filter(is_down).count();
        if let Some(wanted) = definition.goal.down.filter(|wanted| *wanted != down) {
            lacks.push(plain(if down < wanted { "task-few-down" } else { "task-many-down" }));
        }
        for node in
            definition.goal.up.iter().filter(|node| world.condition(**node) != Condition::Up)
        {
            lacks.push(say("task-not-up", &[("node", self.timeline.names().node(*node))]));
        }
        lacks
    }

    /// Whether the task of this step is done at this very moment.
    ///
    /// # Errors
    /// Why it is not, in a sentence.
    pub(in crate::session) fn check_task(self, step: usize) -> Result<(), String> {
        let task = self.current_task().filter(|task| task.step == step);
        let Some((task, attempt)) = task.and_then(|task| Some((task, self.attempt(task)?))) else {
            return Err(
                "Its first intervention is outside the time that the task allows.".to_owned()
            );
        };
        match attempt {
            Attempt { forbidden: Some(input), .. } => Err(self.refusal(input)),
            Attempt { is_too_long: true, .. } => Err(plain("task-too-many")),
            _ if self.timeline.now() < attempt.settled => {
                Err("It ends before the run has settled.".to_owned())
            }
            _ => Some(self.reason(task)).filter(|it| !it.is_empty()).map_or(Ok(()), Err),
        }
    }

    fn reason(self, task: CurrentTask<'_>) -> String {
        self.lacks(task).join(" ")
    }

    fn refusal(self, input: u32) -> String {
        let input = self.timeline.branch_run().play.input(input);
        let text =
            input.map(|input| input_text(self.timeline.about(), self.timeline.names(), &input));
        say("task-not-allowed", &[("input", text.unwrap_or_default().into())])
    }

    /// The step whose task is solved at this moment, unless that has been noted.
    pub(in crate::session) fn newly_solved_task(self) -> Option<usize> {
        if self.reader.progress.task_done || self.reader.is_replayed {
            return None;
        }
        let task = self.current_task()?;
        let counts = |it: Attempt| it.counts() && it.settled <= self.timeline.now();
        (self.attempt(task).is_some_and(counts) && self.lacks(task).is_empty()).then_some(task.step)
    }

    /// While a run is watched: the next time at which the goal can be reached, and the deadline.
    pub(in crate::session) fn next_check(self) -> Option<(Time, Time)> {
        let task = self.current_task().filter(|_| !self.reader.progress.task_done)?;
        let Attempt { settled, deadline, verdict, .. } =
            self.attempt(task).filter(Attempt::counts)?;
        let now = self.timeline.now();
        if let Some(verdict) = verdict {
            let check = verdict.reached_at().unwrap_or(deadline);
            // A solution that is shown has further moves, after which the goal is checked anew.
            let run = &self.timeline.branch_run().play.run;
            let next = run.inputs().get(run.view().inputs_done()).map_or(TIME_MAX, |it| it.at);
            return Some((
                if now < deadline { check.min(next).max(now) } else { TIME_MAX },
                deadline,
            ));
        }
        let wait_left = wait_left(self.timeline, &task.definition.goal);
        let earliest = Some(settled.max(now + wait_left)).filter(|time| *time > now);
        let check = earliest.or_else(|| self.timeline.next_event_at()).unwrap_or(TIME_MAX).max(now);
        Some((if now < deadline { check.min(deadline) } else { check }, deadline))
    }
}
