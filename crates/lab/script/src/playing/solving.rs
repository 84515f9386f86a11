//! Checks an open task: each solution is done as a reader would do it, and has to reach the goal.

mod examples;

use super::attempt::{Attempt, Watch, task_lines};
use super::gestures::gestures;
use super::judging::Tense;
use super::stage::timers;
use super::{Player, judging};
use crate::base::limits::SOLUTIONS_MAX;
use crate::base::plan::{Plan, Slider};
use crate::base::report::{Remark, RemarkKind};
use crate::reading::solutions::{Solution, with_setting};
use crate::reading::statement::{Action, Statement, StoryLine};
use crate::reading::{self, ReadLine, Script};
use faultline_kernel::{Span, Time};
use faultline_sim::Input;
use serde_json::Value;

/// The open task of a script that was played to its end.
pub(super) struct Task<'a> {
    script: &'a Script<'a>,
    scenario: &'a Value,
    /// Its table in the scenario.
    rules: &'a Value,
    pub(super) at: Time,
    /// How long the run is watched after a move.
    watched: Span,
}

/// A solution that is being done.
struct Solver<'a> {
    task: &'a Task<'a>,
    attempt: Attempt<'a>,
    moves: Vec<(Time, Input<Value>)>,
}

/// A warning for each task that has no solution.
pub(super) fn unsolved_tasks(script: &Script<'_>) -> Vec<Remark> {
    const TEXT: &str = "nothing checks that this task can be solved; for that it needs a \
                        “solution”, and has to end the script";
    let is_task =
        |line: &&ReadLine| matches!(line.statement, Ok(Statement::Story(StoryLine::Task(_))));
    let tasks = script.lines.iter().rev().filter(is_task);
    let unsolved = tasks.skip(usize::from(!script.solutions.is_empty()));
    unsolved.map(|line| Remark::new(line.number, RemarkKind::Warning, TEXT.to_owned())).collect()
}

impl<'a> Task<'a> {
    pub(super) fn of(script: &'a Script<'a>, scenario: &'a Value) -> Option<Self> {
        let mut steps = scenario["steps"].as_array()?.iter();
        let step = steps.rfind(|step| step["exercise"]["goal"]["in_script"] == true)?;
        let (rules, at) = (&step["exercise"], Time(step["at_us"].as_u64()?));
        Some(Self { script, scenario, rules, at, watched: Span(rules["within_us"].as_u64()?) })
    }

    /// Adds the solutions that hold to the plan, and returns what there is to say about all.
    pub(super) fn check(&self, plan: &mut Plan) -> Vec<Remark> {
        let mut remarks = Vec::from_iter(self.doubt());
        plan.slider = task_lines(self.script, 0).into_iter().find_map(|(_, line)| match line {
            StoryLine::Slider(slider) => Some(slider.clone()),
            _ => None,
        });
        for (index, solution) in self.script.solutions.iter().enumerate() {
            let outcome = match &mut plan.slider {
                _ if index >= SOLUTIONS_MAX => {
                    let text = format!("a task has at most {SOLUTIONS_MAX} solutions");
                    Err(Remark::error(solution.line, text))
                }
                Some(slider) => {
                    let solve =
                        &mut |task: &Task<'_>| task.solve(solution, true, &mut remarks).map(drop);
                    let value = self.slide(slider, solution, solve);
                    value.map(|value| slider.solutions.push(value))
                }
                None => self.solve(solution, false, &mut remarks).map(|it| plan.solutions.push(it)),
            };
            let holds = Remark::new(solution.line, RemarkKind::Holds, String::new());
            remarks.push(outcome.err().unwrap_or(holds));
        }
        self.check_mistakes(plan, &mut remarks);
        remarks
    }

