//! A story that was written in the form editor, as the browser has stored it.

use crate::Error;
use crate::base::read_json::read_json;
use crate::scenario::story::Step;
use faultline_kernel::Time;
use serde::{Deserialize, Serialize};

/// A stored story without its run. Parts of it may be empty.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoryDraft {
    /// The protocol of the run that it is about.
    pub protocol: String,
    /// The title of that run.
    pub run: String,
    /// Its title.
    pub title: String,
    /// What the story is about.
    pub summary: String,
    /// Its steps, in their order.
    pub steps: Vec<Step>,
    /// The settings of the run for which the steps were written, if they are known.
    #[serde(default)]
    pub settings: String,
    /// The time from which the run plays to the first step. Without it the story opens there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub open_us: Option<Time>,
}

impl StoryDraft {
    /// Reads a stored draft.
    ///
    /// # Errors
    /// Where the text is not that of a draft.
    pub fn from_json(text: &str) -> Result<Self, Error> {
        read_json(text)
    }

    /// The draft as it is stored.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts and numbers can be written")
    }
}
