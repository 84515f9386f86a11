//! The order of calls and responses of one key, laid out for the search.

use crate::operation::{PrefixOperation, Transition};

/// The calls and responses of one key, in order.
#[derive(Debug, Default)]
pub(crate) struct Timeline {
    pub(crate) operations: Vec<SlottedOperation>,
    pub(crate) responses: Vec<Response>,
    /// How many operations are open at once, at most.
    pub(crate) slot_count: usize,
}

/// An operation, and its slot: a number that no other operation has while it is open.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SlottedOperation {
    pub(crate) action: Transition,
    pub(crate) slot: u32,
    /// Whether it has a response, so that it must take effect.
    pub(crate) answered: bool,
}

/// A response to an operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Response {
    pub(crate) operation: u32,
    /// The operations called before this response have numbers below this one.
    pub(crate) called: u32,
    pub(crate) line: u32,
}

impl Timeline {
    /// Lays out operations, which come in the order of their calls.
    pub(crate) fn new(known: &[PrefixOperation]) -> Self {
        let mut responses: Vec<(u32, u32)> = (0..)
            .zip(known)
            .filter_map(|(number, known)| Some((known.returned?, number)))
            .collect();
        responses.sort_unstable();
        let mut timeline = Self::default();
        let mut free: Vec<u32> = Vec::new();
        let mut rest = known.iter().peekable();
        for (line, operation) in responses {
            while let Some(next) = rest.next_if(|next| next.called < line) {
                let slot = free.pop().unwrap_or_else(|| timeline.add_slot());
                let answered = next.returned.is_some();
                timeline.operations.push(SlottedOperation { action: next.action, slot, answered });
            }
            free.push(timeline.operations[operation as usize].slot);
            let called = number(timeline.operations.len());
            timeline.responses.push(Response { operation, called, line });
        }
        timeline
    }

    fn add_slot(&mut self) -> u32 {
        self.slot_count += 1;
        number(self.slot_count - 1)
    }
}

fn number(count: usize) -> u32 {
    u32::try_from(count).expect("a history has at most a million lines")
}
