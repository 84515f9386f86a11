//! Which faults a random schedule has, and how often.

use super::below;
use faultline_kernel::{KeyedRng, Span, SpanRange};

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// A node crashes, and starts again later.
    Crash,
    /// A node is paused for a while.
    Pause,
    /// The network is partitioned for a while.
    Partition,
    /// One link is cut for a while, in one direction.
    CutLink,
    /// The network loses messages for a while.
    Loss,
    /// The network duplicates messages for a while.
    Duplication,
    /// The latency of messages varies widely for a while, so that they overtake one another.
    Latency,
    /// Disks are slow for a while.
    Disk,
    /// One link loses messages for a while, in both directions.
    LossyLink,
    /// Messages to and from one node have a high latency for a while.
    SlowNode,
    /// The disk of one node is slow for a while.
    SlowDisk,
    /// A node's clock is fast or slow for a while, within the rates that the protocol tolerates.
    Clock,
    /// A timer runs out before its time.
    FireTimer,
    /// A client sends a node a request.
    Request,
}

impl Fault {
    /// Whether a synchronous system has this fault: every message arrives in time, and nodes fail
    /// only by crashing.
    pub(super) fn keeps_synchrony(self) -> bool {
        matches!(self, Self::Crash | Self::Duplication | Self::Request)
    }
}

/// How often faults come in a random schedule, and how long they last.
#[derive(Clone, Copy, Debug)]
pub struct FaultMix {
    /// The time from the start of one fault to the start of the next.
    pub gap: SpanRange,
    /// How long a fault lasts.
    pub duration: SpanRange,
    /// Each kind of fault with its weight: how often it is drawn, relative to the others.
    pub weights: &'static [(Fault, u32)],
}

impl FaultMix {
    /// Draws a fault; `None` if there are none.
    pub(super) fn choose(&self, rng: &mut KeyedRng) -> Option<Fault> {
        let total = self.weights.iter().map(|(_, weight)| weight).sum();
        let mut place = below(rng, total);
        for (fault, weight) in self.weights {
            match place.checked_sub(*weight) {
                Some(rest) => place = rest,
                None => return Some(*fault),
            }
        }
        None
    }
}

/// Every kind of fault that existed before `GRAY_FAILURES`, at a moderate rate.
pub const ALL_FAULTS: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(5), max: Span::millis(150) },
    duration: SpanRange { min: Span::millis(10), max: Span::millis(700) },
    weights: &[
        (Fault::Crash, 6),
        (Fault::Pause, 3),
        (Fault::Partition, 4),
        (Fault::CutLink, 5),
        (Fault::Loss, 2),
        (Fault::Duplication, 2),
        (Fault::Latency, 2),
        (Fault::Disk, 3),
        (Fault::Clock, 1),
        (Fault::FireTimer, 3),
        (Fault::Request, 8),
    ],
};

/// Faults that take effect at once, in quick succession. Few terms last long enough to replicate an
/// entry, so logs diverge, and new leaders find entries of older terms.
pub const RAPID_FAULTS: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(2), max: Span::millis(25) },
    duration: SpanRange { min: Span::millis(5), max: Span::millis(80) },
    weights: &[
        (Fault::Crash, 10),
        (Fault::FireTimer, 16),
        (Fault::Partition, 8),
        (Fault::CutLink, 6),
        (Fault::Loss, 3),
        (Fault::Disk, 3),
        (Fault::Request, 4),
    ],
};

/// Mostly timers that run out before their time, and the next fault comes before a message has
/// arrived. So another node starts an election, or a ballot, while the last one is known on only
/// one side of a partition, and then the partition changes.
pub(crate) const EARLY_TIMEOUTS: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(1), max: Span::millis(10) },
    duration: SpanRange { min: Span::millis(10), max: Span::millis(120) },
    weights: &[
        (Fault::FireTimer, 40),
        (Fault::Partition, 10),
        (Fault::CutLink, 4),
        (Fault::Crash, 2),
        (Fault::Request, 1),
    ],
};

/// Long partitions in which both sides go on: the old leader keeps its followers on one side while
/// the other side elects a new one, and the leases of both expire by clocks that differ.
pub const LONG_PARTITIONS: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(40), max: Span::millis(300) },
    duration: SpanRange { min: Span::millis(300), max: Span::millis(1_500) },
    weights: &[
        (Fault::Partition, 8),
        (Fault::CutLink, 4),
        (Fault::Pause, 2),
        (Fault::Clock, 4),
        (Fault::FireTimer, 6),
        (Fault::Request, 4),
    ],
};

/// Gray failures: one link, one node or one disk is bad, and no other node notices it at first
/// (Huang and others, "Gray failure: the Achilles' heel of cloud-scale systems", 2017).
pub(crate) const GRAY_FAILURES: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(20), max: Span::millis(200) },
    duration: SpanRange { min: Span::millis(100), max: Span::millis(1_500) },
    weights: &[
        (Fault::LossyLink, 6),
        (Fault::SlowNode, 5),
        (Fault::SlowDisk, 5),
        (Fault::CutLink, 4),
        (Fault::Pause, 1),
        (Fault::Crash, 1),
        (Fault::FireTimer, 2),
        (Fault::Request, 4),
    ],
};
