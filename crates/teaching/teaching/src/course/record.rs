//! What is stored of one item, in the browser and in receipts, and how two such records merge.

use super::outline::Outline;
use super::problem_answers::ProblemAnswer;
use super::reached_goal::ReachedGoal;
use super::tours::Place;
use super::{Solution, StoryResult};
use faultline_picture::Moment;
use faultline_scenario::base::read_json::read;
use faultline_scenario::{Error, read_step_keys, write_step_keys};
use faultline_sim::ScheduledInput;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// How many interventions of a solution are kept and replayed.
pub(crate) const SOLUTION_INPUTS_MAX: usize = 1_000;

/// Answers and solutions stand under the digests of an [`Outline`]. Those of other editions of the
/// story stay beside them.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Record {
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) ended: bool,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) answers: BTreeMap<String, StoredAnswer>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) solutions: BTreeMap<String, StoredSolution>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) program: Option<StoredProgram>,
    /// The programs that a merge has set aside, the best first. They are not handed in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) other_programs: Vec<StoredProgram>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) goal: Option<ReachedGoal>,
    /// The first answers to a problem, by a digest of the course and the student's id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) variants: BTreeMap<String, ProblemAnswer>,
    /// Whether its answers were given in graded homework. Only texts have this mark, because
    /// [`super::graded_answers`] files such answers apart when they are read.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) graded: bool,
    /// Where the reader is in a tour or a chapter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) place: Option<Place>,
}

/// The program that has passed the check of an exercise, or the best one for an assignment.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct StoredProgram {
    /// That of the exercise; in an assignment, that of the protocol.
    pub(super) version: u32,
    /// Empty if it could not be kept.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(super) text: String,
    /// In an assignment: a bit for each visible run that it has passed in the student's browser.
    #[serde(skip_serializing_if = "is_zero")]
    pub(super) runs: u32,
    /// What those runs were worth. It only decides which of two programs a merge keeps.
    #[serde(skip_serializing_if = "is_zero")]
    pub(super) points: usize,
    /// When the student checked or chose it, in milliseconds since 1970; 0 if that is not known.
    #[serde(skip_serializing_if = "is_zero")]
    pub(super) time_ms: u64,
}

fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}

/// A first answer, by [its number](super::identity::StoryIdentity::numbers).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct StoredAnswer {
    /// That of the protocol; 0 if it is not known.
    #[serde(default)]
    pub(super) version: u32,
    pub(super) chosen: usize,
    /// What the reader's own run said. It earns no point in grading.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) right: Option<usize>,
}

/// A solution. The default is one that was found, but could not be kept.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(try_from = "Value", into = "Value")]
pub(super) struct StoredSolution {
    /// That of the protocol; 0 if it is not known.
    pub(super) version: u32,
    /// [That of its task](super::identity::StoryIdentity::editions); empty if it is not known.
    pub(super) edition: String,
    pub(super) solution: Solution,
}

/// With the keys that inputs and moments have in the link of a scenario.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct WrittenSolution {
    version: u32,
    edition: String,
    inputs: Vec<ScheduledInput<Value>>,
    moment: Moment,
}

impl From<StoredSolution> for Value {
    fn from(StoredSolution { version, edition, solution }: StoredSolution) -> Self {
        let Solution { interventions: inputs, moment, .. } = solution;
        if inputs.is_empty() {
            return serde_json::Map::new().into();
        }
        let written = WrittenSolution { version, edition, inputs, moment };
        let mut value = serde_json::to_value(written).expect("inputs can be written as JSON");
        write_step_keys(&mut value);
        value
    }
}

impl TryFrom<Value> for StoredSolution {
    type Error = Error;

    fn try_from(value: Value) -> Result<Self, Error> {
        let WrittenSolution { version, edition, inputs, moment } =
            read(&read_step_keys(&value)?.unwrap_or(value))?;
        Ok(Self::new(version, edition, Solution { interventions: inputs, moment }))
    }
}

/// The revision of the checker with which the edition of a script's task ends.
fn revision_of(edition: &str) -> Option<u32> {
    edition.rsplit_once('.')?.1.parse().ok()
}

