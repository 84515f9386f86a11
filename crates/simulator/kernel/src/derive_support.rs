//! What the code of the derives refers to. It may change with them.

pub use crate::knob_set::{
    FromCount, FromMillis, KnobDeclaration, KnobValues, Varied, choice_count, choices, concat,
    find, knobs, places, reorder,
};
use crate::{NodeId, RequestId};
pub use alloc::vec::Vec;

/// The field of a timer: it tells apart the timers of one kind.
#[diagnostic::on_unimplemented(
    message = "the field of a timer is a `u32`, `NodeId` or `RequestId`"
)]
pub trait TimerField: Sized {
    /// Its part of [`crate::TimerName::key`].
    fn number(self) -> u32;
    /// The field for which [`TimerField::number`] returned this.
    fn from_number(number: u32) -> Self;
    /// [`crate::TimerName::about`].
    fn node(self) -> Option<NodeId> {
        None
    }
}

impl TimerField for u32 {
    fn number(self) -> u32 {
        self
    }

    fn from_number(number: u32) -> Self {
        number
    }
}

impl TimerField for RequestId {
    fn number(self) -> u32 {
        self.0
    }

    fn from_number(number: u32) -> Self {
        Self(number)
    }
}

impl TimerField for NodeId {
    fn number(self) -> u32 {
        self.0
    }

    fn from_number(number: u32) -> Self {
        Self(number)
    }

    fn node(self) -> Option<NodeId> {
        Some(self)
    }
}
