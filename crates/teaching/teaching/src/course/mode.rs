//! Whether a course gives feedback. The mode is not part of its digest, so graded homework and the
//! link to its solutions share their answers and their receipts.

use faultline_scenario::{Error, is_same_name, quoted};
use serde::{Deserialize, Serialize};

/// What a course tells its students about their answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Mode {
    /// Every answer is marked and explained at once.
    #[default]
    Practice,
    /// Homework without a key, feedback or score.
    Graded,
    /// Graded homework after its deadline, with the score and all solutions.
    Solutions,
}

impl Mode {
    /// Its name in a course file.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Practice => "practice",
            Self::Graded => "graded",
            Self::Solutions => "solutions",
        }
    }

    /// Whether this is the mode of a course that names none.
    #[must_use]
    pub fn is_practice(&self) -> bool {
        *self == Self::Practice
    }

    pub(super) fn named(name: &str) -> Result<Self, Error> {
        let modes = [Self::Practice, Self::Graded, Self::Solutions];
        let found = modes.into_iter().find(|mode| is_same_name(mode.name(), name));
        found.or(name.is_empty().then_some(Self::Practice)).ok_or_else(|| {
            Error::new(format!("“{}” is not a mode; write practice or graded", quoted(name)))
        })
    }

    /// A practice course leaves the key out, so that earlier releases can read it.
    pub(super) fn written(self) -> &'static str {
        if self.is_practice() { "" } else { self.name() }
    }
}
