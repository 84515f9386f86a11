//! Lamport's logical clock (Lamport 1978): a counter that each message takes along.

use faultline_kernel::NodeId;
use serde::{Deserialize, Serialize};

/// A time by Lamport's clocks. Of two with the same clock, that of the node with the lower number
/// is the earlier one: so there is a total order.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Timestamp {
    /// What the clock of the node showed.
    pub clock: u64,
    /// The node.
    pub node: NodeId,
}

/// Advances the clock of a node for an event, and returns it: by one (implementation rule IR1), and
/// if the event is the receipt of a message, beyond the timestamp of that message (IR2). For other
/// events `received` is 0.
pub fn advance(clock: &mut u64, received: u64) -> u64 {
    *clock = (*clock).max(received).saturating_add(1);
    *clock
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_goes_beyond_what_it_showed_and_what_it_received() {
        let mut clock = 0;
        let shown = [0, 0, 7, 3].map(|received| advance(&mut clock, received));
        assert_eq!(shown, [1, 2, 8, 9]);
    }
}
