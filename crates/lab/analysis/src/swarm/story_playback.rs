//! The story of a swarm: it waits at its steps and asks like that of a run, and the counts of the
//! slices answer.

use super::{SwarmRun, SwarmSession};
use faultline_kernel::Time;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::{Error, Expectation, Question, Scenario, Step};
use faultline_session::captions::Telling;
use faultline_session::results::achievements::Achievements;
use faultline_session::results::story_result::StoryResult;
use faultline_session::session::story::page_turn::Reader;
use faultline_session::session::story::progress::StoryProgress;
use faultline_session::session::story::results::Reading;
use faultline_session::{Bookmark, Command, StoryPhase, StoryView};
use faultline_sim::swarm::SliceCounts;

/// The steps of a scenario, each at the time of the first slice that shows its moment.
pub(super) fn steps_at_slices(scenario: &Scenario, run: &SwarmRun) -> Vec<Step> {
    let at_slice =
        |step: &Step| Step { at_us: run.time_of(run.slice_of_input(step.at_us)), ..step.clone() };
    scenario.steps.iter().map(at_slice).collect()
}

impl SwarmRun {
    /// Which answer is right, by the counts of the slices up to [`Question::decided_at`].
    pub fn right_answer(&self, slices: &[SliceCounts], question: &Question) -> usize {
        question.right_answer(|expected: &Expectation| {
            let slice = slices.get(self.slice_of_input(expected.at_us) as usize).or(slices.last());
            let role_count = expected.as_role_count().zip(slice);
            role_count.is_some_and(|((role, nodes), slice)| {
                let place = self.about().roles.iter().position(|kind| kind.id == role);
                place.is_some_and(|place| slice.roles[place] >= nodes)
            })
        })
    }
}

impl SwarmSession {
    /// What the reader has done in the story; `None` if the scenario has none.
    #[must_use]
    pub fn story_result(&self) -> Option<StoryResult> {
        let story = self.opened_scenario();
        Achievements::new(&story, self.reading(), &|it| self.right_answer(it)).result(&story)
    }

    /// The reader's answers; `None` without any, or if they are about a run that was changed since.
    #[must_use]
    pub fn bookmark(&self) -> Option<Bookmark> {
        let end = self.story.steps.last()?.last_moment();
        if self.changed_at().is_some_and(|changed| changed <= end) {
            return None;
        }
        let time = self.run.time_of(self.target.unwrap_or(self.cursor));
        Bookmark::of_answers(&self.scenario, &self.story, time)
    }

    /// Goes on from a bookmark, paused, in a swarm that has just been opened. Returns `false`, and
    /// changes nothing, if the bookmark does not fit the story.
    pub fn resume(&mut self, bookmark: &Bookmark) -> bool {
        let mut story = StoryProgress::new(self.story.steps.clone());
        let time = bookmark.give_answers(&self.scenario, &mut story);
        let Some(time) = time.filter(|_| self.has_story()) else { return false };
        story.tell();
        story.skip_until(time);
        (self.story, self.awaits_verdicts) = (story, true);
        self.seek_paused(self.run.slice_at(time));
        self.revision += 1;
        true
    }

    /// Its story, if one is told.
    #[must_use]
    pub fn telling(&self) -> Option<Telling> {
        // The slice that shows an answer may be later than its moment.
        let mut stops = self.story.steps.iter().map(Step::last_moment);
        let stop = stops.rfind(|stop| self.time_that_shows(*stop) == self.time());
        let story = self.story()?;
        let now = stop.filter(|stop| *stop >= story.moments[story.steps.len() - 1]);
        let now = now.unwrap_or(self.time());
        let story = self.story.with_verdict_at(now, story, &|it| self.right_answer(it));
        Telling::new(&self.story, story, now, self.playing, None)
    }

    /// As [`faultline_session::Story::results_revision`].
    #[must_use]
    pub fn results_revision(&self) -> u32 {
        self.reading().revision()
    }