impl StoredSolution {
    fn new(version: u32, edition: String, solution: Solution) -> Self {
        match (1..=SOLUTION_INPUTS_MAX).contains(&solution.interventions.len()) {
            true => Self { version, edition, solution },
            false => Self::default(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.solution.interventions.len()
    }

    /// Whether a digest in its edition differs. Earlier releases stored fewer of them.
    pub(super) fn is_of_other_edition(&self, edition: &str) -> bool {
        let [own, other] = [self.edition.as_str(), edition]
            .map(|it| it.rsplit_once('.').map_or(it, |(digests, _revision)| digests).split('.'));
        !self.edition.is_empty() && own.zip(other).any(|(own, other)| own != other)
    }

    /// Whether it was found with the revision of the checker that this edition ends with.
    pub(super) fn has_checker_of(&self, edition: &str) -> bool {
        revision_of(&self.edition) == revision_of(edition)
    }

    /// The same moves, made so much later that the first does not come before this time.
    pub(super) fn postponed_to(&self, start_us: u64) -> Self {
        let delay_us = start_us.saturating_sub(self.begins_us().unwrap_or(start_us));
        let mut later = self.clone();
        let Solution { interventions, moment, .. } = &mut later.solution;
        for time in interventions.iter_mut().map(|it| &mut it.at).chain([&mut moment.time]) {
            time.0 = time.0.saturating_add(delay_us);
        }
        later
    }

    /// The time of its first intervention; `None` if it was not kept.
    pub(super) fn begins_us(&self) -> Option<u64> {
        self.solution.interventions.first().map(|first| first.at.0)
    }
}

/// Where a record comes from that is added to another.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// From the story as it is now.
    Reader,
    /// From a file or another tab, which may be of any age.
    Elsewhere,
}

fn outline_of(result: &StoryResult) -> Outline {
    Outline::of_library(&result.key).unwrap_or_else(|| result.identity.outline.clone())
}

impl Record {
    pub(super) fn of(result: &StoryResult) -> Self {
        let (identity, mut record) = (&result.identity, Self::default());
        let Outline { questions, tasks } = outline_of(result);
        let version = identity.version;
        for ((id, numbers), question) in
            questions.into_iter().zip(&identity.numbers).zip(&result.questions)
        {
            let number = |answer: Option<usize>| numbers.get(answer?).copied();
            if let Some(chosen) = number(question.chosen) {
                let right = number(question.right);
                record.answers.insert(id, StoredAnswer { version, chosen, right });
            }
        }
        for (((id, _), edition), task) in
            tasks.into_iter().zip(&identity.editions).zip(&result.tasks)
        {
            if let Some(solution) = task.solution.clone() {
                let stored = StoredSolution::new(version, edition.clone(), solution);
                record.solutions.insert(id, stored);
            }
        }
        Self { ended: result.ended, ..record }
    }

    /// For each question of a story, the index of the answer that this record has for it.
    pub(super) fn answers_to(&self, result: &StoryResult) -> Vec<Option<usize>> {
        let index = |(id, numbers): (&String, &Vec<usize>)| {
            let chosen = self.answers.get(id)?.chosen;
            numbers.iter().position(|number| *number == chosen)
        };
        outline_of(result).questions.iter().zip(&result.identity.numbers).map(index).collect()
    }

    /// Adds what another record has. A first answer stays unless a newer run has decided its
    /// question otherwise; a solution gives way only to another that can be replayed.
    pub(super) fn add(&mut self, other: &Self, origin: Origin) {
        let is_of_reader = origin == Origin::Reader;
        self.ended |= other.ended;
        self.graded |= other.graded;
        if other.place.is_some() && (is_of_reader || self.place.is_none()) {
            self.place.clone_from(&other.place);
        }
        for (variant, answer) in &other.variants {
            self.variants.entry(variant.clone()).or_insert_with(|| answer.clone());
        }
        for (id, other) in &other.answers {
            let own = self.answers.entry(id.clone()).or_insert(*other);
            let is_newer = is_of_reader || other.version > own.version;
            match own.right.zip(other.right) {
                Some((one, another)) if one != another && is_newer => *own = *other,
                _ => own.right = own.right.or(other.right),
            }
        }
        for (id, other) in &other.solutions {
            let own = self.solutions.entry(id.clone()).or_default();
            // The solution that begins later is the one that holds if the task was moved.
            let worth =
                |it: &StoredSolution| (it.version, revision_of(&it.edition), it.begins_us());
            if other.len() > 0 && (is_of_reader || worth(other) > worth(own)) {
                own.clone_from(other);
            }
        }
        if let Some(other) = &other.goal {
            let worth = |it: &ReachedGoal| (it.is_kept(), it.version);
            let is_better = self.goal.as_ref().is_none_or(|own| worth(other) > worth(own));
            if is_better || (is_of_reader && other.is_kept()) {
                self.goal = Some(other.clone());
            }
        }
        match origin {
            Origin::Reader => other.program.iter().for_each(|it| self.set_program(it.clone())),
            Origin::Elsewhere => self.merge_programs(other),
        }
    }

    /// Removes what belongs to other editions of the story.
    pub(super) fn keep_only(&mut self, outline: &Outline) {
        self.answers.retain(|id, _| outline.questions.contains(id));
        self.solutions.retain(|id, _| outline.tasks.iter().any(|(known, _)| known == id));
    }
}