    /// Finds a goal that cannot be checked, or that needs no reader.
    fn doubt(&self) -> Option<Remark> {
        let lines = task_lines(self.script, 0);
        let number = lines.first()?.0;
        let idle = match self.start(true).and_then(|mut idle| idle.watch().map(|()| idle)) {
            Ok(idle) => idle.attempt,
            Err(text) => return Some(Remark::error(number, text)),
        };
        for (number, line) in lines {
            if let StoryLine::Goal(goal) = line
                && let Some(reason) = judging::doubt(&idle.stage, &goal.condition)
            {
                return Some(judging::uncheckable(number, &reason));
            }
        }
        if idle.lacks.is_some() {
            return self.part_met_by_past();
        }
        let text = "the run reaches this goal even if the reader changes nothing".to_owned();
        Some(Remark::new(number, RemarkKind::Warning, text))
    }

    /// Finds a part of the goal that asks for something that a node has done before the task.
    fn part_met_by_past(&self) -> Option<Remark> {
        let mut stage = self.start(false).ok()?.attempt.stage;
        let (number, _) = task_lines(self.script, 0).into_iter().find(|(_, line)| {
            matches!(line, StoryLine::Goal(goal) if goal.condition.is_about_event()
                && judging::objection(&mut stage, &goal.condition, Tense::SoFar) == Ok(None))
        })?;
        let text = "this has happened before the task, so it asks nothing of the reader";
        Some(Remark::new(number, RemarkKind::Warning, text.to_owned()))
    }

    /// The run at the task. If it `runs_alone`, its only move is to let the timers run.
    fn start(&self, runs_alone: bool) -> Result<Solver<'_>, String> {
        let mut scenario = self.scenario.clone();
        // A reader's branch keeps a plan that never stops the timers.
        if let Some(inputs) = scenario["inputs"].as_array_mut()
            && inputs.iter().any(|input| input["do"] == "timers")
        {
            inputs.retain(|input| input["at_us"].as_u64() <= Some(self.at.0));
        }
        let watch = Watch { later_tasks: 0, set_at: self.at, from: self.at };
        let attempt = Attempt::new(self.script, self.script.cast.lab.start(&scenario)?, watch)?;
        let mut solver = Solver { task: self, attempt, moves: Vec::new() };
        if runs_alone {
            solver.intervene(timers(true))?;
        }
        Ok(solver)
    }

    /// Makes the moves of a solution or an example.
    fn perform(
        &self,
        solution: &Solution,
        has_slider: bool,
        remarks: &mut Vec<Remark>,
    ) -> Result<Solver<'_>, Remark> {
        let refuse = |text| Remark::error(solution.line, text);
        let mut solver = self.start(has_slider).map_err(refuse)?;
        for ReadLine { number, statement, .. } in &solution.lines {
            let at_line = |text: String| Remark::error(*number, text);
            match statement.as_ref().map_err(|text| at_line(text.clone()))? {
                Statement::Expect(condition) => {
                    solver.watch().map_err(at_line)?;
                    remarks.push(judging::expect(&mut solver.attempt.stage, *number, condition)?);
                }
                Statement::Setting if has_slider => {}
                _ if has_slider => return Err(at_line("this task has only its slider".to_owned())),
                statement => solver.follow(statement).map_err(at_line)?,
            }
        }
        Ok(solver)
    }

    fn solve(
        &self,
        solution: &Solution,
        has_slider: bool,
        remarks: &mut Vec<Remark>,
    ) -> Result<Vec<(Time, Input<Value>)>, Remark> {
        let mut solver = self.perform(solution, has_slider, remarks)?;
        solver.finish().map_err(|text| Remark::error(solution.line, text))?;
        let Some(truth) = &solver.attempt.lacks else {
            remarks.extend(
                solver.relapse().map(|it| Remark::new(solution.line, RemarkKind::Warning, it)),
            );
            return Ok(solver.moves);
        };
        let text = ["this does not reach the goal: ", truth].concat();
        Err(Remark::new(solution.line, RemarkKind::Fails, text))
    }

    /// Plays the whole script again, with the value that a solution sets, and checks its task.
    /// Returns that value.
    fn slide(
        &self,
        slider: &Slider,
        solution: &Solution,
        check: &mut dyn FnMut(&Task<'_>) -> Result<(), Remark>,
    ) -> Result<u64, Remark> {
        let (lab, Slider { knob, min, max, .. }) = (self.script.cast.lab, slider);
        let setting = solution.setting.as_ref();
        let Some(&(_, value)) = setting.filter(|it| it.0 == *knob && (*min..=*max).contains(&it.1))
        else {
            let text = format!("write “set {knob} = N” here, with a value from {min} to {max}");
            return Err(Remark::error(solution.line, text));
        };
        let refuse = |error: Remark| {
            Remark::error(solution.line, ["with this value, ", &error.text].concat())
        };
        let text = with_setting(lab, &self.script.text, knob, value).unwrap_or_default();
        let script = reading::read(lab, &text).map_err(refuse)?;
        let (outcome, _) = Player::play(&script, script.lines.len()).map_err(refuse)?;
        let task = outcome.scenario.as_ref().and_then(|scenario| Task::of(&script, scenario));
        let task = task.ok_or_else(|| Remark::error(solution.line, "this leaves no task"))?;
        check(&task).map(|()| value)
    }
}

