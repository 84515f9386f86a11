//! A problem as an item of a course, and the variant that each student gets.

use super::{Item, ItemKind, StudentId};
use crate::problem::{Kind, Problem, graded_seed};
use faultline_scenario::Error;
use serde_json::{Map, Value};

const KEY_PREFIX: &str = "problem/";
/// The keys that an item with a problem may have in a file, besides `problem` and `note`.
pub(super) const PROBLEM_OPTIONS: [&str; 2] = ["version", "seed"];
/// The version of a problem whose file names none. If this were the newest version, a release could
/// change the variants between handing out and grading.
const DEFAULT_VERSION: u32 = 1;

/// What an item knows about its problem.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct ProblemItem {
    pub(super) kind: &'static Kind,
    /// Tells problems of the same kind apart.
    seed: u32,
    /// The id of its course; empty until it is in one.
    pub(super) course: String,
}

/// A problem as a file has it.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct WrittenProblem {
    kind: &'static Kind,
    seed: Option<u32>,
}

impl WrittenProblem {
    pub(super) fn read(kind: &str, item: &Map<String, Value>) -> Result<Self, Error> {
        let [version, seed] = PROBLEM_OPTIONS.map(|key| {
            item.get(key).map(whole_number).transpose().map_err(|error| error.within(key))
        });
        let kind = Kind::find(kind, Some(version?.unwrap_or(DEFAULT_VERSION)));
        Ok(Self { kind: kind.map_err(|error| error.within("problem"))?, seed: seed? })
    }

    /// Gives each problem without a seed the lowest one that its kind does not have yet.
    pub(super) fn assign_seeds(mut problems: Vec<&mut Self>) {
        for place in 0..problems.len() {
            let Self { kind, seed } = *problems[place];
            let is_free =
                |seed: &u32| !problems.iter().any(|it| (it.kind, it.seed) == (kind, Some(*seed)));
            let seed = seed.or_else(|| (1..u32::MAX).find(is_free));
            problems[place].seed = seed;
        }
    }

    pub(super) fn item(&self) -> Item {
        Item::problem(self.kind, self.seed.unwrap_or_default())
    }
}

fn whole_number(value: &Value) -> Result<u32, Error> {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let number = text.trim().trim_end_matches(".0").parse();
    number.map_err(|_| Error::new(format!("it must be a whole number up to {}", u32::MAX)))
}

impl Item {
    /// A problem of this kind and version. A course can have several that differ in their seeds.
    #[must_use]
    pub fn problem(kind: &'static Kind, seed: u32) -> Self {
        let key = format!("{KEY_PREFIX}{}/{}/{seed}", kind.id, kind.version);
        let mut item = Self::new(ItemKind::Problem, key, &kind.title());
        item.problem = Some(ProblemItem { kind, seed, course: String::new() });
        item
    }

    /// The same problem with another seed. Any other item stays as it is.
    #[must_use]
    pub fn with_seed(self, seed: u32) -> Self {
        match self.problem_kind() {
            Some(kind) => Self::problem(kind, seed).with_note(self.note()),
            None => self,
        }
    }

    /// The kind of its problem, if it is one.
    #[must_use]
    pub fn problem_kind(&self) -> Option<&'static Kind> {
        Some(self.problem.as_ref()?.kind)
    }

    /// The seed of the variant that a student gets, if the item is a problem.
    #[must_use]
    pub fn variant_seed(&self, student: &StudentId) -> Option<u64> {
        Some(graded_seed(&[&self.problem.as_ref()?.course, self.key(), &student.canonical()]))
    }

    /// The variant that a student gets. Take the item from its course, which is part of the draw.
    ///
    /// # Errors
    /// If the item is not a problem, or its protocol is not loaded.
    pub fn variant(&self, student: &StudentId) -> Result<Problem, Error> {
        let found = self.problem_kind().zip(self.variant_seed(student));
        let (kind, seed) = found.ok_or_else(|| Error::new("the item is not a problem"))?;
        kind.problem(seed)
    }

    pub(super) fn join_course(&mut self, id: &str) {
        if let Some(problem) = &mut self.problem {
            id.clone_into(&mut problem.course);
        }
    }

    /// The problem with a key such as `problem/paxos-value/1/2`; `None` for any other text.
    pub(super) fn problem_by_key(key: &str) -> Option<Result<Self, Error>> {
        let (kind, numbers) = key.strip_prefix(KEY_PREFIX)?.split_once('/')?;
        let (version, seed) = numbers.split_once('/')?;
        let (version, seed) = (version.parse().ok()?, seed.parse().ok()?);
        Some(Kind::find(kind, Some(version)).map(|kind| Self::problem(kind, seed)))
    }

    /// The [`PROBLEM_OPTIONS`] for a file. Other items have empty texts, which are not written.
    pub(super) fn problem_options(&self) -> [(&'static str, Value); 2] {
        let [version, seed] = PROBLEM_OPTIONS;
        match &self.problem {
            Some(problem) => [(version, problem.kind.version.into()), (seed, problem.seed.into())],
            None => [(version, "".into()), (seed, "".into())],
        }
    }
}
