//! What the reader cares about at a moment.

use crate::{NodeId, Time};
use alloc::vec::Vec;

/// What a view is about. The lab works it out from the story, the selection and the run, so no view
/// has to name a node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ViewSubject {
    /// The nodes that matter, the most important first. In a story they are the same at every step.
    pub nodes: Vec<NodeId>,
    /// Those of them that no view may leave out: the selected node, those that the scenario names,
    /// and outside a story those of the latest faults and of a violation.
    pub required: Vec<NodeId>,
    /// The first node that this step points at, or else the most important one. It changes from
    /// step to step, so no place in the picture may depend on it.
    pub current: Option<NodeId>,
    /// What has just happened. A story has none, because its steps say where to look.
    pub event: Option<DecisiveEvent>,
    /// The smallest side of the latest partition, also after it has healed. A story has none,
    /// because no node may move between its steps.
    pub cut_off: Vec<NodeId>,
}

/// The latest fault, violation or milestone of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DecisiveEvent {
    /// When it happened.
    pub time: Time,
    /// When the first of the events that caused it happened.
    pub caused_since: Time,
}

impl DecisiveEvent {
    /// An event with these parts.
    #[must_use]
    pub fn new(time: Time, caused_since: Time) -> Self {
        Self { time, caused_since }
    }
}

impl ViewSubject {
    /// The most important of these nodes; `None` if the subject has none of them.
    #[must_use]
    pub fn first_of(&self, candidates: &[NodeId]) -> Option<NodeId> {
        self.nodes.iter().copied().find(|node| candidates.contains(node))
    }

    /// The candidates for a figure that has space for `count` of them, in their own order: the
    /// required ones, even if they are more, then the most important, and then the first.
    #[must_use]
    pub fn choose(&self, candidates: &[NodeId], count: usize) -> Vec<NodeId> {
        let is_candidate = |node: &&NodeId| candidates.contains(node);
        let mut chosen: Vec<NodeId> = self.required.iter().filter(is_candidate).copied().collect();
        for node in self.nodes.iter().filter(is_candidate).chain(candidates) {
            if chosen.len() < count && !chosen.contains(node) {
                chosen.push(*node);
            }
        }
        candidates.iter().copied().filter(|node| chosen.contains(node)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes<const N: usize>(numbers: [u32; N]) -> Vec<NodeId> {
        numbers.into_iter().map(NodeId).collect()
    }

    #[test]
    fn required_nodes_are_chosen_before_important_ones_and_these_before_the_first() {
        let subject =
            ViewSubject { nodes: nodes([3, 4, 1]), required: nodes([4, 1]), ..Default::default() };
        let all = nodes([0, 1, 2, 3, 4]);
        assert_eq!(subject.choose(&all, 1), nodes([1, 4]));
        assert_eq!(subject.choose(&all, 3), nodes([1, 3, 4]));
        assert_eq!(subject.choose(&all, 4), nodes([0, 1, 3, 4]));
        assert_eq!(subject.choose(&nodes([2, 0]), 1), nodes([2]));
        assert_eq!(subject.first_of(&nodes([1, 4])), Some(NodeId(4)));
        assert_eq!(subject.first_of(&nodes([0])), None);
    }
}
