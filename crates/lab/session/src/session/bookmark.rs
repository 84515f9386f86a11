//! What a reader has answered and tried in a story, with which a new session of it goes on.
//!
//! A link has at most the run. A bookmark has what only its reader may get back: the answers, and
//! an attempt at a task. It never says which answer is right.

use crate::Command;
use crate::session::Session;
use crate::session::replay::{replay_command, replay_moves, untouched};
use crate::session::story::open_task::slide;
use crate::session::story::progress::{AnswerState, StoryProgress};
use crate::session::story::results::Solution;
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::{Scenario, Step};
use faultline_sim::ScheduledInput;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Where a reader is in a story, and what they have done there.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Bookmark {
    story: Outline,
    /// The time in the story's own run.
    time: Time,
    /// There is one for each step.
    answers: Vec<Answers>,
    attempt: Option<Attempt>,
}

/// What tells a story from others, whether or not its reader has changed the run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
struct Outline {
    protocol: String,
    title: String,
    /// How many answers each step offers.
    choices: Vec<usize>,
}

/// What was answered at one step.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
struct Answers {
    /// The one that counts.
    first: Option<usize>,
    /// The one that is shown.
    latest: Option<usize>,
    has_verdict: bool,
}

/// The reader's work on a task.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
struct Attempt {
    step: usize,
    /// The value of the task's slider, if it was moved.
    slider: Option<u64>,
    interventions: Vec<ScheduledInput<Value>>,
    moment: Moment,
    is_done: bool,
    shows_solution: bool,
}

impl Session {
    /// The bookmark of the reader; `None` unless they have answered a question or begun a task.
    #[must_use]
    pub fn bookmark(&self) -> Option<Bookmark> {
        if !self.story().is_told() {
            return None;
        }
        let own = self.before_slider.as_deref().unwrap_or(self);
        let progress = own.reader.progress();
        let answers = Answers::of(progress);
        let attempt = self.attempt();
        if attempt.is_none() && answers.iter().all(|it| it.first.is_none()) {
            return None;
        }
        let time = match &attempt {
            Some(attempt) => progress.steps.get(attempt.step)?.at_us,
            None => own.story().left_at().unwrap_or(own.timeline.now()),
        };
        Some(Bookmark {
            story: Outline::of(own.timeline.opened_scenario()),
            time,
            answers,
            attempt,
        })
    }

    /// Goes on from a bookmark, paused, in a session that has just been opened. A task that was
    /// solved is shown as solved, but is not achieved a second time.
    ///
    /// Returns `false`, and changes nothing, if the bookmark does not fit the story.
    pub fn resume(&mut self, bookmark: &Bookmark) -> bool {
        let opened = self.timeline.opened_scenario();
        if !self.story().is_told() || !bookmark.fits(opened) {
            return false;
        }
        let has_interventions = opened.inputs.iter().any(|input| input.after.is_some());
        if has_interventions || !opened.branches.is_empty() {
            // The link has brought the reader's run, at its moment.
            self.catch_up();
            self.playback.pause();
            self.take_answers(&bookmark.answers);
        } else if let Some(resumed) = bookmark.replay(opened) {
            self.give_way_to(resumed);
        } else {
            return false;
        }
        if let Some(attempt) = bookmark.attempt.as_ref().filter(|it| self.is_at(it)) {
            self.reader.progress_mut().task_done |= attempt.is_done;
            self.reader.set_shows_solution(attempt.shows_solution);
        }
        self.revision += 1;
        true
    }

    /// A what-if after a solved task is no part of the attempt.
    fn attempt(&self) -> Option<Attempt> {
        let (story, progress) = (self.story(), self.reader.progress());
        let step = story.step_of_task().filter(|_| !story.is_followed())?;
        let Solution { interventions, moment } = match story.moves_of_solved_task() {
            Some(_) => progress.achieved.solutions[step].clone()?,
            None => Solution::until_now(&self.timeline),
        };
        let slider = self.before_slider.as_ref().and_then(|_| Some(story.slider()?.value));
        let (is_done, shows_solution) = (progress.task_done, self.reader.shows_solution());
        Some(Attempt { step, slider, interventions, moment, is_done, shows_solution })
    }

