//! How far the reader is in a story: what was answered, where the run stops next, and for how long
//! a step stays. It knows neither the run nor its events, only the time.

use super::results::Achieved;
use crate::Command;
use faultline_kernel::Time;
use faultline_picture::count_words;
use faultline_scenario::words::translated;
use faultline_scenario::{Question, Step, Task};

/// How fast steps are read while the run plays through them, and how long each one stays at least.
const WORDS_PER_MINUTE: f64 = 200.0;

const READING_MS_MIN: f64 = 2_000.0;

/// After playing for so long without a new step, the run becomes faster and faster.
const PATIENCE_MS: f64 = 5_000.0;

/// A story, and how far the reader is in it.
#[derive(Clone, Debug)]
pub struct StoryProgress {
    /// The steps of the story.
    pub steps: Vec<Step>,
    /// What became of the question of each step.
    replies: Vec<AnswerState>,
    /// Whether the story is told. Otherwise nothing stops the run.
    told: bool,
    /// Whether the run goes on after the last step.
    goes_beyond: bool,
    /// Whether a playing run stops at the next step, instead of waiting until it was read.
    stops_at_next_step: bool,
    /// Whether the story plays without a reader: no question and no task stops it.
    plays_through: bool,
    /// Whether it does so from the next time that it begins to play.
    will_play_through: bool,
    /// How long the step that was reached while playing is still shown, in milliseconds.
    reading_ms: f64,
    /// For how long the run has played towards the next step, in milliseconds.
    playing_ms: f64,
    /// Whether the goal of the task was reached since the reader last left the story.
    pub(crate) task_done: bool,
    /// What stays when the reader goes back, or reads the story anew.
    pub(crate) achieved: Achieved,
}

/// What became of a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum AnswerState {
    /// It was not answered yet.
    #[default]
    Open,
    /// The run was opened after it.
    Skipped,
    /// The reader chose an answer, or the story played through without one, and perhaps the run has
    /// said which one is right.
    Given { chosen: Option<usize>, right: Option<usize> },
}

impl StoryProgress {
    /// The beginning of a story that is not told yet.
    pub fn new(steps: Vec<Step>) -> Self {
        Self {
            replies: vec![AnswerState::default(); steps.len()],
            achieved: Achieved::new(steps.len()),
            steps,
            told: false,
            goes_beyond: false,
            stops_at_next_step: false,
            plays_through: false,
            will_play_through: false,
            reading_ms: 0.0,
            playing_ms: 0.0,
            task_done: false,
        }
    }

    /// From now on the run stops at the steps.
    pub fn tell(&mut self) {
        self.told = true;
    }

    /// Whether there is a story, and it is told.
    pub fn is_told(&self) -> bool {
        self.told && !self.steps.is_empty()
    }

    /// What became of the question of a step.
    pub(crate) fn reply(&self, step: usize) -> AnswerState {
        self.replies.get(step).copied().unwrap_or_default()
    }

    /// Sets what became of the question of a step.
    pub(crate) fn set_reply(&mut self, step: usize, reply: AnswerState) {
        self.replies[step] = reply;
    }

    /// The step that belongs to a moment. The first one is there from the beginning.
    pub fn step_at(&self, now: Time) -> usize {
        self.steps.partition_point(|step| step.at_us <= now).saturating_sub(1)
    }

    /// The last step that begins before a moment.
    pub fn step_before(&self, now: Time) -> Option<usize> {
        self.steps.partition_point(|step| step.at_us < now).checked_sub(1)
    }

    /// The task of a step, if the story is told.
    pub(crate) fn task(&self, step: usize) -> Option<&Task> {
        self.steps.get(step).filter(|_| self.told)?.task.as_ref()
    }

    /// The moment of the last step, or at which its question is answered; `None` after the reader
    /// chose to go on.
    pub fn end(&self) -> Option<Time> {
        self.last_stop().filter(|_| !self.goes_beyond)
    }