    /// What the reader has achieved in the story.
    pub(crate) fn reading(&self) -> Reading<'_> {
        let played = if self.all_known { TIME_MAX } else { self.time_of(self.end()) };
        let unchanged = self.changed_at().map_or(TIME_MAX, |at| Time(at.0.saturating_sub(1)));
        Reading { story: &self.story, reached: played.min(unchanged) }
    }

    /// Which answer is right, once `reading` has reached the moment that decides it.
    pub fn right_answer(&self, question: &Question) -> usize {
        self.run.right_answer(&self.known, question)
    }

    /// The time of the first slice that shows a moment.
    pub fn time_that_shows(&self, moment: Time) -> Time {
        self.run.time_of(self.run.slice_of_input(moment))
    }

    /// Tells the story of the scenario, if it has one: from now on the swarm stops at its steps.
    pub fn tell_story(&mut self) {
        self.story.tell();
    }

    /// Whether the scenario has a story, and it is told.
    #[must_use]
    pub fn has_story(&self) -> bool {
        self.story.is_told()
    }

    /// The story, if the scenario has one.
    #[must_use]
    pub fn story(&self) -> Option<StoryView> {
        let view = || {
            let step = self.story.step_at(self.left_story_at().unwrap_or(self.time()));
            let state = self.story_state();
            let view = self.story.view(&self.scenario, step, self.interventions(), state);
            StoryView { run_is_over: self.ended(), ..view }
        };
        self.has_story().then(view)
    }

    fn story_state(&self) -> StoryPhase {
        if !self.follows_story() {
            return StoryPhase::Left(true);
        }
        match self.story.end() {
            _ if self.waits_for_answer() => StoryPhase::Asks,
            Some(end) if self.time() < end && !self.ended() => StoryPhase::Continues,
            Some(_) => StoryPhase::Ended,
            None => StoryPhase::Left(false),
        }
    }

    /// The command with which the scenario begins. A story waits at its first step.
    #[must_use]
    pub fn opening_command(&self) -> Option<Command> {
        let opens_at = self.run.time_of(self.target.unwrap_or(self.cursor));
        match self.has_story() {
            true => self.story.opening_command(opens_at),
            false => Some(Command::Play),
        }
    }

    /// The command with which a swarm that is playing goes on after a pause.
    #[must_use]
    pub fn playing_command(&self) -> Option<Command> {
        self.playing.then(|| self.story.playing_command())
    }

    /// Lets the swarm play without a reader, as [`faultline_session::Session::play_through`] does
    /// for a run.
    ///
    /// # Errors
    /// As for [`SwarmSession::apply`].
    pub fn play_through(&mut self) -> Result<(), Error> {
        self.story.play_through_next(true);
        self.apply(Command::Play)
    }

    /// Does what [`faultline_session::Session::rest_at_step`] does for a run.
    pub fn rest_at_step(&mut self) {
        let is_at_step = self.story.steps.iter().any(|step| step.at_us == self.time());
        if self.playing && self.follows_story() && is_at_step {
            self.arrive_at_stop();
        }
    }

    /// Goes one slice on without a reader: also past a question.
    ///
    /// # Errors
    /// As for [`SwarmSession::apply`].
    pub fn step_through(&mut self) -> Result<(), Error> {
        let next = self.target.unwrap_or(self.cursor).saturating_add(1);
        self.story.skip_until(self.run.time_of(next));
        self.apply(Command::StepForward)
    }

    /// Does what a key of a clicker does, as [`faultline_session::Session::turn_page`] does for a
    /// run.
    ///
    /// # Errors
    /// As for [`SwarmSession::apply`].
    pub fn turn_page(&mut self, forward: bool) -> Result<bool, Error> {
        let step = self.story.step_at(self.left_story_at().unwrap_or(self.time()));
        let (phase, now, playing) = (self.story_state(), self.time(), self.playing);
        let reader = Reader { phase, step, now, playing };
        let Some(turn) = self.story.turn_page(&reader, forward) else { return Ok(false) };
        self.apply(turn.command.clone())?;
        self.playing |= turn.passes_question(self.waits_for_answer(), step, &mut self.story);
        if let Some(stop) = self.next_stop().filter(|_| turn.jumps && self.playing) {
            self.seek(stop);
        }
        Ok(true)
    }

    /// Whether there is a story, and it was last started by [`SwarmSession::play_through`].
    #[must_use]
    pub fn plays_through(&self) -> bool {
        self.story.plays_through()
    }

    fn interventions(&self) -> usize {
        self.undo_stack.len()
    }

    /// When the user intervened for the first time before the slice that is shown.
    fn left_story_at(&self) -> Option<Time> {
        self.changed_at().filter(|changed| *changed <= self.time())
    }

    fn follows_story(&self) -> bool {
        self.has_story() && self.left_story_at().is_none()
    }

    /// Whether the swarm waits for an answer to a question of its story.
    #[must_use]
    pub fn waits_for_answer(&self) -> bool {
        self.question_slice() == Some(self.cursor)
    }

    /// The slice of the next question without an answer: no later one is shown.
    pub(super) fn question_slice(&self) -> Option<u32> {
        let question = self.story.next_question(self.time()).filter(|_| self.follows_story());
        question.map(|time| self.run.slice_of_input(time))
    }

    /// The next slice with something to read.
    pub(super) fn next_stop(&self) -> Option<u32> {
        let stop = self.story.next_stop(self.time()).filter(|_| self.follows_story());
        stop.map(|time| self.run.slice_of_input(time))
    }

    /// Whether a step is being read, while `elapsed_ms` pass.
    pub(super) fn reads(&mut self, elapsed_ms: f64) -> bool {
        let reading = self.story.is_reading(elapsed_ms, self.time()) && self.follows_story();
        if !reading && self.ended() {
            // The swarm was only playing to let its last step be read.
            self.playing = false;
            self.revision += 1;
        }
        reading || !self.playing
    }

    /// Lets the swarm play: to the next step, or through the whole story.
    pub(super) fn play(&mut self, to_next_step: bool) {
        // At the end it can still play if an earlier slice is about to be shown.
        let stays = !self.pending();
        if stays && self.story.end().is_some_and(|end| self.time() >= end) {
            self.story.go_beyond();
        }
        self.story.play(to_next_step, self.run.time_of(self.target.unwrap_or(self.cursor)));
        let waits = self.waits_for_answer() && !self.plays_through();
        self.playing = !(stays && (self.ended() || waits));
        self.carry = 1.0;
    }

    /// Shows what there is to read in this slice, which was reached while playing.
    pub(super) fn arrive_at_stop(&mut self) {
        // After the last slice nothing changes any more.
        let now = if self.ended() { TIME_MAX } else { self.time() };
        let right_answer = |question: &Question| self.run.right_answer(&self.known, question);
        let goes_on = self.story.arrive(now, right_answer);
        self.playing &= goes_on && self.story.end().is_none_or(|end| now < end);
    }

    /// Goes to the slice of a step that was told.
    pub(super) fn go_to_step(&mut self, place: usize) {
        if let Some(time) = self.story.steps.get(place).map(|step| step.at_us) {
            self.story.follow_again();
            self.seek_paused(self.run.slice_of_input(time));
        }
    }

    /// Goes to the beginning of this step, or to the one before it.
    pub(super) fn previous_step(&mut self) {
        self.go_to_step(self.story.step_before(self.time()).unwrap_or(0));
    }

    /// Chooses an answer to the question of this step, and lets the swarm say which one is right.
    pub(super) fn answer(&mut self, chosen: usize) {
        let step = self.story.step_at(self.time());
        if self.waits_for_answer() && self.story.answer(step, chosen) {
            self.play(true);
        }
    }

    /// Takes all interventions back, and goes to where the first of them was.
    pub(super) fn return_to_story(&mut self) {
        let Some(left_at) = self.left_story_at() else { return };
        while self.can_undo() {
            self.undo();
        }
        self.seek_paused(self.run.slice_of_input(left_at).saturating_sub(1));
    }
}
