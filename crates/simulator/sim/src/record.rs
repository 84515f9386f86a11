//! The record of an event, in 24 bytes.

use faultline_kernel::{Digest, NodeId, Time};

/// Stands for "no cause" and for "no node" in a [`Record`].
pub const NO_EVENT: u32 = u32::MAX;

/// The kind of an event. The numbers are part of the format of logs and never change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[repr(u8)]
pub enum EventKind {
    /// A node started.
    Boot = 0,
    /// `node` received a message from `other`; caused by its sending.
    Deliver = 1,
    /// A timer ran out; caused by the event in which it was set.
    Timer = 2,
    /// A client sent a request; `other` is the note with its number and summary.
    Request = 3,
    /// Writes became durable; caused by the event of the first of them.
    Saved = 4,
    /// `node` sent a message to `other`.
    Send = 5,
    /// A message from `node` to `other` was lost; caused by its sending.
    Lost = 6,
    /// `node` answered a client; `other` is the number of the request.
    Answer = 7,
    /// `node` added a note; `other` is its index.
    Note = 8,
    /// The network duplicated a message from `node` to `other`; caused by its sending.
    Duplicate = 9,
    /// An intervention; `other` is its index.
    Input = 10,
    /// An intervention that changed nothing; `other` is its index.
    NoEffect = 11,
    /// A property was violated; `other` is the note with the place and the second node.
    Broken = 12,
    /// A client heard nothing from `node` within its time-out and gave a request up; caused by the
    /// request. `other` is the note with the number of the request, the node that the client asks
    /// next, and the time-out; the subkind is 1 if it asks there for the same.
    ClientTimeout = 13,
}

/// What became of a request of a client. Part of the format of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum RequestFate {
    /// It reached the node.
    Arrived = 0,
    /// The node is down, and the client knows at once.
    NodeDown = 1,
    /// A partition is between client and node: the client hears nothing.
    Unreachable = 2,
    /// The node gets to it after a pause, when the client has given it up.
    Late = 3,
}

/// What became of an answer to a client. Part of the format of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum AnswerFate {
    /// The client hears it.
    Heard = 0,
    /// A partition is between node and client.
    Unreachable = 1,
    /// The client has given the request up.
    Late = 2,
}

/// The reason why a message was lost. The numbers are part of the format of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum LossReason {
    /// The network lost it by chance.
    Random = 0,
    /// The link was cut when it was sent.
    LinkCut = 1,
    /// The link was cut while it was on its way.
    LinkCutInFlight = 2,
    /// The receiver was down.
    Down = 3,
    /// An intervention dropped it.
    DroppedByInput = 4,
    /// It found the queue of its link full.
    Overflow = 8,
}

/// A mark of an event on the timeline, the least important first. The numbers are part of the
/// format of logs, in which 0 means that there is none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[repr(u8)]
pub enum MarkLevel {
    /// A node suspects that something is wrong, as a candidate does.
    Disturbance = 1,
    /// A decision was made, such as a commit.
    Decision = 2,
    /// A node became leader.
    Leadership = 3,
    /// An intervention, such as a crash or a request.
    Intervention = 4,
    /// A property was violated.
    Broken = 5,
}

/// An event, in 24 bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Record {
    /// Its time.
    pub time: Time,
    /// The event that caused it, or [`NO_EVENT`].
    pub cause: u32,
    /// The node at which it happened, or [`NO_EVENT`].
    pub node: u32,
    /// The other node, the note, the request or the input: see [`EventKind`].
    pub other: u32,
    pub(crate) kind: EventKind,
    flags: u8,
    detail: u16,
}

const STEP_START: u8 = 1;
const MARK_SHIFT: u8 = 1;
const LOSS_REASON_SHIFT: u8 = 4;

impl Record {
    /// An event at a node.
    #[must_use]
    pub fn new(kind: EventKind, time: Time, cause: u32, node: NodeId, other: u32) -> Self {
        Self { time, cause, node: node.0, other, kind, flags: 0, detail: 0 }
    }

    pub(crate) fn as_step_start(mut self) -> Self {
        self.flags |= STEP_START;
        self
    }

    pub(crate) fn with_subkind(mut self, subkind: u8) -> Self {
        self.detail |= u16::from(subkind);
        self
    }

    pub(crate) fn with_mark(mut self, mark: Option<MarkLevel>) -> Self {
        self.flags |= mark.map_or(0, |mark| mark as u8) << MARK_SHIFT;
        self
    }

    /// For a lost message: the reason, and the part of its way that it had covered, in 255ths.
    pub(crate) fn lost(mut self, loss_reason: LossReason, progress: u8) -> Self {
        self.flags |= (loss_reason as u8) << LOSS_REASON_SHIFT;
        self.detail |= u16::from(progress) << 8;
        self
    }

    pub(crate) fn with_answer_fate(mut self, fate: AnswerFate) -> Self {
        self.detail |= (fate as u16) << 8;
        self
    }

    pub(crate) fn halting(mut self, is_halting: bool) -> Self {
        self.detail |= u16::from(is_halting) << 8;
        self
    }

