//! Where the reader is in the story of a run, and what it waits for.

use super::{STEP_AFTER_EVENT_MAX, Story};
use crate::Command;
use crate::session::network_gestures::kept_cuts;
use faultline_kernel::Time;
use faultline_scenario::{Question, Scenario};
use faultline_sim::Input;

impl<'a> Story<'a> {
    /// Whether the scenario has a story, and it is told.
    #[must_use]
    pub fn is_told(self) -> bool {
        self.reader.progress.is_told()
    }

    /// Whether the run is the one that the story is about: the reader has not intervened.
    pub(in crate::session) fn is_followed(self) -> bool {
        self.is_told() && self.left_at().is_none()
    }

    /// When the reader intervened for the first time.
    pub(in crate::session) fn left_at(self) -> Option<Time> {
        let run = &self.timeline.branch_run().play.run;
        let (index, first) = run.inputs().iter().enumerate().find(|(_, it)| it.after.is_some())?;
        // A tour shows no branches, so its what-if lasts even while *Why?* shows an earlier event.
        let lasts = self.timeline.opened_scenario().staging.is_in_tour
            && self.reader.progress.task(self.reader.progress.step_at(first.at)).is_none();
        (lasts || index < run.view().inputs_done()).then_some(first.at)
    }

    /// The step that belongs to this moment, or to the one at which the reader left the story. The
    /// first step is there from the beginning.
    pub(in crate::session) fn current_step(self) -> usize {
        self.reader.progress.step_at(self.left_at().unwrap_or(self.timeline.now()))
    }

    /// Whether the run is at the moment at which a step of its story begins.
    pub(in crate::session) fn is_at_step(self) -> bool {
        self.is_told()
            && self.reader.progress.steps.iter().any(|step| step.at_us == self.timeline.now())
    }

    /// Whether the first step is so near that its text already describes the picture.
    pub(super) fn opens_with_first_step(self) -> bool {
        let step = &self.reader.progress.steps[self.current_step()];
        self.timeline.now() < step.at_us
            && step.question.is_none()
            && self.has_all_but_reached(step.at_us)
    }

    /// Whether nothing happens any more before this time, which is only a moment away.
    fn has_all_but_reached(self, time: Time) -> bool {
        time.since(self.timeline.now()) <= STEP_AFTER_EVENT_MAX
            && self.timeline.next_event_at().is_none_or(|next| next > time)
    }

    pub(in crate::session) fn is_within_story(self) -> bool {
        let is_over = Some(self.timeline.now()) > self.reader.progress.last_stop();
        self.is_followed() && (!is_over || self.plays_through())
    }

    /// Whether the story is neither at a step nor at an answer, and does not wait for a task.
    pub(in crate::session) fn is_between_stops(self) -> bool {
        if !self.is_within_story() || self.is_at_step() {
            return false;
        }
        let question = self.reader.progress.steps[self.current_step()].question.as_ref();
        question.map(Question::decided_at) != Some(self.timeline.now())
            && (self.playing || !self.sets_task())
    }

    /// How many events had happened at the last step before `now`, or when the story opened.
    pub(in crate::session) fn events_until_step(self, now: Time) -> u32 {
        let step = self
            .reader
            .progress
            .step_before(now)
            .map(|step| self.reader.progress.steps[step].at_us);
        self.timeline
            .moment_at(step.or(self.timeline.opened_scenario().open_us).unwrap_or_default())
            .events
    }

    /// When the story ends; `None` without a story, and after the reader chose to go on.
    #[must_use]
    pub fn end(self) -> Option<Time> {
        self.reader.progress.end().filter(|_| self.is_followed())
    }

    /// The next moment at which there is something to read.
    pub(in crate::session) fn next_stop(self) -> Option<Time> {
        self.reader.progress.next_stop(self.timeline.now()).filter(|_| self.is_followed())
    }

    /// The time beyond which the run does not go as long as a question is open.
    pub(super) fn open_question_at(self) -> Option<Time> {
        if self.timeline.is_opening() || !self.is_followed() {
            return None;
        }
        self.reader.progress.next_question(self.timeline.now())
    }

    /// Whether the run waits for an answer.
    #[must_use]
    pub fn waits_for_answer(self) -> bool {
        self.open_question_at() == Some(self.timeline.now())
    }

    /// The command with which a run that is playing goes on after a pause.
    #[must_use]
    pub fn playing_command(self) -> Option<Command> {
        self.playing.then(|| self.reader.progress.playing_command())
    }

    /// The command with which the scenario begins. A story plays to its first step. A link to a
    /// moment stays there.
    #[must_use]
    pub fn opening_command(self) -> Option<Command> {
        let Scenario { open_us, moment, .. } = self.timeline.opened_scenario();
        if self.is_told() {
            let opens_at = moment.map_or(open_us.unwrap_or_default(), |moment| moment.time);
            return self.reader.progress.opening_command(opens_at);
        }
        (!self.opens_at_a_moment()).then_some(Command::Play)
    }

    /// Whether the scenario names the moment at which it opens, as a link to a moment does.
    #[must_use]
    pub fn opens_at_a_moment(self) -> bool {
        let Scenario { moment, open_us, steps, .. } = self.timeline.opened_scenario();
        let is_within_story = steps.first().is_some_and(|first| *open_us > Some(first.at_us));
        moment.is_some()
            || if self.is_told() { is_within_story } else { self.timeline.is_prerecorded() }
    }

    /// Whether there is a story, and it was last started by [`crate::Session::play_through`].
    #[must_use]
    pub fn plays_through(self) -> bool {
        self.reader.progress.plays_through()
    }

    /// The moment at which the story ends, once it was played through and its last step was read.
    #[must_use]
    pub fn played_through_at(self) -> Option<Time> {
        self.reader.progress.played_through_at().filter(|_| self.is_followed())
    }

    /// The index of the first input of each move that the reader has made on this branch.
    pub(super) fn readers_moves(self) -> Vec<usize> {
        let run = &self.timeline.branch_run().play.run;
        let done = &run.inputs()[..run.view().inputs_done()];
        // If every gesture takes time, links that are cut at once are one stroke.
        let has_timed_gestures = self.has_timed_gestures();
        let (mut moves, mut stroke_at) = (Vec::new(), None);
        for (index, (scheduled, is_kept)) in done.iter().zip(kept_cuts(done)).enumerate() {
            if scheduled.after.is_none() || is_kept {
                continue;
            }
            let is_stroke = has_timed_gestures && matches!(scheduled.input, Input::CutLink { .. });
            if !is_stroke || stroke_at.replace(scheduled.at) != Some(scheduled.at) {
                moves.push(index);
            }
        }
        moves
    }

    /// How many interventions the reader has made on this branch.
    pub(super) fn interventions(self) -> usize {
        self.readers_moves().len()
    }
}
