//! Moves the run through its story: it stops at each step, waits for answers, and ends with the
//! last step.

use crate::Command;
use crate::session::story::page_turn::Reader;
use crate::session::timeline::long_tasks::LongTask;
use crate::session::{Session, TICK_EVENTS};
use faultline_scenario::Error;
use faultline_scenario::scenario::TIME_MAX;

impl Session {
    /// Tells the story of the scenario, if it has one: from now on the run stops at its steps.
    pub fn tell_story(&mut self) {
        self.reader.progress_mut().tell();
        if !self.timeline.pending() {
            self.mark_task_if_done();
        }
    }

    /// Lets the run play without a reader. Each step of its story stays for the time that it takes
    /// to read it, the run answers the questions, and it goes on after the last step. The next
    /// [`Command::Play`] or [`Command::Continue`] is a reader's, who is asked again.
    ///
    /// # Errors
    /// As for [`Session::apply`].
    pub fn play_through(&mut self) -> Result<(), Error> {
        self.reader.progress_mut().play_through_next(true);
        self.apply(Command::Play)
            .inspect_err(|_| self.reader.progress_mut().play_through_next(false))
    }

    /// Lets a run that has just begun to play at a step of its story wait until that has been read.
    pub fn rest_at_step(&mut self) {
        if self.playback.playing() && self.story().is_followed() && self.story().is_at_step() {
            self.arrive_at_stop();
        }
    }

    /// Goes one step on without a reader: past a question, and past the end of the story.
    ///
    /// # Errors
    /// As for [`Session::apply`].
    pub fn step_through(&mut self) -> Result<(), Error> {
        if let Some(next) = self.timeline.next_event_at().filter(|_| self.story().is_told()) {
            self.reader.progress_mut().skip_until(next);
        }
        self.apply(Command::StepForward)
    }

    /// Goes to the next step of the story or to the one before, as the keys of a clicker do. A
    /// question is left to the run, and a run that is on its way to the next step jumps there.
    /// After an intervention it goes back to the story. A task that has a solution is shown solved.
    ///
    /// Returns `false`, and changes nothing, if the story has nothing more in that direction.
    ///
    /// # Errors
    /// As for [`Session::apply`].
    pub fn turn_page(&mut self, forward: bool) -> Result<bool, Error> {
        if self.story().is_told() && self.timeline.pending() {
            return Ok(true);
        }
        if self.story().moves_of_solved_task().is_some() {
            return self.apply(Command::ReturnToStory).map(|()| true);
        }
        if forward && self.go_on_with_task()? {
            return Ok(true);
        }
        let (phase, step) = (self.story().phase(), self.story().current_step());
        let (now, playing) = (self.timeline.now(), self.playback.playing());
        let reader = Reader { phase, step, now, playing };
        let Some(turn) = self.reader.progress().turn_page(&reader, forward) else {
            return Ok(false);
        };
        self.apply(turn.command.clone())?;
        let waits = self.story().waits_for_answer();
        if turn.passes_question(waits, step, self.reader.progress_mut()) {
            self.playback.set_playing(true);
        }
        let jumps = turn.jumps && self.playback.playing();
        if jumps && let Some(stop) = self.story().next_stop() {
            self.run_to(stop);
            self.timeline.add_task(LongTask::Arrive);
            self.work(TICK_EVENTS);
        }
        Ok(true)
    }

    /// Lets the run play, or play to the next step and stop there. At the end of a story it goes on
    /// without it.
    pub(super) fn play(&mut self, to_next_step: bool) {
        let now = self.timeline.now();
        if self.story().end().is_some_and(|end| now >= end) {
            self.reader.progress_mut().go_beyond();
        }
        // A what-if comes to no question of the story, so it opens none of them again.
        let is_away = self.story().is_told() && !self.story().is_followed();
        self.reader.progress_mut().play(to_next_step, if is_away { TIME_MAX } else { now });
        let story = self.story();
        let plays = !story.run_has_ended() && (story.plays_through() || !story.waits_for_answer());
        self.playback.set_playing(plays);
    }

    /// Goes to the moment of a step that was played.
    pub(super) fn go_to_step(&mut self, place: usize) {
        if let Some(time) = self.reader.progress().steps.get(place).map(|step| step.at_us) {
            self.reader.progress_mut().follow_again();
            self.go_paused(self.timeline.moment_at(time));
        }
    }

    /// Goes to the beginning of this step, or to the one before it.
    pub(super) fn previous_step(&mut self) {
        match self.reader.progress().step_before(self.timeline.now()) {
            Some(place) => self.go_to_step(place),
            None => self.go_paused(self.timeline.start()),
        }
    }

    /// Chooses an answer to the question of this step, and lets the run say which one is right.
    pub(super) fn answer(&mut self, chosen: usize) {
        let step = self.story().current_step();
        if self.story().waits_for_answer()
            && self.reader.progress_mut().answer(step, chosen)
            && self.story().move_here().is_none()
        {
            self.play(true);
        }
    }

    /// Goes back from a branch of the reader to the story, at the moment at which they left it.
    pub(super) fn return_to_story(&mut self) {
        let last_stop = self.reader.progress().last_stop();
        if self.story().left_at().is_some_and(|time| Some(time) <= last_stop) {
            self.reader.progress_mut().follow_again();
        }
        if self.undo_what_if() {
            return;
        }
        if self.before_slider.is_some() || self.story().left_at().is_some() {
            self.discard_attempt();
        }
        let Some(left_at) = self.story().left_at() else { return };
        self.reader.reopen_task();
        self.playback.pause();
        self.timeline.go_to_trunk(left_at);
    }

    /// Undoes a what-if after a solved task, or in a tour, which has no timeline on which a branch
    /// could be found again. Returns whether the reader is back.
    fn undo_what_if(&mut self) -> bool {
        let is_away = |session: &Self| session.story().what_if_start().is_some();
        let is_in_tour = self.timeline.opened_scenario().staging.is_in_tour;
        let is_undone = is_in_tour || self.story().moves_of_solved_task().is_some();
        if !is_undone || !is_away(self) {
            return false;
        }
        while is_away(self) && self.timeline.can_undo() && self.undo().is_ok() {
            self.catch_up();
        }
        self.playback.pause();

        !is_away(self)
    }

    /// Shows what there is to read at this moment.
    pub(super) fn arrive_at_stop(&mut self) {
        self.revision += 1;
        let goes_on = self.reader.arrive(&self.timeline);
        let story = self.story();
        if !goes_on || (!story.plays_through() && story.move_here().is_some()) {
            self.playback.pause();
        }
    }
}
