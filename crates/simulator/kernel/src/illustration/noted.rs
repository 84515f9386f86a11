//! A note of the past, whose arguments are read by their names.

use super::PastNote;
use crate::{NOTE_ARGS, NodeId, NoteKind, Span, Time, Value};

/// What a node has noted. The names of the arguments are those of the protocol's table of notes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Noted {
    /// When it did.
    pub time: Time,
    /// The node.
    pub node: NodeId,
    /// The kind of the note: an index into [`crate::ProtocolInfo::notes`].
    pub kind: u8,
    arguments: [Value; NOTE_ARGS],
    kinds: &'static [NoteKind],
}

impl Noted {
    pub(super) fn new((time, node, note): PastNote, kinds: &'static [NoteKind]) -> Self {
        Self { time, node, kind: note.kind, arguments: note.args, kinds }
    }

    /// All its arguments with their names.
    pub fn arguments(&self) -> impl Iterator<Item = (&'static str, Value)> + use<> {
        let names = self.kinds.get(usize::from(self.kind)).map_or(&[][..], |kind| kind.args);
        names.iter().copied().zip(self.arguments)
    }

    /// The argument with this name, or [`Value::Nothing`] if this kind of note has none.
    ///
    /// # Panics
    /// With debug assertions, if no note of the protocol has such an argument.
    #[must_use]
    pub fn value(&self, name: &str) -> Value {
        let names = self.kinds.get(usize::from(self.kind)).map_or(&[][..], |kind| kind.args);
        let place = names.iter().position(|known| *known == name);
        debug_assert!(
            place.is_some() || self.kinds.iter().any(|kind| kind.args.contains(&name)),
            "no note has an argument `{name}`"
        );
        place.map_or(Value::Nothing, |place| self.arguments[place])
    }

    /// The same, if it is a number.
    #[must_use]
    pub fn number(&self, name: &str) -> Option<u64> {
        if let Value::Number(number) = self.value(name) { Some(number) } else { None }
    }

    /// The same, if it is a node.
    #[must_use]
    pub fn node_id(&self, name: &str) -> Option<NodeId> {
        if let Value::Node(node) = self.value(name) { Some(node) } else { None }
    }

    /// The same, if it is a duration.
    #[must_use]
    pub fn span(&self, name: &str) -> Option<Span> {
        if let Value::Span(span) = self.value(name) { Some(span) } else { None }
    }
}
