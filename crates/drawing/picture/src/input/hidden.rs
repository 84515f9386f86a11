//! What a story leaves out of its picture.

use faultline_kernel::MessageKind;
use faultline_kernel::illustration::Phrase;

/// What comes before the id of a kind of message that is hidden.
pub const HIDDEN_MESSAGE: &str = "message:";
/// What comes before the id of a field whose row is hidden.
pub const HIDDEN_FIELD: &str = "field:";
/// What comes before the id of a label that is hidden, with its row if it has one.
pub const HIDDEN_LABEL: &str = "label:";
/// What comes before the id of a message or a field whose brief form gives way to its details.
pub const HIDDEN_BRIEF: &str = "brief:";
/// What comes before the id of a node that keeps its lane, while the other nodes lose theirs.
pub const KEPT_LANE: &str = "only-lane:";

/// The names of the hidden parts, as a step has them.
#[derive(Clone, Copy, Default)]
pub struct Hidden<'a>(pub &'a [String]);

impl Hidden<'_> {
    /// Whether this part is hidden, such as `timers`.
    #[must_use]
    pub fn has(self, part: &str) -> bool {
        self.has_one("", part)
    }

    /// Whether messages of this kind are hidden.
    #[must_use]
    pub fn has_message(self, kind: &MessageKind) -> bool {
        (kind.routine && self.has("routine")) || self.has_one(HIDDEN_MESSAGE, kind.id)
    }

    /// Whether the rows that show this field are hidden.
    #[must_use]
    pub fn has_field(self, id: &str) -> bool {
        self.has_one(HIDDEN_FIELD, id)
    }

    /// Whether the messages or the field with this id are shown in detail.
    #[must_use]
    pub fn wants_details(self, id: &str) -> bool {
        self.has_one(HIDDEN_BRIEF, id)
    }

    /// Whether this label is hidden.
    #[must_use]
    pub fn has_label(self, label: &Phrase) -> bool {
        label.id.is_some_and(|id| self.has_one(HIDDEN_LABEL, id))
    }

    fn has_one(self, prefix: &str, id: &str) -> bool {
        self.0.iter().any(|name| name.strip_prefix(prefix) == Some(id))
    }
}
