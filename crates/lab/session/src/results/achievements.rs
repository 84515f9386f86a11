//! What a reader has achieved at each step of a story, apart from the session.
//!
//! Taking it needs little code, whereas a `StoryResult` needs the digests of the story. So the
//! page keeps this, also as text, until the code for results has arrived.

use super::Solution;
use crate::Session;
use crate::session::story::results::Reading;
use faultline_picture::Moment;
use faultline_scenario::{Question, Scenario, read_json};
use faultline_sim::ScheduledInput;
use serde_json::Value;

/// A solution as it is written: the index of its step, its interventions and its moment.
type WrittenSolution = (usize, Vec<ScheduledInput<Value>>, Moment);

/// What a reader has achieved in a story.
#[derive(Clone, PartialEq, Debug)]
pub struct Achievements {
    pub(super) steps: Vec<AtStep>,
    pub(super) has_ended: bool,
}

/// What was achieved at one step.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct AtStep {
    pub(super) chosen: Option<usize>,
    pub(super) right: Option<usize>,
    pub(super) solution: Option<Solution>,
}

impl Achievements {
    /// What the reader of a session has achieved so far.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        Self::new(session.timeline().opened_scenario(), session.story().reading(), &|it| {
            session.story().right_answer(it)
        })
    }

    /// What a reader has achieved in a story so far.
    pub fn new(
        story: &Scenario,
        reading: Reading<'_>,
        right_answer: &dyn Fn(&Question) -> usize,
    ) -> Self {
        let (achieved, mut steps) = (&reading.story.achieved, Vec::new());
        for (index, step) in story.steps.iter().enumerate() {
            let chosen = achieved.first_answers[index];
            let is_decided = |it: &&Question| chosen.is_some() && reading.has_decided(it);
            let right = step.question.as_ref().filter(is_decided).map(right_answer);
            steps.push(AtStep { chosen, right, solution: achieved.solutions[index].clone() });
        }
        Self { steps, has_ended: reading.has_ended() }
    }

    /// Whether a task was solved.
    #[must_use]
    pub fn has_solutions(&self) -> bool {
        self.steps.iter().any(|step| step.solution.is_some())
    }

    /// All but the solutions, as numbers: the checksum of the story, whether it has ended, and for
    /// each step the chosen and the right answer. Answers count from 1, and 0 stands for none.
    #[must_use]
    pub fn write_answers(&self, story: &Scenario) -> String {
        let mut text = format!("{} {}", checksum(story), usize::from(self.has_ended));
        for answer in self.steps.iter().flat_map(|step| [step.chosen, step.right]) {
            text += &format!(" {}", answer.map_or(0, |index| index + 1));
        }
        text
    }

    /// The solutions, as one line of JSON.
    #[must_use]
    pub fn write_solutions(&self) -> String {
        let solved = self.steps.iter().enumerate().filter_map(|(index, step)| {
            let Solution { interventions, moment } = step.solution.clone()?;
            Some((index, interventions, moment))
        });
        let written: Vec<WrittenSolution> = solved.collect();
        serde_json::to_string(&written).expect("inputs can be written as JSON")
    }

    /// Reads both texts, of which `solutions` may be empty. `None` if one is damaged, or if they
    /// were written for another edition of the story.
    #[must_use]
    pub fn read(story: &Scenario, answers: &str, solutions: &str) -> Option<Self> {
        let numbers: Option<Vec<u32>> = answers.split(' ').map(|it| it.parse().ok()).collect();
        let numbers = numbers?;
        let [sum, ended, answers @ ..] = numbers.as_slice() else { return None };
        if *sum != checksum(story) || answers.len() != 2 * story.steps.len() {
            return None;
        }
        let mut steps = Vec::new();
        for (step, pair) in story.steps.iter().zip(answers.chunks(2)) {
            let [chosen, right] = [pair[0], pair[1]].map(|number| (number as usize).checked_sub(1));
            let offered = step.question.as_ref().map_or(0, |question| question.answers.len());
            if chosen.max(right).is_some_and(|index| index >= offered) {
                return None;
            }
            steps.push(AtStep { chosen, right, solution: None });
        }
        if !solutions.is_empty() {
            let written: Vec<WrittenSolution> = read_json(solutions).ok()?;
            for (index, interventions, moment) in written {
                steps.get_mut(index)?.solution = Some(Solution { interventions, moment });
            }
        }
        Some(Self { steps, has_ended: *ended == 1 })
    }
}

/// Tells editions of a story apart by their seeds, questions, answers and tasks.
fn checksum(story: &Scenario) -> u32 {
    let mut sum = 0_u32;
    let mut add = |bytes: &[u8]| {
        for byte in bytes.iter().chain(&[0]) {
            sum = sum.wrapping_mul(31).wrapping_add(u32::from(*byte));
        }
    };
    add(&story.seed.to_le_bytes());
    for step in &story.steps {
        add(step.task.as_ref().map_or(&[], |task| task.text.as_bytes()));
        if let Some(question) = &step.question {
            add(question.text.as_bytes());
            question.answers.iter().for_each(|answer| add(answer.text.as_bytes()));
        }
    }
    sum
}
