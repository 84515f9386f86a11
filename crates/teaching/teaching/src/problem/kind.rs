//! A kind of problem, and the seeds of its variants.

use super::Problem;
use super::kinds::KINDS;
use super::random::Random;
use super::texts::text;
use faultline_kernel::Digest;
use faultline_scenario::{Error, find_name, nearest_first};

/// Practice variants are numbered from 1 to this. The number is the seed.
pub const PRACTICE_NUMBER_MAX: u32 = 999_999;
/// How many instances a kind may reject before it has to accept one.
const DRAWS_MAX: u32 = 2_000;

/// One version of a kind of problem. Only [`Kind::problem`] needs its protocol to be loaded.
#[derive(Debug)]
pub struct Kind {
    /// Its id, such as `paxos-value`.
    pub id: &'static str,
    /// Its version, from 1. The variants of a released version never change.
    pub version: u32,
    /// The protocol that plays it.
    pub protocol: &'static str,
    /// The concepts whose pages offer it, the closest first.
    pub concepts: &'static [&'static str],
    /// Draws an instance and solves it. `None` rejects the instance, and another is drawn.
    pub(crate) generate: fn(&mut Random) -> Result<Option<Problem>, Error>,
}

/// The newest version of every kind, in the order of a typical course.
pub fn kinds() -> impl Iterator<Item = &'static Kind> {
    let is_outdated =
        |kind: &Kind| KINDS.iter().any(|it| it.id == kind.id && it.version > kind.version);
    KINDS.iter().filter(move |kind| !is_outdated(kind))
}

/// Every version of every kind.
#[must_use]
pub fn kinds_in_all_versions() -> &'static [Kind] {
    KINDS
}

/// The seed of a variant that counts, from what identifies it: a course, an item and a student,
/// for example. It is never the number of a practice variant, so practice cannot open it.
#[must_use]
pub fn graded_seed(identity: &[&str]) -> u64 {
    let mut digest = Digest::default();
    identity.iter().for_each(|text| digest.bytes(text.as_bytes()));
    digest.value() | (1 << 63)
}

/// Reads the number of a practice variant.
///
/// # Errors
/// If the text is not such a number.
pub fn practice_number(text: &str) -> Result<u32, Error> {
    let number = text.trim().parse().ok().filter(|it| (1..=PRACTICE_NUMBER_MAX).contains(it));
    number.ok_or_else(|| {
        Error::new(format!("practice variants are numbered from 1 to {PRACTICE_NUMBER_MAX}"))
    })
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        (self.id, self.version) == (other.id, other.version)
    }
}

impl Eq for Kind {}

impl Kind {
    /// The kind with this id, in this version or else in its newest.
    ///
    /// # Errors
    /// If there is no such kind or version.
    pub fn find(id: &str, version: Option<u32>) -> Result<&'static Self, Error> {
        let ids: Vec<&str> = kinds().map(|kind| kind.id).collect();
        let meant = find_name(id, &ids);
        let newest = kinds().find(|kind| Some(kind.id) == meant).ok_or_else(|| {
            let known = nearest_first(id, &ids);
            Error::new(format!("there is no kind of problem `{id}`; the kinds are {known}"))
        })?;
        let (id, version) = (newest.id, version.unwrap_or(newest.version));
        KINDS.iter().find(|kind| (kind.id, kind.version) == (id, version)).ok_or_else(|| {
            let newest = newest.version;
            Error::new(format!("`{id}` has no version {version}; the newest here is {newest}"))
        })
    }

    /// The kind with this name: its id, or `ID@VERSION`.
    ///
    /// # Errors
    /// If there is no such kind or version.
    pub fn named(name: &str) -> Result<&'static Self, Error> {
        match name.split_once('@').map(|(id, version)| (id, version.parse())) {
            Some((id, Ok(version))) => Self::find(id, Some(version)),
            _ => Self::find(name, None),
        }
    }

    /// The kinds in a list of names, which commas separate.
    ///
    /// # Errors
    /// If one of them does not exist.
    pub fn list(names: &str) -> Result<Vec<&'static Self>, Error> {
        names.split(',').map(str::trim).filter(|name| !name.is_empty()).map(Self::named).collect()
    }

    /// The name of exactly this version: `ID@VERSION`.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}@{}", self.id, self.version)
    }

    /// Its title: the message `problem-ID-title`.
    #[must_use]
    pub fn title(&self) -> String {
        text!(&format!("problem-{}-title", self.id))
    }

    /// What it asks, in one sentence: the message `problem-ID-summary`.
    #[must_use]
    pub fn summary(&self) -> String {
        text!(&format!("problem-{}-summary", self.id))
    }

    /// The variant with this seed.
    ///
    /// # Errors
    /// If the protocol is not [loaded](faultline_scenario::load_protocol).
    pub fn problem(&self, seed: u64) -> Result<Problem, Error> {
        let mut random = Random::new(self.id, self.version, seed);
        for _ in 0..DRAWS_MAX {
            if let Some(mut problem) = (self.generate)(&mut random)? {
                problem.solution.title = text!("problem-solution-title", kind = self.title());
                return Ok(problem);
            }
        }
        Err(Error::new(format!("`{}` found no variant in {DRAWS_MAX} draws", self.id)))
    }
}
