//! States that last, as bars on the lanes of a picture.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Past};
use faultline_kernel::{NodeId, Time};

/// The bars of states that begin at these times. Each lasts until its node enters another state or
/// none, or crashes.
pub(crate) fn state_bars(
    changes: impl IntoIterator<Item = (Time, NodeId, Option<Cell>)>,
    past: &dyn Past,
) -> Vec<Bar> {
    let crashes = past.crashes().into_iter().map(|(time, node)| (time, node, None));
    let mut changes: Vec<_> = changes.into_iter().chain(crashes).collect();
    changes.sort_by_key(|(time, ..)| *time);
    let (mut bars, mut open) = (Vec::<Bar>::new(), BTreeMap::<NodeId, usize>::new());
    for (time, node, state) in changes {
        if let Some(place) = open.remove(&node) {
            bars[place].until = Some(time);
        }
        if let Some(cell) = state {
            open.insert(node, bars.len());
            bars.push(Bar::new(node, time, cell));
        }
    }
    bars
}

/// The bars of a node whose state may change at these times. One lasts while the state is the same.
pub(crate) fn sampled_bars(
    node: NodeId,
    times: &BTreeSet<Time>,
    state_at: impl Fn(Time) -> Option<Cell>,
) -> Vec<Bar> {
    let mut bars: Vec<Bar> = Vec::new();
    for &time in times {
        let state = state_at(time);
        let lasting = bars.last().filter(|bar| bar.until.is_none()).map(|bar| &bar.cell);
        if lasting != state.as_ref() {
            super::lane_bars::switch(&mut bars, node, time, state);
        }
    }
    bars
}
