//! Nodes that a scenario declares faulty: they may send anything to anyone.
//!
//! The knobs `traitor` and `second_traitor` name them, counted from 1. What they send is drawn at
//! random, so that a search can find what does harm. Checkers look at the other nodes only.

use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// The traitors among the first `nodes`; `None` if a knob names another node.
pub(crate) fn traitors(knobs: [u32; 2], nodes: u32) -> Option<Vec<NodeId>> {
    let traitor = |number: u32| number.checked_sub(1).map(NodeId);
    let mut traitors: Vec<NodeId> = knobs.into_iter().filter_map(traitor).collect();
    traitors.sort_unstable();
    traitors.dedup();
    traitors.iter().all(|traitor| traitor.0 < nodes).then_some(traitors)
}