    /// The moment of the last step, or at which its question is answered.
    pub(crate) fn last_stop(&self) -> Option<Time> {
        self.steps.last().map(Step::last_moment)
    }

    /// The moment of the next question that has no answer yet. The run does not go beyond it.
    pub fn next_question(&self, now: Time) -> Option<Time> {
        let open = |(place, step): &(usize, &Step)| {
            step.question.is_some() && self.reply(*place) == AnswerState::Open && step.at_us >= now
        };
        self.steps.iter().enumerate().find(open).map(|(_, step)| step.at_us)
    }

    /// The next moment at which there is something to read.
    pub fn next_stop(&self, now: Time) -> Option<Time> {
        let decided = |(place, step): (usize, &Step)| match self.reply(place) {
            AnswerState::Given { right: None, .. } => {
                step.question.as_ref().map(Question::decided_at)
            }
            _ => None,
        };
        let moments = self.steps.iter().map(|step| step.at_us);
        let moments = moments.chain(self.steps.iter().enumerate().filter_map(decided));
        moments.filter(|time| *time > now).min()
    }

    /// The command with which the scenario begins if it opens at this moment: a story plays to its
    /// first step. `None` if there is nothing to play.
    pub fn opening_command(&self, opens_at: Time) -> Option<Command> {
        let first = self.steps.first()?;
        (opens_at < first.at_us).then_some(Command::Continue)
    }

    /// The command with which a run that was playing goes on after a pause.
    pub fn playing_command(&self) -> Command {
        if self.stops_at_next_step { Command::Continue } else { Command::Play }
    }

    /// The run begins to play from `now`: to the next step, or on to the next question.
    pub fn play(&mut self, to_next_step: bool, now: Time) {
        self.reading_ms = 0.0;
        self.playing_ms = 0.0;
        self.stops_at_next_step = to_next_step;
        let played_through = self.plays_through;
        self.plays_through = std::mem::take(&mut self.will_play_through) && !to_next_step;
        if played_through && self.last_stop().is_some_and(|end| now < end) {
            self.goes_beyond = false;
        }
        self.ask_skipped_from(now);
        // What was played through is asked again.
        for (reply, step) in self.replies.iter_mut().zip(&self.steps) {
            if step.at_us >= now && matches!(reply, AnswerState::Given { chosen: None, .. }) {
                *reply = AnswerState::Open;
            }
        }
    }

    /// Sets whether the next [`Self::play`] goes through questions and tasks.
    pub fn play_through_next(&mut self, through: bool) {
        self.will_play_through = through;
    }

    /// Whether the run was last started to play without a reader.
    pub fn plays_through(&self) -> bool {
        self.plays_through && self.is_told()
    }

    /// Whether a story that plays through still shows something to be read.
    pub fn holds_a_step(&self) -> bool {
        self.plays_through() && self.reading_ms > 0.0
    }

    /// When the story has ended, if it was played through and all of it was shown.
    pub(crate) fn played_through_at(&self) -> Option<Time> {
        self.last_stop()
            .filter(|_| self.plays_through() && self.goes_beyond && !self.holds_a_step())
    }

    /// How much faster than usual the run plays, while `elapsed_ms` pass: the reader does not wait
    /// long for the next step.
    pub(crate) fn hurry(&mut self, elapsed_ms: f64) -> f64 {
        if !self.is_told() || self.goes_beyond {
            return 1.0;
        }
        self.playing_ms += elapsed_ms;
        let late_seconds = ((self.playing_ms - PATIENCE_MS) / 1_000.0).max(0.0);
        1.0 + 2.0 * late_seconds
    }

    /// From now on the run goes on after the last step.
    pub fn go_beyond(&mut self) {
        self.goes_beyond = true;
    }

