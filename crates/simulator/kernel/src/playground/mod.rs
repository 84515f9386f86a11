//! What a protocol offers a reader who plays with it: sentences about the run, a few controls,
//! buttons and goals. [`crate::Protocol::playground`] derives all of them from one moment of a run.
//!
//! Their texts are in the protocol's `playground.ftl`. See `docs/playgrounds.md`.

mod claim;
mod controls;
mod sentence;
mod situation;

pub use claim::Claim;
pub use controls::{Action, Button, Control, Controlled, Resize};
pub use sentence::{Sentence, Tone};
pub use situation::{Circumstances, Fault, PastViolation, Situation};

use crate::illustration::Phrase;
use alloc::vec::Vec;

/// A protocol's playground at one moment.
#[derive(Clone, Debug, Default)]
pub struct Playground {
    /// What is going on and why, the most important first. The page shows only the first.
    pub sentences: Vec<Sentence>,
    /// Two to four settings that teach something.
    pub controls: Vec<Control>,
    /// What may go wrong with these settings: the message `caution-ID`.
    pub caution: Option<Phrase>,
    /// What the reader can do with one click.
    pub buttons: Vec<Button>,
    /// The ids of the goals that the run has reached. Each is a message `goal-ID`.
    pub reached: Vec<&'static str>,
}

impl Playground {
    /// A playground with these parts. Each goal comes with whether it is reached.
    #[must_use]
    pub fn new(
        sentences: Vec<Sentence>,
        controls: Vec<Control>,
        buttons: Vec<Button>,
        goals: &[(&'static str, bool)],
    ) -> Self {
        let reached = goals.iter().filter(|(_, is_reached)| *is_reached);
        let reached = reached.map(|(id, _)| *id).collect();
        Self { sentences, controls, caution: None, buttons, reached }
    }

    /// The same with a [`Self::caution`].
    #[must_use]
    pub fn with_caution(self, caution: Option<Phrase>) -> Self {
        Self { caution, ..self }
    }
}