    /// Whether the run has the moves of this attempt, and no others.
    fn is_at(&self, attempt: &Attempt) -> bool {
        self.before_slider.is_some()
            || Solution::until_now(&self.timeline).interventions == attempt.interventions
    }

    /// A verdict comes from the run, and only once that has decided the question.
    fn take_answers(&mut self, answers: &[Answers]) {
        for (step, &Answers { first, latest, has_verdict }) in answers.iter().enumerate() {
            let story = self.story();
            let Some(question) = &self.reader.progress().steps[step].question else { continue };
            let is_decided = has_verdict && story.reading().has_decided(question);
            let right = is_decided.then(|| story.right_answer(question));
            let progress = self.reader.progress_mut();
            progress.achieved.first_answers[step] = first;
            if latest.is_some() || right.is_some() {
                progress.set_reply(step, AnswerState::Given { chosen: latest, right });
            }
        }
    }

    /// Makes the moves of an attempt once more, from the step of its task.
    fn repeat(&mut self, attempt: &Attempt) -> Option<()> {
        if let Some(value) = attempt.slider {
            slide(self, value).ok()?;
        }
        let (progress, moment) = (self.reader.progress().clone(), attempt.moment);
        if attempt.slider.is_some() {
            self.reader.begin_replay();
            replay_command(self, Command::RunTo(moment.time)).ok()?;
        } else {
            let moves = Solution { interventions: attempt.interventions.clone(), moment };
            replay_moves(self, &moves, attempt.step).ok()?;
        }
        self.reader.end_replay(progress);
        self.playback.pause();
        Some(())
    }
}

impl Bookmark {
    /// That of a reader who can only answer, as in a swarm; `None` unless they have done so.
    #[must_use]
    pub fn of_answers(story: &Scenario, progress: &StoryProgress, time: Time) -> Option<Self> {
        let answers = Answers::of(progress);
        let has_answer = answers.iter().any(|it| it.first.is_some());
        has_answer.then(|| Self { story: Outline::of(story), time, answers, attempt: None })
    }

    /// Gives its answers to a story that has just begun, and returns the time at which that goes
    /// on. The run has yet to give their verdicts. `None`, and no change, if it does not fit.
    pub fn give_answers(&self, story: &Scenario, progress: &mut StoryProgress) -> Option<Time> {
        if !self.fits(story) {
            return None;
        }
        for (step, &Answers { first, latest, has_verdict }) in self.answers.iter().enumerate() {
            progress.achieved.first_answers[step] = first;
            if latest.is_some() || has_verdict {
                progress.set_reply(step, AnswerState::Given { chosen: latest, right: None });
            }
        }
        Some(self.time)
    }

    fn fits(&self, story: &Scenario) -> bool {
        let is_offered = |(answers, count): (&Answers, &usize)| {
            answers.first.max(answers.latest).is_none_or(|index| index < *count)
        };
        self.story == Outline::of(story)
            && self.answers.len() == story.steps.len()
            && self.answers.iter().zip(&self.story.choices).all(is_offered)
            && self.attempt.as_ref().is_none_or(|attempt| attempt.step < story.steps.len())
    }

    /// A session of an unchanged story, in which all has been done again.
    fn replay(&self, story: &Scenario) -> Option<Session> {
        let (library_id, open_us) = (story.library_id.clone(), story.open_us);
        let mut session =
            Session::open(Scenario { library_id, open_us, ..untouched(story) }).ok()?;
        session.catch_up();
        session.tell_story();
        replay_command(&mut session, Command::RunTo(self.time)).ok()?;
        session.take_answers(&self.answers);
        if let Some(attempt) = &self.attempt {
            session.repeat(attempt)?;
        }
        Some(session)
    }
}