    /// Shows what there is to read at this moment. `right_answer` finds out what the run says to a
    /// question. Returns whether a playing run goes on by itself.
    pub fn arrive(&mut self, now: Time, right_answer: impl Fn(&Question) -> usize) -> bool {
        let mut explanation = None;
        for (reply, step) in self.replies.iter_mut().zip(&self.steps) {
            if let Some(question) = &step.question
                && let AnswerState::Given { right: right @ None, .. } = reply
                && question.decided_at() <= now
            {
                *right = Some(right_answer(question));
                explanation = Some(&question.because);
            }
        }
        if explanation.is_some() && !self.plays_through {
            return false;
        }
        self.playing_ms = 0.0;
        let step = &self.steps[self.step_at(now)];
        let is_new = explanation.is_none() || step.at_us == now;
        let question = step.question.as_ref().map(|question| &question.text);
        let texts = [Some(&step.text), question].into_iter().filter(|_| is_new);
        let texts = texts.chain([explanation]).flatten();
        let words: usize = texts.map(|text| count_words(translated(text))).sum();
        self.reading_ms = (words as f64 * 60_000.0 / WORDS_PER_MINUTE).max(READING_MS_MIN);
        if self.plays_through {
            self.goes_beyond |= self.last_stop().is_some_and(|end| now >= end);
            return true;
        }
        let asks = self.next_question(now) == Some(now);
        !(self.stops_at_next_step || step.task.is_some() || asks)
    }

    /// Whether a step is being read at `now`, while `elapsed_ms` pass. So long its question can be
    /// answered; after that a story that plays through leaves it to the run.
    pub fn is_reading(&mut self, elapsed_ms: f64, now: Time) -> bool {
        let reading = self.reading_ms > 0.0;
        self.reading_ms -= elapsed_ms;
        if !reading && self.plays_through {
            for (reply, step) in self.replies.iter_mut().zip(&self.steps) {
                if *reply == AnswerState::Open && step.at_us == now && step.question.is_some() {
                    *reply = AnswerState::Given { chosen: None, right: None };
                }
            }
        }
        reading
    }

    /// Takes an answer to the question of a step, if there is such an answer.
    pub fn answer(&mut self, step: usize, chosen: usize) -> bool {
        let question = self.steps.get(step).and_then(|step| step.question.as_ref());
        let known = question.is_some_and(|question| chosen < question.answers.len());
        if known {
            self.replies[step] = AnswerState::Given { chosen: Some(chosen), right: None };
            self.achieved.first_answers[step].get_or_insert(chosen);
        }
        known
    }

    /// Leaves the question of a step to the run, which will say the right answer.
    pub(crate) fn pass_question(&mut self, step: usize) {
        self.replies[step] = AnswerState::Given { chosen: None, right: None };
    }

    /// Whether a run that plays rests at a step, so that its text can be read.
    pub(crate) fn shows_a_text(&self) -> bool {
        self.reading_ms > 0.0
    }

    /// The reader goes back to a step, and follows the story again.
    pub fn follow_again(&mut self) {
        self.goes_beyond = false;
    }

    /// All questions are open again.
    pub fn forget_replies(&mut self) {
        self.replies.fill(AnswerState::default());
    }

    /// The run is back at `now`: the questions that were skipped from there on are asked after all.
    pub(crate) fn ask_skipped_from(&mut self, now: Time) {
        for (reply, step) in self.replies.iter_mut().zip(&self.steps) {
            if *reply == AnswerState::Skipped && step.at_us >= now && step.question.is_some() {
                *reply = AnswerState::Open;
                self.goes_beyond = false;
            }
        }
    }

    /// Passes over the questions before a time to which the user goes directly.
    pub fn skip_until(&mut self, time: Time) {
        self.ask_skipped_from(time);
        for (reply, step) in self.replies.iter_mut().zip(&self.steps) {
            if *reply == AnswerState::Open && step.at_us < time {
                *reply = AnswerState::Skipped;
            }
        }
        self.goes_beyond |= self.end().is_some_and(|end| end < time);
    }
}
