//! Following the story of a run: it stops at each step, waits for answers, and ends with the last
//! step.

use crate::run::expectation_check;
use crate::scenario::TIME_MAX;
use crate::scenario::expectation::Expectation;
use crate::scenario::story::Question;
use crate::session::Session;
use crate::{Command, Error, Scenario};
use faultline_kernel::Time;

impl Session {
    /// Whether the run is the one that the story is about: the reader has not intervened.
    pub(in crate::session) fn follows_story(&self) -> bool {
        self.has_story() && self.left_story_at().is_none()
    }

    /// When the reader intervened for the first time.
    pub(in crate::session) fn left_story_at(&self) -> Option<Time> {
        let run = &self.branch_run().play.run;
        let (index, first) = run.inputs().iter().enumerate().find(|(_, it)| it.after.is_some())?;
        // A tour shows no branches, so its what-if lasts even while *Why?* shows an earlier event.
        let lasts = self.scenario.staging.is_in_tour
            && self.story.exercise(self.story.step_at(first.at)).is_none();
        (lasts || index < run.view().inputs_done()).then_some(first.at)
    }

    /// The step that belongs to this moment, or to the one at which the reader left the story. The
    /// first step is there from the beginning.
    pub(in crate::session) fn current_step(&self) -> usize {
        self.story.step_at(self.left_story_at().unwrap_or(self.cursor.time))
    }

    /// When the story ends; `None` without a story, and after the reader chose to go on.
    #[must_use]
    pub fn story_end(&self) -> Option<Time> {
        self.story.end().filter(|_| self.follows_story())
    }

    /// Whether the scenario has a story, and it is told.
    #[must_use]
    pub fn has_story(&self) -> bool {
        self.story.is_told()
    }

    /// Tells the story of the scenario, if it has one: from now on the run stops at its steps.
    pub fn tell_story(&mut self) {
        self.story.tell();
        if !self.pending() {
            self.mark_exercise();
        }
    }

    /// The command with which a run that is playing goes on after a pause.
    #[must_use]
    pub fn playing_command(&self) -> Option<Command> {
        self.playing.then(|| self.story.playing_command())
    }

    /// The command with which the scenario begins. A story plays to its first step. A link to a
    /// moment stays there.
    #[must_use]
    pub fn opening_command(&self) -> Option<Command> {
        let Scenario { open_us, moment, .. } = &self.scenario;
        if self.has_story() {
            let opens_at = moment.map_or(open_us.unwrap_or_default(), |moment| moment.time);
            return self.story.opening_command(opens_at);
        }
        (!self.opens_at_a_moment()).then_some(Command::Play)
    }

    /// Whether the scenario names the moment at which it opens, as a link to a moment does.
    #[must_use]
    pub fn opens_at_a_moment(&self) -> bool {
        let Scenario { moment, open_us, steps, .. } = &self.scenario;
        let is_within_story = steps.first().is_some_and(|first| *open_us > Some(first.at_us));
        moment.is_some() || if self.has_story() { is_within_story } else { self.is_prerecorded() }
    }

    /// Lets the run play without a reader. Each step of its story stays for the time that it takes
    /// to read it, the run answers the questions, and it goes on after the last step. The next
    /// [`Command::Play`] or [`Command::Continue`] is a reader's, who is asked again.
    ///
    /// # Errors
    /// As for [`Session::apply`].
    pub fn play_through(&mut self) -> Result<(), Error> {
        self.story.play_through_next(true);
        self.apply(Command::Play).inspect_err(|_| self.story.play_through_next(false))
    }

    /// Lets a run that has just begun to play at a step of its story wait until that has been read.
    pub fn rest_at_step(&mut self) {
        if self.playing && self.follows_story() && self.is_at_step() {
            self.arrive_at_stop();
        }
    }

    /// Goes one step on without a reader: past a question, and past the end of the story.
    ///
    /// # Errors
    /// As for [`Session::apply`].
    pub fn step_through(&mut self) -> Result<(), Error> {
        if let Some(next) = self.next_event_at().filter(|_| self.has_story()) {
            self.story.skip_until(next);
        }
        self.apply(Command::StepForward)
    }

    /// Whether there is a story, and it was last started by [`Session::play_through`].
    #[must_use]
    pub fn plays_through(&self) -> bool {
        self.story.plays_through()
    }

    /// The moment at which the story ends, once it was played through and its last step was read.
    #[must_use]
    pub fn played_through_at(&self) -> Option<Time> {
        self.story.played_through_at().filter(|_| self.follows_story())
    }

