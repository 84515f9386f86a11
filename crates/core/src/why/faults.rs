//! The crashes, pauses and partitions that affect the lanes of a sequence diagram.

use super::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_kernel::NodeId;
use faultline_sim::{EventKind, Input, Party};
use std::ops::RangeInclusive;

/// How many faults are drawn: the latest ones.
const SEQUENCE_FAULTS_MAX: usize = 6;

/// A fault, from the event in which it began to the one that ended it.
pub(super) struct Fault {
    pub(super) kind: FaultKind,
    pub(super) start: u32,
    pub(super) end: Option<u32>,
}

pub(super) enum FaultKind {
    Crash(NodeId),
    Pause(NodeId),
    Partition(Vec<Vec<Party>>),
}

impl Fault {
    /// The side of a partition that a node is on. The nodes of no group form the last side.
    pub(super) fn side(&self, node: NodeId) -> Option<usize> {
        let FaultKind::Partition(groups) = &self.kind else { return None };
        let side = groups.iter().position(|group| group.contains(&Party::Node(node)));
        Some(side.unwrap_or(groups.len()))
    }

    fn affects(&self, nodes: &[NodeId]) -> bool {
        match self.kind {
            FaultKind::Crash(node) | FaultKind::Pause(node) => nodes.contains(&node),
            FaultKind::Partition(_) => {
                nodes.windows(2).any(|pair| self.side(pair[0]) != self.side(pair[1]))
            }
        }
    }

    fn is_ended_by<R>(&self, input: &Input<R>) -> bool {
        match (&self.kind, input) {
            (FaultKind::Crash(own), Input::Restart { node })
            | (FaultKind::Pause(own), Input::Resume { node } | Input::Crash { node }) => {
                own == node
            }
            (FaultKind::Partition(_), Input::Heal | Input::Cut { .. }) => true,
            _ => false,
        }
    }
}

/// The faults of these nodes that last into a range of events, the earliest first.
pub(super) fn during(past: &Past<'_>, nodes: &[NodeId], events: RangeInclusive<u32>) -> Vec<Fault> {
    let index = past.play.log_index();
    let inputs = index.events(EventKind::Input, 0, events.end() + 1);
    let (first, mut faults) = (past.log.step_begin(*events.start()), Vec::<Fault>::new());
    for &event in &inputs[inputs.len().saturating_sub(SEARCHED_EVENTS_MAX)..] {
        let Some(input) = past.play.input(past.record(event).other) else { continue };
        for fault in faults.iter_mut().filter(|it| it.end.is_none() && it.is_ended_by(&input)) {
            fault.end = Some(event);
        }
        faults.retain(|fault| fault.end.is_none_or(|end| end >= first));
        let kind = match input {
            Input::Crash { node } => FaultKind::Crash(node),
            Input::Pause { node } => FaultKind::Pause(node),
            Input::Cut { groups } => FaultKind::Partition(groups),
            _ => continue,
        };
        let fault = Fault { kind, start: event, end: None };
        if fault.affects(nodes) {
            faults.push(fault);
        }
    }
    faults.split_off(faults.len().saturating_sub(SEQUENCE_FAULTS_MAX))
}
