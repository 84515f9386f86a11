//! Plays an action and what follows from it. An `at` line can interrupt that at any moment, so it
//! is played in phases, and can go on later.

use super::actions::inputs_of;
use super::actor_lines;
use super::effects::Effect;
use super::judging::{self, Tense};
use super::moves::{Move, Round};
use super::stage::{PAUSE, Stage, timers};
use super::traffic::Traffic;
use crate::base::limits::WAIT_MAX;
use crate::base::report::{Remark, RemarkKind};
use crate::reading::conditions::Condition;
use crate::reading::statement::Action;
use faultline_kernel::{Span, Time};

/// So many pieces of work follow one line at most, because some nodes always find more.
const WORK_STEPS_MAX: usize = 50;

/// A line whose messages may still be travelling.
pub(super) struct Underway<'a> {
    pub(super) own: Move<'a>,
    pub(super) traffic: Traffic<'a>,
    pub(super) wait: Option<Wait<'a>>,
    effect: Effect<'a>,
    /// How many of its phases have begun, and how many pieces of work after them.
    phases: u64,
    work_steps: usize,
    round: Option<Round>,
}

/// What a line waits for.
#[derive(Clone, Copy)]
pub(super) enum Wait<'a> {
    Until(Time),
    For { line: usize, condition: &'a Condition, start: Time, has_waited: bool },
}

impl<'a> Wait<'a> {
    pub(super) fn for_condition(line: usize, condition: &'a Condition, now: Time) -> Self {
        Self::For { line, condition, start: now + PAUSE, has_waited: false }
    }
}

impl<'a> Underway<'a> {
    /// A line that has not done anything yet.
    pub(super) fn new(own: Move<'a>, stage: &Stage<'_>) -> Self {
        let (traffic, effect) = (Traffic::new(own.line, &own.fates, stage), Effect::default());
        Self { own, traffic, wait: None, effect, phases: 0, work_steps: 0, round: None }
    }

    /// Schedules the action of a line while the timers are stopped.
    pub(super) fn begin(&mut self, stage: &mut Stage<'_>) -> Result<(), Remark> {
        let (at, line, traffic) = (stage.now + PAUSE, self.own.line, &mut self.traffic);
        let at_line = |text| Remark::error(line, text);
        self.effect = Effect::of(self.own.action.map(Action::plain), stage).map_err(at_line)?;
        match self.own.action {
            None => traffic.schedule(Time::ZERO, timers(false)),
            Some(Action::Deliver(selection)) => {
                traffic.deliver(stage, selection).map_err(at_line)?;
            }
            Some(Action::Wait(span)) => {
                traffic.schedule(at, timers(true));
                traffic.schedule(at + *span, timers(false));
            }
            Some(Action::WaitUntil(condition)) => {
                self.wait = Some(Wait::for_condition(line, condition, stage.now));
            }
            Some(Action::ByActor(line)) => actor_lines::prepare(stage, traffic, line)?,
            Some(Action::Partners { .. } | Action::Rounds(_)) => {}
            Some(action) => {
                for input in inputs_of(stage, action).map_err(at_line)? {
                    traffic.schedule(at, input);
                }
            }
        }
        Ok(())
    }