impl Solver<'_> {
    fn follow(&mut self, statement: &Statement) -> Result<(), String> {
        if let Statement::Action(Action::Wait(span)) = statement {
            let deadline = self.deadline().ok_or("time stands still until the first move")?;
            return self.attempt.watch(deadline.min(self.attempt.stage.now + *span));
        }
        gestures(&mut self.attempt.stage, statement)?.into_iter().try_for_each(|it| self.make(it))
    }

    fn make(&mut self, input: Input<Value>) -> Result<(), String> {
        self.admit(&input)?;
        let is_request = matches!(input, Input::Request { .. });
        self.intervene(input)?;
        // The page does the same, to show the answer.
        if is_request { self.watch() } else { Ok(()) }
    }

    fn admit(&self, input: &Input<Value>) -> Result<(), String> {
        let rules = self.task.rules;
        let kind = self.task.script.cast.lab.input_kind(input).unwrap_or_default();
        if self.attempt.lacks.is_none() {
            return Err("the goal is reached before all of these moves are made".to_owned());
        }
        if rules["using"].as_array().is_some_and(|kinds| kinds.iter().all(|it| it != kind)) {
            return Err("the task's line “using” does not allow this".to_owned());
        }
        match rules["interventions_max"].as_u64() {
            Some(max) if self.moves.len() as u64 >= max => {
                Err(format!("this is move {}, and the task allows only {max}", max + 1))
            }
            _ => Ok(()),
        }
    }

    fn intervene(&mut self, input: Input<Value>) -> Result<(), String> {
        self.moves.push((self.attempt.stage.now, input.clone()));
        self.attempt.intervene(&input)
    }

    fn deadline(&self) -> Option<Time> {
        self.moves.last().map(|(at, _)| *at + self.task.watched)
    }

    /// A warning if the goal that was just reached stops holding while the run is watched.
    fn relapse(&mut self) -> Option<String> {
        let (reached, deadline) = (self.attempt.stage.now, self.deadline()?);
        let truth = self.attempt.relapse(deadline)?;
        let millis = self.attempt.stage.now.since(reached).0.div_ceil(1_000);
        Some(format!(
            "this reaches the goal, but {millis} ms later {truth}; say how long the goal has to \
             hold, as in “goal … for 200ms”, or shorten the time after “within”"
        ))
    }

    /// Watches the run for as long as the goal counts.
    fn finish(&mut self) -> Result<(), String> {
        self.watch()?;
        self.moves.last().map_or(Ok(()), |(at, _)| self.attempt.watch(*at + self.attempt.horizon))
    }

    /// What *Run and watch* does.
    fn watch(&mut self) -> Result<(), String> {
        self.deadline().map_or(Ok(()), |deadline| self.attempt.watch(deadline))
    }
}
