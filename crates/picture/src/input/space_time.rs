//! A part of a run as lines and arrows.

use faultline_kernel::{MessageKind, NodeId, Time};
use faultline_sim::MarkLevel;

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
