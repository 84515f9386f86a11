//! Notes: what a node tells the reader about its decisions, as data.

use crate::{Digest, Value};

/// The maximum number of arguments of a note.
pub const NOTE_ARGS: usize = 4;

/// An explanation of what a node just did and why. The page shows it as a sentence, and tests look
/// for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Note {
    /// Its kind: an index into [`crate::ProtocolInfo::notes`], where the arguments have names.
    pub kind: u8,
    /// The arguments, in the order of their names.
    pub args: [Value; NOTE_ARGS],
}

impl Note {
    /// A note of this kind with these arguments.
    ///
    /// # Panics
    /// If there are more than [`NOTE_ARGS`].
    #[must_use]
    pub fn new(kind: u8, arguments: &[Value]) -> Self {
        let mut args = [Value::Nothing; NOTE_ARGS];
        args[..arguments.len()].copy_from_slice(arguments);
        Self { kind, args }
    }

    /// Adds the note to a checksum.
    pub fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.kind));
        self.args.iter().for_each(|value| value.digest(digest));
    }
}