    /// Whether it is the note with which its node crashes itself.
    #[must_use]
    pub fn is_halt(&self) -> bool {
        self.kind == EventKind::Note && self.progress() == 1
    }

    /// The kind of event.
    #[must_use]
    pub fn kind(&self) -> EventKind {
        self.kind
    }

    /// Whether it begins a step. The other events of a step are its immediate effects.
    #[must_use]
    pub fn begins_step(&self) -> bool {
        self.flags & STEP_START != 0
    }

    /// The kind of message, timer, answer or note, or the property, that it is about.
    #[must_use]
    pub fn subkind(&self) -> u8 {
        self.detail.to_le_bytes()[0]
    }

    /// For a lost message: the part of its way that it had covered, in 255ths.
    #[must_use]
    pub fn progress(&self) -> u8 {
        self.detail.to_le_bytes()[1]
    }

    /// Its mark on the timeline, if it has one.
    #[must_use]
    pub fn mark(&self) -> Option<MarkLevel> {
        match (self.flags >> MARK_SHIFT) & 7 {
            1 => Some(MarkLevel::Disturbance),
            2 => Some(MarkLevel::Decision),
            3 => Some(MarkLevel::Leadership),
            4 => Some(MarkLevel::Intervention),
            5 => Some(MarkLevel::Broken),
            _ => None,
        }
    }

    /// For a lost message: the reason.
    #[must_use]
    pub fn loss_reason(&self) -> LossReason {
        match self.flags >> LOSS_REASON_SHIFT {
            1 => LossReason::LinkCut,
            2 => LossReason::LinkCutInFlight,
            3 => LossReason::Down,
            4 => LossReason::DroppedByInput,
            8 => LossReason::Overflow,
            _ => LossReason::Random,
        }
    }

    /// Whether it is the loss of a message that found the queue of its link full.
    #[must_use]
    pub fn is_overflow(&self) -> bool {
        self.loss_reason() == LossReason::Overflow
    }

    /// For a request: what became of it.
    #[must_use]
    pub fn request_fate(&self) -> RequestFate {
        match self.subkind() {
            1 => RequestFate::NodeDown,
            2 => RequestFate::Unreachable,
            3 => RequestFate::Late,
            _ => RequestFate::Arrived,
        }
    }

    /// For an answer: what became of it.
    #[must_use]
    pub fn answer_fate(&self) -> AnswerFate {
        match self.progress() {
            1 => AnswerFate::Unreachable,
            2 => AnswerFate::Late,
            _ => AnswerFate::Heard,
        }
    }

    /// The node at which it happened, if there is one.
    #[must_use]
    pub fn node_id(&self) -> Option<NodeId> {
        (self.node != NO_EVENT).then_some(NodeId(self.node))
    }

    /// Its cause, if it has one.
    #[must_use]
    pub fn caused_by(&self) -> Option<u32> {
        (self.cause != NO_EVENT).then_some(self.cause)
    }

    /// The record in the format of logs: 24 bytes, little-endian.
    #[must_use]
    pub fn bytes(&self) -> [u8; 24] {
        let mut bytes = [0; 24];
        bytes[..8].copy_from_slice(&self.time.0.to_le_bytes());
        bytes[8..12].copy_from_slice(&self.cause.to_le_bytes());
        bytes[12..16].copy_from_slice(&self.node.to_le_bytes());
        bytes[16..20].copy_from_slice(&self.other.to_le_bytes());
        bytes[20] = self.kind as u8;
        bytes[21] = self.flags;
        bytes[22..].copy_from_slice(&self.detail.to_le_bytes());
        bytes
    }

    /// The same event with other numbers for its cause and for what it refers to.
    pub(crate) fn renumbered(self, cause: u32, other: u32) -> Self {
        Self { cause, other, ..self }
    }

    /// Adds the record to a checksum.
    pub(crate) fn digest(&self, digest: &mut Digest) {
        // The three words of `bytes`. Reading them back from memory would stall the processor.
        let pair = |low: u32, high: u32| u64::from(low) | u64::from(high) << 32;
        let [detail_low, detail_high] = self.detail.to_le_bytes();
        let last = u32::from_le_bytes([self.kind as u8, self.flags, detail_low, detail_high]);
        digest.word(self.time.0);
        digest.word(pair(self.cause, self.node));
        digest.word(pair(self.other, last));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_takes_24_bytes_and_returns_what_was_set() {
        assert_eq!(size_of::<Record>(), 24);
        let record = Record::new(EventKind::Lost, Time(5), 3, NodeId(1), 2)
            .with_subkind(7)
            .with_mark(Some(MarkLevel::Intervention))
            .lost(LossReason::DroppedByInput, 128)
            .as_step_start();
        assert_eq!(
            (record.subkind(), record.progress(), record.loss_reason()),
            (7, 128, LossReason::DroppedByInput)
        );
        assert_eq!((record.mark(), record.begins_step()), (Some(MarkLevel::Intervention), true));
        assert_eq!(record.bytes()[..8], 5_u64.to_le_bytes());
    }
}