    /// The time beyond which the run does not go as long as a question is open.
    pub(in crate::session) fn open_question_at(&self) -> Option<Time> {
        if self.opening || !self.follows_story() {
            return None;
        }
        self.story.next_question(self.cursor.time)
    }

    /// Whether the run is at the moment at which a step of its story begins.
    pub(in crate::session) fn is_at_step(&self) -> bool {
        self.has_story() && self.story.steps.iter().any(|step| step.at_us == self.cursor.time)
    }

    /// Whether the run waits for an answer.
    #[must_use]
    pub fn waits_for_answer(&self) -> bool {
        self.open_question_at() == Some(self.cursor.time)
    }

    /// Lets the run play to the next step and stop there.
    pub(in crate::session) fn continue_story(&mut self) {
        self.play_story(true);
    }

    /// Lets the run play. At the end of a story it goes on without it.
    pub(in crate::session) fn play(&mut self) {
        self.play_story(false);
    }

    fn play_story(&mut self, to_next_step: bool) {
        if self.story_end().is_some_and(|end| self.cursor.time >= end) {
            self.story.go_beyond();
        }
        // A what-if comes to no question of the story, so it opens none of them again.
        let is_away = self.has_story() && !self.follows_story();
        self.story.play(to_next_step, if is_away { TIME_MAX } else { self.cursor.time });
        self.playing = !self.ended() && (self.plays_through() || !self.waits_for_answer());
    }

    /// Goes to the moment of a step that was played.
    pub(in crate::session) fn go_to_step(&mut self, place: usize) {
        if let Some(time) = self.story.steps.get(place).map(|step| step.at_us) {
            self.story.follow_again();
            self.go_paused(self.moment_at(time));
        }
    }

    /// Goes to the beginning of this step, or to the one before it.
    pub(in crate::session) fn previous_step(&mut self) {
        match self.story.step_before(self.cursor.time) {
            Some(place) => self.go_to_step(place),
            None => self.go_to_start(),
        }
    }

    /// Goes to the start of the run, or to the end of its set-up.
    pub(in crate::session) fn go_to_start(&mut self) {
        self.go_paused(self.moment_at(self.scenario.story_begin().unwrap_or_default()));
    }

    /// Chooses an answer to the question of this step, and lets the run say which one is right.
    pub(in crate::session) fn answer(&mut self, chosen: usize) {
        let step = self.current_step();
        if self.waits_for_answer() && self.story.answer(step, chosen) && self.move_here().is_none()
        {
            self.continue_story();
        }
    }

    /// Goes back from a branch of the reader to the story, at the moment at which they left it.
    pub(in crate::session) fn return_to_story(&mut self) {
        if self.left_story_at().is_some_and(|time| Some(time) <= self.story.last_stop()) {
            self.story.follow_again();
        }
        if self.undo_what_if() {
            return;
        }
        if self.before_slider.is_some() || self.left_story_at().is_some() {
            self.discard_attempt();
        }
        let Some(left_at) = self.left_story_at() else { return };
        self.current = 0;
        self.story.exercise_done = false;
        self.go_paused(self.moment_at(left_at));
    }

    /// Passes over the questions before a time to which the user goes directly.
    pub(in crate::session) fn skip_story_until(&mut self, time: Time) {
        self.story.skip_until(time);
    }

    /// Whether the run waits at a step that is being read, while `elapsed_ms` pass.
    pub(in crate::session) fn is_reading(&mut self, elapsed_ms: f64) -> bool {
        self.story.is_reading(elapsed_ms, self.cursor.time) && self.follows_story()
    }

    /// The next moment at which there is something to read.
    pub(in crate::session) fn next_stop(&self) -> Option<Time> {
        self.story.next_stop(self.cursor.time).filter(|_| self.follows_story())
    }

    /// Shows what there is to read at this moment.
    pub(in crate::session) fn arrive_at_stop(&mut self) {
        self.revision += 1;
        let (about, now) = (self.protocol.about, self.cursor.time);
        let play = &self.branch_runs[self.current].play;
        let comes_true =
            |expected: &Expectation| expectation_check::why_unmet(expected, about, play).is_none();
        let right_answer = |question: &Question| question.right_answer(comes_true);
        self.playing &= self.story.arrive(now, right_answer);
        self.playing &= self.plays_through() || self.move_here().is_none();
    }

    /// How many interventions the reader has made on this branch.
    pub(in crate::session) fn interventions(&self) -> usize {
        self.readers_moves().len()
    }
}