    /// Plays on, and returns whether the line has ended before the next `at`. With stopped timers,
    /// it ends when the nodes are at rest.
    pub(super) fn proceed(&mut self, stage: &mut Stage<'_>) -> Result<bool, Remark> {
        if !self.await_end(stage)? {
            return Ok(false);
        }
        self.wait = None;
        if stage.runs_freely {
            return Ok(true);
        }
        while self.traffic.settle(stage)? {
            if !self.begin_phase(stage)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Schedules what follows once the nodes are at rest, and returns whether there is anything.
    fn begin_phase(&mut self, stage: &mut Stage<'_>) -> Result<bool, Remark> {
        if let Some(round) = self.round.take() {
            self.own.check_round(stage, &round)?;
        }
        self.phases += 1;
        match self.own.action {
            Some(Action::ByActor(line)) if self.phases == 1 => {
                actor_lines::start(stage, &mut self.traffic, line)?;
            }
            Some(Action::Partners { .. }) if self.phases == 1 => self.begin_round(stage)?,
            Some(Action::Rounds(count)) if self.phases <= *count => self.begin_round(stage)?,
            Some(Action::At(..)) => return Ok(false),
            _ => {
                let work = actor_lines::next_work(stage);
                let Some((at, input)) = work.filter(|_| self.work_steps < WORK_STEPS_MAX) else {
                    return Ok(false);
                };
                self.work_steps += 1;
                self.traffic.schedule(at, input);
            }
        }
        Ok(true)
    }

    fn begin_round(&mut self, stage: &mut Stage<'_>) -> Result<(), Remark> {
        for input in self.round.insert(self.own.round(stage)?).inputs.drain(..) {
            self.traffic.schedule(stage.now + PAUSE, input);
        }
        Ok(())
    }

    /// Returns whether the wait, if there is one, has ended before the next `at`.
    fn await_end(&mut self, stage: &mut Stage<'_>) -> Result<bool, Remark> {
        match &mut self.wait {
            None => Ok(true),
            Some(Wait::Until(time)) if stage.horizon.excludes(*time) => Ok(false),
            Some(Wait::Until(time)) => self.traffic.play_until(stage, *time).map(|()| true),
            Some(Wait::For { line, condition, start, has_waited }) => {
                wait_for(stage, &mut self.traffic, (*line, condition), *start, has_waited)
            }
        }
    }

    /// Checks that a line which has come to rest has done what it says, and returns the warnings.
    pub(super) fn finish(self, stage: &mut Stage<'_>) -> Result<Vec<Remark>, Remark> {
        let line = self.own.line;
        let at_line = |text| Remark::error(line, text);
        if let Some(Action::ByActor(actor)) = self.own.action {
            actor_lines::check_outcome(stage, actor).map_err(at_line)?;
        }
        let warning = self.effect.check(stage).map_err(at_line)?;
        let warning = warning.map(|text| Remark::new(line, RemarkKind::Warning, text));
        Ok(warning.into_iter().chain(self.traffic.finish(stage)?).collect())
    }
}

fn wait_for(
    stage: &mut Stage<'_>,
    traffic: &mut Traffic<'_>,
    (line, condition): (usize, &Condition),
    start: Time,
    has_waited: &mut bool,
) -> Result<bool, Remark> {
    let tense = if line < stage.plain_waits_from { Tense::Present } else { Tense::SoFar };
    while let Some(truth) =
        judging::objection(stage, condition, tense).map_err(|it| Remark::error(line, it))?
    {
        if !std::mem::replace(has_waited, true) && !stage.runs_freely {
            traffic.schedule(start, timers(true));
        }
        let Some(next) = traffic.next_due(stage).filter(|next| next.since(start) <= WAIT_MAX)
        else {
            let truth = judging::doubt(stage, condition).unwrap_or(truth);
            let seconds = WAIT_MAX.0 / 1_000_000;
            return Err(Remark::error(
                line,
                format!("this does not happen within {seconds} s: {truth}"),
            ));
        };
        if stage.horizon.excludes(next) {
            return Ok(false);
        }
        if let Err(error) = traffic.play_instant(stage, next) {
            let truth = judging::doubt(stage, condition).unwrap_or(truth);
            return Err(Remark { text: [&error.text, " (", &truth, ")"].concat(), ..error });
        }
    }
    if let Some(reason) = judging::doubt(stage, condition) {
        stage.verdicts.push(judging::uncheckable(line, &reason));
    }
    if let Ok(Some(truth)) = judging::objection(stage, condition, Tense::SoFar) {
        let text = ["the wait ends here because it goes by what the nodes show, but ", &truth];
        stage.verdicts.push(Remark::new(line, RemarkKind::Warning, text.concat()));
    }
    if *has_waited && !stage.runs_freely {
        traffic.schedule(stage.now + Span(1), timers(false));
    }
    Ok(true)
}
