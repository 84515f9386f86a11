//! The file of one concept that the page fetches: its text, and what a reader sees first.

use crate::Text;
use serde::{Deserialize, Serialize};

/// The file `ID.json`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Page {
    /// What there is to read.
    #[serde(flatten)]
    pub text: Text,
    /// Where its run rests at first, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opening: Option<Opening>,
    /// Its still figure as SVG, if it has one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub drawing: String,
}

/// The step of a story that shows a concept best. The page of the concept opens there, because at
/// the first step little has happened yet.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Opening {
    /// The moment of the step. Its number would name another step as soon as one is inserted.
    pub at_us: u64,
    /// What the picture shows of the concept, for a reader who has not read the story. It is empty
    /// if a still figure, which has its own caption, stands in front of the run.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub caption: String,
}
