//! What a reader is told about a run. The lab has the sentences, in the reader's language.

use faultline_kernel::{NodeId, Value};

/// Something that is true of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Fact {
    /// The id of its sentence.
    pub id: &'static str,
    /// The nodes of which it is true.
    pub nodes: Vec<NodeId>,
    /// The kind and the id of a word of the protocol, such as `role` and `leader`.
    pub word: Option<[&'static str; 2]>,
    /// Values as the run has them.
    pub values: Vec<Value>,
    /// A value as a script writes it.
    pub text: String,
}

impl Fact {
    pub(crate) fn new(id: &'static str) -> Self {
        Self { id, ..Self::default() }
    }

    pub(crate) fn with_word(id: &'static str, kind: &'static str, word: &'static str) -> Self {
        Self { word: Some([kind, word]), ..Self::new(id) }
    }

    pub(crate) fn with_text(id: &'static str, text: &str) -> Self {
        Self { text: text.to_owned(), ..Self::new(id) }
    }

    /// Adds it to a list, in which one fact stands for all nodes of which it is true.
    pub(crate) fn add_to(mut self, all: &mut Vec<Self>) {
        match all.iter_mut().find(|it| Self { nodes: self.nodes.clone(), ..(**it).clone() } == self)
        {
            Some(same) => {
                self.nodes.retain(|node| !same.nodes.contains(node));
                same.nodes.append(&mut self.nodes);
            }
            None => all.push(self),
        }
    }
}
