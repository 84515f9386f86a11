//! One operation of a client, and what it did to the value as far as a prefix of the history tells.

use crate::value_interner::{PieceId, ValueId};

/// An operation: its call, and how it ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Operation {
    pub(crate) call: Invocation,
    /// The line in which it was called.
    pub(crate) called: u32,
    /// How it ended, and in which line. `None` if the client never learned that.
    pub(crate) completion: Option<(u32, Completion)>,
}

/// What the client called; a read learns its value when it ends.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Invocation {
    Read,
    Write(ValueId),
    CompareAndSet(ValueId, ValueId),
    Append(PieceId),
}

/// How an operation ended.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Completion {
    /// It took effect.
    Done,
    /// It read this value.
    Found(ValueId),
    /// A compare-and-set found another value than the expected one.
    Mismatch,
    /// It did not take effect, and says nothing about the value.
    NoEffect,
}

/// What an operation does at the instant at which it takes effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Transition {
    /// Finds this value.
    Finds(ValueId),
    /// Finds another value than this.
    FindsOther(ValueId),
    /// Sets this value.
    Sets(ValueId),
    /// Finds the first value and sets the second.
    FindsAndSets(ValueId, ValueId),
    /// Appends this piece.
    Appends(PieceId),
}

/// An operation as a prefix of the history tells it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PrefixOperation {
    pub(crate) action: Transition,
    pub(crate) called: u32,
    /// The line of its response. Without one it may take effect at any time after its call, or
    /// never.
    pub(crate) returned: Option<u32>,
}

impl Operation {
    /// What the first `lines` lines tell of it; `None` if it constrains no order.
    pub(crate) fn known_after(&self, lines: u32) -> Option<PrefixOperation> {
        if self.called > lines {
            return None;
        }
        let completion = self.completion.filter(|(line, _)| *line <= lines);
        let action = match (self.call, completion.map(|(_, completion)| completion)) {
            (Invocation::Read, Some(Completion::Found(value))) => Transition::Finds(value),
            (Invocation::Read, _) | (_, Some(Completion::NoEffect)) => return None,
            (Invocation::CompareAndSet(expected, _), Some(Completion::Mismatch)) => {
                Transition::FindsOther(expected)
            }
            (Invocation::CompareAndSet(expected, new), None) if expected == new => return None,
            (Invocation::CompareAndSet(expected, new), _) => {
                Transition::FindsAndSets(expected, new)
            }
            (Invocation::Write(value), _) => Transition::Sets(value),
            (Invocation::Append(piece), _) => Transition::Appends(piece),
        };
        Some(PrefixOperation {
            action,
            called: self.called,
            returned: completion.map(|(line, _)| line),
        })
    }
}

impl Transition {
    /// Whether it leaves the value as it finds it.
    pub(crate) fn is_read_only(self) -> bool {
        match self {
            Self::Finds(_) | Self::FindsOther(_) => true,
            Self::FindsAndSets(expected, new) => expected == new,
            Self::Sets(_) | Self::Appends(_) => false,
        }
    }

    /// The value it must find.
    pub(crate) fn finds(self) -> Option<ValueId> {
        match self {
            Self::Finds(value) | Self::FindsAndSets(value, _) => Some(value),
            Self::FindsOther(_) | Self::Sets(_) | Self::Appends(_) => None,
        }
    }

    /// The value it sets, if that is the same whatever it finds.
    pub(crate) fn sets(self) -> Option<ValueId> {
        match self {
            Self::Sets(value) | Self::FindsAndSets(_, value) => Some(value),
            Self::Finds(_) | Self::FindsOther(_) | Self::Appends(_) => None,
        }
    }

    /// The values it names.
    pub(crate) fn values(self) -> impl Iterator<Item = ValueId> {
        let other = match self {
            Self::FindsOther(value) => Some(value),
            _ => None,
        };
        [self.finds(), self.sets(), other].into_iter().flatten()
    }

    /// The same with other numbers for its values.
    pub(crate) fn map_values(self, map: impl Fn(ValueId) -> ValueId) -> Self {
        match self {
            Self::Finds(value) => Self::Finds(map(value)),
            Self::FindsOther(value) => Self::FindsOther(map(value)),
            Self::Sets(value) => Self::Sets(map(value)),
            Self::FindsAndSets(expected, new) => Self::FindsAndSets(map(expected), map(new)),
            Self::Appends(piece) => Self::Appends(piece),
        }
    }

    /// Whether it can take effect when this is the value.
    pub(crate) fn can_follow(self, value: ValueId) -> bool {
        match self {
            Self::Finds(found) | Self::FindsAndSets(found, _) => found == value,
            Self::FindsOther(expected) => expected != value,
            Self::Sets(_) | Self::Appends(_) => true,
        }
    }
}
