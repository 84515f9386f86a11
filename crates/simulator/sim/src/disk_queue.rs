//! Messages and answers that wait until writes to disk are durable.
//!
//! They wait behind every earlier write of their node, also if their own handler saved nothing.
//! Otherwise a server whose vote is still on its way to the disk could confirm that vote to a
//! repeated request, crash, and vote again. Memory and timers change at once.
//!
//! What waits keeps the event of its handler as its cause, so that *Why?* leads to the reason and
//! not to the disk.

use faultline_kernel::{NodeId, RequestId};
use std::collections::VecDeque;

/// A write, or an effect that waits for the writes before it. The contents are with the protocol,
/// in the same order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DiskQueueItem {
    /// A write. Consecutive writes become durable together.
    Write,
    /// A message to this node, of this kind.
    Send(NodeId, u8),
    /// An answer to this request.
    Answer(RequestId),
}

/// What waits, in order, each with the event that caused it. Unless this is empty, the disk is
/// working on the writes at the front.
pub(crate) type DiskQueue = VecDeque<(u32, DiskQueueItem)>;

/// The number of writes at the front, which become durable together.
pub(crate) fn writes_at_front(outbox: &DiskQueue) -> usize {
    outbox.iter().take_while(|(_, waiting)| *waiting == DiskQueueItem::Write).count()
}
