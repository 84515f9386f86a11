//! What is the same for all receipts of an item: the right answers, and the story with its tasks.

use super::identity::StoryIdentity;
use super::{Item, TASK_EVENTS_MAX};
use faultline_analysis::swarm::{SliceProgress, SwarmRun};
use faultline_kernel::Time;
use faultline_scenario::{Error, Question, Scenario, script};
use faultline_session::HeadlessRun;
use faultline_sim::Progress;

/// How many events the stories of a course may have until their questions are decided. One story
/// may have as many as the replay of a solution.
pub const KEY_EVENTS_MAX: u32 = 10_000_000;
/// The same for its swarms, in messages and timers, and in nodes for each slice.
pub(crate) const KEY_SWARM_EVENTS_MAX: u64 = 500_000_000;
/// How many of those are played before the budget is looked at.
const SWARM_EVENTS_AT_ONCE: u64 = 100_000;

/// What may still be played for the questions of a course.
pub(super) struct Budget {
    events: u32,
    swarm_events: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Self { events: KEY_EVENTS_MAX, swarm_events: KEY_SWARM_EVENTS_MAX }
    }
}

pub(super) struct AnswerKey {
    pub(super) story: Scenario,
    pub(super) identity: StoryIdentity,
    /// By their stored numbers; `None` if the budget did not reach to the moment that decides.
    pub(super) right_answers: Vec<Option<usize>>,
    /// The steps that set tasks.
    pub(super) task_steps: Vec<usize>,
}

impl AnswerKey {
    /// One key for each story of an item. A concept has none, and a tour has several.
    pub(super) fn all(item: &Item, budget: &mut Budget) -> Result<Vec<Self>, Error> {
        let stories = item.stories()?.into_iter();
        if item.exercise().is_some() || item.assignment().is_some() {
            faultline_code::try_host().map_err(Error::new)?;
        }
        stories.map(|(story, identity)| Self::of(story, identity, budget)).collect()
    }

    /// Plays the story as far as its questions need.
    fn of(story: Scenario, identity: StoryIdentity, budget: &mut Budget) -> Result<Self, Error> {
        let questions = story.steps.iter().filter_map(|step| step.question.as_ref());
        let right_answers = match (identity.numbers.len(), story.is_swarm()) {
            (0, _) => Vec::new(),
            (_, true) => {
                let mut run = SwarmRun::begin(&story)?;
                questions
                    .map(|it| decide_in_swarm(&mut run, it, &mut budget.swarm_events))
                    .collect()
            }
            (_, false) => {
                let mut run = HeadlessRun::begin(&story, true)?;
                let events_max = TASK_EVENTS_MAX.min(budget.events);
                let decided = questions.map(|it| decide(&mut run, it, story.until_us, events_max));
                let decided: Vec<Option<usize>> = decided.collect();
                budget.events = budget.events.saturating_sub(run.log().len());
                decided
            }
        };
        let number = |(right, numbers): (Option<usize>, &Vec<usize>)| Some(numbers[right?]);
        let right_answers = right_answers.into_iter().zip(&identity.numbers).map(number).collect();
        let task_steps =
            (0..story.steps.len()).filter(|it| script::has_graded_task(&story, *it)).collect();
        Ok(Self { story, identity, right_answers, task_steps })
    }

    /// Whether work with this stored version was done by other rules of the protocol.
    pub(super) fn is_other_version(&self, version: u32) -> bool {
        ![0, self.identity.version].contains(&version)
    }
}

impl Item {
    /// The questions of an own story that its run does not answer, each with the reason. The events
    /// that are played for this are taken from `events_left`.
    ///
    /// # Errors
    /// If the story cannot be played.
    pub fn unanswered_questions(&self, events_left: &mut u32) -> Result<Vec<String>, Error> {
        let has_questions = |story: &&Scenario| self.questions() > 0 && !story.is_swarm();
        let Some(story) = self.own_scenario().filter(has_questions) else { return Ok(Vec::new()) };
        let mut run = HeadlessRun::begin(story, true)?;
        let events_max = TASK_EVENTS_MAX.min(*events_left);
        let questions = story.steps.iter().filter_map(|step| step.question.as_ref());
        let found = Vec::from_iter(questions.filter_map(|question| {
            decide(&mut run, question, story.until_us, events_max)?;
            run.why_unanswered(question)
        }));
        *events_left = events_left.saturating_sub(run.log().len());
        Ok(found)
    }
}

fn decide(
    run: &mut HeadlessRun,
    question: &Question,
    end: Option<Time>,
    events_max: u32,
) -> Option<usize> {
    let until = end.map_or(question.decided_at(), |end| end.min(question.decided_at()));
    let left = events_max.saturating_sub(run.log().len());
    (run.simulation().advance(until, left) == Progress::Done).then(|| run.right_answer(question))
}

fn decide_in_swarm(run: &mut SwarmRun, question: &Question, left: &mut u64) -> Option<usize> {
    while run.played() <= run.slice_of_input(question.decided_at()) {
        if *left == 0 {
            return None;
        }
        let used = match run.step(SWARM_EVENTS_AT_ONCE) {
            SliceProgress::Finished => break,
            SliceProgress::InProgress => SWARM_EVENTS_AT_ONCE,
            SliceProgress::SliceDone => {
                let slice = run.slices().last().copied().unwrap_or_default();
                let handled = u64::from(slice.sends) + u64::from(slice.timers);
                handled.min(SWARM_EVENTS_AT_ONCE) + u64::from(run.count())
            }
        };
        *left = left.saturating_sub(used);
    }
    Some(run.right_answer(run.slices(), question))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_items_of_a_course_share_the_budget_and_no_question_is_decided_beyond_it() {
        for name in ["raft/leader-cut-off", "rumour/ten-thousand"] {
            let item = Item::story(name).expect("the library has it");
            let is_decided = |budget: &mut Budget| {
                let key = AnswerKey::all(&item, budget).expect("it opens").remove(0);
                key.right_answers.last().expect("it has a question").is_some()
            };
            let mut whole = Budget::default();
            assert!(is_decided(&mut whole));
            let mut for_one_and_a_half = Budget {
                events: (KEY_EVENTS_MAX - whole.events) * 3 / 2,
                swarm_events: (KEY_SWARM_EVENTS_MAX - whole.swarm_events) * 3 / 2,
            };
            assert_eq!([(); 2].map(|()| is_decided(&mut for_one_and_a_half)), [true, false]);
        }
    }
}
