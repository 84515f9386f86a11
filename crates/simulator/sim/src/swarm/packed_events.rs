//! Messages and timers as the timing wheel stores them, in as few bytes as possible.

use faultline_kernel::{NodeId, Time};

/// A message in flight: eight bytes if its content takes one.
pub(super) struct PackedMessage<M> {
    /// Its receiver, and when it arrives within its window.
    due: PackedTimer,
    from: PackedNodeId,
    pub(super) message: M,
}

impl<M> PackedMessage<M> {
    #[inline(always)]
    pub(super) fn new(at: Time, from: NodeId, to: NodeId, message: M) -> Self {
        Self { due: PackedTimer::new(to, at), from: PackedNodeId::new(from), message }
    }

    #[inline]
    pub(super) fn offset_in_window(&self) -> u8 {
        self.due.offset_in_window()
    }

    #[inline]
    pub(super) fn from(&self) -> NodeId {
        self.from.node()
    }

    #[inline]
    pub(super) fn to(&self) -> NodeId {
        self.due.node()
    }
}

/// The id of a node in three bytes.
#[derive(Clone, Copy)]
struct PackedNodeId([u8; 3]);

const _: () = assert!(super::NODES_MAX < 1 << 24, "three bytes hold the id of every node");

impl PackedNodeId {
    #[inline]
    fn new(node: NodeId) -> Self {
        let [low, middle, high, _] = node.0.to_le_bytes();
        Self([low, middle, high])
    }

    #[inline]
    fn node(self) -> NodeId {
        let [low, middle, high] = self.0;
        NodeId(u32::from_le_bytes([low, middle, high, 0]))
    }
}

/// A timer: its node (24 bits), and when it fires within its window (8 bits).
#[derive(Clone, Copy, Default)]
pub(super) struct PackedTimer(u32);

impl PackedTimer {
    #[inline]
    pub(super) fn new(node: NodeId, at: Time) -> Self {
        Self(node.0 << 8 | u32::from(offset_in_window(at)))
    }

    #[inline]
    pub(super) fn node(self) -> NodeId {
        NodeId(self.0 >> 8)
    }

    #[inline]
    pub(super) fn offset_in_window(self) -> u8 {
        self.0.to_le_bytes()[0]
    }
}

/// The offset of a time in its window, in microseconds. A window has 256 of them.
#[inline]
pub(super) fn offset_in_window(at: Time) -> u8 {
    at.0.to_le_bytes()[0]
}
