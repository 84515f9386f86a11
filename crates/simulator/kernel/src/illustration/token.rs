//! What travels: the chips in a message, and two values that a node compares.

use super::{Card, Cell, Phrase};
use crate::{MessageView, Time};
use alloc::vec::Vec;

/// What a message is seen to carry. A message without one is drawn as its short text.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Token {
    /// The values in it. One that has an [id](Cell::id) leaves the sender's cell with that id, and
    /// docks in the receiver's.
    pub chips: Vec<Cell>,
    /// Whether it is a yes, which has a tick and drops into a seat of the receiver's quorum.
    pub is_yes: bool,
}

impl Token {
    /// A message with these values.
    #[must_use]
    pub fn carrying(chips: impl IntoIterator<Item = Cell>) -> Self {
        Self { chips: chips.into_iter().collect(), is_yes: false }
    }

    /// A yes that carries nothing else.
    #[must_use]
    pub fn yes() -> Self {
        Self::default().with_tick()
    }

    /// The same as a yes.
    #[must_use]
    pub fn with_tick(self) -> Self {
        Self { is_yes: true, ..self }
    }
}

/// Finds the token of a message from the id of its kind, its fields and the card of its sender. It
/// reads the fields because it is also asked about messages that were lost.
#[derive(Clone, Copy, Debug)]
pub struct TokenReader(pub fn(&str, &MessageView, &Card) -> Option<Token>);

/// A protocol has only one, so it does not tell two of its illustrations apart.
impl PartialEq for TokenReader {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for TokenReader {}

/// Why a node has refused a message or changed its mind, as in “ballot 1 < 2”.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// When it did. The picture shows it for about as long as a message takes.
    pub time: Time,
    /// What is compared, as the card names it.
    pub name: Phrase,
    /// The lower value and the higher one.
    pub values: [Cell; 2],
    /// Whether the message has brought the lower one. The node had the other.
    pub is_message_lower: bool,
}

impl Comparison {
    /// A message has brought a lower value than the node's own.
    #[must_use]
    pub fn refusal(time: Time, name: Phrase, brought: Cell, own: Cell) -> Self {
        Self { time, name, values: [brought, own], is_message_lower: true }
    }

    /// A message has brought a higher value than the node's own.
    #[must_use]
    pub fn change_of_mind(time: Time, name: Phrase, own: Cell, brought: Cell) -> Self {
        Self { time, name, values: [own, brought], is_message_lower: false }
    }
}
