//! Which nodes can take part in the next election or ballot.

use super::node_id;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Input;
use faultline_sim::ScheduledInput;
use serde_json::Value;
use std::cmp::Reverse;

/// When the nodes of a situation crash or are cut off in its run: as soon as they have started.
pub(crate) const FAULTS_BEGIN: Time = Time(1);

/// Whether the other nodes can reach a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Presence {
    #[default]
    Up,
    Down,
    /// It runs, but is not on the largest side of a partition.
    CutOff,
}

/// Only the side with the most running voters can have a quorum, so no other needs a description.
pub(crate) fn cut_off_smaller_sides(
    presences: &mut [Presence],
    sides: &[Vec<usize>],
    is_voter: impl Fn(usize) -> bool,
) {
    let is_counted = |node: &&usize| is_voter(**node) && presences[**node] == Presence::Up;
    let largest = sides.iter().min_by_key(|side| Reverse(side.iter().filter(is_counted).count()));
    for node in sides.iter().filter(|side| Some(*side) != largest).flatten() {
        if presences[*node] == Presence::Up {
            presences[*node] = Presence::CutOff;
        }
    }
}

/// The inputs that bring these presences about. They are in the order of the nodes.
pub(super) fn faults(presences: impl Iterator<Item = Presence>) -> Vec<ScheduledInput<Value>> {
    let (mut inputs, mut alone) = (Vec::new(), Vec::<Vec<NodeId>>::new());
    for (node, presence) in (0..).map(node_id).zip(presences) {
        match presence {
            Presence::Up => {}
            Presence::Down => inputs.push(Input::Crash { node }),
            Presence::CutOff => alone.push(vec![node]),
        }
    }
    inputs.extend((!alone.is_empty()).then(|| Input::cut(&alone)));
    inputs
        .into_iter()
        .map(|input| ScheduledInput { at: FAULTS_BEGIN, after: None, input })
        .collect()
}
