//! Values of notes, operations, fields and requests.

use crate::{Digest, NodeId, ShortText, Span};

/// A value that can be shown and compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Value {
    /// No value, or an unknown one.
    #[default]
    Nothing,
    /// A count, a term, an index.
    Number(u64),
    /// A node.
    Node(NodeId),
    /// A duration.
    Span(Span),
    /// A word of the message catalogue: its id.
    Word(&'static str),
    /// Text that comes from the run, such as a command.
    Label(ShortText),
}

impl Value {
    /// Adds the value to a checksum.
    pub fn digest(&self, digest: &mut Digest) {
        match self {
            Self::Nothing => digest.word(0),
            Self::Number(number) => {
                digest.word(1);
                digest.word(*number);
            }
            Self::Node(node) => {
                digest.word(2);
                digest.word(u64::from(node.0));
            }
            Self::Span(span) => {
                digest.word(3);
                digest.word(span.0);
            }
            Self::Word(word) => {
                digest.word(4);
                digest.bytes(word.as_bytes());
            }
            Self::Label(label) => {
                digest.word(5);
                digest.bytes(label.as_str().as_bytes());
            }
        }
    }
}

macro_rules! value_from {
    ($($source:ty => $variant:ident),+) => {$(
        impl From<$source> for Value {
            fn from(source: $source) -> Self {
                Self::$variant(source.into())
            }
        }
    )+};
}

value_from!(u32 => Number, u64 => Number, NodeId => Node, Span => Span, ShortText => Label);

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(option: Option<T>) -> Self {
        option.map_or(Self::Nothing, Into::into)
    }
}
