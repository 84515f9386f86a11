//! Updates: what a client has changed, in a form that every replica can apply.

use super::VersionVector;
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ShortText};

/// When an update was made, by Lamport's clocks. No two are equal, and an update has a higher one
/// than all those that its author knew.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Stamp {
    /// The logical clock of the replica.
    pub clock: u64,
    /// The replica, by the name that it had then. That is its id unless it has lost its disk.
    pub by: NodeId,
}

/// An update.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Update {
    /// When and where it was made.
    pub stamp: Stamp,
    /// Its number among those of the same replica, from 1.
    pub number: u32,
    /// The updates that the replica had before: its causes.
    pub after: VersionVector,
    /// What it changes.
    pub change: Change,
}

/// What an update changes. The replica that a client asks has found out what is meant: which
/// entries of a set it removes, or behind which character a text goes. The others do not ask again.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Change {
    /// The counter goes up.
    Increment {
        /// By so much.
        amount: u32,
    },
    /// The counter goes down.
    Decrement {
        /// By so much.
        amount: u32,
    },
    /// The register has a new value.
    Write {
        /// The value.
        value: Decree,
    },
    /// The set has one more entry.
    Add {
        /// Its item.
        item: Decree,
    },
    /// Entries are removed from the set.
    Remove {
        /// Their item.
        item: Decree,
        /// The entries with this item that the replica knew.
        entries: Vec<Stamp>,
    },
    /// The text has new characters.
    Insert {
        /// The character behind which they go; `None` for the beginning.
        behind: Option<Stamp>,
        /// The characters.
        text: Decree,
    },
    /// Characters are deleted from the text.
    Delete {
        /// The characters.
        characters: Vec<Stamp>,
    },
}

impl Change {
    /// In a few words.
    pub(super) fn label(&self) -> ShortText {
        match self {
            Self::Increment { amount } => ShortText::format(format_args!("+{amount}")),
            Self::Decrement { amount } => ShortText::format(format_args!("-{amount}")),
            Self::Write { value } => value.label(),
            Self::Add { item } => ShortText::format(format_args!("+ {}", item.label())),
            Self::Remove { item, .. } => ShortText::format(format_args!("- {}", item.label())),
            Self::Insert { text, .. } => ShortText::format(format_args!("“{}”", text.label())),
            Self::Delete { characters } => {
                ShortText::format(format_args!("⌫ {}", characters.len()))
            }
        }
    }
}
