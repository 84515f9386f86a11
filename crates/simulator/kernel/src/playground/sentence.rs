//! A sentence about a moment of a run.

use super::Claim;
use crate::illustration::{Journey, Noted, Phrase};
use crate::{NodeId, Value};
use alloc::vec::Vec;

/// How good the news of a sentence is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Tone {
    /// The system does its job.
    Normal,
    /// It is blocked, slow or out of date, but has kept its promises.
    Trouble,
    /// A property is violated.
    Broken,
}

/// The message `says-ID` with its arguments, and what it asserts.
///
/// The attribute `.short` of the message has a few words for the picture, and `.concept` the id of
/// the concept that explains it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentence {
    /// Its id and arguments. A phrase inside it is a label of the picture, or a list.
    pub phrase: Phrase,
    /// How good its news is.
    pub tone: Tone,
    /// The nodes that it points at. Its few words stand by the first.
    pub points_at: Vec<NodeId>,
    /// All that it asserts. *Why?* begins at the first note or violation among these.
    pub claims: Vec<Claim>,
    /// An outcome becomes a line of the journal only once these messages have arrived or are lost.
    pub awaited: Vec<Journey>,
}

impl Sentence {
    /// A sentence in the tone [`Tone::Normal`].
    #[must_use]
    pub fn normal(id: &'static str) -> Self {
        let (points_at, claims, awaited) = Default::default();
        Self { phrase: Phrase::new(id), tone: Tone::Normal, points_at, claims, awaited }
    }

    /// A sentence in the tone [`Tone::Trouble`].
    #[must_use]
    pub fn trouble(id: &'static str) -> Self {
        Self { tone: Tone::Trouble, ..Self::normal(id) }
    }

    /// A sentence that explains the violation of a property, and so claims it.
    #[must_use]
    pub fn broken(id: &'static str, property: u8) -> Self {
        Self { tone: Tone::Broken, ..Self::normal(id) }.claim(Claim::Violated(property))
    }

    /// The same with this node as the argument `$node`, at which it points.
    #[must_use]
    pub fn about(self, node: NodeId) -> Self {
        self.with("node", node).pointing_at(&[node])
    }

    /// The same [about](Self::about) the node of a note, with all arguments of the note, and with
    /// the claim that it was added.
    #[must_use]
    pub fn reporting(self, noted: Noted) -> Self {
        let sentence = self.about(noted.node).claim(Claim::Noted(noted));
        noted.arguments().fold(sentence, |sentence, (name, value)| sentence.with(name, value))
    }

    /// The same with one more argument.
    #[must_use]
    pub fn with(self, name: &'static str, value: impl Into<Value>) -> Self {
        Self { phrase: self.phrase.with(name, value), ..self }
    }

    /// The same with the length of a list as an argument.
    #[must_use]
    pub fn with_count(self, name: &'static str, count: usize) -> Self {
        self.with(name, count as u64)
    }

    /// The same with an argument that is a label of the picture, or text from the run.
    #[must_use]
    pub fn with_phrase(self, name: &'static str, phrase: Phrase) -> Self {
        Self { phrase: self.phrase.with_phrase(name, phrase), ..self }
    }

    /// The same with a list as an argument: “n1, n2 and n3”. A selection goes by its length.
    #[must_use]
    pub fn with_nodes(self, name: &'static str, nodes: &[NodeId]) -> Self {
        self.with_phrase(name, Phrase::list(nodes.iter().map(|node| Phrase::of(*node))))
    }

    /// The same, which also points at these nodes.
    #[must_use]
    pub fn pointing_at(mut self, nodes: &[NodeId]) -> Self {
        self.points_at.extend(nodes);
        self
    }

    /// The same with one more claim.
    #[must_use]
    pub fn claim(mut self, claim: Claim) -> Self {
        self.claims.push(claim);
        self
    }

    /// The same with a claim about each of these nodes.
    #[must_use]
    pub fn claim_each(mut self, nodes: &[NodeId], claim: &dyn Fn(NodeId) -> Claim) -> Self {
        self.claims.extend(nodes.iter().map(|node| claim(*node)));
        self
    }
}
