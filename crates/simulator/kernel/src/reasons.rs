//! Why the receiver of a message acted as it did, for the card of that message.

use crate::illustration::Phrase;
use crate::{NodeId, Note, Protocol, Time};
use alloc::vec::Vec;

/// One call of [`Protocol::on_message`], as it really went.
pub struct Delivery<'a, P: Protocol> {
    /// The configuration.
    pub config: &'a P::Config,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The time on the receiver's clock.
    pub now: Time,
    /// See [`crate::Cx::listed_members`].
    pub listed_members: Option<u32>,
    /// The message.
    pub message: &'a P::Message,
    /// The receiver's memory before the call.
    pub before: &'a P::Node,
    /// Its memory after the call.
    pub after: &'a P::Node,
    /// The notes that the handler added.
    pub notes: &'a [Note],
}

impl<P: Protocol> Delivery<'_, P> {
    /// The first note of this kind.
    #[must_use]
    pub fn note(&self, kind: u8) -> Option<&Note> {
        self.notes.iter().find(|note| note.kind == kind)
    }

    /// Whether there is a note of this kind.
    #[must_use]
    pub fn noted(&self, kind: u8) -> bool {
        self.note(kind).is_some()
    }
}

/// What the receiver did, and which values it compared.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Reasons {
    /// The headline: the message `will-ID` of the protocol.
    pub act: &'static str,
    /// Messages `because-ID`, which can also use `$node` and `$from`.
    pub sentences: Vec<Phrase>,
    /// The ids of the lines of pseudocode that apply.
    pub lines: Vec<&'static str>,
    /// The kinds of notes that the sentences cover. Other notes follow in their own words.
    pub covered_notes: &'static [u8],
}

impl Reasons {
    /// Adds a sentence, with the lines that it applies.
    pub fn say(&mut self, sentence: Phrase, lines: &[&'static str]) {
        self.sentences.push(sentence);
        self.lines.extend(lines);
    }
}
