//! Plays the lines that move the run, and decides when one ends and the next begins.

use super::instants::Horizon;
use super::moves::Move;
use super::stage::PAUSE;
use super::underway::{Underway, Wait};
use super::{Player, add_in_order, reader_moves, start};
use crate::base::report::{Line, Remark, RemarkKind};
use crate::base::wording::time_text;
use crate::reading::ReadLine;
use crate::reading::statement::{Action, Statement};
use crate::reading::timing::Instant;
use faultline_kernel::Time;
use faultline_sim::Input;
use serde_json::Value;

impl<'a> Player<'a> {
    /// Plays an action with the lines that belong to it, and returns the lines after them. Without
    /// an action, the nodes start.
    pub(super) fn act(
        &mut self,
        line: &'a ReadLine,
        action: Option<&'a Action>,
        rest: &'a [ReadLine],
    ) -> Result<&'a [ReadLine], Remark> {
        let (next, length) = Move::gather(line, action, rest)?;
        let (own, rest) = rest.split_at(length);
        if action.is_some() {
            self.story.before_action()?;
        }
        let open_move = self.story.open_move.take();
        let is_timed = matches!(action, Some(Action::At(..)));
        if !is_timed {
            self.play_on(self.latest.0)?;
        }
        let (events, before) = (self.stage.run.log().len(), reader_moves::Before::of(&self.stage));
        let (moves, first_line) = (self.plan.moves.len(), self.lines.len());
        let played = std::iter::once(line).chain(own);
        self.lines.extend(played.map(|line| Line { number: line.number, at: Time(u64::MAX) }));
        let inputs = self.play_line(next, rest)?;
        if let Some(((line, at), action)) = open_move.zip(action) {
            let gestures = match inputs {
                Some(_) if at == self.stage.now => {
                    Err("the reader is asked before the action, so that needs a later time".into())
                }
                Some(all) => reader_moves::bounded(
                    all.into_iter().filter(reader_moves::is_gesture).collect(),
                ),
                None => before.gestures(&self.stage, action),
            };
            self.plan
                .moves
                .insert(moves, (at, gestures.map_err(|text| Remark::error(line, text))?));
        }
        if matches!(action.map(Action::plain), Some(Action::Request { .. }))
            && !is_timed
            && self.stage.last_traffic != events
        {
            self.warn_of_refusal(line.number, events, rest);
        }
        if let Some(Action::WaitUntil(condition)) = action {
            self.excuse_violations(condition);
        }
        // A move among the fates has an earlier time already.
        let at = self.story.moment(&self.stage);
        self.lines[first_line..].iter_mut().for_each(|line| line.at = line.at.min(at));
        Ok(rest)
    }

    /// Returns the inputs of the action if the timers run.
    fn play_line(
        &mut self,
        next: Move<'a>,
        rest: &[ReadLine],
    ) -> Result<Option<Vec<Input<Value>>>, Remark> {
        let (line, now) = (next.line, self.stage.now);
        let wait = match next.action {
            Some(Action::At(instant, Some(_))) => {
                return self.act_at(*instant, next, rest).map(Some);
            }
            Some(Action::At(instant, None)) => {
                return self.go_to(instant.time, next, rest).map(|()| None);
            }
            _ if !self.stage.runs_freely => return self.act_at_rest(next, rest).map(|()| None),
            None => Wait::Until(start::opening_time(&self.script.cast)),
            Some(Action::Wait(span)) => Wait::Until(now + *span),
            Some(Action::WaitUntil(condition)) => Wait::for_condition(line, condition, now),
            Some(_) => {
                return self
                    .act_at(Instant { time: now + PAUSE, step: None }, next, rest)
                    .map(Some);
            }
        };
        self.begin_line(line, now, rest)?;
        self.join(next).wait = Some(wait);
        self.play_on(line).map(|()| None)
    }

    /// Notes when a line begins, and how far the lines after it let it play.
    fn begin_line(&mut self, line: usize, time: Time, rest: &[ReadLine]) -> Result<(), Remark> {
        let (earlier, latest) = std::mem::replace(&mut self.latest, (line, time));
        if time < latest {
            let (time, latest) = (time_text(time), time_text(latest));
            let text = format!("time cannot go backwards to {time}: line {earlier} is at {latest}");
            return Err(Remark::error(line, text));
        }
        self.stage.horizon = Horizon::of(rest, time);
        Ok(())
    }

    /// Plays a line while the timers are stopped.
    fn act_at_rest(&mut self, next: Move<'a>, rest: &[ReadLine]) -> Result<(), Remark> {
        let is_clock = |it: &ReadLine| matches!(it.statement, Ok(Statement::Clock(..)));
        let (line, now) = (next.line, self.stage.now);
        match next.action {
            // Clocks are set after the start, and no line can interrupt that.
            None if self.script.lines.iter().any(is_clock) => {}
            None | Some(Action::Deliver(_) | Action::WaitUntil(_)) => {
                self.begin_line(line, now, rest)?
            }
            Some(_) => self.begin_line(line, now + PAUSE, rest)?,
        }
        self.underway.insert(Underway::new(next, &self.stage)).begin(&mut self.stage)?;
        self.play_on(line)
    }

    /// Plays an `at` without an action. The line before goes on afterwards.
    fn go_to(&mut self, time: Time, next: Move<'a>, rest: &[ReadLine]) -> Result<(), Remark> {
        let line = next.line;
        self.begin_line(line, time, rest)?;
        let later = self.stage.horizon;
        self.stage.horizon =
            Horizon { next: Some(time), action: later.action.filter(|it| it.time == time) };
        self.reach(line, time)?;
        self.stage.horizon = later;
        if !next.fates.is_empty() {
            self.join(next);
        }
        Ok(())
    }

    /// Ends the line before at an instant, and lets an action happen there.
    fn act_at(
        &mut self,
        instant: Instant,
        next: Move<'a>,
        rest: &[ReadLine],
    ) -> Result<Vec<Input<Value>>, Remark> {
        let line = next.line;
        self.begin_line(line, instant.time, rest)?;
        let later = std::mem::replace(&mut self.stage.horizon, Horizon::at(instant));
        self.reach(line, instant.time)?;
        self.cut_short()?;
        (self.stage.horizon, self.stage.runs_freely) = (later, true);
        let underway = self.underway.insert(Underway::new(next, &self.stage));
        let inputs = self.stage.perform(&underway.own, instant.step)?;
        self.reach(line, instant.time)?;
        Ok(inputs)
    }

    /// Adds the fates below a line that only lets time pass to those of the last action.
    fn join(&mut self, next: Move<'a>) -> &mut Underway<'a> {
        let joined = match self.underway.take() {
            Some(mut underway) => {
                underway.traffic.add_rules(&next.fates);
                underway.own.reader_moves.extend(next.reader_moves);
                underway
            }
            None => Underway::new(next, &self.stage),
        };
        self.underway.insert(joined)
    }

    /// Plays up to the time of a line, whether or not the last action ends before.
    fn reach(&mut self, line: usize, time: Time) -> Result<(), Remark> {
        self.play_on(line)?;
        match &mut self.underway {
            Some(underway) => underway.traffic.play_until(&mut self.stage, time)?,
            None => self.stage.play_until(time).map_err(|text| Remark::error(line, text))?,
        }
        self.stage.is_timed = true;
        self.take_stock(line)
    }

    /// Plays the last action up to its end, or up to the next `at`.
    fn play_on(&mut self, line: usize) -> Result<(), Remark> {
        let Some(underway) = &mut self.underway else { return Ok(()) };
        underway.traffic.playing_line = line;
        let has_ended = underway.proceed(&mut self.stage)?;
        if let Some(time) = self.stage.horizon.next.filter(|_| !has_ended) {
            underway.traffic.play_until(&mut self.stage, time)?;
        }
        let is_at_rest = has_ended && !self.stage.runs_freely;
        self.stage.is_timed = !is_at_rest;
        let Some(mut underway) = self.underway.take_if(|_| is_at_rest) else {
            return self.take_stock(line);
        };
        let moves = std::mem::take(&mut underway.own.reader_moves);
        add_in_order(&mut self.remarks, underway.finish(&mut self.stage)?);
        self.take_stock(line)?;
        self.stop_at_losses(moves)
    }

    /// Blames a line for the new violations, and adds the moves whose messages have been lost.
    fn take_stock(&mut self, line: usize) -> Result<(), Remark> {
        let known = std::mem::replace(&mut self.known_violations, self.stage.violations.len());
        self.surprises.extend(self.stage.violations[known..].iter().map(|it| (line, *it)));
        let (stage, Some(underway)) = (&self.stage, &mut self.underway) else { return Ok(()) };
        let is_lost = |fate| stage.losses.iter().any(|it| it.line == fate && it.at <= stage.now);
        let due = underway.own.reader_moves.extract_if(.., |(.., fate)| is_lost(*fate)).collect();
        self.stop_at_losses(due)
    }

    /// Adds the step of each `your move` that stands above a lost message.
    fn stop_at_losses(&mut self, moves: Vec<(usize, &str, usize)>) -> Result<(), Remark> {
        for (line, text, fate) in moves {
            let losses = reader_moves::losses(&self.stage, fate);
            let (at, gestures) = losses.map_err(|text| Remark::error(line, text))?;
            self.story.add_move_at((line, text), at, &mut self.stage)?;
            self.plan.moves.push((at, gestures));
            self.lines.iter_mut().filter(|it| it.number == line).for_each(|it| it.at = at);
        }
        Ok(())
    }

    fn cut_short(&mut self) -> Result<(), Remark> {
        self.warn_of_missed_moves();
        if let Some(underway) = self.underway.take() {
            add_in_order(&mut self.remarks, underway.traffic.cut_short(&mut self.stage)?);
        }
        Ok(())
    }

    fn warn_of_missed_moves(&mut self) {
        let text = "the reader is not asked, because no message is lost in time";
        let moves = self.underway.iter_mut().flat_map(|it| it.own.reader_moves.drain(..));
        let warnings = moves.map(|(line, ..)| Remark::new(line, RemarkKind::Warning, text.into()));
        add_in_order(&mut self.remarks, warnings.collect());
    }

    /// Is called after the story has ended. With stopped timers, the nodes still come to rest.
    pub(super) fn end_last_action(&mut self) -> Result<(), Remark> {
        self.warn_of_missed_moves();
        if self.stage.runs_freely { self.cut_short() } else { self.play_on(self.latest.0) }
    }
}
