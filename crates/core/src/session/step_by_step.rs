//! Step by step: the run moves only when the reader delivers a message or fires a timer.

use super::Session;
use crate::Input;
use faultline_kernel::{Span, Time};

/// The time between two moves, so that the timeline and the space-time diagram show their order.
const MOVE: Span = Span::millis(1);

impl Session {
    /// Whether messages and timers wait for the reader at this moment.
    #[must_use]
    pub fn is_step_by_step(&self) -> bool {
        self.branch_run().play.run.view().is_step_by_step()
    }

    /// The input that begins going step by step, or lets the run go on if messages are held.
    #[must_use]
    pub fn step_by_step_switch(&self) -> Input {
        match self.branch_run().play.network().holding() {
            true => Input::Hold { on: false },
            false => Input::StepByStep,
        }
    }

    /// Whether time stands still until the reader's next move. The moves that a scenario plans are
    /// played like any other run, until the reader takes over.
    #[must_use]
    pub fn waits_for_move(&self) -> bool {
        let has_plans = !self.can_undo() && self.next_event_at().is_some();
        self.is_step_by_step() && self.at_end() && !self.follows_story() && !has_plans
    }

    /// Lets a moment pass before a move, and under `hold` before a delivery or a timeout.
    pub(super) fn begin_move(&mut self, inputs: &[Input]) {
        if let Some(time) = self.time_of_move(inputs) {
            self.advance_to(time);
        }
    }

    /// When these inputs would act, if a moment passes before them.
    pub(crate) fn time_of_move(&self, inputs: &[Input]) -> Option<Time> {
        let (play, now) = (&self.branch_run().play, self.cursor.time);
        if !play.network().holding() || !self.at_end() || self.follows_story() {
            return None;
        }
        let mut moment = MOVE;
        if !self.is_step_by_step() {
            let [input] = inputs else { return None };
            if !matches!(input, Input::Fire { .. } | Input::Deliver { .. }) {
                return None;
            }
            // Timers go on running, and none may run out in this moment.
            let world = play.run.view();
            let timers = world.members().iter().flat_map(|member| world.armed_timers(member.id));
            let next = timers.map(|timer| timer.deadline).filter(|time| *time > now).min();
            moment = next.map_or(MOVE, |next| MOVE.min(Span(next.since(now).0 / 2)));
        }
        Some((now + moment).min(self.time_limit()))
    }

    /// Plays what follows from a move by itself: the timer that was fired, and writes to disk.
    pub(super) fn finish_move(&mut self) {
        if self.is_step_by_step() && self.at_end() {
            self.playing = false;
            self.advance_to(self.cursor.time);
        }
    }
}