impl Answers {
    fn of(progress: &StoryProgress) -> Vec<Self> {
        let at_step = |(step, first): (usize, &Option<usize>)| {
            let (latest, right) = match progress.reply(step) {
                AnswerState::Given { chosen, right } => (chosen, right),
                AnswerState::Open | AnswerState::Skipped => (None, None),
            };
            Self { first: *first, latest, has_verdict: right.is_some() }
        };
        progress.achieved.first_answers.iter().enumerate().map(at_step).collect()
    }
}

impl Outline {
    fn of(story: &Scenario) -> Self {
        let choices = |step: &Step| step.question.as_ref().map_or(0, |it| it.answers.len());
        Self {
            protocol: story.protocol.clone(),
            title: story.title.clone(),
            choices: story.steps.iter().map(choices).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::captions::Telling;
    use crate::results::achievements::Achievements;
    use crate::session::story::tests::{STORY, apply, open, play};
    use crate::{TaskState, saved};
    use faultline_kernel::NodeId;
    use faultline_scenario::{Input, read_json};

    fn after_wrong_answer() -> Session {
        let mut session = open(STORY);
        apply(&mut session, Command::RunTo(Time(160_000)));
        apply(&mut session, Command::Answer(0));
        play(&mut session);
        session
    }

    fn after_crashing(nodes: u32) -> Session {
        let mut session = after_wrong_answer();
        apply(&mut session, Command::RunTo(Time(250_000)));
        for node in 0..nodes {
            apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(node) }));
        }
        apply(&mut session, Command::Intervene(Input::request(NodeId(3), None)));
        apply(&mut session, Command::Play);
        play(&mut session);
        session
    }

    /// A new session of this scenario, with the bookmark as it comes out of a storage.
    fn resumed(session: &Session, scenario: &str) -> Session {
        let json = serde_json::to_string(&session.bookmark()).expect("it can be written");
        let mut again = open(scenario);
        assert!(again.resume(&read_json(&json).expect("there is a bookmark")));
        again
    }

    #[test]
    fn a_verdict_and_a_task_are_as_they_were_with_or_without_the_run_in_the_link() {
        for session in [after_wrong_answer(), after_crashing(1), after_crashing(3)] {
            for scenario in [STORY, &saved::scenario_for_link(session.timeline()).to_json()] {
                let again = resumed(&session, scenario);
                assert_eq!(Telling::of(&again), Telling::of(&session));
                assert_eq!(again.bookmark(), session.bookmark());
            }
        }
    }

    #[test]
    fn a_solved_task_is_not_achieved_again_and_can_be_taken_back() {
        let mut again = resumed(&after_crashing(3), STORY);
        let state = |session: &Session| session.story().task().map(|task| task.state);
        apply(&mut again, Command::Pause);
        assert_eq!(state(&again), Some(TaskState::Done));
        assert!(!Achievements::of(&again).has_solutions());
        apply(&mut again, Command::ReturnToStory);
        assert_eq!(state(&again), Some(TaskState::Open));
    }

    #[test]
    fn an_answer_gets_no_verdict_before_the_run_has_given_it() {
        let mut session = open(STORY);
        apply(&mut session, Command::RunTo(Time(160_000)));
        assert_eq!(session.bookmark(), None, "nothing has been done yet");
        apply(&mut session, Command::Answer(0));
        let mut again = resumed(&session, STORY);
        let question = Telling::of(&again).and_then(|it| it.question).expect("it is shown");
        assert_eq!((question.chosen, question.outcome), (Some(0), None));
        apply(&mut again, Command::Continue);
        play(&mut again);
        assert_eq!(Achievements::of(&again), Achievements::of(&after_wrong_answer()));
    }

    #[test]
    fn the_bookmark_of_another_story_or_a_damaged_one_changes_nothing() {
        let bookmark = after_wrong_answer().bookmark().expect("there is an answer");
        let (mut other, mut damaged) = (bookmark.clone(), bookmark);
        other.story.title.push('!');
        damaged.answers[1].latest = Some(3);
        for bookmark in [other, damaged] {
            let mut session = open(STORY);
            assert!(!session.resume(&bookmark));
            assert_eq!(Telling::of(&session), Telling::of(&open(STORY)));
        }
    }
}
