//! A part of a run as lines and arrows.

use faultline_kernel::{MessageKind, NodeId, Time};
use faultline_sim::{ErasedValue, Input, MarkLevel, Party, ScheduledInput};

/// A part of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SpaceTime {
    /// The lines of the nodes, where they run or are paused.
    pub lines: Vec<NodeSegment>,
    /// The messages that were under way, in the order of their events.
    pub arrows: Vec<Arrow>,
    /// The events that are worth a mark.
    pub marks: Vec<EventMark>,
    /// When the network was partitioned: from, until.
    pub partitions: Vec<(Time, Time)>,
}

/// A node that runs, or is paused, for some time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeSegment {
    /// The node.
    pub node: NodeId,
    /// Since when.
    pub from: Time,
    /// Until when.
    pub until: Time,
    /// Whether it is paused.
    pub paused: bool,
}

/// A message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Arrow {
    /// The event in which it was sent.
    pub event: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// When it was sent.
    pub sent: Time,
    /// What has become of it.
    pub end: ArrowEnd,
    /// What kind of message it is.
    pub kind: &'static MessageKind,
}

/// What has become of a message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum ArrowEnd {
    /// It arrived.
    Arrived(Time),
    /// It was lost after this share of its way.
    Lost(Time, f32),
    /// It has come so far.
    UnderWay(f32),
}

/// An event that is worth a mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventMark {
    /// Its number.
    pub event: u32,
    /// Where it happened.
    pub node: NodeId,
    /// When it happened.
    pub time: Time,
    /// Why it is worth a mark; none for a node that starts again.
    pub kind: Option<MarkLevel>,
    /// Whether a node crashed.
    pub is_crash: bool,
}

/// The side of a node in the last partition among these inputs. The nodes of no group form the last
/// side.
#[must_use]
pub fn side_after(inputs: &[ScheduledInput<ErasedValue>], node: NodeId) -> usize {
    let groups = inputs.iter().rev().find_map(|it| match &it.input {
        Input::Cut { groups } => Some(groups),
        _ => None,
    });
    let side = |groups: &Vec<Vec<Party>>| {
        groups.iter().position(|it| it.contains(&Party::Node(node))).unwrap_or(groups.len())
    };
    groups.map_or(0, side)
}
