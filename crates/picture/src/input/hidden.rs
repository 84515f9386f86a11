//! What a story leaves out of its picture.

use faultline_kernel::MessageKind;

/// What comes before the id of a kind of message that is hidden.
pub const HIDDEN_MESSAGE: &str = "message:";
/// What comes before the id of a field whose row is hidden.
pub const HIDDEN_FIELD: &str = "field:";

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

    fn has_one(self, prefix: &str, id: &str) -> bool {
        self.0.iter().any(|name| name.strip_prefix(prefix) == Some(id))
    }
}
