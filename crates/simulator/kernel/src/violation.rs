//! The results of checking properties.

use crate::NodeId;
use alloc::vec::Vec;

/// The maximum number of nodes that a violation names.
pub const WITNESSES: usize = 2;

/// A property that was violated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The property: an index into [`crate::ProtocolInfo::properties`].
    pub property: u8,
    /// The nodes whose states show the violation.
    pub witnesses: [Option<NodeId>; WITNESSES],
    /// The term, the index or another number at which the property is violated; its meaning depends
    /// on the property.
    pub place: u64,
}

/// The violations that a checker finds after one event.
#[derive(Clone, Debug, Default)]
pub struct Violations {
    found: Vec<Violation>,
}

impl Violations {
    /// Reports that a property is violated at `place`, as the states of these nodes show.
    pub fn report(&mut self, property: u8, place: u64, one: NodeId, other: Option<NodeId>) {
        self.found.push(Violation { property, witnesses: [Some(one), other], place });
    }

    /// Removes and returns the violations found since the last call.
    pub fn take(&mut self) -> Vec<Violation> {
        core::mem::take(&mut self.found)
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.found.is_empty()
    }
}
