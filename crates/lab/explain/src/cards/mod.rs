//! The facts on the card of a message, a node or a client.
//!
//! They come from a protocol's fields, notes and pseudocode, so no code here knows a protocol.
//! A prediction plays a copy of the run, and never changes the session.

mod texts;
mod wording;
mod fields;
mod effects;
mod changes;
mod prediction;
mod verdict;
mod message;
mod node;
mod client;

pub use client::of_client;
pub use message::{may_predict, of_message, of_sending};
pub use node::of_node;

use crate::why::Algorithm;
use faultline_scenario::EventRow;

/// Whether a card may say what has not happened yet. It never does during a question or a task, or
/// in a recording.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Foresight {
    /// It may.
    Allowed,
    /// It may not, as in graded mode.
    Withheld,
}

/// What a card shows above its actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    /// Its subject, as in "RequestVote, n4 → n2".
    pub title: String,
    /// What the subject carries or holds.
    pub fields: Vec<Field>,
    /// What will happen to it, or what has.
    pub verdict: Option<Verdict>,
}

/// A row of a card.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// Its name.
    pub label: String,
    /// Its value, or a list of them.
    pub value: String,
}

/// An outcome and its reason.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Verdict {
    /// The outcome in a few words, as in "n2 will refuse."
    pub headline: String,
    /// The sentences that explain it. It may be empty.
    pub reason: String,
    /// The pseudocode, if any of its lines apply.
    pub rule: Option<Algorithm>,
    /// The event that it is about, if that has happened.
    pub event: Option<u32>,
    /// The delivery or loss of a message and its effects, which may be those of a copy of the run.
    pub evidence: Vec<EventRow>,
    /// Whether it holds only if the reader delivers the message or resumes its receiver now.
    pub is_conditional: bool,
}

impl Verdict {
    fn new(headline: String, reason: &[String]) -> Self {
        Self { headline, reason: wording::paragraph(reason), ..Self::default() }
    }
}
