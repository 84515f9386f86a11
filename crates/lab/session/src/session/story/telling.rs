//! The state machine of reading: what a reader of a story sees now, and what the story waits for.
//! Tours, stories, figures, the editor's preview and films all follow it. Its transitions are in
//! `page_turn.rs`.

use super::captions::{self, Place};
use super::moves;
use super::progress::StoryProgress;
use super::task::{TaskState, TaskView};
use super::view::{QuestionView, StoryPhase, StoryView};
use crate::session::Session;
use faultline_kernel::Time;

/// What a story waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReaderState {
    /// The reader may go on.
    Resting,
    /// The run is on its way to the next caption, and going on jumps there.
    Moving,
    /// A question is open.
    Asks,
    /// A task is not solved yet.
    Task,
    /// The reader has changed the run, and not for a task.
    Changed,
}

/// A story at one moment. It has no text that is not true yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Telling {
    /// What the story waits for.
    pub state: ReaderState,
    /// The story up to the last step that was reached.
    pub story: StoryView,
    /// The captions of that step's moment. A verdict takes their place once the run has given it.
    pub captions: Vec<String>,
    /// The question of that step.
    pub question: Option<QuestionView>,
    /// The question before it, if the run decides that at the moment of this step.
    pub decided: Option<QuestionView>,
    /// The task that the reader works on.
    pub task: Option<TaskView>,
    /// The author's label for the button that goes on.
    pub button: Option<String>,
    /// The text that asks the reader for the gesture with which the story goes on.
    pub your_move: Option<String>,
    /// Whether such a gesture follows the answer to the question.
    pub has_move: bool,
    /// The reader's latest intervention, as a sentence.
    pub change: Option<String>,
    /// The moment of the step that the run is on its way to.
    pub destination: Option<Time>,
    /// The moment of the first question that has no answer yet.
    pub open_question: Option<Time>,
    /// Whether the first caption is due.
    pub has_begun: bool,
    /// Whether the texts describe the picture. Otherwise they are about an earlier moment.
    pub is_current: bool,
    /// Whether there is something to go back to.
    pub can_go_back: bool,
    /// Whether this is a what-if whose last change can be undone.
    pub can_undo: bool,
    /// Whether nothing follows in this story.
    pub is_at_end: bool,
    /// Whether the run plays.
    pub playing: bool,
    /// Whether it plays without a reader, or beyond the end.
    pub plays_alone: bool,
}

impl Telling {
    /// The story of a run, if one is told.
    #[must_use]
    pub fn of(session: &Session) -> Option<Self> {
        let story = session.story().view()?;
        // A story that waits a moment before its first step already shows that caption.
        let near = (session.story().opens_with_first_step() && !session.playback.playing())
            .then(|| story.moments[0]);
        let now = near.unwrap_or(session.timeline.now());
        let story = session
            .reader
            .progress
            .with_verdict_at(now, story, &|it| session.story().right_answer(it));
        let task = if session.story().moves_of_solved_task().is_some() {
            None
        } else {
            session.story().task()
        };
        let mut telling =
            Self::new(&session.reader.progress, story, now, session.playback.playing(), task)?;
        let your_move =
            if telling.state == ReaderState::Asks { None } else { moves::awaited(session) };
        // A move without a caption has lent its text to the step.
        telling.captions.retain(|caption| Some(caption.as_str()) != your_move);
        let play = &session.timeline.branch_run().play;
        let done = &play.run.inputs()[..play.run.view().inputs_done()];
        let change = done.iter().rposition(|input| input.after.is_some());
        let change = change.and_then(|index| play.input_text(u32::try_from(index).ok()?));
        Some(Self {
            button: captions::button(session),
            your_move: your_move.map(str::to_owned),
            has_move: session.story().move_here().is_some(),
            change,
            destination: near.or(telling.destination),
            can_undo: telling.state == ReaderState::Changed && session.timeline.can_undo(),
            ..telling
        })
    }

    /// How a story is told at this moment.
    pub fn new(
        progress: &StoryProgress,
        story: StoryView,
        now: Time,
        playing: bool,
        task: Option<TaskView>,
    ) -> Option<Self> {
        let steps = &progress.steps;
        let place = Place::at(now, steps, &story, task.is_some() && !playing)?;
        let step = story.steps.len() - 1;
        let moment = steps[step].at_us;
        let (has_begun, has_left) = (moment <= now, story.state == StoryPhase::Left(true));
        let task = if has_begun || has_left { task } else { task.filter(|it| it.start.is_some()) };
        let question = if has_begun { story.steps[step].question.clone() } else { None };
        let has_verdict = |question: &QuestionView| question.outcome.is_some();
        let is_answered = now > moment && question.as_ref().is_some_and(has_verdict);
        // Steps of one moment are read together.
        let first = story.moments.partition_point(|time| *time < moment);
        let shown = match place.caption.map_or(first, |caption| caption.min(first)) {
            from if has_begun && !is_answered => &story.steps[from..],
            _ => &[],
        };
        let before = first.checked_sub(1).filter(|it| steps[*it].last_moment() == moment);
        let decided = before.and_then(|before| story.steps[before].question.clone());
        let is_at_end = match &task {
            Some(task) if has_left => task.step + 1 == steps.len(),
            _ => matches!(story.state, StoryPhase::Ended | StoryPhase::Left(false)),
        };
        let is_moving = playing && !progress.shows_a_text();
        let is_at_stop = now == moment || (is_answered && now == steps[step].last_moment());
        let is_open = |it: &QuestionView| it.chosen.is_none() && !has_verdict(it);
        let state = match story.state {
            StoryPhase::Left(true) if task.is_none() => ReaderState::Changed,
            StoryPhase::Asks => ReaderState::Asks,
            StoryPhase::Continues if is_moving => ReaderState::Moving,
            // A link to this moment has passed over the question.
            StoryPhase::Continues if is_at_stop && question.as_ref().is_some_and(is_open) => {
                ReaderState::Asks
            }
            _ if task.as_ref().is_some_and(|it| it.state != TaskState::Done) => ReaderState::Task,
            _ => ReaderState::Resting,
        };
        Some(Self {
            state,
            captions: shown.iter().map(|it| it.text.clone()).filter(|it| !it.is_empty()).collect(),
            question,
            decided: decided.filter(|question| has_verdict(question) && !is_answered),
            task,
            button: None,
            your_move: None,
            has_move: false,
            change: None,
            destination: (!place.is_reached).then_some(steps[place.step].at_us),
            open_question: progress.next_question(Time::ZERO),
            has_begun,
            is_current: is_at_stop && !has_left && state != ReaderState::Moving,
            can_go_back: has_left || now > steps[0].at_us,
            can_undo: false,
            is_at_end,
            playing,
            plays_alone: playing && !has_left && (is_at_end || progress.plays_through()),
            story,
        })
    }

    /// The index of the last step that was reached, or 0 before the first.
    #[must_use]
    pub fn step(&self) -> usize {
        self.story.steps.len().saturating_sub(1)
    }

    /// Whether the run is a branch of the reader's, from which there is a way back to the story.
    #[must_use]
    pub fn has_left(&self) -> bool {
        self.story.state == StoryPhase::Left(true)
    }
}
