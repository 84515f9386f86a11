//! Vector clocks: a counter for each node (Fidge 1988; Mattern 1989).

use alloc::string::ToString;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{NodeId, ShortText};

/// The most nodes. So many counters fit into every message.
pub(super) const NODES_MAX: usize = 5;

/// How many events of each node there were before an event, with the event itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct VectorClock {
    /// The counters. Nodes that do not exist have no events.
    pub counters: [u32; NODES_MAX],
    /// How many nodes there are.
    pub nodes: u32,
}

impl VectorClock {
    /// The clock before the first event.
    pub(super) fn new(nodes: u32) -> Self {
        Self { counters: [0; NODES_MAX], nodes }
    }

    /// The receipt of a message: from now on the node also counts all events that its sender knew
    /// of.
    pub(super) fn merge(&mut self, received: Self) {
        for (own, received) in self.counters.iter_mut().zip(received.counters) {
            *own = (*own).max(received);
        }
    }

    /// An event at this node.
    pub(super) fn count_event(&mut self, node: NodeId) {
        let own = &mut self.counters[node.index()];
        *own = own.saturating_add(1);
    }

    /// Whether the event with this vector happened before the other one: no counter is higher, and
    /// they are not the same event.
    pub(super) fn is_before(self, other: Self) -> bool {
        let mut pairs = self.counters.iter().zip(other.counters);
        self != other && pairs.all(|(own, other)| *own <= other)
    }

    /// How many events there were before this one, with itself. It is higher for every later event,
    /// so it puts the events in an order that agrees with [`Self::is_before`].
    pub(super) fn sum(self) -> u64 {
        self.counters.iter().map(|counter| u64::from(*counter)).sum()
    }

    /// The counters, for the conditions of scripts.
    pub(super) fn whole_value(self) -> WholeValue {
        WholeValue::new(self.counters.into_iter().take(self.nodes as usize))
    }

    /// The counters. If there is no space for all of them, the text ends with …
    pub(super) fn text(self) -> ShortText {
        let counters = self.counters.iter().take(self.nodes as usize);
        let mut text = counters.map(ToString::to_string).collect::<Vec<_>>().join(" ");
        if text.len() > ShortText::MAX {
            text.truncate(ShortText::MAX - "…".len());
            text.push('…');
        }
        ShortText::new(&text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn vector(first: u32, second: u32) -> VectorClock {
        VectorClock { counters: [first, second, 0, 0, 0], nodes: 3 }
    }

    #[test]
    fn an_event_is_before_another_if_no_counter_is_higher() {
        assert!(vector(1, 0).is_before(vector(1, 1)));
        assert!(!vector(1, 1).is_before(vector(1, 1)) && !vector(1, 1).is_before(vector(1, 0)));
        let (one, other) = (vector(2, 0), vector(1, 1));
        assert!(!one.is_before(other) && !other.is_before(one), "they are concurrent");
    }

    #[test]
    fn a_node_counts_its_own_events_and_those_that_it_hears_of() {
        let mut clock = vector(2, 1);
        clock.merge(vector(1, 4));
        clock.count_event(NodeId(0));
        assert_eq!(clock, vector(3, 4));
    }

    #[test]
    fn a_vector_that_does_not_fit_into_a_label_says_so() {
        assert_eq!(vector(10, 2).text().as_str(), "10 2 0");
        let long = VectorClock { counters: [1_000; NODES_MAX], nodes: 5 };
        assert_eq!(long.text().as_str(), "1000 1000 10…");
    }
}
