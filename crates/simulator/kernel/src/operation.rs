//! What clients do to shared data, in the same terms for all protocols, so that one checker can
//! check the histories of all of them.

use crate::{NodeId, Value};

/// An operation of a client on the data under one key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The key.
    pub key: Value,
    /// What the client does.
    pub kind: OpKind,
    /// A name by which the servers recognise the operation if the client repeats it, so that it
    /// takes effect once. `None` if the client does not name its operations.
    pub name: Option<u64>,
}

/// An operation from before the run, which has left its trace on the disks that a scenario gives.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EarlierOperation {
    /// A node on whose disk it is.
    pub node: NodeId,
    /// The operation.
    pub operation: Operation,
    /// Whether it has taken effect for certain. If not, it may do so at any time, or never.
    pub is_done: bool,
}

impl EarlierOperation {
    /// A write of this value.
    #[must_use]
    pub fn write(node: NodeId, key: Value, value: Value, is_done: bool) -> Self {
        Self { node, operation: Operation { key, kind: OpKind::Write(value), name: None }, is_done }
    }
}

/// A kind of operation. Before the first one the data is [`Value::Nothing`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OpKind {
    /// Reads the data.
    Read,
    /// Replaces the data with this.
    Write(Value),
    /// Replaces the data with the second value if it is equal to the first.
    CompareAndSet(Value, Value),
    /// Appends this to the data.
    Append(Value),
}

/// The result of an operation, as far as its client knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It took effect.
    Done,
    /// It took effect, and returned this.
    Found(Value),
    /// A compare-and-set found another value than the expected one.
    Mismatch,
    /// It did not take effect and never will.
    Refused,
    /// The client does not know: it may have taken effect, may do so later, or never.
    Unknown,
}
