//! Stops the run where the next `at` line wants it, and applies actions while the timers run.

use super::actions::inputs_of;
use super::moves::Move;
use super::stage::{Stage, timers};
use super::{actor_lines, direct};
use crate::base::report::Remark;
use crate::base::wording::time_text;
use crate::reading::ReadLine;
use crate::reading::direct::Direct;
use crate::reading::statement::{Action, ActorLine, Statement};
use crate::reading::timing::Instant;
use faultline_kernel::{Span, Time};
use faultline_sim::{EventKind, Input};
use serde_json::Value;

/// How far the `at` lines below let the run be played.
#[derive(Clone, Copy, Default)]
pub(super) struct Horizon {
    /// The time of the next action's line, if that begins with `at`.
    pub(super) next: Option<Time>,
    /// The first action with a time, if only times come before it.
    pub(super) action: Option<Instant>,
}

impl Horizon {
    /// The horizon that these lines give. It leaves out a time that goes backwards.
    pub(super) fn of(lines: &[ReadLine], mut earliest: Time) -> Self {
        let mut horizon = Self::default();
        for line in lines {
            match &line.statement {
                Ok(Statement::Action(Action::At(instant, action))) if instant.time >= earliest => {
                    earliest = instant.time;
                    if *horizon.next.get_or_insert(earliest) < earliest {
                        break;
                    }
                    if action.is_some() {
                        return Self { action: Some(*instant), ..horizon };
                    }
                }
                Ok(Statement::Action(_)) => break,
                _ => {}
            }
        }
        horizon
    }

    /// The horizon of an action that is about to happen.
    pub(super) fn at(instant: Instant) -> Self {
        Self { next: Some(instant.time), action: Some(instant) }
    }

    /// Whether an `at` line comes before the end of this instant.
    pub(super) fn excludes(self, time: Time) -> bool {
        self.next.is_some_and(|next| next < time) || self.action.is_some_and(|it| it.time <= time)
    }
}

impl Stage<'_> {
    /// Plays what comes before an action: earlier times, and then the inputs that are due, or as
    /// many steps as its line says.
    pub(super) fn approach(&mut self, Instant { time, step }: Instant) -> Result<(), String> {
        while time > Time::ZERO && self.step(time - Span(1))? {}
        let comes_first = |stage: &Self| {
            let done = stage.world().steps_at(time);
            let pending = stage.inputs[stage.run.inputs_done()..].iter();
            let mut waits =
                pending.take_while(|it| it.at <= time).map(|it| it.input.yielded_steps());
            match step {
                Some(wanted) => done < wanted,
                None => waits.find(|it| it.is_none_or(|steps| steps > done)) == Some(None),
            }
        };
        while comes_first(self) && self.step(time)? {}
        self.now = time;
        Ok(())
    }

    /// Applies the action of a line at the instant that was approached, and returns its inputs.
    pub(super) fn perform(
        &mut self,
        own: &Move<'_>,
        step: Option<u32>,
    ) -> Result<Vec<Input<Value>>, Remark> {
        let at_line = |text| Remark::error(own.line, text);
        let Some(action) = own.action.map(Action::untimed) else { return Ok(Vec::new()) };
        self.take_turn(action, step).map_err(at_line)?;
        let inputs = match action {
            Action::Rounds(2..) => {
                Err("rounds follow by themselves while timers run; write “wait”".to_owned())
            }
            Action::Rounds(_) | Action::Partners { .. } => Ok(own.round(self)?.inputs),
            Action::ByActor(line) => return self.perform_all(line).map_err(at_line),
            Action::Direct(_) | Action::Deliver(_) => {
                return direct::perform(self, action).map_err(at_line);
            }
            action => inputs_of(self, action),
        };
        inputs.and_then(|inputs| self.apply_all(inputs)).map_err(at_line)
    }

    fn perform_all(&mut self, line: &ActorLine) -> Result<Vec<Input<Value>>, String> {
        actor_lines::check_start(self, line)?;
        let mut all = Vec::new();
        for action in &line.actions {
            // Two timeouts would be one, unless the first has run out.
            if all.last().is_some_and(Input::fires_timer) {
                while self.step(self.now)? {}
            }
            let inputs = actor_lines::inputs(self, line, action)?;
            all.extend(self.apply_all(inputs)?);
        }
        Ok(all)
    }

    /// Checks the step that a line names, and starts what its action needs.
    fn take_turn(&mut self, action: &Action, wanted: Option<u32>) -> Result<(), String> {
        let (now, steps) = (self.now, self.world().steps_at(self.now));
        match wanted {
            Some(wanted) if wanted > steps => {
                return Err(format!(
                    "{} has no step {wanted}; its last is {steps}",
                    time_text(now)
                ));
            }
            Some(wanted) if wanted < steps => {
                return Err(format!(
                    "time cannot go backwards: the lines above have reached step {steps}"
                ));
            }
            _ => {}
        }
        if self.world().has_stopped_timers() {
            self.apply(timers(true))?;
        }
        let is_at_node = matches!(
            action.plain(),
            Action::Request { .. }
                | Action::TimeOut { .. }
                | Action::Fault(..)
                | Action::Direct(Direct::Timer { .. })
                | Action::Rounds(_)
                | Action::Partners { .. }
        );
        if now == Time::ZERO && is_at_node { self.start_nodes() } else { Ok(()) }
    }

    /// An input at a node waits for this by itself, so it need not yield.
    fn start_nodes(&mut self) -> Result<(), String> {
        let boots = |stage: &Self| {
            let events = stage.run.log().iter_from(0);
            events.filter(|it| it.kind() == EventKind::Boot && it.begins_step()).count()
        };
        while boots(self) < self.cast.names.len() && self.step(Time::ZERO)? {
            self.last_input = (Time::ZERO, self.world().steps_at(Time::ZERO));
        }
        Ok(())
    }

    fn apply_all(&mut self, inputs: Vec<Input<Value>>) -> Result<Vec<Input<Value>>, String> {
        if inputs.is_empty() {
            return Err("there is nothing that this line could act on".to_owned());
        }
        inputs.iter().try_for_each(|input| self.apply(input.clone())).map(|()| inputs)
    }

    /// Lets an input act next. If other events have come since the last input, it yields to them.
    pub(super) fn apply(&mut self, input: Input<Value>) -> Result<(), String> {
        let (now, mut index) = (self.now, self.run.inputs_done());
        let steps = self.world().steps_at(now);
        if steps > 0 && self.last_input != (now, steps) {
            self.insert(index, now, Input::Yield { steps })?;
            index += 1;
        }
        self.insert(index, now, input)?;
        while self.run.inputs_done() <= index && self.step(now)? {}
        Ok(())
    }
}
